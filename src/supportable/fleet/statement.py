"""The statement of a fleet: a row for each system and product, with its last day of support and the source of that date.

    Ended               app03  JBoss EAP 7   30 June 2025
    Ends within a year  db01   Db2 11.5      30 April 2027
    No end date         erp01  Acme ERP 11.2
    Not checked         web01  Tomcat 8.5    31 March 2024

It judges nothing. The *entries* are read from the answer (what `check` says of a system), mostly from its `stack` of products.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from supportable.answer.age import describe_dates_age, join_life_cycles
from supportable.answer.answer import Answer
from supportable.answer.caveats import EndKind
from supportable.answer.endings import list_system_ends
from supportable.answer.groups import SOON_DAYS, is_soon
from supportable.answer.output.stack_words import KEEP_UPDATING, describe_row_briefly, product_on_nodes
from supportable.answer.stack_row import Layer, PaidSupport, RowStatus, StackRow
from supportable.answer.status import NOT_SUPPORTED
from supportable.facts.item_names import is_placeholder_name
from supportable.formatting.numbers import many, number
from supportable.formatting.words import capitalised, day_in_words, joined
from supportable.report.system_rows import write_headline

YEAR_DAYS = 365
COUNTING_NOTE = (
    "The summary counts each system once, under its first end; a cluster is one system. The statement has a row for each of its products."
)

FindAccepted = Callable[[str, Answer], Mapping[str, str]]
"""Takes the name and the answer of a system, and returns its `ListedSystem.accepted`."""


class ListedSystem(NamedTuple):
    """A system with its answer. `labels` are the inventory's columns that are only passed on, apart from the owner."""

    name: str
    owner: str
    answer: Answer
    machines: Sequence[str] = ()
    labels: Sequence[str] = ()
    accepted: Mapping[str, str] = {}
    """Maps the text of each problem that somebody accepted as a risk in the console to the note on that."""
    unchecked: Sequence[StatementEntry] = ()
    """The entries of the programs that the answer says nothing about."""
    cores: Mapping[str, int | None] = {}
    """The cores of each of its machines, by its name or placeholder. `None` is unknown."""
    own_names: Mapping[str, str] = {}
    """The name of each machine, by the placeholder that it has in an answer that several systems share."""

    @property
    def members(self) -> Sequence[str]:
        """The names of its machines, unless it is one machine and has that name itself."""
        return () if list(self.machines) == [self.name] else self.machines

    @property
    def is_accepted(self) -> bool:
        """Whether it needs action, and all its problems were accepted."""
        return self.answer.needs_action and all(problem.is_accepted or problem.text in self.accepted for problem in self.answer.findings)

    @property
    def risk_notes(self) -> dict[str, str]:
        """`accepted`, and likewise the risks that the system's own input accepts, even if that has lapsed."""
        return {**{problem.text: problem.acceptance_text for problem in self.answer.findings if problem.acceptance}, **self.accepted}


class Section(StrEnum):
    """The parts of the statement, in order."""

    ENDED = "Ended"
    OTHER_PROBLEM = "Other problem"
    SOON = f"Ends within {SOON_DAYS} days"
    YEAR = "Ends within a year"
    LATER = "Ends later"
    UNDATED = "No end date"
    NOT_CHECKED = "Not checked"


FIRST_ENDS = {Section.ENDED: "has ended", Section.SOON: f"ends within {SOON_DAYS} days", Section.YEAR: "ends within a year"}
"""The sections that the summary counts, with their words."""


class StatementEntry(NamedTuple):
    """What the statement says of one product. `source` is an address, and `problem` the text by which its risk is accepted."""

    section: Section
    product: str
    day: str = ""
    note: str = ""
    source: str = ""
    problem: str = ""
    skipped_end: str | None = None
    """What the headline calls it, if it has ended and only the mapping keeps that from counting."""
    unnamed_nodes: tuple[str, ...] = ()
    """The placeholders of the nodes that have the product, unless all have it or `product` names them."""


class StatementRow(NamedTuple):
    """An entry of one system."""

    system: ListedSystem
    entry: StatementEntry

    @property
    def accepted(self) -> str:
        """The note on its accepted risk, if any."""
        return self.system.risk_notes.get(self.entry.problem, "")


def list_statement(systems: Iterable[ListedSystem]) -> list[StatementRow]:
    """Return all rows, by section and date. Without a date, the systems with one product stand together."""
    entries_by_answer: dict[int, list[StatementEntry]] = {}
    rows = []
    for system in systems:
        if id(system.answer) not in entries_by_answer:
            entries_by_answer[id(system.answer)] = list_entries(system.answer)
        rows += [StatementRow(system, _name_nodes(entry, system)) for entry in (*entries_by_answer[id(system.answer)], *system.unchecked)]
    section_order = {section: place for place, section in enumerate(Section)}
    return sorted(rows, key=lambda row: (section_order[row.entry.section], row.entry.day, row.entry.product.casefold(), row.system.name))


