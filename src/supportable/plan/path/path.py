"""Orders the changes of a plan into a rollout, and evaluates the deployment after every step.

`routes.py` finds the order for kinds of nodes, such as "upgrade the two old nodes". This module replays it on the named nodes: n1 leaves,
n1 rejoins upgraded, n2 leaves, n2 rejoins. These are four steps of one stage. The records of the result come first, then `plan_rollout`.

A rollout has as few steps below the target level as rolling stages allow, which may be more than none. If no order is possible, the
result has no stages and `blocked` gives the reason.
"""

from collections import Counter
from collections.abc import Iterable, Sequence
from enum import StrEnum
from typing import NamedTuple

from supportable.facts.deployment import Deployment, Item
from supportable.facts.fact import Absence, Value
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.path.actions import Action, RolloutCost, RolloutOptions, after_validation, after_work
from supportable.plan.path.deadlines import LastDay, LastDayOf
from supportable.plan.path.routes import ChosenRoute, find_best_route
from supportable.plan.path.simulation import Simulation
from supportable.plan.path.tasks import VALIDATED_BY, ChangeRecords, Effects, NodeState, RolloutPoint, RolloutTask, RolloutTasks
from supportable.plan.search.requirements import Requirement
from supportable.plan.search.search import Choice
from supportable.plan.search.search_space import NO_POLICY_APPLIES, SearchSpace
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import CODE_FALSE, listings_of
from supportable.verdict.deciding import FactRef
from supportable.verdict.judge import judge

_BROKEN_RULE = 1 << 20
"""A broken compatibility rule counts as this many steps below the level."""


class StepChange(NamedTuple):
    """A value that a step sets. If it `is_direct`, `does` describes the work; otherwise the value comes from a reset."""

    field: str
    item: str | None
    old: FactValue
    new: FactValue
    is_direct: bool
    does: str
    detour: bool = False


class IssuerLevels(NamedTuple):
    """An issuer's worst and best possible level, `None` if none of its requirements applies."""

    issuer: str
    worst: Level | None
    best: Level | None


class UnmetRequirement(NamedTuple):
    """A requirement that keeps a deployment below the level, and whether it definitely fails."""

    requirement: Requirement
    fails: bool


class EvaluatedState(NamedTuple):
    """An intermediate deployment with its evaluation. Its `last` day is `None` if it is below the level or no dates were requested."""

    deployment: Deployment
    levels_by_issuer: tuple[IssuerLevels, ...]
    blocking: tuple[UnmetRequirement, ...]
    no_policy_applies: bool
    last: LastDay | None

    @property
    def met(self) -> bool:
        """Whether the deployment is at the level."""
        return not self.blocking and not self.no_policy_applies


class RolloutStepKind(StrEnum):
    """What a step of a rollout does. The values appear in JSON."""

    CHANGE = "change"
    """No node goes offline separately."""
    LEAVE = "out"
    REJOIN = "back"
    """A node rejoins the cluster, changed."""
    VALIDATE = "validate"


class StageKind(StrEnum):
    """How the work of a stage is done. The values appear in JSON."""

    WHOLE = "whole"
    """Once, for the whole deployment."""
    ROLLING = "roll"
    TOGETHER = "together"
    """On all nodes at once."""
    VALIDATE = "validate"


class RolloutStep(NamedTuple):
    """One step, and the deployment after it. The nodes in `out` are offline at that moment."""

    number: int
    kind: RolloutStepKind
    nodes: tuple[str, ...]
    changes: tuple[StepChange, ...]
    out: tuple[str, ...]
    after: EvaluatedState


class Stage(NamedTuple):
    """Steps with one purpose.

    `does` has the field, description and target value of each task. `at_once` nodes are offline at a time.
    """

    kind: StageKind
    does: tuple[tuple[str, str, FactValue], ...]
    nodes: tuple[str, ...]
    at_once: int
    steps: tuple[RolloutStep, ...]


class BrokenRule(NamedTuple):
    """A compatibility rule that an order would break, with the fields and values of the work that would break it."""

    rule: Requirement
    by: tuple[tuple[str, FactValue], ...]


