"""What the collector gathers on Linux about databases, and about cluster products that are not based on Pacemaker.

Each `CollectorItem` (see `items.py`) gives its purpose, the properties of the system that are read from it, and the ways to collect it.
`commands_for("pveversion.txt")` stands for the commands whose output is saved under that name. A `ProgramLocation` finds a program that is
not on PATH.

Items with `login` run only on request, as the current user, with the client's own configuration files and the variables in `CREDENTIALS`.
"""

from supportable.evidence.collectors.items import FILE, CollectorItem, Copy, CopySettings, ProgramLocation, commands_for, copies, files_of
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
    CollectorItem("the Proxmox VE release", ("nodes.hypervisor",), commands_for("pveversion.txt"), manual_scripts=("proxmox-ve",)),
    CollectorItem(
        # It ends by running `corosync-quorumtool`, whose exit code 2 means "no quorum".
        "the Proxmox VE cluster: name, transport, votes",
        ("cluster.name", "cluster.transport", "cluster.expected_votes", "cluster.have_quorum"),
        commands_for("pvecm_status.txt", answers=(0, 1, 2)),
        cluster=True,
        needs="commands/pveversion.txt",
        manual_scripts=("proxmox-ve",),
    ),
)

PATRONI = CopySettings(files_of("patroni_yml"), patroni_settings)
_PATRONI = (
    CollectorItem(
        "Patroni cluster name, member name, directories, watchdog mode and Citus; no other settings",
        ("cluster.service", "cluster.name"),
        (PATRONI,),
        cluster=True,
    ),
    CollectorItem(
        "the Patroni version",
        ("cluster.version",),
        commands_for("patronictl_version.txt"),
        needs=PATRONI.name,
        manual_scripts=("patroni",),
    ),
    CollectorItem(
        "Patroni members, from the configuration store",
        ("cluster.service", "cluster.name", "workload.product"),
        commands_for("patronictl_list.txt"),
        cluster=True,
        needs=PATRONI.name,
        manual_scripts=("patroni",),
    ),
    CollectorItem(
        "the PostgreSQL release that Patroni starts",
        _RELEASE,
        commands_for("postgres_version.txt", home=ProgramLocation("{}", FILE, r"""^ +bin_dir: ["']?(/[^"']+)""")),
        needs=PATRONI.name,
    ),
    CollectorItem(
        "the release of the running PostgreSQL server",
        _RELEASE,
        commands_for("psql_version.txt"),
        login=True,
        manual_scripts=("patroni", "postgresql"),
    ),
)

GALERA = CopySettings(files_of("galera"), galera_settings, keep_further=server_options)
_GALERA = (
    CollectorItem(
        "Galera cluster name, members and the options that a rule limits; no other settings",
        ("workload.topology", "cluster.name"),
        (GALERA,),
        cluster=True,
    ),
    CollectorItem(
        "the MariaDB release",
        _RELEASE,
        commands_for("mariadbd_version.txt"),
        needs=GALERA.name,
    ),
    CollectorItem(
        "this machine's addresses, to identify it among the Galera members",
        (),
        commands_for("hostname_addresses.txt"),
        needs=GALERA.name,
    ),
    CollectorItem(
        "the release of the running MariaDB server and the current Galera members",
        (*_RELEASE, "workload.topology"),
        commands_for("wsrep_status.txt"),
        needs=GALERA.name,
        login=True,
        manual_scripts=("galera",),
    ),
)

