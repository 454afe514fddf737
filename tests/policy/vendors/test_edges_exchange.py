"""Exchange and Oracle deployments whose answer once differed from the vendor's document."""

import pytest

from supportable import Advisor
from supportable.answer.answer import Answer

ADVISOR = Advisor()
TODAY = "2026-12-26"
NO = "not-supported"
SE = {"release": "subscription-edition"}
ON_VSPHERE = {"virtual": True, "hypervisor": "vmware", "hypervisor_version": "8.0.3"}
RAC = {"product": "oracle-database", "release": "oracle-database-19c", "topology": "real-application-clusters"}

Facts = dict[str, object]


def windows(release: str = "2022", **node: object) -> Facts:
    return {"os": {"release": f"windows-server-{release}"}, **node}


def alone(workload: Facts, node: Facts) -> Facts:
    return {"workload": {"product": "exchange-server", **workload}, "cluster": {"service": "none"}, "nodes": [node]}


def dag(node: Facts, *, members: int = 2, workload: Facts = SE, mechanism: str = "continuous-replication", **cluster: object) -> Facts:
    return {
        "workload": {"product": "exchange-server", "topology": "database-availability-group", **workload},
        "cluster": {"service": "mscs", **cluster},
        "replication": {"mechanism": mechanism},
        "nodes": [{"name": f"mbx{number}", **node} for number in range(members)],
    }


def upgrading_rac(*releases: str) -> Facts:
    nodes = [{"os": {"release": name}} for name in releases]
    return {"workload": {**RAC, "version": "19.25"}, "cluster": {"rolling_upgrade": "operating-system"}, "nodes": nodes}


def answer(facts: Facts, day: str = TODAY) -> Answer:
    return ADVISOR.check(facts, as_of=day, known=TODAY).answer


SP3_OF_2010 = alone({"release": "2010", "service_pack": 3}, windows("2012-r2"))
IN_AZURE = alone({"release": "2013", "cumulative_update": 8}, windows("2012-r2", cloud="azure"))
OLD_GUEST = {"virtual": True, "hypervisor": "vmware"}

CASES = {
    "shared raw device mappings": (dag(windows(**ON_VSPHERE), shared_storage="rdm-physical", scsi_bus_sharing="physical"), TODAY, NO),
    "mappings of one member each": (dag(windows(**ON_VSPHERE, data_storage="pass-through")), TODAY, "supported"),
    "four members without a witness": (dag(windows(), members=4, witness={"kind": "none"}), TODAY, "limited"),
    "five members without a witness": (dag(windows(), members=5, witness={"kind": "none"}), TODAY, "supported"),
    "a member as the witness": (dag(windows(), witness={"kind": "file-share", "is_member": True}), TODAY, NO),
    "three virtual processors a core": (dag(windows(**ON_VSPHERE, host_virtual_processors_percent=300)), TODAY, NO),
    "a saved state": (dag(windows(virtual=True, hypervisor="hyper-v", saved_state=True)), TODAY, NO),
    "a Mailbox server in a workgroup": (alone(SE, windows(domain_role="stand-alone-server", only_mailbox_role=True)), TODAY, NO),
    "Unified Messaging after its removal": (alone(SE, windows(unified_messaging=True)), TODAY, NO),
    "2010 on 2012 R2 before it was listed": (SP3_OF_2010, "2019-02-11", NO),
    "2010 on 2012 R2 once it was listed": (SP3_OF_2010, "2019-02-12", "supported"),
    "2013 in Azure before it was allowed": (IN_AZURE, "2015-04-30", NO),
    "2013 in Azure afterwards": (IN_AZURE, "2015-06-01", "supported"),
    "2013 CU3 on 2012 R2": (dag(windows("2012-r2"), workload={"release": "2013", "cumulative_update": 3}), "2014-06-01", NO),
    "2003 on VMware": (alone({"release": "2003", "service_pack": 2}, windows("2003", **OLD_GUEST)), "2008-01-01", NO),
    "2007 with snapshots": (alone({"release": "2007"}, windows("2008", **OLD_GUEST, virtual_machine_snapshots=True)), "2011-01-01", NO),
    "RAC from RHEL to SLES": (upgrading_rac("rhel-8", "sles-15"), TODAY, NO),
    "RAC from RHEL 8 to 9": (upgrading_rac("rhel-8", "rhel-9"), TODAY, "supported"),
    "RAC in IBM's Power cloud": ({"workload": RAC, "nodes": [{"cloud": "ibm-power-virtual-server"}]}, TODAY, NO),
}  # fmt: skip

QUESTIONS = {
    "Exchange SE in Azure sending mail directly to the internet": NO,
    "Exchange SE in Azure sending mail through a smart host": "supported",
    "Exchange SE DAG with routing between the MAPI and replication networks": "limited",
    "Exchange SE DAG with a default gateway on the replication NIC": "supported",  # advice lowers no level
    "Exchange SE DAG with physical RDMs on VMware": "supported",
    "Exchange SE DAG with Windows Server 2003 for the witness": NO,  # The witness's system has ended.
    "Oracle 19c RAC on Docker": NO,
}


def test_deployments_get_the_status_that_their_documents_give():
    """The cases include deployments just outside an exception, a scope or a date range."""
    assert {name: answer(facts, day).status for name, (facts, day, _) in CASES.items()} == {name: case[2] for name, case in CASES.items()}


@pytest.mark.system("needs many answers")
def test_questions_get_the_status_that_their_documents_give():
    """Facts that only a typed question can state also give the documented status."""
    assert {text: ADVISOR.ask(text, as_of=TODAY, known=TODAY).answer.status for text in QUESTIONS} == QUESTIONS


def test_windows_server_2016_security_updates_end_on_microsofts_date():
    """Microsoft's date, 8 January 2030, applies; endoflife.date adds three years to the end of support, which gives 12 January."""
    node = {"os": {"release": "windows-server-2016", "extended_support": "extended-security-updates"}}
    facts = {"workload": {"product": "file-server"}, "cluster": {"service": "mscs"}, "nodes": [node, node]}

    assert [answer(facts, day).status for day in ("2030-01-08", "2030-01-09")] == ["supported", NO]
