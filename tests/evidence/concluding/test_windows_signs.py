"""Resources, features, services and settings of Windows reach the rules about them, and ordinary ones change no answer."""

import pytest

from supportable.advisor import Advisor
from supportable.evidence.read import read_files

ADVISOR = Advisor()


def system(workload: str, node: str = "virtual: no", cluster: str = "service: WSFC") -> str:
    nodes = ", ".join(f"{{name: {name}, os: Windows Server 2022, {node}}}" for name in "ab")
    return f"workload: {{{workload}}}\ncluster: {{{cluster}}}\nnodes: [{nodes}]\n"


def resources(*rows: tuple[str, str]) -> str:
    return '"Name","State","OwnerGroup","ResourceType"\n' + "".join(f'"{kind}","Online","{group}","{kind}"\n' for group, kind in rows)


def listed(**properties: object) -> str:
    return "".join(f"{name} : {value}\n" for name, value in properties.items())


def computer(gigabytes: int, *, automatic: bool = False) -> str:
    memory = gigabytes * 2**30 - 2**20
    return listed(Manufacturer="Dell Inc.", Model="R750", DomainRole=3, TotalPhysicalMemory=memory, AutomaticManagedPagefile=automatic)


def page_file(initial: int, maximum: int) -> str:
    return listed(InitialSize=initial, MaximumSize=maximum, TotalPhysicalMemory=2**37)


def features(box: str, state: str) -> str:
    titles = "Display Name                Name  Install State\n------------                ----  -------------\n"
    return f"{titles}{box} Network Load Balancing  NLB       {state}\n"


def replicas(mode: str, failover: str, reads: str) -> str:
    titles = "replica_server_name\tavailability_mode_desc\tfailover_mode_desc\tsecondary_role_allow_connections_desc\n"
    return titles + "".join(f"{name}\t{mode}\t{failover}\t{reads}\n" for name in "ab")


def read(deployment: str, *texts: str):
    return read_files(
        {"d.yaml": deployment.encode(), **{f"{name}/output.txt": text.encode() for name, text in zip("ab", texts, strict=False)}}
    )


def answer(deployment: str, *texts: str):
    return ADVISOR.check(read(deployment, *texts), as_of="2026-12-01").answer


DAG = system("product: Exchange, release: SE, topology: DAG")
SQL = "product: SQL Server, release: SQL Server {}, edition: {}, topology: {}"
GROUP, INSTANCE = (system(SQL.format(2022, "Enterprise", topology)) for topology in ("AG", "FCI"))
STANDARD_GROUP = system(SQL.format(2022, "Standard", "AG"))
IN_AZURE = system(SQL.format(2017, "Enterprise", "FCI"), "cloud: Azure")
FILES, SPACES = system("product: file server"), system("product: Hyper-V", cluster="service: WSFC, storage_spaces_direct: true")
SCALE_OUT = ("Files", "Scale Out File Server")
UPDATING = resources(("Updates", "ClusterAwareUpdatingResource"))
NAME = "Distributed Network Name"


def network(role: str) -> str:
    return listed(Name="Cluster Network 2", Address="169.254.1.0", AddressMask="255.255.255.0", Role=role)


def disk(bus: str) -> str:
    return listed(FriendlyName="Drive", CannotPoolReason="In a Pool", BusType=bus)


def group(witness: str) -> str:
    return listed(Name="DAG1", Servers="{a, b}", WitnessServer=witness)


def registry(start: str) -> str:
    return listed(Name="RemoteRegistry", Status="Stopped", StartType=start)


