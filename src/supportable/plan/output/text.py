"""Renders a plan as short text: the answer, the ordered steps, the resulting status, and what to check first.

`full.py` adds the reasons, prices, alternatives and the detailed rollout.
"""

from collections.abc import Iterable, Iterator

from supportable.answer.output.stack_text import stack_paragraph
from supportable.formatting.words import counted, printable, protect_code, wrap_lines
from supportable.plan.output.short_steps import shorten_steps
from supportable.plan.output.step_summary import Part, StepSummary
from supportable.plan.output.summary import ASK_VENDOR, ASSUMPTIONS, INSTEAD, OUTLINE, QUESTIONS, PlanSummary, summary_of
from supportable.plan.schedule.planned import Planned

DUTIES_MAX = HOW_MAX = 3

_TEXT_COLUMN = 5
_LABEL_WIDTH = 9
"""Columns for the label of a step's part."""


def render(planned: Planned, width: int = 80, whole: bool = False) -> str:
    """Return the report. `whole` adds all instructions, the ways back, all assumptions and sources, and drops the pointers to `--full`."""
    summary = summary_of(planned)
    steps_come_first = bool(summary.phases) and not whole
    start = wrap_lines(summary.start, width, 0, 2) if steps_come_first else stack_paragraph(summary.stack, width)
    outline = OUTLINE if summary.has_guides else ""
    # Without steps, the stack says what is known of each component.
    for_vendors = [text for text in summary.ask if whole or summary.phases or text not in summary.on_components]
    sections: list[Iterable[str]] = [
        [*_heading(summary, width), *start],
        wrap_each(summary.limits, width),
        _answer(summary, width),
        wrap_each(summary.urgent, width),
        () if whole else _duties(summary, width),
        _phases(summary, width, whole=whole),
        _order(summary, width),
        wrap_each((*summary.notes, *(summary.offers if whole else summary.near_offers)), width),
        [ASK_VENDOR, *wrap_list(for_vendors, width)] if for_vendors else (),
        _questions(summary, width),
        _sources_and_assumptions(summary, outline, width) if whole else _closing(summary, outline, width),
    ]
    return paragraphs(sections)


def paragraphs(sections: Iterable[Iterable[str]]) -> str:
    """Join the sections that have lines, with an empty line between them."""
    texts = ["\n".join(lines) for lines in sections]
    return "\n\n".join(filter(None, texts)) + "\n"


def _heading(summary: PlanSummary, width: int) -> Iterator[str]:
    room = width - len(summary.name) - len(summary.day)
    if room > 1:
        yield f"{summary.name}{' ' * room}{summary.day}"
    else:
        yield from wrap_lines(f"{summary.name}, {summary.day}", width, 0, 2)
    yield from wrap_lines(summary.headline, width, 0, 2)


def _answer(summary: PlanSummary, width: int) -> Iterator[str]:
    yield from wrap_lines(summary.answer, width)
    for choice in summary.choices:
        yield from wrap_lines(f"{choice.meaning}:", width, 2, 2)
        yield f"    {choice.command}"  # On one line, so that it can be copied.
    for blocker in summary.obstacles:
        yield from wrap_lines(f"- {blocker.text}", width, 2, 4)
        yield from wrap_lines(blocker.why, width, 4, 4)


def _phases(summary: PlanSummary, width: int, *, whole: bool) -> Iterator[str]:
    shown = {step.label: step for step in (summary.all_steps if whole else shorten_steps(summary.all_steps))}
    for number, phase in enumerate(summary.work):
        if number:
            yield ""
        yield from wrap_lines(phase.title, width, 0, 2)
        for step in phase.steps:
            yield from _step(shown[step.label], width)
        if phase.instead:
            yield from wrap_lines(f"{INSTEAD}:", width, 2, 2)
        for step in phase.instead:
            yield from _step(shown[step.label], width)


def _step(step: StepSummary, width: int) -> Iterator[str]:
    mark = f"{step.label}. "
    yield from wrap_lines(f"{mark}{step.introduction}", width, _TEXT_COLUMN - len(mark), _TEXT_COLUMN)
    for part in step.parts:
        yield from _part(part, width)


def _part(part: Part, width: int) -> Iterator[str]:
    """Yield the texts beside their label. A dash begins each item of a list, so that no wrapped line looks like one."""
    label, dash = str(part.name), "- " if part.name.is_list else ""
    indent = _TEXT_COLUMN + _LABEL_WIDTH + len(dash)
    for text in part.texts:
        first, *rest = wrap_lines(protect_code(text, (width - indent - 1) * 3 // 2), max(width, indent + 1), indent, indent)
        yield f"{'':{_TEXT_COLUMN}}{label:{_LABEL_WIDTH}}{dash}{first.lstrip()}"
        yield from rest
        label = ""


def _order(summary: PlanSummary, width: int) -> Iterator[str]:
    if summary.on_the_way:
        yield "Rollout order"
        for number, text in enumerate(summary.order, 1):
            yield from wrap_lines(f"{number}. {text}.", width, _TEXT_COLUMN - len(f"{number}. "), _TEXT_COLUMN)
        yield from wrap_lines(summary.on_the_way, width, 2, 2)


def wrap_each(texts: Iterable[str], width: int, indent: int = 0) -> Iterator[str]:
    """Yield the lines of some texts, each of which hangs by two columns. An empty text has none."""
    for text in texts:
        yield from wrap_lines(text, width, indent, indent + 2)


def _duties(summary: PlanSummary, width: int) -> Iterator[str]:
    yield from wrap_each(summary.duties[:DUTIES_MAX], width)
    if len(summary.duties) > DUTIES_MAX:
        yield f"`--full` lists {len(summary.duties) - DUTIES_MAX} more."


def _questions(summary: PlanSummary, width: int) -> Iterator[str]:
    if summary.questions:
        yield QUESTIONS
    for number, question in enumerate(summary.questions):
        yield from wrap_lines(printable(f"- {question.text}"), width, 2, 4)
        if number < HOW_MAX and question.how and question.has_method:
            yield from wrap_lines(printable(f"To find out: {question.how}"), width, 4, 4)


def wrap_list(texts: Iterable[str], width: int, indent: int = 2) -> Iterator[str]:
    """Yield the lines of a list with dashes."""
    return wrap_each((f"- {text}" for text in texts), width, indent)


def _closing(summary: PlanSummary, outline: str, width: int) -> Iterator[str]:
    assumptions = counted(len(summary.assumptions), "assumption") if summary.assumptions else ""
    more = ""
    if summary.phases:
        path = "" if summary.on_the_way else ", and `--path` the rollout order"
        more = f"`--full` adds the sources and {assumptions or 'reasons'}{path}."
    elif assumptions:
        more = f"This rests on {assumptions}: see `--full`."
    # One paragraph, so that a short plan fits on a screen.
    yield from wrap_lines(" ".join(filter(None, (outline, summary.dates_age, more))), width, 0, 2)


def _sources_and_assumptions(summary: PlanSummary, outline: str, width: int) -> Iterator[str]:
    yield from wrap_lines(outline, width, 0, 2)
    for step in (step for step in summary.all_steps if step.source):
        yield from wrap_lines(f"Sources for step {step.label}: {step.source}", width, 0, 2)
    if summary.assumptions:
        yield ASSUMPTIONS
        yield from wrap_list(summary.assumptions, width)
    yield from wrap_lines(summary.dates_age, width, 0, 2)
