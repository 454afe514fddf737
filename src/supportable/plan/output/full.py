"""Renders a plan as detailed text: the rules behind each step, its cost, the rollout, and why there is no cheaper plan."""

from collections.abc import Iterable, Iterator

from supportable.formatting.words import and_more, capitalised, wrap_lines
from supportable.plan.output.details import DUTIES_HEADING, PlanDetails, RequirementLines, StepLines, build_details
from supportable.plan.output.path_words import UNMET_HEADING, RolloutLines, StageLines, describe_rollout
from supportable.plan.output.summary import summary_of
from supportable.plan.output.text import paragraphs, wrap_each, wrap_list
from supportable.plan.output.text import render as screen
from supportable.plan.output.words import describe_duty
from supportable.plan.schedule.planned import Planned

_REQUIREMENTS_MAX, _NAMED_MAX = 3, 16


def render(planned: Planned, width: int = 80) -> str:
    """Return the default report followed by the details."""
    details, caution = build_details(planned), summary_of(planned).rollout_caution
    before = [f"before: {text}" for text in details.now]
    unread = [f"{file}: {reason}" for file, reason in details.unread]
    sections: list[Iterable[str]] = [
        screen(planned, width, whole=True).splitlines(),
        ["Details", *wrap_each((*before, details.answer, details.unknown_facts_note), width)],
        [line for step in details.steps for line in _step(step, width)],
        _result(details, width) if details.has_plan else (),
        wrap_lines(caution, width),
        _rollout_lines(describe_rollout(planned.path), width) if planned.path is not None else (),
        _duties(details, width),
        _other_alternatives(details, width),
        _conflict_lines(details, width),
        ["Not read", *wrap_each(unread, width, 2)] if unread else (),
        wrap_lines(details.model, width, 0, 2),
    ]
    return paragraphs(sections)


def _duties(details: PlanDetails, width: int) -> Iterator[str]:
    if details.duties:
        yield DUTIES_HEADING
    for duty in details.duties:
        yield from wrap_lines(f"- {describe_duty(duty.says, duty.issuer)} ({duty.clause})", width, 0, 2)


def _conflict_lines(details: PlanDetails, width: int) -> Iterator[str]:
    if details.core:
        yield from wrap_lines(capitalised(details.core_head), width, 0, 2)
    for blocker in details.core:
        yield from _requirement(blocker.requirement, width)
        yield from wrap_list(blocker.facts, width, 4)


def _result(details: PlanDetails, width: int) -> Iterator[str]:
    for text in details.after or ("no document applies",):
        yield from wrap_lines(f"after: {text}", width, 0, 2)
    yield from wrap_lines(f"total cost: {details.cost}", width, 0, 2)


def _step(step: StepLines, width: int) -> Iterator[str]:
    indent = len(f"{step.number}. ")
    yield from wrap_lines(f"{step.number}. {step.title}", width, 0, indent)
    yield from wrap_each(step.remarks, width, indent)
    for rule in step.required_by[:_REQUIREMENTS_MAX]:
        yield from wrap_lines(f"required by {rule.clause}: " + (f'"{rule.quote}"' if rule.quote else rule.says), width, indent, indent + 2)
    if len(step.required_by) > _REQUIREMENTS_MAX:
        further = [rule.clause for rule in step.required_by[_REQUIREMENTS_MAX:]]
        names = ", ".join(further[:_NAMED_MAX]) + and_more(further, _NAMED_MAX)
        yield from wrap_lines(f"and by {names}", width, indent, indent + 2)


def _rollout_lines(path: RolloutLines, width: int) -> Iterator[str]:
    deadlines = [deadline.text for deadline in path.deadlines]
    yield from wrap_each((capitalised(path.answer), *path.notes, path.unknown_facts_note, *deadlines, path.until, *path.start_lines), width)
    for stage in path.stages:
        yield ""
        yield from _stage(stage, width)
    for rule, broken_by in path.blocked:
        yield from _requirement(rule, width)
        yield from wrap_lines(broken_by, width, 4, 6)
    if path.clauses:
        yield ""
        yield UNMET_HEADING
    for rule in path.clauses:
        yield from _requirement(rule, width)


def _stage(stage: StageLines, width: int) -> Iterator[str]:
    yield from wrap_lines(f"Stage {stage.number}: {stage.title}" + (f": {stage.does[0]}" if len(stage.does) == 1 else ""), width, 0, 2)
    if len(stage.does) > 1:
        yield from wrap_list(stage.does, width)
    yield from wrap_lines(stage.throughout, width, 2, 4)
    for step in stage.steps:
        yield from wrap_lines(f"step {step.number}: {step.title}", width, 2, 4)
        yield from wrap_each((*step.beside, *step.status_lines), width, 4)


def _other_alternatives(details: PlanDetails, width: int) -> Iterator[str]:
    yield from wrap_lines(capitalised(details.others), width, 0, 2)
    for differences in details.alternatives:
        for number, text in enumerate(differences):
            yield from wrap_lines(f"{' ' if number else '-'} {text}", width, 2, 6)


def _requirement(rule: RequirementLines, width: int) -> Iterator[str]:
    yield from wrap_lines(f"{rule.clause} ({rule.issuer})" if rule.issuer else rule.clause, width, 2, 4)
    yield from wrap_lines(f'"{rule.quote}"' if rule.quote else rule.says, width, 4, 5)
    yield from wrap_lines(rule.place, width, 4, 4)
