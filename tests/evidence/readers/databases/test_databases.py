"""Results of queries and version lines: every client's layout gives the same facts, and a part of a result gives no count."""

import pytest

from supportable.evidence.read import read_files
from supportable.facts.fact import ABSENT

Table = list[list[str]]


def aligned(table: Table, between: str) -> tuple[list[str], list[str]]:
    widths = [max(map(len, column)) for column in zip(*table, strict=True)]
    return [between.join(map(str.ljust, row, widths, strict=False)) for row in table], ["-" * width for width in widths]


def layouts(table: Table) -> dict[str, list[str]]:
    titles, *rows = table
    affected, counted = ["", f"({len(rows)} rows affected)"], [f"({len(rows)} rows)"]
    (fixed, dashes), barred = aligned(table, " "), aligned(table, " | ")[0]
    short, border = ["-" * len(title) for title in titles], f"+-{'-+-'.join(dashes)}-+"

    def records(mark: str, between: str) -> list[str]:
        pairs = ([mark.format(number), *map(between.join, zip(titles, row, strict=True))] for number, row in enumerate(rows, 1))
        return [line for record in pairs for line in record]

    return {
        "SSMS, mysql --batch": ["\t".join(row) for row in table],
        "sqlcmd": ["1> go", fixed[0], " ".join(dashes), *fixed[1:], *affected, "1>"],
        "sqlcmd -W": [*map(" ".join, (titles, short, *rows)), *affected],
        "sqlcmd -W -s,": [*map(",".join, (titles, short, *rows)), *affected],
        "psql": [f" {barred[0]}", f"-{'-+-'.join(dashes)}-", *(f" {line}" for line in barred[1:]), *counted],
        "psql -A": [*map("|".join, table), *counted],
        "psql -x": records("-[ RECORD {} ]---+---", " | "),
        "mysql": [
            border,
            f"| {barred[0]} |",
            border,
            *(f"| {line} |" for line in barred[1:]),
            border,
            f"{len(rows)} rows in set (0.01 sec)",
        ],
        "mysql \\G": records("*********** {}. row ***********", ": "),
        "SQL*Plus": ["", fixed[0], " ".join(dashes), *fixed[1:], "", "SQL>"],
        "CSV": [",".join(f'"{cell}"' for cell in row) for row in table],
    }


def table_of(text: str) -> Table:
    return [row.split(",") for row in text.split(";")]


def facts(*texts: str, name: str = "out.txt") -> dict[str, object]:
    """Return the values by field, those of a node after its name, and the nodes as `all nodes` or `some nodes`."""
    deployment = read_files({f"n/{number}/{name}": text.encode() for number, text in enumerate(texts)}).deployment
    nodes = deployment.listing("nodes")
    found: dict[str, object] = {f"{node.name} {field}": value for node in nodes.items for field, value in node.values.items()}
    found["all nodes" if nodes.complete else "some nodes"] = [node.name for node in nodes.items]
    return {field.removeprefix("workload."): value for field, value in deployment.values.items()} | found


def differences(found: dict[str, object], expected: dict[str, object]) -> dict[str, object]:
    return {field: found.get(field) for field, value in expected.items() if found.get(field) != value}


