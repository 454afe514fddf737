"""A deployment file as people guess it means what the same file with the usual keys means."""

import json

import pytest
import yaml

from supportable import Advisor, SupportableError, deployment_from, read_files
from supportable.evidence.exported_values import values_from
from supportable.evidence.plain_values import with_answers
from supportable.facts.updating import update_deployment
from supportable.plan.apply import rewrite

DAY = "2026-12-29"
ADVISOR = Advisor()
SQL = "application: SQL Server 2022|os: Windows Server 2022|cluster: WSFC|nodes: 2"
LINUX = "os: RHEL 9.6|cluster: Pacemaker|nodes: 2"
DAG = "application: Exchange SE|os: Windows Server 2022|cluster: DAG|nodes: 2"
MIXED = "cluster: Pacemaker|nodes: [{name: a, os: RHEL 8}, {name: b, os: RHEL 9}]"
GROUP = "name: billing|os: Windows Server 2019|database: SQL Server 2019|type: availability group|nodes: 2"


def file(lines):
    return lines.replace("|", "\n") + "\n"


def read(lines, **others):
    return read_files({"a.yaml": file(lines), **others})


def facts(deployment):
    return {name: value for name, value in values_from(deployment.with_phrases(())).items() if name != "deployment"}


def error_of(lines):
    with pytest.raises(SupportableError) as error:
        read(lines)
    return str(error.value)


SAME = {
    "name: a|db: SQL Server|version: 2022|platform: Windows Server 2022|type: WSFC|hosts: 2": SQL,
    "Application: SQL Server 2022|Operating System: Windows Server|OS-Version: 2022|Cluster Type: WSFC|Node Count: 2": SQL,
    "sql_server: 2022|windows: 2022|wsfc: yes|nodes: {count: 2}|owner: DBAs|environment: production": SQL,
    "cluster: {database: {engine: SQL Server, version: 2022}, os: Windows Server 2022, type: WSFC, nodes: 2}": SQL,
    "deployment: {name: a, app: SQL Server 2022, os: Windows Server 2022, stack: WSFC, servers: 2 nodes}": SQL,
    f"{SQL}|edition: Standard": SQL.replace("Server 2022|os", "Server 2022 Standard|os"),
    f"{SQL}|edition: Datacenter": SQL.replace("2022|cluster", "2022 Datacenter|cluster"),
    f"{SQL}|version: 2022|name:|database:": SQL,
    f"{SQL}|type: FCI": f"{SQL}|workload.topology: failover cluster instance",
    f"{SQL}|always_on: true": f"{SQL}|workload.topology: availability group",
    f"{SQL}|topology: Always On": f"{SQL}|workload.topology: availability group",
    f"{SQL}|platform: ESXi 8": f"{SQL}|hypervisor: ESXi 8",
    f"{SQL}|platform: {{type: VMware, version: 8, hosts: 6}}": f"{SQL}|hypervisor: ESXi 8",
    f"{SQL}|environment: Azure": f"{SQL}|cloud: Azure",
    f"{SQL}|physical: yes": f"{SQL}|virtual: no",
    f"{SQL}|witness: //fs01/witness": f"{SQL}|witness: file share",
    f"{SQL}|backup: Veeam": f"{SQL}|third_party: {{partial: true, items: [Veeam]}}",
    "os: RHEL|os_version: 9.6|cluster: Pacemaker|nodes: 2": LINUX,
    "os: {family: RHEL, version: 9.6}|cluster: {software: Pacemaker, nodes: 2}": LINUX,
    f"{LINUX}|fencing: {{enabled: no, agent: fence_ipmilan}}": f"{LINUX}|fencing_enabled: no|fence_agent: fence_ipmilan",
    "os: RHEL 9|cluster: {name: InfoScale}|nodes: 2": "os: RHEL 9|cluster: {name: InfoScale, service: InfoScale}|nodes: 2",
    "postgres: 16|patroni: {version: 3.3}|etcd: 3.5|replication: streaming|hosts: a, b": (
        "app: PostgreSQL 16|topology: streaming replication|cluster: Patroni 3.3|dcs: etcd 3.5|nodes: [a, b]"
    ),
    "os: RHEL 9|ha: false|nodes: 1": "os: RHEL 9|cluster.service: none|nodes: 1",
    f"{SQL}|virtualization: true": f"{SQL}|virtual: yes",
    f"{SQL}|virtualization: {{vendor: VMware, version: ESXi 8}}": f"{SQL}|hypervisor: ESXi 8",
    f"{SQL}|hypervisor: {{version: ESXi 8}}": f"{SQL}|hypervisor: ESXi 8",
    f"{SQL}|hypervisor: {{type: VMware, name: ESXi 8}}": f"{SQL}|hypervisor: ESXi 8",
    f"{SQL}|cloud_witness: yes|validated: true|datastore: iSCSI": f"{SQL}|witness: cloud|validation: passed|storage: iSCSI",
    f"{LINUX}|qdevice: yes": f"{LINUX}|witness: qdevice",
    f"{DAG}|witness: hub7": f"{DAG}|witness: file share",
    "os: RHEL 9|cluster: Patroni + Consul|nodes: 3": "os: RHEL 9|cluster: Patroni|dcs: Consul|nodes: 3",
    f"{LINUX}|replication: HSR async": f"{LINUX}|topology: HSR|replication.timing: asynchronous",
    "esxi: 8.0 U3|hosts: 3": "os: ESXi 8.0 U3|nodes: 3",
    "hypervisor: ESXi|version: 7.0|vcenter: 8.0|hosts: 3": "os: ESXi 7.0|nodes: 3",
    "application: virtual machines|os: Proxmox VE 9|cluster: Corosync|nodes: 3": "os: Proxmox VE 9|nodes: 3",
    "cluster: {type: Pacemaker, nodes: {a: {os: RHEL 8}, b: RHEL 9}}": MIXED,
    "cluster: Pacemaker|node_count: 2|hosts: [{Host: a, rhel: 8, role: primary}, {b: {os: RHEL, version: 9, ip: 10.0.0.2}}]": (MIXED),
}


