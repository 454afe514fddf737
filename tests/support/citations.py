"""Tells whether a reader can confirm a rule in its document."""

import re
from collections.abc import Iterable
from functools import cache
from pathlib import Path

import yaml

from supportable.answer.assessment import assessment_of
from supportable.answer.judgement import Judgement
from supportable.policy.engine.clauses import Clause

HINT = "quote the document in `words`, name the row in `section`, or give the reason in tests/policy/without_quotation.yaml"
_PLACE_IN_TABLE = re.compile(r", (?:rows?|column|entry|entries) \S")


def is_quoted(clause: Clause) -> bool:
    """Return whether a problem with this rule shows literal words."""
    return not (clause.cannot_work or clause.citation).words.startswith("[")


def names_its_row(clause: Clause) -> bool:
    """Return whether a rule cites a place in a table. In a table of releases, the problem itself names the row."""
    section = clause.citation.section
    cites_releases = clause.life_cycle and section.startswith("releases")
    return cites_releases or _PLACE_IN_TABLE.search(section) is not None


def can_be_confirmed(clause: Clause) -> bool:
    """Return whether a rule has a quotation or names its row."""
    return is_quoted(clause) or names_its_row(clause)


@cache
def excused() -> dict[str, str]:
    """Return the rules that have a recorded reason for lacking both, each with its document."""
    listed = yaml.safe_load((Path(__file__).parents[1] / "policy" / "without_quotation.yaml").read_text(encoding="utf-8"))
    return {rule: document for document, entry in listed.items() for rule in entry["rules"] if entry["why"]}


def poorly_cited(clauses: Iterable[Clause]) -> set[str]:
    """Return the forbidding rules that have no quotation, no row and no recorded reason."""
    return {clause.id for clause in clauses if clause.caps and not can_be_confirmed(clause)} - excused().keys()


def reached(judgement: Judgement) -> list[Clause]:
    """Return the rules that apply or may apply, by the strict verdicts or by the facts that the answer derives."""
    findings = [finding for verdict in judgement.verdicts for finding in verdict.opened_findings]
    applicable = [finding.clause for finding in findings if finding.outcome != "not-applicable"]
    return applicable + [outcome.clause for outcome in assessment_of(judgement).evaluated.strict]
