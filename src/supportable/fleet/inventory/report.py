"""Collects what went wrong or was left out while an inventory was read: skipped rows, unrecognised values and conflicts.

The readers call the methods of one `InventoryTally`: `tally.count_unknown("OS", "Zorbix 4", 3)` records an unrecognised text in three rows.
After the last batch, `make_report` gives the `InventoryReport`. Its size is bounded; only `InventoryTally.marks_by_key` and the positions
of faulty rows grow with the inventory.

A deployment, or system, is one cluster or single machine, and its key is its name. The mapping is the user's file that says what each
column means. `|doubts` is a column of the converted inventory, whose entries (marks) say what is disputed or assumed about a system.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from itertools import chain
from pathlib import Path
from typing import Any, NamedTuple

from supportable.errors import Place
from supportable.facts.fact import Source
from supportable.facts.terms import Term
from supportable.files.yaml_text import key_text
from supportable.fleet.advised import AdvisedNote
from supportable.fleet.answered import StatedTerm, rank_counts
from supportable.fleet.inventory.waivers import FleetWaivers
from supportable.fleet.left_out import LeftOut
from supportable.fleet.rows.normal_form import CONFIGURED_MARK, INFERRED_MARK, INSTANCE_FIELDS, assumption_in, has_instances
from supportable.fleet.rows.unchecked import Reason, UncheckedProgram
from supportable.formatting.numbers import many, number
from supportable.formatting.words import joined, shortened
from supportable.redaction.text import redact_with_accounts

EXAMPLES_AT_MOST = 1000
DIFFERENT_AT_MOST = 100_000
SHOWN_AT_MOST = 200
NOT_SHOWN = "[not shown]"
_ASSUMPTIONS_SHOWN = 4
_OTHERS_SHOWN = 3
UNGROUPED, PARTLY_UNGROUPED, BY_INSTANCE = "ungrouped", "partly-ungrouped", "by-instance"
GROUPING_NOTES = {
    UNGROUPED: "each machine is checked on its own, because no column identifies its cluster",
    PARTLY_UNGROUPED: "machines without a cluster name are checked on their own",
    BY_INSTANCE: "each instance is checked separately",
}
"""The note shown for each case in which a deployment is not a whole cluster."""


class SkippedRow(NamedTuple):
    """A skipped row or malformed line, with its location and the reason."""

    place: Place
    reason: str


class UnknownName(NamedTuple):
    """An unrecognised text, with its column and row count."""

    column: str
    text: str
    rows: int


class DuplicateKey(NamedTuple):
    """A key shared by several deployment rows, or a node (`item`) that appears in several rows."""

    key: str
    rows: int
    item: str | None = None


class Joining(NamedTuple):
    """How files were joined: the number of systems that they share, each file's hosts that no other has, and the conflicts by key."""

    systems: int
    only_in: Mapping[str, list[str]]
    ambiguous: list[str]
    conflicts: Mapping[str, list[str]]

    def describe(self) -> Iterator[str]:
        lists = {f"Hosts only in {file}": hosts for file, hosts in self.only_in.items()} | {"Not joined": self.ambiguous}
        lists["Conflicts, of which the worse counts"] = [f"{key} on the {texts[0]}" for key, texts in self.conflicts.items()]
        yield f"Joined {many(self.systems)} by name."
        for title, names in lists.items():
            if names:
                yield f"{title}: {number(len(names))} ({joined(shortened(names, _OTHERS_SHOWN))})."


