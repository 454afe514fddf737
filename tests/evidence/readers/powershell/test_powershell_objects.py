"""Facts about Windows clusters, Exchange, SQL Server and vSphere from pasted PowerShell objects and `.vmx` files."""

import pytest

from evidence_samples import SAMPLES
from supportable.evidence.read import read_files
from supportable.evidence.readers import READERS
from supportable.evidence.readers.powershell.powershell_kinds import KINDS
from supportable.facts.fact import ABSENT

RESOURCES = "Name  State  OwnerGroup    ResourceType\n----  -----  ----------    ------------\n"
COPIES = (
    "Name       Status   CopyQueue ReplayQueue LastInspectedLogTime ContentIndex\n"
    "                    Length    Length                           State\n"
    "----       ------   --------- ----------- -------------------- ------------\n"
)
HOSTS = "Name ConnectionState PowerState NumCpu MemoryUsageGB Version\n---- --------------- ---------- ------ ------------- -------\n"
NO_COUNTS = {"workload.database_copies": None, "workload.fewest_database_copies": None}


def copies(*names: str) -> str:
    """Return the table of these copies; one that is written with `*` is the active one."""
    return COPIES + "".join(
        f"{name[:-1]} Mounted 0 0 Healthy\n" if name.endswith("*") else f"{name} Healthy 0 0 04.03.2026 09:10:11 Healthy\n"
        for name in names
    )


def disks(*rows: str) -> str:
    return '"FriendlyName","BusType","IsBoot","IsClustered"\n' + "".join(f"{row}\n" for row in rows)


