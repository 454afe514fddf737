"""vCenter is an appliance with dates of its own. Only where a guest's platform is meant does its name stand for vSphere."""

import pytest

from supportable import Advisor, read_files

DAY = "2027-01-08"
ADVISOR = Advisor()
WAYS = {
    "values": lambda name: ADVISOR.check({"os": name}, as_of=DAY),
    "a file": lambda name: ADVISOR.check(read_files({"a.yaml": f"name: a\nos: {name}\n"}), as_of=DAY),
    "its name": lambda name: ADVISOR.ask(name, as_of=DAY),
    "a question": lambda name: ADVISOR.ask(f"Is {name} supported?", as_of=DAY),
    "its end": lambda name: ADVISOR.ask(f"When does {name} end?", as_of=DAY),
}


def list_ends(answer):
    return [(row.product, row.ended or row.next_end) for row in answer.stack]


@pytest.mark.parametrize("way", WAYS)
@pytest.mark.parametrize(
    ("name", "group", "release", "day"),
    [
        ("VMware vCenter Server 8.0 U3", "fine", "8.0", "2027-10-11"),
        ("vCenter 8", "fine", "8.0", "2027-10-11"),
        ("vCenter 7.0 U3", "act-now", "7.0", "2025-10-02"),
        ("VCSA 6.7", "act-now", "6.7", "2022-10-15"),
    ],
)
def test_it_is_no_host_on_any_way_in(way, name, group, release, day):
    answer = WAYS[way](name).answer

    assert (answer.group, list_ends(answer)) == (group, [(f"VMware vCenter Server {release}", day)])
    assert "hosts" not in answer.headline


@pytest.mark.parametrize("appliance", ["vCenter 8", "PAN-OS 11.1"])
def test_an_appliance_may_be_a_guest(appliance):
    groups = [ADVISOR.check({"os": appliance, "hypervisor": hosts}, as_of=DAY).answer.group for hosts in ("VMware", "ESXi 8", "ESXi 7")]

    assert groups == ["fine", "fine", "act-now"]


def test_as_the_platform_of_a_guest_it_stands_for_vsphere():
    in_file = ADVISOR.check({"os": "RHEL 9", "hypervisor": "vCenter 7"}, as_of=DAY).answer
    in_words = ADVISOR.ask("RHEL 9 on vCenter 7", as_of=DAY).answer

    assert in_file.group == in_words.group == "act-now"
    assert ("VMware vSphere 7", "2025-10-02") in list_ends(in_file)


@pytest.mark.parametrize("appliance", ["vCenter 8", "PAN-OS 11.1"])
def test_a_virtual_appliance_is_no_host(appliance):
    assert "hosts" not in ADVISOR.check({"os": appliance, "hypervisor": "ESXi 8"}, as_of=DAY).answer.headline


@pytest.mark.parametrize("words", ["vcenter 7 with esxi 8 hosts", "esxi 8 hosts with vcenter 7"])
def test_beside_its_hosts_each_keeps_its_own_release(words):
    answer = ADVISOR.ask(words, as_of=DAY).answer

    assert answer.group == "act-now"
    assert list_ends(answer) == [("VMware vCenter Server 7.0", "2025-10-02"), ("VMware vSphere 8", "2027-10-11")]
