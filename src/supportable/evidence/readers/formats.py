"""The table of all readers, in the order in which they are tried, with what must be known of each without importing it.

Take the entry for `pacemaker.pcs_status`, which is the module of the reader:

- Its keywords, such as `Cluster name: `. The module is imported only for a file that has one of them in its start or name.
- `commands` and `files`: what the collectors save (`pcs status`, as `pcs_status.txt`), and what a user is asked to provide.
- `programs`: in a pasted terminal, `# pcs ...` is a prompt, and not a comment.
- `openings`: the lines at which this output begins, in a pasted text without prompts.

The tables after `FORMATS` also help to cut a pasted text into the outputs of single commands.
Collectors run the commands as root, so each that has a file name must be read-only.
"""

import re

from supportable.evidence.readers.reader import Command, Format, Opening

ANY_FILE: tuple[str, ...] = ("",)
"""The keywords of a reader that is offered every file."""

# Fragments of the property names by which `powershell_kinds` identifies objects.
_PROPERTIES = (
    "AdminDisplayVersion", "DatabaseAvailabilityGroup", "DatacenterActivationMode", "Witness", "Servers", "CopyQueue",
    "ContentIndexState", "ActiveDatabaseCopy", "FileVersion", "Build", "Manufacturer", "SecurityServicesRunning", "ForestMode", "OsName",
    "WindowsProductName", "CsDomainRole", "OSArchitecture", "OperatingSystemSKU", "ServicePackMajorVersion", "SMBIOSAssetTag",
    "HAEnabled", "HAFailoverLevel", "HAAdmission", "Drs", "EVCMode", "VsanEnabled", "ConnectionState", "CpuTotalMhz", "Quorum",
    "ClusterFunctionalLevel", "AdministrativeAccessPoint", "S2DEnabled", "SharedVolume", "Subnet", "ClusterLogLevel", "ClusSvc", "Weight",
    "DrainStatus", "NodeHighestVersion", "AutoFailbackType", "IsCoreGroup", "ResourceType", "OwnerGroup", "CacheM", "IsPrimordial",
    "CanPool", "CannotPoolReason", "IsClustered", "PatchLevel", "AvailabilityMode", "Replica", "ExchangeInformation", "PSChildName",
    "DisplayName", "InstallState", "PathName", "StartMode", "StartType", "Started", "ProcessId", "DelayedAutoStart", "InitialSize",
    "AddressMask", "AutoMetric", "IdentifyingNumber", "ProviderName",
)  # fmt: skip

# As `dpkg-query --list`, without the descriptions.
_DEBIAN_PACKAGES = r"dpkg-query --show '--showformat=${db:Status-Abbrev} ${Package} ${Version} ${Architecture}\n'"
_SQLPLUS = "sqlplus -S -L / as sysdba"
# Instances use a self-signed certificate by default, so it is trusted (-C), for localhost only.
_SQLCMD = "sqlcmd -S localhost -C -b -Q"
# SQL Server 2017 has no column `is_contained`, so the name then refers to the outer one.
_REPLICAS = (
    "SELECT a.* FROM (SELECT 0 AS is_contained) d CROSS APPLY (SELECT g.name, g.basic_features, g.is_distributed, is_contained,"
    " g.cluster_type_desc, r.replica_server_name, r.availability_mode_desc"
    " FROM sys.availability_groups g JOIN sys.availability_replicas r ON r.group_id = g.group_id) a"
)
_WSREP = (
    "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'version_comment', 'wsrep_on', 'wsrep_cluster_name');"
    " SHOW GLOBAL STATUS LIKE 'wsrep%'"
)
_RELEASE_LINES = tuple(
    f"{name} release "
    for name in (
        "Red Hat Enterprise Linux", "Red Hat Enterprise Linux Server", "Oracle Linux Server", "Rocky Linux", "AlmaLinux",
        "CentOS", "CentOS Linux", "CentOS Stream",
    )
)  # fmt: skip

