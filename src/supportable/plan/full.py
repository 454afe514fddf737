"""Renders a plan as detailed text: the rules behind each step, its cost, the rollout, and why there is no cheaper plan."""

from __future__ import annotations

from collections.abc import Iterator

from supportable.pages.html import sentence
from supportable.pages.words import wrap_lines
from supportable.plan.path.words import PathPage, StageLines, StateLines, path_page, until
from supportable.plan.planned import Planned
from supportable.plan.summary import summary_of
from supportable.plan.text import render as screen
from supportable.plan.words import DUTIES_HEADING, Page, RequirementLines, StepLines, page_of

_REQUIREMENTS_MAX, _NAMED_MAX = 3, 16


def render(planned: Planned, width: int = 80) -> str:
    """Return the default report followed by the details."""
    page = page_of(planned)
    lines = [*screen(planned, width, whole=True).splitlines(), "", "Details"]
    lines += [line for text in page.now for line in wrap_lines(f"before: {text}", width, 0, 2)]
    lines += wrap_lines(page.answer, width, 0, 2)
    if page.unknown_facts_note:
        lines += wrap_lines(page.unknown_facts_note, width, 0, 2)
    if page.first:
        lines += ["", *(line for step in page.first for line in _step(step, width))]
    lines += _alternative(page, width)
    caution = summary_of(planned).rollout_caution
    lines += ["", *wrap_lines(caution, width)] if caution else []
    lines += _path(path_page(planned.path), width) if planned.path is not None else ()
    if page.duties:
        lines += ["", DUTIES_HEADING]
        lines += [line for duty in page.duties for line in wrap_lines(f"- {duty.says} ({duty.clause})", width, 0, 2)]
    lines += _other_alternatives(page, width)
    if page.core:
        lines += ["", *wrap_lines(page.core_head[:1].upper() + page.core_head[1:], width, 0, 2)]
        for blocker in page.core:
            lines += [
                *_requirement(blocker.requirement, 2, width),
                *(line for fact in blocker.facts for line in wrap_lines(f"- {fact}", width, 4, 6)),
            ]
    if page.unread:
        lines += ["", "Not read", *(line for file, reason in page.unread for line in wrap_lines(f"{file}: {reason}", width, 2, 4))]
    return "\n".join([*lines, "", *wrap_lines(page.model, width, 0, 2)]) + "\n"


def _alternative(page: Page, width: int) -> Iterator[str]:
    if not page.ways:
        return
    first = page.ways[0]
    yield ""
    for step in first.steps:
        yield from _step(step, width)
    yield ""
    for text in first.after or ("no document applies",):
        yield from wrap_lines(f"after: {text}", width, 0, 2)
    yield from wrap_lines(f"total cost: {first.cost}", width, 0, 2)


def _step(step: StepLines, width: int) -> Iterator[str]:
    room = len(f"{step.number}. ")
    yield from wrap_lines(f"{step.number}. {step.title}", width, 0, room)
    for text in (*step.now, step.must, f"how to find it: {step.how_to_find}" if step.how_to_find else "", step.otherwise):
        if text:
            yield from wrap_lines(text, width, room, room + 2)
    yield from wrap_lines(step.costs, width, room, room + 2)
    for rule in step.required_by[:_REQUIREMENTS_MAX]:
        yield from wrap_lines(f"required by {rule.clause}: " + (f'"{rule.quote}"' if rule.quote else rule.says), width, room, room + 2)
    if len(step.required_by) > _REQUIREMENTS_MAX:
        further = [rule.clause for rule in step.required_by[_REQUIREMENTS_MAX:]]
        names = ", ".join(further[:_NAMED_MAX]) + (f" and {len(further) - _NAMED_MAX} more" if len(further) > _NAMED_MAX else "")
        yield from wrap_lines(f"and by {names}", width, room, room + 2)


def _path(path: PathPage, width: int) -> Iterator[str]:
    yield ""
    for text in (sentence(path.answer), *path.notes, path.unknown_facts_note, *(deadline.text for deadline in path.deadlines), path.until):
        if text:
            yield from wrap_lines(text, width, 0, 2)
    yield from _state_lines("at the start", path.start, 0, width)
    for stage in path.stages:
        yield ""
        yield from _stage(stage, width)
    for rule, by in path.blocked:
        yield from _requirement(rule, 2, width)
        yield from wrap_lines(by, width, 4, 6)
    if path.clauses:
        yield ""
        yield "Rules not met during the rollout or after its deadlines"
    for rule in path.clauses:
        yield from _requirement(rule, 2, width)


def _stage(stage: StageLines, width: int) -> Iterator[str]:
    yield from wrap_lines(f"Stage {stage.number}: {stage.title}" + (f": {stage.does[0]}" if len(stage.does) == 1 else ""), width, 0, 2)
    for text in stage.does if len(stage.does) > 1 else ():
        yield from wrap_lines(f"- {text}", width, 2, 4)
    if stage.throughout:
        yield from wrap_lines(stage.throughout, width, 2, 4)
    for step in stage.steps:
        yield from wrap_lines(f"step {step.number}: {step.title}", width, 2, 4)
        for text in step.beside:
            yield from wrap_lines(text, width, 4, 6)
        if not step.same:
            yield from _state_lines(step.during_outage or "then", step.after, 4, width)


def _state_lines(when: str, at: StateLines, room: int, width: int) -> Iterator[str]:
    yield from wrap_lines(f"{when}: {at.says}{until(at)}", width, room, room + 2)
    if at.blocking:
        yield from wrap_lines(f"not met: {', '.join(at.blocking)}", width, room, room + 2)


def _other_alternatives(page: Page, width: int) -> Iterator[str]:
    if page.others:
        yield ""
        yield from wrap_lines(page.others[:1].upper() + page.others[1:], width, 0, 2)
    for way in page.ways[1:]:
        for number, text in enumerate(way.differs):
            yield from wrap_lines(f"{'-' if not number else ' '} {text}", width, 2, 6)


def _requirement(rule: RequirementLines, room: int, width: int) -> Iterator[str]:
    yield from wrap_lines(f"{rule.clause} ({rule.issuer})" if rule.issuer else rule.clause, width, room, room + 2)
    yield from wrap_lines(f'"{rule.quote}"' if rule.quote else rule.says, width, room + 2, room + 3)
    if rule.place:
        yield from wrap_lines(rule.place, width, room + 2, room + 2)
