"""Finds end dates of releases that a pack repeats, and releases whose end dates no rule reads.

The end of a release is written once, in that release's entry. A rule refers to it, and so follows when the date moves:

    - {nodes.os.release: windows-server-2022, until: "@microsoft-lifecycle-data/windows-server-2022/support"}

With the date itself in place of the reference, that row is a flaw. Copies are searched for in the text of the files, line by line.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.authoring.checks.flaws import Flaw
from supportable.errors import Place
from supportable.facts.conditions import Condition, Is, Not, Order, walk
from supportable.facts.dates import next_date
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.pages.words import day_in_words
from supportable.policy.engine.clauses import Clause, Pack, matrices_read
from supportable.policy.parsing.date_references import reference_to
from supportable.policy.tables.release_dates import DatedRelease, numbers_in

OWN_DATES = "# Own dates:"
"""Begins the comment in a file whose document gives dates of its own, which do not move with a life cycle."""

_DATE = re.compile(r"\b(?P<key>from|until|as_of|day): *[\"']?(?P<day>\d{4}-\d\d-\d\d)")  # until: "2031-10-14"
_KEY = re.compile(r"[\s-]*(\w+):")  # - id:
_MESSAGE = re.compile(r"\b(?:fix|failed|provided):")  # The keys whose text a user reads.
_YEAR = re.compile(r"\b20\d\d\b")
_EXAMPLE_KEYS = ("as_of", "day")


class Copy(NamedTuple):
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


def copies_in(files: Sequence[tuple[str, str]], releases: Sequence[DatedRelease]) -> Iterator[tuple[str, Copy]]:
    """Yield each date that is an end of a release, or the day after it, and stands beside the name of that release.

    `files` has the name and the text of each file. Each copy comes with the name of its file.
    """
    ends = list(_list_ends(releases))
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
        item = ""  # The YAML list item that the line is in (a row, rule or example), up to this line.
        in_message = False
        for number, line in enumerate(text.split("\n"), 1):
            if line.lstrip().startswith("#"):
                continue
            item = line if line.lstrip().startswith("- ") else f"{item} {line}"
            # A message goes on until the next key.
            in_message = bool(_MESSAGE.search(line)) or (in_message and not _KEY.match(line))
            copies = list(_copies_in_values(line, item, ends_by_day, cited_documents))
            if in_message:
                copies += _copies_in_message(line, ends, cited_documents)
            for written, reference in copies:
                yield file, Copy(number, written, reference)


def _list_ends(releases: Sequence[DatedRelease]) -> Iterator[_End]:
    """Yield the current end dates. Each end has a history, because a vendor can move it."""
    for release in releases:
        for name, history in release.ends.items():
            current_day = history[-1].until
            if current_day:
                yield _End(release, name, current_day)


def _copies_in_values(line: str, item: str, ends_by_day: dict[str, list[_End]], cited_documents: set[str]) -> Iterator[tuple[str, str]]:
    """Yield each copied date that is the value of a key such as `until`, with its reference."""
    for match in _DATE.finditer(line):
        day = match["day"]
        ends = ends_by_day.get(day, [])
        if match["key"] in _EXAMPLE_KEYS:
            # An entry keeps its history, so an example about what was known then, or about the past, stays true when a date moves.
            if "known:" in item:
                continue
            future_ends = [end for end in ends if end.day > end.release.as_of]
            ends = [end for end in future_ends if end.document in cited_documents]
        named_ends = [end for end in ends if _is_named(end.release, item, cited_documents)]
        if named_ends:
            yield day, named_ends[0].reference(day)


def _copies_in_message(line: str, ends: Sequence[_End], cited_documents: set[str]) -> Iterator[tuple[str, str]]:
    """Yield each copied date in a sentence, with its reference. A month, such as "October 2031", counts only beside the release's name."""
    years = _YEAR.findall(line)
    references: dict[str, str] = {}
    for end in (end for end in ends if end.day[:4] in years):
        in_words = day_in_words(end.day)
        spellings = [end.day, in_words]
        if _is_named(end.release, line, cited_documents):
            month_and_year = in_words.partition(" ")[2]
            spellings.append(month_and_year)
        for written in spellings:
            # Not directly after a quote, and not the tail of another date: "October 2031" in "1 October 2031".
            if re.search(rf"(?<![\d\"'])(?<!\d ){written}", line):
                references.setdefault(written, end.reference(end.day))
    yield from references.items()


def _is_named(release: DatedRelease, line: str, cited_documents: set[str]) -> bool:
    """Whether a line has the id of a release (`rhel-9`), or its number (`9`)."""
    number = ".".join(map(str, numbers_in(str(release.value))[:2])).removesuffix(".0")
    names = [str(release.value)] if FIELDS[release.field].kind == "name" else []
    # A number that is no year could mean anything, so it counts only in a pack that cites the release's document.
    if number and (_YEAR.fullmatch(number) or release.documents[0] in cited_documents):
        names.append(number)
    return any(re.search(rf"(?<![\w.-]){re.escape(name)}(?![\d-])", line) for name in names)


def unread_release_flaws(releases: Sequence[DatedRelease], packs: Sequence[Pack], severity: str) -> Iterator[Flaw]:
    """Yield a flaw for each of these releases that has end dates, if no rule that can apply to it reads its row in a table."""
    # The clauses that read each table row, by the row's id and end date.
    readers: dict[tuple[str, str | None], list[Clause]] = {}
    for pack in packs:
        tables = {matrix.id: matrix for matrix in pack.matrices}
        for clause in pack.clauses:
            for row in (row for name in matrices_read(clause) for row in tables[name].rows):
                readers.setdefault((row.id, row.planned_end or row.dates.until), []).append(clause)
    for release in releases:
        clauses = [clause for history in release.ends.values() for clause in readers.get((release.row, history[-1].until), ())]
        if release.ends and all(_leaves_out(clause, release) for clause in clauses):
            message = f"no rule reads the end dates of `{release.row}` from `{release.documents[0]}`"
            yield Flaw(
                severity, "dates not read", message, "take them into a table with `rows_from`, and let its rule apply to the release"
            )


def _leaves_out(clause: Clause, release: DatedRelease) -> bool:
    """Whether a rule is limited to some releases, and this is none of them."""
    comparisons: list[Is | Order] = []
    negated_parts: list[Condition] = []
    for part in walk(clause.applies):
        if isinstance(part, Not):
            negated_parts += walk(part)
        elif isinstance(part, Is | Order) and part.field == release.field:
            comparisons.append(part)
    limits = [comparison for comparison in comparisons if comparison not in negated_parts]
    return bool(limits) and not any(fits(limit, {release.field: release.value}) for limit in limits)
