"""Finds end dates of releases that a pack repeats, and releases whose end dates no rule reads.

The end of a release is written once, in that release's entry. A rule refers to it, and so follows when the date moves:

    - {nodes.os.release: windows-server-2022, until: "@microsoft-lifecycle-data/windows-server-2022/support"}

With the date itself in place of the reference, that row is a flaw. Copies are searched for in the text of the files, line by line.
"""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.authoring.checks.flaws import Flaw
from supportable.errors import Place
from supportable.facts.conditions import Condition, Is, Not, Order, walk
from supportable.facts.dates import next_date
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.formatting.words import day_in_words
from supportable.policy.engine.clauses import Clause, Pack, matrices_read
from supportable.policy.parsing.date_references import reference_to
from supportable.policy.tables.release_dates import DatedRelease, numbers_in

OWN_DATES = "# Own dates:"
"""Begins the comment in a file whose document gives dates of its own, which do not move with a life cycle."""

_DATE = re.compile(r"\b(?P<key>from|until|as_of|day): *[\"']?(?P<day>\d{4}-\d\d-\d\d)")  # until: "2031-10-14"
_KEY = re.compile(r"[\s-]*(\w+):")  # - id:
_MESSAGE = re.compile(r"\b(?:fix|failed|provided):")  # The keys whose text a user reads.
_YEAR = re.compile(r"\b20\d\d\b")
_EXAMPLE_KEYS = ("as_of", "day")  # The day on which an example or a case is checked.


class CopiedDate(NamedTuple):
    """A date as it is `written` in a line of a file, and the reference to write instead."""

    line: int
    written: str
    reference: str


class _End(NamedTuple):
    """One end date of a release. `name` says what ends, such as `support`."""

    release: DatedRelease
    name: str
    day: str

    @property
    def document(self) -> str:
        return self.release.documents[0]

    def reference(self, day: str) -> str:
        """Return what to write instead of `day`, which is this end or the day after it."""
        return reference_to(self.document, self.release.row, self.name, day_after=day != self.day)


def copied_date_flaws(files: Sequence[tuple[str, str]], releases: Sequence[DatedRelease], severity: str) -> Iterator[Flaw]:
    """Yield a flaw for each copy in the rules, tables and cases of a pack."""
    for file, copy in copies_in(files, releases):
        hint = f"write {copy.reference}; if the document gives this date itself, say so in a comment that begins with `{OWN_DATES}`"
        yield Flaw(severity, "second copy of a date", f"{copy.written} repeats the end date of a release", hint, Place(file, copy.line))


def copies_in(files: Sequence[tuple[str, str]], releases: Sequence[DatedRelease]) -> Iterator[tuple[str, CopiedDate]]:
    """Yield each date that is an end of a release, or the day after it, and stands beside the name of that release.

    In a message such as `fix`, only the end itself counts, and a full date needs no name beside it.
    `files` has the name and the text of each file. Each copy comes with the name of its file.
    """
    ends = list(_list_ends(releases))
    # The day after an end counts too: the `from` of whatever follows it is a copy as well.
    ends_by_day: dict[str, list[_End]] = {}
    for end in ends:
        for day in (end.day, next_date(end.day)):
            ends_by_day.setdefault(day, []).append(end)
    cited_documents = set()
    for document in {end.document for end in ends}:
        if any(document in text for _, text in files):
            cited_documents.add(document)

    for file, text in files:
        if OWN_DATES in text:
            continue
        for number, line, list_item, is_message in _lines_in_context(text):
            copies = list(_copies_in_values(line, list_item, ends_by_day, cited_documents))
            if is_message:
                copies += _copies_in_message(line, ends, cited_documents)
            for date_text, reference in copies:
                yield file, CopiedDate(number, date_text, reference)


def _lines_in_context(text: str) -> Iterator[tuple[int, str, str, bool]]:
    """Yield each line but the comments: its number, its text, its list item so far, and whether it is part of a message.

    The list item (a row, rule or example) is needed because a release may be named some lines above its date:

        - id: a
          nodes.os.release: windows-server-2022
          until: "2031-10-14"
    """
    list_item = ""
    is_message = False
    for number, line in enumerate(text.split("\n"), 1):
        if line.lstrip().startswith("#"):
            continue
        list_item = line if line.lstrip().startswith("- ") else f"{list_item} {line}"
        # A message such as `fix: >-` goes on until the next key.
        if _MESSAGE.search(line):
            is_message = True
        elif is_message and _KEY.match(line):
            is_message = False
        yield number, line, list_item, is_message


def _list_ends(releases: Sequence[DatedRelease]) -> Iterator[_End]:
    """Yield the current end dates. Each end has a history, because a vendor can move it."""
    for release in releases:
        for name, history in release.ends.items():
            current_day = history[-1].until
            if current_day:
                yield _End(release, name, current_day)


