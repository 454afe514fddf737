"""Fencing devices that only serve tests: the same in every form in which a cluster's configuration is collected."""

import json

import pytest

from prerequisites import EVIDENCE, needs_evidence
from reading import said
from supportable.evidence.read import read_unmerged
from supportable.facts.fact import Observation

AGENTS = ("fence_ipmilan", "external/ssh", "null", "fence_dummy", "external/sbd")


def _cib(agents: tuple[str, ...]) -> str:
    devices = "".join(f'<primitive id="f{number}" class="stonith" type="{agent}"/>' for number, agent in enumerate(agents))
    return f"<cib><configuration><crm_config/><nodes/><resources>{devices}</resources></configuration></cib>"


def _crm_configure(agents: tuple[str, ...]) -> str:
    devices = "".join(f"primitive f{number} stonith:{agent} \\\n\tparams a=b\n" for number, agent in enumerate(agents))
    return f"node 1: n1\n{devices}property cib-bootstrap-options: \\\n\tstonith-enabled=true\n"


def _pcs_config(agents: tuple[str, ...]) -> str:
    devices = "".join(f" Resource: f{number} (class=stonith type={agent})\n" for number, agent in enumerate(agents))
    return f"Cluster Name: c\nCorosync Nodes:\n n1\n\nStonith Devices:\n{devices}Fencing Levels:\n\nCluster Properties:\n a-b: c\n"


def _pcs_status(agents: tuple[str, ...]) -> str:
    devices = "".join(f"  * f{number}\t(stonith:{agent}):\t Started n1\n" for number, agent in enumerate(agents))
    summary = "Cluster name: c\nCluster Summary:\n  * Stack: corosync\n"
    return f"{summary}\nFull List of Resources:\n{devices}\nDaemon Status:\n  a: active/enabled\n"


def _trento(agents: tuple[str, ...]) -> str:
    devices = [{"Id": f"f{number}", "Class": "stonith", "Type": agent} for number, agent in enumerate(agents)]
    configuration = {"CrmConfig": {"ClusterProperties": []}, "Resources": {"Primitives": devices}}
    return json.dumps({"discovery_type": "ha_cluster_discovery", "payload": {"Cib": {"Configuration": configuration}}})


FORMS = {
    "pacemaker_cib": _cib,
    "crm_configure": _crm_configure,
    "pcs_config": _pcs_config,
    "pcs_status": _pcs_status,
    "trento_discovery": _trento,
}


@pytest.mark.parametrize("reader", FORMS)
def test_devices_for_tests_are_not_counted_in_any_form(reader: str):
    """A dummy or test agent is not a fencing device, in any configuration format."""
    assert said(reader, FORMS[reader](AGENTS))["cluster.fencing_devices"] == 2
    assert said(reader, FORMS[reader](AGENTS[1:4]))["cluster.fencing_devices"] == 0


@needs_evidence
def test_a_real_cluster_with_only_ssh_fencing_has_no_fencing_device():
    """The cluster of a real bug report with `external/ssh` alone has no device, and its source says why."""
    found = read_unmerged([EVIDENCE / "pacemaker" / "cib-2.1.9" / "novell-252693.xml"]).observations
    (observation,) = [
        observation for observation in found if isinstance(observation, Observation) and observation.field == "cluster.fencing_devices"
    ]

    assert (observation.value, observation.source.place) == (0, "primitives of class stonith, excluding 1 for testing only")


def test_a_resource_whose_template_is_missing_leaves_the_count_open():
    """It may be a fencing device."""
    cib = '<cib><configuration><resources><primitive id="f" template="t"/></resources></configuration></cib>'
    shown = "node 1: a\nprimitive f @t\nproperty cib-bootstrap-options: \\\n\tstonith-enabled=true\n"

    assert "cluster.fencing_devices" not in said("pacemaker_cib", cib) | said("crm_configure", shown)
