"""The built-in packs load, their examples pass, their mutants are detected, and KB 810986 is encoded completely."""

import pytest

from shipped import shipped_packs
from supportable.authoring.checks.topic_flaws import missing_examples
from supportable.authoring.commands.packs import policy_coverage, run_examples
from supportable.case.advice.alternatives import SMALLER_STEPS
from supportable.facts.deployment import deployment_of
from supportable.facts.fact import Absent, Source
from supportable.facts.fields import FIELDS
from supportable.facts.truth import Truth
from supportable.policy.engine.clauses import KINDS
from supportable.verdict.pack_runs import evaluate_clause

PACKS = shipped_packs()
CLAUSES = [(pack, clause) for pack in PACKS for clause in pack.clauses]


@pytest.mark.sampled(one_in=56)
@pytest.mark.parametrize("pack", PACKS, ids=lambda pack: pack.id)
def test_every_example_has_its_stated_outcome_and_every_mutant_is_detected(pack):
    """Each example has its declared outcome, and every single mutation of a clause breaks an example."""
    run = run_examples(pack, mutate=True)
    print(f"{pack.id}: {run.caught} of {run.caught + len(run.survivors)} mutants detected")

    assert run.caught > 0 if any(clause.kind == "requirement" for clause in pack.clauses) else run.caught == 0 or pack.topic_rules
    assert run.problems == []
    assert run.survivors == ()


def test_every_topic_rule_has_its_examples():
    """Examples are mandatory in built-in packs (only a note in a user's), so that a rule that can never apply is detected."""
    assert [flaw.message for pack in PACKS for flaw in missing_examples(pack)] == []


def test_a_smaller_step_than_removal_ends_with_the_removal():
    """Nobody can update, configure or disable a product that is gone."""
    steps = [clause for _, clause in CLAUSES if clause.act in SMALLER_STEPS]

    assert steps and [clause.id for clause in steps if "removal-done" not in clause.until] == []


def test_every_clause_is_cited():
    """A clause names a document of its pack, a section, and at most twelve words; its id begins with the document."""
    assert [clause.id for _, clause in CLAUSES if clause.kind not in KINDS or not clause.says] == []
    assert [clause.id for pack, clause in CLAUSES if not pack.document(clause.citation.document).address] == []
    assert [clause.id for _, clause in CLAUSES if not clause.citation.section or not 0 < len(clause.citation.words.split()) <= 12] == []


@pytest.mark.parametrize("name", sorted(name for name, field in FIELDS.items() if field.defaulted))
def test_an_unset_option_fails_no_clause(name):
    """`none` for an option means that its default applies, and no policy forbids the default."""
    unset = deployment_of("unset", {name: Absent((Source("cib.xml"),))})
    requirements = [(pack, clause) for pack, clause in CLAUSES if clause.kind == "requirement"]
    found = [
        (clause.id, evaluate_clause(clause, unset, {matrix.id: matrix for matrix in pack.matrices})[1]) for pack, clause in requirements
    ]

    assert [
        clause_id for clause_id, requires in found if requires.truth is Truth.FALSE and name in {read.field for read in requires.reads}
    ] == []


def test_every_sentence_of_kb_810986_is_encoded(kb810986):
    """Each sentence is encoded by a clause or a row, or has a stated reason for containing no rule."""
    text, whole = policy_coverage("KB810986", kb810986, (), 80)

    assert whole, text
    assert "KB810986: 100 % of 41 sentences" in text


def test_a_quotation_is_in_the_document(kb810986):
    """Every quotation from KB 810986 appears verbatim in the document."""
    text = " ".join(kb810986.read_text(encoding="utf-8", errors="replace").split())
    quoted = [clause.citation.words for _, clause in CLAUSES if clause.citation.document == "KB810986"]

    assert len(quoted) > 15
    assert [words for words in quoted if words not in text] == []


def test_an_unencoded_sentence_is_detected(kb810986, tmp_path):
    """A document with one more sentence is no longer covered."""
    source = tmp_path / "KB810986.txt"
    source.write_text(kb810986.read_text(encoding="utf-8", errors="replace") + "\nClusters on ships are supported.\n")

    text, whole = policy_coverage("KB810986", source, (), 80)

    assert not whole
    assert "NOT ENCODED" in text
