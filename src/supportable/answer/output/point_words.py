"""Writes the headline of a decision that is about one point, such as an end date or a limit on nodes, or about systems that differ."""

from collections.abc import Iterator, Sequence

from supportable.answer.decision import Comparison, Decision, HeadlineSubject
from supportable.answer.groups import Group
from supportable.answer.headline_subjects import DirectAnswer, LifeCycle, ListedRelease, NodeLimit, Opposite, Pairings, WorstSystems
from supportable.answer.output.headline import (
    MORE_INFORMATION,
    Headline,
    add_warnings,
    as_sentence,
    describe_status,
    describe_verdict,
    list_conditions,
)
from supportable.answer.output.notes import list_notes
from supportable.answer.output.problem_order import order_problems
from supportable.answer.parts import InHeadline
from supportable.answer.status import NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED
from supportable.facts.field_names import OS_RELEASE
from supportable.formatting.status import label_of
from supportable.formatting.words import day_in_words, end_in_words, joined

PLAIN_NO = "No, that is "
"""The words before "not supported by"."""
_UNDECIDED = (OPEN, NOT_COVERED)
_OPPOSITES = {Opposite.WITHOUT: "Without it", Opposite.DIFFERENT: "Where they differ"}


def write_point_headline(decision: Decision) -> Headline:
    """Return the headline for the point of a decision."""
    return add_warnings(_describe_point(decision.headline_subject, decision), decision)


def say_yes_or_no(is_yes: bool | None) -> str:
    """Return the first word of a headline; nothing where no rule decides."""
    if is_yes is None:
        return ""
    return "Yes. " if is_yes else "No. "


def write_opening(direct_answer: DirectAnswer, on_day: str) -> str:
    """Return the words before a headline. `on_day` names the date that was asked about, if any."""
    opposite_prefix = f"{_OPPOSITES[direct_answer.opposite]}: " if direct_answer.opposite and not direct_answer.problems else ""
    return say_yes_or_no(direct_answer.is_yes) + on_day + opposite_prefix


def describe_requirement(direct_answer: DirectAnswer) -> str:
    """Return what happens to a system that lacks something required."""
    first = direct_answer.problems[0]
    alike = [problem for problem in direct_answer.problems if (problem.status, problem.basis) == (first.status, first.basis)]
    verdict = describe_verdict(alike)
    verb = "is " if first.status == NOT_SUPPORTED else ""
    return f"{_OPPOSITES[direct_answer.opposite or Opposite.WITHOUT]}, the system {verb}{verdict[0].lower()}{verdict[1:]}"


def describe_checked_system(direct_answer: DirectAnswer) -> str:
    """Say that the problems of such a reply are not those of the reader's system."""
    system = "whose parts differ" if direct_answer.opposite is Opposite.DIFFERENT else "without it"
    return f"This was checked on an example system {system}."


def _describe_point(point: HeadlineSubject | None, decision: Decision) -> Headline:
    match point:
        case None:
            return describe_status(decision)
        case LifeCycle():
            problem = decision.problems[0].clause if decision.problems else ""
            covered = InHeadline(life_cycle=True, asked_date=point.is_asked, problem=problem)
            return Headline(describe_end(point, decision.as_of), tuple(_describe_other_dates(point, decision)), covered=covered)
        case NodeLimit():
            if point.is_stated:
                return _introduce_status(f"Up to {point.nodes} nodes.", decision)
            return Headline(f"At least {point.nodes} nodes; no known document states the limit")
        case Pairings():
            return _describe_pairings(point)
        case Comparison():
            return _describe_comparison(point, decision)
        case WorstSystems():
            return _introduce_status(f"{joined(point.names)}:", decision)


def describe_end(life_cycle: LifeCycle, as_of: str) -> str:
    """Return the end of the first phase. The date stands early, so that it is in the first line."""
    if not life_cycle.phases:
        return f"No end of support is known for {life_cycle.release}"
    phase = life_cycle.phases[0]
    if phase.until is None:
        return f"{life_cycle.release} is in support, and no end date has been announced"
    if not phase.until:
        return f"Support for {life_cycle.release} has ended; the date is not known"
    day = end_in_words(phase.until, is_planned=phase.is_planned)
    if phase.until < as_of:
        return f"{phase.name[0].upper()}{phase.name[1:]} for {life_cycle.release} ended on {day}{life_cycle.condition}"
    if phase.is_paid:
        return f"{life_cycle.release} has fixes until {day}, with {phase.name}"
    state = "is in support" if phase.name == "support" else f"has {phase.name}"
    return f"{life_cycle.release} {state} until {day}{life_cycle.condition}"


