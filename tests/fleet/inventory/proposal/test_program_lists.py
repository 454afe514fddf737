"""A list with one row for each machine and program gives machines with their programs, and a list of guests gives the guests."""

import csv
import json

import openpyxl
import pytest

from supportable import Advisor
from supportable.errors import InventoryError, MappingError
from supportable.fleet import judging
from supportable.fleet.inventory.doubts import with_doubts
from supportable.fleet.inventory.mapping.load import list_choices, read_mapping
from supportable.fleet.rows.normal_form import deployment_with_doubts

pytestmark = pytest.mark.system("reads inventories")

SYSTEM, RELEASE = "nodes.os.release", "workload.release"
WINDOWS = "Microsoft Windows Server 2022 Standard"
INSTALLED = [
    ("db1", WINDOWS, "7-Zip 23.01 (x64)", "23.01", "Igor Pavlov"),
    ("db1", WINDOWS, "MySQL Server 5.7", "5.7.44", "Oracle Corporation"),
    ("db1", WINDOWS, "VMware Tools", "12.3.5", "VMware, Inc."),
    ("db2", WINDOWS, "7-Zip 23.01 (x64)", "23.01", "Igor Pavlov"),
    ("db2", WINDOWS, "Microsoft SQL Server 2014 (64-bit)", "", "Microsoft Corporation"),
    ("db2", WINDOWS, "VMware Tools", "12.3.5", "VMware, Inc."),
]
SCANNERS = {
    "registry": "ComputerName,OperatingSystem,DisplayName,DisplayVersion,Publisher",
    "Win32_Product": "PSComputerName,OS,Name,Version,Vendor",
    "Configuration Manager": "Netbios_Name0,Caption0,DisplayName0,Version0,Publisher0",
    "Asset Intelligence": "Name0,Caption0,ARPDisplayName0,ProductVersion0,Publisher0",
    "Lansweeper": "AssetName,OS,SoftwareName,SoftwareVersion,SoftwarePublisher",
    "Intune": "DeviceName,OSDescription,ApplicationName,ApplicationVersion,ApplicationPublisher",
    "osquery": "hostIdentifier,os,name,version,publisher",
    "OCS Inventory": "hardware.NAME,OSNAME,softwares.NAME,softwares.VERSION,softwares.PUBLISHER",
    "GLPI in French": "Nom,Système d'exploitation - Nom,Logiciels - Nom,Logiciels - Version,Logiciels - Éditeur",
    "German": "Rechner,Betriebssystem,Anzeigename,Version,Herausgeber",
    "display names of machines": "DisplayName,os,name,version,publisher",
    "no publisher": "hostname,os,name,version,x",
}
EITHER = "Host,Name,OS\nh1,SQL Server 2014,Windows Server 2022\nh1,Payroll,Windows Server 2022\nh2,Intranet,Windows Server 2022\n"


def write(path, header, rows):
    names = header.split(",")
    if path.suffix == ".json":
        path.write_text(json.dumps([dict(zip(names, row, strict=True)) for row in rows]))
    elif path.suffix == ".xlsx":
        book = openpyxl.Workbook()
        for row in (names, *rows):
            book.active.append(row)
        book.save(path)
    else:
        with path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows([names, *rows])
    return path


def systems(path, mapping=judging.NO_MAPPING):
    with judging.opened_fleet(judging.FleetQuestion(str(path), mapping)) as (fleet, _):
        return {row["key"]: deployment_with_doubts(row) for batch in with_doubts(fleet) for row in batch.to_pylist()}


def list_ended(found):
    answers = {name: Advisor().check(system, as_of="2027-01-05").answer for name, system in found.items()}
    return {name: [row.product for row in answer.stack if row.ended] for name, answer in answers.items()}


def read_text(tmp_path, text):
    (tmp_path / "a.csv").write_text(text, encoding="utf-8")
    return systems(tmp_path / "a.csv")


@pytest.mark.parametrize(("scanner", "suffix"), [*((name, "csv") for name in SCANNERS), ("osquery", "json"), ("registry", "xlsx")])
def test_the_machines_are_the_systems_and_keep_their_programs(tmp_path, scanner, suffix):
    found = systems(write(tmp_path / f"a.{suffix}", SCANNERS[scanner], INSTALLED))

    assert list_ended(found) == {"db1": ["MySQL 5.7"], "db2": ["SQL Server 2014"]}
    for system in found.values():
        (node,) = system.nodes
        assert node.values[SYSTEM] == "windows-server-2022"
        assert "nodes.hypervisor" not in node.facts


