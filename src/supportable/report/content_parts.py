"""The records of a detailed report, which `content.py` fills and the text, Markdown and HTML formats lay out.

A report has one `IssuerReport` for each vendor ("issuer"). A clause is one of a vendor's rules; the fields named `clause` hold its id.
All texts have control characters escaped, but are not yet escaped for any format.
"""

from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.verdict.words import OutcomeCounts


class FactSource(NamedTuple):
    """Where one fact was read; `item` is the node, empty for a fact of the whole deployment."""

    item: str
    sources: tuple[str, ...]


class FactLine(NamedTuple):
    """One field with one value, and all its sources."""

    name: str
    value: str
    places: tuple[FactSource, ...]


class MissingFact(NamedTuple):
    """A missing field, the items that lack it, how to find it, and why the evidence did not settle it."""

    name: str
    items: tuple[str, ...]
    collect: str
    reasons: tuple[str, ...]


class ClauseReason(NamedTuple):
    """A clause that affects the vendor's verdict, or could, with the facts that it used or lacks."""

    facts: tuple[FactLine, ...]
    missing: tuple[MissingFact, ...]
    table_rows: tuple[str, ...]
    """Describes the rows of the vendor's tables that have expired or nearly match."""
    against: tuple[FactLine, ...]
    """The facts that would fail the clause if it turns out to apply."""
    clause: str
    says: str
    """The problem if the clause fails, otherwise the rule."""
    leaves: str
    """The level of support that remains on failure, such as `limited`; empty if the clause is met."""
    label: str
    """The vendor's own name for that level."""
    quote: str
    place: str
    error: str
    status: str = ""
    """The status that remains on failure, in words."""


class WaiverEntry(NamedTuple):
    """A vendor's written exception to a clause. `counts` is whether it is valid for this check."""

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


class ClauseSentence(NamedTuple):
    """One sentence with the clause it comes from."""

    clause: str
    text: str


class PartyDuties(NamedTuple):
    """A party and its duties."""

    name: str
    acts: tuple[ClauseSentence, ...]


class Disagreement(NamedTuple):
    """Two clauses that contradict each other. `rule` says why the `prevailing` one takes precedence."""

    prevailing: str
    yielding: str
    yielding_says: str
    rule: str
    why: str


class ClauseRow(NamedTuple):
    """One clause with its outcome."""

    clause: str
    kind: str
    outcome: str
    says: str
    place: str


class DocumentEntry(NamedTuple):
    """One document that was applied."""

    id: str
    title: str
    date: str
    retrieved: str
    address: str
    note: str


class IssuerReport(NamedTuple):
    """One vendor's part of the report: its verdict when nothing is assumed, with the reasons."""

    issuer: str
    answer: str
    tone: str
    """Chooses the colour: full, limited, unsupported, open (undecided) or silent (no rule applies)."""
    label: str
    own_words: bool
    """Whether `label` can be quoted as what the vendor says."""
    applies: bool
    """Whether one of the vendor's rules certainly applies."""
    worst: str
    best: str
    """With `worst`, the range of levels that missing facts leave possible; both are empty if no rule applies."""
    why: tuple[ClauseReason, ...]
    """The failed rules, or else those that are met."""
    excluding_facts: tuple[FactLine, ...]
    """The facts because of which no rule applies."""
    contradictions: tuple[Disagreement, ...]
    deciding_sentence: str
    deciding: tuple[MissingFact, ...]
    """The missing facts that would decide the verdict."""
    open: tuple[ClauseReason, ...]
    """The undecided rules."""
    recommended: tuple[Recommendation, ...]
    parties: tuple[PartyDuties, ...]
    vendor_notes: tuple[ClauseSentence, ...]
    """The section "Vendor notes": statements that require nothing."""
    rows: tuple[ClauseRow, ...]
    documents: tuple[DocumentEntry, ...]
    documents_judged: int
    tally: OutcomeCounts
    without_waivers: str = ""


class DetailedReport(NamedTuple):
    """The content of a report. `known` is the day after which documents are ignored; `silent` are the files that held no facts."""

    deployment: str
    as_of: str
    known: str
    opinions: tuple[IssuerReport, ...]
    not_judged: tuple[tuple[str, str], ...]
    unread: tuple[tuple[str, str], ...]
    read: tuple[tuple[str, str], ...]
    waivers: tuple[WaiverEntry, ...] = ()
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
