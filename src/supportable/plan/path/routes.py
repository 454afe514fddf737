"""Chooses the best route: plain rolling stages first, and more options only if those drop below the level.

Further options (restoring reset values, pilot nodes, intermediate values) are used only if they improve the route.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from supportable.plan.path.actions import Action, RolloutOptions, Route
from supportable.plan.path.detours import detours_of
from supportable.plan.path.search import Search
from supportable.plan.path.tasks import Tasks

PILOTS_MAX = 3_000
"""The most actions that the search with pilot nodes considers."""

DETOUR_MAX = 600
"""The most actions that the search for one detour considers."""

DETOURS_MAX = 6
"""The most detours tried."""


class Routed(NamedTuple):
    """A route, its tasks and search, and the fields that pass through an intermediate value."""

    tasks: Tasks
    search: Search
    route: Route
    detours: tuple[str, ...] = ()


def route_of(tasks: Tasks) -> Routed:
    """Return the best route. Its actions are `None` if the compatibility rules exclude every order."""
    search = Search(tasks)
    routed = Routed(tasks, search, search.best())
    if routed.route.actions is None:
        for options in (RolloutOptions(joint=True), RolloutOptions(joint=True, beside=True)):
            route = search.best(options)
            if route.actions is not None:
                return routed._replace(route=route)
        return routed
    if routed.route.cost.below:
        routed = _with_restored_values(routed)
    if not routed.route.best:
        return routed
    routed = _with_pilots(routed)
    return _with_detours(routed) if routed.route.cost.below else routed


def _with_restored_values(routed: Routed) -> Routed:
    """Restore reset fields to their old values where unmet clauses need it, in as few fields as possible."""
    tasks = routed.tasks
    fields = _relevant_fields(routed)
    restored = {slot: value for slot, value in tasks.unset().items() if slot[0] in fields}
    if not restored:
        return routed
    # Restoring all fields must improve the route. After that, each field is left out again if the route gets no worse.
    for left_out in (None, *dict.fromkeys(field for field, _ in restored)):
        fewer = {slot: value for slot, value in restored.items() if slot[0] != left_out}
        other = Tasks(tasks.space, {**tasks.choice, **fewer})
        search = Search(other)
        bound = routed.route.cost.below + (0 if left_out is None else 1)
        route = search.best(RolloutOptions(), bound)
        if route.actions is not None:
            restored, routed = fewer, Routed(other, search, route)
        elif left_out is None:
            break
    return routed


def _with_pilots(routed: Routed) -> Routed:
    route = routed.search.best(RolloutOptions(pilots=True), routed.route.cost.below + 1, PILOTS_MAX)
    return routed if route.actions is None or route.cost >= routed.route.cost else routed._replace(route=route)


def _with_detours(routed: Routed) -> Routed:
    direct = routed.tasks
    for variant in detours_of(direct, _relevant_fields(routed))[:DETOURS_MAX]:
        tasks = Tasks(direct.space, direct.choice, variant)
        search = Search(tasks)
        route = search.best(RolloutOptions(), routed.route.cost.below, DETOUR_MAX)
        if route.actions is not None:
            better = _with_pilots(Routed(tasks, search, route))
            assert better.route.actions is not None
            routed = better._replace(detours=_fields_with_detour(tasks, better.route.actions))
    return routed


def _relevant_fields(routed: Routed) -> frozenset[str]:
    """Return the fields read by the clauses that are unmet along a route."""
    assert routed.route.actions is not None
    numbers = routed.search.simulation.unmet_along(routed.route.actions)
    requirements = routed.tasks.space.requirement_set.requirements
    return frozenset(field for number in numbers if number >= 0 for field in requirements[number].fields)


def _fields_with_detour(tasks: Tasks, actions: Sequence[Action]) -> tuple[str, ...]:
    """Return the fields that stop at a value other than their target."""
    fields = []
    for action in actions:
        stops = [(tasks.whole[number], station) for number, station in action.whole]
        for part in action.parts:
            if part.new is not None:
                stops += zip(tasks.on_nodes, part.new.progress, strict=True)
        fields += [task.field for task, station in stops if station not in (0, task.aim)]
    return tuple(dict.fromkeys(fields))
