"""Parses what the collector saves about the disks and the watchdog of SBD (a fencing daemon), and about the volumes of database files.

`gathered/command_value.py` picks the parser by the file's name. The results count only if other evidence shows that SBD, or SQL Server,
is in use.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.reader import ConditionalObservation
from supportable.facts.fact import THIS_MACHINE, Source

_SBD_IN_USE = (("cluster.sbd", (True,)),)
# `KNAME="sdb1" TYPE="part" FSTYPE=""`
_BLOCK_DEVICE = re.compile(r'KNAME="(?P<name>[^"]+)" TYPE="(?P<type>[^"]+)" FSTYPE="(?P<content>[^"]*)"')
_PLAIN_TYPES = ("disk", "part", "mpath")
_UNUSUAL_FILE_SYSTEMS = {"btrfs": "btrfs", "zfs": "zfs", "ext2": "other", "ext3": "other", "vfat": "other"}
_USUAL_FILE_SYSTEMS = {"xfs", "ext4"}


def sbd_disk_layers(text: str, source: Source) -> Iterator[ConditionalObservation]:
    """Read from `lsblk --inverse --pairs` whether SBD's disks are plain, or lie on LVM, RAID or DRBD.

    A plain disk with a file system may not be dedicated to SBD, so it gives no answer.
    """
    rows = [_BLOCK_DEVICE.fullmatch(line.strip()) for line in text.split("\n")]
    for number, row in enumerate(rows, source.line or 1):
        if row and (row["type"].startswith(("lvm", "raid")) or row["name"].startswith("drbd")):
            yield ConditionalObservation("cluster.sbd_disk_plain", False, source._replace(line=number), needs=_SBD_IN_USE)
            return
    if all(row and row["type"] in _PLAIN_TYPES and row["content"] in ("", "mpath_member") for row in rows):
        yield ConditionalObservation("cluster.sbd_disk_plain", True, source, needs=_SBD_IN_USE, from_absence=True)


def watchdog_kind(text: str, source: Source) -> Iterator[ConditionalObservation]:
    """Read the identity of a watchdog in sysfs. One that a hypervisor emulates counts as hardware."""
    if re.fullmatch(r"[\w /()+.-]{1,32}", text):
        kind = "softdog" if text == "Software Watchdog" else "hardware"
        yield ConditionalObservation("nodes.watchdog", kind, source, THIS_MACHINE, needs=_SBD_IN_USE)


def database_file_system(text: str, source: Source) -> Iterator[ConditionalObservation]:
    """Read the file systems of SQL Server's database files, one on each line.

    An unusual one decides: `xfs` and `btrfs` give `btrfs`. Without one, the usual ones count only if no unknown one is among them.
    """
    kinds = text.split()
    unusual = [_UNUSUAL_FILE_SYSTEMS[kind] for kind in kinds if kind in _UNUSUAL_FILE_SYSTEMS]
    if unusual or _USUAL_FILE_SYSTEMS.issuperset(kinds):
        yield ConditionalObservation("workload.file_system", min(unusual or kinds), source, applications=("sql-server",))