class Rollout(NamedTuple):
    """A rollout.

    `expected_facts` are unknown facts that it relies on. `is_optimal` says that no rolling order has fewer steps below the level, outages
    and steps. `detours` are the fields that pass through an intermediate value. If `blocked` is not empty, no order is possible.
    `with_second_machines` is the rollout with a second set of machines, if that has fewer steps below the level.
    """

    level: Level
    start: EvaluatedState
    expected_facts: tuple[tuple[FactRef, Value | Absence], ...]
    stages: tuple[Stage, ...]
    cost: RolloutCost
    is_optimal: bool
    detours: tuple[str, ...]
    blocked: tuple[BrokenRule, ...]
    with_second_machines: Rollout | None = None

    @property
    def steps(self) -> tuple[RolloutStep, ...]:
        return tuple(step for stage in self.stages for step in stage.steps)

    @property
    def below(self) -> tuple[RolloutStep, ...]:
        """The steps after which the deployment is below the level."""
        return tuple(step for step in self.steps if not step.after.met)

    @property
    def states(self) -> list[EvaluatedState]:
        """The state at the start and after each step."""
        return [self.start, *(step.after for step in self.steps)]

    @property
    def end(self) -> EvaluatedState:
        return self.steps[-1].after if self.stages else self.start


def plan_rollout(space: SearchSpace, choice: Choice, out_at_once: int | None = None, find_last_day: LastDayOf | None = None) -> Rollout:
    """Return the rollout from a search space's deployment to a choice of values.

    `out_at_once` is the most nodes offline at a time; by default an eighth, and at least one. With `find_last_day`, every intermediate
    deployment at the level gets its end date.
    """
    chosen_route = find_best_route(RolloutTasks(space, choice))
    path = _build_rollout(chosen_route, find_last_day, out_at_once)
    if not path.cost.below:
        return path
    # A cutover to a second set of machines may have fewer steps below the level.
    cutover = chosen_route.search.find_best(RolloutOptions(second_machines=True), path.cost.below)
    if cutover.actions is None:
        return path
    return path._replace(with_second_machines=_build_rollout(chosen_route._replace(route=cutover), find_last_day, out_at_once))


def _build_rollout(chosen_route: ChosenRoute, find_last_day: LastDayOf | None, out_at_once: int | None) -> Rollout:
    tasks, simulation, route = chosen_route.tasks, chosen_route.search.simulation, chosen_route.route
    replay = _Replay(tasks, simulation, find_last_day, out_at_once)
    start = replay.evaluate_state()
    stages = tuple(replay.stages(route.actions or ()))
    broken = route.broken_rules if route.actions is None else ()
    return Rollout(
        level=tasks.space.requirement_set.level,
        start=start,
        expected_facts=tuple(tasks.expected_facts.items()),
        stages=stages,
        cost=replay.cost,
        is_optimal=route.is_optimal,
        detours=chosen_route.detours,
        blocked=tuple(_build_blocker(tasks, simulation, number, action) for number, action in broken),
    )


def _build_blocker(tasks: RolloutTasks, simulation: Simulation, rule_number: int, action: Action) -> BrokenRule:
    work = [tasks.whole[number] for number, _ in action.whole]
    if not work and action.old is not None:
        work = simulation.tasks_advanced_by(action)
    targets = tuple((task.field, _value_at(task, len(task.stations))) for task in work)
    return BrokenRule(tasks.space.requirement_set.requirements[rule_number], targets)


def _value_at(task: RolloutTask, station: int) -> FactValue:
    effects = next(iter(task.stations[station - 1].values()))
    return next(value for (field, _), value in effects.items() if field == task.field)


def _stage_kind(action: Action) -> StageKind:
    if action.together:
        return StageKind.TOGETHER
    if action.is_rolling:
        return StageKind.ROLLING
    return StageKind.WHOLE if action.whole else StageKind.VALIDATE


