"""Lists the steps of a plan for the tool `plan`, whose reply to an AI assistant has little room.

Each step has a title (`do`) and a checklist of instructions (`how`). A checklist is given whole or not at all, so this module offers
the same steps in several degrees of detail, and the tool takes the first that fits.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from supportable.mcp.replies import TEXT_MAX, Reply
from supportable.plan.output.short_steps import shorten_steps
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.summary import PlanSummary


def list_choices_of_steps(summary: PlanSummary, *, full: bool) -> Iterator[list[Reply]]:
    """Yield the steps with less and less detail: the instructions that are due, only the warnings, and only the titles."""
    phases = summary.phases or summary.meanwhile
    steps = [step for phase in phases for step in phase.steps]
    if full:
        yield _list_steps(summary, {step.label: _describe_fully(step) for step in steps})
        return
    warnings = {step.label: {"warnings": step.checklist.warnings} for step in steps}
    due_instructions = {step.label: _join_lines(step) for step in shorten_steps(steps) if step.is_spelled_out}
    if all(len(how) <= TEXT_MAX for how in due_instructions.values()):
        yield _list_steps(summary, warnings | {label: {"how": how} for label, how in due_instructions.items()})
    yield _list_steps(summary, warnings)
    yield _list_steps(summary, {})


def _list_steps(summary: PlanSummary, details: Mapping[str, Reply]) -> list[Reply]:
    """Return the steps with their `details`, which are given by a step's label. Only the first step of a phase says `when`."""
    replies = []
    for phase in summary.phases or summary.meanwhile:
        for step in phase.steps:
            when = phase.title if step is phase.steps[0] else ""
            reply: Reply = {"when": when, "do": step.title, "impact": step.impact, "then": step.after}
            replies.append(reply | details.get(step.label, {}))
    return replies


def _describe_fully(step: StepSummary) -> Reply:
    return {"how": _join_lines(step), "way_back": step.way_back, "estimate": step.takes, "source": step.source}


def _join_lines(step: StepSummary) -> str:
    """Return the reason and the checklist, one instruction on a line. The way back and the result have their own keys."""
    return "\n".join(filter(None, (step.reason, *step._replace(way_back="", after="").label_lines())))
