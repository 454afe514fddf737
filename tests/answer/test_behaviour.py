"""Properties of answers: a fault never helps, the worst problem comes first, known facts are not asked for, and no date is invented."""

from functools import cache

import pytest

from headline_rule import summary_of
from sampling import PARTS, Part
from supportable import Advisor
from supportable.answer.gate import GateResult, answer_meets
from supportable.answer.groups import Group
from supportable.authoring.commands.work_lists import load_systems
from supportable.evidence.plain_values import with_answers
from supportable.evidence.read import read_evidence, read_files
from supportable.facts.fields import FIELDS
from supportable.facts.instances import Instance
from supportable.policy.tables.defaults import defaults

DAY = "2026-12-26"
ADVISOR = Advisor()
NODES = ["a", "b"]
WINDOWS = {"cluster": "WSFC", "os": "Windows Server 2022", "nodes": NODES}
PACEMAKER = {"cluster": "Pacemaker", "os": "RHEL 9"}
SQL_2014 = {"product": "SQL Server 2014", "extended_support": "ESU"}

FAULTS = [
    {"workload.product": "sql-server", "workload.release": "sql-server-2016"},
    {"workload.product": "sql-server", "workload.release": "sql-server-2012"},
    {"workload.product": "exchange-server", "workload.release": "2016"},
    {"workload.product": "sap-hana", "workload.release": "sap-hana-1.0"},
    {"nodes.hypervisor": "vmware", "nodes.hypervisor_version": "7.0"},
    {"nodes.hypervisor": "vmware", "nodes.hypervisor_version": "6.0"},
    {"nodes.os.release": "windows-server-2012-r2"},
    {"nodes.os.release": "rhel-7"},
    {"cluster.fencing_enabled": False},
    {"cluster.witness.on_dfs": True},
    {"cluster.storage_spaces_direct": True, "cluster.witness.kind": "disk"},
    {"cluster.validation": "failed"},
    {"nodes.domain_role": "domain-controller"},
]
"""Facts that break a rule of some vendor."""

MAY_BECOME = {"not-supported": {"not-supported"}, "limited": {"limited", "not-supported"}}

GATES = [
    {"require": "full"},
    {"require": "full", "accept_assumptions": True},
    {"require": "limited"},
    {"require": "limited", "accept_assumptions": True},
    *({"require": "full", "fail_on": group} for group in (Group.ACT_NOW, Group.ENDS_SOON, Group.UNKNOWN)),
]
"""All gates but `--require unsupported`, which passes any system with a decided answer."""

LIMITS = [{"nodes.hypervisor": "vmware", "nodes.hypervisor_version": "7.0"}, {"cluster.validation": "failed"}]
"""Faults that may leave some support."""

UNDECIDED = {
    "an ended release with an extension on sale": WINDOWS | {"os": "Windows Server 2019", "product": "SQL Server 2016 SP3"},
    "an ended second application": WINDOWS | {"os": "Windows Server 2019", "software": ["PostgreSQL 16", "SQL Server 2016"]},
    "no operating system": {"product": "SQL Server 2022", "nodes": NODES},
    "no cluster software": {"os": "RHEL 9", "nodes": NODES},
    "an unknown operating system": PACEMAKER | {"os": "AcmeOS 3", "nodes": NODES},
    "an unknown application": WINDOWS | {"product": "Acme Ledger 4"},
    "cluster software without a rule": PACEMAKER | {"cluster": "Veritas Cluster Server", "nodes": NODES},
    "a machine that may be in a cluster": {"os": "Windows Server 2022"},
    "a release that is newer than the packs": PACEMAKER | {"os": "RHEL 99", "nodes": NODES},
    "a value that was not recognised": WINDOWS | {"storage": "blorp"},
    "a setting that was half read": PACEMAKER | {"nodes": NODES, "fencing": "planned"},
}


def answer(facts):
    return ADVISOR.check(facts, as_of=DAY, known=DAY).answer


