"""Renders a plan as short text: the answer, the ordered steps, the resulting status, and what to check first.

`full` adds the reasons, prices, alternatives and the detailed rollout.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from supportable.facts.ways import ASK
from supportable.pages.html import sentence
from supportable.pages.words import printable, wrap_lines
from supportable.plan.planned import Planned
from supportable.plan.summary import ASSUMPTIONS, INSTEAD, PlanSummary, StepSummary, summary_of
from supportable.plan.words import DUTIES_HEADING

DUTIES_MAX = HOW_MAX = 3
ASSUMPTION_LINES = 3
ESTIMATES = "Times and risks are our estimates."
_ROOM = 80
"""The columns taken by the text around the assumptions."""

_TEXT = 5
"""Columns before the text of a step."""


def render(planned: Planned, width: int = 80, whole: bool = False) -> str:
    """Return the report. `whole` adds all assumptions and sources, and drops the pointers to `--full`."""
    said = summary_of(planned)
    room = width - len(said.name) - len(said.day)
    lines = [f"{said.name}{' ' * room}{said.day}"] if room > 1 else wrap_lines(f"{said.name}, {said.day}", width, 0, 2)
    lines += wrap_lines(said.headline, width, 0, 2)
    last = _sources_and_assumptions if whole else _notes
    for part in (_answer, _phases, _order, _beside, _before, *(() if whole else (_duties,)), last):
        body = list(part(said, width))
        lines += ["", *body] if body else []
    return "\n".join(lines) + "\n"


def _answer(said: PlanSummary, width: int) -> Iterator[str]:
    yield from wrap_lines(said.answer, width) if said.answer else ()
    for text, held in said.walls:
        yield from wrap_lines(f"- {text}", width, 2, 4)
        if held:
            yield from wrap_lines(held, width, 4, 4)


def _phases(said: PlanSummary, width: int) -> Iterator[str]:
    for number, phase in enumerate(said.phases):
        if number:
            yield ""
        if phase.title:
            yield from wrap_lines(phase.title, width, 0, 2)
        for step in phase.steps:
            yield from _step(step, width)
        if phase.instead:
            yield from wrap_lines(f"{INSTEAD}:", width, 2, 2)
        for step in phase.instead:
            yield from _step(step, width)


def _step(step: StepSummary, width: int) -> Iterator[str]:
    mark = f"{step.label}. "
    yield from wrap_lines(f"{mark}{step.title}.", width, _TEXT - len(mark), _TEXT)
    if step.how:
        yield from wrap_lines(step.how, width, _TEXT, _TEXT)
    yield from wrap_lines(f"{sentence(step.takes)}.", width, _TEXT, _TEXT)
    if step.after:
        yield from wrap_lines(f"Result: {step.after}.", width, _TEXT, _TEXT + 2)


def _order(said: PlanSummary, width: int) -> Iterator[str]:
    if said.on_the_way:
        yield "Rollout order"
        for number, text in enumerate(said.order, 1):
            yield from wrap_lines(f"{number}. {text}.", width, _TEXT - len(f"{number}. "), _TEXT)
        yield from wrap_lines(said.on_the_way, width, 2, 2)


def _beside(said: PlanSummary, width: int) -> Iterator[str]:
    for text in (*said.notes, *said.offers):
        yield from wrap_lines(text, width, 0, 2)


def _duties(said: PlanSummary, width: int) -> Iterator[str]:
    if said.minding:
        yield DUTIES_HEADING
        yield from _listed(said.minding[:DUTIES_MAX], width)
        if len(said.minding) > DUTIES_MAX:
            yield f"  {len(said.minding) - DUTIES_MAX} more: `--full` lists them"


def _before(said: PlanSummary, width: int) -> Iterator[str]:
    if said.ask:
        yield "Ask the vendor (no known document answers this)"
        yield from _listed(said.ask, width)
    if said.questions:
        yield "Check before you start" if said.phases else "To find out"
        for number, question in enumerate(said.questions):
            yield from wrap_lines(printable(f"- {question.text}"), width, 2, 4)
            if number < HOW_MAX and question.how and question.how.casefold() != ASK:
                yield from wrap_lines(printable(question.how), width, 4, 4)


def _listed(texts: Iterable[str], width: int) -> Iterator[str]:
    for text in texts:
        yield from wrap_lines(f"- {text}", width, 2, 4)


def _notes(said: PlanSummary, width: int) -> Iterator[str]:
    taken, shown = list(said.ordinary), list[str]()
    while taken and (not shown or len("; ".join((*shown, taken[0]))) < ASSUMPTION_LINES * width - _ROOM):
        shown.append(taken.pop(0))
    if shown:
        more = f"; and {len(taken)} more (`--full`)" if taken else ""
        yield from wrap_lines(f"{ASSUMPTIONS}: {'; '.join(shown)}{more}.", width, 0, 2)
    if said.phases:
        path = "" if said.on_the_way else ", `--path` for the rollout order"
        yield from wrap_lines(f"{ESTIMATES} Use `--full` for sources and reasons{path}.", width, 0, 2)


def _sources_and_assumptions(said: PlanSummary, width: int) -> Iterator[str]:
    for step in (step for phase in said.phases for step in (*phase.steps, *phase.instead) if step.source):
        yield from wrap_lines(f"Sources for step {step.label}: {step.source}", width, 0, 2)
    if said.ordinary:
        yield ASSUMPTIONS
        yield from _listed(said.ordinary, width)
    if said.phases:
        yield ESTIMATES