def _copies_in_values(
    line: str, list_item: str, ends_by_day: dict[str, list[_End]], cited_documents: set[str]
) -> Iterator[tuple[str, str]]:
    """Yield each copied date that is the value of a key such as `until`, with its reference."""
    for match in _DATE.finditer(line):
        day = match["day"]
        ends = ends_by_day.get(day, [])
        if match["key"] in _EXAMPLE_KEYS:
            # An example with `known: "2026-10-01"` sees the dates as they were then, so it stays true when one moves.
            if "known:" in list_item:
                continue
            # So does one about an end that had already passed when the release's dates were last compared with their source.
            future_ends = [end for end in ends if end.day > end.release.as_of]
            ends = [end for end in future_ends if end.document in cited_documents]
        # Many life cycles end on the same day: the end of Windows Server 2022 is no copy in a row about `rhel-9`.
        named_ends = [end for end in ends if _is_named(end.release, list_item, cited_documents)]
        if named_ends:
            yield day, named_ends[0].reference(day)


def _copies_in_message(line: str, ends: Sequence[_End], cited_documents: set[str]) -> Iterator[tuple[str, str]]:
    """Yield each copied date in a sentence, with its reference. A month, such as "October 2031", counts only beside the release's name."""
    years = _YEAR.findall(line)
    references: dict[str, str] = {}
    for end in (end for end in ends if end.day[:4] in years):
        spelled_day = day_in_words(end.day)
        spellings = [end.day, spelled_day]  # "2031-10-14", "14 October 2031"
        if _is_named(end.release, line, cited_documents):
            month_and_year = spelled_day.partition(" ")[2]
            spellings.append(month_and_year)
        for date_text in spellings:
            # Skip a quoted value, as in `until: "2031-10-14"`, and the tail of another date: "October 2031" in "1 October 2031".
            if re.search(rf"(?<![\d\"'])(?<!\d ){date_text}", line):
                references.setdefault(date_text, end.reference(end.day))
    yield from references.items()


def _is_named(release: DatedRelease, text: str, cited_documents: set[str]) -> bool:
    """Whether a text has the id of a release (`rhel-9`), or its number (`9`)."""
    release_id = str(release.value)
    names = [release_id] if FIELDS[release.field].kind == "name" else []
    major_and_minor = numbers_in(release_id)[:2]
    number = ".".join(map(str, major_and_minor)).removesuffix(".0")
    # "2022" names a release anywhere. "9" could mean anything, so it counts only in a pack that cites the release's document.
    if number and (_YEAR.fullmatch(number) or release.documents[0] in cited_documents):
        names.append(number)
    # The name must not be part of a longer one, or of a date: "2022" in "2022-10-11".
    return any(re.search(rf"(?<![\w.-]){re.escape(name)}(?![\d-])", text) for name in names)


def unread_release_flaws(releases: Sequence[DatedRelease], packs: Sequence[Pack], severity: str) -> Iterator[Flaw]:
    """Yield a flaw for each of these releases that has end dates, if no rule that can apply to it reads its row in a table."""
    clauses_by_row = _index_clauses_by_row(packs)
    for release in releases:
        if not release.ends:
            continue
        reading_clauses: list[Clause] = []
        for history in release.ends.values():
            current_day = history[-1].until
            reading_clauses += clauses_by_row.get((release.row, current_day), ())
        # Either no table has the release, or the rules that read it apply only to other releases.
        if all(_leaves_out(clause, release) for clause in reading_clauses):
            message = f"no rule reads the end dates of `{release.row}` from `{release.documents[0]}`"
            hint = "take them into a table with `rows_from`, and let its rule apply to the release"
            yield Flaw(severity, "dates not read", message, hint)


def _index_clauses_by_row(packs: Sequence[Pack]) -> dict[tuple[str, str | None], list[Clause]]:
    """Return the clauses that read each table row, by the row's id and end date. An id such as `9` is not unique by itself."""
    clauses_by_row: dict[tuple[str, str | None], list[Clause]] = {}
    for pack in packs:
        tables = {matrix.id: matrix for matrix in pack.matrices}
        for clause in pack.clauses:
            for table_id in matrices_read(clause):
                for row in tables[table_id].rows:
                    clauses_by_row.setdefault((row.id, row.planned_end or row.dates.until), []).append(clause)
    return clauses_by_row


def _leaves_out(clause: Clause, release: DatedRelease) -> bool:
    """Whether a rule is limited to some releases, and this is none of them. A comparison under `not` is not taken as a limit."""
    comparisons: list[Is | Order] = []
    negated_parts: list[Condition] = []
    for part in walk(clause.applies):
        if isinstance(part, Not):
            negated_parts += walk(part)
        elif isinstance(part, Is | Order) and part.field == release.field:
            comparisons.append(part)
    limits = [comparison for comparison in comparisons if comparison not in negated_parts]
    return bool(limits) and not any(fits(limit, {release.field: release.value}) for limit in limits)
