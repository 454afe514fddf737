"""Regression tests for deployments just outside a rule's scope, exception or dates, where a clause once differed from its document."""

import json

import yaml

from supportable import Advisor, read_files

DAY = "2026-12-26"
VSPHERE = {"virtual": True, "hypervisor": "vmware", "hypervisor_version": "8.0.3"}
OLD_VSPHERE = {**VSPHERE, "hypervisor_version": "6.7"}
FILES = {"product": "file-server"}
ORACLE = {"product": "oracle-database", "release": "oracle-database-19c"}
CLUSTER_SUITE = {"service": "red-hat-cluster-suite", "shared_storage": "vsan", "links": 1}
DISKLESS = {"sbd": True, "sbd_devices": 0, "quorum_devices": 0}
ONE_PATH = {"links": 1, "link_redundancy": "infrastructure"}


def sles(release, service_pack, os=None, **facts):
    return {"os": {"release": f"sles-{release}", "service_pack": service_pack, **(os or {})}, **facts}


def rhel(release, minor, **facts):
    return {"os": {"release": f"rhel-{release}", "minor_release": minor}, **facts}


def windows(**facts):
    return {"os": {"release": "windows-server-2022"}, **facts}


def case(status, clause, nodes, cluster=None, day=DAY, **facts):
    """Return a test case; `clause` is the last part of the expected finding's id, or `None` for no finding."""
    return status, clause, day, {"cluster": {"service": "pacemaker", **(cluster or {})}, "nodes": nodes, **facts}


MIXED_DOMAINS = [windows(domain_role="stand-alone-server"), windows(domain_role="member-server")]
OLD_WITNESS = {"in_domain": False, "os": {"release": "windows-server-2003"}}
RAC = {"service": "oracle-clusterware", "shared_storage": "vmdk-multi-writer"}
CASES = [
    # A sentence reaches further than the pack's cluster software.
    case("not-supported", "no-suspend", [rhel(8, 10, saved_state=True, **VSPHERE)] * 2, RAC, workload=ORACLE),
    case("not-supported", "multi-writer", [rhel(6, 10, saved_state=True, **OLD_VSPHERE)] * 2, CLUSTER_SUITE, "2019-06-01"),
    case("not-supported", "shared-disks", [sles(15, 7, virtual_machine_snapshots=True, **VSPHERE)] * 2, {"shared_storage": "rdm-physical"}),
    case(
        "not-supported", "no-dhcp-server", [windows(virtual=True, cloud="azure")], {"service": "none"}, workload={"product": "dhcp-server"}
    ),
    case(
        "not-supported", "no-kvm-on-power", [sles(15, 7, {"architecture": "ppc64le"}, virtual=True, hypervisor="kvm")], {"service": "none"}
    ),
    # It does not reach releases and products that it does not name.
    case("not-supported", "token-at-most-300-seconds", [rhel(9, 6)] * 2, {"token_timeout_ms": 400000}),
    case("not-covered", None, [rhel(10, 0)] * 2, {"token_timeout_ms": 400000}),
    case("not-covered", None, [sles(15, 7, {"edition": "for-sap"})] * 4, workload={"product": "sap-s4hana"}),
    case("supported", None, [sles(15, 7, {"edition": "for-sap"})] * 3, workload={"product": "sap-s4hana"}),
    # The wording sets the level.
    case("not-supported", "eight-hosts", [sles(15, 7, **VSPHERE)] * 9, {"shared_storage": "vsan", "nodes_share_host": False}),
    case("not-covered", None, [sles(16, 0, virtual=True, hypervisor="hyper-v", hypervisor_version="2016")] * 2),
    case("not-covered", None, [sles(15, 0, virtual=True, hypervisor="vmware", hypervisor_version="6.0")] * 2, day="2019-06-01"),
    # An exception that the document does not make.
    # The witness has ended too, which is worse.
    case("not-supported", "smb-2", [windows()] * 2, {"service": "mscs", "witness": OLD_WITNESS}, workload=FILES),
    case("supported", None, [windows()] * 2, {"service": "mscs", "witness": {"in_domain": False}}, workload=FILES),
    # A sentence is younger than its document.
    case("not-supported", "no-diskless-pair", [sles(15, 4)] * 2, DISKLESS, "2023-03-01"),
    case("not-supported", "diskless-with-three-nodes-or-a-quorum-device", [sles(15, 7)] * 2, DISKLESS),
    case("not-supported", "two-paths-of-its-own", [sles(12, 3)] * 2, ONE_PATH, "2018-09-26"),
    case("supported", None, [sles(12, 3)] * 2, ONE_PATH, "2018-09-27"),
    case("not-supported", "no-domain-members", MIXED_DOMAINS, {"service": "mscs"}, "2024-07-16", workload={"product": "other"}),
    case("not-covered", None, MIXED_DOMAINS, {"service": "mscs"}, "2024-07-15", workload={"product": "other"}),
]


def test_answers_follow_the_documents():
    """Each deployment lies just outside a scope, an exception or a date."""
    advisor, wrong = Advisor(), []
    for status, clause, day, deployment in CASES:
        # Through JSON, so that equal nodes are written out and not as aliases.
        text = yaml.safe_dump(json.loads(json.dumps(deployment)))
        answer = advisor.check(read_files({"cluster.yaml": text.encode()}), as_of=day, known=DAY).answer
        found = [finding.clause.rpartition(".")[2] for finding in answer.findings]
        if answer.status != status or (clause not in found if clause else found):
            wrong.append(f"{deployment} on {day} is not {status} by {clause}: {answer.headline}")
    assert not wrong, "\n".join(wrong)
