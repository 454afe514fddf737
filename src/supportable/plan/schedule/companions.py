"""Finds the values that come with a step, because the step resets their fields.

A new release of SQL Server resets the edition, for example. If a rule needs a certain value in such a field, the search's `solution` has
a step of the kind `CHOOSE` for it. That is no work of its own, so it is shown with the step that causes it.
"""

from supportable.facts.builds import VERSION
from supportable.facts.field_names import NODE_WORKLOAD_RELEASE, TOPOLOGY, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.plan.schedule.node_states import NodeStates
from supportable.plan.schedule.partial_work import fact_refs_set_by, new_value
from supportable.plan.search.search_space import SearchSpace
from supportable.plan.search.steps import PlanStep, Solution, StepKind
from supportable.policy.tables.release_dates import numbers_in
from supportable.upgrades.outdated import carries_over
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later


def list_chosen_with(step: PlanStep, solution: Solution, space: SearchSpace) -> list[PlanStep]:
    """Return the choices for the fields that a step resets."""
    changed_facts = set(fact_refs_set_by(step))
    choices = []
    for other in solution.steps:
        if other.kind is not StepKind.CHOOSE or is_left_open(other, solution):
            continue
        if any(not changed_facts.isdisjoint(space.facts_that_reset(fact_ref)) for fact_ref in fact_refs_set_by(other)):
            choices.append(other)
    return choices


def list_changed_along(step: PlanStep, solution: Solution, space: SearchSpace, nodes: NodeStates) -> list[PlanStep]:
    """Return what changes along with a step: the topology, the updates of a new release, and choices that replace a known value."""
    along = []
    if step.field == WORKLOAD_RELEASE:
        along = [other for other in solution.steps if other.field == TOPOLOGY and other.kind is StepKind.CHANGE]
    for choice_step in list_chosen_with(step, solution, space):
        value = new_value(choice_step)
        nodes_have_it = all(view.get(choice_step.field) == value for view in nodes.views_of(choice_step.items))
        if nodes_have_it and carries_over(choice_step.field, step.field):
            continue  # It came with an intermediate release.
        replaces_known_value = any(space.current_value(fact_ref) not in (None, value) for fact_ref in fact_refs_set_by(choice_step))
        if choice_step.field in RELEASE_FIELD_OF or replaces_known_value:
            along.append(choice_step)
    return along


def is_relied_on(choice_step: PlanStep, space: SearchSpace) -> bool:
    """Return whether the result relies on a choice for a field whose present value is neither known nor assumed."""
    is_yes_for_each_node = bool(choice_step.items) and new_value(choice_step) is True
    if is_yes_for_each_node or choice_step.field == NODE_WORKLOAD_RELEASE:
        return False  # That only restates what the work achieves.
    unknown = (fact_ref for fact_ref in fact_refs_set_by(choice_step) if space.current_value(fact_ref) is None)
    return any(fact_ref not in space.exceptions.usual for fact_ref in unknown)


def is_left_open(step: PlanStep, solution: Solution) -> bool:
    """Return whether a step's value must not be taken as a fact afterwards: it is only checked, or is an earlier release's version."""
    if step.kind is StepKind.CHECK:
        return True
    if step.kind is not StepKind.CHOOSE or step.field != VERSION:
        return False
    new_release = solution.choice.get((WORKLOAD_RELEASE, None))
    if not isinstance(new_release, str):
        return False
    # The search knows only the versions that rules name, so it may have chosen one that the new release cannot have.
    earlier_releases = [release for release in FIELDS[WORKLOAD_RELEASE].values if is_later(WORKLOAD_RELEASE, release, new_release)]
    earlier_majors = {numbers_in(release)[:1] for release in earlier_releases} - {numbers_in(new_release)[:1]}
    return numbers_in(str(new_value(step)))[:1] in earlier_majors