# The system, evidence that breaks a rule, words of the answer, and similar evidence that breaks none.
CASES = [
    (DAG, features("[X]", "Installed"), "Network Load Balancing", features("[ ]", "Available")),
    (DAG, resources(("Disks", "Physical Disk")), "cluster disks", UPDATING),
    (DAG, group("10.0.0.5"), "IP address", group("fs1.example.org")),
    (DAG, network("Cluster"), "self-assigned", network("None")),
    (DAG, computer(257), "256 GB", computer(256)),
    (DAG, computer(128, automatic=True), "fixed size", computer(128)),
    (DAG, page_file(0, 0), "fixed size", page_file(32778, 32778)),
    (DAG, page_file(4096, 4096), "25 %", page_file(32768, 32768)),
    (GROUP, UPDATING, "Cluster-Aware Updating", features("[X]", "Installed")),
    (GROUP, replicas("ASYNCHRONOUS_COMMIT", "AUTOMATIC", "NO"), "asynchronous", replicas("SYNCHRONOUS_COMMIT", "AUTOMATIC", "ALL")),
    (STANDARD_GROUP, replicas("SYNCHRONOUS_COMMIT", "MANUAL", "ALL"), "Reading", replicas("SYNCHRONOUS_COMMIT", "MANUAL", "NO")),
    (INSTANCE, registry("Disabled"), "Remote Registry", registry("Automatic")),
    (
        IN_AZURE,
        resources(("SQL", "SQL Server"), ("SQL", NAME)),
        "distributed network name",
        resources(("SQL", "SQL Server"), ("Core", NAME)),
    ),
    (FILES, resources(SCALE_OUT, ("Files", "Network File System")), "NFS", resources(SCALE_OUT, ("Other", "Network File System"))),
    (SPACES, disk("USB"), "USB", disk("SAS")),
]


@pytest.mark.sampled(one_in=5)
@pytest.mark.parametrize(("deployment", "breaking", "words", "ordinary"), CASES, ids=[case[2] for case in CASES])
def test_a_forbidden_feature_is_reported_and_an_ordinary_one_is_not(deployment, breaking, words, ordinary):
    """Both files are understood, and only the first lowers the status."""
    broken = answer(deployment, breaking)

    assert broken.status in ("limited", "not-supported") and words in broken.headline
    assert answer(deployment, ordinary).status == "supported"
    assert read(deployment, ordinary).unread == ()


def test_members_with_different_memory_raise_no_question():
    """The one that is over the limit is still reported."""
    assert answer(DAG, computer(128), computer(192)).status == "supported"
    assert "256 GB" in answer(DAG, computer(128), computer(384)).headline


def test_the_health_checker_shows_the_memory_and_the_page_file():
    """Its text has both under other names."""
    report = "Exchange Information\n-----\n\tBuild Number: 15.02.2562.017\nOperating System Information\n-----\n"
    report += "\tPageFile: System is set to automatically manage the PageFile Size: 0MB\n"
    report += "Processor/Hardware Information\n-----\n\tPhysical Memory: 512 GB\n"

    assert {"uses.memory-gb": 512, "uses.no-fixed-page-file": True}.items() <= read(DAG, report).deployment.values.items()


def test_members_with_different_security_updates_are_noticed_and_raise_no_alarm():
    """Two files of the same node that disagree are not two members."""
    older, newer = (listed(FileVersion=f"15.02.2562.0{number}", OriginalFilename="ExSetup.exe") for number in (17, 20))
    one_node = read_files({"d.yaml": DAG.encode(), "a/old.txt": older.encode(), "a/new.txt": newer.encode()})
    advice = Advisor().check(read(DAG, older, newer), as_of="2027-01-02", known="2027-01-02")

    assert advice.answer.group == "fine" and "only for a rolling update" in advice.render(width=400)
    assert "uses.different-dag-builds" not in {**read(DAG, older, older).deployment.values, **one_node.deployment.values}


@pytest.mark.parametrize(
    ("versions", "beside"), [(["15.1 (Build 2507.6)", "15.0 (Build 1497.2)"], "2013"), (["15.2 (Build 2562.17)"], None)]
)
def test_the_oldest_server_outside_the_group_reaches_the_rules_on_coexistence(versions, beside):
    """A server with the members' own release shows nothing."""
    servers = [("a", "15.2 (Build 2562.17)"), ("b", "15.2 (Build 2562.17)"), *((f"x{at}", version) for at, version in enumerate(versions))]
    text = "\n".join(listed(Name=name, Edition="Enterprise", AdminDisplayVersion=f"Version {version}") for name, version in servers)

    assert read(DAG, text).deployment.values.get("uses.beside-release") == beside
    assert ("alongside Exchange 2013" in answer(DAG, text).headline) == bool(beside)


