"""Keeps a plan from updating a release that the user keeps, even as a stop on the way to something else.

SAP HANA 2.0 SPS 08 needs a later service pack than SLES 15 SP3. With `--keep os`, that SPS is therefore no target.
"""

from __future__ import annotations

from supportable.answer.evaluation.required_questions import fields_required
from supportable.facts.field_names import MINOR
from supportable.plan.schedule.advice import Order
from supportable.plan.schedule.partial_work import slots_of
from supportable.plan.search.obstacles import KEPT
from supportable.plan.stages.targets import Targets
from supportable.upgrades.releases import UPDATES_OF
from supportable.upgrades.successors import is_in_support, successors_of


def exclude_ways_through_kept(order: Order, targets: Targets) -> set[str]:
    """Keep later searches from the first target whose way changes kept fields. Return those fields; none if all steps respect them."""
    search = targets.scope.search
    changed: set[str] = set()
    for phase in (*order.phases, *order.meanwhile):
        for done in phase.steps:
            changed.update(part.field for part in (done.step, *done.along) if done.interim and part.field in search.terms.keep)
            if not changed or done.interim:
                continue
            target = {(slot, value) for slot in slots_of(done.step) for value in done.step.values}
            if target <= search.excluded:
                return set()  # It was not the search that chose this step, so another one would change nothing.
            search.excluded = search.excluded | target
            return changed
    return set()


def drop_alternatives_through_kept(order: Order, targets: Targets) -> Order:
    """Return an order without the alternatives that change a kept field."""
    kept = targets.scope.search.terms.keep
    phases = []
    for phase in order.phases:
        changes_kept = any(done.step.field in kept for done in phase.instead)
        phases.append(phase._replace(instead=()) if changes_kept else phase)
    return order._replace(phases=tuple(phases))


def find_kept_obstacles(targets: Targets) -> set[str]:
    """Return the kept updates that leave no plan, or that would move an end of support within the plan's time."""
    answers, kept = targets.scope.answers, targets.scope.search.terms.keep
    node = answers.known.node_views()[0]

    def can_be_updated(release: str) -> bool:
        updates = [successor for successor in successors_of(release, node) if release not in dict(successor.facts)]
        return any(update.out <= answers.as_of <= update.until for update in updates)

    fields = set()
    for blocked in targets.plan.core:
        required = fields_required(blocked.requirement.clause, blocked.requirement.pack)
        for obstacle in blocked.obstacles:
            release = UPDATES_OF.get(obstacle.field)
            if obstacle.why != KEPT or release is None or obstacle.field not in required:
                continue
            # No update helps a release that has ended as a whole.
            if can_be_updated(release) or is_in_support(release, node.get(release), answers.as_of):
                fields.add(obstacle.field)
    for end in answers.end_dates(answers.read):
        if end.field in kept and end.day < targets.scope.until and can_be_updated(end.field):
            fields.update(update for update, release in UPDATES_OF.items() if release == end.field)
    stream_end = answers.stream_end(answers.read)
    if stream_end is not None and stream_end.day < targets.scope.until and MINOR in kept:
        fields.add(MINOR)
    return fields