# Each text with facts that it must give; `None` for one that must stay unknown. A field of nodes is asked of the first node.
CASES: dict[str, tuple[str, dict[str, object]]] = {
    "PowerCLI's cluster": ("PS C:\\> Get-Cluster | fl Name,EVCMode\n\nName    : P1\nEVCMode : intel-skylake\n", {"cluster.service": None}),
    "a name that somebody chose": ("PS C:\\> Get-Cluster | select Name\n\nName\n----\nP1\n", {"cluster.service": None}),
    "Windows' cluster": ("PS C:\\> Get-Cluster\n\nName\n----\nC1\n", {"cluster.service": "mscs", "cluster.name": "C1"}),
    "kept properties": (
        "...\nDynamicQuorum : 1\n...\nName          : C1\n[...]\nS2DEnabled    : 0\n",
        {"cluster.name": "C1", "cluster.storage_spaces_direct": False},
    ),
    "kept properties of a server": (
        "Fqdn : a.example\nAdminDisplayVersion : Version 15.1 (Build 2507.6)\n",
        {"workload.cumulative_update": 23},
    ),
    "kept properties below their command": (
        "PS C:\\> Get-Cluster | Format-List *\n\nAddEvictDelay : 60\nName : C1\n",
        {"cluster.name": "C1"},
    ),
    "lists of two kinds": ("Name : C1\nS2DEnabled : 0\n\nName : N1\nNodeWeight : 1\n", {"cluster.name": "C1"}),
    "a list above a table": (
        "QuorumResource : Disk\nQuorumType : DiskOnly\n\n" + RESOURCES + "Vm    Online Vm            Virtual Machine\n",
        {"cluster.quorum": "disk-only", "workload.product": "hyper-v"},
    ),
    "CSV from a spreadsheet": (
        "sep=;\nOur servers;;\nName; Edition ;Admin Display Version\n;;\nA;Standard;Version 15.1 (Build 2507.6)\n",
        {"workload.release": "2016", "workload.edition": "standard"},
    ),
    "an inventory": ("Host,OSName\na,Windows Server 2019 Standard\n", {"nodes.os.release": None}),
    "a share beside an instance": (
        RESOURCES + "Sql   Online Role          SQL Server\nFs    Online Role          File Server\n",
        {"workload.product": "sql-server", "workload.topology": "failover-cluster-instance"},
    ),
    "a type that dots cut": (
        RESOURCES + "Ag    Online Ag            SQL Server Availabi...\n",
        {"workload.topology": "availability-group"},
    ),
    "a type that dots cut too early": (RESOURCES + "Ag    Online Ag            SQL Server A...\n", {"workload.product": None}),
    "a type that was wrapped": (
        RESOURCES + "Wmi   Online Cluster Group Virtual Machine\n                           Cluster WMI\n",
        {"workload.product": None},
    ),
    "blanks drawn together": (
        "Name State OwnerGroup ResourceType\nCluster Name Online Cluster Group Network Name\n"
        "My AG Online My AG SQL Server Availability Group\n",
        {"workload.topology": "availability-group"},
    ),
    "a witness left behind": (RESOURCES + "Old   Failed Cluster Group File Share Witness\n", {"cluster.witness.kind": None}),
    "shared volumes": ("Name   State  Node\n----   -----  ----\nDisk 1 Online n1\n", {"cluster.shared_volumes": True}),
    "Storage Spaces Direct": (
        "CacheModeHDD : ReadWrite\nCacheState : Disabled\nState : Enabled\n",
        {"cluster.storage_spaces_direct": True},
    ),
    "a pool of one machine": ("FriendlyName : Local\nIsPrimordial : False\nIsClustered : False\n", {"cluster.storage_spaces": None}),
    "a SAN in the pool": ("CanPool : False\nCannotPoolReason : In a Pool\nBusType : iSCSI\n", {"cluster.san_in_pool": True}),
    "a SAN beside the pool": ("CanPool : False\nCannotPoolReason : Offline\nBusType : iSCSI\n", {"cluster.san_in_pool": None}),
    "iSCSI in a guest": (disks("Msft Virtual Disk,SAS,True,False", "Array,iSCSI,False,True"), {"cluster.shared_storage": "in-guest-iscsi"}),
    "iSCSI on hardware": (disks("RAID 1,RAID,True,False", "Array,iSCSI,False,True"), {"cluster.shared_storage": None}),
    "a shared virtual disk": (
        disks("VMware Virtual disk,SAS,True,False", "VMware Virtual disk,SAS,False,True"),
        {"cluster.shared_storage": None},
    ),
    "an array's name in a guest": (
        disks("VMware Virtual disk,SAS,True,False", "Array,SAS,False,True"),
        {"cluster.shared_storage": None},
    ),
    "a known maker": ("Domain : a.example\nManufacturer : HPE\nModel : ProLiant DL380 Gen11\n", {"nodes.virtual": False}),
    "an unknown maker": ("Domain : a.example\nManufacturer : Example\nModel : M1\n", {"nodes.virtual": None}),
    "an owner's asset tag": ("SMBIOSAssetTag : 4711\n", {"nodes.cloud": None}),
    "all copies": (
        copies("A 1\\N1*", "A 1\\N2", "A 1\\N3", "B\\N2*"),
        {"workload.database_copies": 3, "workload.fewest_database_copies": 1, "nodes.mounted_databases": 1},
    ),
    "copies on one server": (copies("A\\N1*", "B\\N1"), {"nodes.mounted_databases": 2, **NO_COUNTS}),
    "copies of one database": (copies("A\\N1*", "A\\N2"), {"nodes.mounted_databases": None, **NO_COUNTS}),
    "copies of some databases": ("PS C:\\> Get-MailboxDatabaseCopyStatus A*\n" + copies("A\\N1*", "A\\N2", "A2\\N1*"), NO_COUNTS),
    "copies in two groups": (copies("A\\N1*", "A\\N2", "B\\X1*", "B\\X2"), {"nodes.mounted_databases": None, **NO_COUNTS}),
    "a server alone": (copies("A\\N1*", "B\\N1*"), {"workload.product": "exchange-server", "workload.topology": None}),
    "values left of their column": (
        "Name   Member Servers            Operational Servers\n----   --------------            -------------------\nd {A, B}   {A}\n",
        {"workload.topology": "database-availability-group"},
    ),
    "a list in CSV": (
        '"Name","Servers","WitnessServer"\n"D","System.Collections.ArrayList","n1"\n',
        {"workload.topology": "database-availability-group", "cluster.witness.is_member": None},
    ),
    "the registry": (
        "Edition    : Standard Edition\nPatchLevel : 13.3.6300.2\n",
        {
            "workload.version": "13.0.6300.2",
            "workload.service_pack": 3,
            "nodes.workload_release": "sql-server-2016",
            "workload.edition": "standard",
        },
    ),
    "a tool's own instance": ("Edition    : Express Edition\nPatchLevel : 15.0.2000.5\n", {"workload.product": None}),
    "an instance beside the clustered one": (
        "PatchLevel,Edition,ClusterName\n14.0.1000.169,Standard Edition,\n15.0.2000.5,Enterprise Edition,V1\n",
        {"workload.release": "sql-server-2019", "workload.edition": "enterprise"},
    ),
    "a group of dbatools": (
        "ClusterType : External\nAvailabilityReplicas : {A, B, C}\n",
        {"workload.replicas": 3, "cluster.service": None},
    ),
    "a long group": ("AvailabilityReplicas : {A, B, C, D...}\n", {"workload.topology": "availability-group", "workload.replicas": None}),
    "replicas": (
        "Name,Role,AvailabilityMode\nA,Primary,SynchronousCommit\nB,Secondary,SynchronousCommit\nC,Secondary,AsynchronousCommit\n",
        {"workload.replicas": 3, "workload.synchronous_replicas": 2},
    ),
    "hosts": (HOSTS + "e1   Connected       PoweredOn      40        39,159   8.0.3\n", {"nodes.hypervisor_version": "8.0.3"}),
    "hosts of two versions": (
        HOSTS + "e1 Connected PoweredOn 4 3.1 8.0.3\ne2 Connected PoweredOn 4 3.1 7.0.3\n",
        {"nodes.hypervisor": "vmware", "nodes.hypervisor_version": None},
    ),
    "a host without its version": (
        HOSTS + "e1 Connected PoweredOn 4 3.1 8.0.3\ne2 NotResponding Unknown 4 0.0\n",
        {"nodes.hypervisor": "vmware", "nodes.hypervisor_version": None},
    ),
    "a host of Hyper-V": (
        "PS C:\\> Get-VMHost\n\nName LogicalProcessorCount\n---- ---------------------\nH1   8\n",
        {"nodes.hypervisor": None},
    ),
    "bus sharing": (
        SAMPLES["vmx"][0][1].decode(),
        {"cluster.scsi_bus_sharing": "physical", "cluster.shared_disk_controller": "pvscsi", "cluster.shared_storage": None},
    ),
    "multi-writer": (
        'scsi0.virtualDev = "pvscsi"\nscsi1.virtualDev = "lsisas1068"\nscsi1.sharedBus = "none"\nscsi1:0.sharing = "multi-writer"\n',
        {
            "cluster.shared_storage": "vmdk-multi-writer",
            "cluster.shared_disk_controller": "lsi-logic-sas",
            "cluster.scsi_bus_sharing": ABSENT,
        },
    ),
    "a disk that was removed": (
        'virtualHW.version = "19"\nscsi1:0.sharing = "multi-writer"\nscsi1:0.present = "FALSE"\n',
        {"nodes.hypervisor": "vmware", "cluster.shared_storage": None},
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_a_text_gives_its_facts_and_no_others(case: str):
    """What a pasted text proves is known, and what it only suggests stays unknown."""
    text, expected = CASES[case]
    deployment = read_files({"pasted.txt": text.encode()}).deployment
    nodes = deployment.listing("nodes").items
    values = {**deployment.values, **(nodes[0].values if nodes else {})}

    assert {field: values.get(field) for field in expected} == expected


def test_every_identifying_property_contains_a_reader_keyword():
    """A reader is tried only if one of its keywords occurs, so each identifying property set must contain a keyword."""
    words = READERS["failover_cluster_json"]
    silent = [
        entry
        for kind in KINDS
        for entry in kind.identifying
        if not any(all(any(word in name for word in words) for name in names.split("|")) for names in entry.split())
    ]

    assert silent == []


def test_a_validation_report_gives_its_date_and_no_result():
    """The file name gives the date; the message explains how to provide the result."""
    name = "Validation Report 2026.03.04 At 10.11.12.htm"
    reading = read_files({name: b"<html>any</html>"})

    assert reading.deployment.values == {"cluster.validation_report": name.removesuffix(".htm"), "cluster.validated_on": "2026-03-04"}
    assert [(skipped.file, "validation: passed" in skipped.reason) for skipped in reading.unread] == [(name, True)]
