"""Says when the work of a plan is due, and why."""

from supportable.facts.deployment import Deployment
from supportable.facts.fact import USER_INPUT
from supportable.facts.field_names import NODE_FIELD_OF
from supportable.formatting.words import day_in_words, printable
from supportable.plan.schedule.advice import Advice
from supportable.plan.schedule.due_dates import Deadline
from supportable.plan.schedule.timetable import Phase
from supportable.upgrades.catching_up import CatchUp


def describe_deadline(deadline: Deadline) -> str:
    """Return a day with what happens on it."""
    return f"{day_in_words(deadline.day)}, when {printable(deadline.because)}"


def describe_finishing(catch_up: CatchUp, start: Deployment) -> str:
    """Say how far an upgrade has come, if the input says how many nodes have each release."""
    done_count, total = len(catch_up.done), len(start.nodes)
    field = next(iter(catch_up.change))
    sources = [source for node in start.nodes for source in node.fact(NODE_FIELD_OF.get(field, field)).sources]
    # If the input was a sentence, its releases were spread over the nodes, so the count is not reliable.
    is_from_typed_text = any(source.file == USER_INPUT for source in sources)
    if is_from_typed_text or done_count + len(catch_up.behind) != total:
        return "Finish the upgrade"
    return f"Finish the upgrade ({done_count} of {total} nodes {'is' if done_count == 1 else 'are'} done)"


def title_phase(phase: Phase, advice: Advice) -> str:
    """Return the heading of a phase; none if all work is due now."""
    phases = advice.phases or advice.meanwhile
    last_day = phase.at_latest.day if phase.at_latest else phase.ends or phase.by
    is_late = advice.short_time is not None and advice.short_time.deadline.day == last_day
    latest = f"at the latest by {describe_deadline(phase.at_latest)}" if phase.at_latest and not is_late else ""
    if phase.finishes is not None and phase is next(other for other in phases if other.finishes):
        # If the system has a problem today, the date is left out: it would read as permission to wait.
        return describe_finishing(phase.finishes, advice.start) + (f", {latest}" if latest and not advice.before.findings else "")
    if is_late:
        # The warning above the steps has the date, and says that it cannot be kept.
        return "Start now" if phase is phases[0] else "Directly afterwards"
    if phase.by is not None:
        return _title_later_work(phase.by, phase)
    if phase is not phases[0]:
        return f"Then, {latest}" if latest else "Directly afterwards"
    if latest:
        return f"Now, and {latest}"
    if advice.meanwhile:
        return "Now" if any(scheduled.step.is_wanted for scheduled in phase.steps) else "For the other problems, now"
    return "Now" if len(advice.phases) > 1 else ""


def _title_later_work(by: str, phase: Phase) -> str:
    because = printable(phase.because or "support ends")
    if phase.ends is not None:
        return f"By {day_in_words(by)}, when the next upgrade is due anyway ({because} on {day_in_words(phase.ends)})"
    return f"By {day_in_words(by)}, when {because}"
