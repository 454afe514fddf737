"""Instructions stand in the order of the work, and fit the stated system."""

from pathlib import Path

import pytest

import supportable
from supportable.change.applying import node_views
from supportable.evidence.plain_values import deployment_from
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_checks import Problems
from supportable.policy.parsing.parse_procedures import parse_procedure_notes
from supportable.policy.parsing.parse_vocabulary import TABLES
from supportable.policy.tables.procedures import procedure_notes, procedures
from supportable.upgrades.checklist import UNDESCRIBED_WORK, Checklist, make_checklist
from supportable.upgrades.upgrade_paths import find_upgrade_path

SYSTEM, RELEASE, HOSTS = "nodes.os.release", "workload.release", "nodes.hypervisor_version"
PACK = "nodes.os.service_pack"
GROUP = {"application": "SQL Server 2017 Enterprise", "type": "availability group", "os": "Windows Server 2019"}
CHANGES_OF_GROUP = [{RELEASE: "sql-server-2022"}, {"workload.cumulative_update": 31}, {SYSTEM: "windows-server-2022"}]
PATRONI = {"application": "PostgreSQL 13", "cluster": "Patroni", "os": "Ubuntu 22.04"}
HANA = {"application": "SAP HANA 2.0 SPS07", "type": "HANA system replication", "cluster": "Pacemaker"}
LINE_MAX = 175


def find_way(system, change, **options):
    return find_upgrade_path(node_views(deployment_from({"nodes": 2, **system})), change, **options)


def checklist_of(system, change, **options):
    way = find_way(system, change, **options)
    return make_checklist(way.procedure, way.prerequisites)


def lines_with(words, checklist):
    return [line for part in checklist for line in part if words in line]


def assert_in_order(lines, *words):
    text = "\n".join(lines)
    places = [text.index(word) for word in words]
    assert places == sorted(places), text


def parse_procedures(file, problems):
    return TABLES["procedures"].parse(file, "procedures", problems)


def parse(parser, text):
    problems = Problems()
    return parser(parse_yaml_tree(text, "procedures.yaml")[0], problems), problems


def test_every_shipped_instruction_has_its_part():
    """No procedure has only `how`, and no note a text without a place."""
    vocabularies = Path(supportable.__file__).parent.glob("packs/*/vocabulary/*.yaml")
    files = [file for file in vocabularies if b"procedures:" in file.read_bytes().splitlines()]
    entries = [entry for file in files for entry in parse_yaml_tree(file.read_text(), file.name)[0].get("procedures").items]
    assert len(entries) == len(procedures())
    assert [entry.place for entry in entries if entry.get("steps") is None] == []
    assert [note.says for note in procedure_notes() if any(step.part is None for step in note.steps)] == []


def test_a_shipped_instruction_is_short():
    steps = [step for entry in (*procedures(), *procedure_notes()) for step in entry.steps]
    assert [step.says for step in steps if len(step.says) > LINE_MAX] == []


def test_a_pack_with_only_texts_has_them_under_do(monkeypatch):
    """The note follows the procedure, and neither text is changed."""
    own, problems = parse(parse_procedures, f"procedures: [{{field: {HOSTS}, how: Stop it. Upgrade it., source: Acme}}]")
    notes, more = parse(parse_procedure_notes, f"procedure_notes: [{{field: {HOSTS}, says: Then tell us., source: Acme}}]")
    monkeypatch.setattr("supportable.upgrades.upgrade_paths.procedures", lambda: own)
    monkeypatch.setattr("supportable.policy.tables.procedures.procedure_notes", lambda: notes)

    way = find_upgrade_path([{HOSTS: "1"}], {HOSTS: "2"})

    assert not problems and not more
    assert make_checklist(way.procedure, way.prerequisites) == Checklist(do=("Stop it. Upgrade it.", "Then tell us."))
    assert (way.procedure.how, [entry.sentence for entry in way.prerequisites]) == ("Stop it. Upgrade it.", ["Then tell us."])


def test_how_is_the_whole_text_in_the_order_of_the_work():
    steps = "[{after: Start it.}, {do: Upgrade it.}, {before: Stop it., when: {nodes.virtual: true}, if_unknown: On guests}]"
    (procedure,), problems = parse(parse_procedures, f"procedures: [{{field: {HOSTS}, steps: {steps}, source: Acme}}]")
    assert not problems
    assert procedure.how == "On guests, stop it. Upgrade it. Start it."


