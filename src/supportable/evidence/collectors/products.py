"""What the collector gathers on Linux about databases, and about cluster products that are not based on Pacemaker.

Each `CollectorItem` (see `items.py`) gives its purpose, the properties of the system that are read from it, and the ways to collect it.
`commands_for("pveversion.txt")` stands for the commands whose output is saved under that name. A `ProgramLocation` finds a program that is
not on PATH.

Items with `login` run only on request, as the current user, with the client's own configuration files and the variables in `CREDENTIALS`.
"""

from __future__ import annotations

from supportable.evidence.collectors.items import FILE, Copy, Home, Item, Settings, copies, files_of, outputs
from supportable.evidence.collectors.settings import galera_settings, patroni_settings, server_options

CREDENTIALS = {
    "mariadb": ("MYSQL_", "MARIADB_"),
    "mysql": ("MYSQL_", "MARIADB_"),
    "psql": ("PG", "KRB5"),
    "sqlcmd": ("SQLCMDUSER", "SQLCMDPASSWORD", "KRB5"),
    "sqlplus": ("ORACLE_", "TNS_ADMIN", "LD_LIBRARY_PATH"),
    "patronictl": ("PATRONI_",),
}
"""Prefixes of the environment variables that each client receives. No other command sees them."""

_RELEASE = ("workload.product", "workload.release")

_PROXMOX = (
    Item("the Proxmox VE release", ("nodes.hypervisor",), outputs("pveversion.txt"), by_hand=("proxmox-ve",)),
    Item(
        # It ends by running `corosync-quorumtool`, whose exit code 2 means "no quorum".
        "the Proxmox VE cluster: name, transport, votes",
        ("cluster.name", "cluster.transport", "cluster.expected_votes", "cluster.have_quorum"),
        outputs("pvecm_status.txt", answers=(0, 1, 2)),
        cluster=True,
        needs="commands/pveversion.txt",
        by_hand=("proxmox-ve",),
    ),
)

PATRONI = Settings(files_of("patroni_yml"), patroni_settings)
_PATRONI = (
    Item(
        "Patroni cluster name, member name, directories, watchdog mode and Citus; no other settings",
        ("cluster.service", "cluster.name"),
        (PATRONI,),
        cluster=True,
    ),
    Item(
        "the Patroni version",
        ("cluster.version",),
        outputs("patronictl_version.txt"),
        needs=PATRONI.name,
        by_hand=("patroni",),
    ),
    Item(
        "Patroni members, from the configuration store",
        ("cluster.service", "cluster.name", "workload.product"),
        outputs("patronictl_list.txt"),
        cluster=True,
        needs=PATRONI.name,
        by_hand=("patroni",),
    ),
    Item(
        "the PostgreSQL release that Patroni starts",
        _RELEASE,
        outputs("postgres_version.txt", home=Home("{}", FILE, r"""^ +bin_dir: ["']?(/[^"']+)""")),
        needs=PATRONI.name,
    ),
    Item(
        "the release of the running PostgreSQL server",
        _RELEASE,
        outputs("psql_version.txt"),
        login=True,
        by_hand=("patroni", "postgresql"),
    ),
)

GALERA = Settings(files_of("galera"), galera_settings, keep_further=server_options)
_GALERA = (
    Item(
        "Galera cluster name, members and the options that a rule limits; no other settings",
        ("workload.topology", "cluster.name"),
        (GALERA,),
        cluster=True,
    ),
    Item(
        "the MariaDB release",
        _RELEASE,
        outputs("mariadbd_version.txt"),
        needs=GALERA.name,
    ),
    Item(
        "this machine's addresses, to identify it among the Galera members",
        (),
        outputs("hostname_addresses.txt"),
        needs=GALERA.name,
    ),
    Item(
        "the release of the running MariaDB server and the current Galera members",
        (*_RELEASE, "workload.topology"),
        outputs("wsrep_status.txt"),
        needs=GALERA.name,
        login=True,
        by_hand=("galera",),
    ),
)

