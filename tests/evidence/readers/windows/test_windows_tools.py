"""Lists of drivers, services and modules on Windows, `Test-Cluster`, and the reports of SQL Server's tools."""

import json

import pytest

from supportable.evidence.read import read_files
from windows_samples import BLITZ, DRIVERS, DRIVERS_CSV, LOADED_MODULES, MULTIPATH, SERVICES, SETUP_SUMMARY, VALIDATION_RESULT

DRIVERS_LIST = (
    b"Module Name:       AcmeMon\nDisplay Name:      Acme\nState:             Running\nPath:              D:\\Acme\\mon.sys\n\n"
    b"Module Name:       eamonm\nDisplay Name:      eamonm\nState:             Stopped\n\n"
    b"Module Name:       SentinelMonitor\nDisplay Name:      Monitor\nState:             Running\n"
)


def read(data: bytes):
    return read_files({"a.txt": data})


def components(data: bytes) -> dict[str, bool]:
    """Return whether each component is loaded."""
    return {item.name: item.values["third_party.loaded"] for item in read(data).deployment.listing("third_party").items}


def values(data: bytes) -> dict[str, object]:
    """Return the values of the deployment and of its first node."""
    deployment = read(data).deployment
    return {**deployment.values, **next((node.values for node in deployment.listing("nodes").items), {})}


@pytest.mark.parametrize("data", [DRIVERS, DRIVERS_CSV, DRIVERS_LIST, DRIVERS.decode().encode("utf-16"), DRIVERS.replace(b"  ", b" ")])
def test_every_form_of_driverquery_gives_the_same_components(data):
    """A stopped product is only installed, a cut name is completed, and an unknown driver counts if it runs from a folder of its own."""
    assert components(data) == {"AcmeMon": True, "SentinelOne": True, "ESET": False}


def test_driverquery_without_states_shows_only_what_is_installed():
    """Its table is recognised in any language."""
    table = b"Modulname    Anzeigename            Treibertyp\n" + b"=" * 12 + b" " + b"=" * 22 + b" " + b"=" * 13

    assert components(table + b"\nACPI         ACPI                   Kernel\nCSAgent      Agent                  File System\n") == {
        "CrowdStrike": False
    }


def test_services_show_products_by_name_or_display_name():
    """An unknown service is no component, and a maker's name alone does not choose among its products."""
    assert components(SERVICES) == {"CrowdStrike": True, "McAfee security software": True, "Veritas NetBackup": False}
    assert values(SERVICES)["cluster.service"] == "mscs"


def test_a_selection_of_services_has_right_aligned_states():
    """Such a value starts before the dashes of its column."""
    table = b"Name             Status StartType\n----             ------ ---------\nCSFalconService Running Automatic\n"

    assert components(table) == {"CrowdStrike": True}


def test_json_has_the_state_of_a_service_as_a_number():
    """4 is running, and 1 stopped."""
    services = [{"Name": name, "DisplayName": "", "Status": state} for name, state in (("ekrn", 4), ("cyserver", 1))]

    assert components(json.dumps(services).encode()) == {"ESET": True, "Cortex XDR": False}


def test_a_service_is_not_taken_for_a_driver_and_its_command_line_is_not_kept():
    """Win32_Service has the properties of Win32_SystemDriver."""
    listed = b"Name     : Acme\nState    : Running\nPathName : D:\\Acme\\a.exe --key=hunter2\n"

    assert components(listed) == {}
    reading = read(listed.replace(b": Acme", b": ekrn"))
    assert "hunter2" not in repr((*reading, *reading.deployment))


def test_the_services_of_a_real_exchange_server_show_nothing(evidence_folder):
    """It has no third-party software."""
    assert components((evidence_folder / "css-exchange/datacollection-E16/OS/GetService.xml").read_bytes()) == {}


def test_multipath_modules_are_storage_software_unless_they_are_microsofts():
    """The module of one disk, or a table with a line that was not recognised, does not give all of the node's software."""
    assert components(MULTIPATH) == {"Acme Array DSM": True, "IBM Subsystem Device Driver": True}
    for data, software in (
        (MULTIPATH, "Acme Array DSM, IBM SDDDSM, Microsoft DSM"),
        (MULTIPATH + b"MPIO Di\n", None),
        (b"MPIO Disk0: 02 Paths\n    Controlling DSM: Microsoft DSM\n", None),
        (b"No MPIO disks are present.\n", None),
    ):
        reading = read_files({"d.yaml": b"nodes: [{name: a}]\ncluster: {service: mscs}\n", "a/mpclaim.txt": data})

        assert reading.deployment.listing("nodes").items[0].values.get("nodes.multipath_software") == software


