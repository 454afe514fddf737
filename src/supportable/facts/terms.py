"""A term: paid support or an accepted risk, with its last day.

A term is kept as the user wrote it. What it covers is looked up each time the system is judged (`answer/terms/`).
"""

from enum import StrEnum
from typing import NamedTuple

from supportable.facts.dates import add_days
from supportable.facts.fact import Source

BY_TERM = Source("your paid support")
"""The source of the facts that follow from terms."""
_PAST, _COMING = "0001-01-01", "9999-12-30"


class TermKind(StrEnum):
    """What a term records. The value is stored."""

    PAID = "paid"
    RISK = "risk"
    WAIVER = "waiver"  # Only to name one among the terms that a fleet did not apply.


class Term(NamedTuple):
    """A purchase or an accepted risk, and where the input states it."""

    kind: TermKind
    words: str
    """What was bought or accepted, without the day and the provider: `ELS`, `ESU for SQL Server`, `Tomcat 8.5`, or a rule's id."""
    source: Source
    until: str = ""
    """Its last day as YYYY-MM-DD; empty if none was given, or none could be read."""
    day_fault: str = ""
    """Why the day that was given could not be read."""
    subject: str = ""
    """The product, where the input has it apart from the `words`."""
    provider: str = ""
    """Who sells the support; empty for the product's vendor."""
    node: str = ""
    """The one node that it is for; empty for all nodes."""
    ticket: str = ""
    reason: str = ""
    since: str = ""
    """Its first day, if one was given."""

    @property
    def last_days(self) -> list[str]:
        """The days after which it begins or ends."""
        return list(filter(None, (self.since and add_days(self.since, -1), self.until)))

    @property
    def names_no_release(self) -> bool:
        """Whether it is a purchase whose release follows only from the system, as with `ESU`."""
        return self.kind is TermKind.PAID and not any(map(str.isdigit, self.words))

    def on_day(self, as_of: str) -> Term:
        """Return the term as it counts on a day. Before its first day, that is not at all."""
        return self._replace(until="", day_fault=f"it begins only on {self.since}") if self.since > as_of else self

    def has_lapsed(self, as_of: str) -> bool:
        return bool(self.until) and self.until < as_of

    def outline(self, as_of: str) -> Term:
        """Return the term without all that no rule depends on. Systems whose terms have the same outlines share one decision."""
        day = _PAST if self.has_lapsed(as_of) else _COMING
        term = self.on_day(as_of)._replace(source=Source(""), ticket="", reason="", since="")
        return term._replace(until=term.until and day, day_fault=term.day_fault and "unreadable")


class Purchase(NamedTuple):
    """What a paid term covers: a release on some nodes, by a vendor's `offer`, which is a value of `field`, or by a third party."""

    release: str
    nodes: tuple[str, ...]
    field: str = ""
    offer: str = ""
    provider: str = ""
    until: str = ""
    """The last day of a third party's contract. For an offer, the rules give the vendor's."""
    has_lapsed: bool = False


type Cover = Purchase | str
"""What a paid term covers, or why it covers nothing."""
