"""Extracts Storage Spaces (Direct) and in-guest shared disks from the Windows storage cmdlets, and how an application's files are stored.

A pool with `FriendlyName: S2D on C1`, for example, shows both Storage Spaces and Storage Spaces Direct.

The inputs are `Get-ClusterStorageSpacesDirect`, `Get-StoragePool`, `Get-PhysicalDisk`, `Get-Disk` and Win32_DiskPartition. JSON has bus
types as numbers (STORAGE_BUS_TYPE in winioctl.h). Primordial and local pools are ignored.
"""

from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_BUSES = {"6": "fibre channel", "9": "iscsi", "10": "sas", "11": "sata", "17": "nvme", "18": "scm"}
_SAN_BUSES = {"fibre channel", "iscsi"}
_LOCAL_BUSES = {"sas", "sata", "nvme", "scm"}
_BASIC_PARTITION_TYPES = {"Installable File System", "GPT: System", "GPT: Basic Data", "Unknown", "GPT: Unknown"}
"""Partition types. Windows has other names for those of dynamic disks, so a type that it calls unknown is none of them."""
_DIRECT_POOL = "S2D on "
"""The prefix of the pool name that `Enable-ClusterStorageSpacesDirect` creates."""
_FILE_SYSTEMS = {"ntfs", "refs"}
_FAT_FILE_SYSTEMS = {"fat", "fat32", "exfat"}
_FLAGS = {"Compressed": "nodes.data_compressed", "Encrypted": "nodes.data_encrypted_by_efs", "Deduplicated": "nodes.data_deduplicated"}


def storage_facts(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[Observation]:
    """Yield the facts from the objects of one output."""
    for settings in objects["spaces-direct"]:
        state = settings.get("State")
        if state is not None and state.text in ("Enabled", "Disabled"):
            yield observe_at("cluster.storage_spaces_direct", state.text == "Enabled", state, "Get-ClusterStorageSpacesDirect State")
    for pool in objects["storage-pool"]:
        is_direct = pool.word("FriendlyName").startswith(_DIRECT_POOL)
        is_cluster_pool = pool.word("IsClustered") == "true" and pool.word("IsPrimordial") == "false"
        if is_direct or is_cluster_pool:
            yield observe_at("cluster.storage_spaces", True, pool, "Get-StoragePool")
        if is_direct:
            yield observe_at("cluster.storage_spaces_direct", True, pool, "Get-StoragePool FriendlyName")
    yield from _san_in_pool([disk for disk in objects["physical-disk"] if disk.word("CannotPoolReason") == "In a Pool"])
    yield from _guest_storage(objects["disk"])
    yield from _basic_disks(objects["partition"])
    for disk in objects["cluster-disk"]:
        if disk.word("Dynamic") == "true":
            yield observe_at("nodes.cluster_disks", "dynamic", disk, "Win32_DiskPartition Type of a disk resource", THIS_MACHINE)


def _basic_disks(partitions: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield that the cluster's disks are basic if all disks are. A dynamic disk may be a local one, so it shows nothing."""
    types = {partition.word("Type") for partition in partitions}
    if types and types <= _BASIC_PARTITION_TYPES and partitions[0].is_collected_as("Win32_DiskPartition"):
        place = "no dynamic disk in Win32_DiskPartition"
        yield observe_at("nodes.cluster_disks", "basic", partitions[0], place, THIS_MACHINE)._replace(from_absence=True)


def _san_in_pool(disks: Sequence[PowerShellObject]) -> Iterator[Observation]:
    san_disks = [disk for disk in disks if _bus(disk) in _SAN_BUSES]
    if san_disks:
        yield observe_at("cluster.san_in_pool", True, san_disks[0], "Get-PhysicalDisk BusType")
    elif len(disks) > 1 and all(_bus(disk) in _LOCAL_BUSES for disk in disks):
        place = "no pooled disk of Get-PhysicalDisk is on iSCSI or Fibre Channel"
        yield observe_at("cluster.san_in_pool", False, disks[0], place)._replace(from_absence=True)


def _guest_storage(disks: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield in-guest iSCSI storage for a machine that boots from a virtual disk.

    Other shared disks cannot be classified: both a physical-mode raw device mapping and a passed-through adapter show the array's name.
    """
    boot = next((disk.word("FriendlyName").casefold() for disk in disks if disk.word("IsBoot") == "true"), "")
    if "virtual" not in boot:
        return
    for disk in disks:
        if disk.word("IsClustered") == "true" and _bus(disk) == "iscsi":
            yield observe_at("cluster.shared_storage", "in-guest-iscsi", disk, "Get-Disk BusType")


def _bus(disk: PowerShellObject) -> str:
    bus = disk.word("BusType").casefold()
    return _BUSES.get(bus, bus)


def application_storage_facts(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[Observation | ConditionalObservation]:
    """Yield how an application's program and databases are stored, from the objects that our collector makes for each file or folder.

    One database file with `Compressed: True` shows that data is compressed. The opposite needs `False` on every file.
    A file that the node could not see, such as one on another node's disk, has no properties. Nothing is then concluded about all files.
    """
    programs, files = objects["program-storage"], objects["database-storage"]
    if file_system := _common_file_system(programs):
        yield observe_at("nodes.program_file_system", file_system, programs[0], "volume of the program", THIS_MACHINE)
    on_fat = [file for file in files if file.word("FileSystem").casefold() in _FAT_FILE_SYSTEMS]
    if on_fat:
        yield observe_at("workload.file_system", "other", on_fat[0], "volumes of the databases")
    elif file_system := _common_file_system(files):
        # The field is the whole cluster's, so this is only a hint, which FAT on another node overrules.
        source = Source(files[0].file, files[0].line, "volumes of the databases")
        yield ConditionalObservation("workload.file_system", file_system, source, rank=INSTALLED, from_absence=True)
    for flag, field in _FLAGS.items():
        values = [file.word(flag) for file in files]
        place = f"database files, {flag}"
        if "true" in values:
            yield observe_at(field, True, files[values.index("true")], place, THIS_MACHINE)
        elif set(values) == {"false"}:
            yield observe_at(field, False, files[0], place, THIS_MACHINE)._replace(from_absence=True)


def _common_file_system(files: Sequence[PowerShellObject]) -> str | None:
    names = {file.word("FileSystem").casefold() for file in files}
    return names.pop() if len(names) == 1 and names <= _FILE_SYSTEMS else None