def test_a_guessed_file_has_the_facts_of_the_usual_one():
    """Also as plain values, and with nothing left unrecognised."""
    different = []
    for guessed, usual in SAME.items():
        expected = facts(read(usual).deployment)
        for deployment in (read(guessed).deployment, deployment_from(yaml.load(file(guessed), yaml.BaseLoader))):
            if facts(deployment) != expected or not all(words.values for words in deployment.parsed_phrases):
                different.append((guessed, facts(deployment), expected))

    assert not different


@pytest.mark.parametrize(
    ("lines", "status", "words"),
    [
        (GROUP, "supported", "Supported by Microsoft until 9 January 2029"),
        ("esxi: 8.0 U3|hosts: 3", "supported", "vSphere 8.0.3"),
        ("os: RHEL|os_version: 9.6|cluster: Pacemaker|nodes: 3", "supported", "Red Hat"),
        ("os: Windows Server 2019|workload: SQL Server 2019 Standard|ha: availability group|replicas: 4", "not-supported", "supports two"),
        ("os: Windows Server 2022|db: SQL Server 2022 Standard|cluster: Always On|nodes: 3", "not-supported", "3 replicas"),
        ("type: Pacemaker|hosts: [{os: RHEL 8.10, count: 2}, {os: RHEL 9.6}]", "not-supported", "different releases"),
        (
            f"{SQL.replace('application', 'database')}|application: Acme Billing|accept_unchecked: [Acme Billing]",
            "supported",
            "1 item accepted",
        ),
        (f"{SQL}|storage: [iSCSI, SAS]|file_system: [NTFS, ReFS]", "supported", "Microsoft"),
        (f"{SQL}|type: FCI|storage: local disks", "not-supported", "needs shared storage"),
        (f"{SQL}|type: FCI|storage: local disks|third_party: [SIOS DataKeeper]", "supported", "Microsoft"),
    ],
)
def test_the_answer_for_a_guessed_file(lines, status, words):
    """Each was an error, a question or a word that was not recognised."""
    answer = ADVISOR.check(read(lines), as_of=DAY).answer

    assert (answer.status, answer.not_understood) == (status, ())
    assert words in answer.headline


def test_the_answer_says_how_it_read_the_keys():
    """The name is used too, also from plain values."""
    reading = read(GROUP)
    understood = {part.words: part.fields for part in ADVISOR.check(reading, as_of=DAY).answer.understood}

    assert reading.deployment.name == deployment_from(yaml.safe_load(file(GROUP))).name == "billing"
    assert understood["database: SQL Server 2019"]["workload.release"] == "sql-server-2019"
    assert understood["type: availability group"] == {"workload.topology": "availability-group"}


@pytest.mark.parametrize("key", ["old_os", "backup_server", "from rhel", "target_os_version", "old_sql", "domain_controller"])
def test_an_unknown_key_stays_unread(key):
    """Its value is never taken for a fact. It is mentioned, unless the key is that of another time or thing."""
    reading = read(f"{LINUX}|{key}: RHEL 7")

    assert facts(reading.deployment.with_programs(())) == facts(read(LINUX).deployment)
    assert bool(reading.deployment.programs) == (key in ("from rhel", "domain_controller"))
    assert ADVISOR.check(reading, as_of=DAY).answer.not_understood == (key,)


