"""Renders the summary of a plan as a Mermaid flowchart: the answer, the steps by deadline, and the resulting status.

`mermaid.py` renders the detailed chart. Text from evidence or documents appears only in escaped labels.
"""

from collections.abc import Iterable, Iterator
from textwrap import wrap

from supportable.formatting.mermaid import COLOURS, mermaid_label
from supportable.formatting.status import FILLS, shown_status
from supportable.formatting.words import capitalised
from supportable.plan.output.summary import summary_of
from supportable.plan.schedule.planned import Planned

WIDTH = 60
"""Characters per line in a box; Mermaid 10 does not wrap text."""


def render(planned: Planned) -> str:
    """Return the flowchart."""
    lines = [*_lines(planned), *(f"classDef {name} {style}" for name, style in COLOURS.items())]
    return "\n    ".join(["flowchart TD", *lines]) + "\n"


def _lines(planned: Planned) -> Iterator[str]:
    summary, advice = summary_of(planned), planned.advice
    yield f"now[{_label([f'{summary.name}, {summary.day}', summary.headline])}]:::{FILLS[shown_status(advice.before)]}"
    previous_id = "now"
    for phase, scheduled_phase in zip(summary.phases, advice.phases, strict=True):
        for step in phase.steps:
            edge_label = f"|{_label([phase.title])}|" if phase.title and step is phase.steps[0] else ""
            yield f"step{step.number}[{_label([f'Step {step.number}: {step.title}', step.consequences])}]"
            yield f"{previous_id} -->{edge_label} step{step.number}"
            previous_id = f"step{step.number}"
        last = phase.steps[-1]
        yield f"then{last.number}([{_label([capitalised(last.after)])}]):::{FILLS[shown_status(scheduled_phase.after)]}"
        yield f"{previous_id} --> then{last.number}"
        previous_id = f"then{last.number}"
    questions = [*summary.ask, *(question.text for question in summary.questions)]
    for name, attached_to, texts in (
        ("order", "now", [*summary.order, summary.on_the_way]),
        ("offers", "now", [*summary.urgent, *summary.offers]),
        ("answer", previous_id, [summary.answer, *(text for obstacle in summary.obstacles for text in obstacle), *summary.notes]),
        ("asked", previous_id, ["To find out", *questions] if questions else []),
    ):
        if any(texts):
            yield f"{name}[{_label([text for text in texts if text])}]"
            yield f"{attached_to} -.- {name}"


def _label(texts: Iterable[str]) -> str:
    return mermaid_label([line for text in texts for line in wrap(text, WIDTH)])