class _Replay:
    """Replays a route on the named nodes, and evaluates every intermediate deployment.

    `whole`, `nodes`, `offline` and `records` are the present state, which each step changes before `_step` records it and adds to `cost`.
    Call `evaluate_state` once before `stages`: a step reads its old values from the deployment that `evaluate_state` built last.
    """

    def __init__(self, tasks: RolloutTasks, simulation: Simulation, find_last_day: LastDayOf | None, out_at_once: int | None) -> None:
        self.tasks, self.simulation, self.find_last_day = tasks, simulation, find_last_day
        self.whole = tasks.start.whole
        self.records = ChangeRecords()
        no_progress = (0,) * len(tasks.on_nodes)
        self.group_by_node = {name: number for number, names in enumerate(tasks.groups) for name in names}
        self.nodes = {item.name: no_progress for item in tasks.base.nodes}
        self.offline: tuple[str, ...] = ()
        self.at_once = max(1, out_at_once if out_at_once is not None else len(self.nodes) // 8)
        self.cost = RolloutCost()
        self._evaluations: dict[object, tuple[tuple[IssuerLevels, ...], tuple[UnmetRequirement, ...], bool]] = {}
        self._last_days: dict[object, LastDay] = {}
        self._items: dict[str, Item] = {}
        self._deployment: Deployment

    def stages(self, actions: Sequence[Action]) -> Iterable[Stage]:
        """Return the stages, merging consecutive rolling changes of the same work."""
        parts_by_stage: list[list[Action]] = []
        for action in actions:
            for part in action.parts if action.is_rolling else (action,):
                first = parts_by_stage[-1][0] if parts_by_stage else None
                if first and first.is_rolling and part.is_rolling and self._work(first) == self._work(part):
                    parts_by_stage[-1].append(part)
                else:
                    parts_by_stage.append([part])
        return [self._stage(parts) for parts in parts_by_stage]

    def _stage(self, parts: Sequence[Action]) -> Stage:
        steps: list[RolloutStep] = []
        largest_batch = 1
        for part in parts:
            batch = self._batch_size(part) if part.is_rolling else 1
            largest_batch = max(largest_batch, batch)
            steps += self._steps(part, batch)
        kind = _stage_kind(parts[0])
        working_steps = [step for step in steps if step.kind is not RolloutStepKind.LEAVE]
        nodes = tuple(dict.fromkeys(name for step in working_steps for name in step.nodes))
        at_once = len(nodes) if kind is StageKind.TOGETHER else largest_batch
        return Stage(kind=kind, does=self._work(parts[0]), nodes=nodes, at_once=at_once, steps=tuple(steps))

    def _work(self, action: Action) -> tuple[tuple[str, str, FactValue], ...]:
        """Return the field, description and new value of each task that an action advances."""
        reached = [(self.tasks.whole[number], station) for nested in (*action.inside, action) for number, station in nested.whole]
        for part in (part for nested in (*action.inside, action) for part in nested.parts):
            if part.old is not None and part.new is not None:
                stations = zip(self.tasks.on_nodes, part.old.progress, part.new.progress, strict=True)
                reached += [(task, after) for task, before, after in stations if before != after]
        return tuple(dict.fromkeys((task.field, task.move.does, _value_at(task, station)) for task, station in reached))

    def _steps(self, action: Action, batch: int) -> Iterable[RolloutStep]:
        return self._rolling_steps(action, batch) if action.is_rolling else [self._single_step(action)]

    def _single_step(self, action: Action) -> RolloutStep:
        """Carry out an action on the whole deployment, or on all its nodes at once."""
        after = self.simulation.after(self._point(), action)
        changes = [] if action.whole or action.together else list(self._validation_changes(self.records))
        for number, station in action.whole:
            task = self.tasks.whole[number]
            changes += self._list_changes(task, self.tasks.effects(task, station, None), station)
        nodes: list[str] = []
        for part in action.parts if action.together else ():
            assert part.new is not None
            for name in [name for name in self.nodes if self._state_of(name) == part.old]:
                changes += self._node_changes(name, self.nodes[name], part.new.progress)
                self.nodes[name] = part.new.progress
                nodes.append(name)
                self.cost = self.cost.plus(RolloutCost(interruptions=int(self.simulation.takes_out(part))))
        self.whole, self.records = after.whole, after.records
        is_change = changes and (action.whole or nodes)
        kind = RolloutStepKind.CHANGE if is_change else RolloutStepKind.VALIDATE
        return self._step(kind, tuple(nodes), tuple(changes))

    def _rolling_steps(self, action: Action, batch: int) -> Iterable[RolloutStep]:
        """Carry out an action on `batch` nodes at a time."""
        assert action.old is not None and action.new is not None
        staying = (name for name in self.nodes if name not in self.offline)
        names = [name for name in staying if self._state_of(name) == action.old][: action.node_count]
        takes_out = self.simulation.takes_out(action)
        while names:
            batch_nodes, names = names[:batch], names[batch:]
            if takes_out:
                for name in batch_nodes:
                    self.offline = (*self.offline, name)
                    self.cost = self.cost.plus(RolloutCost(interruptions=1))
                    yield self._step(RolloutStepKind.LEAVE, (name,), changes=())
            for inside in action.inside:
                for part in inside.parts:
                    yield from self._steps(part, batch=1)
            for name in batch_nodes:
                changes = tuple(self._node_changes(name, self.nodes[name], action.new.progress))
                self.nodes[name] = action.new.progress
                self.offline = tuple(other for other in self.offline if other != name)
                self.records = after_work(self.records, self.simulation.tasks_advanced_by(action), self.tasks)
                yield self._step(RolloutStepKind.REJOIN if takes_out else RolloutStepKind.CHANGE, (name,), changes)
            if action.run_each:
                before, self.records = self.records, after_validation(self.records)
                yield self._step(RolloutStepKind.VALIDATE, nodes=(), changes=self._validation_changes(before))

    def _state_of(self, node: str) -> NodeState:
        return NodeState(self.group_by_node[node], self.nodes[node])

    def _point(self) -> RolloutPoint:
        counts = Counter(map(self._state_of, self.nodes))
        return RolloutPoint(self.whole, tuple(sorted(counts.items())), self.records)

    def _batch_size(self, action: Action) -> int:
        """Return the largest allowed batch size that has no more steps below the level than one node at a time."""
        if not self.simulation.takes_out(action) or self.at_once == 1 or action.run_each:
            return 1
        one_at_a_time = self._count_steps_below(action, batch=1)
        return next((size for size in range(self.at_once, 1, -1) if self._count_steps_below(action, size) <= one_at_a_time), 1)

    def _count_steps_below(self, action: Action, batch: int) -> int:
        """Count the steps of a rolling change that are below the level. A broken compatibility rule outweighs all others."""
        old, new = action.old, action.new
        assert old is not None and new is not None
        counts = dict(self._point().nodes)
        all_nodes, left, below, records = len(self.nodes), action.node_count, 0, self.records
        while left:
            size = min(batch, left)
            # The nodes of a batch leave one by one, and then rejoin one by one.
            offline_count = 0
            for leaves in [True] * size + [False] * size:
                if leaves:
                    offline_count += 1
                    counts[old] -= 1
                else:
                    offline_count -= 1
                    counts[new] = counts.get(new, 0) + 1
                    records = after_work(records, self.simulation.tasks_advanced_by(action), self.tasks)
                present = frozenset(state for state, count in counts.items() if count)
                violations = self.tasks.evaluate(self.whole, present, all_nodes - offline_count, records)
                below += _BROKEN_RULE if violations.broken else int(bool(violations.blocking))
            left -= size
        return below

    def _step(self, kind: RolloutStepKind, nodes: tuple[str, ...], changes: tuple[StepChange, ...]) -> RolloutStep:
        after = self.evaluate_state()
        self.cost = self.cost.plus(RolloutCost(below=int(not after.met), steps=1))
        return RolloutStep(number=self.cost.steps, kind=kind, nodes=nodes, changes=changes, out=self.offline, after=after)

    # What a step sets.

    def _node_changes(self, name: str, old: tuple[int, ...], new: tuple[int, ...]) -> Iterable[StepChange]:
        for task, before, after in zip(self.tasks.on_nodes, old, new, strict=True):
            if before != after:
                yield from self._list_changes(task, self.tasks.effects(task, after, name), after)

    def _list_changes(self, task: RolloutTask, effects: Effects, station: int) -> Iterable[StepChange]:
        """Yield the changes of a task's own field, then those of the fields that it resets."""
        for field, item in sorted(effects, key=lambda fact_ref: fact_ref[0] != task.field):
            value = effects[field, item]
            is_direct = field == task.field
            old = self._value_now((field, item))
            if not is_direct and old is None and value is None:
                continue
            yield StepChange(
                field=field,
                item=item,
                old=old,
                new=value,
                is_direct=is_direct,
                does=task.move.does if is_direct else "",
                detour=is_direct and station != task.aim,
            )

    def _value_now(self, fact_ref: FactRef) -> FactValue:
        field, item = fact_ref
        if item is None:
            return self._deployment.values.get(field)
        if item in self._items:
            return self._items[item].values.get(field)
        owners = self._deployment.listing(field.partition(".")[0]).items
        return next((owner.values.get(field) for owner in owners if owner.name == item), None)

    def _validation_changes(self, before: ChangeRecords) -> tuple[StepChange, ...]:
        move = self.tasks.space.model.moves.get(VALIDATED_BY)
        does = move.does if move is not None else ""
        kinds = sorted(before.open)
        return tuple(StepChange(field=VALIDATED_BY, item=kind, old=None, new=self.tasks.run, is_direct=True, does=does) for kind in kinds)

    # The current deployment.

    def evaluate_state(self) -> EvaluatedState:
        """Return the current deployment with its evaluation."""
        tasks = self.tasks
        deployment = tasks.deployment(self.whole, self.nodes, self.offline, self.records)
        self._deployment = deployment
        self._items.update({item.name: item for item in deployment.nodes})
        present = frozenset(self._state_of(name) for name in self.nodes if name not in self.offline)
        online_count = len(self.nodes) - len(self.offline)
        key = (self.whole, present, online_count, self.records)
        if key not in self._evaluations:
            verdicts = judge(deployment, tasks.space.requirement_set.packs)
            levels_by_issuer = tuple(IssuerLevels(verdict.issuer, verdict.worst, verdict.best) for verdict in verdicts)
            numbers = tasks.evaluate(self.whole, present, online_count, self.records).blocking
            failing = _find_failing(tasks.space, deployment)
            unmet = tuple(UnmetRequirement(rule, rule.number in failing) for rule in tasks.space.requirements(numbers))
            self._evaluations[key] = (levels_by_issuer, unmet, NO_POLICY_APPLIES in numbers)
        state = EvaluatedState(deployment, *self._evaluations[key], last=None)
        return state._replace(last=self._last_day(deployment)) if self.find_last_day is not None and state.met else state

    def _last_day(self, deployment: Deployment) -> LastDay:
        # Nodes of one group may differ in a value that a table reads only at a later date, so the key has all their values.
        items = frozenset((item.name, *item.values.items()) for listing in deployment.listings.values() for item in listing.items)
        signature = frozenset(frozenset(entry[1:]) for entry in items)
        key = (frozenset(deployment.values.items()), signature, len(items))
        if key not in self._last_days:
            assert self.find_last_day is not None
            self._last_days[key] = self.find_last_day(deployment)
        return self._last_days[key]


def _find_failing(space: SearchSpace, deployment: Deployment) -> frozenset[int]:
    """Return the numbers of the requirements that definitely fail."""
    listings = listings_of(deployment)
    failing: set[int] = set()
    for compiled, numbered in zip(space.requirement_set.packs, space.requirement_set.by_pack, strict=True):
        codes = compiled.run(deployment.values, listings).outcomes
        failing.update(number for position, number in numbered if codes[position] == CODE_FALSE)
    return frozenset(failing)
