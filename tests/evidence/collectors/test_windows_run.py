"""The Windows collector, run by PowerShell 7 on the invented nodes of `mocks.ps1`, and its bundles judged.

This shows the script's own logic and PowerShell's serialisation, not Windows PowerShell 5.1 or the real cmdlets. The mocks follow:

- Get-ADDomainController, -ADComputer, -ADForest: their pages and the module's About pages in MicrosoftDocs/windows-powershell-docs;
- Win32_Volume, Win32_DiskPartition, CIM_LogicalFile, MSFT_DedupVolume: Microsoft's pages of these classes;
- the GPT types: the output of Win32_DiskPartition in Microsoft's guide "Configure a test lab to deploy Windows 10";
- the values of .NET's `Release`: how-to-determine-which-versions-are-installed.md in dotnet/docs;
- the update revision: images/windows/Windows2022-Readme.md in actions/runner-images, of February 2025;
- MSCluster_Resource and its `PrivateProperties.SharePath`: Get-DbaWsfcResource.ps1 in dataplat/dbatools, and its tests;
- the paths of Get-MailboxDatabase, the key of .NET: Get-ExchAVExclusions.ps1 and Get-NETFrameworkVersion.ps1 in microsoft/CSS-Exchange;
- the key of Windows PowerShell: PowerShellVersion.cs in Particular/PlatformInstaller; the first two numbers of its version, which
  alone are read, wmf/overview.md in MicrosoftDocs/PowerShell-Docs;
- sys.master_files: its page in MicrosoftDocs/sql-docs;
- `CommandTimeout`: learn.microsoft.com/dotnet/api/system.data.idbcommand.commandtimeout;
- Win32_PingStatus, Win32_DFSNode, MSFT_Disk, MSFT_Partition: Microsoft's pages of these classes;
- `Index` and `Signature` of Win32_DiskDrive: desktop-src/CIMWin32Prov/win32-diskdrive.md in MicrosoftDocs/win32;
- `DiskSignature` of a Physical Disk: MSDN bb309233; its `DiskIdGuid`: DSC_ClusterDisk.Tests.ps1 in dsccommunity/FailoverClusterDsc;
- `Servers` of Get-MailboxDatabase: its use in the public script Get-ExchangeEnvironmentReport.ps1 2.4 (no transcript was found);
- the service FSCController: TechNet bb795139; the display name of Veritas' service: its article 100001133;
- the builds of Azure Local and Exchange 2016: Microsoft's tables of releases, which the packs cite;
- Get-AuthenticodeSignature: its page in MicrosoftDocs/PowerShell-Docs, and published output for `SignatureType`;
- the services Dfs and DFSR: published output of Get-Service on domain controllers;
- `stat balloon` and `stat memres`: the source of the `stat` command in open-vm-tools;
- the data file of a validation: Microsoft's module AzStackHci.EnvironmentChecker.

The texts of errors are invented; nothing depends on them.
"""

import json
import re
import sys
import zipfile
from pathlib import Path

import pytest

from command_runs import json_answer
from supportable.evidence.collectors.script import windows_script
from supportable.evidence.read import read_evidence
from supportable.evidence.readers.databases.sql_server_results import COLUMNS
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject
from supportable.evidence.readers.parsing.result_tables import normalise_title
from supportable.facts.fact import ABSENT, Known
from supportable.facts.signs import signs_named
from supportable.facts.vocabulary import table
from windows_mocks import run_mocks

pytestmark = pytest.mark.system("needs PowerShell")

