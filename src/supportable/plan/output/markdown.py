"""Renders a plan as GitHub Markdown with check boxes, for a change request, an issue or a wiki.

All text is escaped, so that it cannot become markup.
"""

from collections.abc import Iterable, Iterator

from supportable.formatting.words import capitalised
from supportable.plan.output.details import DUTIES_HEADING, PlanDetails, RequirementLines, build_details
from supportable.plan.output.path_words import UNMET_HEADING, RolloutLines, describe_rollout
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.summary import ASK_VENDOR, INSTEAD, OUTLINE, QUESTIONS, PlanSummary, summary_of
from supportable.plan.output.words import describe_duty
from supportable.plan.schedule.planned import Planned
from supportable.report.markdown import code, prose, stack_table


def render(planned: Planned, *, full: bool = False) -> str:
    """Return the report with its one checklist. `full` adds the rules behind the steps, their costs and the alternatives."""
    details, summary = build_details(planned), summary_of(planned)
    reasons = [*_levels_by_issuer(details), "", *_outcome(details), "", *_steps(details)]
    sections: dict[str, Iterable[str]] = {
        "What to do": [*_phases(summary), *_bullets(summary.notes)],
        "What blocks a plan": _bullets(f"{blocker.text} {blocker.why}".strip() for blocker in summary.obstacles),
        "Rollout order": _order(summary),
        "Extended support": _bullets(summary.offers),
        ASK_VENDOR: _bullets(summary.ask),
        QUESTIONS: [f"- [ ] {prose(question.text)} {prose(question.how)}".rstrip() for question in summary.questions],
        "Assumptions": _bullets(summary.assumptions),
        DUTIES_HEADING: [f"- {prose(describe_duty(duty.says, duty.issuer))} ({code(duty.clause)})" for duty in details.duties],
        "Steps and the rules that require them": reasons if full else (),
        "Rollout, step by step": _rollout(describe_rollout(planned.path), summary.rollout_caution) if planned.path is not None else (),
        "Alternatives": _other_alternatives(details) if full else (),
        "Why there is no cheaper plan" if details.has_plan else "Why there is no plan": _conflict(details) if full else (),
        "Not read": [f"- {code(file)}: {prose(reason)}" for file, reason in details.unread],
    }
    lines = [f"# {prose(details.name)}", "", f"**{prose(summary.headline)}**", ""]
    lines += [*stack_table(summary.stack), f"{prose(capitalised(details.target))}."]
    for text in filter(None, (*summary.limits, summary.answer, *(choice.sentence for choice in summary.choices), *summary.urgent)):
        lines += ["", prose(text)]
    for title, section in sections.items():
        if body := list(section):
            lines += ["", f"## {title}", "", *body]
    if summary.dates_age:
        lines += ["", prose(summary.dates_age)]
    if full:
        lines += ["", f"{prose(capitalised(details.model))}."]
    return "\n".join(lines) + "\n"


def _bullets(texts: Iterable[str], indent: int = 0) -> list[str]:
    return [f"{' ' * indent}- {prose(text)}" for text in texts]


def _order(summary: PlanSummary) -> Iterator[str]:
    for number, text in enumerate(summary.order, 1):
        yield f"{number}. {prose(text)}"
    if summary.on_the_way:
        yield from ("", prose(summary.on_the_way))


def _outcome(details: PlanDetails) -> Iterator[str]:
    yield f"{prose(capitalised(details.answer))}."
    if details.unknown_facts_note:
        yield from ("", f"{prose(capitalised(details.unknown_facts_note))}.")


def _phases(summary: PlanSummary) -> Iterator[str]:
    if summary.has_guides:
        yield from (OUTLINE, "")
    for phase in summary.work:
        if phase.title:
            yield from (f"### {prose(phase.title)}", "")
        for step in phase.steps:
            yield from _checklist(f"{step.number}. [ ]", step)
        if phase.instead:
            yield from ("", f"{INSTEAD}:", "")
        for step in phase.instead:
            yield from _checklist(f"- [ ] {step.label}.", step)
        yield ""


def _checklist(mark: str, step: StepSummary) -> Iterator[str]:
    yield f"{mark} **{prose(step.heading)}** {prose(step.remarks)}".rstrip()
    for part in step.parts:
        if part.name.has_tasks:
            yield f"    - **{part.name}**"
            yield from (f"      - [ ] {prose(text)}" for text in part.texts)
        else:
            yield from (f"    - **{part.name}:** {prose(text)}" for text in part.texts)
    if step.source:
        yield f"    - Sources: {prose(step.source)}"


def _levels_by_issuer(details: PlanDetails) -> Iterator[str]:
    if not details.levels_by_issuer:
        yield "No document applies to this deployment."
        return
    yield "| Vendor | Before | After |" if details.has_plan else "| Vendor | Now |"
    yield "| --- | --- | --- |" if details.has_plan else "| --- | --- |"
    for levels in details.levels_by_issuer:
        cells = (levels.issuer, levels.now, levels.after) if details.has_plan else (levels.issuer, levels.now)
        yield "| " + " | ".join(prose(cell).replace("|", "\\|") for cell in cells) + " |"


def _steps(details: PlanDetails) -> Iterator[str]:
    for step in details.steps:
        yield f"{step.number}. **{prose(step.title)}**"
        yield from _bullets(step.remarks, 4)
        for rule in step.required_by:
            yield f"    - required by {_requirement(rule)}"
    if details.has_plan:
        yield from ("", f"Total cost: {prose(details.cost)}.")


def _rollout(path: RolloutLines, caution: str) -> Iterator[str]:
    if caution:
        yield from (prose(caution), "")
    deadlines = [deadline.text for deadline in path.deadlines]
    remarks = (path.answer, *path.notes, path.unknown_facts_note, "; ".join(path.start_lines), *deadlines, path.until)
    yield from _bullets(capitalised(text) for text in remarks if text)
    for stage in path.stages:
        yield from ("", f"### Stage {stage.number}: {prose(stage.title)}", "")
        yield from _bullets(text for text in (*stage.does, stage.throughout) if text)
        yield ""
        for step in stage.steps:
            yield f"{step.number}. {prose(step.title)}"
            yield from _bullets(step.beside, 4)
            if step.status_lines:
                yield from _bullets(["; ".join(step.status_lines)], 4)
    for rule, broken_by in path.blocked:
        yield f"- {_requirement(rule)}; {prose(broken_by)}"
    if path.clauses:
        yield from ("", f"### {UNMET_HEADING}", "")
    for clause in path.clauses:
        yield f"- {_requirement(clause)}"


def _other_alternatives(details: PlanDetails) -> Iterator[str]:
    if details.others:
        yield f"{prose(capitalised(details.others))}."
    if details.alternatives:
        yield ""
    for differences in details.alternatives:
        for position, text in enumerate(differences):
            yield f"{'  -' if position else '-'} {prose(text)}"


def _conflict(details: PlanDetails) -> Iterator[str]:
    if not details.core:
        return
    yield f"{prose(capitalised(details.core_reason))}:"
    yield ""
    for blocker in details.core:
        yield f"- {_requirement(blocker.requirement)}"
        yield from _bullets(blocker.facts, 2)


def _requirement(requirement_lines: RequirementLines) -> str:
    quotation = f"“{prose(requirement_lines.quote)}”" if requirement_lines.quote else prose(requirement_lines.says)
    return f"{code(requirement_lines.clause)}: {quotation}" + (f" — {prose(requirement_lines.place)}" if requirement_lines.place else "")
