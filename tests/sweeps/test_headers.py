"""Laws of proposed mappings: a header outranks its values, and every mapping that we propose is one that we accept."""

from itertools import combinations, product

import pytest

from supportable.errors import MappingError
from supportable.fleet.inventory.doubts import with_doubts
from supportable.fleet.inventory.formats.opening import open_inventory
from supportable.fleet.inventory.mapping.load import read_mapping
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.proposing import NO_MAPPING, load_or_propose_mapping
from supportable.fleet.rows.normal_form import deployment_with_doubts

pytestmark = pytest.mark.system("proposes mappings")

WINDOWS = "Windows Server 2022"
OTHER_SOFTWARE = [
    "Backup", "Backup platform", "PLATAFORMA BACKUP", "backup_software", "Backup cluster", "Datensicherung", "Sauvegarde", "Monitoring",
    "Monitored by", "Überwachung", "Supervision", "Antivirus", "Anti-Virus product", "AV", "Virenschutz", "Publisher", "SoftwarePublisher",
    "package.vendor", "Software vendor", "Herausgeber",
]  # fmt: skip
COLUMNS = {
    "Extended Support": ("ESU", ""),
    "App Extended Support": ("", "ESU"),
    "OS Extended Support": ("ESU", "none"),
    "Support contract": ("ESU", "ESU"),
    "ESU": ("yes", "no"),
    "DB ESU": ("no", "yes"),
    "ELS": ("no", "yes"),
    "Virtual": ("yes", "no"),
    "Type": ("VM", "physical"),
    "Hypervisor": ("VMware", "Hyper-V"),
    "ESXi Version": ("7.0.3", "8.0.2"),
    "Clustered": ("yes", "no"),
    "Cluster software": ("WSFC", "WSFC"),
    "Notes": ("WSFC", "WSFC"),
    "Domain controller": ("yes", "no"),
    "Role": ("member server", "domain controller"),
    "nodes.domain_role": ("member-server", "member-server"),
    "nodes.os.extended_support": ("none", "none"),
    "nodes.virtual": ("true", "false"),
    "Service Pack": ("SP3", "SP2"),
    "workload.service_pack": ("3", "2"),
    "Cluster": ("c1", "c1"),
}


def read(tmp_path, lines, mapping_text=""):
    """Return the deployments of an inventory by their names."""
    path = tmp_path / "a.csv"
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    mapping = read_mapping(mapping_text, "m.yaml") if mapping_text else load_or_propose_mapping(str(path), NO_MAPPING)
    with open_inventory(str(path)) as inventory:
        return {
            row["key"]: deployment_with_doubts(row) for batch in with_doubts(MappedFleet(inventory, mapping)) for row in batch.to_pylist()
        }


def list_fields(systems):
    return {field for system in systems.values() for view in system.node_views() for field in view}


def test_a_column_about_other_software_is_never_the_cluster_software_or_the_hypervisor(sweep, tmp_path):
    cases = sweep.of(product(OTHER_SOFTWARE, ("Veritas", "VMware", "SIOS", "Nutanix")), sample=12, key=str)
    faults = []
    for header, value in [("Backup platform", "Veritas"), ("package.vendor", "VMware"), *cases]:
        systems = read(tmp_path, [f"Hostname,OS,{header}", f"a,{WINDOWS},{value}", f"b,{WINDOWS},{value}"])
        if list_fields(systems) & {"cluster.service", "nodes.hypervisor", "nodes.virtual"}:
            faults.append((header, value))
    sweep.report(f"{len(faults)} of {len(cases) + 2} columns of other software are misread")
    assert faults == []


@pytest.mark.parametrize(("header", "value", "field"), [("HA", "Veritas", "cluster.service"), ("Runs on", "VMware", "nodes.hypervisor")])
def test_under_a_header_that_says_nothing_else_the_values_decide(tmp_path, header, value, field):
    assert field in list_fields(read(tmp_path, [f"Hostname,OS,{header}", f"a,{WINDOWS},{value}", f"b,{WINDOWS},{value}"]))