def on_every_node(**facts):
    return {"nodes": [{"name": name, **facts} for name in NODES]}


def ask(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY).answer


def stated(deployment):
    """Return the fields that are known for the deployment or for all of its nodes."""
    nodes = [set(node.values) for node in deployment.listing("nodes").items]
    return set(deployment.values) | (set.intersection(*nodes) if nodes else set())


@cache
def systems_with_answers(origin):
    """Return the typical systems, or all real evidence, with their answers; deployments with equal name and boolean facts count once."""
    if isinstance(origin, Part):
        found = [system.deployment for system in origin.of(load_systems(), one_in=10)]
    else:
        found = [read_evidence([path]).deployment for path in sorted(origin.glob("*/*")) if path.name != "SOURCES.md"]
        found += [read_evidence([path]).deployment for path in sorted(origin.glob("*/*/*"))]
    once = {}
    for deployment in found:
        owners = (deployment, *deployment.listing("nodes").items)
        kind = frozenset(pair for owner in owners for pair in owner.values.items() if FIELDS[pair[0]].kind in ("name", "boolean"))
        once.setdefault((kind, len(owners)), deployment)
    return [(deployment, answer(deployment)) for deployment in once.values()]


@pytest.fixture(params=[*PARTS, pytest.param("real evidence", marks=pytest.mark.system("reads all real evidence"))])
def origin(request):
    """A part of the typical systems, or the folder of real evidence."""
    return request.param if isinstance(request.param, Part) else request.getfixturevalue("evidence_folder")


@pytest.fixture
def systems(origin):
    return systems_with_answers(origin)


def test_one_more_fault_never_improves_the_status(systems, origin, sweep):
    """An unsupported answer stays so, a limited one stays or gets worse, and none becomes supported."""
    improved, tried = [], 0
    for number in sweep.of(range(len(systems)), sample=32, kind=lambda number: systems[number][1].status):
        deployment, before = systems[number]
        known = set(deployment.values).union(*(node.facts for node in deployment.listing("nodes").items))
        known |= {entry.field for entry in deployment.unattributed}
        # A failing rule rules out a yes by construction, so systems without a fault get a sample.
        for fault in FAULTS if before.findings else FAULTS[number % len(FAULTS) :][:1]:
            if known.isdisjoint(fault):
                after = answer(with_answers(deployment, fault))
                is_fault = not {finding.clause for finding in after.findings} <= {finding.clause for finding in before.findings}
                tried += is_fault
                if is_fault and after.status not in MAY_BECOME.get(before.status, {"not-supported", "limited", "open", "not-covered"}):
                    improved.append((before.headline, fault, after.headline))

    assert improved == []
    assert tried >= sweep.at_least(1 if origin is Part.SAMPLE else 21)


def list_passed_gates(judgement):
    return [gate for gate in GATES if answer_meets(judgement, **gate) is GateResult.MET]


@pytest.mark.system("checks each system with each fault")
def test_one_more_fault_never_makes_a_gate_pass(sweep):
    systems = {name: ADVISOR.check(facts, as_of=DAY, known=DAY).judgement.deployment for name, facts in UNDECIDED.items()}
    typical = {system.deployment.name: system.deployment for system in load_systems()}
    systems |= {name: typical[name] for name in sweep.of(list(typical), sample=4)}
    opened, tried = [], 0
    for name, deployment in systems.items():
        before = ADVISOR.check(deployment, as_of=DAY, known=DAY).judgement
        known = set(deployment.values).union(*(node.facts for node in deployment.listing("nodes").items))
        for fault in FAULTS if sweep.is_whole else LIMITS:
            if not known.isdisjoint(fault):
                continue
            after = ADVISOR.check(with_answers(deployment, fault), as_of=DAY, known=DAY).judgement
            if {finding.clause for finding in after.answer.findings} - {finding.clause for finding in before.answer.findings}:
                tried += 1
                opened += [(name, fault, gate) for gate in list_passed_gates(after) if gate not in list_passed_gates(before)]

    assert opened == []
    assert tried >= len(UNDECIDED)


