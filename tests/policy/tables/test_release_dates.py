"""One entry holds a release's dates, and tables take their rows from it."""

import pytest

from supportable import Advisor
from supportable.errors import PackError
from supportable.facts.dates import ValidityPeriod
from supportable.facts.vocabulary import table
from supportable.policy.packs import load_pack, parse_files

HEAD = """\
pack: ledger
issuer: ledger-works
subject: LedgerDB
revision: "2026-12-27"
tiers: [{id: supported, label: supported, level: full, why: The terms say so.}]
documents:
  - {id: terms, title: Terms, address: "https://example.com/terms", revision: "1", retrieved: "2026-12-27", confidence: full}
"""
VOCABULARY = """\
values:
  workload.product: [{id: ledgerdb, name: LedgerDB}]
  workload.release:
    - family: ledgerdb
      name: LedgerDB {release}
      document: terms
      releases:
        - {release: "4", aliases: [LedgerDB Classic], out: 2020-03-01, ends: {support: 2027-03-31, extended: 2029-03-31}}
        - {release: "4", row: 4-enterprise, with: {workload.edition: enterprise}, ends: {support: 2028-03-31}}
        - {release: "5", out: 2024-03-01, ends: {support: [none, {until: 2031-03-31, published: 2025-01-01}]}}
"""


def rows(rows_from, columns="workload.release", vocabulary=VOCABULARY):
    matrix = "matrix: m\ndocument: terms\nsection: s\nwords: w\nunlisted: unknown\nunlisted_why: x\n"
    files = {"pack.yaml": HEAD, "vocabulary.yaml": vocabulary, "matrices/m.yaml": f"{matrix}columns: [{columns}]\nrows_from: {rows_from}\n"}
    pack = parse_files([(f"ledger/{name}", text.encode()) for name, text in files.items()], "ledger")
    return {row.id: row.dates for row in pack.matrices[0].rows}


def test_tables_take_each_kind_of_date_from_one_entry():
    """A later date replaces an earlier one on the day of its publication."""
    assert rows("{until: support}") == {
        "4": ValidityPeriod(until="2027-03-31"),
        "5-without-end": ValidityPeriod(withdrawn="2025-01-01"),
        "5": ValidityPeriod(until="2031-03-31", published="2025-01-01"),
    }
    assert rows("{after: support, until: extended}") == {"4": ValidityPeriod("2027-04-01", "2029-03-31")}
    assert rows("{until: out}") == {"4": ValidityPeriod(until="2020-02-29"), "5": ValidityPeriod(until="2024-02-29")}
    assert rows('{until: [extended, support], only: "4"}') == {"4": ValidityPeriod(until="2029-03-31")}


def test_an_edition_has_its_own_row_where_the_table_has_its_column():
    """Without the column, its date would count for every edition."""
    assert rows("{until: support}", "workload.release, workload.edition")["4-enterprise"] == ValidityPeriod(until="2028-03-31")
    assert "4-enterprise" not in rows("{until: support}")


def test_a_table_takes_the_dates_of_another_pack():
    """It names the document, and copies no date."""
    taken = rows("{document: endoflife-rhel, until: support}", "nodes.os.release")

    assert taken["7"].until == "2024-06-30"


@pytest.mark.parametrize(
    ("rows_from", "change", "message"),
    [
        ("{until: suport}", ("", ""), "did you mean `support`"),
        ("{document: endoflife-rhl, until: support}", ("", ""), "did you mean `endoflife-rhel`"),
        ("{until: support, only: nine}", ("", ""), "no release has the row `nine`"),
        ("{document: endoflife-rhel, until: support}", ("", ""), "no release with this date fits the columns"),
        ("{until: support}", ("2027-03-31", "March 2027"), "this is not an end date"),
        ("{until: support}", ("2020-03-01", "2020"), "`2020` is not a date"),
        ("{until: support}", ("      document: terms\n", ""), "end dates need a source"),
        ("{until: support}", (", published: 2025-01-01", ""), "are not in order"),
    ],
)
def test_a_mistake_is_named(rows_from, change, message):
    """No table is left empty without a message."""
    with pytest.raises(PackError, match=message):
        rows(rows_from, vocabulary=VOCABULARY.replace(*change))


def test_an_import_under_a_built_in_name_keeps_its_other_tables_and_its_own_cases(command, tmp_path):
    """Its vocabulary has only dates, so the makers of the built-in pack still count."""
    folder, makers = tmp_path / "red-hat-rhel-lifecycle", table("makers")
    (tmp_path / "rhel.md").write_text('---\npermalink: /rhel\nreleases:\n  - {releaseCycle: "9", eol: 2033-01-31}\n---\n')
    assert command("policy", "import-dates", tmp_path / "rhel.md", "-o", folder).returncode == 0
    (folder / "cases").mkdir()
    (folder / "cases" / "own.yaml").write_text("# kept\n")
    assert command("policy", "import-dates", tmp_path / "rhel.md", "-o", folder).returncode == 0

    assert load_pack(folder).matrices[0].rows[0].dates.until == "2033-01-31"
    assert table("makers") == makers
    assert (folder / "cases" / "own.yaml").read_text() == "# kept\n"


@pytest.mark.parametrize(
    ("facts", "status", "name"),
    [
        ({"workload": "Oracle Database 9.2"}, "limited", "Oracle Database 10g Release 1 or earlier"),
        ({"workload": "Oracle 9i"}, "limited", "Oracle Database 10g Release 1 or earlier"),
        ({"workload": "MySQL 5.1"}, "limited", "MySQL 5.5 or earlier"),
        ({"os": "Oracle Linux 5"}, "limited", "Oracle Linux 5"),
        ({"workload": "Exchange 4.0"}, "not-supported", "Exchange Server 5.0 or earlier"),
        ({"os": "Windows NT 3.51"}, "not-supported", "Windows NT 3.51 or earlier"),
    ],
)
def test_a_release_before_the_oldest_listed_one_has_ended(facts, status, name):
    """It gets the level that the oldest listed release has after its last date."""
    answer = Advisor().check({**facts, "nodes": ["a", "b"]}, as_of="2026-12-27").answer

    assert answer.status == status and name in answer.headline and "ended" in answer.headline


@pytest.mark.parametrize(
    ("system", "day", "until", "problem"),
    [
        ("SLES for SAP 15 SP3", "2022-06-01", "2025-12-31", None),
        ("SLES for SAP 15 SP3", "2025-12-31", "2025-12-31", None),
        ("SLES for SAP 15 SP3", "2026-12-27", None, "Support for SLES 15 SP3 for SAP ended on 31 December 2025."),
        ("SLES for SAP 15 SP7", "2026-12-27", "2031-07-31", None),
        ("SLES for SAP 16.0", "2026-12-27", "2030-11-30", None),
        ("SLES 15 SP3", "2026-12-27", None, "Support for SLES 15 SP3 ended on 31 December 2022."),
    ],
)
def test_the_end_date_of_an_edition_takes_the_place_of_that_of_its_release(system, day, until, problem):
    """No extension is sold for SP3 any more, so each fix names a release and no purchase."""
    answer = Advisor().check({"os": system, "cluster": {"service": "Pacemaker"}, "nodes": ["a", "b"]}, as_of=day, known="2026-12-27").answer

    assert (answer.until, [found.text for found in answer.findings]) == (until, [problem] if problem else [])
    assert all(found.fix.startswith("Move to SLES") and "buy" not in found.fix for found in answer.findings)
