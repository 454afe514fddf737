"""Seeded deployments to plan for, over the fields that the policies read: mostly known, of every product and cluster family.

They are synthetic but realistic: each value is one that the clauses name for its field, and nodes are identical with a few exceptions.
"""

from collections.abc import Iterator
from random import Random

from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, values_of
from supportable.facts.fact import ABSENT, Absence, Absent, Fact, Known, Source, Unknown, Value
from supportable.facts.fields import FIELDS
from supportable.plan.model.chosen_values import with_chosen_values
from supportable.plan.model.cost_model import CostModel
from supportable.plan.search import maxsat
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Planner
from supportable.plan.search.search_space import SearchSpace
from supportable.verdict.deciding import FactRef
from supportable.verdict.undecided import with_placeholders

SOURCE = Source("made-up", 1)

WORKLOADS: dict[str, tuple[str, tuple[str, ...], tuple[str, ...]]] = {
    "exchange": (
        "exchange-server",
        ("2003", "2007", "2010", "2013", "2016", "2019", "subscription-edition"),
        ("mscs", "veritas-cluster-server", "lifekeeper"),
    ),
    "sql-on-windows": ("sql-server", ("sql-server-2012", "sql-server-2016", "sql-server-2019", "sql-server-2022"), ("mscs",)),
    "sql-on-linux": ("sql-server", ("sql-server-2017", "sql-server-2019", "sql-server-2022"), ("pacemaker",)),
    "oracle": ("oracle-database", (), ("pacemaker", "other")),
    "other-on-linux": ("other", (), ("pacemaker", "red-hat-cluster-suite")),
}  # fmt: skip
SYSTEMS = {
    "windows": (
        "windows-server-2003", "windows-server-2008", "windows-server-2008-r2", "windows-server-2012-r2",
        "windows-server-2016", "windows-server-2019", "windows-server-2022",
    ),
    "linux": ("rhel-7", "rhel-8", "rhel-9", "sles-12", "sles-15"),
}  # fmt: skip
STAYS = ("workload.product", "workload.release", "cluster.service", "nodes.os.release")


def deployment_for(seed: int, requirement_set: RequirementSet, nodes: int | None = None, unknown: float | None = None) -> Deployment:
    """Return the deployment of a seed, by default with one to six nodes. `unknown` is the share of unknown facts."""
    random = Random(seed)
    product, releases, services = random.choice(list(WORKLOADS.values()))
    service = random.choice(services)
    systems = SYSTEMS["linux" if service in ("pacemaker", "red-hat-cluster-suite") or product == "oracle-database" else "windows"]
    given: dict[str, Fact] = {"workload.product": _known(product), "cluster.service": _known(service)}
    if releases:
        given["workload.release"] = _known(random.choice(releases))
    share = random.choice([0.0, 0.05, 0.05, 0.1, 0.3]) if unknown is None else unknown
    fact = lambda field: _fact(random, requirement_set, field, share)  # noqa: E731
    whole = [field for field in requirement_set.fields if FIELDS[field].listing is None]
    facts = {**{field: fact(field) for field in whole}, **given}
    alike = {field: fact(field) for field in requirement_set.fields if FIELDS[field].listing == "nodes"}
    alike["nodes.os.release"] = _known(random.choice(systems))
    items = []
    for number in range(nodes or random.randint(1, 6)):
        own = dict(alike)
        for field in random.sample(list(own), random.choice([0, 0, 1, 3])):
            own[field] = _known(random.choice(systems)) if field == "nodes.os.release" else fact(field)
        items.append(Item(f"node-{number + 1}", own, values_of(own)))
    listings = {"nodes": Listing(tuple(items), random.random() < 0.9)}
    for name in ("contracts", "changes", "components"):
        if random.random() < 0.8:
            listings[name] = Listing((), True)
    return deployment_of(f"made-up-{seed}", facts, listings)


def with_faults(seed: int, requirement_set: RequirementSet, model: CostModel, nodes: int | None = None) -> Deployment | None:
    """Return a deployment that meets the level except for one to four wrong or unknown facts, or `None` if the seed gives none."""
    return next(faulty_copies(seed, requirement_set, model, nodes), None)


def faulty_copies(seed: int, requirement_set: RequirementSet, model: CostModel, nodes: int | None = None) -> Iterator[Deployment]:
    """Yield copies of one compliant deployment with different faults, because finding it costs more than adding faults."""
    random = Random(seed)
    drawn = Planner(SearchSpace(requirement_set, with_placeholders(deployment_for(seed, requirement_set, nodes, 0.05)), model))
    found = maxsat.cheapest(drawn)
    if found.choice is not None:
        good = Planner(SearchSpace(requirement_set, drawn.space.deployment_with(found.choice, drawn.reset_fact_refs(found.choice)), model))
        while (faulty := _with_faults(random, good)) is not None:
            yield faulty


def _with_faults(random: Random, good: Planner) -> Deployment | None:
    requirement_set, model = good.space.requirement_set, good.space.model
    facts: dict[FactRef, Value | Absence] = {}
    unknown: set[FactRef] = set()
    slots = good.space.fact_refs_of(field for field in requirement_set.fields if field not in STAYS[:1])
    for number in range(1, 60):
        slot = random.choice(slots)
        made = _fact(random, requirement_set, slot[0], 0.2)
        if isinstance(made, Unknown):
            unknown.add(slot)
        else:
            facts[slot] = made.value if isinstance(made, Known) else ABSENT
        faulty = with_chosen_values(good.space.deployment, {key: value for key, value in facts.items() if key not in unknown}, unknown)
        if number >= random.randint(1, 4) and Planner(SearchSpace(requirement_set, faulty, model)).unmet_after({}):
            return faulty
    return None


def _known(value: Value) -> Fact:
    return Known(value, (SOURCE,))


def _fact(random: Random, requirement_set: RequirementSet, field: str, unknown: float) -> Fact:
    values: list[Value | Absence] = list(requirement_set.values(field))
    if random.random() < unknown or not values:
        return Unknown("nobody looked")
    value = random.choice(values)
    return Absent((SOURCE,)) if value is ABSENT else Known(value, (SOURCE,))