ON_VSPHERE = {"nodes.hypervisor": "vmware", "nodes.hypervisor_version": "8.0.3", "cluster.witness.kind": "file-share"}
SQL_SERVER = {"workload.release": "sql-server-2022", "workload.version": "16.0.4135.4", "workload.edition": "enterprise"}
GROUP = {**SQL_SERVER, "workload.topology": "availability-group", "cluster.shared_storage": ABSENT, "cluster.shared_volumes": False}
CLUSTERS = {
    "group-on-vsphere": {**GROUP, **ON_VSPHERE, "workload.replicas": 2, "workload.cumulative_update": 14},
    "group-in-azure": {**GROUP, "nodes.cloud": "azure", "cluster.witness.kind": "cloud", "workload.replicas": 2},
    "troubled-instance": {
        **SQL_SERVER,
        **ON_VSPHERE,
        "workload.topology": "failover-cluster-instance",
        "cluster.shared_storage": None,
        "cluster.shared_volumes": None,
        "cluster.mounted_volumes": False,
        "nodes.data_compressed": False,
        "nodes.third_party_cluster_parts": True,
        "workload.instances": 1,
    },
    "hyper-v": {
        "workload.product": "hyper-v",
        "nodes.virtual": False,
        "cluster.storage_spaces_direct": True,
        "cluster.shared_volumes": True,
        "cluster.san_in_pool": False,
        "cluster.validation": "passed-with-warnings",
        "cluster.validated_on": "2026-03-04",
    },
    "exchange": {
        **ON_VSPHERE,
        "workload.topology": "database-availability-group",
        "workload.database_copies": 2,
        "workload.fewest_database_copies": 2,
        "nodes.mounted_databases": 2,
        "cluster.dac_mode": True,
        "cluster.round_trip_ms": 0,
        "workload.copies_on_one_disk_type": True,
    },
}
DAY = ("--as-of", "2026-12-26")

ON_THE_HOST = "a setting of the host, which a guest does not see"
IN_A_CATALOGUE = "only the vendor's catalogue says so"
NO_RESULT = {"cluster.validation": "no node of this mock has the data file of a validation"}
EVERYWHERE = {
    "changes": "a node keeps no record of changes to switches, arrays and firmware",
    "cluster.components_certified": IN_A_CATALOGUE,
    "cluster.geographically_dispersed": "one subnet or directory site may span two buildings, and two may share one",
    "nodes.storage_qualified": IN_A_CATALOGUE,
}
NO_AGENT = {"nodes.third_party_cluster_parts": "drivers are collected, but the purpose of an unknown one is not known"}
OF_GUESTS = dict.fromkeys(
    (
        "cluster.nodes_share_host",
        "nodes.azure_premium_storage",
        "nodes.host_other_applications",
        "nodes.host_virtual_processors_percent",
        "nodes.replicated_by_hypervisor",
        "nodes.saved_state",
        "nodes.virtual_machine_snapshots",
    ),
    ON_THE_HOST,
)
OF_VSPHERE = OF_GUESTS | {
    "nodes.cloud": "vSphere in a cloud looks the same to a guest",
    "nodes.host_migration_supported": ON_THE_HOST,
    "nodes.listed_by_hypervisor_vendor": IN_A_CATALOGUE,
    "nodes.live_migration": ON_THE_HOST,
}
OF_STORAGE = {"replication.mechanism": "an array may replicate the disks unseen"}
STILL_ASSUMED = {
    "hyper-v": NO_AGENT,
    "group-on-vsphere": NO_RESULT | NO_AGENT | OF_VSPHERE,
    "group-in-azure": {
        **(NO_RESULT | NO_AGENT | OF_GUESTS),
        "nodes.azure_premium_storage": "only Azure's services know it, and the collector calls none",
        "nodes.hypervisor_version": "the hosts of Azure run no release that a policy names",
    },
    "troubled-instance": {
        **(NO_RESULT | OF_VSPHERE | OF_STORAGE),
        "cluster.shared_storage": ON_THE_HOST,
        "": "the exclusions of another maker's antivirus software are in its own console",
    },
    "exchange": {
        **(NO_RESULT | NO_AGENT | OF_VSPHERE | OF_STORAGE),
        "nodes.data_storage": ON_THE_HOST,
        "workload.databases_without_raid": ON_THE_HOST,
    },
}
"""The fields that are still assumed beside `EVERYWHERE`, each with the reason."""
ENTRIES = {"hyper-v": 5, "group-on-vsphere": 13, "group-in-azure": 11, "troubled-instance": 15, "exchange": 16}
IDENTIFYING = ("Name", "Fqdn", "Cluster", "MachineName", "SystemName", "PSComputerName", "__SERVER")
"""What readers try on many kinds of object, to tell which it is and where it is from."""
NOT_SAVED = {
    "another property has the same": "ExSetup.FileName ExSetup.InternalName Get-Service.ServiceName Get-Service.StartMode"
    " Get-Service.State Get-WindowsFeature.ServerComponentDescriptor",
    "only other objects of that reader have it": "DriverSignatures.Company DriverSignatures.HasDevice DriverSignatures.PathName"
    " DriverSignatures.State ExchangeDatabaseStorage.ClusterName Get-Service.Company Get-Service.HasDevice PowerShellEngine.Release"
    " InstalledPrograms.Node InstalledPrograms.ProviderName",
    "no rule for that product reads it": "SqlServerDatabaseStorage.Deduplicated",
}
"""The properties that a reader asks for in vain, by the reason."""
VARIANTS = ("distant-member", "dynamic-disk", "fat", "mount-point", "multipath", "outage", "read-only-controller")
FAULTS = {
    "faulty-instance": {
        "before-installing-failover-clustering.instances.instance-count",
        "before-installing-failover-clustering.plain-drives",
        "clustering-requirements.no-dynamic-disks",
        "create-failover-cluster.passes-validation",
        "file-share-witness.not-on-dfs",
        "file-share-witness.windows-server",
        "kb327518.own-group",
        "kb841696.signed-drivers",
    },
    "faulty-group": {"sql-server-editions.contained-groups"},
    "faulty-exchange": {
        "exchange-manage-dags.cluster-for-the-dag-alone",
        "exchange-manage-dags.witness-not-on-dfs",
        "exchange-matrix.directory-servers",
        "exchange-matrix.dotnet",
        "exchange-storage.no-compression",
        "exchange-storage.no-deduplication-by-windows",
        "exchange-storage.no-efs",
        "exchange-storage.program-files-not-on-refs",
        "exchange-virtualization.no-dynamic-memory",
    },
    "old-exchange": {"exchange-matrix.no-windows-management-framework"},
    "exchange-2016": {"exchange-matrix.directory-servers", "kb958383.own-cluster-service"},
    "old-azure-local": {"azure-local-releases.build-after-2602"},
}


