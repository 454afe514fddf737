"""A file understands what a question does. What it reads only in part is never assumed away."""

import re
from pathlib import Path

import pytest
import yaml

from supportable import Advisor, read_files
from supportable.ask.starter_file.writing import write_starter_file
from supportable.case.packets.pseudonyms import assign_pseudonyms
from supportable.case.packets.redaction import Redaction, redact_deployment
from supportable.errors import DeploymentFileError
from supportable.facts.fields import FIELDS
from supportable.facts.snapshot import snapshot_of

DAY = "2026-12-30"
INPUTS = Path(__file__).parents[3] / "inputs" / "worded-files"
DAG = "application: Exchange SE\nos: Windows Server 2022\ncluster: DAG\nnodes: 2\n"
RHEL_7 = "os: RHEL 7.9\ncluster: Pacemaker\nnodes: 3\n"
HALF_READ = [
    "memory: dynamic, 8-64 GB",
    "backup: Veeam with VM snapshots",
    "network: Acme firewall between Exchange servers",
    "unclear: [{words: x, read: {nodes.dynamic_memory: no}, might: {nodes.dynamic_memory: yes, nodes.virtual: yes}}]",
]


@pytest.fixture(scope="module")
def advisor():
    return Advisor()


def check(advisor, text, **others):
    return advisor.check(read_files({"a.yaml": text, **others}), as_of=DAY)


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(
    ("name", "status", "words"),
    [
        ("core", "supported", ""),
        ("dynamic", "not-supported", "Snapshots"),
        ("esu", "supported", "Extended Security Updates"),
        ("ltss", "not-supported", "ended"),
        ("node-name", "open", "db1 (Windows Server 2016)"),
        ("node-is-dc", "not-supported", "domain controller"),
        ("not-on-hcl", "not-supported", "not listed"),
        ("witness-on-dc", "supported", ""),
        ("binaries-refs", "not-supported", "ReFS"),
        ("dfs-witness", "not-supported", "DFS"),
        ("ensa2", "supported", ""),
        ("firewall", "not-supported", "Traffic"),
        ("mpio", "supported", ""),
        ("premium-share", "not-supported", "FILESTREAM"),
    ],
)
def test_files_in_ordinary_words(advisor, name, status, words):
    day = "2008-06-30" if name in ("node-is-dc", "not-on-hcl") else DAY
    answer = advisor.check(INPUTS / f"{name}.yaml", as_of=day).answer
    assert (answer.status, answer.not_understood) == (status, ())
    assert words in answer.headline and not any(item.strip("`") in words for item in answer.unchecked_items)


def test_a_subscription_names_a_purchase():
    deployment = read_files({"a.yaml": (INPUTS / "eus.yaml").read_text()}).deployment
    assert deployment.nodes[0].values["nodes.os.extended_support"] == "eus"


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize(
    ("system", "line", "status"),
    [
        (DAG, "memory: {dynamic: yes, max: 64 GB}", "not-supported"),
        (DAG, "memory: no dynamic memory", "supported"),
        (DAG, "memory: not dynamic", "supported"),
        (DAG, "memory: dynamic\ndynamic_memory: no", "open"),
        (DAG, "backup: storage snapshots", "supported"),
        (DAG, "backup: NFS share", "supported"),
        (DAG, "load balancer: Acme VM", "supported"),
        (DAG, "monitoring: Acme on Windows Server 2025", "supported"),
        (DAG, "monitoring: Acme on Windows Server 2012", "open"),
        (DAG, "cores: 16", "supported"),
        (DAG, "notes: dynamic memory", "supported"),
        (DAG, "uses: [planned dynamic memory]", "open"),
        (DAG, "witness: broken file share", "open"),
        (RHEL_7, "els: yes\neus: no", "supported"),
        (RHEL_7, "els: yes\nhardware: fencing planned", "open"),
        (DAG, "hypervisor: Hyper-V\nmemory: static memory is planned", "open"),
        (RHEL_7, "els: yes\nfencing: SBD on a node", "open"),
        (DAG, "witness: file share on a node", "not-supported"),
        (DAG, "hypervisor: VMware\nuses: [no backup agent on host]", "supported"),
        (RHEL_7, "els: yes\nfencing: SBD without watchdog", "limited"),
        (RHEL_7, "els: yes\nfencing: SBD, no watchdog", "limited"),
        (RHEL_7, "els: yes\nfencing: SBD but no watchdog device", "limited"),
        (DAG, f"backup: {'lorem ipsum ' * 40}VM snapshots", "open"),
        (RHEL_7, "els: no", "limited"),
        (RHEL_7, "extended_support: ELS", "supported"),
        (RHEL_7, "extended_support: yes", "open"),
        (RHEL_7, "subscription: ELS planned", "open"),
        (RHEL_7, "fencing: turned off", "not-supported"),
    ],
    ids=lambda value: value[:30],
)
def test_a_line_is_a_fact_only_if_it_is_read_completely(advisor, system, line, status):
    assert check(advisor, system + line).answer.status == status


