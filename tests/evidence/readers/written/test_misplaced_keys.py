"""A key in the wrong group of a deployment file never becomes a fact about something else."""

import pytest

from supportable import Advisor, SupportableError, deployment_from, read_files
from supportable.facts.fields import FIELDS

NODES = "nodes: [{name: a, os: Windows Server 2016}, {name: b, os: Windows Server 2016}]\n"


def test_the_domain_of_a_witness_is_not_that_of_the_nodes():
    """The file loads without that fact, and the answer names the key and the right one."""
    reading = read_files({"a.yaml": f"cluster: {{service: WSFC, witness: {{kind: file-share, domain: none}}}}\n{NODES}".encode()})
    answer = Advisor().check(reading, as_of="2026-12-18").answer

    assert all("nodes.domain" not in node.facts for node in reading.deployment.listing("nodes").items)
    assert answer.not_understood == ("cluster.witness.domain (unknown key; did you mean cluster.witness.in_domain?)",)
    assert "`cluster.witness.domain`" in " ".join((answer.headline, *answer.details))


@pytest.mark.parametrize("group", ["cluster.witness", "directory", "replication", "contracts", "changes", "components"])
def test_no_key_below_another_thing_gives_a_fact_of_the_nodes(group):
    """Whichever key of a node is tried."""
    loaded = 0
    for field in (field for name, field in FIELDS.items() if name.startswith("nodes.") and field.kind in ("boolean", "name")):
        values = {field.name.rpartition(".")[2]: field.values[0] if field.values else True}
        values = [values] if group.endswith("s") and "." not in group else values
        for part in reversed(group.split(".")):
            values = {part: values}
        try:
            nodes = deployment_from({**values, "nodes": ["a"]}).listing("nodes").items
        except SupportableError:
            continue
        loaded += 1
        assert field.name not in nodes[0].values

    assert loaded > 20


def test_a_key_of_the_cluster_itself_is_still_found_in_another_group():
    """Released files rely on it."""
    deployment = deployment_from({"cluster": {"hypervisor": "VMware"}, "fencing": "off", "nodes": ["a"]})

    assert (deployment.values["cluster.fencing_enabled"], deployment.listing("nodes").items[0].values["nodes.hypervisor"]) == (
        False,
        "vmware",
    )
