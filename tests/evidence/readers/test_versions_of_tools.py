"""One cluster, as printed by each major version of its tools, always gives the same facts."""

import pytest

from reading import table
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence

# pcs/config.py, pcs/cli/resource/output.py and pcs/cli/nvset.py of ClusterLabs/pcs, at the tags that are named.
CONFIGS = {
    "0.9.169": """Cluster Name: c1
Corosync Nodes:
 n1 n2
Pacemaker Nodes:
 n1 n2

Resources:
 Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
  Attributes: ip=10.0.0.9
  Operations: monitor interval=10s (ip-monitor)

Stonith Devices:
 Resource: f1 (class=stonith type=fence_xvm)
  Attributes: port=n1
Fencing Levels:

Location Constraints:
Ordering Constraints:
Colocation Constraints:
Ticket Constraints:

Alerts:
 No alerts defined

Resources Defaults:
 No defaults set
Operations Defaults:
 No defaults set

Cluster Properties:
 have-watchdog: false
 stonith-enabled: false

Quorum:
  Options:
""",
    "0.10.18": """Cluster Name: c1
Corosync Nodes:
 n1 n2
Pacemaker Nodes:
 n1 n2

Resources:
  Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
    Attributes: ip=10.0.0.9
    Operations: monitor interval=10s (ip-monitor)

Stonith Devices:
  Resource: f1 (class=stonith type=fence_xvm)
    Attributes: port=n1
Fencing Levels:

Location Constraints:
Ordering Constraints:
Colocation Constraints:
Ticket Constraints:

Alerts:
 No alerts defined

Resources Defaults:
  No defaults set
Operations Defaults:
  No defaults set

Cluster Properties:
 have-watchdog: false
 stonith-enabled: false

Tags:
 No tags defined

Quorum:
  Options:
""",
    "0.12.3": """Cluster Name: c1
Corosync Nodes:
 n1 n2
Pacemaker Nodes:
 n1 n2

Resources:
  Resource: ip (class=ocf provider=heartbeat type=IPaddr2)
    Attributes: ip-instance_attributes
      ip=10.0.0.9
    Operations:
      monitor: ip-monitor-interval-10s
        interval=10s

Stonith Devices:
  Resource: f1 (class=stonith type=fence_xvm)
    Attributes: f1-instance_attributes
      port=n1

Colocation Set Constraints:
  Set Constraint: s1 (id:s1)
    Resource Set:
      Resources: 'ip'

Cluster Properties: cib-bootstrap-options
  have-watchdog=false
  stonith-enabled=false

Quorum:
  Options:
    wait_for_all: 1
""",
}
CONFIGURED = {
    "cluster.service": "pacemaker",
    "cluster.name": "c1",
    "all nodes": ("n1", "n2"),
    "cluster.fencing_devices": 1,
    "cluster.fencing_enabled": False,
}
SUMMARY = """Cluster Summary:
  * Stack: corosync{running}
  * Current DC: n1 (version {version}) - partition with quorum
  * 2 nodes configured
  * 1 resource instance configured

Node List:
  * Online: [ n1 n2 ]
"""
# lib/pengine/pe_output.c and tools/crm_mon.c of ClusterLabs/pacemaker, at the tags that are named.
MONITORS = {
    "1.1.23": """Stack: corosync
Current DC: n1 (version 1.1.23-1.el7_9.1-9acf116022) - partition with quorum

2 nodes configured
1 resource instance configured

Online: [ n1 n2 ]

Full list of resources:

 f1\t(stonith:fence_xvm):\tStarted n1
""",
    "2.0.5": SUMMARY.format(running="", version="2.0.5-9.el8-ba59be7122"),
    "2.1.9": SUMMARY.format(running=" (Pacemaker is running)", version="2.1.9-1.el9-49aab9983"),
    "3.0.2": SUMMARY.format(running=" (Pacemaker is running)", version="3.0.2-1.el10-3f2a1b9c4d"),
}


def said(name: str, text: str) -> dict[str, object]:
    seen = read_file(as_evidence(name, text.encode()))
    assert seen.reason is None
    return table(seen.records)


@pytest.mark.parametrize("version", CONFIGS)
def test_every_pcs_says_what_is_configured(version: str):
    """Since 0.11.6 `pcs config` leaves out empty sections, and names sets of values by their ids."""
    assert said("config.txt", CONFIGS[version]).items() >= CONFIGURED.items()


@pytest.mark.parametrize("version", MONITORS)
def test_every_pacemaker_says_how_it_runs(version: str):
    """Newer versions put a mark before each entry of a list, and say beside the stack whether Pacemaker runs."""
    found = said("crm_mon.txt", MONITORS[version])

    assert (found["cluster.service"], found["cluster.stack"], found["cluster.have_quorum"]) == ("pacemaker", "corosync", True)
    assert str(found["cluster.version"]).startswith(version)
    assert found["all nodes"] == ("n1", "n2")


@pytest.mark.parametrize(
    ("version", "options"),
    # Both names stand there since 3.0.2 (lib/pengine/pe_output.c, cluster_options_xml()).
    [("2.1.9", 'stonith-enabled="false"'), ("3.0.2", 'fencing-enabled="false" stonith-enabled="false"'), ("4", 'fencing-enabled="false"')],
)
def test_fencing_has_a_newer_name(version: str, options: str):
    """`fencing-enabled` is the same option as `stonith-enabled`."""
    text = (
        f'<pacemaker-result request="crm_mon"><summary><stack type="corosync"/><current_dc version="{version}-1.el9-3f2a1b9c4d"'
        f' with_quorum="true"/><cluster_options {options}/></summary></pacemaker-result>'
    )

    assert said("crm_mon.xml", text)["cluster.fencing_enabled"] is False