@pytest.mark.parametrize(
    "facts",
    [
        WINDOWS | {"hypervisor": "vSphere 7"},
        WINDOWS | {"hypervisor": "vSphere 7", "os": "Windows Server 2019", "product": "SQL Server 2016 SP3", "extended_support": "ESU"},
        WINDOWS | {"product": "Exchange Server SE", "cluster": "Veritas Cluster Server"},
        {"os": "Debian 12", "cluster": "none", "hypervisor": "vSphere 7"},
    ],
)
def test_limited_support_alone_passes_where_it_is_accepted(facts):
    judgement = ADVISOR.check(facts, as_of=DAY, known=DAY).judgement

    assert judgement.answer.status == "limited"
    assert {gate["require"] for gate in list_passed_gates(judgement)} == {"limited"}


@pytest.mark.parametrize(("release", "result"), [("2022", GateResult.MET), ("2016 SP3", GateResult.UNDECIDED)])
def test_limited_support_hides_no_ended_instance(release, result):
    cluster = "cluster: WSFC\nos: Windows Server 2019\nnodes: [a, b]\nhypervisor: vSphere 7\n"
    readings = [read_files({"a.yaml": f"{cluster}application: SQL Server {own}\n"}) for own in ("2019", release)]
    instances = tuple(Instance(name, reading.deployment) for name, reading in zip("AB", readings, strict=True))
    judgement = ADVISOR.check(readings[0]._replace(instances=instances), as_of=DAY, known=DAY).judgement

    assert answer_meets(judgement, "limited") is result


def test_a_known_fact_is_neither_asked_for_nor_a_condition(systems):
    """A question is about the first field of its default; that field is never known."""
    subjects = {}
    for entry in defaults():
        subjects.setdefault(entry.question, set()).update(list(entry.values)[:1] or entry.ask_for)
    repeated = [
        (deployment.name, question.text)
        for deployment, found in systems
        for question in found.questions
        if subjects.get(question.text, set(question.fields)) <= stated(deployment)
    ]
    repeated += [
        (deployment.name, entry.if_so)
        for deployment, found in systems
        for entry in found.assumed
        if entry.ask and not stated(deployment).isdisjoint(entry.fields)
    ]

    assert repeated == []


@pytest.mark.sampled(one_in=3)
@pytest.mark.parametrize(
    ("system", "status"),
    [
        ("Windows Server 2012 R2 failover cluster on VMware", "not-supported"),
        ("Windows Server 2012 R2 failover cluster on vSphere 7", "not-supported"),
        ("SQL Server 2016 on Windows Server 2012 R2 failover cluster on VMware", "not-supported"),
        ("SQL Server 2017 on Windows Server 2012 R2 failover cluster on VMware", "limited"),
    ],
)
def test_on_an_expired_system_only_a_supported_product_has_limited_support(system, status):
    """Microsoft grants it to "a product within its life cycle"; a milder fault elsewhere changes nothing."""
    assert ask(system).status == status


def test_no_rule_of_an_unstated_application_is_cited():
    """Exchange has a milder rule on disk witnesses than Storage Spaces Direct, but it is not cited unless Exchange is stated."""
    found = answer({**WINDOWS, "cluster": {"service": "WSFC", "storage_spaces_direct": True, "witness": {"kind": "disk"}}})

    assert (found.status, found.findings) == ("open", ())
    assert "The witness is a disk, and the cluster uses Storage Spaces Direct" in found.details[0]