_GRID = ProgramLocation("{}/bin", "/etc/oracle/olr.loc", r"^crs_home=(/\S+)")
# A RAC node may have no entry in `oratab`. The central inventory also lists the Grid home and removed homes.
_INVENTORY = ProgramLocation("{}", "/etc/oraInst.loc", r"^inventory_loc=(/\S+)")
_INSTALLED = ProgramLocation(
    "{}/OPatch", "ContentsXML/inventory.xml", r'<HOME [^<>]*\bLOC="(/[^"<>]+)"[^<>]*', inside=_INVENTORY, unless=' CRS="true"| REMOVED='
)
# A line of `oratab` is `SID:/path/of/home:Y`.
_DATABASES = ProgramLocation("{}/OPatch", "/etc/oratab", r"^[A-Za-z][A-Za-z0-9_$#]*:(/[^:]+):", otherwise=_INSTALLED)
_ORACLE = (
    CollectorItem(
        "the Oracle Clusterware version",
        ("cluster.service", "cluster.version"),
        commands_for("crsctl_activeversion.txt", home=_GRID),
        cluster=True,
        manual_scripts=("oracle-rac",),
    ),
    CollectorItem("the Oracle Clusterware nodes", (), commands_for("olsnodes.txt", home=_GRID), manual_scripts=("oracle-rac",)),
    CollectorItem(
        "the Oracle Clusterware resources, which show a RAC database",
        ("workload.product", "workload.topology"),
        commands_for("crsctl_resources.txt", home=_GRID),
        needs="commands/crsctl_activeversion.txt",
        manual_scripts=("oracle-rac",),
    ),
    CollectorItem(
        "the release update of each Oracle home; opatch writes its own log there",
        (*_RELEASE, "workload.version"),
        commands_for("opatch_lspatches.txt", home=_DATABASES),
        limit_s=60,
    ),
    CollectorItem(
        "release and edition of the Oracle database in ORACLE_SID",
        (*_RELEASE, "workload.edition", "workload.version"),
        commands_for("sqlplus_version.txt"),
        expected_with="commands/opatch_lspatches.txt",
        login=True,
        manual_scripts=("oracle-rac",),
    ),
    CollectorItem(
        "whether that database is a RAC database",
        ("workload.topology",),
        commands_for("sqlplus_cluster_database.txt"),
        needs="commands/sqlplus_version.txt",
        login=True,
        manual_scripts=("oracle-rac",),
    ),
)

_HANA = (
    CollectorItem(
        "release and support package stack of SAP HANA",
        (*_RELEASE, "workload.service_pack"),
        commands_for("HDB_version.txt", home=ProgramLocation("/usr/sap/*/HDB[0-9][0-9]")),
        manual_scripts=("sap-hana",),
    ),
    CollectorItem(
        "the number of installed SAP HANA systems", ("nodes.hana_systems",), (Copy("/usr/sap/sapservices"),), manual_scripts=("sap-hana",)
    ),
    CollectorItem(
        "SAP HANA system replication status in the cluster",
        (*_RELEASE, "workload.service_pack"),
        commands_for("SAPHanaSR-showAttr.txt"),
        manual_scripts=("sap-hana",),
    ),
)

_DATABASE_FOLDERS = (
    ProgramLocation("/var/opt/mssql/data"),
    ProgramLocation("{}", "/var/opt/mssql/mssql.conf", "^defaultdatadir *= *(/.+)"),
    ProgramLocation("{}", "/var/opt/mssql/mssql.conf", "^defaultlogdir *= *(/.+)"),
)
_SQL_SERVER = (
    CollectorItem(
        "the file system of each database file in the default folders of SQL Server; no names",
        ("workload.file_system",),
        commands_for("database_file_systems.txt", paths=_DATABASE_FOLDERS),
        may_be_empty=True,
    ),
    CollectorItem(
        "release, update and edition of SQL Server",
        (*_RELEASE, "workload.cumulative_update", "workload.edition"),
        commands_for("sqlcmd_version.txt"),
        expected_with="commands/database_file_systems.txt",
        login=True,
        manual_scripts=("sql-server",),
    ),
    CollectorItem(
        "SQL Server availability groups and their replicas",
        (
            "workload.topology",
            "workload.replicas",
            "workload.synchronous_replicas",
            "workload.distributed_availability_group",
            "workload.contained_availability_group",
        ),
        commands_for("sqlcmd_replicas.txt"),
        needs="commands/sqlcmd_version.txt",
        login=True,
        manual_scripts=("sql-server",),
    ),
)

_EXPRESSCLUSTER = (
    CollectorItem(
        "EXPRESSCLUSTER status",
        ("cluster.service", "cluster.name"),
        commands_for("clpstat.txt"),
        cluster=True,
        manual_scripts=("expresscluster",),
    ),
    CollectorItem("EXPRESSCLUSTER configuration", ("cluster.service", "cluster.name"), copies("expresscluster_clp_conf"), cluster=True),
)

PRODUCTS: tuple[CollectorItem, ...] = (*_PROXMOX, *_PATRONI, *_GALERA, *_ORACLE, *_HANA, *_SQL_SERVER, *_EXPRESSCLUSTER)
