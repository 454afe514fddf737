"""The application is detected from resource agents, resource types and packages, but only if they identify it."""

import pytest

from supportable.evidence.concluding.hints import resolve_hints
from supportable.evidence.read import read_files
from supportable.evidence.readers.naming.signs import read_signs
from supportable.evidence.records import EvidenceRecords
from supportable.facts.assembly import assemble
from supportable.facts.fact import Source, Unknown

PRODUCT, TOPOLOGY, RELEASE = "workload.product", "workload.topology", "workload.release"
SQL = "mssql-server-15.0.4375.4-1.x86_64\nmssql-server-ha-15.0.4375.4-1.x86_64\n"
POSTGRESQL = "postgresql-15\t15.6-0+deb12u1\npacemaker\t2.1.5-1\n"
CLIENTS = "postgresql-client-15\t15.6-0\nlibpq5\t15.6-0\nmariadb-client\t1:10.11.6-0\npostgresql-15-repack\t1.4.8-1\npacemaker\t2.1.5-1\n"
DISPUTED = "disputed"


def configuration(*agents: str) -> str:
    resources = "".join(f"primitive r{number} {agent}\n" for number, agent in enumerate(agents))
    return f"node 1: a\nnode 2: b\n{resources}property cib-bootstrap-options: \\\n\tstonith-enabled=true\n"


def application(deployment) -> tuple[object, ...]:
    facts = [deployment.fact(field) for field in (PRODUCT, TOPOLOGY, RELEASE)]
    return tuple((DISPUTED if fact.disputed else None) if isinstance(fact, Unknown) else fact.value for fact in facts)


CASES = {
    "agent and package": ([configuration("ocf:mssql:ag"), SQL], ("sql-server", "availability-group", "sql-server-2019")),
    "a server's package alone": ([POSTGRESQL], ("postgresql", None, "postgresql-15")),
    "clients and libraries": ([CLIENTS], (None, None, None)),
    "an agent outranks a package": ([configuration("ocf:mssql:fci"), POSTGRESQL], ("sql-server", "failover-cluster-instance", None)),
    "two applications run": ([configuration("ocf:mssql:ag", "pgsql"), POSTGRESQL], (DISPUTED, None, None)),
    "two are installed": ([SQL, POSTGRESQL], (DISPUTED, None, None)),
    "the user chooses one of two": (
        [configuration("ocf:mssql:ag", "pgsql"), POSTGRESQL, "workload: {product: postgresql}\n"],
        ("postgresql", None, "postgresql-15"),
    ),
    "a stated release outranks a package": ([SQL, "workload: {release: sql-server-2022}\n"], ("sql-server", None, "sql-server-2022")),
    "an agent of two products": ([configuration("galera")], (None, "galera-cluster", None)),
    "its package decides": (
        [configuration("galera"), "mariadb-server\t1:10.11.6-0\npacemaker\t2.1.5-1\n"],
        ("mariadb", "galera-cluster", "mariadb-10.11"),
    ),
    "the agents of another product": ([configuration("SAPInstance"), "SAPHanaSR-0.162.3-1.noarch\n"], (None, None, None)),
    "a web server": ([configuration("stonith:fence_xvm", "IPaddr2", "apache")], ("other", None, None)),
    "an address alone": ([configuration("IPaddr2")], (None, None, None)),
    "an agent that is in no table": ([configuration("apache", "systemd:erp")], (None, None, None)),
    "a list that is cut": (["node 1: a\nprimitive web apache\n"], (None, None, None)),
    "a database beside the cluster": ([configuration("apache"), POSTGRESQL], (None, None, None)),
    "a database beside a cluster without resources": ([configuration(), POSTGRESQL], (None, None, None)),
    "the same in a CIB": (["<cib><configuration><resources/></configuration></cib>", POSTGRESQL], (None, None, None)),
    "the same in pcs": (
        ["Pacemaker Nodes:\n a\nResources:\nStonith Devices:\nFencing Levels:\n", POSTGRESQL],
        (None, None, None),
    ),
    "a second SAP HANA database": (
        [configuration("ocf:suse:SAPHana", 'SAPInstance params MONITOR_SERVICES="hdbindexserver|hdbnameserver"')],
        ("sap-hana", "scale-up-system-replication", None),
    ),
    "a web server and its database": ([configuration("apache", "pgsql")], ("postgresql", None, None)),
}


@pytest.mark.parametrize(("texts", "expected"), CASES.values(), ids=CASES)
def test_the_application_is_detected_from_all_files_together(texts, expected):
    """The order of the files makes no difference."""
    files = [(f"{number}.txt", text.encode()) for number, text in enumerate(texts)]

    assert application(read_files(files).deployment) == application(read_files(files[::-1]).deployment) == expected


def test_the_agent_is_detected_in_every_resource_format():
    """This covers configuration and status output, as text and as XML."""
    texts = [
        '<cib><configuration><resources><template id="t" class="ocf" provider="mssql" type="ag"/>'
        '<primitive id="a" template="t"/></resources></configuration></cib>',
        '<crm_mon><summary/><resources><resource id="a" resource_agent="ocf::mssql:ag"/></resources></crm_mon>',
        "Pacemaker Nodes:\n a\nResources:\n Resource: a (class=ocf provider=mssql type=ag)\n",
        "Online: [ a b ]\n ag1\t(ocf::mssql:ag):\tMaster a\n",
    ]

    assert {application(read_files({"a": text.encode()}).deployment) for text in texts} == {("sql-server", "availability-group", None)}


def test_a_file_server_is_the_application_only_if_no_other_runs():
    """SQL Server uses a file server resource for FILESTREAM."""

    def of(*types: str) -> tuple[object, ...]:
        return application(
            assemble("a", resolve_hints(EvidenceRecords(read_signs("resource_type", [(name, Source("a")) for name in types]))))
        )

    assert of("File Server", "sql server") == ("sql-server", "failover-cluster-instance", None)
    assert of("File Server", "IP Address") == ("file-server", "file-server-for-general-use", None)
