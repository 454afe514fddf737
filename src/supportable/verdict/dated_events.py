"""Finds what happened to a clause between two dates: its document was published, for example, or a waiver of it ended."""

from collections.abc import Iterator
from typing import NamedTuple

from supportable.facts.conditions import Matrix
from supportable.facts.contracts import CONTRACTS
from supportable.facts.dates import ValidityPeriod
from supportable.facts.deployment import Deployment
from supportable.policy.engine.clauses import Citation, Clause, Pack, fields_read, matrices_read
from supportable.policy.engine.documents import Document
from supportable.verdict.expired_rows import rows_consulted
from supportable.verdict.judge import Verdict
from supportable.verdict.waivers import WaiverStatus


class PackState(NamedTuple):
    """A pack on one date: as written (`whole`), as in effect with waivers applied (`pack`), and the outcome codes of the latter."""

    whole: Pack
    pack: Pack
    codes: tuple[int, ...]

    def requirements(self) -> dict[str, tuple[Clause, int]]:
        """Return the requirements in effect, each with its outcome code, by id."""
        pairs = zip(self.pack.clauses, self.codes, strict=True)
        return {clause.id: (clause, code) for clause, code in pairs if clause.kind == "requirement"}


class DatedVerdict(NamedTuple):
    """An issuer's verdict for the day `as_of`, by the documents that were published until `known`. A timeline compares two of them."""

    as_of: str
    known: str
    verdict: Verdict
    packs: tuple[PackState, ...]
    waivers: tuple[WaiverStatus, ...] = ()


class PolicyEvent(NamedTuple):
    """A change to a document, clause, table row, waiver or contract, with its source.

    `kind` is `published`, `withdrawn`, `begins` or `ends`, and `what` is the type of object. `through` is set if it happened to a clause
    that takes precedence over this one.
    """

    kind: str
    what: str
    name: str
    document: Document | None
    citation: Citation | None
    table: str = ""
    items: tuple[str, ...] = ()
    through: str = ""


def list_events(clause: Clause, pack: Pack, before: DatedVerdict, after: DatedVerdict, deployment: Deployment) -> tuple[PolicyEvent, ...]:
    """Return the distinct events of a clause, then those of the clauses that take precedence over it."""
    events = [
        *_policy_events(clause, pack, before, after, deployment),
        *_waiver_events(clause, before, after),
        *_contract_events(clause, pack, before, after),
    ]
    for precedence in clause.yields_to:
        prevailing = next((other for other in pack.clauses if other.id == precedence.clause), None)
        if prevailing is not None:
            events += [event._replace(through=prevailing.id) for event in _policy_events(prevailing, pack, before, after, deployment)]
    return tuple(dict.fromkeys(events))


def _policy_events(clause: Clause, pack: Pack, before: DatedVerdict, after: DatedVerdict, deployment: Deployment) -> Iterator[PolicyEvent]:
    """Yield the events of a clause's document, of the clause itself, and of the rows of its tables."""
    document = pack.document(clause.citation.document)
    if kind := _find_document_change(document, before, after):
        yield PolicyEvent(kind, "document", document.id, document, citation=None)
    for kind in _list_date_changes(clause.dates, before, after):
        yield PolicyEvent(kind, "clause", clause.id, document, citation=None)
    yield from _row_events(clause, pack, before, after, deployment)


def _find_document_change(document: Document, before: DatedVerdict, after: DatedVerdict) -> str | None:
    """Return the kind of event that made a document count or stop counting, if either happened."""
    counted_before = document.set_aside(before.as_of, before.known) is None
    counts_after = document.set_aside(after.as_of, after.known) is None
    if counted_before == counts_after:
        return None
    if counted_before:
        return "ends"
    # If moving the publication cut-off alone makes a difference, the document was published in between.
    is_newly_known = document.set_aside(after.as_of, before.known) != document.set_aside(after.as_of, after.known)
    return "published" if is_newly_known else "begins"


def _list_date_changes(dates: ValidityPeriod, before: DatedVerdict, after: DatedVerdict) -> Iterator[str]:
    """Yield the kinds of event that the dates of a clause or row give between two moments."""
    if dates.begun_by(before.as_of) != dates.begun_by(after.as_of):
        yield "begins"
    if dates.over_by(before.as_of) != dates.over_by(after.as_of):
        yield "ends"
    if dates.known_on(before.known) != dates.known_on(after.known):
        yield "published" if dates.known_on(after.known) else "withdrawn"


def _row_events(clause: Clause, pack: Pack, before: DatedVerdict, after: DatedVerdict, deployment: Deployment) -> Iterator[PolicyEvent]:
    table_ids = set(matrices_read(clause))
    tables_read = [table for table in pack.matrices if table.id in table_ids]
    dated_tables = {table.id: table for table in tables_read if table.dated}
    if not dated_tables:
        return
    items_by_row = _find_items_by_row(clause, dated_tables, deployment)
    citations = dict(pack.matrix_citations)
    for table in dated_tables.values():
        citation = citations.get(table.id)
        document = pack.document(citation.document) if citation is not None else None
        for row in table.rows:
            if (table.id, row.id) not in items_by_row:
                continue
            items = tuple(dict.fromkeys(items_by_row[table.id, row.id]))
            for kind in _list_date_changes(row.dates, before, after):
                yield PolicyEvent(kind, "row", row.id, document, citation, table=table.id, items=items)


def _find_items_by_row(clause: Clause, tables: dict[str, Matrix], deployment: Deployment) -> dict[tuple[str, str], list[str]]:
    """Return the rows that may match the deployment, by the ids of table and row, with the nodes or other items that each is read for."""
    items_by_row: dict[tuple[str, str], list[str]] = {}
    for condition in (clause.applies, clause.requires):
        if condition is None:
            continue
        for table_id, row, item in rows_consulted(condition, tables, deployment):
            items = items_by_row.setdefault((table_id, row.id), [])
            if item is not None:
                items.append(item)
    return items_by_row


def _waiver_events(clause: Clause, before: DatedVerdict, after: DatedVerdict) -> Iterator[PolicyEvent]:
    old_statuses = [status for status in before.waivers if status.waiver.clause == clause.id]
    new_statuses = [status for status in after.waivers if status.waiver.clause == clause.id]
    for old, new in zip(old_statuses, new_statuses, strict=True):
        if old.counts != new.counts:
            kind = "begins" if new.counts else "ends"
            yield PolicyEvent(kind, "waiver", new.waiver.reference, document=None, citation=None)


def _contract_events(clause: Clause, pack: Pack, before: DatedVerdict, after: DatedVerdict) -> Iterator[PolicyEvent]:
    ended_before = before.verdict.deployment.listing(CONTRACTS).ended
    for contract in after.verdict.deployment.listing(CONTRACTS).ended:
        if contract not in ended_before and CONTRACTS in fields_read(clause, pack.matrices):
            party = str(contract.values.get("contracts.party", contract.name))
            yield PolicyEvent("ends", "contract", party, document=None, citation=None)
