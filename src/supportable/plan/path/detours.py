"""Adds intermediate values to a rollout, such as an operating system between two others, or a service pack before a new release.

There are two kinds of detour. A task can pause at a value between the present one and its target: it gets more `stations`. Or a
temporary task is added, which updates a field that other work resets later. A task's effects are the values that it sets or resets.

Only values that documents name are tried. Fields that an intermediate step resets are chosen greedily, one at a time, to leave the
fewest requirements unmet.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.model.cost_model import can_reach
from supportable.plan.path.tasks import Effects, RolloutTask, RolloutTasks
from supportable.plan.search.search_facts import group_by_field
from supportable.policy.engine.compile import listings_of
from supportable.verdict.deciding import FactRef

STATIONS_MAX = 3
"""The most intermediate values tried per task, those with the fewest unmet requirements."""

TEMPORARY_TASKS_MAX = 3
"""The most fields that are tried as an update before the work that resets them."""

TEMPORARY_STATIONS_MAX = 2
"""The most values tried for each of those fields."""


class _Stop(NamedTuple):
    """An intermediate value, the number of requirements that are unmet there, and its effects by node (`None`: deployment-wide)."""

    value: Value | Absence
    unmet: int
    station: Mapping[str | None, Effects]


def list_detours(tasks: RolloutTasks, fields: frozenset[str]) -> list[tuple[RolloutTask, ...]]:
    """Return one variant of the tasks per detour: with intermediate values for one task, or with an extra temporary task.

    `fields` are the fields read by the clauses that the direct order violates. No other detour could help.
    """
    variants: list[tuple[RolloutTask, ...]] = []
    for task in tasks.all_tasks:
        if not fields.isdisjoint((task.field, *task.move.resets)):
            extended = _with_stations(tasks, task)
            if extended != task:
                variants.append(tuple(extended if other is task else other for other in tasks.all_tasks))
    variants += [(*tasks.all_tasks, extra) for extra in _list_temporary_tasks(tasks, len(tasks.all_tasks)) if extra.field in fields]
    return variants


def _with_stations(tasks: RolloutTasks, task: RolloutTask) -> RolloutTask:
    """Return the task with the best intermediate values before its target."""
    target_station = task.stations[-1]
    all_effects = [effect for effects in target_station.values() for effect in effects.items()]
    targets = {(field, item): value for (field, item), value in all_effects if field == task.field}
    stops = []
    for value in tasks.space.requirement_set.values(task.field):
        if all(_is_between(tasks, fact_ref, value, target) for fact_ref, target in targets.items()):
            stops.append(_stop_at(tasks, task, list(targets), value))
    best_stops = _choose_stops(task.field, stops, STATIONS_MAX)
    return task._replace(stations=(*(stop.station for stop in best_stops), target_station))


def _choose_stops(field: str, stops: Sequence[_Stop], limit: int) -> list[_Stop]:
    """Return the stops with the fewest unmet requirements, in the order of their values."""
    positions = {stop.value: position for position, stop in enumerate(stops)}
    best_stops = sorted(stops, key=lambda stop: stop.unmet)[:limit]
    return sorted(best_stops, key=lambda stop: _rank(field, stop.value, positions))


def _rank(field: str, value: Value | Absence, order: Mapping[Value | Absence, int]) -> tuple[object, ...]:
    key = None if value is ABSENT else FIELDS[field].order_key(value)
    return (key,) if key is not None else (order[value],)


def _is_between(tasks: RolloutTasks, fact_ref: FactRef, value: Value | Absence, target: FactValue) -> bool:
    """Whether a value lies between a fact's current and target values, so that the work could pause there."""
    field, current = fact_ref[0], tasks.base_value(fact_ref)
    if field in LISTINGS or not FIELDS[field].comparable:
        return False
    if target is None or current is None or value in (current, target, ABSENT):
        return False
    move = tasks.space.move(field)
    if move is None or tasks.space.requirement_set.is_placeholder(field, value):
        return False
    upgrade = move._replace(later=True, to=None)
    return can_reach(upgrade, current, value) and can_reach(upgrade, value, target)


def _stop_at(tasks: RolloutTasks, task: RolloutTask, fact_refs: list[FactRef], value: Value | Absence) -> _Stop:
    """Return the stop that gives a task's facts this value, and the best values to the facts that they reset."""
    reset_fact_refs = group_by_field(other for fact_ref in fact_refs for other in tasks.reset_by(fact_ref))
    effects: dict[FactRef, FactValue] = dict.fromkeys(fact_refs, value)
    for field, others in reset_fact_refs.items():
        variants = [{**effects, **option} for option in _list_values_to_try(tasks, field, others)]
        effects = min(variants, key=lambda variant: _unmet_count(tasks, variant))
    station = {node: _effects_on(node, effects) for node in task.stations[-1]}
    return _Stop(value, _unmet_count(tasks, effects), station)