def _describe_other_dates(life_cycle: LifeCycle, decision: Decision) -> Iterator[str]:
    """Yield the other phases, the next release and the source, unless a fix or a next step has them."""
    extension_names = {step.extension.name for step in decision.next_steps if step.extension}
    for phase in life_cycle.phases[1:]:
        if phase.name not in extension_names:
            day = phase.until or ""
            name = "regular support" if phase.name == "support" else phase.name
            name += " (paid)" if phase.is_paid else ""
            verb = "ended on" if day < decision.as_of else "until"
            end = f"{verb} {end_in_words(day, is_planned=phase.is_planned)}" if day else None
            without_day = "no end is announced" if phase.until is None else "ended"
            yield as_sentence(f"{name}: {end or without_day}")
    if life_cycle.part_of:
        yield f"{life_cycle.part_of} contains this release, and may itself end earlier."
    if life_cycle.successor and not decision.next_steps and not decision.problems:
        yield f"Next release to move to: {life_cycle.successor}."
    if life_cycle.source and not decision.ends and not decision.problems:
        yield f"Source: {life_cycle.source}"


def _introduce_status(opening: str, decision: Decision) -> Headline:
    headline = describe_status(decision)
    return headline._replace(text=f"{opening} {headline.text}")


def _describe_pairings(pairings: Pairings) -> Headline:
    if not pairings.listed:
        return Headline(f"No known document lists a release for {pairings.release}")
    if len(pairings.listed) > 1 and all(release.has_ended for release in pairings.listed):
        names = joined([_name_release(release._replace(has_ended=False)) for release in pairings.listed])
        names += " (their support has ended)"
    else:
        names = joined([_name_release(release) for release in pairings.listed])
    notes = [f"Listed: {row}." for row in pairings.rows]
    if pairings.ruled_out:
        label = "Not listed" if pairings.rows else "Not supported"
        notes.append(f"{label}: {joined(pairings.ruled_out)}.")
    return Headline(f"{pairings.release}: {names}", tuple(notes))


def _name_release(release: ListedRelease) -> str:
    remarks = []
    if release.editions:
        remarks.append(joined(release.editions, "or"))
    if release.has_ended:
        remarks.append("its support has ended")
    return f"{release.name} ({'; '.join(remarks)})" if remarks else release.name


def _describe_comparison(comparison: Comparison, decision: Decision) -> Headline:
    if comparison.field == OS_RELEASE:
        return Headline(f"It depends on the operating system: {_list_by_status(comparison, 'on')}")
    if comparison.field:
        return Headline(f"It depends on the product's release: {_list_by_status(comparison, 'for')}")
    by_name = dict(comparison.candidates)
    life_cycles = [candidate.headline_subject for candidate in by_name.values() if isinstance(candidate.headline_subject, LifeCycle)]
    if len(life_cycles) == len(by_name):
        text = ". ".join(describe_end(life_cycle, decision.as_of) for life_cycle in life_cycles)
        return Headline(text, covered=InHeadline(life_cycle=True, asked_date=True))
    if all(candidate.status in _UNDECIDED for candidate in by_name.values()):
        notes = tuple(_describe_candidate(name, candidate) for name, candidate in by_name.items())
        return Headline(f"{MORE_INFORMATION} for {joined(list(by_name))}", notes)
    statuses = _list_by_status(comparison, "with")
    if decision.status == OPEN:
        return Headline(f"It depends: {statuses}")
    return Headline(statuses[0].upper() + statuses[1:], more_conditions=list_conditions(decision))


def _describe_candidate(name: str, candidate: Decision) -> str:
    headline = write_point_headline(order_problems(candidate))
    return " ".join((as_sentence(f"With {name}: {headline.text}"), *list_notes(candidate, headline.notes)))


def _list_by_status(comparison: Comparison, preposition: str) -> str:
    names: dict[str, list[str]] = {}
    for name, candidate in comparison.candidates:
        label = "undecided" if candidate.status in _UNDECIDED else label_of(candidate.status, candidate.problems).lower()
        names.setdefault(label, []).append(name)
    return "; ".join(f"{label} {preposition} {joined(group)}" for label, group in names.items())


def describe_present_system(present: Decision, upgrade_first: Sequence[str], *, is_after_move: bool) -> str:
    """Describe the status of the system before a pending move, and which products must be upgraded first."""
    opening = "That is after the move. " if is_after_move else ""
    if present.needs_action:
        return f"{opening}What you run today has a problem: {order_problems(present).problems[0].text}"
    if present.status != SUPPORTED or (is_after_move and present.group is Group.UNKNOWN):
        return f"{opening}What you run today is undecided: ask about it on its own."
    advice = f"Upgrade {joined(upgrade_first)} first. " if upgrade_first else ""
    until = f" until {day_in_words(present.until)}" if present.until else ""
    return f"{opening}{advice}What you run today is supported{until}."
