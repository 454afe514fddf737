"""Chooses the one route that is recommended, for `check` and `plan` alike, and says when time is too short for it.

Each step has up to two targets: the release that is easiest to reach, and one that lasts longer. The easiest is recommended if it lasts
three years. Once one product needs a new cluster, all but the hosts move to that cluster together.
"""

from collections.abc import Sequence

from supportable.answer.next_step import NextStep, Target
from supportable.facts.dates import add_days, years_after
from supportable.upgrades.parts import Method

YEARS = 3
"""A route should last this long, unless the user names a date."""

UPGRADE_LEAD_DAYS = 30
"""The time to rehearse a major upgrade and to get a maintenance window. The lead times are ours, not a vendor's."""

BUILD_LEAD_DAYS = 60
"""The same for a new cluster, whose machines must be obtained first."""


def choose_targets(steps: Sequence[NextStep], until: str) -> list[Target]:
    """Return one target of each step: the easiest if it lasts until a day, or else the one that lasts longer."""
    longest_lasting = [step.targets[-1] for step in steps]
    chosen = []
    for step, longest in zip(steps, longest_lasting, strict=True):
        easiest = step.targets[0]
        chosen.append(easiest if easiest.lasts(until) else longest)
    if any(map(_needs_new_cluster, steps, chosen, strict=False)):
        # Nothing is saved by a target that is easier to reach in place.
        return longest_lasting
    return chosen


def recommend(steps: Sequence[NextStep], as_of: str) -> tuple[NextStep, ...]:
    """Return the steps with the route that `plan` takes without options."""
    upgrade_steps = [step for step in steps if step.targets and not step.fix]
    chosen = dict(zip(upgrade_steps, choose_targets(upgrade_steps, years_after(as_of, YEARS)), strict=True))
    steps_without_hosts = [step for step in upgrade_steps if not step.on_hosts and step.behind is None]
    if any(_needs_new_cluster(step, chosen[step]) for step in steps_without_hosts):
        # One new cluster takes all products except the hosts to their new releases at once.
        chosen |= dict.fromkeys(steps_without_hosts, _join_targets([chosen[step] for step in steps_without_hosts]))

    recommended = []
    for step in steps:
        target = chosen.get(step) or next(iter(step.targets), None)
        recommended.append(step._replace(recommended=target, is_time_short=_is_time_short(step, target, as_of)))
    return tuple(recommended)


def _needs_new_cluster(step: NextStep, target: Target) -> bool:
    """Return whether the target is on a new cluster. New hosts do not count, because they take the guests as they are."""
    return target.method is Method.NEW_CLUSTER and not step.on_hosts


def _join_targets(targets: Sequence[Target]) -> Target:
    """Return one move to a new cluster with all releases that are due. It is built once, with its final releases."""
    # Releases that were tried together outrank those that were tried alone.
    ranked = sorted(targets, key=lambda target: (len(target.together_with), target.method is Method.NEW_CLUSTER))[::-1]
    joined = ranked[0]
    for target in ranked[1:]:
        if set(joined.fields).isdisjoint(target.fields):
            joined = joined._replace(
                until=min(filter(None, (joined.until, target.until)), default=None),
                facts=(*joined.facts, *target.facts),
                together_with=(*joined.together_with, target.release, *target.together_with),
                further_work=tuple(dict.fromkeys((*joined.further_work, *target.further_work))),
                purchases=tuple(dict.fromkeys((*joined.purchases, *target.purchases))),
                also_fixes=(*joined.also_fixes, *target.also_fixes),
                is_covered=joined.is_covered and target.is_covered,
            )
    return joined._replace(method=Method.NEW_CLUSTER, is_way_confirmed=True)


def _is_time_short(step: NextStep, target: Target | None, as_of: str) -> bool:
    if step.ended or step.fix or step.day is None:
        return False
    builds_cluster = target is not None and target.method is Method.NEW_CLUSTER
    return step.day < add_days(as_of, BUILD_LEAD_DAYS if builds_cluster else UPGRADE_LEAD_DAYS)