@pytest.fixture(scope="module")
def collected(tmp_path_factory) -> Path:
    """The folder that one run of PowerShell fills, for all clusters."""
    return run_mocks(Path(__file__).with_name("mocks.ps1"), tmp_path_factory.mktemp("windows"))


def bundles(folder: Path) -> list[Path]:
    return sorted(folder.glob("*.zip"))


def answer_for(folder: Path) -> dict:
    """Return the answer for a folder's bundles. It is kept there for the next test."""
    kept = folder / "answer.json"
    if not kept.exists():
        kept.write_text(json.dumps(json_answer("check", *bundles(folder), *DAY)))
    return json.loads(kept.read_text())


def summary(folder: Path) -> list[str]:
    """Return the collector's output on the first node, after the bundle's name."""
    return (folder / "N1.log").read_text().partition("bundle: ")[2].splitlines()[1:]


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_the_bundles_give_the_facts_of_every_node(collected: Path, cluster: str):
    """The bundles of both nodes are one cluster, with all that the mocks hold."""
    deployment = read_evidence(bundles(collected / cluster)).deployment
    nodes = deployment.listing("nodes")

    assert nodes.complete and [node.name for node in nodes.items] == ["N1", "N2"]
    for node in nodes.items:
        assert {field: {**deployment.values, **node.values}.get(field) for field in CLUSTERS[cluster]} == CLUSTERS[cluster]


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_the_answer_is_supported_and_asks_only_what_a_node_cannot_see(collected: Path, cluster: str):
    """With or without a sign-in, nothing is asked but how the host attaches shared disks, and a validation without a result."""
    answer = answer_for(collected / cluster)
    asked = [question["fields"] for question in answer["questions"]]
    expected = {"group-in-azure": [["cluster.validation"]], "troubled-instance": [["cluster.validation"], ["cluster.shared_storage"]]}
    unread = {"group-on-vsphere": [["cluster.validation"]]}

    assert (answer["status"], asked) == ("supported", (expected | unread).get(cluster, []))
    assert ("whose result was not read" in answer["headline"]) == (cluster in unread)
    assert ("no node has a report" in answer["headline"]) == (cluster in expected)


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_each_remaining_assumption_has_a_reason(collected: Path, cluster: str):
    """Most concern the host of a virtual machine. An entry may have several fields, or none."""
    assumed = answer_for(collected / cluster)["assumed"]

    assert {field for entry in assumed for field in entry["fields"] or [""]} == {*EVERYWHERE, *STILL_ASSUMED[cluster]}
    assert len(assumed) == ENTRIES[cluster]


