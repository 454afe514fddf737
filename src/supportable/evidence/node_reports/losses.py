"""Finds the damaged archives that no other input makes up for.

An archive that was not read to its end is a *loss*: the rest could show anything, so the system is not called supported. But if db1's sos
report is cut short and the user adds a whole one of db1 that is at least as new, the loss no longer matters.
"""

import re
from collections.abc import Sequence

from supportable.facts.deployment import Deployment
from supportable.facts.fact import ArchiveLoss, CollectedBy, NodeReport
from supportable.facts.field_names import NODES
from supportable.facts.item_names import item_key


def find_losses(deployment: Deployment) -> tuple[ArchiveLoss, ...]:
    """Return the losses that no other input makes up for."""
    return tuple(dict.fromkeys(loss for record in list_unreplaced(deployment) for loss in record.losses))


def list_unreplaced(deployment: Deployment) -> list[NodeReport]:
    """Return the damaged reports that no whole one replaces."""
    # The server keeps earlier uploads, and the last of one name counts.
    latest = {(record.folder, record.machine): record for record in deployment.collected}
    whole_reports = [record for record in latest.values() if not record.losses]
    damaged = [record for record in deployment.collected if record.losses]
    return [record for record in damaged if not _is_replaced(record, whole_reports, deployment)]


def _is_replaced(damaged: NodeReport, whole_reports: Sequence[NodeReport], deployment: Deployment) -> bool:
    """Return whether a whole report of the same machine, at least as new, was given."""
    # Imported lazily for fast startup: few archives are damaged.
    from supportable.evidence.node_reports.members import is_same_machine, list_names
    from supportable.evidence.node_reports.precedence import is_newer

    same_day_or_later = [record for record in whole_reports if record.date >= damaged.date]
    recent_reports = [record for record in same_day_or_later if not is_newer(damaged, record)]
    if damaged.machine:
        return any(is_same_machine(damaged, record) for record in recent_reports)

    # Too little is left to tell the machine, except by the archive's name.
    archive = damaged.losses[0].what
    if any(record.source.file.startswith(f"{archive}/") for record in recent_reports):
        return True
    machine_reports = [record for record in recent_reports if record.kind is not CollectedBy.LOG]
    covered_machines = {name for record in machine_reports for name in list_names(record)}
    nodes = {item_key(NODES, node.name) for node in deployment.nodes}
    file_name = archive.rpartition("/")[2]
    in_file_name = {name for name in nodes | covered_machines if _has_word(file_name, name)}
    if in_file_name:
        return in_file_name <= covered_machines
    # It may be of any node, so each needs a whole report.
    return deployment.node_list.complete and nodes <= covered_machines


def _has_word(text: str, word: str) -> bool:
    return re.search(rf"(?i)(?<![a-z0-9]){re.escape(word)}(?![a-z0-9])", text) is not None