def test_servers_of_two_releases_are_not_judged_as_one(evidence_folder):
    """Exchange 2016 on Windows Server 2016 beside 2019 on 2019: no single release fits both, and none has to. Both have ended."""
    found = answer(read_evidence([evidence_folder / "css-exchange" / "healthchecker-output"]))

    assert [problem.without_nodes for problem in found.findings[:2]] == [
        f"Support for Exchange Server {release} ended on 14 October 2025." for release in (2016, 2019)
    ]
    assert not any("Windows Server" in problem.text for problem in found.findings)


def test_the_headline_names_the_worst_problem():
    """An expired release comes before an outdated update, and a possible loss of all support before a limitation."""
    hana = {"workload": "SAP HANA 2.0 SPS05", "cluster": "Pacemaker", "os": "SLES for SAP 12 SP5", "nodes": NODES}

    assert "Exchange Server 2019 ended on 14 October 2025" in ask("Exchange 2019 CU9 DAG on Windows Server 2019").headline
    found = answer(hana)
    assert found.headline == "Not supported by SUSE unless you bought Long Term Service Pack Support: SLES 12 SP5 ended on 31 October 2024"
    assert "Also limited support by SAP, for another reason." in found.details


@pytest.mark.parametrize(("system", "first"), [("SLES 15", "Which service pack"), ("RHEL 9", "Is fencing")])
def test_the_first_question_is_about_what_a_rule_that_applies_requires(system, first):
    """Whether the machines are virtual only decides which other rules apply."""
    assert answer({"cluster": "Pacemaker", "os": system, "nodes": NODES}).questions[0].text.startswith(first)


def test_enabled_fencing_is_not_listed_as_a_condition():
    """The remaining question is whether it covers every node."""
    found = answer({"cluster": {"service": "Pacemaker", "stonith": True}, "os": "RHEL 9", "nodes": NODES})

    assert "every node can be fenced" in found.conditions and "fencing is enabled" not in found.conditions


def test_no_date_comes_from_an_unstated_release():
    """vSphere 8 reaches end of support before Windows Server 2022, but its date is used only if that release is stated."""
    assert answer({**WINDOWS, "hypervisor": "vSphere 8"}).until == "2027-10-11"
    assert answer({**WINDOWS, "hypervisor": "VMware"}).until == "2031-10-14"
    # This release is not assumed: no other runs on RHEL 9.
    assert answer({"workload": "SAP HANA", "cluster": "Pacemaker", "os": "RHEL 9", "nodes": NODES}).until == "2028-11-30"


@pytest.mark.parametrize(
    ("facts", "field"),
    [
        ({"cluster": {"service": "Pacemaker", "version": "2.0.1+20190304"}, "os": "SLES 15"}, "nodes.os.service_pack"),
        ({"workload": {**SQL_2014, "version": "12.2.5000.0"}}, "workload.service_pack"),
        ({"cluster": "Pacemaker 2.1.2", "os": "RHEL 9", "workload": "SAP HANA 2.0 SPS07"}, "nodes.os.minor_release"),
        ({**PACEMAKER, "os": "SLES 15", **on_every_node(cluster_stack_version="2.0.1")}, "nodes.os.service_pack"),
        ({**PACEMAKER, "os": "SLES 15", **on_every_node(os={"build": "4.12.14"})}, "nodes.os.service_pack"),
        (
            {"cluster": "Patroni", "os": "RHEL 9", "workload": "PostgreSQL 16", **on_every_node(cluster_stack_version="1.6.5")},
            "cluster.version",
        ),
    ],
)
def test_updates_are_not_assumed_to_be_current_against_an_old_build(facts, field):
    """An old build makes the answer ask for the service pack first."""
    found = answer({**WINDOWS, "os": "Windows Server 2019", **facts})

    assert (found.status, found.questions[0].fields) == ("open", (field,))


