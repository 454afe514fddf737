"""Every number in a question is a release, a count, a date or a setting, and a release that nobody named is a condition."""

import random

import pytest

from supportable import Advisor, read_files
from supportable.ask.deployments.reading import parse, stated_facts

DAY = "2026-12-29"
ADVISOR = Advisor()
VERSION = "nodes.hypervisor_version"

ENDED = {
    "esxi": (("5.5", "6", "6.7", "7", "7.0.3", "7 U3"), ("vcenter 8", "vCenter Server 8.0 U3", "vsphere 8")),
    "vSphere": (("6.5", "7"), ("SQL Server 2022 on Windows Server 2022", "RHEL 9 with Pacemaker 2.1")),
    "vcenter": (("6.7", "7"), ("esxi 8", "SQL Server 2022 on Windows Server 2022")),
    "proxmox": (("4", "6.4", "7", "7.4", "8"), ("ceph", "2 ms latency")),
    "XCP-ng": (("7.6", "8.2"), ("Debian 13 guests",)),
    "RHEL": (("6", "7", "7.9"), ("Pacemaker", "vSphere 8", "PostgreSQL 16")),
    "Ubuntu": (("18.04", "20.04"), ("Patroni 4.0", "PostgreSQL 16")),
    "Windows Server": (("2008 R2", "2012"), ("Hyper-V", "ESXi 8")),
    "SQL Server": (("2012", "2014"), ("Windows Server 2019", "128 GB RAM")),
    "Exchange": (("2016", "2019"), ("a DAG on Windows Server 2022", "5000 mailboxes")),
    "postgres": (("9.6", "12", "13.9"), ("Patroni on RHEL 9", "Patroni 4.0")),
    "MariaDB": (("10.4", "10.5.9"), ("Galera", "Galera on RHEL 9")),
    "SAP HANA": (("1.0", "2.00.048"), ("SLES 15 SP7 with Pacemaker",)),
}
"""For each product, releases that have ended, and what else a question may name beside them."""
ORDERS = (
    "{other} with {product} {release} {machines}",
    "{product} {release} {machines} with {other}",
    "{count} {product} {release} {machines}, {other}",
    "cluster of {product} {release} {machines}",
    "{other}, {product} {release}, {count} {machines}",
    "{count} node {product} {release} cluster and {other}",
    "is {other} supported on {count}x {product} {release} {machines}?",
    "{product} {release} {count} {machines}",
)


def ask(words):
    return ADVISOR.ask(words, as_of=DAY, known=DAY)


def generate_questions(number):
    chance = random.Random(83)
    for _ in range(number):
        product = chance.choice(list(ENDED))
        release, other = map(chance.choice, ENDED[product])
        machines = chance.choice(("hosts", "nodes", "servers", "physical hosts", "machines"))
        count = chance.choice(("2", "three", "8", "9"))
        yield chance.choice(ORDERS).format(product=product, release=release, other=other, machines=machines, count=count)


def test_an_ended_release_is_never_fine(part, sweep):
    """In any word order, and beside counts and the versions of other products."""
    questions = part.of(sweep.of(generate_questions(160), sample=50), one_in=10)

    assert [words for words in questions if ask(words).answer.group == "fine"] == []


@pytest.mark.parametrize(
    ("words", "version", "nodes"),
    [
        ("3 esxi 8 hosts", "8", 3),
        ("vcenter 8 with esxi 6.7 hosts", "6.7", None),
        ("esxi 7 hosts with vcenter 8", "7", None),
        ("cluster of proxmox 7.4 hosts", "7.4", None),
        ("esxi 7 physical hosts", "7", None),
        ("RHEL 9 on VMware 2 nodes", None, 2),
        ("RHEL 9 on VMware 8 node cluster", None, 8),
        ("vsphere 16 hosts", None, 16),
    ],
)
def test_a_number_after_a_hypervisor_is_its_version_or_a_count(words, version, nodes):
    """Each number is read, and only once."""
    deployment = parse(words, DAY).deployment

    assert stated_facts(deployment).get(VERSION) == version
    assert len(deployment.nodes) == nodes if nodes else len(deployment.nodes) <= 2
    assert all(part.values for part in deployment.parsed_phrases)


