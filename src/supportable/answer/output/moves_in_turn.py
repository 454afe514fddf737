"""Shortens the upgrade path to a target by what earlier moves have done, so that several fixes can be followed from the top.

Each target is found from today's system. From SLES 15 SP3, the path to SAP HANA 2.0 SPS 08 leads via SP5;
after a move to SP6 it does not. A leg is one upgrade on such a path.
"""

from collections.abc import Sequence

from supportable.answer.next_step import BY_EFFORT, Leg, Target
from supportable.facts.field_names import HYPERVISOR_VERSION, RELEASE, SYSTEM
from supportable.upgrades.catching_up import find_lag, list_levels
from supportable.upgrades.parts import Method


def continue_after(done_legs: Sequence[Leg], target: Target) -> Target:
    """Return a target without the stops and the other products' releases that some upgrades have reached."""
    if not done_legs:
        return target
    is_new_cluster = target.method is Method.NEW_CLUSTER
    # A new cluster is installed with its own application and operating system, but on the same hosts.
    # New hosts take the guests as they are.
    installs_guests = is_new_cluster and target.main_field != HYPERVISOR_VERSION
    kept_fields = {target.main_field, RELEASE, SYSTEM} if installs_guests else {target.main_field}
    needed_fields = {field for field in target.fields if field in kept_fields or not is_reached(field, target, done_legs)}

    remaining_legs = [leg for leg in target.legs if not _is_passed(leg, done_legs)]
    passed_names = {leg.name for leg in target.legs if leg not in remaining_legs}
    target = target.with_only(needed_fields)._replace(through=tuple(name for name in target.through if name not in passed_names))
    if is_new_cluster or not passed_names or not remaining_legs:
        return target
    return target._replace(method=max((leg.method for leg in remaining_legs), key=BY_EFFORT.index))


def is_reached(field: str, target: Target, done_legs: Sequence[Leg]) -> bool:
    """Return whether some upgrades lead to the target's release in a field, or beyond it."""
    return all(_is_passed(leg, done_legs) for leg in list_legs(target) if leg.field == field)


def list_legs(target: Target) -> list[Leg]:
    """Return the upgrades that a target takes. A release that joined the move to a new cluster has no path, and counts as one leg."""
    legs = list(target.legs)
    for field, name in target.names.items():
        if all(leg.field != field for leg in legs):
            facts = tuple((level, value) for level, value in target.facts if level in list_levels(field))
            legs.append(Leg(name, field, facts, target.method))
    return legs


def _is_passed(leg: Leg, done_legs: Sequence[Leg]) -> bool:
    wanted_facts = dict(leg.facts)
    reached_facts = [dict(earlier.facts) for earlier in done_legs if earlier.field == leg.field]
    return any(wanted_facts.items() <= facts.items() or find_lag(wanted_facts, facts, leg.field) for facts in reached_facts)