@pytest.mark.parametrize(
    ("facts", "level"),
    [
        ({"workload": {"product": "SQL Server 2016", "version": "13.0.1601.5", "extended_support": "ESU"}}, "(without a service pack)"),
        ({"workload": {**SQL_2014, "version": "12.0.2000.8"}}, "(without a service pack)"),
        ({"workload": {**SQL_2014, "version": "12.0.6024.0"}, **on_every_node(workload_build="12.0.5000.0")}, "(SP2)"),
    ],
)
def test_the_oldest_build_determines_the_service_pack(facts, level):
    """Where a table knows the build, the service pack is judged and not asked for."""
    found = answer({**WINDOWS, "os": "Windows Server 2019", **facts})

    assert found.status == "not-supported"
    assert any(f"{level} ended on" in finding.text for finding in found.findings)


@pytest.mark.parametrize(
    ("facts", "status"),
    [
        ({"workload": {**SQL_2014, "version": "12.0.6024.0"}, "os": "Windows Server 2016"}, "supported"),
        ({**PACEMAKER, "workload": {"product": "SQL Server 2022", "build": "16.0.1000.6"}}, "limited"),
        ({"cluster": "Pacemaker 2.1.10", "os": "SLES 15"}, "supported"),
        ({**PACEMAKER, "workload": {"product": "SAP HANA", "version": "2.00.079.00"}}, "supported"),
        ({**PACEMAKER, "workload": {"product": "SAP HANA", "version": "2.00.030.00"}}, "limited"),
        ({**PACEMAKER, "cluster": "Oracle Clusterware", "workload": {"product": "Oracle RAC 19c", "version": "19.24.0.0"}}, "supported"),
        ({**PACEMAKER, "cluster": "Oracle Clusterware", "workload": {"version": "19.3.0.0", "product": "Oracle RAC 19c"}}, "not-supported"),
        ({**PACEMAKER, "cluster": "Galera", "workload": {"product": "MariaDB 10.11", "version": "10.11.2"}}, "supported"),
    ],
)
def test_a_build_that_the_packs_know_decides_without_a_question(facts, status):
    """A version that is more precise than the product's name does not contradict the name."""
    assert answer({**WINDOWS, **facts}).status == status


def test_the_latest_exchange_update_is_not_assumed_for_an_older_build():
    """While Exchange 2019 is in support, its first build is judged as such, and a recent one is supported."""
    for build, status in (("15.2.221.12", "not-supported"), ("15.2.1748.10", "supported")):
        facts = {**WINDOWS, "workload": {"product": "Exchange 2019", "build": build}}

        assert ADVISOR.check(facts, as_of="2025-06-01", known=DAY).answer.status == status


@pytest.mark.parametrize(
    ("around", "key", "name", "real", "invented"),
    [
        ({**PACEMAKER, "workload": "PostgreSQL 16"}, "cluster", "Patroni", ["3.3.2", "4.1.4"], ["9.0"]),
        (PACEMAKER, "cluster", "Pacemaker", ["2.1.10", "3.0.2"], ["2.7", "9.0"]),
        ({**PACEMAKER, "workload": "Oracle RAC 19c"}, "cluster", "Oracle Clusterware", ["19.24"], ["99"]),
        ({}, "hypervisor", "AHV", ["10.3", "11.2"], ["9.9", "99.9"]),
        ({}, "hypervisor", "OpenShift Virtualization", ["4.22"], ["9.9"]),
    ],
)
def test_without_a_life_cycle_only_known_releases_are_supported(around, key, name, real, invented):
    """An unknown release is not covered, and the headline names the latest known one."""
    found = {version: answer({**WINDOWS, **around, key: f"{name} {version}"}) for version in (*real, *invented)}

    assert [version for version, result in found.items() if result.status == "supported"] == real
    assert all(found[version].status == "not-covered" and "The newest known release" in found[version].headline for version in invented)