@pytest.mark.parametrize(
    ("lines", "message"),
    [
        ("os: RHEL 9|nodse: 2", "did you mean `nodes`?"),
        ("os: RHEL 9|aplication: PostgreSQL 17", "did you mean `application`?"),
        (f"{LINUX}|databse: MariaDB", "did you mean `database`?"),
        (f"{SQL}|hosts: 3", "the nodes are already given on line 4"),
        ("cluster: Galera|nodes: [a, b, {name: c, role: arbiter}]", "is not a node"),
        (f"{LINUX}|sles: 15", "conflict"),
        (f"{SQL}|type: SQL Server 2016", "conflict"),
        ("os: RHEL 9|nodes: 2|pacemaker: no", "unknown field `pacemaker`"),
        ("os: rhle-9|nodes: 2", "did you mean `rhel-9`?"),
    ],
)
def test_a_mistake_gets_a_short_error(lines, message):
    """No hint lists all operating systems."""
    error = error_of(lines)

    assert message in error
    assert len(error) < 400


@pytest.mark.parametrize(
    "lines", ["name: chart|version: 1.2.3|type: application", "language: c|os: linux", "os: RHEL 9|image: a|script: b|cache: c|retry: 2"]
)
def test_other_yaml_gives_no_facts(lines):
    """It is neither a deployment file nor prose."""
    reading = read(lines)

    assert not facts(reading.deployment)
    assert not reading.asides.remarks
    assert "not a deployment file" in reading.unread[0].reason


def test_an_inference_gives_way_to_anything_else():
    """Another file, other evidence, an answer, a denial, or a word that may name the software."""
    counted = "os: RHEL 9|nodes: 2"
    answered = with_answers(read(counted).deployment, {"cluster.service": "InfoScale"})
    beside_file = read(counted, **{"b.yaml": "cluster: InfoScale\n"}).deployment
    beside_evidence = read(counted, **{"os-release": 'ID="rhel"\nVERSION_ID="9.6"\nNAME="Red Hat Enterprise Linux"\n'}).deployment
    unknown = read(f"{counted}|cluster: Acme Failover").deployment
    denied = read(f"{counted}|ha: disabled").deployment

    assert read(counted).deployment.values["cluster.service"] == "pacemaker"
    for deployment in (answered, beside_file, beside_evidence, unknown, denied):
        assert deployment.values.get("cluster.service") != "pacemaker"
        assert not any(words.implied for words in deployment.parsed_phrases)


def test_no_inner_key_of_a_mapping_is_dropped():
    """Each adds a fact, a word that was not recognised, a note or an error."""
    outer = ("hypervisor", "virtualization", "platform", "cloud", "database", "storage", "fencing", "witness", "hardware", "patroni", "ha")
    inner = ("type", "vendor", "name", "version", "owner", "memory", "colour")
    heads = {"hypervisor": "product: KVM, ", "database": "engine: PostgreSQL, ", "fencing": "enabled: yes, "}

    def outcome(line):
        try:
            reading = read(f"os: RHEL 9|cluster: Pacemaker|nodes: 2|{line}")
        except SupportableError as error:
            return str(error)
        return (
            facts(reading.deployment),
            [words.typed for words in reading.deployment.parsed_phrases if not words.values],
            reading.asides.keys,
        )

    starts = [(key, head) for key in outer for head in dict.fromkeys(("", heads.get(key, "")))]
    without = {(key, head): outcome(f"{key}: {{{head}}}" if head else "") for key, head in starts}
    dropped = [
        (key, head, name) for key, head in starts for name in inner if outcome(f"{key}: {{{head}{name}: Zork}}") == without[key, head]
    ]

    assert not dropped


@pytest.mark.parametrize(
    "lines",
    ["hypervisor_version: 7.0", "hypervisor: {version: 7.0}", "virtualization: {vendor: Acme}", "virtual: no|hypervisor_version: 7.0"],
)
def test_a_file_about_a_hypervisor_is_not_judged_as_physical(lines):
    """It was supported, with physical machines assumed."""
    assert ADVISOR.check(read(f"{SQL}|{lines}"), as_of=DAY).answer.status == "open"


def test_hyper_v_hosts_may_state_their_version():
    """They are not taken for guests."""
    hosts = SQL.replace("SQL Server 2022", "Hyper-V")

    assert ADVISOR.check(read(f"{hosts}|hypervisor_version: 2022"), as_of=DAY).answer.status == "supported"


@pytest.mark.parametrize("lines", [f"{DAG}|witness: Dsik1", f"{DAG}|witness: azureblob01", f"{SQL}|witness: hub7"])
def test_a_witness_that_may_be_of_another_kind_is_no_server(lines):
    """It stays a word that was not recognised."""
    assert "cluster.witness.kind" not in read(lines).deployment.values