@pytest.mark.parametrize(
    ("header", "rows"),
    [
        (
            "DisplayName,DisplayVersion",
            ["a,Node.js,16.20.2", "a,VMware Tools,12.4.5", "b,Python 3.8.10 (64-bit),3.8.10150.0", "b,7-Zip,25.00"],
        ),
        ("DisplayName,DisplayVersion", ["a,Node.js,16.20.2", "b,7-Zip,25.00"]),
        ("DisplayName", ["a,Node.js 16", "a,VMware Tools", "b,Notepad++", "b,7-Zip 25.00"]),
        ("Display name", ["a,Node.js 16", "b,Acme Agent"]),
    ],
)
def test_display_names_beside_machines_are_programs_although_none_repeats(tmp_path, header, rows):
    systems = read(tmp_path, [f"OS,ComputerName,{header}", *(f"{WINDOWS},{row}" for row in rows)])

    assert set(systems) == {"a", "b"} and [program.full_name[:10] for program in systems["a"].programs] == ["Node.js 16"]


def test_display_names_may_still_be_those_of_machines(tmp_path):
    assert set(read(tmp_path, ["DisplayName,OS", f"Web one,{WINDOWS}", f"Web two,{WINDOWS}"])) == {"Web one", "Web two"}


@pytest.mark.parametrize(
    ("header", "cells", "is_role"),
    [
        ("Role", ("Node 3", "Node 4"), False),
        ("Rolle", ("Knoten 4", "Knoten 5"), False),
        ("Server role", ("node4", "Server #5"), False),
        ("Role", ("3", "4"), False),
        ("DomainRole", ("3", "4"), True),
        ("Role", ("member server", "DC"), True),
    ],
)
def test_a_nodes_number_is_no_role_in_the_domain(tmp_path, header, cells, is_role):
    systems = read(tmp_path, [f"Hostname,OS,{header}", *(f"s{number},{WINDOWS},{cell}" for number, cell in enumerate(cells))])

    assert ("nodes.domain_role" in list_fields(systems)) is is_role


@pytest.mark.parametrize(
    ("layout", "software", "expected"),
    [
        ("key: Cluster\nwithout_key: alone", "WSFC", {"c1", "c4"}),
        ("key: Host", "WSFC", {"sql1", "bare1"}),
        ("key: Host", "Pacemaker", {"bare1", "pve1"}),
    ],
)
def test_cluster_software_for_all_is_only_for_clusters_that_can_run_it(tmp_path, layout, software, expected):
    lines = [
        "Host,OS,Cluster",
        f"sql1,{WINDOWS},c1",
        "fw1,FortiOS 7.4.7,c2",
        "esx1,VMware ESXi 8.0,c3",
        "bare1,,c4",
        "pve1,Proxmox VE 8,c5",
    ]
    lines += [f"dc1,{WINDOWS},", f"dc2,{WINDOWS},-"]
    columns = "columns:\n  Host: nodes.name\n  OS: {names: operating-systems}\n"
    hosts = "names:\n  operating-systems:\n    Proxmox VE 8: {nodes.hypervisor: proxmox-ve, nodes.hypervisor_host: true}\n"
    mapping = f"mapping: m\n{hosts}rows: node\n{layout}\neverywhere: {{cluster.service: {software}}}\n{columns}"

    systems = read(tmp_path, lines, f"{mapping}  Cluster: cluster.name\n")

    assert {name for name, system in systems.items() if "cluster.service" in system.values} == expected
    if layout == "key: Host" and software == "WSFC":
        assert "cluster.service" in read(tmp_path, lines, mapping)["dc1"].values  # No column says that it is in no cluster.


def test_each_proposed_mapping_is_accepted(sweep, tmp_path):
    pairs = sweep.of(combinations(COLUMNS, 2), sample=15, key=str)
    refused = []
    for headers in [("Extended Support", "App Extended Support"), ("ESU", "ELS"), tuple(COLUMNS), *pairs]:
        lines = [",".join(["Hostname,OS,Software", *headers])]
        lines += [",".join([f"s{row},Windows Server 2012 R2,SQL Server 2014", *(COLUMNS[name][row] for name in headers)]) for row in (0, 1)]
        try:
            read(tmp_path, lines)
        except MappingError as error:
            refused.append((headers[:2], str(error)[:90]))
    sweep.report(f"{len(refused)} of {len(pairs) + 3} proposed mappings are refused")
    assert not refused, "\n".join(map(str, refused))


def test_a_general_column_of_purchases_leaves_the_application_to_its_own(tmp_path):
    header = "Hostname,OS,Software,Extended Support,App Extended Support"
    systems = read(
        tmp_path, [header, *(f"{name},Windows Server 2016,SQL Server 2016,{cells}" for name, cells in (("a", "ESU,"), ("b", ",ESU")))]
    )

    bought = {name: [field for field in system.node_views()[0] if "extended" in field] for name, system in systems.items()}
    assert bought == {"a": ["nodes.os.extended_support"], "b": ["workload.extended_support"]}