@pytest.mark.parametrize("cluster", FAULTS)
def test_each_fault_that_a_node_shows_fails_its_rule(collected: Path, cluster: str):
    """The failed validation is followed by a run of other tests and by a cancelled one."""
    answer = answer_for(collected / cluster)

    assert answer["status"] == "not-supported"
    assert FAULTS[cluster] <= {finding["clause"] for finding in answer["findings"]}


@pytest.mark.parametrize(
    ("fault", "status", "words"),
    [
        ("multipath", "limited", "different multipath software"),
        ("read-only-controller", "not-supported", "cannot reach a writable"),
        ("distant-member", "not-supported", "takes 620 ms"),
        ("distant-member", "not-supported", "one-disk-type"),
    ],
)
def test_one_fault_of_one_node_changes_the_status(collected: Path, fault: str, status: str, words: str):
    """The cluster is supported without it."""
    answer = answer_for(collected / fault)

    assert answer["status"] == status and words in str(answer["findings"])


def test_the_newest_domain_controller_alone_fails_the_rule(collected: Path):
    """Exchange 2016 supports the oldest one."""
    assert "Windows Server 2022 to Windows Server 2025" in str(answer_for(collected / "exchange-2016")["findings"])


def test_databases_on_fat32_are_not_assumed_to_be_on_ntfs(collected: Path):
    """The other member has NTFS, on which the cluster is supported."""
    answer = answer_for(collected / "fat")

    assert answer["status"] != "supported" and "another file system" in answer["headline"]


@pytest.mark.parametrize(("cluster", "has_driver"), [("troubled-instance", True), ("group-on-vsphere", False)])
def test_a_third_party_driver_adds_its_policy_to_the_vendors_notes(collected: Path, cluster: str, has_driver: bool, command):
    """Since Windows Server 2008, no rule fails because of it."""
    report = command("check", *bundles(collected / cluster), *DAY, "--format", "markdown").stdout
    notes = report.partition("\n## Vendor notes")[2].partition("\n## ")[0]

    assert ("kb4519013.tested-drivers" in notes) == has_driver


def test_a_mount_point_on_the_active_node_is_no_longer_assumed_away(collected: Path):
    """Microsoft's documents disagree about it."""
    assert "mounted as folders" in answer_for(collected / "mount-point")["headline"]


@pytest.mark.parametrize(
    ("cluster", "fields"),
    [
        ("troubled-instance", {"cluster.mounted_volumes", "nodes.data_compressed", "cluster.rolling_upgrade"}),
        ("exchange", {"cluster.round_trip_ms", "workload.copies_on_one_disk_type", "cluster.rolling_upgrade"}),
    ],
)
def test_one_node_does_not_show_what_needs_the_other(collected: Path, cluster: str, fields: set[str]):
    """The first node is the passive one."""
    deployment = read_evidence(bundles(collected / cluster)[:1]).deployment

    assert fields.isdisjoint({*deployment.values, *deployment.nodes[0].values})


def test_a_dynamic_disk_turns_basic_disks_into_an_assumption(collected: Path):
    """No disk resource has its signature, so it may be a local disk and fails no rule."""
    assumed = answer_for(collected / "dynamic-disk")["assumed"]

    assert {field for entry in assumed for field in entry["fields"]} == {*EVERYWHERE, *NO_AGENT, "nodes.cluster_disks"}


