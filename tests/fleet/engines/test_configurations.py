"""Configurations of a fleet: rows with the same relevant facts share one plan."""

from arrow_tables import table_of
from fleet_samples import a_fleet, a_pack, for_samples, in_turn
from fleets import every_construct
from supportable.facts.deployment import Deployment
from supportable.fleet.engines.arrow import schema_of
from supportable.fleet.engines.configurations import ConfigurationCollector
from supportable.fleet.engines.levels import TargetLevelJudge
from supportable.fleet.planning.configurations import FactCodes
from supportable.plan.model.loading import load_model
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Planner
from supportable.plan.search.search_space import SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import compile_pack
from supportable.verdict.undecided import with_placeholders

MODEL = load_model(None)
NODES = 60
GENERATED = schema_of([every_construct()])
"""The columns of the fields that generated packs and deployments have."""


def twins(fleet: list[Deployment]) -> list[Deployment]:
    """Each deployment, and the same with its items the other way round and called otherwise; each with a key of its own."""
    turned = [
        deployment._replace(
            listings={
                name: listing._replace(items=tuple(item._replace(name=f"other {at}") for at, item in enumerate(reversed(listing.items))))
                for name, listing in deployment.listings.items()
            }
        )
        for deployment in fleet
    ]
    return [deployment._replace(name=f"d{at}") for at, deployment in enumerate([*fleet, *turned])]


def judged(pack, fleet, level, named):
    """The configurations, requirements and rows of a fleet, read in two batches."""
    compiled = [compile_pack(pack)]
    requirement_set = RequirementSet(compiled, level, named, MODEL.rules)
    known = ConfigurationCollector(FactCodes([pack, requirement_set.rules.pack], MODEL))
    standing = TargetLevelJudge({pack.issuer: compiled}, level, named)
    table = table_of(fleet, GENERATED).combine_chunks()
    rows = [row for batch in table.to_batches(max_chunksize=4) for row in standing.rows(batch, known, observed=batch).to_pylist()]
    return known, requirement_set, rows


def cheapest(requirement_set, deployment):
    return Planner(SearchSpace(requirement_set, with_placeholders(deployment), MODEL)).cheapest(nodes_max=NODES)


@for_samples(25, a_pack, a_fleet(4), in_turn([Level.FULL, Level.LIMITED]), in_turn([True, True, False, False]))
def test_rows_of_one_configuration_have_plans_of_the_same_cost(pack, found, level, named):
    """A row is at the level exactly if no requirement is unmet; planning it alone costs the same as planning its configuration."""
    fleet = twins(found)
    known, requirement_set, rows = judged(pack, fleet, level, (pack.issuer,) if named else ())
    plans = [cheapest(requirement_set, deployment) for deployment in known.deployments]

    assert sum(known.counts) == len([row for row in rows if row["configuration"] is not None])
    for deployment, row in zip(fleet, rows, strict=True):
        if row["standing"] != "silent":
            assert (row["standing"] == "at the level") == (not Planner(SearchSpace(requirement_set, deployment, MODEL)).unmet_after({}))
        if row["configuration"] is not None:
            plan, own = plans[row["configuration"]], cheapest(requirement_set, deployment)
            if plan.proven and own.proven:
                assert (own.choice is None, own.cost) == (plan.choice is None, plan.cost)


@for_samples(20, a_pack, a_fleet(4))
def test_items_have_no_order(pack, found):
    """Reordering and renaming the items of a deployment does not change its configuration."""
    *_, rows = judged(pack, twins(found), Level.FULL, ())
    half = len(found)

    compares = any(marker in repr(pack.clauses) for marker in ("Same(",))
    # Items that differ only in what is compared may stay apart (`fleet/engines/configurations.py`).
    assert compares or [row["configuration"] for row in rows[:half]] == [row["configuration"] for row in rows[half:]]
