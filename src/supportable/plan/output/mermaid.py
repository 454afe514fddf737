"""Renders a plan in detail as a Mermaid flowchart, from the current deployment through checks and changes to the result.

A check is drawn as a decision, with a branch for an unexpected value. Node ids are generated; text from evidence or documents appears
only in escaped labels.
"""

from collections.abc import Iterator, Sequence

from supportable.formatting.mermaid import COLOURS, mermaid_label
from supportable.formatting.words import day_in_words
from supportable.plan.output.details import DUTIES_HEADING, PlanDetails, RequirementLines, StepLines, build_details, worst_of
from supportable.plan.output.path_words import RolloutLines, StageLines, describe_rollout
from supportable.plan.output.summary import PhaseSummary, summary_of
from supportable.plan.output.words import describe_duty
from supportable.plan.schedule.planned import Planned
from supportable.plan.search.steps import StepKind


def render(planned: Planned) -> str:
    """Return the flowchart."""
    path = describe_rollout(planned.path) if planned.path is not None else None
    later_phases = summary_of(planned).phases[1:] if path is not None else ()
    lines = ["flowchart TD", *(f"    {line}" for line in _lines(build_details(planned), path, later_phases))]
    return "\n".join([*lines, *(f"    classDef {name} {style}" for name, style in COLOURS.items())]) + "\n"


def _lines(details: PlanDetails, path: RolloutLines | None, later_phases: Sequence[PhaseSummary]) -> Iterator[str]:
    now = [f"{levels.issuer}: {levels.now}" for levels in details.levels_by_issuer] or ["no document applies"]
    state = worst_of(levels.now_state for levels in details.levels_by_issuer)
    yield f"now[{mermaid_label([details.name, details.target, *now])}]:::{state}"
    if details.has_plan:
        yield from _chain(details, path, later_phases)
    else:
        previous_id = "now"
        for step in details.steps:
            yield f"step{step.number}{{{{{mermaid_label(_step(step))}}}}}"
            yield f"{previous_id} --> step{step.number}"
            previous_id = f"step{step.number}"
        yield f"answer([{mermaid_label([details.answer])}])"
        yield f"{previous_id} --> answer"
    yield from _conflict(details)


def _chain(details: PlanDetails, path: RolloutLines | None, later_phases: Sequence[PhaseSummary]) -> Iterator[str]:
    """Yield the steps in order; for a rollout, the checks and then the stages."""
    steps = [step for step in details.steps if path is None or step.kind is StepKind.CHECK]
    previous_id, arrow = "now", "-->"
    box_ids = [*(f"step{step.number}" for step in steps), "begin" if path is not None else "after"]
    for step, next_id in zip(steps, box_ids[1:], strict=True):
        name, is_check = f"step{step.number}", step.kind is StepKind.CHECK
        opening, closing = ("{{", "}}") if is_check else ("[", "]")
        yield f"{name}{opening}{mermaid_label(_step(step))}{closing}"
        yield f"{previous_id} {arrow} {name}"
        previous_id, arrow = name, "-->"
        if is_check:
            arrow = f"-->|{mermaid_label(['as expected'])}|"
            other = f"fix{step.number}" if step.fixable else "again"
            yield f"{name} -->|{mermaid_label(['otherwise'])}| {other}"
            if step.fixable:
                yield f"{other}[{mermaid_label([step.otherwise])}] --> {next_id}"
    if path is not None:
        yield f"begin[{mermaid_label(_describe_start(path))}]:::{path.start.state}"
        yield f"{previous_id} {arrow} begin"
        rollout, previous_id = _rollout(path, later_phases)
        yield from rollout
        arrow = "-->"
    after = [f"{levels.issuer}: {levels.after}" for levels in details.levels_by_issuer if levels.after_state != "silent"]
    after = after or ["no document applies"]
    end_notes = [path.until] if path is not None and path.until and not later_phases else []
    state = worst_of(levels.after_state for levels in details.levels_by_issuer)
    yield f"after([{mermaid_label([*after, *end_notes, f'total cost: {details.cost}'])}]):::{state}"
    yield f"{previous_id} {arrow} after"
    if any(step.kind is StepKind.CHECK and not step.fixable for step in steps):
        yield f"again([{mermaid_label(['plan again with the actual value'])}])"
    if details.duties:
        duties = [f"{describe_duty(duty.says, duty.issuer)} ({duty.clause})" for duty in details.duties]
        yield f"minding[{mermaid_label([DUTIES_HEADING, *duties])}]"
        yield "after -.- minding"
    for number, differences in enumerate(details.alternatives, 2):
        yield f"way{number}[{mermaid_label(['an alternative at the same cost', *differences])}]"
        yield f"now -.-> way{number} -.-> after"


def _rollout(path: RolloutLines, later_phases: Sequence[PhaseSummary]) -> tuple[list[str], str]:
    """Return the lines for the stages and the later phases, and the id of the last box."""
    lines = [line for stage in path.stages for line in _stage(stage)]
    due = {deadline.step: deadline.day for deadline in path.deadlines}
    previous_id = "begin"
    for number in (step.number for stage in path.stages for step in stage.steps):
        edge_label = f"|{mermaid_label(['by ' + day_in_words(due[number])])}|" if number in due else ""
        lines.append(f"{previous_id} -->{edge_label} walk{number}")
        previous_id = f"walk{number}"
    for phase in later_phases:
        name = f"later{phase.steps[0].number}"
        # The rollout ends where the later phases begin.
        until_then = [path.until] if path.until and phase is later_phases[0] else []
        work = [f"{step.title}. {step.consequences}" for step in phase.steps]
        lines += [f"{name}[{mermaid_label([*until_then, phase.title, *work])}]", f"{previous_id} --> {name}"]
        previous_id = name
    return lines, previous_id


def _describe_start(path: RolloutLines) -> Iterator[str]:
    yield from (text for text in (path.answer, *path.notes, path.unknown_facts_note) if text)
    yield from path.start_lines
    yield from (deadline.text for deadline in path.deadlines)
    yield from (f"{rule.clause}: {rule.quote or rule.says}; {broken_by}" for rule, broken_by in path.blocked)


def _stage(stage: StageLines) -> Iterator[str]:
    title = [f"stage {stage.number}: {stage.title}", *([stage.throughout] if stage.throughout else [])]
    yield f"subgraph stage{stage.number}[{mermaid_label(title)}]"
    for step in stage.steps:
        does = stage.does if step is stage.steps[0] else ()
        lines = [*does, f"step {step.number}: {step.title}", *step.beside, *step.status_lines]
        yield f"    walk{step.number}[{mermaid_label(lines)}]:::{step.after.state}"
    yield "end"


def _step(step: StepLines) -> Iterator[str]:
    yield f"step {step.number}: {step.title}"
    yield from (text for text in (step.must, step.costs) if text)
    yield from (f"required by {rule.clause}" for rule in step.required_by)


def _conflict(details: PlanDetails) -> Iterator[str]:
    if not details.core:
        return
    yield f"why[{mermaid_label([details.core_head])}]"
    yield f"{'after' if details.has_plan else 'answer'} -.- why"
    for number, blocker in enumerate(details.core, 1):
        yield f"core{number}[{mermaid_label([*_requirement(blocker.requirement), *blocker.facts])}]"
        yield f"why -.- core{number}"


def _requirement(requirement_lines: RequirementLines) -> Iterator[str]:
    yield f"{requirement_lines.clause} ({requirement_lines.issuer})" if requirement_lines.issuer else requirement_lines.clause
    yield f"“{requirement_lines.quote}”" if requirement_lines.quote else requirement_lines.says