def test_an_outage_is_missing_evidence_and_no_fault(collected: Path):
    """Disks, pings and the witness server get no answer, and the search for a writable domain controller fails although there is one."""
    answer = answer_for(collected / "outage")
    reasons = re.findall(r"not collected: .+: (.+)", (collected / "outage" / "N2.log").read_text())

    assert reasons == ["Access is denied.", "No domain controller was found.", "Timed out", "Timed out"]
    assert answer["status"] == "supported" and "could not be collected" in answer["headline"]
    assert ["cluster.round_trip_ms"] in [entry["fields"] for entry in answer["assumed"]]


def test_a_shell_that_is_not_elevated_is_told_so_first_and_gets_no_verdict(collected: Path):
    """The remedy does not depend on the type or the language of the cluster's refusal."""
    folder = collected / "refused" / "not-elevated"
    log = (folder / "N1.log").read_text()
    answer = answer_for(folder)

    assert "Run as administrator" in log.partition("collecting:")[0]
    assert "not collected" not in log
    assert (answer["status"], answer["group"]) == ("open", "unknown")
    assert "Run as administrator" in answer["headline"]


def test_several_instances_are_counted(collected: Path):
    """Each has one resource of the type `SQL Server`."""
    assert read_evidence(bundles(collected / "faulty-instance")).deployment.values["workload.instances"] == 51


@pytest.fixture
def asked(monkeypatch) -> set[tuple[str, str]]:
    """The file and name of each property that a reader asks for from now on."""
    asked: set[tuple[str, str]] = set()
    get = PowerShellObject.get

    def recording(self: PowerShellObject, name: str) -> PowerShellObject | None:
        # That module fetches all properties for the signs.
        if not sys._getframe(1).f_code.co_filename.endswith("windows_settings.py"):
            asked.add((Path(self.file).name, name))
        return get(self, name)

    monkeypatch.setattr(PowerShellObject, "get", recording)
    return asked


def test_every_property_that_a_reader_uses_is_saved(collected: Path, asked):
    """The script names it in the item, or the mocks' bundles have it. Signs count as readers."""
    for cluster in (*CLUSTERS, *FAULTS):
        read_evidence(bundles(collected / cluster)[-1:])
    items = list(collected.glob("*/supportable-*/commands/*.xml"))
    saved = {(file.name, name) for file in items for name in re.findall(r' N="(\w+)"', file.read_text())}
    for item, text in re.findall(r"(?ms)^    @\{ Name = '([^']+)'; Why = (.*?\} \})$", windows_script()):
        saved.update((f"{item}.xml", name) for name in re.findall(r"'(\w+)", text))
        of_signs = [name for sign in signs_named("settings", item) for name, _ in sign.parameters]
        asked.update((f"{item}.xml", name) for name in of_signs if not name.startswith("@"))
    missing = {f"{Path(file).stem}.{name}" for file, name in asked - saved if name not in IDENTIFYING}

    assert missing == {name for names in NOT_SAVED.values() for name in names.split()}


def test_every_saved_item_and_property_is_read(collected: Path, asked):
    """A property counts if a reader asks for it by name, or a sign has it as a parameter."""
    readings = [read_evidence(bundles(collected / cluster)[-1:]) for cluster in (*CLUSTERS, *FAULTS)]
    items = list(collected.glob("*/supportable-N1*/commands/*"))
    saved = {(file.name, name) for file in items for name in re.findall(r' N="(\w+)"', file.read_text())}
    of_signs = {name for sign in table("signs") for name, _ in sign.parameters} | {"TotalPhysicalMemory", "InitialSize", "MaximumSize"}
    headers = [file.read_text().splitlines()[0] for file in items if file.match("SqlServer-*.csv")]

    assert {file.name for file in items} <= {Path(file).name for reading in readings for file, _ in reading.read}
    assert [(file, name) for file, name in saved - asked if name not in of_signs] == []
    assert {normalise_title(column) for header in headers for column in re.findall(r"\w+", header)} <= COLUMNS.keys()