def _name_nodes(entry: StatementEntry, system: ListedSystem) -> StatementEntry:
    names = [system.own_names.get(node, "") for node in entry.unnamed_nodes]
    if not all(names):
        return entry._replace(note=f"On {number(len(names))} of its machines. {entry.note}".strip())
    return entry._replace(product=f"{entry.product} on {joined(names)}") if names else entry


def count_first_ends(answers: Iterable[tuple[Answer, int]]) -> Counter[Section]:
    """Count each system once, under the first end of any of its products. Each answer is given with its number of systems."""
    counts = Counter[Section]()
    for answer, systems in answers:
        counts[_find_first_end(answer)] += systems
    return counts


def _find_first_end(answer: Answer) -> Section:
    # To save time, a short report does not make the own rows of an unsupported system that has an ended release.
    if answer.status == NOT_SUPPORTED and all(row.program for row in answer.stack):
        return Section.ENDED
    sections = {entry.section for entry in list_entries(answer)}
    return next((section for section in FIRST_ENDS if section in sections), Section.LATER)


def count_listed(systems: Sequence[ListedSystem]) -> Counter[Section]:
    """Return `count_first_ends` for these systems."""
    answers = {id(system.answer): system.answer for system in systems}
    counts = Counter(id(system.answer) for system in systems)
    return count_first_ends((answers[key], count) for key, count in counts.items())


def describe_age_of_listed(systems: Sequence[ListedSystem]) -> str:
    """Return the sentence on the age of their end dates."""
    return describe_dates_age(join_life_cycles(system.answer.policy_data for system in systems))


def write_headline_of(systems: Sequence[ListedSystem], *, is_partial: bool = False) -> str:
    """Summarise the status of these systems in one sentence. With `is_partial`, a part of their inventory was left out."""
    accepted = sum(system.is_accepted for system in systems)
    undated = sum(system.answer.certainty.is_unknown_only_for_software for system in systems)
    groups = Counter(system.answer.group for system in systems)
    ended = name_skipped_ends(entry for system in systems for entry in system.unchecked)
    return write_headline(groups, accepted=accepted, is_partial=is_partial, undated=undated, skipped_ends=ended)


def name_skipped_ends(entries: Iterable[StatementEntry]) -> tuple[str, ...]:
    """Return the ended programs that a mapping skips."""
    return tuple(sorted({entry.skipped_end for entry in entries if entry.skipped_end}))


def describe_first_ends(counts: Mapping[Section, int]) -> list[str]:
    """Return a sentence on the systems whose support has ended or ends within a year, if there are any.

    >>> describe_first_ends({Section.ENDED: 3, Section.YEAR: 1})
    ['Support for a product has ended on 3 systems, and ends within a year on 1 more.']
    """
    parts: list[str] = []
    for section, phrase in FIRST_ENDS.items():
        if count := counts.get(section):
            parts.append(f"{phrase} on {number(count)} more" if parts else f"{phrase} on {many(count)}")
    if len(parts) > 1:
        parts[-1] = f"and {parts[-1]}"
    return [f"Support for a product {', '.join(parts)}."] if parts else []


def list_entries(answer: Answer) -> list[StatementEntry]:
    """Return an entry for each product, and for each problem, waiver and deadline that no product's entry shows already."""
    rows = [row for row in answer.stack if not _repeats_dates(row, answer.stack)]
    # A host that runs nothing else keeps the row of its hypervisor.
    rows = [row for row in rows if not _is_bare_platform(row)] or rows
    # Systems that share an answer have no names in it.
    entries = [make_entry(row, answer)._replace(unnamed_nodes=tuple(filter(is_placeholder_name, row.nodes or ()))) for row in rows]
    shown_problems = {entry.problem for entry in entries}
    for problem in answer.shown_problems:
        if problem.text not in shown_problems:
            shown_problems.add(problem.text)
            note = f"{problem.text.removesuffix('.')}, unless {problem.unless}." if problem.unless else problem.text
            product = next((row.product for row in answer.stack if problem.clause in row.clauses), "")
            entries.append(StatementEntry(Section.OTHER_PROBLEM, product, problem.last_day, note, problem.address, problem.text))
    for check in answer.fine:
        if check.by_waiver and not any(check.clause in row.clauses for row in answer.stack):
            entries.append(StatementEntry(Section.OTHER_PROBLEM, "", note=check.text))
    for end in list_system_ends(answer):
        section = _choose_section(end.day, answer.as_of)
        # A minor release ends every few months. That is routine until it is near.
        is_routine = end.kind is EndKind.STREAM and not is_soon(end.day, answer.as_of, end.soon_days)
        if section is not Section.LATER and not is_routine:
            entries.append(StatementEntry(section, end.product, end.day, f"{capitalised(end.text)}.", end.address))
    return entries or [StatementEntry(Section.UNDATED, "", note="No product is known.")]