MEMBERS = table_of("member_name,member_type_desc;A,CLUSTER_NODE;B,CLUSTER_NODE;File Share Witness,FILE_SHARE_WITNESS")
REPLICAS = table_of(
    "name,replica_server_name,availability_mode_desc,basic_features;g,A\\I,SYNCHRONOUS_COMMIT,0;g,B,SYNCHRONOUS_COMMIT,0;"
    "g,C,CONFIGURATION_ONLY,0;h,B,ASYNCHRONOUS_COMMIT,0"
)
RESULTS = [
    (MEMBERS, {"all nodes": ["A", "B"], "cluster.witness.kind": "file-share", "cluster.service": "mscs"}),
    (MEMBERS[:3], {"all nodes": ["A", "B"], "cluster.witness.kind": ABSENT, "cluster.service": None}),
    (REPLICAS, {"replicas": 3, "synchronous_replicas": 2, "configuration_only_replica": True, "some nodes": ["A", "B", "C"]}),
    (
        table_of("ProductVersion,Edition,IsClustered,ServerName;13.0.5888.11,Standard Edition (64-bit),1,VIRTUAL"),
        {"release": "sql-server-2016", "service_pack": 2, "edition": "standard", "topology": "failover-cluster-instance", "some nodes": []},
    ),
    (
        table_of("ServerName,ProductVersion,ProductLevel;A,15.0.4355.3,RTM;B,12.0.6024.0,SP3"),
        {"release": None, "A nodes.workload_release": "sql-server-2019", "B nodes.workload_release": "sql-server-2014"},
    ),
    (
        [["Variable_name", "Value"], ["wsrep_incoming_addresses", ",a:3306,b:3306"], ["wsrep_cluster_size", "3"]],
        {"topology": "galera-cluster", "all nodes": ["a", "b"], "cluster.quorum_devices": 1, "product": None},
    ),
    (table_of("node_name,node_incoming_address;a,AUTO;b,AUTO"), {"topology": "galera-cluster", "all nodes": ["a", "b"]}),
    (table_of("application_name,state,sync_state;b,streaming,async"), {"product": "postgresql", "topology": "streaming-replication"}),
    (table_of("application_name,state,sync_state;pg_basebackup,backup,async"), {"product": "postgresql", "topology": None}),
    (table_of("server_version;9.6.24"), {"release": "postgresql-9.6", "version": "9.6.24"}),
    (table_of("name,value;cluster_database,TRUE"), {"topology": "real-application-clusters"}),
]


def test_every_layout_gives_the_same_facts():
    """The client that printed a result makes no difference."""
    wrong = {
        (table[0][0], layout): difference
        for table, expected in RESULTS
        for layout, lines in layouts(table).items()
        if (difference := differences(facts("\n".join([*lines, ""])), expected))
    }

    assert wrong == {}


def test_results_that_follow_each_other_are_each_read():
    """A second result is not mistaken for rows of the first."""
    expected = {"all nodes": ["A", "B"], "replicas": 3, "cluster.witness.kind": "file-share"}
    both = {layout: [*lines, "", *layouts(MEMBERS)[layout], ""] for layout, lines in layouts(REPLICAS).items()}

    assert {layout: wrong for layout, lines in both.items() if (wrong := differences(facts("\n".join(lines)), expected))} == {}


def test_a_part_of_a_result_gives_no_count_and_no_complete_list():
    """Rows without titles, with a gap, without their end or after a filter may not be all."""
    parts = []
    for printed in (layouts(REPLICAS), layouts(MEMBERS)):
        tabs, dashes, box = printed["SSMS, mysql --batch"], printed["sqlcmd"], printed["mysql"]
        parts += [
            tabs[1:],
            [*tabs[:2], "...", *tabs[3:]],
            [*dashes[:4], *dashes[5:]],
            box[:-3],
            ["1> select * from v where a = 1", *dashes],
        ]

    for lines in parts:
        found = facts("\n".join([*lines, ""]))
        assert found["product"] == "sql-server", lines
        assert not found.keys() & {"replicas", "synchronous_replicas", "all nodes"}, lines
        assert found.get("cluster.witness.kind") is not ABSENT, lines


def test_the_line_that_made_a_list_incomplete_is_reported():
    """The reason says where to look."""
    (unread,) = read_files({"a.txt": b"member_name\tmember_type_desc\nA\tCLUSTER_NODE\n...\n"}).unread

    assert unread.reason.startswith("line 3: ")