@pytest.mark.parametrize(
    "facts",
    [
        {"workload": "SQL Server 2019 availability group", "hypervisor": "vSphere 2025.0"},
        {"workload": "SQL Server 2019 availability group", "nodes": [{"hypervisor": "vSphere 8"}, {"hypervisor": "vSphere 12"}]},
        {"hypervisor": "Proxmox VE 12"},
        {"hypervisor": "XCP-ng 11"},
        {"cluster": "Pacemaker", "os": "SLES 15 SP9"},
        {"cluster": "Pacemaker", "os": "RHEL 9", "workload": "SAP HANA 3.0"},
        {"cluster": "Pacemaker", "os": "RHEL 9", "workload": "SAP HANA 2.0 SPS12"},
    ],
)
def test_a_release_without_a_life_cycle_is_not_covered(facts):
    """A missing entry does not mean support."""
    assert answer({**WINDOWS, **facts}).status == "not-covered"


@pytest.mark.parametrize(
    ("system", "status", "words"),
    [
        ("Proxmox VE 9.0", "supported", "only the release and the stated features of the hosts were checked"),
        ("Proxmox VE 7.4", "not-supported", "ended on 31 July 2024"),
        ("Proxmox VE", "open", "Which version"),
        ("VMware ESXi 8.0 U3", "supported", "Broadcom"),
        ("ESXi 7", "limited", "General Support"),
        ("XCP-ng 8.3", "supported", "XCP-ng"),
        ("Nutanix AHV", "open", "AOS"),
        ("XenServer 8", "not-covered", "still within its life cycle"),
        ("Oracle VM 3.4", "not-covered", "still within its life cycle"),
        ("Linux on VMware", "open", "Which operating system"),
        ("Hyper-V", "open", "Which operating system"),
    ],
)
def test_a_hypervisor_given_as_the_operating_system_describes_hosts(system, status, words):
    """No guest system or application is asked for or assumed for hypervisor hosts."""
    found = answer({"os": system, "nodes": NODES})

    assert found.status == status and words in summary_of(found)
    assert {field for assumed in found.assumed for field in assumed.fields} <= {"cluster.geographically_dispersed"}


def test_ahv_hosts_follow_aos_and_hyper_v_server_follows_windows():
    """AHV hosts are evaluated by their AOS version, and Hyper-V Server as an edition of Windows Server."""
    hyper_v = ADVISOR.check({**WINDOWS, "os": "Hyper-V Server 2019"}, as_of=DAY, known=DAY)
    node = hyper_v.judgement.deployment.listing("nodes").items[0].values

    assert (node["nodes.os.release"], node["nodes.os.edition"]) == ("windows-server-2019", "hyper-v-server")
    assert hyper_v.answer.status == "supported"
    assert answer({"os": "Nutanix AHV", **on_every_node(nutanix_aos_version="7.5")}).status == "supported"
    assert answer({"os": "Nutanix AHV", **on_every_node(nutanix_aos_version="5.20")}).status == "not-supported"


@pytest.mark.parametrize(("bought", "words"), [({}, "that SLES for SAP includes"), ({"extended_support": "LTSS"}, "purchased")])
def test_support_included_in_an_edition_is_not_called_a_purchase(bought, words):
    """SLES for SAP includes three more years for SP6. Beside a node that has the dates of SLES, they are named as an extension."""
    nodes = [{"name": name, "os": {"release": f"SLES for SAP 15 {pack}", **bought}} for name, pack in (("a", "SP6"), ("b", "SP7"))]

    assert any(words in check.text for check in answer({"cluster": "Pacemaker", "nodes": nodes}).fine)


def test_shared_disks_imply_a_cluster_and_inferred_facts_are_not_quoted():
    """Inferred facts are shown separately from those that were read."""
    shared = ADVISOR.ask("SQL Server 2019 on two Windows 2019 VMs in VMware with shared disks", as_of=DAY, known=DAY)
    single = ADVISOR.ask("SQL Server 2019 on Windows Server 2019", as_of=DAY, known=DAY).render(width=200, full=True)

    assert shared.judgement.deployment.values["cluster.service"] == "mscs"
    assert "(no cluster named)" in single and "`no cluster named`" not in single
