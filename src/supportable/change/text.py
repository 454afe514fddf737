"""Renders a comparison as one screen of text."""

from collections.abc import Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.judgement import Judgement
from supportable.answer.output.entries import describe_closing
from supportable.answer.output.headline import as_sentence
from supportable.answer.output.layout import indent_paragraphs, problem_lines
from supportable.answer.output.rule_text import Paint, painter
from supportable.answer.output.stack_text import stack_lines
from supportable.answer.output.stack_words import describe_stack
from supportable.answer.problems.comparing import subtract_problems
from supportable.answer.status import OPEN
from supportable.change.parts import Comparison, Effect
from supportable.change.words import changes_in_words, effect_note, end_of_support, headline, instruction_sections, ruling_sections
from supportable.formatting.words import day_in_words, printable, wrap_lines

_COLOURS = {Effect.BETTER: "1;32", Effect.SAME: "1", Effect.WORSE: "1;31", Effect.UNKNOWN: "1;36"}


def render(comparison: Comparison, judgement: Judgement, width: int = 80, colour: bool = False) -> str:
    """Return the report; `judgement` is that of the changed system."""
    paint, before, after = painter(colour), comparison.before, comparison.after
    subject = f"{judgement.deployment.name} with {changes_in_words(comparison)}, on {day_in_words(judgement.as_of)}"
    lines = [paint(line, _COLOURS[comparison.effect]) for line in _wrap(headline(comparison), width, 0)]
    lines += _wrap(subject, width, 2)
    lines += _wrap(effect_note(comparison), width, 2)
    new = after._replace(findings=comparison.new_problems)
    # What is bought ahead is judged on a later day.
    details = after._replace(unchecked_items=(comparison.result.end.extended or after).unchecked_items).details
    instructions = []
    for title, reasons in instruction_sections(comparison):
        instructions += _list_section(printable(title), [reason.text or reason.document for reason in reasons], width)
    sections = (
        _state_lines("Before", before, (), width, paint),
        _state_lines("After", after, details, width, paint),
        _with_title("Newly failing", problem_lines(new, width, paint)),
        _list_section("To be supported afterwards, also", comparison.also_needed, width),
        _list_section("Fixed", [problem.text for problem in comparison.fixed], width),
        _list_section("Still failing", [problem.text for problem in subtract_problems(after.findings, comparison.new_problems)], width),
        _list_section("Not covered", after.not_covered, width),
        _list_section("Questions that decide it", [question.text for question in after.questions if after.status == OPEN], width),
        list(_rulings(comparison, width)),
        instructions,
        _wrap(end_of_support(comparison), width, 0),
        indent_paragraphs([describe_closing(after)], width),
    )
    lines += [line for section in sections if section for line in ("", *section)]
    return "\n".join(lines) + "\n"


def _state_lines(title: str, answer: Answer, details: Sequence[str], width: int, paint: Paint) -> list[str]:
    lines = _wrap(f"{title}: {as_sentence(answer.headline)}", width, 0)
    lines += stack_lines(describe_stack(answer), width, paint) if answer.stack else ()
    return lines + [line for detail in details for line in _wrap(detail, width, 2)]


def _rulings(comparison: Comparison, width: int) -> Iterator[str]:
    for title, reasons in ruling_sections(comparison):
        yield title
        for reason in reasons:
            yield from _wrap(f"{reason.text} ({reason.document})" if reason.document else reason.text, width, 2)
            yield from _wrap(f"Fix: {reason.fix}", width, 4) if reason.fix else ()


def _list_section(title: str, texts: Sequence[str], width: int) -> list[str]:
    return _with_title(title, [line for text in dict.fromkeys(texts) for line in _wrap(f"- {text}", width, 2)])


def _with_title(title: str, lines: list[str]) -> list[str]:
    return [f"{title}:", *lines] if lines else []


def _wrap(text: str, width: int, indent: int) -> list[str]:
    return wrap_lines(printable(text), width, indent, indent + 2)