def test_missing_cmdlets_are_named_with_their_remedy(collected: Path, command):
    """The cluster service runs, so its nodes and resources are missing and not absent."""
    answer = " ".join(command("check", *bundles(collected / "no-cmdlets"), *DAY).stdout.split())

    assert "configuration could not be read" in answer and answer.count("Install-WindowsFeature RSAT-Clustering-PowerShell") == 1
    assert any("Install-WindowsFeature RSAT-AD-PowerShell" in line for line in summary(collected / "no-cmdlets"))


def outcomes(folder: Path) -> dict[str, str]:
    """Return the outcome of each item in the manifest of a folder's only bundle."""
    (manifest,) = folder.glob("*/MANIFEST.json")
    items = json.loads(manifest.read_text())["items"]
    return {item["name"].removeprefix("commands/").partition(".")[0]: item["outcome"] for item in items}


def test_every_item_has_a_time_limit(collected: Path):
    """Every cmdlet, program and file of this node hangs. The script still writes its bundle, and PowerShell still ends."""
    declared = re.findall(r"Name = '([\w-]+)'; Why", windows_script())
    generated = ["SqlServer-MSSQLSERVER-version", "SqlServer-MSSQLSERVER-replicas", "validation-1"]

    assert outcomes(collected / "hanging" / "items") == dict.fromkeys(declared + generated, "timed-out")


def test_a_product_whose_search_hangs_is_not_called_absent(collected: Path):
    """Nor does the bundle say that there is no validation."""
    ended = outcomes(collected / "hanging" / "probes")

    assert {ended[name] for name in ("Failover Clustering", "SQL Server", "VMware Tools", "validation reports")} == {"timed-out"}
    assert "not-here" not in ended.values() and "validation" not in ended


def test_collection_continues_after_a_time_limit_and_the_answer_names_the_remedy(collected: Path, command):
    """One item hangs in the worker, and one in the Exchange Management Shell."""
    folder = collected / "hanging" / "two"
    failed = {name: outcome for name, outcome in outcomes(folder).items() if outcome not in ("collected", "not-here")}

    assert failed == {"WitnessShare": "timed-out", "Get-MailboxServer": "timed-out"}
    assert "-TimeLimit" in command("check", *bundles(folder), *DAY).stdout


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_third_party_software_is_found_and_a_stock_node_has_none(collected: Path, cluster: str):
    """One node has a driver, a service, a multipath module and a library of other makers. All have hardware drivers and guest tools."""
    listed = read_evidence(bundles(collected / cluster)).deployment.listing("third_party").items
    found = {item.name: (item.values["third_party.maker"], item.values["third_party.loaded"]) for item in listed}
    agents = {
        "AcmeMon": ("Acme Ltd", True),
        "Veeam Agent": ("Veeam", False),
        "IBM Subsystem Device Driver": ("IBM", True),
        "CrowdStrike": ("CrowdStrike", True),
    }

    assert found == (agents if cluster == "troubled-instance" else {})


def test_a_missing_destination_and_a_restricted_language_are_refused_with_advice(collected: Path):
    """Both are checked before anything is written."""
    destination, language = (collected / "refusals.txt").read_text().splitlines()

    assert destination.endswith("missing does not exist. Create it, or name another one with -Destination.")
    assert "AppLocker" in language and "Sign it" in language


def test_an_unread_validation_report_is_named_among_the_assumptions(collected: Path, command):
    """The assumption names the report, instead of "validation passed"."""
    said = " ".join(
        command("check", *bundles(collected / "group-on-vsphere"), *DAY, "--full").stdout.partition("\nWhat was read")[0].split()
    )

    assert "no failure in `Validation Report 2026.03.04 At 10.11.12`, whose result was not read" in said
    assert "validation passed" not in said and "passed validation" not in said