class InventoryReport(NamedTuple):
    """The outcome of reading an inventory. Lists are truncated at `EXAMPLES_AT_MOST`; the counts are exact."""

    rows: int
    deployments: int
    rows_set_aside: int
    set_aside: tuple[SkippedRow, ...]
    reasons: tuple[tuple[str, int], ...]
    unknown_names: tuple[UnknownName, ...]
    unknown_cells: int
    """The number of cells with unrecognised text; each is an unknown fact."""
    names_not_listed: int
    """Cells with unknown texts beyond the first `DIFFERENT_AT_MOST` different ones."""
    duplicates: int
    """The number of keys, and nodes within a deployment, that appear in several rows."""
    duplicate_keys: tuple[DuplicateKey, ...]
    disagreements: tuple[tuple[str, int], ...]
    """For each field, the number of deployments or nodes whose rows or columns disagree on it."""
    lists_in_doubt: int
    """The number of deployments whose node list is not treated as complete, because a skipped row could be one of its nodes."""
    columns_not_mapped: tuple[str, ...]
    files_ignored: tuple[str, ...]
    notes: tuple[str, ...] = ()
    """Remarks on how the files were read, such as the encoding, the sheet or the position of the header."""
    without_release: int = 0
    """The number of deployments with neither an operating system nor an application release."""
    likely_column: str | None = None
    """If no release was found at all, the column that appears to contain releases."""
    grouping: frozenset[str] = frozenset()
    """The keys of `GROUPING_NOTES` that apply; empty if every deployment is a cluster."""
    proposal: tuple[str, ...] = ()
    """If no mapping was given: how the columns were read, and how to save and correct that."""
    configured_only: int = 0
    """The number of deployments with an operating system that is known only from a virtual machine's settings."""
    omissions: tuple[str, ...] = ()
    """Sentences about what the inventory states but no answer uses."""
    assumptions: tuple[str, ...] = ()
    """Sentences about what was assumed or inferred in reading it."""
    left_out: tuple[LeftOut, ...] = ()
    """The parts that were not checked, without those that the user left out by naming another. Their texts are among the `omissions`."""
    unapplied_terms: tuple[StatedTerm, ...] = ()
    """The purchases, accepted risks and waivers that changed nothing. Most are added once the answers are known."""
    joining: Joining | None = None


