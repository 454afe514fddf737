"""Looks up the ends of a program that has only dates, such as Tomcat. Each maintainer's dates take the form of a rule with rows.

"PHP 7.4" on RHEL 8 has the vendor's rule, which is not met, and Red Hat's, which is: `PHP 7.4: until 31 May 2029`.
"""

from collections.abc import Iterator

from supportable.answer.parts import Rule
from supportable.answer.programs.dated import find_cited_pack, make_end_rule
from supportable.formatting.words import day_in_words
from supportable.lookup.rule_catalogue import CatalogueEntry
from supportable.products.catalogue import Product, Release
from supportable.products.ends import Machine, find_support, list_cycles
from supportable.products.standings import EndOfSupport, ProgramSupport, Standing
from supportable.program_dates.records import NoDay
from supportable.search.entries import index_rules

_WITHOUT_DAY = {NoDay.OVER: "ended", NoDay.WITH_OS: "as long as the operating system", NoDay.NOT_ANNOUNCED: "no end is announced"}


def list_end_rules(program: Product | Release, machine: Machine, day: str) -> Iterator[tuple[Rule, bool | None]]:
    """Yield each rule, and whether a release meets it. A product, or a release that has no date, gets all rows and no verdict."""
    ends, is_certain = _list_ends(program, machine, day)
    by_rule: dict[Rule, list[tuple[str, EndOfSupport]]] = {}
    for name, end in ends:
        entry, _ = next(index_rules([make_end_rule(end).pack]))
        by_rule.setdefault(entry.rule, []).append((name, end))
    for rule, rows in by_rule.items():
        outcomes = {None if end.day is NoDay.WITH_OS else not end.is_over(day) for _, end in rows}
        met = outcomes.pop() if is_certain and len(outcomes) == 1 else None
        yield rule._replace(rows=tuple(_describe_row(name, end) for name, end in rows)), met


def find_end_rule(rule_id: str) -> CatalogueEntry | None:
    """Return the rule that stands for a program's dates, if an id is that of one."""
    try:
        pack = find_cited_pack(rule_id)
    except KeyError:
        return None
    entry, _ = next(index_rules([pack]))
    return CatalogueEntry(pack.clauses[0], pack, entry, topic_rules=(), fields=()) if entry.rule.clause == rule_id else None


def _list_ends(program: Product | Release, machine: Machine, day: str) -> tuple[list[tuple[str, EndOfSupport]], bool]:
    """Return the names of releases with their ends, and whether those settle if the program is in support."""
    if isinstance(program, Product):
        return _name_ends(list_cycles(program, day)), False
    support = find_support(program, machine, day)
    if support.end and support.standing is not Standing.WHOSE_BUILD:
        return _name_ends([support]), not support.standing.is_doubted
    # "PHP 8" has several cycles, and "Java 8" several builds.
    cycles = list_cycles(program.product, day, within=program) or list_cycles(program.product, day)
    return _name_ends(cycles), support.standing is Standing.WHOSE_BUILD


def _name_ends(supports: list[ProgramSupport]) -> list[tuple[str, EndOfSupport]]:
    return [(support.release, end) for support in supports for end in (support.end, support.other_end) if end]


def _describe_row(name: str, end: EndOfSupport) -> str:
    period = _WITHOUT_DAY[end.day] if isinstance(end.day, NoDay) else f"until {day_in_words(end.day)}"
    paid_period = f", with paid support until {day_in_words(end.extended)}" if end.extended else ""
    return f"{name}: {period}{paid_period}"
