"""Plans lead only to combinations of values that exist according to life cycles and documentation."""

from itertools import product

import pytest

from shipped import shipped_packs
from supportable.facts.conditions import holds
from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, derive, values_of
from supportable.facts.fact import Known
from supportable.facts.fields import FIELDS
from supportable.facts.truth import TRUE
from supportable.plan.model.loading import load_model
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.upgrades.releases import releases_for


def exists(release: str, field: str, value: object) -> bool:
    """Whether a life-cycle table lists a release together with a value of the other field, in any of its rows."""
    for pack in shipped_packs():
        for matrix in pack.matrices:
            if field in matrix.columns and len(matrix.columns) > 1 and "ifecycle" in pack.id:
                for row in (*matrix.rows, *matrix.ended):
                    cells = {cell.field: cell for cell in row.cells if cell is not None}
                    release_cell = next((cell for name, cell in cells.items() if name.endswith("release")), None)
                    if field not in cells or release_cell is None or not row.listed:
                        continue
                    if holds(release_cell, release) is TRUE and holds(cells[field], value) is TRUE:
                        return True
    return False


PAIRS = [("nodes.os.release", "nodes.os.service_pack"), ("workload.release", "workload.service_pack")]
NUMBERS = range(1, 9)


def with_pair(release_field: str, release: str, **own: int) -> Deployment:
    """A deployment with a release, and a service pack where one is given."""
    facts = {release_field: Known(release)} | {release_field.replace("release", name): Known(value) for name, value in own.items()}
    if release_field.startswith("nodes"):
        return deployment_of("pair", {}, {"nodes": Listing((Item("n", facts, values_of(facts)),), True)})
    return deployment_of("pair", {**facts, "workload.product": Known("sql-server" if "sql" in release else "exchange-server")})


def last_service_pack(release_field: str, field: str, release: str) -> int | None:
    """Return a release's last service pack from the life cycles: 0 if it has none by definition, `None` if no document names one."""
    followed = derive(with_pair(release_field, release))
    items = (followed, *followed.listing("nodes").items)
    if any(item.values.get(field) == 0 for item in items):
        return 0
    listed = [number for number in NUMBERS if exists(release, field, number)]
    return max(listed) if listed and max(listed) < max(NUMBERS) else None


@pytest.mark.sampled(one_in=2)
@pytest.mark.parametrize(("release_field", "field"), PAIRS, ids=["systems", "products"])
def test_no_plan_leads_to_a_nonexistent_service_pack(release_field, field):
    """For every release, the model allows each service pack up to the last one in its life cycle, and none after it."""
    model, checked = load_model(None), 0
    requirement_set = RequirementSet([], Level.FULL, (), model.rules)
    for release in FIELDS[release_field].values:
        last = last_service_pack(release_field, field, release)
        if last and (numbered := releases_for(field, {release_field: release})):
            # New dates continue this list, so it limits plans in place of a fixed rule.
            assert numbered.releases[-1].value == last, release
            continue
        for number in NUMBERS if last is not None else ():
            broken = SearchSpace(requirement_set, with_pair(release_field, release, service_pack=number), model).broken
            assert bool(broken) is (number > last), (release, number)
            checked += 1
    assert checked > 50


TOPOLOGIES = {
    "exchange-server": {"single-copy-cluster", "cluster-continuous-replication", "database-availability-group"},
    "sql-server": {"failover-cluster-instance", "availability-group"},
    "oracle-database": {"real-application-clusters"},
    "postgresql": {"streaming-replication"},
    "percona-xtradb-cluster": {"galera-cluster"},
    "mariadb": {"galera-cluster"},
    "mysql": {"galera-cluster", "innodb-cluster"},
    "ibm-db2": {"db2-hadr"},
    "sap-hana": {"scale-up-system-replication", "scale-out-system-replication"},
    "file-server": {"file-server-for-general-use", "scale-out-file-server"},
}


def test_no_product_gets_the_topology_of_another():
    """For every product, the model allows exactly the topologies in that product's documentation."""
    model = load_model(None)
    requirement_set = RequirementSet([], Level.FULL, (), model.rules)
    for name, topology in product(FIELDS["workload.product"].values, FIELDS["workload.topology"].values):
        facts = {"workload.product": Known(name), "workload.topology": Known(topology)}
        broken = SearchSpace(requirement_set, deployment_of("pair", facts), model).broken
        assert bool(broken) is (topology not in TOPOLOGIES.get(name, ())), (name, topology)