class InventoryTally:
    """The running counts while an inventory is read."""

    def __init__(self, columns_not_mapped: Iterable[str] = (), files_ignored: Iterable[str] = ()) -> None:
        self.show: Callable[[str, str], str] = lambda _text, _cell: NOT_SHOWN
        """Returns what may be shown of a text in a cell. Nothing may, until the mapping is known (`formats/noted_secrets.py`)."""
        self.rows = 0
        self.deployments = 0
        self.without_release = 0
        self.likely_column: str | None = None
        self.sheets_read: dict[Path, tuple[str, str]] = {}
        """For each workbook, its main sheet and the one that is joined to it."""
        self.unread_parts: list[str] = []
        """Sentences about the sheets and columns with releases that the mapping does not read."""
        self.left_out: list[LeftOut] = []
        self.waivers: FleetWaivers | None = None
        self.empty_cluster_note = ""
        """A sentence on how empty cells in the cluster column were read."""
        self.first_mention_by_column: dict[str, str] = {}
        """For each column in which the search found releases that gave no fact, the first one."""
        self.nameless_versions: dict[str, str] = {}
        """The columns with versions of an unnamed product, each with the name table that would read them."""
        self.ignored_columns: list[str] = []
        self.unread_software: set[str] = set()
        """The columns in which a cell has a list of software that was not read as one."""
        self.release_sets: set[str] = set()
        """The entries of `|doubts` for cells that name several releases by their numbers."""
        self.in_house: Counter[str] = Counter()
        """The rows with each program that is marked as in-house."""
        self.proposal: tuple[str, ...] = ()
        self.secrets: tuple[str, ...] = ()
        """Sentences about the columns of secrets."""
        self.skipped_rows: list[SkippedRow] = []
        self.malformed: list[Place] = []
        """The skipped lines, and files of one host, that may describe a system."""
        self.unusable: dict[Place, list[int]] = {}
        """For each file or table, the indices of the rows that were read, but lack a key or have a malformed list."""
        self.rejected_lines: dict[Place, dict[int, bool]] = {}
        """For each CSV file, the lines that do not fit its header, and whether each was read nonetheless."""
        self.skipped_by_reason: Counter[str] = Counter()
        self.notes: dict[str, None] = {}
        self.grouping: set[str] = set()
        self.has_lost_rows = False
        """Whether any skipped row could have been a node."""
        self.unknown_texts: Counter[tuple[str, str]] = Counter()
        self.cell_of_unknown: dict[tuple[str, str], str] = {}
        self.hidden_cell_places: Mapping[tuple[str, str], str] = {}
        """For each column and cell that is not shown, its first position, such as `line 4`."""
        self.names_not_listed = 0
        self.unknown_cells = 0
        self._cell_has_unknown = False
        self.partly_read: Counter[str] = Counter()
        """For each column, the number of unrecognised cells that still gave a fact."""
        self.unchecked: Counter[tuple[str, str]] = Counter()
        """By column and text, the rows that name a release which is not used."""
        self.unchecked_by_key: dict[str, frozenset[UncheckedProgram]] = {}
        self.bare_nodes_by_key: dict[str, list[str]] = {}  # Those whose rows name neither an application nor a purchase.
        self.terms_by_key: dict[str, dict[Term, Source]] = {}
        """For each key, its purchases and accepted risks, each with its first line."""
        self.undated_by_key: dict[str, Counter[str]] = {}
        """For each key and machine, the number of a scanner's programs without dates."""
        self.unchecked_programs: Counter[UncheckedProgram] = Counter()
        """The number of systems with each program that is not checked. `doubts.py` counts them, for normalised files too."""
        self.installed_programs: dict[str, dict[str, bool]] = {}
        self.unmatched: Counter[tuple[str, str, str]] = Counter()
        """By sheet, column and text, the rows for which a joined sheet has no value."""
        self.duplicates = 0
        self.lists_in_doubt = 0
        self.duplicate_keys: list[DuplicateKey] = []
        self.disagreements: Counter[str] = Counter()
        self.marks_by_key: dict[str, frozenset[str]] = {}
        """For each key, its entries of `|doubts`, such as the fields with conflicting or unrecognised values."""
        self._shared_sets: dict[frozenset[Any], frozenset[Any]] = {}
        """One copy of each set in `marks_by_key` and `unchecked_by_key`, to save memory."""
        self.not_mapped = tuple(columns_not_mapped)
        self.files_ignored = tuple(files_ignored)

    def note(self, text: str) -> None:
        self.notes[text] = None

    def note_ambiguous_dates(self, column: str) -> None:
        self.note(f"`{column}` has ambiguous dates: write `dates: DD/MM/YYYY` or `dates: MM/DD/YYYY` in the mapping")

    def note_grouping(self, case: str) -> None:
        """Record that some deployments are not whole clusters; `case` is a key of `GROUPING_NOTES`."""
        self.grouping.add(case)
        self.note(GROUPING_NOTES[case])

    def set_aside(self, place: Place, reason: str, kind: str | None = None, rows: int = 1, *, lost: bool = True) -> None:
        """Record a skipped row; rows with the same `kind` are counted together. Titles, totals and empty rows are not `lost`."""
        if not rows:
            return
        self.skipped_by_reason[kind or reason] += rows
        self.has_lost_rows |= lost
        if len(self.skipped_rows) < EXAMPLES_AT_MOST:
            self.skipped_rows.append(SkippedRow(place, reason))

    def lose_line(self, place: Place, reason: str, kind: str | None = None) -> None:
        """Record a line that cannot be read. It counts as an unknown system."""
        self.set_aside(place, reason, kind)
        self.malformed.append(place)

    def lose_rows(self, place: Place, reason: str, indices: list[int]) -> None:
        """Record rows that cannot be used. Each counts as an unknown system."""
        if indices:
            self.set_aside(place, reason, rows=len(indices))
            self.unusable.setdefault(place, []).extend(indices)

    @contextmanager
    def reading_cell(self, rows: int) -> Iterator[None]:
        """Count a cell that stands in several rows once in each, however many of its pieces are recorded with `count_unknown`."""
        self._cell_has_unknown = False
        yield
        if self._cell_has_unknown:
            self.unknown_cells += rows

    def count_unknown(self, column: str, text: str, rows: int, cell: str = "") -> None:
        """Record an unrecognised text. If it is only a piece of a cell, `cell` is all of it."""
        self._cell_has_unknown = True
        key = (column, text[:SHOWN_AT_MOST])
        if key in self.unknown_texts or len(self.unknown_texts) < DIFFERENT_AT_MOST:
            self.unknown_texts[key] += rows
            self.cell_of_unknown.setdefault(key, cell or text)
        else:
            self.names_not_listed += rows

    def count_installed(self, column: str, name: str, *, is_dated: bool) -> None:
        names = self.installed_programs.setdefault(column, {})
        if len(names) < DIFFERENT_AT_MOST:
            names[name] = is_dated

    def count_duplicate(self, key: str, rows: int, item: str | None = None) -> None:
        """Record a key or node that appears in several rows."""
        self.duplicates += 1
        if len(self.duplicate_keys) < EXAMPLES_AT_MOST:
            self.duplicate_keys.append(DuplicateKey(key, rows, item))

    def add_marks(self, marks: Iterable[str], keys: Iterable[str]) -> None:
        """Add entries to the `|doubts` of these deployments, such as a field that has conflicting or unrecognised values."""
        self._add_to_sets(self.marks_by_key, frozenset(marks), keys)

    def add_unchecked(self, programs: Iterable[UncheckedProgram], keys: Iterable[str]) -> None:
        self._add_to_sets(self.unchecked_by_key, frozenset(programs), keys)

    def _add_to_sets[Entry](self, sets_by_key: dict[str, frozenset[Entry]], entries: frozenset[Entry], keys: Iterable[str]) -> None:
        for key in keys if entries else ():
            merged = entries.union(sets_by_key.get(key, ()))
            sets_by_key[key] = self._shared_sets.setdefault(merged, merged)