def _effects_on(node: str | None, effects: Effects) -> Effects:
    """Return the effects of the work on one node, which include the deployment-wide ones. Without a node, return all."""
    if node is None:
        return effects
    return {(field, item): value for (field, item), value in effects.items() if item in (node, None)}


def _list_values_to_try(tasks: RolloutTasks, field: str, fact_refs: list[FactRef]) -> Iterable[dict[FactRef, FactValue]]:
    """Yield the values to try for the facts of a reset field: their targets, their present values, then each that documents name."""
    yield {fact_ref: tasks.choice.get(fact_ref) for fact_ref in fact_refs}
    yield {fact_ref: tasks.base_value(fact_ref) for fact_ref in fact_refs}
    move = tasks.space.move(field)
    for value in tasks.space.requirement_set.values(field):
        is_allowed = move is None or move.to is None or value in move.to
        if is_allowed and not tasks.space.requirement_set.is_placeholder(field, value):
            yield dict.fromkeys(fact_refs, value)


def _unmet_count(tasks: RolloutTasks, effects: Mapping[FactRef, FactValue]) -> int:
    """Count the unmet requirements with these fact values. A broken compatibility rule counts as 1000."""
    deployment = tasks.base_with(effects)
    numbers = tasks.space.list_unmet(deployment.values, listings_of(deployment))
    return sum(1000 if number in tasks.rule_numbers else 1 for number in numbers)


def _list_temporary_tasks(tasks: RolloutTasks, number: int) -> Iterable[RolloutTask]:
    """Yield temporary tasks for fields that could be updated before other work resets them."""
    reset_by: dict[str, set[int]] = {}
    for task in tasks.all_tasks:
        for field in task.move.resets:
            field_move = tasks.space.move(field)
            if field_move is not None and FIELDS[field].comparable and tasks.space.requirement_set.values(field):
                reset_by.setdefault(field, set()).add(task.number)
    stops_by_field = {field: _temporary_stops(tasks, field) for field in reset_by}
    fewest_unmet = []
    for field, stops in stops_by_field.items():
        if stops:
            fewest_unmet.append((min(stop.unmet for stop in stops), field))
    for _, field in sorted(fewest_unmet)[:TEMPORARY_TASKS_MAX]:
        move = tasks.space.move(field)
        assert move is not None
        stations = [stop.station for stop in stops_by_field[field]]
        owners = dict.fromkeys(owner for station in stations for owner in station)
        names = tuple(owner for owner in owners if owner is not None)
        takes_out = tasks.space.model.work[move.work].takes_node_out
        yield RolloutTask(
            number=number,
            field=field,
            move=move,
            nodes=names,
            stations=tuple(stations),
            takes_out=takes_out,
            is_detour=True,
            obsolete_after=frozenset(reset_by[field]),
        )


def _temporary_stops(tasks: RolloutTasks, field: str) -> list[_Stop]:
    """Return the best values to which a field can be updated for the time being, wherever its present value is known."""
    fact_refs = [fact_ref for fact_ref in tasks.space.fact_refs_of([field]) if tasks.base_value(fact_ref) is not None]
    on_nodes = FIELDS[field].listing == "nodes"
    stops = []
    for value in tasks.space.requirement_set.values(field):
        station: dict[str | None, dict[FactRef, FactValue]] = {}
        for fact_ref in fact_refs:
            if _can_update(tasks, fact_ref, value):
                _, item = fact_ref
                effects = station.setdefault(item if on_nodes else None, {})
                effects.update(tasks.reset_by(fact_ref))
                effects[fact_ref] = value
        if station:
            all_effects = {fact_ref: effect for effects in station.values() for fact_ref, effect in effects.items()}
            stops.append(_Stop(value, _unmet_count(tasks, all_effects), station))
    return _choose_stops(field, stops, TEMPORARY_STATIONS_MAX)


def _can_update(tasks: RolloutTasks, fact_ref: FactRef, value: Value | Absence) -> bool:
    field, current = fact_ref[0], tasks.base_value(fact_ref)
    move = tasks.space.move(field)
    if move is None or value is ABSENT or value == current:
        return False
    if tasks.space.requirement_set.is_placeholder(field, value):
        return False
    return can_reach(move._replace(later=True), current, value)