def _repeats_dates(row: StackRow, stack: Sequence[StackRow]) -> bool:
    """Whether a row is cluster software that has the dates of the product that it comes with, such as Failover Clustering."""
    if row.layer is not Layer.CLUSTER or not row.dates_page:
        return False
    others = [other for other in stack if other.layer is not Layer.CLUSTER]
    return any((other.ended, other.dates_page) == (row.ended, row.dates_page) for other in others)


def _is_bare_platform(row: StackRow) -> bool:
    """Whether a row only says where a machine runs, as `VMware` or `KVM` without a version does."""
    return row.layer is Layer.PLATFORM and not (row.next_end or row.has_ended or any(map(str.isdigit, row.product)))


def _choose_section(day: str, as_of: str) -> Section:
    if is_soon(day, as_of):
        return Section.SOON
    return Section.YEAR if is_soon(day, as_of, YEAR_DAYS) else Section.LATER


def make_entry(row: StackRow, answer: Answer) -> StatementEntry:
    """Return the entry of one of the answer's products."""
    product = product_on_nodes(row)
    # The waivers and the extended support that lift its end. A purchase is described below, and only in the row of its release.
    paid_clauses = {clause for other in answer.stack if other.paid for clause in other.clauses}
    checks = [check for check in answer.other_checks if check.by_waiver or check.clause not in paid_clauses]
    notes = [check.text for check in checks if check.clause in row.clauses]
    if row.paid:
        notes += _describe_purchase(row.paid, answer.as_of)
    if row.has_ended:
        problems = [problem for problem in answer.shown_problems if problem.clause in row.clauses]
        problem = next((problem for problem in problems if (problem.last_day, problem.address) == (row.ended, row.dates_page)), None)
        if row.status is RowStatus.LIMITED:
            notes.append(_describe_status(row, answer))
        elif problem and problem.unless:
            notes.append(f"Unless {problem.unless}.")
        if problem and problem.other_package:
            notes.append(f"Unless it is {problem.other_package}.")
        day = max(row.ended, row.paid.last_day) if row.paid and row.paid.has_lapsed else row.ended
        return StatementEntry(Section.ENDED, product, day, " ".join(notes), row.dates_page, problem.text if problem else "")
    if row.next_end:
        if row.needs_updates:
            notes.append(f"Only {KEEP_UPDATING}.")
        return StatementEntry(_choose_section(row.next_end, answer.as_of), product, row.next_end, " ".join(notes), row.dates_page)
    return StatementEntry(Section.UNDATED, product, note=" ".join([_describe_undated(row, answer), *notes]), source=row.dates_page)


def _describe_purchase(paid: PaidSupport, as_of: str) -> Iterator[str]:
    """Yield who is paid and for how long, and when the support without that ends."""
    if paid.has_lapsed:
        yield f"Your {paid.name} ended on {day_in_words(paid.until)}."
    elif not paid.until:
        limit = f", at most until {day_in_words(paid.offered_until)}" if paid.offered_until else ""
        yield f"Paid: {paid.offer}{limit}; the contract's last day is not stated."
    elif paid.last_day < paid.until:
        yield f"Paid: {paid.offer} until {day_in_words(paid.until)}, but the vendor ends it on {day_in_words(paid.last_day)}."
    else:
        yield f"Paid: {paid.provider or paid.offer}."
    if paid.regular_end:
        support = "The vendor's support" if paid.provider else "Regular support"
        yield f"{support} {'ended' if paid.regular_end < as_of else 'ends'} on {day_in_words(paid.regular_end)}."


def _describe_undated(row: StackRow, answer: Answer) -> str:
    if row.status is RowStatus.SUPPORTED and not row.lacks_version:
        return "Supported; no end is known."
    if row.has_open_name:
        return "May have ended: that depends on whose package it is, or on its exact release."
    return _describe_status(row, answer)


def _describe_status(row: StackRow, answer: Answer) -> str:
    return f"{capitalised(describe_row_briefly(row, answer).status)}."
