"""Takes the targets of a plan from the next steps of `check`, so that both name one route.

`check` names targets for each release that is due, the easiest first. A target in place that does not last long enough is only a first
stop: with `--in-place`, Windows Server 2016 goes to 2019 now, and on to 2022 by January 2029.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.answer.next_step import NextStep, Target
from supportable.answer.recommendation import choose_targets
from supportable.facts.fact import Value
from supportable.plan.schedule.limits import NO_LIMITS, Limits
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.parts import Method
from supportable.upgrades.releases import RELEASE_FIELD_OF


class Route(NamedTuple):
    """The releases that a plan should lead to, and whether it may build a new cluster."""

    targets: tuple[Target, ...] = ()
    """One target of `check` for each release that is due."""
    until: str = ""
    """The day until which a plan must last."""
    unconfirmed: tuple[Target, ...] = ()
    """The targets that the rules may not confirm. A plan takes one only if it would otherwise leave that release to end."""
    rebuilds: bool = False
    """Whether new releases get new machines, because the upgrade in place is not safe."""
    overruled: tuple[str, ...] = ()
    """The fields that are due, but whose releases the user's options choose."""
    easiest: tuple[Target, ...] = ()
    """The first target of each release that is due, if the limits permit it. Those in place are the alternative to a new cluster."""
    in_place: bool = False
    """Whether the user rules out a new cluster."""
    offers_new_cluster: bool = False
    """Whether an upgrade in place gets a new cluster as its alternative."""

    @property
    def destinations(self) -> dict[str, Value]:
        """The releases on which the plan ends, by field."""
        final = [target for target in self.targets if not self._is_only_a_stop(target)]
        # Releases that `check` tried together come last, so that they replace those that it tried alone.
        final.sort(key=lambda target: len(target.together_with))
        return {field: value for target in final for field, value in target.facts}

    @property
    def keeps_cluster(self) -> bool:
        """Whether something is due, and none of the targets needs a new cluster."""
        unconfirmed = [target for target in self.unconfirmed if not _is_for_hosts(target)]
        targets = self.targets or unconfirmed
        if targets:
            return not _needs_new_cluster(targets)
        return bool(self.overruled) or self.in_place

    def first_stop(self, field: str, lasting_until: str = "") -> dict[str, Value]:
        """Return the release, with its update, that a field gets in place before the plan goes on to a later one; empty if none."""
        uncovered = [target for target in self.unconfirmed if not target.is_covered]
        for target in (*self.targets, *uncovered):
            if main_field(target) != field or not self._is_only_a_stop(target):
                continue
            stop = with_its_updates(field, dict(target.facts))
            # If it needs a new release of another product, that must be a target itself, which the plan reaches first.
            companions = tuple((name, value) for name, value in target.facts if name not in stop)
            is_reachable = not companions or any(other.facts == companions for other in self.targets)
            if is_reachable and target.lasts(lasting_until):
                return stop
        return {}

    def _is_only_a_stop(self, target: Target) -> bool:
        """Whether a target is reached in place, and ends before the plan may."""
        return target.method is not Method.NEW_CLUSTER and not target.lasts(self.until)


NO_ROUTE = Route()
ON_NEW_MACHINES = Route(rebuilds=True)


def choose_route(steps: Sequence[NextStep], until: str, limits: Limits = NO_LIMITS) -> Route:
    """Choose among the targets that the limits permit, as `check` does."""
    # A step with a `fix` only updates the minor release. That is no destination: a migration may follow it.
    due = [step for step in steps if step.targets and not step.fix]
    limited_steps = [step._replace(targets=_list_permitted(step.targets, limits)) for step in due]
    reachable = [step for step in limited_steps if step.targets]
    overruled = [main_field(_easiest_target(step)) for step in due if not _list_permitted(step.targets, limits)]
    chosen = [target for target in choose_targets(reachable, until) if target.is_covered]
    easiest = tuple(_easiest_target(step) for step in reachable)
    unconfirmed = [_easiest_target(step) for step in reachable if step.on_hosts or not _easiest_target(step).is_covered]
    route = Route(tuple(chosen), until, tuple(unconfirmed), overruled=tuple(overruled), easiest=easiest, in_place=limits.in_place)
    if limits.in_place or not route.keeps_cluster or not _needs_new_cluster(choose_targets(due, until)):
        return route
    # The limits rule out the releases of the recommended new cluster, but not a new cluster: `check` tried SQL Server 2025, and
    # the user wants 2022. What is left would only postpone the move.
    limited = set(limits.fields_by_option.values())
    postpones = any(not target.lasts(until) and limited.isdisjoint(target.fields) for target in chosen)
    return without_targets(route) if postpones else route


def without_targets(route: Route) -> Route:
    """Return a route that leaves all releases to the search."""
    due = tuple(main_field(target) for target in route.easiest)
    return Route(overruled=(*route.overruled, *due), easiest=route.easiest, in_place=route.in_place)


def _list_permitted(targets: Sequence[Target], limits: Limits) -> tuple[Target, ...]:
    if limits.in_place:
        targets = [target for target in targets if target.method is not Method.NEW_CLUSTER]
    return tuple(target for target in targets if limits.permit(dict(target.facts)))


def _easiest_target(step: NextStep) -> Target:
    return step.targets[0]


def _needs_new_cluster(targets: Sequence[Target]) -> bool:
    """Whether a target needs a new cluster. New hosts do not count: the virtual nodes move there as they are."""
    return any(target.method is Method.NEW_CLUSTER and not _is_for_hosts(target) for target in targets)


def _is_for_hosts(target: Target) -> bool:
    return main_field(target) in host_fields()


def main_fact(target: Target) -> tuple[str, Value]:
    """Return the field and value of a target's own release. Its other facts are its update, and the releases that it needs."""
    return target.facts[0]


def main_field(target: Target) -> str:
    """Return the field of a target's own release."""
    return main_fact(target)[0]


def with_its_updates[Item](field: str, values: Mapping[str, Item]) -> dict[str, Item]:
    """Return the value of a release field, and those of its service packs and other updates."""
    return {name: value for name, value in values.items() if field in (name, RELEASE_FIELD_OF.get(name))}
