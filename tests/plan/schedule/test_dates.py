"""The packs of later dates match `select`, and only a stated release gives a plan a deadline."""

from shipped import shipped_packs
from supportable.answer.assuming.defaults import ASSUMED
from supportable.facts.assembly import assemble
from supportable.facts.fact import Observation, Source
from supportable.plan.model.dated_packs import PacksByDay
from supportable.plan.path.deadlines import ExpiryFinder
from supportable.plan.search.requirements import RequirementSet
from supportable.policy.engine.clauses import Level, PackSelector
from supportable.policy.question import PolicyQuery

DAY = "2026-12-18"
QUESTION = PolicyQuery(as_of=DAY, known=DAY)


def test_the_pack_of_a_later_date_has_the_clauses_and_rows_of_that_date():
    """On every date on which a built-in pack changes, the cached pack has the same clauses and tables as a fresh selection."""
    compared = 0
    for dated, written in zip(PacksByDay(QUESTION).dated(), map(PackSelector, shipped_packs()), strict=True):
        for day in (day for day in written.calendar.as_of if DAY < day < "2040"):
            found, expected = dated.on(day).pack, written.on(as_of=day, known=DAY)
            assert [(clause.id, clause.applies) for clause in found.clauses] == [(clause.id, clause.applies) for clause in expected.clauses]
            assert found.matrices == expected.matrices
            compared += 1

    assert compared > 50


def test_the_end_of_support_of_an_assumed_release_is_not_a_deadline():
    """vSphere 8.0 reaches end of support before Windows Server 2022, which sets the deadline only if that release was stated."""
    packs, issuers = PacksByDay(QUESTION), ("microsoft", "broadcom")
    days = ExpiryFinder(RequirementSet(packs.on(DAY, issuers), Level.FULL), packs.dated(issuers), DAY)

    def last_day(source: Source, unnamed: tuple[str, ...] = ()) -> str | None:
        stated = [
            ("workload.product", "other", None),
            ("nodes.os.release", "windows-server-2022", "a"),
            ("nodes.hypervisor", "vmware", "a"),
        ]
        seen = [Observation(field, value, Source("file"), node) for field, value, node in stated]
        return days.find_last_day(assemble("c", [*seen, Observation("nodes.hypervisor_version", "8.0", source, "a")]), unnamed=unnamed).day

    assert last_day(Source("file")) == "2027-10-11"
    assert last_day(ASSUMED) == last_day(Source("file"), ("nodes.hypervisor_version",)) == "2031-10-14"