def make_report(tally: InventoryTally) -> InventoryReport:
    """Sort the counts, most frequent first, and put what was left out or assumed into words."""
    marks = Counter(chain.from_iterable(tally.marks_by_key.values()))
    duplicate_keys = sorted(tally.duplicate_keys, key=lambda duplicate: (-duplicate.rows, duplicate.key, duplicate.item or ""))
    left_out_texts = [part.text for part in tally.left_out]
    return InventoryReport(
        rows=tally.rows,
        deployments=tally.deployments,
        rows_set_aside=sum(tally.skipped_by_reason.values()),
        set_aside=tuple(tally.skipped_rows),
        reasons=rank_counts(tally.skipped_by_reason),
        unknown_names=tuple(_list_unknown_names(tally)),
        unknown_cells=tally.unknown_cells,
        names_not_listed=tally.names_not_listed,
        duplicates=tally.duplicates,
        duplicate_keys=tuple(duplicate_keys),
        disagreements=rank_counts(tally.disagreements - _count_instance_fields(tally)),
        lists_in_doubt=tally.lists_in_doubt,
        columns_not_mapped=tally.not_mapped,
        files_ignored=tally.files_ignored,
        notes=tuple(tally.notes),
        without_release=tally.without_release,
        likely_column=tally.likely_column,
        grouping=frozenset(tally.grouping),
        proposal=tally.proposal,
        configured_only=marks[CONFIGURED_MARK],
        assumptions=tuple(filter(None, [tally.empty_cluster_note, *_describe_assumptions(marks)])),
        left_out=tuple(tally.left_out),
        unapplied_terms=tuple(tally.waivers.list_unmatched()) if tally.waivers else (),
        omissions=(*left_out_texts, *tally.unread_parts, *_describe_omissions(tally), *tally.secrets),
    )


def add_reports(reports: Mapping[str, InventoryReport], joining: Joining) -> InventoryReport:
    """Return one report for those of several files, by name."""
    parts = dict(zip(InventoryReport._fields, zip(*reports.values(), strict=True), strict=True))
    sums: dict[str, Any] = {name: sum(values[1:], values[0]) for name, values in parts.items() if isinstance(values[0], int | tuple)}
    read = [f"{file}: {text}" for file, report in reports.items() for text in report.proposal[:1]]
    sums["proposal"] = (" ".join(read), sums["proposal"][1]) if read else ()
    sums["notes"] = tuple(note for note in dict.fromkeys(sums["notes"]) if note != GROUPING_NOTES[UNGROUPED])
    sums["omissions"] = (" ".join(joining.describe()), *sums["omissions"])
    # One file's clusters group the machines of the others.
    return InventoryReport(**sums, grouping=frozenset.intersection(*parts["grouping"]), joining=joining)


def list_hidden_cells(tally: InventoryTally) -> set[tuple[str, str]]:
    """Return the column and cell of each unrecognised text that the report lists without showing it."""
    return {(name.column, cell) for name, cell in _show_unknown(tally) if not is_shown(name.text)}


def _show_unknown(tally: InventoryTally) -> Iterator[tuple[UnknownName, str]]:
    """Yield the most frequent unrecognised texts as they may be shown, each with its cell."""
    for (column, text), rows in sorted(tally.unknown_texts.items(), key=lambda entry: (-entry[1], entry[0]))[:EXAMPLES_AT_MOST]:
        cell = tally.cell_of_unknown[column, text]
        yield UnknownName(column, tally.show(text, cell), rows), cell