def test_the_type_of_a_resource_shows_its_product():
    """DataKeeper registers its volumes under its own name."""
    (row,) = [row for row in answer(INSTANCE, resources(("SQL", "DataKeeper Volume"))).stack if row.layer == "component"]

    assert (row.product, row.where[0][:2]) == ("SIOS DataKeeper", ("a/output.txt", 2))


@pytest.mark.parametrize(("build", "release"), [(19045, 10), (22631, 11)])
def test_the_version_of_sql_server_shows_a_desktop(build, release):
    """Only the build tells Windows 11 from Windows 10."""
    text = f"Microsoft SQL Server 2022 (RTM) - 16.0.1000.6 (X64)\n\tWeb Edition (64-bit) on Windows 10 Pro 10.0 <X64> (Build {build}: )\n"

    assert read_files({"version.txt": text.encode()}).deployment.values["uses.windows-client"] == release


def test_the_nodes_of_two_clusters_in_one_table_are_not_one_system():
    """The column `Cluster` separates them."""
    table = "Cluster Name NodeWeight\n------- ---- ----------\n" + "".join(
        f"C{name[0]}      {name}   1\n" for name in ("a1", "a2", "b1", "b2")
    )
    reading = read_files({"nodes.txt": table.encode()})

    assert reading.deployment.listing("nodes").items == ()
    assert "more than one cluster" in reading.unread[0].reason


def services(*names: str, status: str = "Running") -> str:
    rows = "".join(f"{status}  {name:<22} Some service\n" for name in names)
    return f"Status   Name                   DisplayName\n------   ----                   -----------\n{rows}"


NO_APPLICATION = "cluster: WSFC\nos: Windows Server 2022\nnodes: 2\nhypervisor: physical\n"


@pytest.mark.parametrize(
    "text", [services("ClusSvc", "MSSQLSERVER"), services("MSSQL$MICRO"), "Running  MSSQLSERVER        SQL Server (MSSQLSERVER)\n"]
)
def test_a_running_sql_server_is_asked_about(text):
    answer = ADVISOR.check(read(NO_APPLICATION, text)).answer

    assert "Which release of the application" in answer.headline and "no application" not in str(answer.assumed)


@pytest.mark.parametrize(
    "text",
    [
        services("MSSQL$MICROSOFT##WID", "MSSQL$MICROSOFT##SSEE", "MSSQL$MICROSOFT...", "MSSQL$MICROSOFT##…"),
        services("MSSQLSERVER", status="Stopped"),
    ],
)
def test_the_internal_database_and_a_stopped_instance_are_no_application(text):
    assert "workload.product" not in read(NO_APPLICATION, text).deployment.facts


@pytest.mark.parametrize(
    ("line", "evidence"),
    [
        ("application: Exchange SE\n", services("RpcSs")),
        ("application: other\n", services("RpcSs")),
        ("", services("MSExchangeIS")),
        ("", resources(("vm1", "Virtual Machine"))),
        ("", resources(("fs", "File Server"), ("fs", "Physical Disk"))),
        ("", listed(PatchLevel="15.0.2000.5", Edition="Express Edition")),
    ],
)
def test_the_instance_of_a_tool_displaces_no_application(line, evidence):
    """Nor does it become one if the registry calls it Express."""
    readings = (read(NO_APPLICATION + line, evidence, services(name)) for name in ("EventLog", "MSSQL$BACKUP"))
    before, after = (ADVISOR.check(reading).answer for reading in readings)

    assert (after.headline, after.group) == (before.headline, before.group)
    assert [row.product for row in after.stack] == [row.product for row in before.stack]
