"""Renders the short answer: headline, stack, problems, the next step, what to confirm, what was unchecked and assumed, the reply."""

from collections.abc import Iterable, Iterator

from supportable.answer.answer import Answer, describe_unchecked
from supportable.answer.output import entries
from supportable.answer.output.follow_up import NO_FOLLOW_UP, FollowUp
from supportable.answer.output.headline import as_sentence
from supportable.answer.output.layout import entry_lines, heading_lines, indent_paragraphs, join_sections, problem_lines
from supportable.answer.output.next_step_words import describe_due, list_urgent_extensions
from supportable.answer.output.reply_entries import list_open_points, offer_shorter_question, reply_entries
from supportable.answer.output.reply_text import letter_lines, release_lines, reply_lines, verdict_rule_lines
from supportable.answer.output.rule_text import Paint, painter
from supportable.answer.output.stack_text import fits_in_columns, stack_lines
from supportable.answer.output.stack_words import describe_short_stack
from supportable.answer.status import VERDICT
from supportable.formatting.words import printable


def render(answer: Answer, name: str, as_of: str, width: int = 80, colour: bool = False, follow_up: FollowUp = NO_FOLLOW_UP) -> str:
    """Return the short answer; `colour` adds ANSI escapes to the headline, statuses and labels."""
    paint = painter(colour)
    notes = [note for note in answer.notes if note not in answer.remarks.side_notes]
    heading = [*heading_lines(answer, name, as_of, width, paint), *indent_paragraphs(notes, width)]
    body: list[Iterable[str]]
    if answer.demand:
        # The headline and its notes are the advice.
        body = [release_lines(answer, width, paint), letter_lines(answer, width)]
    elif answer.kind == VERDICT:
        heading += indent_paragraphs([entries.describe_expiry(answer), *entries.explain_limited_support(answer)], width)
        body = _verdict_sections(answer, width, paint, follow_up)
    else:
        body = [reply_lines(answer, width, paint), release_lines(answer, width, paint)]
        body.append(entry_lines([entries.unchecked_entry(answer), *offer_shorter_question(follow_up)], width, paint))
    return "\n".join(join_sections([heading, *body, indent_paragraphs([entries.describe_closing(answer)], width)])) + "\n"


def _verdict_sections(answer: Answer, width: int, paint: Paint, follow_up: FollowUp) -> list[Iterable[str]]:
    rows = [] if answer.in_headline.asked_date else describe_short_stack(answer)
    if not fits_in_columns(rows, width):
        rows = describe_short_stack(answer, merge=False)
    stack = stack_lines(rows, width, paint)
    rules = [] if answer.in_headline.asked_date else list(verdict_rule_lines(answer, width, paint))
    asked_rules, related_rules = (rules, []) if answer.asked_about or answer.only_rule else ([], rules)
    urgent = list(entry_lines(entries.urgent_entries(answer), width, paint))
    said = "" if urgent and not _is_now_about_the_problem(answer) else answer.in_headline.problem
    problems = problem_lines(answer, width, paint, said=said)
    others = entry_lines(_list_entries(answer, follow_up), width, paint)
    if entries.has_several_problems(answer):
        return [asked_rules, stack, urgent, problems, others, related_rules]
    return [asked_rules, stack, [*urgent, *problems, *others], related_rules]


def _is_now_about_the_problem(answer: Answer) -> bool:
    """Return whether the problem's fix can follow the entry "Now" directly, because both are about the same release.

    A fix for the hosts must not stand between two entries that are about Windows.
    """
    if entries.has_several_problems(answer):
        return False
    if not describe_due(answer):
        return True  # The fix replaces the extended release too.
    extended_fields = {extension.release_field for _, extension in list_urgent_extensions(answer)}
    # A rule on the hosts may read the guest's release too.
    problem_fields = {field for problem in answer.findings if not problem.is_end_of_hosts for field in problem.fields}
    return not extended_fields.isdisjoint(problem_fields)


def _list_entries(answer: Answer, follow_up: FollowUp) -> Iterator[entries.LabelledEntry]:
    yield from entries.gap_entries(answer)
    yield from entries.action_entries(answer, follow_up)
    yield entries.advice_entry(answer)
    yield from entries.question_entries(answer)
    yield entries.confirm_entry(answer)
    yield entries.unchecked_entry(answer)
    yield entries.installed_entry(answer)
    yield from entries.case_entries(answer)
    yield entries.assumed_entry(answer)
    yield from reply_entries(answer, list_open_points(answer), follow_up)


def one_line(answer: Answer, name: str) -> str:
    """Return the headline and its notes in one line."""
    notes = [note for note in answer.notes if note not in answer.remarks.side_notes]
    if answer.typed_words.not_checked:
        notes += describe_unchecked(answer.unchecked_items)
    text = " ".join((as_sentence(answer.headline), *notes)) if notes and not answer.demand else answer.headline
    return f"{printable(name)}: {printable(text)}\n"
