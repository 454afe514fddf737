"""Chooses the best route, which is the order of a rollout's actions.

Plain rolling stages are tried first. If they drop below the level of support, further options are used where they improve the route:
restoring reset values, pilot nodes, and intermediate values.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.plan.path.actions import Action, ActionOrder, RolloutOptions
from supportable.plan.path.detours import list_detours
from supportable.plan.path.search import RolloutSearch
from supportable.plan.path.tasks import RolloutTasks

PILOTS_MAX = 3_000
"""The most actions that the search with pilot nodes considers."""

DETOUR_MAX = 600
"""The most actions that the search for one detour considers."""

DETOURS_MAX = 6


class ChosenRoute(NamedTuple):
    """A route, its tasks and search, and the fields that pass through an intermediate value."""

    tasks: RolloutTasks
    search: RolloutSearch
    route: ActionOrder
    detours: tuple[str, ...] = ()


def find_best_route(tasks: RolloutTasks) -> ChosenRoute:
    """Return the best route. Its actions are `None` if the compatibility rules exclude every order."""
    search = RolloutSearch(tasks)
    chosen = ChosenRoute(tasks, search, search.find_best())
    if chosen.route.actions is None:
        for options in (RolloutOptions(joint=True), RolloutOptions(joint=True, second_machines=True)):
            route = search.find_best(options)
            if route.actions is not None:
                return chosen._replace(route=route)
        return chosen
    if chosen.route.cost.below:
        chosen = _with_restored_values(chosen)
    if not chosen.route.is_optimal:
        return chosen
    chosen = _with_pilots(chosen)
    return _with_detours(chosen) if chosen.route.cost.below else chosen


def _with_restored_values(chosen: ChosenRoute) -> ChosenRoute:
    """Restore reset fields to their old values where unmet clauses need it, in as few fields as possible."""
    tasks = chosen.tasks
    fields = _relevant_fields(chosen)
    restored = {fact_ref: value for fact_ref, value in tasks.unset().items() if fact_ref[0] in fields}
    if not restored:
        return chosen
    # Restoring all fields must improve the route. After that, each field is left out again if the route gets no worse.
    for left_out in (None, *dict.fromkeys(field for field, _ in restored)):
        fewer = {fact_ref: value for fact_ref, value in restored.items() if fact_ref[0] != left_out}
        restoring_tasks = RolloutTasks(tasks.space, {**tasks.choice, **fewer})
        search = RolloutSearch(restoring_tasks)
        bound = chosen.route.cost.below + (0 if left_out is None else 1)
        route = search.find_best(RolloutOptions(), bound)
        if route.actions is not None:
            restored, chosen = fewer, ChosenRoute(restoring_tasks, search, route)
        elif left_out is None:
            break
    return chosen


def _with_pilots(chosen: ChosenRoute) -> ChosenRoute:
    route = chosen.search.find_best(RolloutOptions(pilots=True), chosen.route.cost.below + 1, PILOTS_MAX)
    return chosen if route.actions is None or route.cost >= chosen.route.cost else chosen._replace(route=route)


def _with_detours(chosen: ChosenRoute) -> ChosenRoute:
    direct = chosen.tasks
    for variant in list_detours(direct, _relevant_fields(chosen))[:DETOURS_MAX]:
        tasks = RolloutTasks(direct.space, direct.choice, variant)
        search = RolloutSearch(tasks)
        route = search.find_best(RolloutOptions(), chosen.route.cost.below, DETOUR_MAX)
        if route.actions is not None:
            better = _with_pilots(ChosenRoute(tasks, search, route))
            assert better.route.actions is not None
            chosen = better._replace(detours=_fields_with_detour(tasks, better.route.actions))
    return chosen


def _relevant_fields(chosen: ChosenRoute) -> frozenset[str]:
    """Return the fields read by the clauses that are unmet along a route."""
    assert chosen.route.actions is not None
    numbers = chosen.search.simulation.unmet_along(chosen.route.actions)
    requirements = chosen.tasks.space.requirement_set.requirements
    return frozenset(field for number in numbers if number >= 0 for field in requirements[number].fields)


def _fields_with_detour(tasks: RolloutTasks, actions: Sequence[Action]) -> tuple[str, ...]:
    """Return the fields that stop at a value other than their target."""
    fields = []
    for action in actions:
        stops = [(tasks.whole[number], station) for number, station in action.whole]
        for part in action.parts:
            if part.new is not None:
                stops += zip(tasks.on_nodes, part.new.progress, strict=True)
        fields += [task.field for task, station in stops if station not in (0, task.aim)]
    return tuple(dict.fromkeys(fields))
