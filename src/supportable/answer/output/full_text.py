"""Lays out the long answer as text. `sections.py` decides what it says."""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.answer import Answer
from supportable.answer.output import sections
from supportable.answer.output.entries import LabelledEntry, describe_expiry
from supportable.answer.output.follow_up import NO_FOLLOW_UP, FollowUp
from supportable.answer.output.layout import entry_lines, heading_lines, indent_paragraphs, join_sections
from supportable.answer.output.problem_words import problem_entries
from supportable.answer.output.reply_text import describe_follow_up, letter_lines, release_lines
from supportable.answer.output.rule_text import Paint, procedure_lines, rule_lines
from supportable.answer.output.servers import ServerTable
from supportable.answer.output.stack_text import stack_lines
from supportable.answer.problem import Problem
from supportable.answer.status import PROCESS, VERDICT
from supportable.formatting.words import printable, protect_code, wrap_lines


def full_lines(
    answer: Answer, name: str, as_of: str, width: int, paint: Paint, servers: ServerTable | None = None, follow_up: FollowUp = NO_FOLLOW_UP
) -> list[str]:
    """Return the headline, the stack and every section of the answer."""
    notes = [*answer.notes, describe_expiry(answer)]
    heading = [*heading_lines(answer, name, as_of, width, paint), *indent_paragraphs(notes, width)]
    blocks: list[Iterable[str]] = [heading]
    if answer.kind == VERDICT:
        rows = list(sections.describe_checked_rows(answer).values())
        blocks.append(stack_lines(rows, width, paint))
    elif not answer.passages and not answer.demand:
        blocks.append(indent_paragraphs([describe_follow_up(answer, ())], width))
    for section in sections.build_sections(answer, servers, follow_up=follow_up):
        body = _lay_out(section, answer, width, paint)
        blocks.append(add_title(section.title, body, width, paint))
    if answer.kind != VERDICT:
        blocks += [release_lines(answer, width, paint), letter_lines(answer, width)]
    return join_sections(blocks)


def add_title(title: str, body: Iterable[str], width: int, paint: Paint) -> list[str]:
    """Return some lines below their title; nothing if there are none."""
    lines = list(body)
    heading = [paint(line, "1") for line in wrap_lines(title, width)]
    return [*heading, *lines] if lines else []


def lay_out_list(section: sections.ListSection, width: int) -> Iterator[str]:
    """Yield the items of a list, then its remarks."""
    for number, item in enumerate(section.items, 1):
        marker = f"{number}." if section.numbered else "-"
        yield from lay_out_item(item, width, marker)
    yield from indent_paragraphs(section.remarks, width)


def lay_out_item(item: sections.ListItem, width: int, marker: str = "-") -> Iterator[str]:
    """Yield an item after its marker, and its detail below it."""
    indent = len(f"  {marker} ")
    text, detail = (protect_code(printable(part), width - indent) for part in item)
    for number, line in enumerate(wrap_lines(text, width, indent, indent)):
        yield line if number else f"  {marker} {line[indent:]}"
    yield from wrap_lines(detail, width, indent, indent)


def _lay_out(section: sections.Section, answer: Answer, width: int, paint: Paint) -> Iterable[str]:
    match section:
        case sections.ListSection():
            return lay_out_list(section, width)
        case sections.ProblemSection():
            return join_sections([_lay_out_problem(same_problems, width, paint) for same_problems in section.items])
        case sections.RuleSection():
            return _lay_out_rules(section, answer, width, paint)
        case sections.EntrySection():
            return entry_lines(section.items, width, paint)
        case sections.DatesSection():
            return indent_paragraphs([" ".join(section.items)], width)
        case sections.ServerSection():
            return _lay_out_servers(section, width)


def _lay_out_problem(same_problems: Sequence[Problem], width: int, paint: Paint) -> Iterator[str]:
    # A waiver and `explain` need the id.
    rules = LabelledEntry("Rule", list(dict.fromkeys(problem.clause for problem in same_problems)))
    return entry_lines([*problem_entries(same_problems, full=True), rules], width, paint)


def _lay_out_rules(section: sections.RuleSection, answer: Answer, width: int, paint: Paint) -> Iterator[str]:
    rules = dict(enumerate(section.items, 1))
    if answer.kind == PROCESS:
        yield from procedure_lines(rules, width)
    else:
        numbered = answer.kind != VERDICT or len(rules) > 1
        yield from rule_lines(rules, width, paint, numbered=numbered, ids=True)
    if answer.kind != VERDICT:
        yield ""
        yield from indent_paragraphs([describe_follow_up(answer, rules)], width)


def _lay_out_servers(section: sections.ServerSection, width: int) -> Iterator[str]:
    """Yield one item for all servers that are alike: a terminal has no room for the table."""
    names_by_facts: dict[str, list[str]] = {}
    for name, values in section.items:
        cells = zip(section.headings, values, strict=True)
        facts = "; ".join(f"{heading}: {value}" for heading, value in cells)
        names_by_facts.setdefault(facts, []).append(name)
    for facts, names in names_by_facts.items():
        yield from lay_out_item(sections.ListItem(", ".join(names), facts), width)