@pytest.mark.parametrize(
    "keys",
    [
        "rank: 1",
        "steps: []",
        "steps: Stop it.",
        "how: a, steps: [{do: b}]",
        "steps: [{do: a, after: b}]",
        "steps: [{during: a}]",
        "steps: [{do: [a]}]",
        "steps: [{do: a, if_unknown: b}]",
        "steps: [{do: a, when: {nodes.colour: red}}]",
    ],
)
def test_faulty_steps_are_reported(keys):
    assert parse(parse_procedures, f"procedures: [{{field: {HOSTS}, {keys}, source: Acme}}]")[1]


@pytest.mark.parametrize("change", CHANGES_OF_GROUP)
def test_an_asynchronous_group_commits_synchronously_for_the_failover(change):
    checklist = checklist_of({**GROUP, "replication": "asynchronous"}, change)
    assert_in_order(
        checklist.do, "secondary replicas", "Change the primary and an upgraded secondary to synchronous", "Fail over", "former"
    )
    assert any("return to asynchronous commit" in line for line in checklist.after)
    assert any("asynchronous commit can lose data" in line for line in checklist.warnings)
    assert lines_with("automatic failover", checklist) == []


@pytest.mark.parametrize("change", CHANGES_OF_GROUP)
def test_the_commit_mode_is_a_condition_only_while_it_is_unknown(change):
    assert [line[:3] for line in lines_with("synchronous commit", checklist_of(GROUP, change))] == ["If ", "If "]
    synchronous = checklist_of({**GROUP, "replication": "synchronous"}, change)
    assert lines_with("synchronous commit", synchronous) == []
    assert "Restore automatic failover." in synchronous.after


@pytest.mark.parametrize(
    ("storage", "lines"),
    [({"storage": "Ceph"}, ["Set `noout`.", "Unset `noout`."]), ({}, ["With Ceph, set `noout`.", "With Ceph, unset `noout`."])],
)
def test_proxmox_prepares_before_it_upgrades(storage, lines):
    checklist = checklist_of({"os": "Proxmox VE 8.4", **storage}, {HOSTS: "9"})
    assert_in_order(checklist.before, "guests in the backup", "updates of 8.4", "Ceph 19", "Pin the names", "pve8to9")
    assert [checklist.do[0], *checklist.after] == lines


@pytest.mark.parametrize(
    ("system", "change", "words"),
    [
        ({"os": "Proxmox VE 8.4", "storage": "NFS"}, {HOSTS: "9"}, ["Ceph", "noout"]),
        ({"os": "ESXi 8.0 U3", "storage": "Fibre Channel"}, {HOSTS: "9.0"}, ["vSAN", "disk format"]),
        ({**PATRONI, "cluster": {"service": "Patroni", "configuration_store": "consul"}}, {SYSTEM: "ubuntu-24.04"}, ["etcd"]),
        ({"application": "Hyper-V", "os": "Windows Server 2016"}, {SYSTEM: "windows-server-2019"}, ["VHDX"]),
        ({"cluster": "WSFC", "os": "Windows Server 2016", "virtual": False}, {SYSTEM: "windows-server-2019"}, ["VHDX"]),
        ({"application": "Exchange 2019 CU15", "cluster": "none", "nodes": 1}, {RELEASE: "subscription-edition"}, ["maintenance"]),
    ],
)
def test_what_the_facts_rule_out_is_left_out(system, change, words):
    checklist = checklist_of(system, change)
    assert checklist.do
    assert [line for word in words for line in lines_with(word, checklist)] == []


def test_an_assumption_neither_confirms_an_instruction_nor_rules_it_out(tmp_path, command):
    """A plan has usual values for the commit mode and for vSAN."""
    path = tmp_path / "cluster.yaml"
    path.write_text("application: SQL Server 2017 Enterprise\ntype: AG\nos: Windows Server 2022\nnodes: 2\nhypervisor: VMware ESXi 8\n")
    plan = " ".join(command("plan", str(path), "--as-of", "2027-01-02", "--full").stdout.split())
    assert "If no secondary is synchronous, change" in plan
    assert "With vSAN, upgrade the vSAN disk format." in plan