_GRID = Home("{}/bin", "/etc/oracle/olr.loc", r"^crs_home=(/\S+)")
# A RAC node may have no entry in `oratab`. The central inventory also lists the Grid home and removed homes.
_INVENTORY = Home("{}", "/etc/oraInst.loc", r"^inventory_loc=(/\S+)")
_INSTALLED = Home(
    "{}/OPatch", "ContentsXML/inventory.xml", r'<HOME [^<>]*\bLOC="(/[^"<>]+)"[^<>]*', inside=_INVENTORY, unless=' CRS="true"| REMOVED='
)
# A line of `oratab` is `SID:/path/of/home:Y`.
_DATABASES = Home("{}/OPatch", "/etc/oratab", r"^[A-Za-z][A-Za-z0-9_$#]*:(/[^:]+):", otherwise=_INSTALLED)
_ORACLE = (
    Item(
        "the Oracle Clusterware version",
        ("cluster.service", "cluster.version"),
        outputs("crsctl_activeversion.txt", home=_GRID),
        cluster=True,
        by_hand=("oracle-rac",),
    ),
    Item("the Oracle Clusterware nodes", (), outputs("olsnodes.txt", home=_GRID), by_hand=("oracle-rac",)),
    Item(
        "the Oracle Clusterware resources, which show a RAC database",
        ("workload.product", "workload.topology"),
        outputs("crsctl_resources.txt", home=_GRID),
        needs="commands/crsctl_activeversion.txt",
        by_hand=("oracle-rac",),
    ),
    Item(
        "the release update of each Oracle home; opatch writes its own log there",
        (*_RELEASE, "workload.version"),
        outputs("opatch_lspatches.txt", home=_DATABASES),
        limit_s=60,
    ),
    Item(
        "release and edition of the Oracle database in ORACLE_SID",
        (*_RELEASE, "workload.edition", "workload.version"),
        outputs("sqlplus_version.txt"),
        expected_with="commands/opatch_lspatches.txt",
        login=True,
        by_hand=("oracle-rac",),
    ),
    Item(
        "whether that database is a RAC database",
        ("workload.topology",),
        outputs("sqlplus_cluster_database.txt"),
        needs="commands/sqlplus_version.txt",
        login=True,
        by_hand=("oracle-rac",),
    ),
)

_HANA = (
    Item(
        "release and support package stack of SAP HANA",
        (*_RELEASE, "workload.service_pack"),
        outputs("HDB_version.txt", home=Home("/usr/sap/*/HDB[0-9][0-9]")),
        by_hand=("sap-hana",),
    ),
    Item("the number of installed SAP HANA systems", ("nodes.hana_systems",), (Copy("/usr/sap/sapservices"),), by_hand=("sap-hana",)),
    Item(
        "SAP HANA system replication status in the cluster",
        (*_RELEASE, "workload.service_pack"),
        outputs("SAPHanaSR-showAttr.txt"),
        by_hand=("sap-hana",),
    ),
)

_DATABASE_FOLDERS = (
    Home("/var/opt/mssql/data"),
    Home("{}", "/var/opt/mssql/mssql.conf", "^defaultdatadir *= *(/.+)"),
    Home("{}", "/var/opt/mssql/mssql.conf", "^defaultlogdir *= *(/.+)"),
)
_SQL_SERVER = (
    Item(
        "the file system of each database file in the default folders of SQL Server; no names",
        ("workload.file_system",),
        outputs("database_file_systems.txt", paths=_DATABASE_FOLDERS),
        may_be_empty=True,
    ),
    Item(
        "release, update and edition of SQL Server",
        (*_RELEASE, "workload.cumulative_update", "workload.edition"),
        outputs("sqlcmd_version.txt"),
        expected_with="commands/database_file_systems.txt",
        login=True,
        by_hand=("sql-server",),
    ),
    Item(
        "SQL Server availability groups and their replicas",
        (
            "workload.topology",
            "workload.replicas",
            "workload.synchronous_replicas",
            "workload.distributed_availability_group",
            "workload.contained_availability_group",
        ),
        outputs("sqlcmd_replicas.txt"),
        needs="commands/sqlcmd_version.txt",
        login=True,
        by_hand=("sql-server",),
    ),
)

_EXPRESSCLUSTER = (
    Item(
        "EXPRESSCLUSTER status",
        ("cluster.service", "cluster.name"),
        outputs("clpstat.txt"),
        cluster=True,
        by_hand=("expresscluster",),
    ),
    Item("EXPRESSCLUSTER configuration", ("cluster.service", "cluster.name"), copies("expresscluster_clp_conf"), cluster=True),
)

PRODUCTS: tuple[Item, ...] = (*_PROXMOX, *_PATRONI, *_GALERA, *_ORACLE, *_HANA, *_SQL_SERVER, *_EXPRESSCLUSTER)
