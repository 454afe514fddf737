"""An unstated application, release, topology or Windows version is not asked for if all values fail. Also dates before a release."""

from functools import cache
from itertools import combinations

import pytest

from answer.systems import DAY, SYSTEMS, deployment
from headline_rule import summary_of
from shipped import shipped_packs
from supportable.answer.judgement import Judgement
from supportable.answer.make import answer_of
from supportable.policy.load import prepare
from supportable.verdict.judge import judge

NAMES = ("workload.release", "workload.topology", "nodes.os.release")
FAULTS = [
    ("exchange-se", {"cluster.witness.on_dfs": True}),
    ("exchange-se", {"cluster.witness.kind": "cloud"}),
    ("sql-2022", {"cluster.witness.on_dfs": True}),
    ("sql-2022", {"nodes.domain_role": "domain-controller"}),
    ("windows", {"cluster.witness.on_dfs": True}),
]


@cache
def packs(day):
    return prepare(shipped_packs(), as_of=day, known=DAY)


def answer(facts, day=DAY):
    made = deployment(facts)
    return answer_of(Judgement(made, judge(made, packs(day)), day, DAY))


def with_fewer_names(system):
    named = [name for name in NAMES if name in SYSTEMS[system]]
    for count in range(1, len(named) + 1):
        for unnamed in combinations(named, count):
            yield {name: value for name, value in SYSTEMS[system].items() if name not in unnamed}


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(("system", "fault"), FAULTS)
def test_a_failure_on_every_release_needs_no_release(system, fault):
    """A fact that every supported release excludes fails, even if the release, topology or system is unstated."""
    for facts in with_fewer_names(system):
        found = answer(facts | fault)
        assert found.status == "not-supported" and "Not met" not in found.headline, facts


@pytest.mark.parametrize("system", ["exchange-se", "sql-2022", "windows"])
def test_an_unstated_release_is_not_a_problem(system):
    """Expired or incompatible releases cause no finding if no release was stated."""
    assert [facts for facts in with_fewer_names(system) if answer(facts).findings] == []


def test_a_fault_for_most_applications_asks_which_one_runs():
    """If only an application with its own rules is exempt from a requirement, the answer asks for the application and names the fault."""
    fault = {"cluster.validation": "failed"}
    found = answer(SYSTEMS["windows"] | fault)

    assert (found.status, [question.fields for question in found.questions]) == ("open", [("workload.product",)])
    assert answer(SYSTEMS["windows"] | fault | {"workload.product": "other"}).findings[0].text.rstrip(".") in found.details[0]


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("facts", "before", "first"),
    [
        (SYSTEMS["sql-2022"], "2022-11-15", "2022-11-16"),
        (SYSTEMS["sles"], "2025-06-16", "2025-06-17"),
        (SYSTEMS["rhel"] | {"nodes.os.release": "rhel-10"}, "2025-05-19", "2025-05-20"),
    ],
)
def test_nothing_is_supported_before_its_life_cycle_begins(facts, before, first):
    """A release or service pack is not supported before its `releaseDate` on endoflife.date (commit a70eca337600)."""
    assert "had not begun yet" in " ".join(answer(facts, before).not_covered)
    assert "had not begun yet" not in " ".join(answer(facts, first).not_covered)


def test_no_check_passes_while_a_clause_on_it_is_undecided():
    """A hypervisor is not listed as supported below the question whether it is validated."""
    found = answer(SYSTEMS["sql-2022"] | {"nodes.hypervisor": "proxmox-ve"})

    assert found.questions[0].fields == ("nodes.hypervisor_validated",)
    assert [check.text for check in found.fine if "Proxmox" in check.text] == []


def test_support_through_a_purchase_names_the_offer():
    """If a release is supported only through a paid offer, the headline names it, and its scope if that is documented."""
    bought = {"workload.release": "sql-server-2016", "workload.service_pack": 3, "workload.extended_support": "extended-security-updates"}
    found = answer(SYSTEMS["sql-2022"] | bought | {"nodes.os.release": "windows-server-2019"})

    assert found.headline.startswith("Supported by Microsoft only through Extended Security Updates")
    assert found.notes[0].startswith("Extended Security Updates: critical security updates")


@pytest.mark.parametrize(
    ("facts", "day", "said"),
    [
        (SYSTEMS["exchange-se"] | {"workload.cumulative_update": 2}, "2027-01-02", "that update was announced"),
        (SYSTEMS["rhel"] | {"nodes.os.minor_release": 4}, DAY, "updates for RHEL 9.4 ended"),
    ],
)
def test_a_caveat_is_shown_and_is_not_an_assumption(facts, day, said):
    """A supported answer mentions an update that is only announced or a minor release without fixes; every assumption has a field."""
    found = answer(facts, day)

    assert found.status == "supported" and said.lower() in summary_of(found).lower()
    assert all(assumption.fields for assumption in found.assumed)