def _list_unknown_names(tally: InventoryTally) -> list[UnknownName]:
    """Return the unrecognised texts for the report, the most frequent first. A hidden one is named by its place."""
    shown, hidden = [], []
    for name, cell in _show_unknown(tally):
        if is_shown(name.text):
            shown.append(name)
        elif place := tally.hidden_cell_places.get((name.column, cell)):
            hidden.append(name._replace(text=f"{name.text.removesuffix(']')}: {place}]"))
        else:
            hidden.append(name)
    # The order of the hidden texts would tell something about them.
    hidden.sort(key=lambda name: (name.column, len(name.text), name.text))
    return sorted([*shown, *hidden], key=lambda name: -name.rows)


def _describe_omissions(tally: InventoryTally) -> Iterator[str]:
    """Yield a sentence for each kind of thing that the inventory states but no answer uses, mostly with its commonest example."""
    for column, name in list(tally.first_mention_by_column.items())[:_OTHERS_SHOWN]:
        yield AdvisedNote(
            f"The releases in `{column}` count too, such as `{name}`.",
            f"If they do not run on these systems, add `{key_text(column)}: ignored` to the mapping's columns.",
        )
    for column, table in tally.nameless_versions.items():
        line = f"{key_text(column)}: {{names: {table}, of: PRODUCT}}"
        advice = f"Add `{line}` to the mapping's columns."
        yield AdvisedNote(f"Not checked: the column `{column}` has versions of an unnamed product.", advice)
    if tally.ignored_columns:
        yield f"Not checked, because the mapping says `ignored`: {joined([f'`{name}`' for name in tally.ignored_columns])}."
    for (column, text), _ in tally.unchecked.most_common(1):
        yield (
            f"Not checked: the further product or release in {many(tally.unchecked.total(), 'cell')}, such as `{text}` in `{column}`. "
            "To check it, map only that column."
        )
    for column, installed in tally.installed_programs.items():
        dated = sum(installed.values())
        if undated := len(installed) - dated:
            yield f"Installed, in `{column}`: {many(dated, 'program')} dated, {number(undated)} not checked and changing no group."
    if names := [name for name, _ in rank_counts(tally.in_house)]:
        yield f"In-house software needs no dates: {many(len(names), 'program')}, {joined(shortened(names, _OTHERS_SHOWN))}."
    for reason in Reason:
        skipped = {program.full_name: systems for program, systems in tally.unchecked_programs.items() if program.reason is reason}
        if skipped and reason.is_by_mapping:
            names = [name for name, _ in rank_counts(skipped)]
            yield f"Not checked, because the mapping says `{reason}`: {joined(shortened(names, _OTHERS_SHOWN))}."
    for (sheet, column, text), _ in tally.unmatched.most_common(1):
        example = f"such as `{redact_with_accounts(text)}` in `{column}`" if text else f"such as those with an empty `{column}`"
        yield (
            f"The sheet `{sheet}` has no value for {many(tally.unmatched.total(), 'row')}, {example}. "
            "They were checked without it; export the whole sheet."
        )


def _count_instance_fields(tally: InventoryTally) -> Counter[str]:
    """Count the fields in which the instances of a system differ. That is no disagreement, because each is judged."""
    counts: Counter[str] = Counter()
    for marks, systems in Counter(tally.marks_by_key.values()).items():
        if has_instances(" ".join(marks)):
            counts.update(dict.fromkeys(marks.intersection(INSTANCE_FIELDS), systems))
    return counts


def is_shown(text: str) -> bool:
    """Whether a result of `show_cell` is the text itself, and not its placeholder."""
    return not text.endswith(NOT_SHOWN)


def _describe_assumptions(marks: Counter[str]) -> Iterator[str]:
    """Yield what was inferred and assumed, given the number of systems with each entry of `|doubts`."""
    if inferred := marks[INFERRED_MARK]:
        yield f"For {many(inferred, 'cluster')}, the cluster software was inferred from the operating system and the application."
    assumptions = []
    for mark, systems in rank_counts(marks):
        if assumption := assumption_in(mark):
            assumptions.append(f"{assumption} ({many(systems)})")
    if assumptions:
        yield f"Assumed: {'; '.join(shortened(assumptions, _ASSUMPTIONS_SHOWN))}."