@pytest.mark.parametrize("rows", [INSTALLED[:3], [INSTALLED[1], ("db2", *INSTALLED[1][1:])]], ids=["one machine", "one program"])
def test_a_part_of_such_a_list_gives_machines_too(tmp_path, rows):
    found = systems(write(tmp_path / "a.csv", SCANNERS["registry"], rows))

    assert list_ended(found) == {row[0]: ["MySQL 5.7"] for row in rows}


@pytest.mark.parametrize(
    "text",
    [
        "Rack,DisplayName,OS\n1,a,RHEL 9\n2,b,RHEL 9\n",
        "Host,Name,OS\nh1,a,RHEL 9\nh1,b,RHEL 7\nh2,c,RHEL 9\n",
        "Host,Name,OS\nh1,a,RHEL 9\nh1,b,RHEL 9\nh2,c,RHEL 9\n",
        "Host,Name,OS\nh1,sql2014,RHEL 9\nh1,b,RHEL 9\nh2,c,RHEL 9\n",
        "Host,Name,OS\nh1,SQL Server 2014,Windows Server 2016\nh1,b,RHEL 9\nh2,c,RHEL 9\n",
        "Host,Name,OS,Version\nh1,a,RHEL,9.4\nh1,b,RHEL,8.10\nh2,c,RHEL,9.4\n",
    ],
)
def test_guests_stay_the_machines(tmp_path, text):
    assert set(read_text(tmp_path, text)) == {line.split(",")[1] for line in text.splitlines()[1:]}


def test_machines_under_an_unknown_header_are_offered(tmp_path):
    path = write(tmp_path / "a.csv", "Asset Tag,OperatingSystem,DisplayName,DisplayVersion,Publisher", INSTALLED)

    with pytest.raises((InventoryError, MappingError), match="DisplayName"):
        systems(path)


def test_the_vendor_of_a_package_is_not_the_operating_system(tmp_path):
    text = "hostname,name,version,vendor\na,mysql-server,5.7.44,Oracle\na,bash,4.2,CentOS\na,sed,4.2,CentOS\nb,bash,4.2,CentOS\n"

    assert set(read_text(tmp_path, text)) == {"a", "b"}


@pytest.mark.parametrize("names", ["7-Zip,Edge,Git", "app1,app2,app3"], ids=["programs", "guests with a replica"])
def test_shared_names_without_versions_can_be_either(tmp_path, names):
    shared, second, third = names.split(",")

    with pytest.raises(InventoryError, match="not clear whether"):
        read_text(tmp_path, f"Host,Name,OS\na,{shared},RHEL 7\na,{second},RHEL 7\nb,{shared},RHEL 9\nb,{third},RHEL 9\n")


def test_a_list_that_can_be_either_is_not_checked_until_one_mapping_is_chosen(tmp_path):
    with pytest.raises(InventoryError, match="whether `Name` has the programs on each `Host` or `Name` has the names of machines"):
        read_text(tmp_path, EITHER)
    both = judging.start_mapping(str(tmp_path / "a.csv"))
    with pytest.raises(MappingError, match="not clear whether"):
        read_mapping(both, "map.yaml")

    names = []
    for mapping in list_choices(both).values():
        (tmp_path / "map.yaml").write_text(mapping)
        names.append(set(systems(tmp_path / "a.csv", tmp_path / "map.yaml")))

    assert names == [{"h1", "h2"}, {"SQL Server 2014", "Payroll", "Intranet"}]


@pytest.mark.parametrize("day", ["2018-10-0{}", "0{}.10.2018", "10/{}/18", "0{}-Oct-2018", '"Oct {}, 2018"', "2018-10-0{}T08:00:00Z"])
def test_dates_name_no_systems(tmp_path, day):
    rows = "".join(f"SQL Server 2014,{day.format(number)}\n" for number in (1, 2))

    assert not any("18" in name for name in read_text(tmp_path, f"Product,Mainstream End\n{rows}"))


def test_french_headers_may_say_whose_system_it_is(tmp_path):
    found = read_text(tmp_path, "Salle;Nom PC;Système d'exploitation PC\n1;a;Windows 7 Pro Labo\n2;b;Windows 10 Enterprise 22H2\n")

    assert found["a"].nodes[0].values[SYSTEM] == "windows-desktop-7"


@pytest.mark.parametrize("header", ["Middleware", "Anwendungen", "Logiciels - Nom", "Base de données"])
def test_a_header_of_software_is_mapped_whatever_its_cells(tmp_path, header):
    (tmp_path / "a.csv").write_text(f"Server,OS,{header}\na,RHEL 9,Acme 7\n", encoding="utf-8")

    assert header in read_mapping(judging.start_mapping(str(tmp_path / "a.csv")), "").columns_read()
