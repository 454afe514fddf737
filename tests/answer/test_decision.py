"""An answer says what was decided: its headline, rows, dates and next steps agree, however the decision was combined."""

import re
from itertools import permutations

import pytest

from judgements import whole_decision
from named_releases import release_names
from supportable import Advisor
from supportable.answer.combining import combine_candidates, combine_systems
from supportable.answer.steps.put_into_words import put_into_words
from supportable.formatting.words import day_in_words

DAY = "2026-12-29"
IN_A_YEAR = "2027-12-29"
ADVISOR = Advisor()
PACEMAKER = {"cluster": "Pacemaker"}
WINDOWS = {"cluster": "WSFC"}


def ask(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY).answer


def check(facts):
    return ADVISOR.check(facts, as_of=DAY, known=DAY)


def decide_instances(*years):
    systems = {f"SQL{year}": {**WINDOWS, "workload": f"SQL Server {year}", "os": "Windows Server 2019", "nodes": 2} for year in years}
    return {name: whole_decision(check(facts).judgement) for name, facts in systems.items()}


@pytest.mark.swept(sample=40)
@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("release", release_names())
def test_a_release_has_one_end_however_it_is_asked_about(release):
    """The date in a supported headline is `until`, and an end within a year has a next step."""
    for words in (f"Is {release} supported?", f"When does support for {release} end?"):
        answer = ask(words)
        named = re.search(r" until (\d+ \w+ \d{4})", answer.headline)
        if answer.status == "supported" and named:
            assert named[1] == day_in_words(answer.until), words
        # The step for a release with limited support has the day on which full support ended.
        due = {row.ended or row.until for row in answer.stack if row.until and row.until <= IN_A_YEAR}
        assert due <= {step.day for step in answer.next_steps}, words


@pytest.mark.parametrize(
    "words",
    [
        "Is SQL Server 2017 supported?",
        "When does support for SQL Server 2017 end?",
        "SQL Server 2017 on Windows Server 2022",
        "SQL Server 2019 or SQL Server 2017 on Windows Server 2022",
    ],
)
def test_a_release_that_ends_soon_has_its_row_and_a_target(words):
    """Leaving out the operating system, or naming a second release, loses neither."""
    answer = ask(words)

    assert answer.until == "2027-10-12"
    assert ("SQL Server 2017", "2027-10-12") in [(row.product, row.until) for row in answer.stack]
    assert [step.targets[0].release for step in answer.next_steps] == ["SQL Server 2025"]


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("system", "key", "releases"),
    [
        (PACEMAKER, "os", ["SLES 15 SP2", "SLES 15 SP3", "SLES 15 SP7"]),
        (PACEMAKER, "os", ["RHEL 6", "RHEL 7", "RHEL 9"]),
        (WINDOWS, "os", ["Windows Server 2008 R2", "Windows Server 2012 R2", "Windows Server 2016"]),
        ({**PACEMAKER, "os": "RHEL 9"}, "hypervisor", ["Proxmox VE 7.4", "Proxmox VE 8.4", "Proxmox VE 9.1"]),
    ],
)
def test_a_row_has_the_dates_of_its_own_release(system, key, releases):
    """Beside any other release, a row has the past end that it has alone, and no other coming one."""

    def find_rows(first, second):
        nodes = [{"name": "a", key: first}, {"name": "b", key: second}]
        return check({**system, "nodes": nodes}).answer.stack

    alone = {row.product: row for release in releases for row in find_rows(release, release)}
    for pair in permutations(releases, 2):
        rows = [row for row in find_rows(*pair) if row.nodes]
        assert len(rows) == 2
        for row in rows:
            assert row.ended == alone[row.product].ended, pair
            assert row.until == alone[row.product].until or row.status != "supported", pair


def test_of_all_systems_the_worst_decides_and_is_named():
    """The order does not matter, and each keeps its row and its next step."""
    for order in permutations(decide_instances(2014, 2017, 2022).items()):
        answer = put_into_words(combine_systems(dict(order)))

        assert answer.group == "act-now" and answer.headline.startswith("SQL2014: ")
        assert {"SQL Server 2014", "SQL Server 2017", "SQL Server 2022"} <= {row.product for row in answer.stack}
        assert len(answer.next_steps) == 2


def test_of_one_unknown_system_only_what_all_share_is_said():
    """Neither instance's row or end is certain, but that of the operating system is."""
    answer = put_into_words(combine_candidates(decide_instances(2017, 2022)))

    assert (answer.status, answer.outlook.ending_release) == ("supported", "Windows Server 2019")
    assert "application" not in [row.layer for row in answer.stack]
    assert "2017" not in answer.headline
