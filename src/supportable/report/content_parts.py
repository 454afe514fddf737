"""The records of a detailed report. Their texts have control characters escaped, but are not yet escaped for any format."""

from __future__ import annotations

from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.verdict.words import (
    Tally,
)


class FactSource(NamedTuple):
    """Where one fact was read; `item` is the node, empty for a fact of the whole deployment."""

    item: str
    sources: tuple[str, ...]


class FactLine(NamedTuple):
    """One field with one value, and all its sources."""

    name: str
    value: str
    places: tuple[FactSource, ...]


class Gap(NamedTuple):
    """A missing field, the items that lack it, how to find it, and why the evidence did not settle it."""

    name: str
    items: tuple[str, ...]
    collect: str
    reasons: tuple[str, ...]


class Reason(NamedTuple):
    """A clause that affects the verdict, or could, with the facts it used or lacks.

    `says` is the problem if it fails, otherwise the rule. `leaves` and `label` are the level and tier that remain on failure, empty if it
    is met. `beside` describes expired and nearly matching table rows. `against` are the facts that would fail a clause if it turns out to
    apply.
    """

    facts: tuple[FactLine, ...]
    missing: tuple[Gap, ...]
    beside: tuple[str, ...]
    against: tuple[FactLine, ...]
    clause: str
    says: str
    leaves: str
    label: str
    quote: str
    place: str
    error: str
    status: str = ""
    """The status that remains on failure, in words."""


class Waived(NamedTuple):
    """One waiver: the clause, its status, and the vendor's details."""

    clause: str
    state: str
    counts: bool
    description: str
    place: str


class Recommendation(NamedTuple):
    """One recommendation that is not followed, or not known to be."""

    clause: str
    says: str
    state: str


class Sentence(NamedTuple):
    """One sentence with the clause it comes from."""

    clause: str
    text: str


class Party(NamedTuple):
    """A party and its duties."""

    name: str
    acts: tuple[Sentence, ...]


class Disagreement(NamedTuple):
    """Two clauses that contradict each other, and the rule that chose."""

    prevailing: str
    yielding: str
    yielding_says: str
    rule: str
    why: str


class Row(NamedTuple):
    """One clause with its outcome."""

    clause: str
    kind: str
    outcome: str
    says: str
    place: str


class Text(NamedTuple):
    """One document that was applied."""

    id: str
    title: str
    date: str
    retrieved: str
    address: str
    note: str


class IssuerReport(NamedTuple):
    """One vendor's part of the report; `applies` is false until one of its rules certainly applies.

    `tone` is full, limited, unsupported, open or silent; `worst` and `best` are empty if it is silent.
    """

    issuer: str
    answer: str
    tone: str
    label: str
    own_words: bool
    applies: bool
    worst: str
    best: str
    why: tuple[Reason, ...]
    because: tuple[FactLine, ...]
    contradictions: tuple[Disagreement, ...]
    deciding_sentence: str
    deciding: tuple[Gap, ...]
    open: tuple[Reason, ...]
    recommended: tuple[Recommendation, ...]
    parties: tuple[Party, ...]
    not_claimed: tuple[Sentence, ...]
    rows: tuple[Row, ...]
    documents: tuple[Text, ...]
    documents_judged: int
    tally: Tally
    without_waivers: str = ""


class Report(NamedTuple):
    """The content of a report; `silent` are the files that were read but held no facts."""

    deployment: str
    as_of: str
    known: str
    opinions: tuple[IssuerReport, ...]
    not_judged: tuple[tuple[str, str], ...]
    unread: tuple[tuple[str, str], ...]
    read: tuple[tuple[str, str], ...]
    waivers: tuple[Waived, ...] = ()
    attested: tuple[str, ...] = ()
    silent: tuple[str, ...] = ()
    empty: bool = False
    """Whether nothing at all is known of the deployment."""
    answer: Answer | None = None
    day: str = ""
    """The date of the check in words, with the publication cut-off if that differs."""

    @property
    def skipped(self) -> tuple[tuple[str, str], ...]:
        """What was left out, with the reason. Where no file could be used, the unread files open the report instead."""
        return self.not_judged if self.empty else (*self.not_judged, *self.unread)
