"""Each value in the manual's table of usual keys means the same in a file, a cell and a question."""

import re

import pytest

from doc_examples import ROOT
from supportable import Advisor
from ways_in import as_values, fleet_statuses

DAY = "2026-12-29"
ADVISOR = Advisor()
SYSTEM, SERVICE, RELEASE = "nodes.os.release", "cluster.service", "workload.release"
PRODUCT, TOPOLOGY, HYPERVISOR = "workload.product", "workload.topology", "nodes.hypervisor"

WINDOWS = {SERVICE: "WSFC", SYSTEM: "Windows Server 2022"}
LINUX = {SERVICE: "Pacemaker", SYSTEM: "SLES 15 SP7"}
GROUP = {RELEASE: "SQL Server 2022", TOPOLOGY: "availability group", **WINDOWS, HYPERVISOR: "ESXi 8"}
INSTANCE = GROUP | {TOPOLOGY: "failover cluster instance"}
PATRONI = {RELEASE: "PostgreSQL 17", SERVICE: "Patroni", SYSTEM: "Debian 13"}
HOSTS = {SYSTEM: "Proxmox VE 9"}
NAME_TABLES = {SYSTEM: "operating-systems", RELEASE: "products"}

ROWS = {
    "product": (PRODUCT, [{}]),
    "release": (RELEASE, [{}]),
    "edition": ("workload.edition", [GROUP]),
    "topology": (TOPOLOGY, [{}]),
    "replicas": ("workload.replicas", [GROUP]),
    "file_system": ("workload.file_system", [GROUP, PATRONI]),
    "service": (SERVICE, [{}]),
    "witness": ("cluster.witness.kind", [WINDOWS]),
    "fencing_enabled": ("cluster.fencing_enabled", [LINUX]),
    "fence_agent": ("cluster.fence_agent", [LINUX]),
    "storage": ("cluster.storage", [GROUP, INSTANCE, HOSTS]),
    "shared_storage": ("cluster.shared_storage", [INSTANCE]),
    "sites": ("cluster.sites", [WINDOWS]),
    "configuration_store": ("cluster.configuration_store", [PATRONI]),
    "workgroup": ("cluster.workgroup", [GROUP]),
    "round_trip_ms": ("cluster.round_trip_ms", [LINUX]),
    "os": (SYSTEM, [{}]),
    "kernel": ("nodes.os.kernel", [{RELEASE: "SAP HANA 2.0 SPS08", SERVICE: "Pacemaker", SYSTEM: "RHEL 9.6"}]),
    "virtual": (HYPERVISOR, [LINUX]),
}
"""For the first key of a row: its field, and the systems to which each value is added."""

SURROUNDINGS = {
    "SQL Server|instance|group": WINDOWS | {RELEASE: "SQL Server 2022"},
    "Exchange|DAG": WINDOWS | {RELEASE: "Exchange Server SE"},
    "Hyper-V|Windows|File": WINDOWS,
    "Patroni|PostgreSQL|streaming": PATRONI,
    "Galera|MariaDB": {RELEASE: "MariaDB 11.8", TOPOLOGY: "Galera Cluster", SYSTEM: "Debian 13", "cluster.quorum_devices": "0"},
    "Proxmox": HOSTS | {"cluster.quorum_devices": "1"},
    "vSphere": {SYSTEM: "ESXi 8"},
}

OTHER_FIELDS = {
    ("workgroup", "passed"): "cluster.validation",
    ("workgroup", "failed"): "cluster.validation",
    ("virtual", "no"): "nodes.virtual",
    **{("virtual", cloud): "nodes.cloud" for cloud in ("Azure", "AWS", "Google Cloud")},
}

WORDS = {
    SYSTEM: "on {}",
    HYPERVISOR: "on {}",
    "nodes.cloud": "in {}",
    "nodes.virtual": "on physical servers",
    "nodes.os.kernel": "kernel {}",
    "workload.edition": "SQL Server {} edition",
    "workload.replicas": "with {} replicas",
    ("cluster.quorum_devices", "0"): "without an arbitrator",
    ("cluster.quorum_devices", "1"): "with qdevice",
    "cluster.sites": "in {} sites",
    "cluster.round_trip_ms": "with {} ms latency",
    "cluster.validation": "validation {}",
    "cluster.witness.kind": "with {} witness",
    ("cluster.witness.kind", "none"): "with no witness",
    ("cluster.shared_storage", "none"): "with no shared disks",
    ("cluster.fencing_enabled", "yes"): "with fencing enabled",
    ("cluster.fencing_enabled", "no"): "with fencing disabled",
    ("cluster.workgroup", "yes"): "in a workgroup",
    ("cluster.workgroup", "no"): "domain-joined",
    (PRODUCT, "other"): "",
}
"""How a sentence gives a value, unless it says "with VALUE"."""


def as_row(facts):
    """Return the cells for a system. An inventory has its own columns for hosts."""
    if facts[SYSTEM] not in (HOSTS[SYSTEM], SURROUNDINGS["vSphere"][SYSTEM]):
        return facts
    return facts | {SYSTEM: "", HYPERVISOR: facts[SYSTEM], "nodes.hypervisor_host": "yes"}


def documented_systems():
    """Yield the facts of a system for each single value in the table."""
    page = (ROOT / "docs/reference/deployment-files.md").read_text()
    table = page.partition("| under | key | examples |")[2].partition("| top level")[0]
    for key, examples in re.findall(r"^\|[^|]*\| `(\w+)`[^|]*\|(.*)\|$", table, re.MULTILINE):
        for value in dict.fromkeys(re.findall(r"`([^`]+)`", examples)):
            if value[0].isalnum() and value != "uname -r":
                field, systems = ROWS[key]
                field = OTHER_FIELDS.get((key, value), field)
                systems = [LINUX] if value == "DRBD" else systems
                yield from ((system or surroundings(value)) | {field: value} for system in systems)


def surroundings(product):
    """Return a system that a product or design runs on. It names what a question would infer, and a row would be asked for."""
    return next((system for pattern, system in SURROUNDINGS.items() if re.search(pattern, product)), LINUX)


def describe(facts):
    parts = [WORDS.get((field, value), WORDS.get(field, "with {}")).format(value) for field, value in facts.items()]
    return "Two-node cluster " + ", ".join(filter(None, parts))


@pytest.mark.system("needs many answers")
def test_each_documented_value_gives_one_status(command, tmp_path, sweep):
    """Each is also recognised in the file and the question."""
    systems = sweep.of(documented_systems(), sample=25)
    in_cells = fleet_statuses([(as_row(facts), 2) for facts in systems], command, tmp_path, DAY, NAME_TABLES)
    different = []
    for facts, in_cell in zip(systems, in_cells, strict=True):
        in_file = ADVISOR.check(as_values(facts, 2), as_of=DAY).answer
        asked = ADVISOR.ask(describe(facts), as_of=DAY).answer
        statuses = {in_file.status, in_cell, asked.status}
        if len(statuses) > 1 or in_file.not_understood or asked.not_understood:
            different.append(f"{describe(facts)}: {in_file.headline} | {in_cell} | {asked.headline}")

    assert len(systems) > sweep.at_least(100)
    assert not different, "\n".join(different)
