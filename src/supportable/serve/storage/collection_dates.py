"""Stores when and on which machines the evidence of a saved deployment was collected, as parts of the JSON of `knowledge.py`.

A `NodeReport` record describes one bundle or support archive. It is either an *upload*, which a person sent, or *live*: a report that a
node sent itself. The records are stored in four parts, each with a function that writes it and one that reads it back:

    dates_to_store      parse_stored_dates   the date, and the *remedies*: what to do about items that the collector failed to get
    losses_to_store     parse_stored_losses  the *losses*: archives that could not be read to their end
    set_aside_to_store  with_set_aside       the uploads that do not count in full, such as one that a newer upload replaced
    machines_to_store   with_machines        host name, node id and addresses, which tell the nodes apart

The date of a live report is not stored with the facts, because a report that changes no fact adds no step to the deployment's history.
`dates_of_reports` reads it from the table of reports.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from supportable.evidence.layouts.expected_items import with_lost_item
from supportable.evidence.layouts.times import add_time
from supportable.evidence.node_reports.losses import list_unreplaced
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ArchiveLoss, CollectedBy, MembershipSign, NodeReport, ReportUse, Source, UnclearInput
from supportable.facts.field_names import NODES
from supportable.facts.item_names import item_key
from supportable.serve.identifying.citations import is_live, report_folder
from supportable.serve.storage.database import Database


def dates_to_store(deployment: Deployment) -> list[tuple[str, ...]]:
    """Return the machine, file, date and remedies of the uploads, and of the reports with failed items."""
    dated = [record for record in _cited_uploads(deployment) if record.date]
    uploads = [(record.machine, record.source.file, record.date, *record.remedies) for record in dated]
    return [*uploads, *incomplete_reports(deployment)]


def incomplete_reports(deployment: Deployment) -> list[tuple[str, ...]]:
    """Return the reports in which an item failed, as they are stored: without their date."""
    stored: set[tuple[str, ...]] = set()
    for record in deployment.collected:
        if record.remedies and is_live(record.source):
            stored.add((record.machine, record.source.file, "", *record.remedies))
    return sorted(stored)


def _cited_uploads(deployment: Deployment) -> list[NodeReport]:
    """Return each upload that a fact or a program still cites. The last of one folder counts."""
    uploaded = {record.folder: record for record in deployment.collected if not is_live(record.source)}
    if not uploaded:
        return []
    facts = [*deployment.facts.values(), *(fact for node in deployment.nodes for fact in node.facts.values())]
    files = {source.file for fact in facts for source in fact.sources}
    files.update(observation.source.file for observation in deployment.unattributed)
    files.update(program.source.file for program in deployment.programs)
    current = [record for record in uploaded.values() if record.use.is_current]
    return [record for record in current if any(map(record.holds, files))]


def parse_stored_dates(stored: Iterable[Sequence[str]]) -> tuple[NodeReport, ...]:
    """Parse what `dates_to_store` returned."""
    return tuple(NodeReport(machine, Source(file), date=date, remedies=tuple(remedies)) for machine, file, date, *remedies in stored)


def losses_to_store(deployment: Deployment) -> list[tuple[object, ...]]:
    """Return the machine, file, date and losses of each report that later evidence has not made up for."""
    stored = []
    for record in list_unreplaced(deployment):
        date = "" if is_live(record.source) else record.date
        stored.append((record.machine, record.source.file, date, record.losses))
    return list(dict.fromkeys(stored))


def parse_stored_losses(stored: Iterable[Sequence[Any]]) -> tuple[NodeReport, ...]:
    """Parse what `losses_to_store` returned."""
    records = []
    for machine, file, date, losses in stored:
        # An entry with more than three values is a failed item, which `parse_configuration_losses` reads.
        of_archives = tuple(ArchiveLoss(*loss[:3]) for loss in losses if not any(loss[3:]))
        records.append(NodeReport(machine, Source(file), date=date, losses=of_archives))
    return tuple(records)


def parse_configuration_losses(stored: Iterable[Sequence[Any]]) -> list[UnclearInput]:
    """Return the failed items that earlier versions stored among the losses, with their cluster software and field."""
    records: list[UnclearInput] = []
    for machine, file, _, losses in stored:
        for item, reason, remedy, *shown in losses:
            if any(shown):
                records += with_lost_item(NodeReport(machine, Source(file)), item, reason, remedy).unclear_inputs
    return records


def set_aside_to_store(deployment: Deployment) -> list[tuple[str, ...]]:
    """Return the machine, file, date, kind and use of the uploaded reports that did not count in full."""
    nodes = {item_key(NODES, node.name) for node in deployment.nodes}
    stored: list[tuple[str, ...]] = []
    # The last upload of one name counts.
    for record in {record.folder: record for record in deployment.collected}.values():
        # Its machine was no member of the cluster when it was read, but is one now.
        has_joined = record.use is ReportUse.OUTSIDE and item_key(NODES, record.machine) in nodes
        if record.use is not ReportUse.WHOLE and not has_joined:
            stored.append((record.machine, record.source.file, record.date, record.kind.name, record.use.value))
    return stored


def with_set_aside(records: Sequence[NodeReport], stored: Iterable[Sequence[str]]) -> tuple[NodeReport, ...]:
    """Add to the other stored records what `set_aside_to_store` returned."""
    set_aside = {}
    for machine, file, date, kind, use in stored:
        source = Source(file)
        set_aside[source] = NodeReport(machine, source, date=date, kind=CollectedBy[kind], use=ReportUse(use))
    marked = [record._replace(use=set_aside.get(record.source, record).use) for record in records]
    present_sources = {record.source for record in records}
    return (*marked, *(record for source, record in set_aside.items() if source not in present_sources))


def machines_to_store(deployment: Deployment) -> dict[str, dict[str, object]]:
    """Return, by file, what tells which node an upload is from, so that later ones can be placed."""
    stored: dict[str, dict[str, object]] = {}
    for record in _cited_uploads(deployment):
        if record.host:
            stored[record.source.file] = {
                "machine": record.machine,
                "host": record.host,
                "cluster": record.cluster,
                "node_id": record.node_id,
                "addresses": record.addresses,
                "configured": record.configured_nodes,
                "time": record.time,
                "zone": record.zone,
                "kind": record.kind.name,
                "belonging": record.belonging.value,
            }
    return dict(sorted(stored.items()))


def with_machines(records: Sequence[NodeReport], stored: Mapping[str, Mapping[str, Any]]) -> tuple[NodeReport, ...]:
    """Add to the other stored records what `machines_to_store` returned."""
    files = {record.source.file for record in records}
    undated = [NodeReport(plain["machine"], Source(file)) for file, plain in stored.items() if file not in files]
    return tuple(_add_machine(record, stored.get(record.source.file)) for record in (*records, *undated))


def _add_machine(record: NodeReport, plain: Mapping[str, Any] | None) -> NodeReport:
    if plain is None or plain["machine"] != record.machine:
        return record
    return record._replace(
        # Earlier versions stored only the day.
        time=plain.get("time", ""),
        zone=plain.get("zone", ""),
        host=plain["host"],
        cluster=plain["cluster"],
        node_id=plain["node_id"],
        addresses=tuple(plain["addresses"]),
        configured_nodes=tuple((name, node_id, tuple(links)) for name, node_id, links in plain["configured"]),
        kind=CollectedBy[plain["kind"]],
        belonging=MembershipSign(plain["belonging"]),
    )


def dates_of_reports(database: Database, deployment: str) -> tuple[NodeReport, ...]:
    """Return when the last report of each node was collected, unless its facts were discarded."""
    query = "SELECT node, collected_at FROM node_reports WHERE tenant = 'local' AND deployment = ? AND known != '' ORDER BY node"
    return tuple(make_report_record(row["node"], row["collected_at"]) for row in database.rows(query, deployment))


def make_report_record(node: str, collected_at: str) -> NodeReport:
    """Return the record of a node's report."""
    return add_time(NodeReport(node, Source(f"{report_folder(node)}/")), [collected_at])