def test_a_healthy_node_reports_no_failure_and_a_missing_product_in_one_line(collected: Path):
    """No warning, no error, and no line for an empty answer."""
    assert summary(collected / "hyper-v") == [
        "Exchange not found",
        "Multipath I/O not found",
        "SQL Server not found",
        "VMware Tools not found",
    ]


def test_outside_the_management_shell_only_the_build_of_exchange_is_read(collected: Path):
    """The snap-in is no way around it, so the summary says where to run the script."""
    folder = collected / "outside-the-shell"
    missing, remedy = [line for line in summary(folder) if "Exchange" in line]
    (node,) = [node for node in read_evidence(bundles(folder)).deployment.listing("nodes").items if node.name == "N1"]

    assert missing.startswith("not collected: Exchange:") and "Exchange Management Shell" in remedy
    assert "nodes.workload_build" in node.values
    assert list(folder.glob("*/commands/Get-Mailbox*")) == []


def test_a_failure_is_recorded_and_collection_continues(collected: Path):
    """One command throws, and one writes an error and returns nothing, which is not "none"."""
    assert [line for line in summary(collected / "troubled-instance") if line.startswith("not ")] == [
        "not collected: Get-ClusterNetwork: Access is denied for [mail address]",
        "not collected: Get-ClusterSharedVolume: The cluster service is not running.",
    ]


def test_only_the_switch_signs_in_and_only_to_clustered_instances(collected: Path):
    """A failover cluster instance is reached by its own name, and the instance of a backup tool is left alone."""
    logins = {
        name: set(re.findall(r"Server=(.+?);Integrated Security=SSPI;", (collected / name / "logins").read_text())) for name in CLUSTERS
    }

    assert {name: servers for name, servers in logins.items() if servers} == {
        "group-on-vsphere": {"N2"},
        "group-in-azure": {"N2"},
        "troubled-instance": {"FCI1"},
    }
    assert all("directory" in (collected / name / "logins").read_text() for name in CLUSTERS)
    assert (collected / "no-login" / "logins").read_text().strip() == ""
    assert "-Login" in summary(collected / "no-login")[-1]


def test_no_secret_or_serial_number_is_saved_and_times_are_culture_invariant(collected: Path):
    """The nodes speak Finnish, Thai and Turkish, which have their own separators, years and capital letters."""
    kept = [file for file in collected.glob("*/supportable-*/**/*") if file.is_file()]
    times = [json.loads(file.read_text())["when"] for file in kept if file.name == "MANIFEST.json"]

    assert [file.name for file in kept if re.search("hunter2|SERIAL-|ASSET-|@example", file.read_text())] == []
    assert len(times) == 2 * len(CLUSTERS) + len(FAULTS) + len(VARIANTS) + 3
    assert all(re.fullmatch(r"20\d\d-\d\d-\d\dT\d\d:\d\d:\d\dZ", when) for when in times)


def test_every_format_of_an_object_gives_the_facts_of_its_export(collected: Path):
    """JSON, CSV, lists and tables, as PowerShell itself wrote them."""

    def facts(file: Path) -> set[tuple[object, ...]]:
        deployment = read_evidence([file]).deployment
        owners = [("", deployment.facts), *((node.name, node.facts) for node in deployment.listing("nodes").items)]
        known = {(name, field, fact.value) for name, own in owners for field, fact in own.items() if isinstance(fact, Known)}
        return known | {(name,) for name, _ in owners[1:]}

    exports = {file.stem: facts(file) for file in collected.glob("forms/*.xml")}
    differing = {file.name: facts(file) ^ exports[file.name.partition(".")[0]] for file in collected.glob("forms/*")}

    assert len(exports) == 11 and all(exports.values())
    assert {name: facts for name, facts in differing.items() if facts} == {}


def test_the_fourth_number_of_the_build_is_saved(collected: Path):
    """It is in the registry, and is saved with the other three."""
    with zipfile.ZipFile(bundles(collected / "group-on-vsphere")[0]) as bundle:
        saved = bundle.read(next(name for name in bundle.namelist() if "Win32_OperatingSystem" in name))

    assert b'N="UBR">3091<' in saved.replace(b"\0", b"")