def test_the_answer_names_the_keys_that_it_did_not_read_or_had_to_guess():
    """A file without `notes` hears nothing of them."""
    reading = read(f"{SQL}|memory: plenty|mode: sync")

    assert ADVISOR.check(reading, as_of=DAY).answer.details[-2:] == (
        "`mode: sync` was read as the replication mode.",
        "Unchecked: `memory`; `mode: sync`.",
    )


def test_an_undecided_answer_says_what_to_do_with_an_unknown_word(command, tmp_path):
    """Doing so gives a verdict."""
    path = tmp_path / "a.yaml"
    path.write_text(file(f"{SQL}|uses: [Zork]"))

    assert "add `accept_unchecked: [Zork]` at the end of" in " ".join(command("check", str(path)).stdout.split())
    assert ADVISOR.check(read(f"{SQL}|uses: [Zork]|accept_unchecked: [Zork]"), as_of=DAY).answer.status == "supported"


def test_standard_edition_says_that_two_replicas_were_assumed():
    """Its cluster may have more nodes than the group has replicas."""
    lines = "application: SQL Server 2022 Standard|type: availability group|os: Windows Server 2022|cluster: WSFC|nodes: 3"
    assumed = ADVISOR.check(read(lines), as_of=DAY).answer.assumed

    assert any(entry.ask and "two replicas" in entry.text for entry in assumed)


def test_a_plan_changes_a_file_with_aliases_as_one_with_the_usual_keys(tmp_path):
    """It writes the usual keys."""
    path, change = tmp_path / "a.yaml", {("workload.release", None): "sql-server-2022"}
    path.write_text(file("name: a|db: SQL Server 2014|os: Windows Server 2022|hosts: 2"))

    with_aliases = rewrite(path, change).new
    path.write_text(file("deployment: a|workload.product: SQL Server 2014|os: Windows Server 2022|nodes: 2"))
    assert with_aliases == rewrite(path, change).new and "2014" not in with_aliases


NODE_FORMS = [
    {"nodes": {"count": 2, "os": "RHEL 8.10"}},
    {"nodes": {"names": ["db1", "db2"], "count": 2, "os": "RHEL 8.10"}},
    {"nodes": {"db1": {"os": "RHEL 8.10", "notes": {'rack #"1"': "kept"}}, "db2": {"os": "RHEL 8.10"}}},
    {"hosts": {"db1": "RHEL 8.10", "db2": "RHEL 8.10"}},
    {"nodes": [{"db1": {"os": "RHEL 8.10"}}, {"db2": {"os": "RHEL 8.10"}}]},
    {"nodes": [{"count": 2, "os": "RHEL 8.10"}]},
    {"nodes": "db1, db2", "os": "RHEL 8.10"},
    {"servers": "2 nodes", "os": "RHEL 8.10"},
]
STYLES = {
    "block": yaml.safe_dump,
    "comments": lambda values: yaml.safe_dump(values).replace("\n", "  # kept\r\n"),
    "flow": lambda values: yaml.safe_dump(values, default_flow_style=True),
    "json": json.dumps,
}


def nodes_in(name, text):
    return {node.name: dict(node.values) for node in read_files({name: text}).deployment.nodes}


@pytest.mark.sampled(one_in=10)
@pytest.mark.parametrize("style", STYLES)
@pytest.mark.parametrize("nodes", NODE_FORMS, ids=str)
def test_a_plan_changes_one_node_or_all_however_the_nodes_are_written(nodes, style, tmp_path):
    """Every other fact and every comment stays."""
    path = tmp_path / ("a.json" if style == "json" else "a.yaml")
    old = STYLES[style]({"deployment": "a", "cluster": "Pacemaker", **nodes})
    path.write_text(old, newline="")
    before = nodes_in(path.name, old)

    for changed in (list(before), list(before)[:1]):
        new = rewrite(path, {("nodes.os.minor_release", name): 8 for name in changed}).new

        wanted = {name: values | ({"nodes.os.minor_release": 8} if name in changed else {}) for name, values in before.items()}
        assert nodes_in(path.name, new) == wanted
        assert new.count("# kept") == old.count("# kept")
        assert str(yaml.safe_load(new)).count('rack #"1"') == str(nodes).count('rack #"1"')
        assert style != "json" or json.loads(new)


@pytest.mark.parametrize("system", [{}, {"os": "Windows Server 2022"}])
def test_an_inference_of_newer_facts_replaces_no_stated_one(system):
    old = deployment_from({"application": "SQL Server 2022", "cluster": "Veritas Cluster Server", "os": "Windows Server 2019", "nodes": 2})
    new = deployment_from({"workload": {"topology": "failover cluster instance"}, **system})

    assert update_deployment(old, new).values["cluster.service"] == "veritas-cluster-server"