@pytest.mark.parametrize("start", ["Exchange 2019 CU15", "Exchange 2016 CU23"])
def test_exchange_se_warns_of_its_subscription(start):
    warnings = checklist_of({"application": start, "type": "DAG"}, {RELEASE: "subscription-edition"}).warnings
    assert any("Software Assurance" in line for line in warnings)


def test_maintenance_mode_encloses_exchange_setup():
    checklist = checklist_of({"application": "Exchange 2019 CU15", "type": "DAG"}, {RELEASE: "subscription-edition"})
    assert_in_order(checklist.do, "StartDagServerMaintenance", "Run Setup", "customised", "StopDagServerMaintenance")


def test_galera_cannot_roll_with_a_full_state_transfer():
    galera = {"application": "MariaDB 10.6", "type": "Galera", "os": "RHEL 9.4"}
    assert any("does not work with a full state transfer" in line for line in checklist_of(galera, {RELEASE: "mariadb-10.11"}).warnings)
    assert_in_order(checklist_of(galera, {"nodes.os.minor_release": 6}).do, "out of the proxy", UNDESCRIBED_WORK, "Synced")


def test_a_new_hyper_v_cluster_has_no_rolling_upgrade_guide():
    way = find_way({"application": "Hyper-V", "os": "Windows Server 2016"}, {SYSTEM: "windows-server-2025"})
    assert way.procedure.source.address.endswith("create-failover-cluster")


def test_suse_names_the_purchase_that_a_jump_needs():
    checklist = checklist_of({"cluster": "Pacemaker", "os": "SLES 15 SP4"}, {"nodes.os.service_pack": 7})
    assert any("LTSS or ESPOS" in line for line in checklist.warnings)


def test_the_notes_enclose_the_upgrade_of_a_system():
    """The application's note encloses that of the cluster software."""
    assert_in_order(checklist_of(PATRONI, {SYSTEM: "ubuntu-24.04"}).do, "the replicas", "do-release-upgrade", "patronictl switchover")
    group = {**GROUP, "application": "SQL Server 2022", "cluster": "Pacemaker", "os": "Ubuntu 20.04"}
    do = checklist_of(group, {SYSTEM: "ubuntu-22.04"}).do
    assert_in_order(do, "secondary replicas", "in standby", "do-release-upgrade", "out of standby", "Fail over")


def test_a_resumed_upgrade_repeats_the_primary_only_on_a_condition():
    fresh = checklist_of(PATRONI, {RELEASE: "postgresql-18"}, node_count=2)
    resumed = checklist_of(PATRONI, {RELEASE: "postgresql-18"}, node_count=3)
    for words in ("Patroni on all nodes", "`pg_upgrade` on the primary", "patronictl remove", "patroni.dynamic.json", "--check"):
        assert [line.startswith("If ") for line in lines_with(words, fresh)] == [False]
        assert [line.startswith("If ") for line in lines_with(words, resumed)] == [True]


def test_a_change_and_a_question_have_one_instruction_a_line(tmp_path, command):
    path = tmp_path / "cluster.yaml"
    path.write_text("os: Proxmox VE 8.4\nnodes: 3\n")
    for arguments in (("check", str(path), "--change", "Proxmox VE 9"), ("ask", "Can I upgrade Proxmox VE 8.4 to 9?")):
        lines = [line.strip() for line in command(*arguments, "--as-of", "2027-01-02").stdout.splitlines()]
        expected = ["Warnings:", "Before you start:", "- Run `pve8to9` on every host.", "Do:", "Afterwards:", "- With Ceph, unset `noout`."]
        assert [line for line in lines if line in expected] == expected


@pytest.mark.parametrize("storage", ["iSCSI", "Storage Spaces Direct"])
def test_setup_takes_a_reinstalled_node_out_of_an_instance_and_back_in(storage):
    instance = {**GROUP, "type": "FCI", "storage": storage}
    checklist = checklist_of(instance, {SYSTEM: "windows-server-2022"})
    assert_in_order(checklist.do, "remove it from each instance", "evict", "return it to the cluster", "Add a reinstalled node")
    assert any("until SQL Server Setup adds it" in line for line in checklist.warnings)
    assert lines_with("replica", checklist) == []


def test_a_reinstalled_node_gets_its_replica_before_the_failover():
    checklist = checklist_of(GROUP, {SYSTEM: "windows-server-2022"})
    assert_in_order(checklist.do, "secondary replicas", "evict", "enable Always On", "Fail over")
    assert lines_with("Setup", checklist) == []


