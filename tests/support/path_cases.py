"""Generate seeded policies and clusters for rollouts, and find the shortest possible rollout by uniform-cost search.

The clauses of a case hold before and after the work, so only the intermediate states matter. The search runs over the progress of each
node, treating identical nodes as interchangeable. It has no stages: it takes one node offline, makes some of its changes, brings it back,
and may do anything else in between. It evaluates whole deployments, without the planner's shortcuts.
"""

from collections.abc import Iterator
from heapq import heappop, heappush
from itertools import chain, combinations
from random import Random
from typing import NamedTuple

from supportable.errors import Place
from supportable.facts.conditions import All, Always, Any, Condition, Count, Every, Not, Order, Same, Some
from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, values_of
from supportable.facts.fact import Known, Value
from supportable.facts.truth import Truth
from supportable.plan.model.cost_model import CostModel, Price, WorkKind
from supportable.plan.path.tasks import ChangeRecords, RolloutTask, RolloutTasks
from supportable.plan.search.requirements import RequirementSet
from supportable.plan.search.search import Choice
from supportable.plan.search.search_space import SearchSpace, with_chosen_values
from supportable.policy.engine.clauses import Citation, Clause, Level, Pack, Tier
from supportable.policy.engine.compile import compile_pack, listings_of
from supportable.policy.engine.documents import Document
from supportable.policy.engine.evaluate import evaluate
from supportable.policy.tables.moves import FieldMove

WHOLE = {
    "workload.release": ("2013", "2016", "2019", "subscription-edition"),
    "workload.cumulative_update": (0, 1, 2, 3),
    "directory.forest_functional_level": ("windows-server-2008", "windows-server-2012", "windows-server-2016"),
}
NODES = {
    "nodes.os.release": ("windows-server-2012-r2", "windows-server-2016", "windows-server-2019", "windows-server-2022"),
    "nodes.dotnet": ("4.5", "4.6", "4.7", "4.8"),
    "nodes.virtual_processors": (4, 8, 12),
    "nodes.workload_release": ("2013", "2016", "2019", "subscription-edition"),
}
IN_PLACE = ("nodes.virtual_processors",)
TIERS = (Tier("full", "full", Level.FULL, ""), Tier("none", "none", Level.UNSUPPORTED, ""))
DOCUMENT = Document("MADE-UP", "made up", "", "1", None, None, None, None, "2026-01-01", "full", "")


def model(rules: tuple = ()) -> CostModel:
    """Return a model in which every field can be brought to a later value."""
    work = {
        "look": WorkKind("look", "", Price(1)),
        "whole": WorkKind("whole", "", Price(1)),
        "in": WorkKind("in", "", Price(1)),
        "out": WorkKind("out", "", Price(1), takes_node_out=True),
    }
    moves = {field: FieldMove(field, "whole", True) for field in WHOLE}
    moves |= {field: FieldMove(field, "in" if field in IN_PLACE else "out", True) for field in NODES}
    return CostModel(work, moves, {}, Price(1, 1, 1, 1), rules=rules)


def case(seed: int, nodes: int, clauses: int = 6, work: tuple[int, int] = (2, 2)) -> tuple[SearchSpace, Choice]:
    """Return a cluster of so many nodes at the level, and a choice of so many (whole, node) changes that leaves it there."""
    random = Random(seed)
    whole = random.sample(sorted(WHOLE), work[0])
    own = random.sample(sorted(NODES), work[1])
    low = {field: random.randrange(2) for field in (*whole, *own)}
    high = {field: random.randrange(low[field] + 1, len((WHOLE | NODES)[field])) for field in low}
    start = _cluster({field: (WHOLE | NODES)[field][at] for field, at in low.items()}, nodes)
    choice = {(field, None): WHOLE[field][high[field]] for field in whole}
    choice |= {(field, item.name): NODES[field][high[field]] for field in own for item in start.listing("nodes").items}
    end = with_chosen_values(start, choice)
    found: list[Condition] = []
    for _ in range(40 * clauses):
        made = _condition(random, whole, own)
        if len(found) < clauses and all(evaluate(made, state, {}).truth is Truth.TRUE for state in (start, end)):
            found.append(made)
    pack = Pack("made-up", "nobody", "", "1", TIERS, (DOCUMENT,), tuple(_clause(number, part) for number, part in enumerate(found)))
    return SearchSpace(RequirementSet([compile_pack(pack)], Level.FULL), start, model()), choice


def _cluster(values: dict[str, Value], nodes: int) -> Deployment:
    own = {field: Known(value) for field, value in values.items() if field in NODES}
    items = tuple(Item(f"n{number:02}", own, values_of(own)) for number in range(nodes))
    facts = {field: Known(value) for field, value in values.items() if field in WHOLE}
    return deployment_of("made up", facts, {"nodes": Listing(items, True)})