def test_loaded_modules_show_products_and_other_companies():
    """Microsoft's files without a company, compiled tables and guest tools are left out. A library is not in the kernel."""
    deployment = read(LOADED_MODULES).deployment
    found = {item.name: (item.values.get("third_party.maker"), item.fact("third_party.kind").sources[0].line) for item in
             deployment.listing("third_party").items}  # fmt: skip

    assert found == {"CrowdStrike": ("CrowdStrike", 8), "Acme, Ltd.": ("Acme, Ltd.", 9), "xp_own.dll": (None, 11)}
    assert deployment.values["workload.product"] == "sql-server"
    assert not deployment.unattributed


@pytest.mark.parametrize(
    ("flags", "result"),
    [
        (b"ClusterConditionallyApproved", "passed-with-warnings"),
        (b"ClusterApproved", "passed"),
        (b"HadUnselectedTests, ClusterNotApproved", "failed"),
        (b"HadUnselectedTests, ClusterConditionallyApproved", "passed-with-warnings"),
        (b"HadFailures, ClusterConditionallyApproved", None),
        (b"ClusterConditionallyApproved,\nWasCanceled", None),
    ],
)
def test_only_an_approved_validation_passes(flags, result):
    """An unknown word beside the approval leaves the result and the date unknown, with a reason. The last run counts."""
    data = VALIDATION_RESULT + VALIDATION_RESULT.replace(b"ClusterConditionallyApproved", flags).replace(b"02.03", b"03.04")

    assert (values(data).get("cluster.validation"), values(data).get("cluster.validated_on")) == (result, result and "2026-03-04")
    assert bool(read(data).unread) == (result is None)


def test_an_approval_after_a_failed_test_is_not_believed():
    """The lines above the result are part of it."""
    assert "cluster.validation" not in values(VALIDATION_RESULT.replace(b"reported some warnings", b"failed"))


def test_sp_blitz_gives_the_server_its_group_and_its_modules():
    """The replicas are only some of the nodes."""
    wanted = {"workload.release": "sql-server-2016", "workload.service_pack": 3, "workload.edition": "standard"}
    wanted |= {"workload.topology": "availability-group", "nodes.os.release": "windows-server-2019"}
    nodes = read(BLITZ).deployment.listing("nodes")

    assert wanted.items() <= values(BLITZ).items()
    assert ([node.name for node in nodes.items], nodes.complete) == (["N1", "N2"], False)
    assert components(BLITZ) == {"Sophos Antivirus": True}


def test_sp_blitz_gives_no_release_for_an_era_or_for_azure_sql():
    """Its findings are also found after a long list of others."""
    long = b"**Priority 1: Backup**:\n" + b"- Backups Not Performed Recently db - Last backed up: never\n" * 3000 + BLITZ

    assert "nodes.os.release" not in values(long.replace(b"2019 Datacenter", b"2016/2019 era"))
    assert values(long)["workload.release"] == "sql-server-2016"
    assert values(BLITZ.replace(b"Standard Edition (64-bit)", b"SQL Azure")) == {}


@pytest.mark.parametrize(
    ("action", "result", "release", "version"),
    [
        (b"RunDiscovery", b"Passed", "sql-server-2016", "13.0.6300.2"),
        (b"Patch", b"Passed", "sql-server-2016", None),
        (b"Upgrade", b"Passed", "sql-server-2022", None),
        (b"Upgrade", b"Failed: see details below", None, None),
        (b"Uninstall", b"Passed", None, None),
    ],
)
def test_the_summary_of_setup_gives_the_state_after_its_action(action, result, release, version):
    """Its table shows the state before, and a clustered instance takes precedence."""
    found = values(SETUP_SUMMARY.replace(b"RunDiscovery", action).replace(b"Passed", result))

    assert (found.get("workload.release"), found.get("workload.version")) == (release, version)
    assert (found["nodes.os.release"], found["cluster.service"]) == ("windows-server-2019", "mscs")


@pytest.mark.parametrize(("primaries", "nodes"), [(["N1\\A"], ["N1"]), (["N1", "AG1"], [])])
def test_the_states_of_groups_show_the_topology(primaries, nodes):
    """The primary replica of a distributed group is a group, so differing ones are not taken for nodes."""
    rows = "".join(f"{name}\tONLINE\tHEALTHY\n" for name in primaries)
    deployment = read(f"primary_replica\tprimary_recovery_health_desc\tsynchronization_health_desc\n{rows}".encode()).deployment

    assert deployment.values["workload.topology"] == "availability-group"
    assert [node.name for node in deployment.listing("nodes").items] == nodes


def test_an_older_health_checker_report_spells_the_hypervisor_differently():
    """It writes `VMWare`."""
    report = b"Exchange Information\n-----\n\tName: N1\nProcessor/Hardware Information\n-----\n\tType: VMWare\n"

    assert values(report)["nodes.hypervisor"] == "vmware"
