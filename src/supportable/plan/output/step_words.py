"""Puts the steps of a plan into words. It combines the title, impact, checklist, sources and result, which each have a module."""

from collections.abc import Iterator, Sequence
from typing import assert_never

from supportable.formatting.words import printable
from supportable.plan.model.estimates import describe_estimate
from supportable.plan.output.cutover import place_cutover_notes
from supportable.plan.output.impact import find_place, list_interruptions, write_heading
from supportable.plan.output.result_words import describe_result
from supportable.plan.output.step_fixes import StepFixes
from supportable.plan.output.step_instructions import StepInstructions
from supportable.plan.output.step_sources import ask_for_confirmation, cite_step, find_guide
from supportable.plan.output.step_summary import StepSummary
from supportable.plan.output.step_titles import Machines, write_title
from supportable.plan.output.words import join_sentences
from supportable.plan.schedule.due import due_day
from supportable.plan.schedule.minimums import find_minimums
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.scheduled_step import Goal, Interim, RequiredStop, ScheduledStep, Site
from supportable.policy.engine.fixes import Effects
from supportable.policy.tables.procedures import NoteKind
from supportable.upgrades.parts import PrerequisiteState


class StepWords:
    """Describes the steps of one plan. Each step is complete in itself."""

    def __init__(self, planned: Planned) -> None:
        deployment, advice = planned.plan.deployment, planned.advice
        self._planned = planned
        self._machines = Machines(len(deployment.nodes), is_counted=advice.start.node_list.complete, is_single=advice.is_single_machine)
        self._fixes = StepFixes([problem for problem in advice.before.findings if not problem.application], deployment.node_views())
        self._packs = [compiled for verdict in planned.plan.current_verdicts for compiled in verdict.packs]
        self._unchecked_targets = {step.program.new.name for step in advice.steps if step.program and step.program.has_only_dates}

    def title(self, scheduled: ScheduledStep, phase: Sequence[ScheduledStep]) -> str:
        return write_title(scheduled, phase, self._machines, self._fixes.find_title(scheduled))

    def describe_all(self, phase: Sequence[ScheduledStep], labels: Iterator[str], *, is_spelled_out: bool) -> tuple[StepSummary, ...]:
        """Describe steps that are due together, each with the next of the `labels`."""
        return tuple(self._describe(scheduled, phase, next(labels))._replace(is_spelled_out=is_spelled_out) for scheduled in phase)

    def _describe(self, scheduled: ScheduledStep, all_due: Sequence[ScheduledStep], label: str) -> StepSummary:
        result = scheduled.after.answer if scheduled.after and not _awaits_programs(scheduled, all_due) else None
        # A program is software beside the main application. Its step is no part of that one's procedure, and the other way round.
        phase = [scheduled] if scheduled.program else [other for other in all_due if not other.program]
        is_single_machine = scheduled.program.is_alone if scheduled.program else self._machines.is_single
        scheduled = place_cutover_notes(scheduled, phase)

        title, effects = self.title(scheduled, phase), self._fixes.find_effects(scheduled)
        place = find_place(scheduled, is_single_machine=is_single_machine)
        interruptions = list_interruptions(scheduled, phase, fix_effects=effects, is_single_machine=is_single_machine)

        instructions = StepInstructions(scheduled, phase, all_due, self._planned, self._fixes, is_single_machine)
        minimums = list(find_minimums(scheduled, phase, self._packs))
        confirmation = ask_for_confirmation(scheduled, phase, self._planned, has_instructions=instructions.has_work())
        checklist = instructions.gather(minimums, confirmation)
        unmet = [printable(note.sentence) for note in scheduled.prerequisites if note.state is PrerequisiteState.CONTRADICTED]

        reason, sources = _give_reason(scheduled), cite_step(scheduled, phase, minimums)
        advice, today = self._planned.advice, self._planned.basis.as_of
        day = next((due_day(other.due, today=today) for other in advice.work if other.steps is all_due), today)
        warnings = [f"Warning: {warning}" for warning in checklist.warnings]
        return StepSummary(
            label=label,
            title=title,
            heading=write_heading(title, place, interruptions),
            place=place,
            impact="; ".join(interruption.label for interruption in interruptions),
            reason=reason,
            checklist=checklist,
            how=join_sentences(reason, *warnings, *checklist.before, *checklist.do, *checklist.after),
            to_settle=tuple(filter(None, (confirmation, *unmet, *instructions.name_repository()))),
            way_back=_describe_way_back(scheduled),
            takes=self._estimate(scheduled, effects),
            shows_estimate=self._planned.basis.has_own_prices,
            after=describe_result(result, before=advice.before, unchecked=self._unchecked_targets, day=day) if result else None,
            conditions=printable(result.conditions_in_words) if result else None,
            source=sources.text,
            cited=sources.documents,
            documented=confirmation is None,
            guide=find_guide(scheduled),
        )

    def _estimate(self, scheduled: ScheduledStep, effects: Effects) -> str:
        # A new cluster has no users yet.
        may_interrupt = effects.needs_healthy_cluster and scheduled.site is not Site.NEW_CLUSTER
        if scheduled.site is Site.HOSTS:
            return describe_estimate(scheduled.price, per="host", may_interrupt=may_interrupt)
        if scheduled.per_node and not self._machines.is_single:
            return describe_estimate(scheduled.price, per="node", may_interrupt=may_interrupt)
        return describe_estimate(scheduled.price, may_interrupt=may_interrupt)


def _awaits_programs(scheduled: ScheduledStep, phase: Sequence[ScheduledStep]) -> bool:
    """Return whether programs still follow a new operating system. Their old packages are not on it, so the step has no result."""
    done = next(count for count, other in enumerate(phase, 1) if other is scheduled)
    is_new_system = any(other.upgrades_os for other in phase[:done])
    return is_new_system and any(other.program and other.program.has_only_dates for other in phase[done:])


def _give_reason(scheduled: ScheduledStep) -> str | None:
    """Say why a step is needed, unless a problem or the deadline says that."""
    reasons = list(scheduled.program.reasons) if scheduled.program else []
    match scheduled.purpose:
        case RequiredStop(path=path):
            reasons.append(path.why)  # "vSphere 8 is a stop on the way to 9."
        case Interim.OPTIONAL_UPDATE:
            reasons.append("The installed minor release no longer receives fixes.")
        case Goal() | Interim.STOP | Interim.DUE_UPDATE:
            pass
        case _:
            assert_never(scheduled.purpose)
    return printable(join_sentences(*reasons)) or None


def _describe_way_back(scheduled: ScheduledStep) -> str | None:
    """Say whether a change of release can be undone. A change in place always gets an answer, since silence could pass for a yes."""
    if from_packs := [note.says for note in scheduled.prerequisites if note.kind is NoteKind.WAY_BACK]:
        return printable(" ".join(from_packs))
    return "Ask the vendor." if scheduled.changes_release and scheduled.in_place else None
