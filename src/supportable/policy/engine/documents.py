"""The published texts that clauses cite, and those that were searched for and not found, which never affect a verdict."""

from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.dates import ValidityPeriod

DATES_UPDATED = "; dates updated from endoflife.date, "
"""In a `revision`, this separates the text that was read from the last import of its dates."""
_ENDOFLIFE = ("https://endoflife.date/", "https://github.com/endoflife-date/")


class LabNeed(NamedTuple):
    """What a lab must have besides full support, for these kinds of suspected component (empty: all). `text` continues "a lab with"."""

    text: str
    shown_by: Condition
    components: tuple[str, ...] = ()


class Document(NamedTuple):
    """A published text. `published` is the date of the revision that was read, `not_before` a bound where it has no date.

    `procedure` is the headline for the support procedure that the document describes, if it describes one. `replaced` is the day on
    which its issuer replaced it by a text that could not be read. `complete_for` are the kinds of third-party component for which it
    describes everything that support may ask of a customer.

    `address` is the page for readers, and `pinned` the copy that was read, if that is another. `current_on` is the last day on which the
    text is known to have been current, which may be long before it was `retrieved`. A `final` text no longer changes.
    `author` is who wrote the text that was read, if that is not the issuer.
    """

    id: str
    title: str
    address: str
    revision: str
    published: str | None
    not_before: str | None
    effective_from: str | None
    effective_until: str | None
    retrieved: str
    confidence: str
    note: str
    procedure: str = ""
    replaced: str = ""
    complete_for: tuple[str, ...] = ()
    pinned: str = ""
    current_on: str = ""
    final: bool = False
    author: str = ""
    lab: tuple[LabNeed, ...] = ()

    @property
    def is_from_endoflife(self) -> bool:
        """Whether it was read at endoflife.date, or in that site's repository."""
        return (self.pinned or self.address).startswith(_ENDOFLIFE)

    @property
    def last_current(self) -> str:
        """The last day, month or year in which the text is known to have been current; empty if it is undated."""
        return max(self.current_on, self.published or "")

    @property
    def period(self) -> ValidityPeriod:
        """When it is in force and known. If only the month or the year of its publication is known, it counts from the first day."""
        published = self.published or self.not_before or None
        if published:
            published += "-01" * (2 - published.count("-"))
        return ValidityPeriod(self.effective_from, self.effective_until, published)

    def set_aside(self, as_of: str, known: str) -> str | None:
        """Return why the document is not in force on these dates, or `None` if it is."""
        since = self.published or self.not_before
        if since is not None and since[: len(known)] > known[: len(since)]:
            return f"published {since}, after what was known on {known}"
        if self.effective_from is not None and self.effective_from > as_of:
            return f"in force from {self.effective_from}, after {as_of}"
        if self.effective_until is not None and self.effective_until < as_of:
            return f"ended on {self.effective_until}, before {as_of}"
        return None


class MissingDocument(NamedTuple):
    """A missing document: its description, the date of the search, and the facts that it would cover.

    `clauses` are those that leave something open without it. `differs` is a field in which the nodes differ.
    """

    text: str
    day: str
    about: tuple[tuple[str, Condition], ...]
    clauses: tuple[str, ...] = ()
    differs: str = ""
    last_covered: str = ""
    """If it is the guide for later releases of a hypervisor: the last version whose guide the pack has."""
