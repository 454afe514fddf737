"""The values used by the rollout search: actions, their costs, recorded changes, and the sets of work tried together.

A rollout does the work of a plan node by node. An action is one move of its search, such as "upgrade these two nodes, one after the other".
A route is a sequence of actions. A task changes one field, and its stations are the values that it can reach, counted from 1. Progress is
the station that each task has reached, or 0.
"""

from collections.abc import Iterable, Mapping, Sequence
from itertools import product
from math import prod
from typing import NamedTuple

from supportable.plan.path.tasks import ChangeRecords, NodeState, RolloutPoint, RolloutTask, RolloutTasks

SETS_MAX = 40
"""The most sets of work tried together during one outage, per group of nodes."""


class RolloutCost(NamedTuple):
    """The cost of a route, compared in this order: steps below the target level, node outages, steps."""

    below: int = 0
    interruptions: int = 0
    steps: int = 0

    def plus(self, other: RolloutCost) -> RolloutCost:
        return RolloutCost(self.below + other.below, self.interruptions + other.interruptions, self.steps + other.steps)


class Action(NamedTuple):
    """The next thing to do. Either deployment-wide tasks advance, or `node_count` nodes go from the state `old` to `new`.

    An empty action is a validation run.
    """

    whole: tuple[tuple[int, int], ...] = ()
    """The position and the new station of each deployment-wide task that advances."""
    old: NodeState | None = None
    new: NodeState | None = None
    node_count: int = 0
    run_each: bool = False
    then: tuple[Action, ...] = ()
    """The same work on nodes in other states."""
    inside: tuple[Action, ...] = ()
    """What is done while the one node is offline."""
    together: bool = False
    """Whether everything happens at once, as in a cutover."""

    @property
    def parts(self) -> tuple[Action, ...]:
        """The rolling changes of an action, one per node state."""
        return (self._replace(then=()), *self.then)

    @property
    def is_rolling(self) -> bool:
        """Whether nodes are changed one after another."""
        return self.old is not None and not self.together


class ActionOrder(NamedTuple):
    """A route: its actions and their cost.

    `is_optimal` says that no rolling order costs less. `broken_rules` are the compatibility rules that excluded some orders.
    """

    actions: tuple[Action, ...] | None
    cost: RolloutCost
    is_optimal: bool
    broken_rules: tuple[tuple[int, Action], ...] = ()


class RolloutOptions(NamedTuple):
    """What a rollout may use: pilot nodes, several deployment-wide changes at once, and a second set of machines."""

    pilots: bool = False
    joint: bool = False
    second_machines: bool = False


def move_node(point: RolloutPoint, old: NodeState | None, new: NodeState | None) -> RolloutPoint:
    """Return a point with one node removed from the state `old` and one added to `new`; either may be `None`."""
    counts = dict(point.nodes)
    for state, change in ((old, -1), (new, 1)):
        if state is not None:
            counts[state] = counts.get(state, 0) + change
    return point._replace(nodes=tuple(sorted((state, count) for state, count in counts.items() if count)))


def trace_actions(predecessors: Mapping[RolloutPoint, tuple[RolloutPoint, Action]], point: RolloutPoint) -> tuple[Action, ...]:
    """Return the actions that led to a point, in their order."""
    actions: list[Action] = []
    while point in predecessors:
        point, action = predecessors[point]
        actions.append(action)
    return tuple(reversed(actions))


def after_work(records: ChangeRecords, work: Iterable[RolloutTask], tasks: RolloutTasks) -> ChangeRecords:
    """Return the records after some work: its changes are added, and a validation run covers the earlier ones."""
    for task in work:
        if tasks.recording and task.move.records:
            records = records._replace(open=records.open | {task.move.records})
        if task.runs:
            records = after_validation(records)
    return records


def after_validation(records: ChangeRecords) -> ChangeRecords:
    """Return the records as they are after a validation run."""
    return ChangeRecords(frozenset(), records.run | records.open)


def candidate_sets(options: Sequence[Sequence[int]], old: tuple[int, ...], last: tuple[int, ...]) -> Iterable[tuple[int, ...]]:
    """Yield the progress that a node may have after one visit. `options` has the stations of each task, beginning with the present one.

    These are all combinations if there are few; otherwise everything together (`last`), each change alone, and all but one.

    >>> list(candidate_sets([(0, 1), (0, 1)], old=(0, 0), last=(1, 1)))
    [(0, 0), (0, 1), (1, 0), (1, 1)]
    """
    if prod(map(len, options)) <= SETS_MAX:
        yield from product(*options)
        return
    yield last
    for position, stations in enumerate(options):
        for station in stations[1:]:
            yield with_station(old, position, station)
        if len(stations) > 1:
            yield with_station(last, position, old[position])


def with_station(progress: tuple[int, ...], position: int, station: int) -> tuple[int, ...]:
    """Return the progress with one task at another station."""
    return (*progress[:position], station, *progress[position + 1 :])


def list_joint_changes(changes_by_task: Sequence[Sequence[tuple[int, int]]]) -> Iterable[tuple[tuple[int, int], ...]]:
    """Yield sets of deployment-wide changes: all pairs, and everything together."""
    for position, changes in enumerate(changes_by_task):
        for other_changes in changes_by_task[position + 1 :]:
            yield from product(changes, other_changes)
    if len(changes_by_task) > 2:
        yield tuple(changes[-1] for changes in changes_by_task)
