"""The text report when little is known: rules that would fail, and evidence without facts."""

import pytest

from judgements import ALL, LISTED, against, clause, deployment, judgement, nothing_known, pack
from supportable.answer.gate import verdicts_meet
from supportable.cli import main
from supportable.facts.conditions import All, Present
from supportable.report import html, markdown, text


def test_a_rule_that_would_fail_is_shown_with_its_facts():
    """A clause that would fail if it applied is shown as such, the lowest level first; one that always fails is not."""
    lines = [line.strip() for line in text.render(against(), 200).splitlines()]
    start = lines.index("these would fail if they apply:")

    assert lines[start + 1 : start + 3] == [
        "doc1.members (not supported): nodes.domain_role = domain-controller",
        "doc1.own-service (limited support): cluster.service = pacemaker",
    ]
    assert not any(line.startswith("doc1.never (") for line in lines)


@pytest.mark.parametrize("form", [markdown, html])
def test_other_formats_mark_each_rule_that_would_fail(form):
    """Markdown and HTML mark each such clause, and give the location of the fact."""
    page = form.render(against())

    assert page.lower().count("would fail if it applies") == 2
    assert page.count("mail.yaml:3") == 1


@pytest.mark.parametrize("form", [text, markdown, html])
def test_evidence_without_facts_gets_a_short_answer(form):
    """With nothing to check, no clause, duty or recommendation is shown, but the unread files are."""
    page = form.render(nothing_known())

    assert "nothing to check: no facts were found" in page.lower()
    assert "notes.txt" in page
    assert "doc1" not in page
    assert (verdicts_meet(nothing_known(), "full"), verdicts_meet(nothing_known(), "unsupported")) == ("nothing", "nothing")


@pytest.mark.parametrize("name", [name for name in ALL if name not in ("hostile", "nothing_known", "silent", "nothing_asked")])
def test_only_evidence_without_facts_gets_the_short_answer(name):
    """If a fact is known and a document may apply, there is something to evaluate."""
    assert verdicts_meet(ALL[name](), "full") != "nothing"


@pytest.mark.parametrize("documents", [("microsoft-lifecycle-data",), ()])
def test_an_expired_row_is_shown_even_if_the_clause_may_not_apply(documents, tmp_path, capsys):
    """An end of support matters whatever runs on the machine, so the table, row and date are shown."""
    file = tmp_path / "old.yaml"
    file.write_text("nodes: {partial: true, items: [{name: a, os: {release: windows-server-2008-r2, service_pack: 1}}]}\n")
    main(
        [
            "check",
            str(file),
            "--full",
            "--as-of",
            "2026-11-25",
            "--known",
            "2026-11-25",
            *(f"--document={document}" for document in documents),
        ]
    )
    found = " ".join(capsys.readouterr().out.split())

    assert "row windows-server-2008-r2-sp1 of the table microsoft-lifecycle-data.windows ended on 14 January 2020 (a)" in found


def test_the_rule_that_needs_the_fewest_facts_comes_first():
    """Among clauses with the same cap, the one that is closest to applying comes first."""
    names = ("cluster.name", "workload.product", "cluster.version")
    waiting = [clause(f"doc1.{count}", requires=LISTED, applies=All(tuple(map(Present, names[:count])))) for count in (3, 1, 2)]
    page = text.render(judgement(deployment(listing="components-only"), pack(clauses=tuple(waiting))), 200)

    assert [line.strip().split(" ")[0] for line in page.splitlines() if " (limited support): " in line] == ["doc1.1", "doc1.2", "doc1.3"]