def test_hana_takes_over_between_the_sites_of_a_rolling_upgrade():
    checklist = checklist_of({**HANA, "os": "SLES 15 SP5"}, {PACK: 6})
    assert_in_order(checklist.do, "secondary site", "in sync again", "maintenance", "sr_takeover", "sr_register", "refresh", "same way")
    assert lines_with("whole cluster", checklist) == lines_with("primary site first", checklist) == []


@pytest.mark.parametrize(
    ("system", "change"), [("SLES 15 SP4", {PACK: 6}), ("SLES 12 SP5", {SYSTEM: "sles-15"}), ("SLES 15 SP7", {SYSTEM: "sles-16"})]
)
def test_hana_keeps_its_roles_through_a_full_stop(system, change):
    checklist = checklist_of({**HANA, "os": system}, change)
    assert_in_order(checklist.do, "Disable Pacemaker", "secondary site first", "Upgrade the nodes", "primary site first")
    assert lines_with("takeover", checklist) == []


@pytest.mark.parametrize(("start", "has_calls"), [("Exchange 2019 CU13", False), ("Exchange 2016 CU22", True)])
def test_exchange_drains_its_queues_and_undoes_that(start, has_calls):
    checklist = checklist_of({"application": start, "type": "DAG"}, {"workload.cumulative_update": 23 if has_calls else 15})
    out = ("HubTransport to Draining", "StartDagServer", "Redirect-Message", "ServerWideOffline to Inactive", "Get-Queue")
    assert_in_order(checklist.do, *out, "Run Setup", "ServerWideOffline to Active", "StopDagServer", "HubTransport to Active")
    assert len(lines_with("UMCallRouter", checklist)) == (2 if has_calls else 0)


def test_baselines_are_replaced_only_before_vsphere_9():
    assert any("baselines" in line for line in checklist_of({"os": "ESXi 8.0 U3"}, {HOSTS: "9.0"}).before)
    assert lines_with("baselines", checklist_of({"os": "ESXi 7.0 U3"}, {HOSTS: "8.0"})) == []


@pytest.mark.parametrize(("start", "can_migrate"), [("2016", True), ("2012 R2", False)])
def test_guests_may_move_to_a_new_hyper_v_cluster_while_they_run(start, can_migrate):
    checklist = checklist_of({"application": "Hyper-V", "os": f"Windows Server {start}"}, {SYSTEM: "windows-server-2025"})
    assert_in_order(checklist.do, "Test-Cluster", "virtual switches", "Export-VM", "clustered role")
    assert bool(lines_with("Move-VM", checklist)) is bool(lines_with("processor compatibility", checklist)) is can_migrate


@pytest.mark.parametrize(("start", "can_migrate"), [("2016", True), ("2012 R2", False)])
def test_so_may_guests_whose_hosts_are_replaced(start, can_migrate):
    checklist = checklist_of({"os": "Windows Server 2022", "hypervisor": f"Hyper-V {start}"}, {HOSTS: "2025"})
    assert_in_order(checklist.do, "new hosts", "Export-VM")
    assert bool(lines_with("live migration", checklist)) is can_migrate


@pytest.mark.parametrize(("beside", "work"), [(False, ("Drain it.", UNDESCRIBED_WORK)), (True, ("Drain it.",))])
def test_only_a_note_in_place_needs_work_to_enclose(monkeypatch, beside, work):
    entry = f"{{field: {HOSTS}, beside: {str(beside).lower()}, steps: [do: Drain it.], source: Acme}}"
    notes, problems = parse(parse_procedure_notes, f"procedure_notes: [{entry}]")
    monkeypatch.setattr("supportable.policy.tables.procedures.procedure_notes", lambda: notes)

    way = find_upgrade_path([{HOSTS: "1"}], {HOSTS: "2"}, new_cluster=beside)

    assert not problems
    assert make_checklist(way.procedure, way.prerequisites).do == work


def test_a_move_from_other_cluster_software_names_the_validation_tests():
    veritas = {**GROUP, "type": "FCI", "cluster": "Veritas Cluster Server"}
    assert len(lines_with("Test-Cluster", checklist_of(veritas, {"cluster.service": "mscs"}))) == 1
