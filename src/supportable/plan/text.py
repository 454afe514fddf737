"""Renders a plan as short text: the answer, the ordered steps, the resulting status, and what to check first.

`full` adds the reasons, prices, alternatives and the detailed rollout.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from supportable.facts.ways import ASK
from supportable.pages.html import sentence
from supportable.pages.words import filled, printable
from supportable.plan.planned import Planned
from supportable.plan.said import ASSUMPTIONS, INSTEAD, SaidPlan, SaidStep, said_of
from supportable.plan.words import MINDING

MINDING_MAX = HOW_MAX = 3
ORDINARY_LINES = 3
ESTIMATES = "Times and risks are our estimates."
_ROOM = 80
"""The columns taken by the text around the assumptions."""

_TEXT = 5
"""Columns before the text of a step."""


def render(planned: Planned, width: int = 80, whole: bool = False) -> str:
    """Return the report. `whole` adds all assumptions and sources, and drops the pointers to `--full`."""
    said = said_of(planned)
    room = width - len(said.name) - len(said.day)
    lines = [f"{said.name}{' ' * room}{said.day}"] if room > 1 else filled(f"{said.name}, {said.day}", width, 0, 2)
    lines += filled(said.headline, width, 0, 2)
    last = _ordinary if whole else _notes
    for part in (_answer, _phases, _order, _beside, _before, *(() if whole else (_minding,)), last):
        body = list(part(said, width))
        lines += ["", *body] if body else []
    return "\n".join(lines) + "\n"


def _answer(said: SaidPlan, width: int) -> Iterator[str]:
    yield from filled(said.answer, width) if said.answer else ()
    for text, held in said.walls:
        yield from filled(f"- {text}", width, 2, 4)
        if held:
            yield from filled(held, width, 4, 4)


def _phases(said: SaidPlan, width: int) -> Iterator[str]:
    for number, phase in enumerate(said.phases):
        if number:
            yield ""
        if phase.title:
            yield from filled(phase.title, width, 0, 2)
        for step in phase.steps:
            yield from _step(step, width)
        if phase.instead:
            yield from filled(f"{INSTEAD}:", width, 2, 2)
        for step in phase.instead:
            yield from _step(step, width)


def _step(step: SaidStep, width: int) -> Iterator[str]:
    mark = f"{step.label}. "
    yield from filled(f"{mark}{step.title}.", width, _TEXT - len(mark), _TEXT)
    if step.how:
        yield from filled(step.how, width, _TEXT, _TEXT)
    yield from filled(f"{sentence(step.takes)}.", width, _TEXT, _TEXT)
    if step.after:
        yield from filled(f"Result: {step.after}.", width, _TEXT, _TEXT + 2)


def _order(said: SaidPlan, width: int) -> Iterator[str]:
    if said.on_the_way:
        yield "Rollout order"
        for number, text in enumerate(said.order, 1):
            yield from filled(f"{number}. {text}.", width, _TEXT - len(f"{number}. "), _TEXT)
        yield from filled(said.on_the_way, width, 2, 2)


def _beside(said: SaidPlan, width: int) -> Iterator[str]:
    for text in (*said.notes, *said.offers):
        yield from filled(text, width, 0, 2)


def _minding(said: SaidPlan, width: int) -> Iterator[str]:
    if said.minding:
        yield MINDING
        yield from _listed(said.minding[:MINDING_MAX], width)
        if len(said.minding) > MINDING_MAX:
            yield f"  {len(said.minding) - MINDING_MAX} more: `--full` lists them"


def _before(said: SaidPlan, width: int) -> Iterator[str]:
    if said.ask:
        yield "Ask the vendor (no known document answers this)"
        yield from _listed(said.ask, width)
    if said.questions:
        yield "Check before you start" if said.phases else "To find out"
        for number, question in enumerate(said.questions):
            yield from filled(printable(f"- {question.text}"), width, 2, 4)
            if number < HOW_MAX and question.how and question.how.casefold() != ASK:
                yield from filled(printable(question.how), width, 4, 4)


def _listed(texts: Iterable[str], width: int) -> Iterator[str]:
    for text in texts:
        yield from filled(f"- {text}", width, 2, 4)


def _notes(said: SaidPlan, width: int) -> Iterator[str]:
    taken, shown = list(said.ordinary), list[str]()
    while taken and (not shown or len("; ".join((*shown, taken[0]))) < ORDINARY_LINES * width - _ROOM):
        shown.append(taken.pop(0))
    if shown:
        more = f"; and {len(taken)} more (`--full`)" if taken else ""
        yield from filled(f"{ASSUMPTIONS}: {'; '.join(shown)}{more}.", width, 0, 2)
    if said.phases:
        path = "" if said.on_the_way else ", `--path` for the rollout order"
        yield from filled(f"{ESTIMATES} Use `--full` for sources and reasons{path}.", width, 0, 2)


def _ordinary(said: SaidPlan, width: int) -> Iterator[str]:
    for step in (step for phase in said.phases for step in (*phase.steps, *phase.instead) if step.source):
        yield from filled(f"Sources for step {step.label}: {step.source}", width, 0, 2)
    if said.ordinary:
        yield ASSUMPTIONS
        yield from _listed(said.ordinary, width)
    if said.phases:
        yield ESTIMATES
