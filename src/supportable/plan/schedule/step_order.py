"""Orders the steps of one phase: small changes first, then the new operating system and its set-up, then the application.

For Exchange 2010 on Windows Server 2008 R2, the cluster with Windows Server 2025 is built before the migration to Exchange SE.
"""

from collections.abc import Sequence
from enum import IntEnum, auto

from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE, WORKLOAD_RELEASE
from supportable.plan.schedule import migration
from supportable.plan.schedule.partial_work import choice_after_steps, unmet_today
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.steps import PlanStep
from supportable.policy.engine.clauses import Level
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.releases import RELEASE_FIELD_OF


class _Rank(IntEnum):
    """The kinds of steps, in the order in which they are done."""

    SMALL_CHANGE = auto()
    APPLICATION_ON_OLD_OS = auto()
    NEW_OS = auto()
    SETUP_OF_NEW_OS = auto()
    CLUSTER_SOFTWARE = auto()
    CLUSTER_VALIDATION = auto()
    APPLICATION = auto()
    HOSTS_THAT_CAN_WAIT = auto()


def order_steps(planner: Planner, choice: Choice, steps: Sequence[PlanStep], *, application_first: bool) -> list[PlanStep]:
    """Order steps by rank, then urgency, then cost, except where the cost model's `after` says otherwise.

    With `application_first`, the application is upgraded on the old operating system.
    """
    less_urgent = _list_less_urgent(planner, choice, steps)
    ranks = _rank_fields(steps, less_urgent, application_first=application_first)

    def sort_key(step: PlanStep) -> tuple[_Rank, bool, int]:
        default = _Rank.SETUP_OF_NEW_OS if migration.is_for_new_system(step, steps, planner=planner) else _Rank.SMALL_CHANGE
        # An upgrade of the hosts takes days, so it never overtakes a cheaper step.
        can_wait = step in less_urgent or step.field in host_fields()
        return ranks.get(step.field, default), can_wait, step.cost

    remaining = sorted(steps, key=sort_key)
    ordered: list[PlanStep] = []
    while remaining:
        fields_left = {step.field for step in remaining}
        ready = [step for step in remaining if not _must_wait(step, fields_left, planner)]
        next_step = _choose_next(planner, choice, ready or remaining, finished=ordered)
        ordered.append(next_step)
        remaining.remove(next_step)
    return ordered


def _rank_fields(steps: Sequence[PlanStep], less_urgent: Sequence[PlanStep], *, application_first: bool) -> dict[str, _Rank]:
    ranks = {
        OS_RELEASE: _Rank.NEW_OS,
        CLUSTER_SOFTWARE: _Rank.CLUSTER_SOFTWARE,
        migration.VALIDATION: _Rank.CLUSTER_VALIDATION,
        WORKLOAD_RELEASE: _Rank.APPLICATION,
    }
    if application_first and migration.has_step_for(OS_RELEASE, steps):
        ranks[WORKLOAD_RELEASE] = _Rank.APPLICATION_ON_OLD_OS
        ranks |= {step.field: _Rank.SMALL_CHANGE for step in steps if migration.is_for_new_application(step)}
    # A new operating system is installed on hosts that are already upgraded, and a validation follows their upgrade.
    if not migration.has_step_for(OS_RELEASE, steps) and not migration.has_step_for(migration.VALIDATION, steps):
        ranks |= {step.field: _Rank.HOSTS_THAT_CAN_WAIT for step in less_urgent if step.field in host_fields()}
    return ranks


def _must_wait(step: PlanStep, fields_left: set[str], planner: Planner) -> bool:
    """Whether the cost model puts a step after another field that is still to be changed."""
    move = planner.space.model.moves.get(step.field)
    return move is not None and not fields_left.isdisjoint(set(move.after) - {step.field})


def _choose_next(planner: Planner, choice: Choice, ready: Sequence[PlanStep], *, finished: Sequence[PlanStep]) -> PlanStep:
    """Return the first step that is ready. An update that would break a rule gives way to one that does not."""
    updates = [step for step in ready if step.field in RELEASE_FIELD_OF]
    if len(updates) < 2 or ready[0] not in updates:
        return ready[0]
    failing = unmet_today(planner, choice_after_steps(planner, choice, finished))
    for update in updates:
        if unmet_today(planner, choice_after_steps(planner, choice, [*finished, update])) <= failing:
            return update
    return ready[0]


def _list_less_urgent(planner: Planner, choice: Choice, steps: Sequence[PlanStep]) -> list[PlanStep]:
    """Return the steps that only resolve a milder problem than another step does, and that no other step needs."""
    failing = unmet_today(planner, {})

    def levels_resolved_by(step: PlanStep) -> set[Level]:
        return {rule.level for rule in step.unmet_without if rule.number in failing}

    worst = min((level for step in steps for level in levels_resolved_by(step)), default=None)
    resolving = [step for step in steps if levels_resolved_by(step)]
    milder = [step for step in resolving if worst not in levels_resolved_by(step)]
    if not milder:
        return []
    others = choice_after_steps(planner, choice, [step for step in steps if step not in milder])
    return milder if unmet_today(planner, others) <= failing else []