FORMATS = (
    # A deployment file may have `components` too.
    Format("gathered.sbom", ('"bomFormat"', '"spdxVersion"', '"SPDXID"', '"pkg:')),
    Format("written.deployment_file", ANY_FILE),
    Format("gathered.collected_manifest", ("supportable/collected/",)),
    Format("windows.validation_report", ("Validation Report", "<html", "<HTML", "<Report", "MIME-Version")),
    Format("powershell.clixml", ("Objs",)),
    Format("exchange.exchange_setup_log", ("Starting Microsoft Exchange Server", "Setup version: ")),
    Format(
        "pacemaker.pacemaker_cib",
        ("cib", "<crm_config"),
        commands=(Command("cibadmin --query", "cib.xml"),),
        files=("/var/lib/pacemaker/cib/cib.xml",),
        programs=("cibadmin",),
        openings=(Opening("cib", ("<cib ",)),),
        shows_all=True,
    ),
    Format(
        "pacemaker.crm_mon",
        ("crm_mon", "pacemaker-result"),
        commands=(Command("crm_mon --output-as=xml -1", "crm_mon.xml"), Command("crm_mon --as-xml", "crm_mon.xml")),
        programs=("crm_mon",),
    ),
    Format(
        "pacemaker.corosync_conf",
        ("totem", "nodelist", "provider: corosync"),
        files=("/etc/corosync/corosync.conf",),
        openings=(Opening("corosync.conf", ("totem {", "nodelist {", "quorum {"), once=True),),
        shows_all=True,
    ),
    Format(
        "pacemaker.pcs_status",
        ("PCSD Status:", "Daemon Status:", "Cluster name: "),
        commands=(Command("pcs status", "pcs_status.txt"),),
        programs=("pcs",),
        openings=(Opening("status", ("Cluster name: ", "Cluster Summary:", "Stack: ", "Current DC: "), once=True),),
    ),
    Format(
        "pacemaker.pcs_config",
        ("Pacemaker Nodes:", "Corosync Nodes:", "Cluster Properties:"),
        commands=(Command("pcs config", "pcs_config.txt"),),
        openings=(Opening("pcs config", ("Cluster Name: ", "Corosync Nodes:", "Pacemaker Nodes:", "Cluster Properties:"), once=True),),
    ),
    Format(
        "pacemaker.pcs_stonith",
        ("class=stonith", "(stonith:", "NO stonith"),
        commands=(Command("pcs stonith config"),),
        openings=(Opening("devices", ("Resource: ",), only_after="status"),),
    ),
    Format("pacemaker.stonith_admin", ("stonith_admin",), commands=(Command("stonith_admin --list NODE"),), programs=("stonith_admin",)),
    Format(
        "pacemaker.crm_configure",
        ("property ", "primitive "),
        commands=(Command("crm configure show"),),
        programs=("crm",),
        openings=(Opening("crm configure", ("primitive ", "property cib-bootstrap-options", "property $id=")),),
        shows_all=True,
    ),
    Format(
        "pacemaker.crm_report",
        ("#####Cluster ", "##### System info", "##### Installed cluster", "Kernel release: ", "Current DC: ", "Online: [ "),
        commands=(Command("crm_mon -1"),),
        openings=(Opening("sysinfo", ("#####Cluster info",)),),
    ),
    Format(
        "pacemaker.corosync_quorumtool",
        ("uorum information", "Quorum provider", "Nodeid "),
        commands=(Command("corosync-quorumtool -s", "corosync-quorumtool.txt"), Command("pvecm status", "pvecm_status.txt")),
        programs=("corosync-quorumtool", "pvecm"),
        openings=(
            Opening("quorum", ("Quorum information",), section_of=("pvecm",)),
            Opening("members", ("Membership information",), section_of=("pvecm", "quorum")),
            Opening("pvecm", ("Cluster information",)),
        ),
    ),
    Format(
        "pacemaker.corosync_qdevice",
        ("Qdevice information", "Qdevice-net information", "QNetd host:"),
        commands=(Command("corosync-qdevice-tool -s -v"),),
        programs=("corosync-qdevice-tool", "corosync-qnetd-tool"),
        openings=(Opening("quorum device", ("Qdevice information",)),),
    ),
    Format(
        "pacemaker.pcs_quorum_config",
        ("Device:", "Options:", "auto_tie_breaker", "last_man_standing", "wait_for_all"),
        commands=(Command("pcs quorum config"),),
        shows_all=True,
    ),
    Format(
        "pacemaker.corosync_cfgtool",
        ("Local node ID ", "LINK ID 0", "RING ID 0"),
        commands=(Command("corosync-cfgtool -s", "corosync-cfgtool.txt"),),
        programs=("corosync-cfgtool",),
        openings=(Opening("links", ("Printing ring status", "Printing link status", "Local node ID ")),),
    ),
    Format(
        "pacemaker.corosync_cmapctl",
        (" (u32) = ", " (str) = ", " (u64) = "),
        commands=(Command("corosync-cmapctl", "corosync-cmapctl.txt"),),
        programs=("corosync-cmapctl", "corosync-objctl"),
    ),
    Format("other_clusters.veritas_main_cf", ("include", "cluster", "SystemList"), files=("/etc/VRTSvcs/conf/config/main.cf",)),
    Format(
        "other_clusters.veritas_hastatus",
        ("Frozen",),
        commands=(Command("hastatus -sum", "hastatus.txt"),),
        programs=("hastatus",),
        openings=(Opening("hastatus", ("-- SYSTEM STATE",)),),
    ),
    Format(
        "other_clusters.lifekeeper_lcdstatus",
        ("TAG", "machine="),
        commands=(Command("lcdstatus -e", "lcdstatus.txt"),),
        programs=("lcdstatus",),
        openings=(Opening("lcdstatus", ("Resource Hierarchy Information",)),),
    ),
    Format(
        "other_clusters.serviceguard_cmviewcl",
        ("node:", "CLUSTER", "AUTO_RUN"),
        commands=(Command("cmviewcl -v -f line", "cmviewcl.txt"),),
        programs=("cmviewcl",),
        openings=(Opening("cmviewcl", ("CLUSTER    ",)),),
    ),
    Format("other_clusters.expresscluster_clp_conf", ("root",), files=("/opt/nec/clusterpro/etc/clp.conf",)),
    Format(
        "other_clusters.clpstat",
        ("<server>",),
        commands=(Command("clpstat --long", "clpstat.txt"),),
        programs=("clpstat",),
        openings=(Opening("clpstat", ("========================  CLUSTER STATUS",), once=True),),
    ),
    Format("other_clusters.cman_cluster_conf", ("<clusternode",), files=("/etc/cluster/cluster.conf",)),
    Format("pacemaker.sysconfig_sbd", ("SBD_",), files=("/etc/sysconfig/sbd", "/etc/default/sbd")),
    Format(
        "databases.patronictl",
        ("Member", "patroni"),
        commands=(Command("patronictl version", "patronictl_version.txt"), Command("patronictl -c FILE list", "patronictl_list.txt")),
        programs=("patronictl", "patroni"),
        openings=(Opening("patronictl", ("+ Cluster: ",)),),
    ),
    Format(
        "databases.patroni_yml",
        ("scope:", "restapi:"),
        files=("/etc/patroni/patroni.yml", "/etc/patroni/*.yml", "/etc/patroni/*.yaml", "/etc/patroni.yml", "/etc/patroni.yaml"),
    ),
    Format(
        "platforms.pveversion",
        ("pve-manager", "proxmox-ve"),
        commands=(Command("pveversion -v", "pveversion.txt"),),
        programs=("pveversion",),
        openings=(Opening("pveversion", ("proxmox-ve: ", "pve-manager/"), once=True),),
    ),
    Format("platforms.supportconfig_virtualization", ("Identity: ",)),
    Format(
        "linux.suse_products",
        ("SLES.prod", "SLES_SAP", ">SLES<", '"SLES"', "(SLES/"),
        commands=(Command("SUSEConnect --status"),),
        files=("/etc/products.d/baseproduct",),
    ),
    Format(
        "linux.os_release",
        ("ID=", "PRETTY_NAME="),
        files=("/etc/os-release",),
        openings=(Opening("os-release", ('NAME="', 'PRETTY_NAME="'), once=True),),
    ),
    Format(
        "linux.lsb_release",
        ("Distributor ID:",),
        programs=("lsb_release",),
        openings=(Opening("lsb_release", ("Distributor ID:",)),),
    ),
    Format(
        "linux.hostnamectl",
        ("Static hostname:", "Icon name:", "CPE OS Name:", "Boot ID:"),
        commands=(Command("hostnamectl"),),
        programs=("hostnamectl",),
        openings=(Opening("hostnamectl", ("Static hostname: ",), once=True),),
    ),
    Format(
        "platforms.dmidecode",
        ("DMI type ", "System Information"),
        commands=(Command("dmidecode"),),
        programs=("dmidecode",),
        openings=(Opening("dmidecode", ("# dmidecode 2.", "# dmidecode 3."), once=True),),
    ),
    Format(
        "windows.validation_result",
        ("Test Result:",),
        commands=(Command("Test-Cluster", on_windows=True),),
        openings=(Opening("validation", ("WARNING: ",)),),
    ),
    Format("databases.sql_server_setup", ("Overall summary:",), openings=(Opening("setup summary", ("Overall summary:",)),)),
    Format(
        "databases.sp_blitz",
        ("Patch Level: ", "FindingsGroup", "sp_Blitz", "**Priority ", "rentozar.com", "rentOzar.com", "third party module"),
        openings=(Opening("sp_Blitz", ("**Priority ",)),),
    ),
    Format(
        "windows.driverquery",
        ("Module Name", "============ =", "Kernel", "File System", "KERNEL", "kernel "),
        commands=(Command("driverquery", on_windows=True),),
    ),
    Format("windows.mpclaim", ("MPIO ", "Controlling DSM"), commands=(Command("mpclaim -s -d", on_windows=True),)),
    Format(
        "windows.systeminfo",
        ("OS Name:", " Windows "),
        commands=(Command("systeminfo", on_windows=True),),
        openings=(Opening("systeminfo", ("Host Name:  ",), once=True),),
    ),
    Format("powershell.program_tables", ("Name ", "Name=", "Name,", "Name\r", "Name\n", "-" * 20)),
    Format(
        "linux.package_list",
        (
            ".x86_64", ".noarch", ".aarch64", ".ppc64le", ".s390x", ".i686", "ii  ", "DISTRIBUTION", "  SUSE Linux Enterprise ",
            '{"name":', " is not installed", "bash\t", "pacemaker\t", "corosync\t", "patroni\t", "-server\t", "pve-manager\t",
            "postgresql-", "/now ", ",now ", "Listing...", "| x86_64", "| noarch", " | package ",
        ),
        commands=(Command(_DEBIAN_PACKAGES, "dpkg-query.txt"), Command("rpm -qa", "rpm-qa.txt")),
        programs=("dpkg", "rpm", "apt list", "dnf list", "yum list", "zypper se", "zypper search"),
    ),
    Format("gathered.ansible_facts", ("ansible_", "all_ipv", "os_family", "distribution_")),
    Format("gathered.puppet_facts", ("facterversion", "aio_agent_version", "is_virtual")),
    Format("gathered.trento_discovery", ("discovery_type", '"payload"')),
    Format("platforms.saptune_status", ("saptune",), commands=(Command("saptune --format json status"),)),
    Format("powershell.failover_cluster_json", _PROPERTIES),
    Format("powershell.powershell_csv", (*_PROPERTIES, "#TYPE ")),
    Format("platforms.vmx", ("virtualHW.version", "virtualhw.version", ".virtualDev", ".sharedBus", ".sharing")),
    Format(
        "platforms.vmware_tools",
        ("version = VMware ESX",),
        commands=(Command("vmware-toolbox-cmd stat raw text session", "vmware-toolbox-cmd.txt"),),
    ),
    Format(
        "powershell.powershell_printed",
        (*_PROPERTIES, "Name : ", "Name  ", "\n----", "---- -", "----  ", " State"),
        openings=(Opening("table", ("Name  ", "Cluster  ", "ProductVersion  ")),),
    ),
    Format(
        "exchange.health_checker_text",
        ("Health Checker", "Version: Exchange ", "Exchange Information", "Hardware Information"),
        openings=(Opening("health checker", ("Exchange Information",), once=True),),
    ),
    Format(
        "databases.galera",
        ("wsrep", "[mysqld", "[mariadb", "[server", "[galera"),
        files=("/etc/my.cnf", "/etc/my.cnf.d/*.cnf", "/etc/mysql/my.cnf", "/etc/mysql/conf.d/*.cnf", "/etc/mysql/mariadb.conf.d/*.cnf"),
    ),
    Format(
        "databases.query_results",
        (
            "wsrep_", "WSREP_", "node_incoming_address", "server_version", "streaming", "sync_state", "cluster_database",
            "VERSION_FULL", "RTM", "SP1", "SP2", "SP3", "SP4", " Edition", "SQL Azure", "ProductVersion", "SERVERPROPERTY",
            "serverproperty", "IsClustered", "IsHadr", "replica_server_name", "_COMMIT", "CLUSTER_NODE", "_WITNESS",
            "cluster_type_desc", "basic_features", "is_distributed", "primary_replica", "loaded_modules", "company", "Company",
            "COMPANY",
        ),
        commands=(
            Command(f'mariadb --table -e "{_WSREP}"', "wsrep_status.txt"),
            Command(f'mysql --table -e "{_WSREP}"', "wsrep_status.txt"),
            Command(f'{_SQLCMD} "{_REPLICAS}"', "sqlcmd_replicas.txt"),
            Command(_SQLPLUS, "sqlplus_cluster_database.txt", given="show parameter cluster_database"),
        ),
        programs=("mariadb", "mysql", "psql", "sqlcmd"),
    ),
    Format(
        "databases.sql_server_version",
        ("SQL Server", "<X64>"),
        commands=(Command(f"{_SQLCMD} 'SELECT @@VERSION'", "sqlcmd_version.txt"),),
    ),
    Format(
        "databases.oracle_clusterware",
        ("Oracle Clusterware", "pinned", "Pinned", "olsnodes"),
        commands=(Command("crsctl query crs activeversion", "crsctl_activeversion.txt"), Command("olsnodes -s -t", "olsnodes.txt")),
        programs=("crsctl", "olsnodes"),
    ),
    Format(
        "pacemaker.hana_attributes",
        ("clone_state",),
        commands=(Command("SAPHanaSR-showAttr", "SAPHanaSR-showAttr.txt"),),
        programs=("SAPHanaSR-showAttr",),
    ),
    Format(
        "databases.database_versions",
        ("MariaDB", "MySQL ", "Percona ", "PostgreSQL", "psql (", "Database ", "HDB version info"),
        commands=(
            Command("postgres --version", "postgres_version.txt"),
            Command("psql -X -w -c 'SELECT version()'", "psql_version.txt"),
            Command("mariadbd --version", "mariadbd_version.txt"),
            Command("mysqld --version", "mariadbd_version.txt"),
            Command("opatch lspatches", "opatch_lspatches.txt"),
            Command(_SQLPLUS, "sqlplus_version.txt", given="select * from v$version;"),
            Command("HDB version", "HDB_version.txt"),
        ),
        programs=("postgres", "mariadbd", "opatch", "HDB"),
    ),
    Format(
        "other_clusters.clustat",
        ("Member Status",),
        commands=(Command("clustat"),),
        programs=("clustat",),
        openings=(Opening("clustat", ("Cluster Status for ",)),),
    ),
    Format(
        "windows.cluster_exe",
        ("Listing status", "Node ID"),
        commands=(Command("cluster node", on_windows=True), Command("cluster resource", on_windows=True)),
    ),
    Format(
        "pacemaker.pacemaker_option_lines",
        (
            "-enabled", "no-quorum-policy", "maintenance-mode", "-watchdog", "dc-version", "cluster-infrastructure", "cluster-name",
            "startup-fencing",
        ),
    ),
    Format("databases.crsctl_resources", ("ONLINE", "OFFLINE"), commands=(Command("crsctl status resource -t", "crsctl_resources.txt"),)),
    Format(
        "linux.drbd_status",
        ("disk:", " cs:", "(api:"),
        commands=(Command("drbdadm status"),),
        files=("/proc/drbd",),
        programs=("drbdadm", "drbdsetup"),
        openings=(Opening("drbd", ("version: 8.", "version: 9.")),),
    ),
    Format(
        "linux.dlm_lockspaces",
        ("dlm lockspaces",),
        commands=(Command("dlm_tool ls", "dlm_tool_ls.txt"),),
        openings=(Opening("dlm", ("dlm lockspaces",)),),
    ),
    Format(
        "linux.ip_address",
        ("> mtu ",),
        commands=(Command("ip -details address show", "ip_address.txt"),),
        openings=(Opening("ip address", ("1: lo: <",), once=True),),
    ),
    # The files of subscription-manager and of the clouds' update services begin with `redhat` or `rh`.
    Format("linux.repositories", (".repo", "-rpms]"), files=("/etc/yum.repos.d/r*.repo",)),
    Format("written.waiver_file", ("waivers",)),
    Format("windows.service_rows", ("Running  ", "Stopped  ")),
    Format("windows.fltmc", ANY_FILE, commands=(Command("fltmc filters", on_windows=True),), shows_all=True),
    Format("linux.kernel_modules", ANY_FILE, commands=(Command("lsmod"),), files=("/proc/modules",), programs=("lsmod", "dmesg")),
    Format(
        "linux.machine_value",
        ANY_FILE,
        commands=(
            Command("uname -a", "uname.txt"),
            Command("systemd-detect-virt", "systemd-detect-virt.txt"),
            Command("virt-what", "virt-what.txt"),
            Command("hostname -f"),
        ),
        files=("/etc/oracle-release", "/etc/redhat-release", "/sys/class/dmi/id/*"),
        programs=("uname", "systemd-detect-virt", "virt-what"),
        openings=(Opening("uname", ("Linux ", "SunOS ", "AIX ", "HP-UX "), once=True), Opening("release", _RELEASE_LINES, once=True)),
    ),
    Format(
        "gathered.command_value",
        ANY_FILE,
        commands=(
            Command("crm_node --name", "crm_node.txt"),
            Command("hostname -I", "hostname_addresses.txt"),
            Command("lsblk --inverse --pairs --output KNAME,TYPE,FSTYPE PATHS", "lsblk_sbd.txt"),
            Command(r"find -H PATHS -maxdepth 1 -type f -name '*.[lmn]df' -printf '%F\n'", "database_file_systems.txt"),
            Command("lscpu"),
            Command("systemctl is-enabled sbd"),
        ),
        files=("/proc/sys/kernel/tainted", "/usr/sap/sapservices", "/sys/class/watchdog/watchdog0/*"),
    ),
)  # fmt: skip

