"""Write an inventory of clusters that all differ in a fact that their answers can depend on, from a fixed seed.

Four of five are SQL Server clusters on Windows Server, and the others Pacemaker clusters. Every size has the same mix, and some cells are
empty.
"""

import csv
import random
from pathlib import Path

UNKNOWN = ""
PLATFORMS = ("vmware", "hyper-v", "none", UNKNOWN)
WINDOWS = {
    "workload.product": ("sql-server",),
    "workload.release": tuple(f"sql-server-{year}" for year in (2014, 2016, 2017, 2019, 2022)),
    "workload.edition": ("standard", "enterprise", UNKNOWN),
    "workload.topology": ("failover-cluster-instance", "availability-group"),
    "workload.instances": ("1", "2", "3", UNKNOWN),
    "cluster.service": ("mscs",),
    "cluster.validation": ("passed", "passed-with-warnings", UNKNOWN),
    "cluster.witness.kind": ("disk", "file-share", "cloud", UNKNOWN),
    "nodes.os.release": tuple(f"windows-server-{release}" for release in ("2012-r2", "2016", "2019", "2022", "2025")),
    "nodes.os.edition": ("standard", "datacenter", UNKNOWN),
    "nodes.os.server_core": ("true", "false", UNKNOWN),
    "nodes.hypervisor": PLATFORMS,
}
LINUX = {
    "workload.product": ("postgresql", "other", UNKNOWN),
    "cluster.service": ("pacemaker",),
    "cluster.fencing_enabled": ("true", UNKNOWN),
    "cluster.fencing_devices": ("1", "2", "3", UNKNOWN),
    "cluster.links": ("1", "2", UNKNOWN),
    "cluster.no_quorum_policy": ("stop", "freeze", UNKNOWN),
    "cluster.token_timeout_ms": ("3000", "5000", "10000", UNKNOWN),
    "nodes.os.release": ("rhel-7", "rhel-8", "rhel-9", "sles-15"),
    "nodes.os.minor_release": ("2", "4", "5", "6", UNKNOWN),
    "nodes.hypervisor": ("vmware", "kvm", "none", UNKNOWN),
}
FIELDS = tuple(WINDOWS | LINUX)
MAPPING = "mapping: distinct\nrows: node\nkey: cluster\nlabels: [customer]\ncolumns:\n  node: nodes.name\n" + "".join(
    f"  {field}: {field}\n" for field in FIELDS
)


def save(path: Path, clusters: int) -> Path:
    """Write so many clusters with one row for each node, and return the mapping, which is written beside them."""
    drawn = random.Random(810986)
    seen: set[tuple[object, ...]] = set()
    with path.open("w", newline="") as file:
        writer = csv.DictWriter(file, ("cluster", "customer", "node", *FIELDS))
        writer.writeheader()
        while len(seen) < clusters:
            choices = WINDOWS if drawn.random() < 0.8 else LINUX
            facts = {field: drawn.choice(values) for field, values in choices.items()}
            nodes = drawn.choice((2, 2, 2, 3, 4))
            if (nodes, *facts.items()) not in seen:
                seen.add((nodes, *facts.items()))
                names = {"cluster": f"c{len(seen)}", "customer": f"K{drawn.randrange(300)}"}
                writer.writerows({**names, "node": f"c{len(seen)}n{node}", **facts} for node in range(nodes))
    mapping = path.with_suffix(".yaml")
    mapping.write_text(MAPPING)
    return mapping