OLD = "Microsoft SQL Server 2014 (SP2) - 12.0.5000.0 (X64) Standard Edition (64-bit) on Windows NT 6.3 <X64> (Build 9600: )\n"
NEW = "Microsoft SQL Server 2019 (RTM-CU8) - 15.0.4073.23 (X64) Standard Edition (64-bit) on Windows Server 2019 Standard 10.0 <X64>\n"
LOG = (
    "Server  System Manufacturer: 'Microsoft Corporation', System Model: 'Virtual Machine'.\nServer  Server name is 'VIRTUAL'.\n"
    "Server  The NETBIOS name of the local node that is running the server is 'A'.\n"
)
ORACLE = "Oracle Database 11g Enterprise Edition Release 11.2.0.4.0 - 64bit Production\n"
TEXTS = [
    (OLD + NEW, {"release": None, "edition": "standard", "(server 1) nodes.os.release": "windows-server-2012-r2"}),
    (NEW + OLD, {"release": None, "(server 2) nodes.workload_release": "sql-server-2014"}),
    (NEW + NEW, {"release": "sql-server-2019", "some nodes": ["(unnamed machine)"]}),
    (f"A\\I\t{OLD}B\t{NEW}", {"A nodes.workload_release": "sql-server-2014", "B nodes.os.release": "windows-server-2019"}),
    (OLD + LOG, {"some nodes": ["A"], "A nodes.hypervisor": "hyper-v"}),
    ("Standard Edition (64-bit) on Windows Server 2019 Standard 10.0 <X64>\n", {"edition": "standard"}),
    (OLD.replace("Standard", "Developer"), {"edition": "developer", "some nodes": []}),
    ("10.50.2500.0\tSP1\tEnterprise Edition (64-bit)\n", {"release": "sql-server-2008-r2", "service_pack": 1}),
    ("g\tA\tSYNCHRONOUS_COMMIT\ng\tB\tSYNCHRONOUS_COMMIT\n", {"topology": "availability-group", "some nodes": ["A", "B"]}),
    ("ProductVersion : 15.0.1497.2\n", {"product": None}),
    ("mariadbd  Ver 10.3.39-MariaDB for Linux on x86_64\n", {"release": "mariadb-10.3", "version": "10.3.39"}),
    ("mysql  Ver 15.1 Distrib 10.11.6-MariaDB, for Linux\n", {"release": "mariadb-10.11", "version": None}),
    ("mysql  Ver 15.1 Distrib 10.11.6-MariaDB, for Linux\nServer version: 5.5.5-10.6.4-MariaDB-log\n", {"release": "mariadb-10.6"}),
    ("version\t8.0.36\nversion_comment\tMySQL Community Server - GPL\n", {"release": "mysql-8.0"}),
    ("Server version: 8.0.35-27.1 Percona XtraDB Cluster (GPL)\nwsrep_cluster_size\t3\n", {"product": "other", "release": None}),
    ("wsrep_cluster_size\t0\nwsrep_cluster_status\tDisconnected\n", {"topology": None}),
    ("wsrep_incoming_addresses\ta:3306\nwsrep_cluster_size\t1\nwsrep_cluster_status\tnon-Primary\n", {"some nodes": ["a"]}),
    ("[mysqld]\nwsrep_on=OFF\nwsrep_cluster_address=gcomm://a,b,c\n", {"topology": None}),
    ("[mysqld]\nwsrep-cluster-address = 'gcomm://a,b' # others\nwsrep_node_address=c\n", {"some nodes": ["a", "b"]}),
    (" PostgreSQL 13.14 (Debian 13.14-1) on x86_64-pc-linux-gnu, compiled by gcc\n", {"release": "postgresql-13"}),
    ("LOG:  starting PostgreSQL 13.4 on x86_64-pc-linux-gnu\nVersion: '10.5.9-MariaDB'  socket: ''\n", {"product": None}),
    ("member_name,member_type_desc\nA,CLUSTER_NODE\n,\nB,CLUSTER_NODE\n", {"all nodes": ["A", "B"]}),
    ("psql (16.2, server 12.4)\n", {"release": "postgresql-12"}),
    ("psql (PostgreSQL) 16.2\n", {"release": None}),
    (f"SQL*Plus: Release 21.0.0.0.0 - Production\nVersion 21.3.0.0.0\n\nConnected to:\n{ORACLE}", {"release": "oracle-database-11.2"}),
    (f"{ORACLE}With the Partitioning, Real Application Clusters, OLAP\n", {"topology": "real-application-clusters"}),
    ("NAME             TYPE    VALUE\n---------------- ------- -----\ncluster_database boolean TRUE\n", {"product": "oracle-database"}),
    ("VERSION_FULL\n------------\n21.4.0.0.0\n", {"release": "oracle-database-21c", "cumulative_update": 4}),
    ("35000001;Database Release Update : 19.21.0.0.231017 (35000001)\n", {"version": "19.21.0.0.0", "cumulative_update": 21}),
    ("35000002;ACFS RELEASE UPDATE 19.21.0.0.0\n35000001;Database Release Update : 19.21.0.0.231017\n", {"release": None}),
    ("[grid@a ~]$ olsnodes\na\nb\n", {"all nodes": ["a", "b"], "cluster.service": "oracle-clusterware"}),
    ("[grid@a ~]$ olsnodes -c\nsales\n", {"cluster.name": "sales", "some nodes": []}),
    (
        "Hosts clone_state roles\n---\nm online\na PROMOTED master1:master:worker:master\nb DEMOTED slave:slave:worker:slave\n",
        {"topology": "scale-out-system-replication", "all nodes": ["m", "a", "b"]},
    ),
]


