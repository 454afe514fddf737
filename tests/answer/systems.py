"""Test systems for the answer: typical ones, and facts to add to them."""

from hypothesis import strategies as st

from supportable.facts.assembly import assemble
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, NameList, Observation, Source

SOURCE = Source("system.yaml", 1)
DAY = "2026-12-18"

SYSTEMS = {
    "exchange-se": {
        "workload.product": "exchange-server", "workload.release": "subscription-edition",
        "workload.topology": "database-availability-group",
        "cluster.service": "mscs", "nodes.os.release": "windows-server-2022",
    },
    "exchange-2019": {
        "workload.product": "exchange-server", "workload.release": "2019", "cluster.service": "mscs",
        "nodes.os.release": "windows-server-2019",
    },
    "sql-2022": {
        "workload.product": "sql-server", "workload.release": "sql-server-2022", "workload.topology": "failover-cluster-instance",
        "cluster.service": "mscs", "nodes.os.release": "windows-server-2022",
    },
    "sql-on-linux": {
        "workload.product": "sql-server", "workload.release": "sql-server-2022", "cluster.service": "pacemaker",
        "nodes.os.release": "rhel-9",
    },
    "rhel": {"cluster.service": "pacemaker", "nodes.os.release": "rhel-9"},
    "sles": {"cluster.service": "pacemaker", "nodes.os.release": "sles-15", "nodes.os.service_pack": 7},
    "windows": {"cluster.service": "mscs", "nodes.os.release": "windows-server-2025"},
}  # fmt: skip

ADDED = {
    "cluster.fencing_enabled": (True, False), "cluster.geographically_dispersed": (True, False), "cluster.validation": ("passed", "failed"),
    "cluster.shared_storage": (ABSENT, "vmdk-multi-writer"),
    "cluster.sbd": (True, False), "nodes.domain_role": ("member-server", "domain-controller"),
    "nodes.virtual": (True, False), "nodes.credential_guard": (True, False), "nodes.data_compressed": (True, False),
    "nodes.os.minor_release": (4, 0), "workload.cumulative_update": (0, 15), "cluster.witness.on_dfs": (True, False),
    "cluster.links": (1, 2), "nodes.os.server_core": (True, False), "nodes.live_migration": (True, False),
}  # fmt: skip
"""Facts that people add, each with its default and another value."""

Facts = dict[str, object]


def deployment(facts: Facts, nodes: tuple[str, ...] = ("A", "B")) -> Deployment:
    """Return the deployment with these facts, those about nodes on every node."""
    found: list[object] = [NameList("nodes", nodes, SOURCE)]
    for field, value in facts.items():
        items = nodes if field.startswith("nodes.") else (None,)
        found += [Observation(field, value, SOURCE, item) for item in items]  # type: ignore[arg-type]
    return assemble("system", found)  # type: ignore[arg-type]


@st.composite
def systems(draw) -> Facts:
    """Generate the facts of a typical system with up to four extra facts."""
    facts: Facts = dict(SYSTEMS[draw(st.sampled_from(sorted(SYSTEMS)))])
    for field in draw(st.lists(st.sampled_from(sorted(ADDED)), max_size=4, unique=True)):
        facts.setdefault(field, draw(st.sampled_from(ADDED[field])))
    return facts
