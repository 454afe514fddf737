"""A stated fault reaches its rule under any key that is read, and a healthy detail keeps the yes."""

import pytest

from supportable import Advisor

ADVISOR = Advisor()
DAY = "2027-01-02"

WINDOWS = {"os": "Windows Server 2022", "nodes": 2}
VSPHERE = {"hypervisor": "VMware ESXi 8"}
ZONES = {"cloud": "Azure", "zones": 2}
DAG = WINDOWS | {"application": "Exchange Server SE", "ha": "DAG"}
INSTANCE = WINDOWS | {"application": "SQL Server 2022 Standard", "ha": "failover cluster instance"}
GROUP = WINDOWS | {"application": "SQL Server 2022 Enterprise", "ha": "availability group"}
SHARED_IN_AZURE = INSTANCE | ZONES | {"shared_storage": "Azure shared disk"}
CLUSTERED_VMDK = INSTANCE | VSPHERE | {"shared_storage": "clustered VMDK"}
VMOTION = GROUP | VSPHERE | {"uses": ["vMotion"]}
OFFLOADING = DAG | {"load_balancer": "Kemp with SSL offloading"}
SLES = {"os": "SLES 15 SP7", "nodes": 2, "cluster": "Pacemaker", "fencing": "yes"}
RHEL = SLES | {"os": "RHEL 9"}
VCENTER = SLES | {"fence_agent": "fence_vmware_rest"}


def answer(file):
    return ADVISOR.check(file, as_of=DAY, known=DAY).answer


@pytest.mark.parametrize(
    ("file", "status", "words"),
    [
        (DAG | {"network": "several MAPI networks"}, "open", "several MAPI networks"),
        (OFFLOADING | {"extended_protection": "yes"}, "not-supported", "SSL offloading"),
        (OFFLOADING, "open", "Extended Protection"),
        (DAG | {"edition": "Standard", "databases": 20}, "open", "mounted on each server"),
        (SHARED_IN_AZURE | {"disks": "Premium SSD LRS"}, "not-supported", "not zone-redundant"),
        (SHARED_IN_AZURE | {"disks": "Ultra Disk"}, "not-supported", "not zone-redundant"),
        (SHARED_IN_AZURE | {"hardware": "Premium SSD LRS"}, "not-supported", "not zone-redundant"),
        (SHARED_IN_AZURE | {"shared_storage": "Premium SSD LRS"}, "not-supported", "not zone-redundant"),
        (SHARED_IN_AZURE | {"shared_storage": "Ultra Disk"}, "not-supported", "not zone-redundant"),
        (SHARED_IN_AZURE | {"shared_storage": "Azure shared disk LRS"}, "not-supported", "not zone-redundant"),
        (WINDOWS | ZONES | {"role": "file server", "shared_storage": "Premium SSD LRS"}, "not-supported", "not zone-redundant"),
        (CLUSTERED_VMDK | {"datastore": "NFS"}, "not-supported", "Clustered VMDKs"),
        (VCENTER | {"hypervisor": "KVM"}, "not-covered", "another platform"),
        (VCENTER | {"cloud": "Azure"}, "not-covered", "another platform"),
        (VCENTER | {"virtual": "no"}, "not-covered", "another platform"),
        (VCENTER | {"nodes": [{"virtual": "no"}, {"hypervisor": "KVM"}]}, "not-covered", "another platform"),
        (RHEL | {"file_system": "btrfs"}, "not-covered", "Btrfs"),
        (SLES | {"rings": 3}, "limited", "more than two rings"),
        (SLES | {"nodes": 3, "expected_votes": 2}, "limited", "expected votes"),
        (SLES | {"expected_votes": 3}, "open", "quorum device"),
        (VMOTION | {"SameSubnetThreshold": 5}, "limited", "SameSubnetThreshold is 5"),
    ],
)
def test_a_stated_fault_leads_the_answer(file, status, words):
    found = answer(file)

    assert found.status == status and words in found.headline, found.headline


@pytest.mark.parametrize(
    "file",
    [
        DAG | {"notes": "several MAPI networks", "description": "several MAPI networks"},
        DAG | {"backup_server": "several MAPI networks", "accept_unchecked": ["backup_server"]},
        DAG | VSPHERE | {"uses": ["vSphere HA"], "datastore": "VMFS"},
        OFFLOADING | {"extended_protection": "no"},
        GROUP | ZONES | {"disks": "Premium SSD LRS"},
        INSTANCE | {"cloud": "Azure", "shared_storage": "Premium SSD LRS"},
        SHARED_IN_AZURE | {"os_disk": "Premium SSD LRS"},
        SHARED_IN_AZURE | {"shared_storage": "Premium SSD ZRS", "disks": "Premium SSD LRS"},
        CLUSTERED_VMDK | {"datastore": ["Fibre Channel", "NFS"]},
        CLUSTERED_VMDK | {"uses": ["vSphere HA"], "datastore": "VMFS"},
        RHEL | VSPHERE | {"role": "NFS file server", "shared_storage": "physical RDM", "datastore": "VMFS"},
        VCENTER | {"hypervisor": "KVM", "nodes.fencing_device": "yes"},
        SLES | {"rings": 2, "expected_votes": 2},
        SLES | {"expected_votes": 3, "qdevice": 1},
        VMOTION,
        VMOTION | {"same_subnet_threshold": 10},
        GROUP | {"same_subnet_threshold": 5},
    ],
)
def test_a_healthy_detail_keeps_the_yes(file):
    found = answer(file)

    assert found.group == "fine", found.headline


@pytest.mark.parametrize("agent", ["fence_ipmilan", "fence_vmware_rest"])
def test_an_agent_that_fits_one_kind_of_node_raises_no_alarm(agent):
    found = answer(SLES | {"fence_agent": agent, "shared_storage": "none", "nodes": [{"virtual": "no"}, VSPHERE]})

    assert found.group == "fine", found.headline


def test_two_rules_on_zone_redundancy_give_one_condition():
    assert sum("zone-redundant" in condition for condition in answer(SHARED_IN_AZURE).conditions) == 1


def test_a_denied_feature_is_not_listed_as_unchecked():
    assert not answer(INSTANCE | {"virtual": "no", "storage_spaces_direct": "no"}).not_judged


def test_a_vendor_is_quoted_with_the_grade_of_the_rule_that_failed():
    advice = ADVISOR.check(RHEL | {"os": "RHEL 8.10", "fencing": "no"}, as_of=DAY, known=DAY)
    (verdict,) = [verdict for verdict in advice.judgement.verdicts if verdict.issuer == "red-hat"]

    assert verdict.label.startswith("no support")
