"""Extracts what one node sees of things that span the cluster, from the objects that our collector exports.

Whether any cluster disk is mounted in a folder, for example, can be seen only by each disk's owner. So a node yields a `FieldPart` for
every disk, whose value is `None` if it cannot see that disk. `evidence/concluding/node_views.py` joins the parts of all nodes.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.evidence.readers.reader import FieldPart
from supportable.facts.fact import Source

_TRUTHS = {"true": True, "false": False}
_FILE_FLAGS = {"Compressed": "nodes.data_compressed", "Encrypted": "nodes.data_encrypted_by_efs"}
_ROUND_TRIP = "cluster.round_trip_ms"


def list_field_parts(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[FieldPart]:
    """Yield the parts among the objects of one output."""
    for disk in objects["cluster-disk"]:
        source = Source(disk.file, disk.line, "Get-Partition AccessPaths")
        yield FieldPart("cluster.mounted_volumes", disk.word("Name"), _TRUTHS.get(disk.word("InFolder")), source)
    for copy in objects["copy-disk"]:
        yield _sector_sizes(copy)
    for ping in objects["round-trip"]:
        yield from _round_trip(ping)
    for flag, field in _FILE_FLAGS.items():
        yield from _instance_parts(objects["database-storage"], flag, field)


def _non_negative_number(ps_object: PowerShellObject, name: str) -> int | None:
    value = ps_object.get(name)
    number = value.number if value is not None else None
    return number if number is not None and number >= 0 else None


def _sector_sizes(copy: PowerShellObject) -> FieldPart:
    logical, physical = _non_negative_number(copy, "LogicalSectorSize"), _non_negative_number(copy, "PhysicalSectorSize")
    sizes = f"{logical}/{physical}" if logical and physical else None
    source = Source(copy.file, copy.line, "Get-Disk, sector sizes")
    return FieldPart("workload.copies_on_one_disk_type", copy.word("Server").casefold(), sizes, source, group=copy.word("Database"))


def _round_trip(ping: PowerShellObject) -> Iterator[FieldPart]:
    """Yield the measured time, and the opposite direction without a value, so that the other node's measurement is needed too."""
    sender, receiver = ping.word("From").casefold(), ping.word("To").casefold()
    source = Source(ping.file, ping.line, "Win32_PingStatus ResponseTime")
    yield FieldPart(_ROUND_TRIP, f"{sender} {receiver}", _non_negative_number(ping, "ResponseTime"), source)
    yield FieldPart(_ROUND_TRIP, f"{receiver} {sender}", None, source)


def _instance_parts(files: Sequence[PowerShellObject], flag: str, field: str) -> Iterator[FieldPart]:
    """Yield for each SQL Server instance whether its files have a flag such as `Compressed`.

    The value is `None` if this node cannot see some of the files, and `False` if all lack the flag and are on the cluster's disks.
    If any file has the flag, nothing is yielded: `application_storage_facts` reports that.
    """
    by_instance: defaultdict[str, list[PowerShellObject]] = defaultdict(list)
    for file in files:
        if file.word(flag) == "true":
            return
        by_instance[file.word("ClusterName").casefold()].append(file)
    for name, instance_files in by_instance.items():
        source = Source(instance_files[0].file, instance_files[0].line, f"database files as the active node shows them, {flag}")
        if any(file.word(flag) != "false" for file in instance_files):
            yield FieldPart(field, name, None, source)
        elif name and all(file.word("IsClustered") == "true" for file in instance_files):
            yield FieldPart(field, name, False, source)
