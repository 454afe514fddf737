"""How an answer describes its documents: which omit a point, which are missing, and which of two takes precedence."""

import html
import json
import shutil

import pytest

from schema_checks import validator
from supportable import Advisor
from supportable.policy.folders.pack_files import SHIPPED

DAY = {"as_of": "2026-12-18", "known": "2026-12-18"}
ADVISOR = Advisor()
SILENT = "RHEL 9 cluster on vSphere 9.0"
DISPUTED = "file server cluster on Windows Server 2019 domain controllers"


def report_text(words, form):
    """Return the report for a question, with HTML entities decoded and whitespace collapsed."""
    return " ".join(html.unescape(ADVISOR.ask(words, **DAY).render(form, width=200, full=form == "text")).split())


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_an_uncovered_point_names_the_incomplete_and_the_missing_document(form):
    """Every human-readable report lists the document that omits the point and the one that could not be found."""
    answer, report = ADVISOR.ask(SILENT, **DAY).answer, report_text(SILENT, form)

    assert answer.status == "not-covered"
    assert "VMware Virtual Machines as Cluster Members" in report.partition("Documents that do not address it: ")[2]
    assert "3131271" in report.partition("Documents that could not be found: ")[2][:200]


def test_a_missing_document_on_another_subject_is_not_named():
    """A question about the hypervisor does not mention the page on node limits, and a supported answer mentions none."""
    assert not [text for text in ADVISOR.ask(SILENT, **DAY).answer.looked_for if "size" in text]
    assert ADVISOR.ask("RHEL 9 cluster", **DAY).plain().keys().isdisjoint({"looked_for", "silent", "contradictions"})


@pytest.mark.parametrize("form", ["text", "markdown", "html"])
def test_a_contradiction_shows_both_pages_and_the_precedence_rule(form):
    """Every human-readable report shows the contradiction, without `--full`."""
    explanation = report_text(DISPUTED, form).partition("Two Microsoft documents disagree: ")[2]

    assert all(text in explanation[:250] for text in ("Create a failover cluster", "KB 281662", "as the later one"))


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("words", "disputed"),
    [
        ("RHEL 9 cluster in Azure with live migration", True),
        ("RHEL 9 cluster in Azure", False),
        ("SQL Server 2022 AG with six synchronous replicas", True),
        ("SQL Server 2022 FCI", False),
        ("Exchange SE DAG on Windows Server 2025", False),
    ],
)
def test_a_contradiction_is_shown_only_where_it_affects_the_answer(words, disputed):
    """This holds for supported and unsupported answers; an older revision of the same page is not a contradiction."""
    assert bool(ADVISOR.ask(words, **DAY).answer.contradictions) == disputed


@pytest.mark.system("validates a full report")
@pytest.mark.parametrize("words", [SILENT, DISPUTED])
def test_document_notes_conform_to_the_schema(words):
    """JSON with silent, missing or contradicting documents validates against the verdict schema."""
    validator("verdict").validate(json.loads(ADVISOR.ask(words, **DAY).render("json")))


@pytest.mark.system("loads all packs again")
def test_an_invalid_upkeep_file_does_not_prevent_an_answer(tmp_path):
    """`upkeep.yaml` does not affect verdicts, so a syntax error in it is not fatal."""
    own = shutil.copytree(SHIPPED / "patroni", tmp_path / "patroni")
    (own / "upkeep.yaml").write_text("looked_for: [{")

    assert Advisor(packs=[own]).ask("Patroni with PostgreSQL 17", **DAY).answer.status == "supported"


def test_a_stated_fact_is_not_listed_as_an_assumption():
    """Domain controllers are not assumed to be member servers in the line below the finding."""
    assumptions = [assumption.text for assumption in ADVISOR.ask(DISPUTED, **DAY).answer.assumed if "member servers" in assumption.text]

    assert assumptions == ["the nodes are member servers of one domain (except as stated)"]