def test_what_texts_say_and_what_they_do_not():
    """Servers stay apart, a client is no server, and a name that two products share proves nothing."""
    assert {text: wrong for text, expected in TEXTS if (wrong := differences(facts(text), expected))} == {}


def test_build_9200_counts_only_from_a_server_that_knows_later_windows():
    """Later releases of Windows give that build to older programs."""
    system = "Standard Edition (64-bit) on Windows NT 6.2 <X64> (Build 9200: )\n"
    versions = {"2008 R2 - 10.50.2500.0": False, "2012 - 11.0.3000.0": False, "2012 - 11.0.7001.0": True, "2014 - 12.0.5000.0": True}
    texts = {version: f"Microsoft SQL Server {version} (X64) {system}" for version in versions}

    assert {version: "windows-server-2012" in facts(text).values() for version, text in texts.items()} == versions
    assert "windows-server-2012" not in facts(system).values()


def test_a_node_that_is_known_by_address_and_by_name_counts_once():
    """Names replace addresses, which still give the number of nodes."""
    configured = "[galera]\nwsrep_cluster_address=gcomm://10.0.0.1,10.0.0.2,10.0.0.3\n"
    shown = "wsrep_incoming_addresses\t10.1.0.1:3306,10.1.0.2:3306,10.1.0.3:3306\n"
    machine = "Static hostname: a\nOperating System: Ubuntu 22.04.1 LTS\n"
    members = "node_name\tnode_incoming_address\na\tAUTO\nb\tAUTO\nc\tAUTO\n"

    assert facts(configured, shown)["all nodes"] == ["10.0.0.1", "10.0.0.2", "10.0.0.3"]
    assert facts(configured, shown, machine)["all nodes"] == ["a", "(node 2)", "(node 3)"]
    assert facts(configured, machine, members)["all nodes"] == ["a", "b", "c"]
    assert "all nodes" not in facts(configured, shown.replace(",10.1.0.3:3306", ""))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("10.50.1600.1\tRTM\n", "Support for SQL Server 2008 R2 (without a service pack) ended on 10 July 2012."),
        ("HDB version info:\n  version: 2.00.030.00.1522210459\n", "SAP HANA 2.0 SPS 03 ended."),
    ],
)
def test_end_of_support_is_reported_for_the_right_level_and_only_with_a_known_date(command, tmp_path, text: str, said: str):
    """End of support without a service pack is not that of the release, and a source's date is not an end date."""
    (tmp_path / "version.txt").write_text(text)

    assert said in " ".join(command("check", str(tmp_path / "version.txt"), "--as-of", "2026-12-26", "--full").stdout.split())
