"""Evaluates each requirement of a pack, on a date, for a cluster that is described in one line."""

from supportable.authoring.testing.examples import example_deployment
from supportable.errors import Place
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.policy.engine.clauses import Example, Pack, select
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN, NOT_APPLICABLE, UNKNOWN_BUT_HARMLESS
from supportable.verdict.pack_runs import outcome_of

WORDS = {
    CODE_FALSE: "fails",
    CODE_UNKNOWN: "unknown",
    UNKNOWN_BUT_HARMLESS: "unknown",
    CODE_TRUE: "holds",
    NOT_APPLICABLE: "not-applicable",
}


def requirements(pack: Pack, written: str, as_of: str = "2026-12-18", known: str = "2026-12-18") -> dict[str, str]:
    """Return `holds`, `fails` or `unknown` for each requirement that applies or may apply, by id."""
    tree, problems = parse_yaml_tree(written, "cluster")
    assert problems == []
    deployment = example_deployment(Example("holds", tree, Place("cluster")))
    there = select(pack, as_of=as_of, known=known)
    found = {clause.id: WORDS[outcome_of(clause, deployment, there.matrices)] for clause in there.clauses if clause.kind == "requirement"}
    return {name: outcome for name, outcome in found.items() if outcome != "not-applicable"}
