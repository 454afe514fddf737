"""Lays out the parts that the short and the full text of an answer share: heading, entries and problems."""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.output.entries import LabelledEntry, WrapMode, deadline, more_in_full
from supportable.answer.output.problem_words import list_problems, problem_entries
from supportable.answer.output.rule_text import Paint
from supportable.answer.output.stack_text import COLOURS
from supportable.answer.status import ONE_SYSTEM, VERDICT
from supportable.formatting.words import Piece, day_in_words, printable, protect_code, split_code, wrap_lines

PROBLEMS_MAX = 4
_INDENT = 13
"""The indent of an entry's text, which leaves room for the longest label."""


def heading_lines(answer: Answer, name: str, as_of: str, width: int, paint: Paint) -> Iterator[str]:
    """Yield the name, group and date, then the headline and a near deadline in the colour of the group."""
    style = f"1;{COLOURS[answer.group.tone]}"
    # A reply about a rule, or about any system, calls for no action on the user's own.
    is_about_system = answer.kind == VERDICT and answer.about == ONE_SYSTEM and not answer.only_rule and not answer.demand
    group = f"  [{answer.group.label}]" if is_about_system and answer.has_badge else ""
    name, day = printable(name), day_in_words(as_of)
    room = width - len(name + group + day)
    if not answer.in_headline.asked_date:
        yield name + (group and paint(group, style)) + (" " * room if room > 1 else ", ") + day
    for text in (answer.headline, deadline(answer)):
        yield from (paint(line, style) for line in wrap_lines(printable(text), width, 0, 2))


def entry_lines(entries: Iterable[LabelledEntry], width: int, paint: Paint) -> Iterator[str]:
    """Yield each entry with its label in a column on the left."""
    for label, paragraphs, tone, form in entries:
        lines = [line for text in paragraphs for line in _break_into_lines(printable(text), form, width)]
        if lines and label:
            lines[0] = f"  {paint(label, f'1;{COLOURS[tone]}' if tone else '1')}{lines[0][2 + len(label) :]}"
        yield from lines


def _break_into_lines(text: str, form: WrapMode, width: int) -> list[str]:
    if form is WrapMode.COMMANDS:
        return [" " * _INDENT + text]
    if form is WrapMode.INSTRUCTIONS:
        return _break_instructions(text, width)
    # Prose gives code two thirds of its room.
    room = width - _INDENT if form is WrapMode.PROSE else (width - _INDENT - 1) * 3 // 2
    return wrap_lines(protect_code(text, room), width, _INDENT, _INDENT)


def _break_instructions(text: str, width: int) -> list[str]:
    lines = []
    for piece in _set_commands_apart(text, longest=(width - _INDENT) * 2 // 3):
        if piece.code:
            lines.append(f"{' ' * _INDENT}  {piece.text}")
        else:
            lines += wrap_lines(protect_code(piece.text, 2 * len(text)), width, _INDENT, _INDENT)
    return lines


def problem_lines(answer: Answer, width: int, paint: Paint, *, said: str = "") -> list[str]:
    """Return the worst problems, each with its fix and source.

    `said` is the rule of the problem that the headline gives. If that problem comes first, its text is not repeated.
    """
    problems = list_problems(answer._replace(findings=answer.shown_problems))
    entries_by_problem = [list(problem_entries(same_problems)) for same_problems in problems[:PROBLEMS_MAX]]
    if problems and any(problem.clause == said for problem in problems[0]):
        del entries_by_problem[0][0]
    sections = [entry_lines(entries, width, paint) for entries in entries_by_problem]
    return join_sections([*sections, indent_paragraphs([more_in_full(len(problems) - len(entries_by_problem), "problem")], width)])


def indent_paragraphs(paragraphs: Iterable[str], width: int) -> list[str]:
    """Return paragraphs without a label."""
    return [line for text in paragraphs for line in wrap_lines(protect_code(printable(text), width), width, 2, 4)]


def join_sections(sections: Sequence[Iterable[str]]) -> list[str]:
    """Return the sections that have lines, with an empty line between them."""
    lines: list[str] = []
    for section in sections:
        if body := list(section):
            lines += ["", *body]
    return lines[1:]


def _set_commands_apart(text: str, *, longest: int) -> list[Piece]:
    """Split a text at each command that is longer than `longest`, and at its alternatives. Other code stays in the prose.

    >>> [piece.text for piece in _set_commands_apart("On `a`, run `acme stop --all`, or `acme go`. Wait.", longest=10)]
    ['On `a`, run', 'acme stop --all', 'or', 'acme go', 'Wait.']
    """
    parts = split_code(text)
    command_indexes = _choose_commands(parts, longest)
    split: list[Piece] = []
    prose = ""
    for index, part in enumerate(parts):
        if index in command_indexes:
            split += [Piece(prose.strip(), code=False), part]
            prose = ""
        elif part.code:
            prose += f"`{part.text}`"
        else:
            # The end of the command's line stands for its punctuation.
            prose += part.text.lstrip(".,;:") if index - 1 in command_indexes else part.text
    return [piece for piece in (*split, Piece(prose.strip(), code=False)) if piece.text]


def _choose_commands(parts: Sequence[Piece], longest: int) -> set[int]:
    """Return the indexes of the long commands and their alternatives. A command in brackets stays in the prose."""
    alternatives: list[list[int]] = []
    open_brackets = 0
    for index, part in enumerate(parts):
        if not part.code:
            open_brackets += part.text.count("(") - part.text.count(")")
        elif open_brackets > 0 or " " not in part.text:
            continue
        elif alternatives and alternatives[-1][-1] == index - 2 and parts[index - 1].text in (" or ", ", or "):
            alternatives[-1].append(index)
        else:
            alternatives.append([index])
    long_groups = [indexes for indexes in alternatives if any(len(parts[index].text) > longest for index in indexes)]
    return {index for indexes in long_groups for index in indexes}
