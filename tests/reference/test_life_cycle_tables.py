"""The life-cycle tables agree with the engine."""

from datetime import date, timedelta

import pytest

from shipped import shipped_packs
from supportable.facts.deployment import Item, Listing, deployment_of, values_of
from supportable.facts.fact import Known
from supportable.facts.fields import FIELDS, family_of
from supportable.facts.truth import FALSE, TRUE
from supportable.lookup.life_cycles import life_cycles_in
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.tables.products import minor_release_rules

pytestmark = pytest.mark.quick

KNOWN = "2199-01-01"


def installation(release):
    values = dict(release.facts)
    if "workload.release" in values:
        values["workload.product"] = family_of(values["workload.release"], "workload.release")
    whole, own = (
        {name: Known(value) for name, value in values.items() if bool(FIELDS[name].listing) == listed} for listed in (False, True)
    )
    return deployment_of("a", whole, {"nodes": Listing((Item("a", own, values_of(own)),), True)})


def test_a_requirement_begins_to_fail_on_the_day_after_each_end_date():
    """The reference evaluator confirms each release's end-of-support date, and every life-cycle pack has a table."""
    packs = {pack.id: pack for pack in shipped_packs() if pack.life_cycle}
    cycles, faults, checked = life_cycles_in(list(packs.values())), [], 0
    for cycle in cycles:
        pack = packs[cycle.pack]
        # A minor release is listed with its standard updates, and its rule waits for the last offer.
        requirements = [clause for clause in pack.clauses if clause.caps and clause.id not in minor_release_rules()]
        for release in (release for release in cycle.releases if requirements and release.until and not release.version):
            deployment, last = installation(release), date.fromisoformat(release.until)
            days = [{table.id: table.on(day.isoformat(), KNOWN) for table in pack.matrices} for day in (last, last + timedelta(days=1))]
            applying = [clause for clause in requirements if evaluate(clause.applies, deployment, days[1]).truth is not FALSE]
            turns = [[evaluate(clause.requires, deployment, tables).truth for tables in days] for clause in applying]
            checked += 1
            faults += [] if [TRUE, FALSE] in turns else [release.name]

    assert faults == [] and checked > 150
    assert {cycle.pack for cycle in cycles} == set(packs)


def test_a_release_goes_through_its_states():
    """Unreleased, supported, its last year, extended or remaining support, and expired; the newest release comes first."""
    cycles = {cycle.product: cycle for cycle in life_cycles_in(shipped_packs())}
    releases = {release.name: release for cycle in cycles.values() for release in cycle.releases}
    days = ("2021-09-14", "2021-09-15", "2026-07-14", "2026-07-15", "2029-07-18")
    names = [release.name for release in cycles["SQL Server"].releases]

    assert [releases["SQL Server 2016 SP3"].state(day)[0] for day in days] == ["not-out", "supported", "ends-soon", "paid", "ended"]
    assert releases["VMware vSphere 7.0"].state("2026-01-01") == ("limited", "Technical Guidance")
    assert releases["SQL Server 2005 SP4"].released_on != releases["SQL Server 2005 (no service pack)"].released_on
    assert names.index("SQL Server 2019") < names.index("SQL Server 2016 SP3") < names.index("SQL Server 2016 SP2")
