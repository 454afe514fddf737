"""Renders the summary of a plan as a Mermaid flowchart: the answer, the steps by deadline, and the resulting status.

`mermaid.py` renders the detailed chart. Text from evidence or documents appears only in escaped labels.
"""

from textwrap import wrap

from supportable.formatting.mermaid import Flowchart, mermaid_label
from supportable.formatting.status import FILLS, shown_status
from supportable.formatting.words import capitalised
from supportable.plan.output.summary import summary_of
from supportable.plan.schedule.planned import Planned

WIDTH = 60
"""Characters per line in a box; Mermaid 10 does not wrap text."""


def render(planned: Planned) -> str:
    """Return the flowchart."""
    summary, advice = summary_of(planned), planned.advice
    chart = Flowchart(f"[{_label(f'{summary.name}, {summary.day}', summary.headline)}]:::{FILLS[shown_status(advice.before)]}")
    for words, phase in zip(summary.phases, advice.phases, strict=True):
        if words.title:
            chart.label_next_arrow(_label(words.title))
        for step, scheduled in zip(words.steps, phase.steps, strict=True):
            unchecked = step.checklist.warnings if scheduled.program and scheduled.program.has_only_dates else ()
            chart.add_next(f"step{step.label}", f"[{_label(f'Step {step.label}: {step.title}', step.consequences, *unchecked)}]")
        last = words.steps[-1]
        chart.add_next(f"then{last.label}", f"([{_label(last.after and capitalised(last.after))}]):::{FILLS[shown_status(phase.after)]}")
    if summary.rollout:
        chart.add_remark("order", _label(*summary.rollout.stages, summary.rollout.remarks), beside="now")
    if offers := [*summary.urgent, *summary.offers]:
        chart.add_remark("offers", _label(*offers), beside="now")
    obstacles = [text for blocker in summary.obstacles for text in (blocker.text, blocker.why)]
    if summary.answer or obstacles or summary.notes:
        chart.add_remark("answer", _label(summary.answer, *obstacles, *summary.notes), beside=chart.last_id)
    if questions := [*summary.ask, *(question.text for question in summary.questions)]:
        chart.add_remark("asked", _label("To find out", *questions), beside=chart.last_id)
    return chart.render()


def _label(*texts: str | None) -> str:
    return mermaid_label([line for text in texts if text for line in wrap(text, WIDTH)])