def _clause(number: int, requires: Condition) -> Clause:
    cited = Citation("MADE-UP", "1", "w")
    return Clause(f"made-up.{number}", "requirement", Always(Truth.TRUE), requires, "none", "", "", cited, "full", Place("made-up", 1))


def _condition(random: Random, whole: list[str], own: list[str]) -> Condition:
    def order(field: str) -> Condition:
        return Order(field, random.choice(("at_least", "at_most", "above", "below")), random.choice((WHOLE | NODES)[field]))

    def nodes() -> Condition:
        return random.choice((lambda part: Every("nodes", part, Truth.TRUE), lambda part: Some("nodes", part)))(order(random.choice(own)))

    kind = random.randrange(8)
    if kind == 0:
        return Same(random.choice(own))
    if kind == 1:
        return Any((Same(random.choice(own)), order(random.choice(whole))))
    if kind == 2:
        return Any((Not(nodes()), Count("nodes", "at_least", random.choice((1, 2, 3)))))
    if kind == 3:
        return Every("nodes", Any((order(random.choice(own)), order(random.choice(own)))), Truth.TRUE)
    if kind == 4:
        return Any((order(random.choice(whole)), order(random.choice(whole))))
    return Any((Not(nodes()), order(random.choice(whole)) if random.random() < 0.5 else All((nodes(), order(random.choice(whole))))))


State = tuple[tuple[int, ...], tuple[tuple[int, ...], ...], tuple[int, ...] | None]
"""Done on the whole; what is done on the nodes that are in, in any order; the same of the one that is out."""


class Proof(NamedTuple):
    """Fewest steps below the level, times a node is out, and steps of any path with one node out at a time; `None` where there is none."""

    cost: tuple[int, int, int] | None
    looked_at: int


def shortest(space: SearchSpace, choice: Choice, states_max: int = 200_000) -> Proof:
    """Return the cost of the best rollout of single steps. All nodes must be identical."""
    plain = _Plain(RolloutTasks(space, choice))
    start = plain.start
    best: dict[State, tuple[int, int, int]] = {start: (0, 0, 0)}
    queue: list[tuple[tuple[int, int, int], State]] = [((0, 0, 0), start)]
    done: set[State] = set()
    while queue:
        cost, state = heappop(queue)
        if state in done:
            continue
        done.add(state)
        if plain.is_goal(state):
            return Proof(cost, len(done))
        if len(done) > states_max:
            break
        for after, interruptions in plain.onward(state):
            below = plain.below(after)
            if below is None:
                continue
            spent = (cost[0] + below, cost[1] + interruptions, cost[2] + 1)
            if after not in done and (after not in best or spent < best[after]):
                best[after] = spent
                heappush(queue, (spent, after))
    return Proof(None, len(done))


class _Plain:
    def __init__(self, tasks: RolloutTasks) -> None:
        self.tasks = tasks
        self.names = tasks.groups[0]
        self.units: list[RolloutTask] = tasks.on_nodes
        none = (0,) * len(self.units)
        self.start: State = ((0,) * len(tasks.whole), (none,) * len(self.names), None)
        self._below: dict[State, int | None] = {}

    def is_goal(self, state: State) -> bool:
        return state[2] is None and all(all(progress) for progress in (state[0], *state[1]))

    def below(self, state: State) -> int | None:
        """Whether a state is below the level; `None` where it breaks a rule."""
        if state not in self._below:
            done = [*state[1], *([state[2]] if state[2] is not None else [])]
            nodes = dict(zip(self.names, done, strict=True))
            out = self.names[len(state[1]) :]
            made = self.tasks.deployment(state[0], nodes, out, ChangeRecords())
            found = self.tasks.space.list_unmet(made.values, listings_of(made))
            self._below[state] = None if any(number in self.tasks.rule_numbers for number in found) else int(bool(found))
        return self._below[state]

    def onward(self, state: State) -> Iterator[tuple[State, int]]:
        whole, inside, out = state
        for number, at in enumerate(whole):
            if not at:
                yield ((*whole[:number], 1, *whole[number + 1 :]), inside, out), 0
        if out is not None:
            left = [number for number, at in enumerate(out) if not at]
            for some in chain.from_iterable(combinations(left, size) for size in range(1, len(left) + 1)):
                new = tuple(1 if number in some else at for number, at in enumerate(out))
                yield (whole, tuple(sorted((*inside, new))), None), 0
        for place, node in enumerate(inside):
            if node in inside[:place]:
                continue
            rest = (*inside[:place], *inside[place + 1 :])
            if out is None and not all(node):
                yield (whole, rest, node), 1
            for number, at in enumerate(node):
                if not at and not self.units[number].takes_out:
                    new = (*node[:number], 1, *node[number + 1 :])
                    yield (whole, tuple(sorted((*rest, new))), out), 0