_OF_STATUS = ("pcs-status", "crm-report", "pcs-stonith")
PARAGRAPH_READERS = {
    "pcs-status": _OF_STATUS,
    "crm-report": _OF_STATUS,
    "pcs-config": ("pcs-stonith", "pcs-quorum-config", "pacemaker-option-lines"),
    "crm-configure": ("pacemaker-option-lines",),
    "program-tables": ("sql-server-version", "database-versions", "query-results"),
}
"""For a reader, those that would recognise one of its paragraphs. Such a paragraph begins no new output."""

HEADINGS = (
    "Cluster Summary:", "Node List:", "Full List of Resources:", "Active Resources:", "Node Attributes:", "Migration Summary:",
    "Failed Resource Actions:", "PCSD Status:", "Daemon Status:", "Resources:", "Stonith Devices:", "Votequorum information",
    "*** Resource management is DISABLED ***",
)  # fmt: skip
"""These begin a section of a common output, so no reader needs to be loaded to tell."""

POSSIBLE_FIRST_LINES = (
    "Microsoft SQL Server 20", "Oracle Database ", "postgres (PostgreSQL)", "psql (", "HDB version info", "patronictl version ", "1> ",
    "Desired=Unknown/", "SBD_", "[galera]", "[mysqld]", "[rhel-", "scope: ", 'include "', "nodelist.", "config.version", ".encoding = ",
    "session = ", "Manufacturer:  ", "Options:", " Resource: ", "Resource: ", "#TYPE ", "Hostname:  ",
    "Exchange Health Checker ", "Listing status for ", "name=",
)  # fmt: skip
"""Lines that may begin an output, or stand inside another. Unlike at an `Opening`, the readers are asked whether a new one begins."""
POSSIBLE_FIRST_ROWS = re.compile(
    r"\S{1,255}(?:(?P<olsnodes>\t(?:Active|Inactive)\t)|(?P<drbd> role:)|(?P<ansible> \| SUCCESS => ))"
    r"|(?P<ip_address>[0-9]{1,4}: \S{1,60}: <)|(?P<property> *stonith-enabled[=:])|(?P<format_list>Name {1,60}: )"
    r"|(?P<package>\S{1,120}(?:/\S{0,400}now|\.(?:x86_64|noarch|aarch64)) +[0-9])|(?P<service>Running  |Stopped  )"
    r"|(?P<programs>Name  +(?:Id  +)?Version\b)"
)
"""The same for outputs that begin with a row."""

SENTENCE_READERS = ("validation-result", "sql-server-version", "sp-blitz")
"""These readers read a program's sentences, and skip a person's."""