def test_a_line_of_one_node_is_about_that_node():
    text = DAG.replace("nodes: 2", "nodes: [{name: a, memory: static}, {name: b, memory: dynamic}]")
    assert [node.values["nodes.dynamic_memory"] for node in read_files({"a.yaml": text}).deployment.nodes] == [False, True]


@pytest.mark.parametrize("line", HALF_READ)
def test_the_printed_reply_settles_a_half_read_line(advisor, line):
    advice = check(advisor, DAG + line)
    assert (advice.answer.status, advice.answer.findings) == ("open", ())
    assert "(a.yaml:5) was not fully understood" in advice.answer.headline
    assert "open" in {row.status for row in advice.answer.stack}
    text = advice.render(width=1000)
    assert f"`{line.partition(':')[0]}`" not in advice.answer.unchecked_items

    reply = re.findall("`(.+?)`", re.search("Reply .*", text)[0])
    affirmed = "\n".join([DAG + line, *reply])
    denied = "\n".join([DAG + line, *(added.replace(": yes", ": no") for added in reply)])
    assert {check(advisor, text).answer.status for text in (affirmed, denied)} == {"not-supported", "supported"}


@pytest.mark.parametrize("line", HALF_READ)
def test_a_doubt_survives_as_plain_values_and_in_a_written_file(advisor, line):
    advice = advisor.check(yaml.safe_load(DAG + line), as_of=DAY)
    again = check(advisor, write_starter_file(advice.judgement.deployment, [], "a.yaml"))
    assert (advice.answer.status, again.answer.status) == ("open", "open")


def test_a_packet_keeps_a_doubt_without_its_names_and_secrets(advisor):
    text = DAG.replace("nodes: 2", "nodes: [mbx01, mbx02]") + "memory: dynamic on mbx01, password=Sommer12"
    deployment = read_files({"mbx01.yaml": text}).deployment
    redaction = Redaction(assign_pseudonyms([deployment], [], "microsoft", []), [])
    redacted = redact_deployment(deployment, redaction, frozenset(FIELDS)).deployment
    assert not re.search("mbx01|Sommer12", str(snapshot_of(redacted)))
    assert advisor.check(redacted, as_of=DAY).answer.status == "open"


def test_words_that_stay_unrecognised_get_no_closest_rule_and_no_advice_to_hide_them(advisor):
    advice = check(advisor, DAG + "uses: [hourly Acme snapshots]")
    assert advice.answer.status == "open" and "snapshot" in advice.answer.passages[0].text.casefold()
    assert "closest rule" not in advice.render() and "notes" not in advice.render()
    assert check(advisor, DAG + "uses: [Zork]").answer.passages == ()
    assert "notes" not in check(advisor, DAG + "zork: yes").render()


def test_too_many_nodes_get_the_limit(advisor):
    with pytest.raises(DeploymentFileError, match="from 1 to 999"):
        check(advisor, DAG.replace("nodes: 2", "nodes: 1000"))


def test_an_unrelated_text_changes_no_inference(advisor):
    text = "application: SQL Server 2022 Enterprise\nos: Windows Server 2022\ncluster: availability group\n"
    assert check(advisor, text, todo="Call the supplier on Monday.\n").answer.headline == check(advisor, text).answer.headline


def test_the_reply_fits_an_unknown_product_and_a_packed_file(advisor):
    assert "lists the known products" in check(advisor, DAG.replace("DAG", "Acme Zork")).render(width=1000)
    assert "to a new YAML file" in advisor.check(INPUTS.parent / "unopened" / "nested.zip", as_of=DAY).render(width=1000)


@pytest.mark.parametrize(
    ("lines", "field", "value"),
    [
        ("application: SAP HANA scale-out\nreplication: HSR\n", "workload.topology", "scale-out-system-replication"),
        ("replication: HSR\napplication: SAP HANA scale-out\n", "workload.topology", "scale-out-system-replication"),
        ("application: SAP HANA\nreplication: HSR\n", "workload.topology", "scale-up-system-replication"),
        (DAG + "dac_mode: DagOnly\n", "cluster.dac_mode", True),
        (DAG + "dac_mode: Off\n", "cluster.dac_mode", False),
    ],
)
def test_a_vendors_own_word_is_read(lines, field, value):
    deployment = read_files({"a.yaml": lines.encode()}).deployment

    assert deployment.values[field] == value and all(words.values for words in deployment.parsed_phrases)


@pytest.mark.parametrize("lines", ["application: SAP HANA scale-out\ntopology: scale-up\n", "topology: Galera\nreplication: HSR\n"])
def test_other_topologies_still_conflict(lines):
    with pytest.raises(DeploymentFileError, match="high availability type"):
        read_files({"a.yaml": f"os: SLES 15\n{lines}".encode()})
