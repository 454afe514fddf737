"""Describes the files and sections of a report (the bundle or archive of one machine), so that those of two reports can be compared.

Each is an *item*. Its `subject` says what it shows, so that a newer report's item can replace the older one with the same subject:

>>> item = describe_item("db1/etc/corosync.conf", "", FileResult(reader_names=("corosync-conf",), records=[], reason=None))
>>> item.subject, item.scope.name, item.is_live
('corosync-conf', 'COROSYNC', False)

The sets of names below are those of readers. The CIB is Pacemaker's configuration.
"""

import re
from enum import Enum, auto
from typing import NamedTuple

from supportable.evidence.reader_calls import FileResult
from supportable.facts.fact import Source

CIB = "pacemaker-cib"
_SINGLE_INSTANCE_FORMATS = {CIB, "corosync-conf", "package-list", "os-release", "ip-address"}
"""These formats show the same thing under any file name."""
_PACEMAKER_QUERIES = {"crm-mon", "crm-report", "pcs-status"}
_PACEMAKER = {CIB, *_PACEMAKER_QUERIES, "crm-configure", "pcs-config", "pcs-stonith", "pacemaker-option-lines"}
_COROSYNC_QUERIES = {"corosync-cmapctl", "corosync-quorumtool", "corosync-cfgtool", "corosync-qdevice"}
_COROSYNC = {*_COROSYNC_QUERIES, "corosync-conf", "pcs-quorum-config"}
_OTHER_QUERIES = {"patronictl", "clustat", "veritas-hastatus", "serviceguard-cmviewcl", "crsctl-resources"}
_CLUSTER_CMDLETS = ("Get-Cluster", "Get-DatabaseAvailabilityGroup")
_EPOCHS = (r'\sadmin_epoch="([0-9]{1,12})"', r'\sepoch="([0-9]{1,12})"')


class ItemScope(Enum):
    """What an item describes: its own machine, or settings that all nodes share."""

    MACHINE = auto()
    PACEMAKER = auto()
    COROSYNC = auto()
    OTHER_CLUSTER = auto()


class ReportItem(NamedTuple):
    """A file or section that was read, with the `sources` of its findings."""

    file: str
    subject: str
    """Items with one subject show the same thing. What only the older has is gone, if the newer `is_whole`."""
    is_whole: bool
    sources: frozenset[Source]
    scope: ItemScope
    is_live: bool
    """Whether it is the reply of a running cluster."""
    epoch: tuple[int, ...] = ()
    """The version of a CIB, which grows with each change."""


def describe_item(file: str, text: str, result: FileResult, *, title: str = "", is_filtered: bool = False) -> ReportItem:
    """Return the description of a file, or of its section with a `title`."""
    readers = set(result.reader_names)
    name = (title or file).rpartition("/")[2]
    subject = " ".join(sorted(readers))
    if is_filtered or subject not in _SINGLE_INSTANCE_FORMATS:
        subject += f" {name}"

    scope = _choose_scope(readers, name)
    is_query = bool(readers & (_PACEMAKER_QUERIES | _COROSYNC_QUERIES))
    is_live = scope is ItemScope.OTHER_CLUSTER or (is_query and scope is not ItemScope.MACHINE)
    item = ReportItem(
        file=file,
        subject=subject,
        is_whole=result.reason is None,
        sources=frozenset(entry.source for entry in result.records),
        scope=scope,
        is_live=is_live,
    )
    if subject != CIB:
        return item
    # Pacemaker leaves the status out when it writes the CIB to disk.
    is_from_disk = (title or file).endswith(("/cib/cib.xml", "/crm/cib.xml")) or "<status" not in text
    numbers = [re.search(pattern, text[:2048]) for pattern in _EPOCHS]
    epoch = tuple(int(number[1]) if number else 0 for number in numbers)
    return item._replace(is_live=not is_from_disk, epoch=epoch)


def _choose_scope(readers: set[str], name: str) -> ItemScope:
    # `sysinfo.txt` shares its reader with `crm_mon.txt`.
    if readers & _PACEMAKER and name != "sysinfo.txt":
        return ItemScope.PACEMAKER
    if readers & _COROSYNC:
        return ItemScope.COROSYNC
    if readers & _OTHER_QUERIES or name.startswith(_CLUSTER_CMDLETS):
        return ItemScope.OTHER_CLUSTER
    return ItemScope.MACHINE