@pytest.mark.parametrize(
    ("words", "number"),
    [
        ("vsphere 8 cluster with 6.7 hosts", "6.7"),
        ("proxmox cluster with 7.4 hosts", "7.4"),
        ("VMware, Windows Server 2022 cluster on 6.7", "6.7"),
        ("Our hosts are at 6.7. Is SQL Server 2022 on Windows Server 2022 on VMware supported?", "6.7"),
        ("Is Windows Server 2016 supported in 02.2027?", "02.2027"),
        ("Is Windows Server 2016 supported on 31.01.27?", "31.01.27"),
        ("Is SQL Server 2017 supported on 31.02.2028?", "31.02.2028"),
        ("Was Exchange 2013 supported on 3/4/2015?", "3/4/2015"),
        ("The audit is on 31.01.2027. Will Windows Server 2016 still be supported?", "31.01.2027"),
    ],
)
def test_a_number_without_a_meaning_withholds_the_verdict(words, number):
    """It is named, instead of becoming a count or a build."""
    answer = ask(words).answer

    assert (answer.status, answer.not_understood, answer.ask_without) == ("open", (number,), "")


@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize(
    ("words", "group", "headline"),
    [
        ("vcenter 8 with esxi 6.7 hosts", "act-now", "Not supported by Broadcom"),
        ("cluster of proxmox 7.4 hosts", "act-now", "Not supported by Proxmox"),
        ("Is SQL Server 2014 supported?", "act-now", "ended on 9 July 2024"),
        ("3 esxi 8 hosts", "fine", "Supported by Broadcom"),
        ("is esxi 8 supported", "fine", "11 October 2027"),
        ("Is Windows Server 2016 supported on 31.01.2027?", "act-now", "As of 31 January 2027"),
        ("Is SAP HANA 2.00.070 on SLES 15 SP7 with Pacemaker supported?", "act-now", "too old for SLES 15 SP7"),
        ("our exchange dag on windows server 2019", "unknown", "if it is Exchange Server SE"),
        ("Can I use ReFS for Exchange?", "unknown", "if it is Exchange Server SE and"),
        ("proxmox cluster with 5 nodes", "unknown", "if it is Proxmox VE 9"),
        ("hyper-v cluster with 4 nodes", "unknown", "if it runs on Windows Server 2016, 2019, 2022 or 2025"),
        ("Is SAP HANA supported on VMware?", "unknown", "if it is SAP HANA 2.0"),
        ("vcenter 8 cluster", "unknown", "if the hosts also run version 8"),
    ],
)
def test_the_headline_is_about_the_release_that_was_named_or_chosen(words, group, headline):
    """A release that was chosen among some that have ended is a condition, and is not fine."""
    answer = ask(words).answer

    assert (answer.kind, answer.group) == ("verdict", group)
    assert headline in answer.headline


def test_a_missing_hypervisor_version_is_named_and_counts_only_for_hosts():
    """A guest keeps its group."""
    guest = ask("SQL Server 2022 AG on Windows Server 2022 on VMware")
    hosts = ADVISOR.check({"os": "VMware ESXi", "nodes": 3}, as_of=DAY, known=DAY)

    assert "version not given" in guest.render(width=120)
    assert (guest.answer.group, hosts.answer.group) == ("fine", "unknown")


def test_a_kernel_names_no_second_release():
    """The 6 of `el9_6` is the minor release."""
    (system,) = parse("Pacemaker on RHEL 9.6, kernel 5.14.0-570.55.1.el9_6.x86_64", DAY).systems

    assert {node.values["nodes.os.release"] for node in system.deployment.nodes} == {"rhel-9"}


def test_listed_releases_are_said_to_be_separate_systems():
    """A reader may have meant one cluster with both."""
    notes = ask("pacemaker cluster, RHEL 9.6, RHEL 10").answer.notes

    assert "RHEL 9 and RHEL 10 were checked as separate systems, not mixed in one." in notes


def test_a_single_server_does_not_move_to_a_new_cluster():
    """The question names no cluster."""
    assert "Migrate to a new server" in ask("Is SQL Server 2012 supported?").render(width=400)
    assert "Migrate to a new cluster" in ask("Exchange 2016 DAG").render(width=400)


@pytest.mark.parametrize(
    "line",
    [
        "Status of pacemakerd: 'Pacemaker is running' (last updated 2025-06-11 08:00:00 +02:00)",
        "We built this Pacemaker cluster in 2022",
        "Our Pacemaker runs on 2019 hardware",
    ],
)
def test_a_year_in_evidence_is_no_release(line):
    """The system is the one for which Pacemaker was built."""
    status = f"""erp1:~ # crm status
{line}
Cluster Summary:
  * Stack: corosync
  * Current DC: erp1 (version 2.1.5+20221208.a3f44794f-150500.6.20.1-2.1.5+20221208.a3f44794f) - partition with quorum
  * 2 nodes configured
  * 1 resource instance configured

Node List:
  * Online: [ erp1 erp2 ]

Full List of Resources:
  * stonith-sbd (stonith:external/sbd):  Started erp1
"""
    advice = ADVISOR.check(read_files({"status.txt": status.encode()}), as_of=DAY, known=DAY)

    assert "SLES 15 SP5" in advice.answer.headline
    assert "Windows" not in advice.render()
