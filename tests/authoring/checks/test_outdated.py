"""Outdated packs: releases that no table lists, documents with a newer revision in another pack, and tables used too widely."""

import pytest

from authoring.checks.test_release_gaps import life_cycle
from judgements import clause, document, pack
from shipped import shipped_packs
from supportable.authoring.checks.outdated import outdated_flaws
from supportable.authoring.checks.reading_flaws import missing_release_column_flaws
from supportable.facts.conditions import Every, InMatrix, Is, Matrix, Row
from supportable.facts.dates import ValidityPeriod
from supportable.facts.truth import FALSE, UNKNOWN
from supportable.policy.engine.documents import MissingDocument
from supportable.policy.parsing.upkeep import DocumentSource, Upkeep

DAY = "2026-01-01"
SYSTEM, RELEASE = "nodes.os.release", "workload.release"


def systems(*releases: str, unlisted=UNKNOWN):
    """A pack with a table of the operating systems on which something is supported."""
    table = Matrix("systems", (SYSTEM,), tuple(Row(release, (Is(SYSTEM, (release,)),)) for release in releases), unlisted)
    return pack("vendor", (clause("on-system", requires=Every("nodes", InMatrix("systems"))),))._replace(matrices=(table,), id="own")


def flaws_by_pack(packs, upkeep=None, shipped=("own", "sql", "old")):
    """Return the kind and severity of each flaw, by pack."""
    flaws = outdated_flaws(packs, upkeep or {}, shipped, DAY)
    return {name: [(flaw.kind, flaw.severity) for flaw in many] for name, many in flaws.items() if many}


def test_a_supported_release_missing_from_a_table_is_an_error_in_a_built_in_pack():
    """In a user's own pack it is only a note; a closed table covers every release."""
    cycles = life_cycle("rhel-8", "rhel-9", "rhel-10")

    assert flaws_by_pack([cycles, systems("rhel-8", "rhel-9")]) == {"own": [("release in no table", "error")]}
    assert flaws_by_pack([cycles, systems("rhel-8", "rhel-9")], shipped=()) == {"own": [("release in no table", "note")]}
    assert flaws_by_pack([cycles, systems("rhel-8", "rhel-9", "rhel-10")]) == {}
    assert flaws_by_pack([cycles, systems("rhel-8", "rhel-9", unlisted=FALSE)]) == {}


def test_a_recorded_search_is_not_a_flaw():
    """A `looked_for` entry exempts the release and clause that it names, and no other release."""
    sought = MissingDocument("a newer copy", DAY, ((SYSTEM, Is(SYSTEM, ("rhel-10",))),), ("on-system",))
    cycles = life_cycle("rhel-8", "rhel-9", "rhel-10")

    assert flaws_by_pack([cycles, systems("rhel-8", "rhel-9")], {"own": Upkeep(looked_for=(sought,))}) == {}
    assert flaws_by_pack([cycles, systems("rhel-8")], {"own": Upkeep(looked_for=(sought,))}) == {"own": [("release in no table", "error")]}


def test_an_expired_release_need_not_be_listed():
    """A release that is out of support on the date is not a gap."""
    cycles = life_cycle("rhel-8", "rhel-9")
    (table,) = cycles.matrices
    ended = table._replace(rows=(table.rows[0], table.rows[1]._replace(dates=ValidityPeriod(until="2025-05-31"))))

    assert flaws_by_pack([cycles._replace(matrices=(ended,)), systems("rhel-8")]) == {}


@pytest.mark.parametrize("by", ["address", "file"])
def test_citing_an_older_revision_than_another_pack_is_an_error(by):
    """The older citation is reported, whether both name the same address or the same file; one pack may cite both."""
    address = "https://www.vendor.example/en-us/policy/"
    old = document("DOC1", revision="2020-01-02", address=address)
    new = document("DOC1", revision="2020-01-02; the text of 2025-03-04 says the same", address="https://vendor.example/policy")
    upkeep = {}
    if by == "file":
        new = new._replace(address="https://github.com/vendor/docs/blob/main/policy.md")
        upkeep = {"old": Upkeep(kept_in=(DocumentSource("DOC1", "vendor/docs", "policy.md", ""),))}
    first, second = (pack("vendor", (clause(f"{name}.x"),), (text,))._replace(id=name) for name, text in (("old", old), ("own", new)))

    assert flaws_by_pack([first, second], upkeep) == {"old": [("newer revision known", "error")]}
    assert flaws_by_pack([first._replace(documents=(old, new._replace(id="DOC2", address=address)))]) == {}


def test_a_pack_revision_older_than_its_documents_is_an_error():
    """Updates compare revisions to find the newer pack; a revision that is not a date is the author's own numbering."""
    read = document("DOC1", retrieved="2025-12-31")

    assert flaws_by_pack([pack("vendor", documents=(read,))._replace(id="own", revision="2025-12-30")]) == {
        "own": [("pack older than its documents", "error")]
    }
    assert flaws_by_pack([pack("vendor", documents=(read,))._replace(id="own", revision="2025-12-31")]) == {}
    assert flaws_by_pack([pack("vendor", documents=(read,))._replace(id="own", revision="7")]) == {}


def sql(*cells: object, answers: tuple[str, ...] = ()):
    """A pack that says on which systems SQL Server runs; each row has a release or none."""
    rows = tuple(Row(str(number), (cell, Is(SYSTEM, ("windows-server-2019",)))) for number, cell in enumerate(cells))
    table = Matrix("sql", (RELEASE, SYSTEM), rows, FALSE)
    scope = Is("workload.product", ("sql-server",))
    rule = clause("sql.systems", applies=scope, requires=Every("nodes", InMatrix("sql")))
    other = clause("sql.all", applies=scope, requires=Every("nodes", Is(SYSTEM, ("windows-server-2019",))), answers=answers)
    return pack("vendor", (rule, other))._replace(matrices=(table,), id="sql")


def test_a_table_that_supports_an_unlisted_release_is_an_error():
    """A row without a release would also match future releases, as would a clause that answers the question without reading the release."""
    named = Is(RELEASE, ("sql-server-2022",))
    newest = Is(RELEASE, ("sql-server-2025",))

    assert flaws_by_pack([sql(named)]) == {}
    assert flaws_by_pack([sql(named, None)]) == {"sql": [("table used beyond what it says", "error")]}
    assert flaws_by_pack([sql(newest, None)]) == {}, "another row names the newest release on this system"
    assert flaws_by_pack([sql(named, answers=("product-on-system",))]) == {"sql": [("table used beyond what it says", "error")]}


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    "name", ["kb2681562.windows", "sql-linux-installation.platforms", "postgresql-downloads.systems", "mariadb-platforms.systems"]
)
def test_a_table_of_systems_without_a_release_column_is_an_error(name):
    """Such a table would claim support for all releases at once; it is allowed only alongside a table that has releases."""

    def cut(table):
        kept = [number for number, column in enumerate(table.columns) if column != RELEASE]
        rows = tuple(row._replace(cells=tuple(row.cells[index] for index in kept)) for row in table.rows)
        return table._replace(columns=tuple(table.columns[index] for index in kept), rows=rows)

    packs = [
        own._replace(matrices=tuple(cut(matrix) if matrix.id == name else matrix for matrix in own.matrices)) for own in shipped_packs()
    ]
    severity = {pack.id: "error" for pack in packs}

    assert list(missing_release_column_flaws(shipped_packs(), severity)) == []
    assert any(f"`{name}`" in flaw.message for _, flaw in missing_release_column_flaws(packs, severity))
