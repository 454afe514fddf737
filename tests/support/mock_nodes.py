"""Mock nodes for seven kinds of cluster, with files and programs in the formats of the real ones."""

import shlex
from collections.abc import Callable
from pathlib import Path

from collecting import Node

PASSWORD = "Zq7 geheim-41"
HOSTS = ("n1", "n2", "n3")
SAP_SERVICE = "/usr/sap/{system}/HDB10/exe/sapstartsrv pf=/usr/sap/{system}/SYS/profile/{system}_HDB10_{host} -D\n"
_RHEL = 'NAME="Red Hat Enterprise Linux"\nID="rhel"\nVERSION_ID="9.6"\nPRETTY_NAME="Red Hat Enterprise Linux 9.6 (Plow)"\n'
_SLES = 'NAME="SLES"\nID="sles"\nVERSION_ID="15.6"\nPRETTY_NAME="SUSE Linux Enterprise Server 15 SP6"\n'
_ORACLE_LINUX = 'NAME="Oracle Linux Server"\nID="ol"\nVERSION_ID="8.10"\nPRETTY_NAME="Oracle Linux Server 8.10"\n'
_DEBIAN = 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\nID=debian\n'
# Parsed in this form by `yum_repos_d` of RedHatInsights/insights-core.
_REPOSITORIES = (
    f"[rhel-9-for-x86_64-baseos-rpms]\nname = BaseOS\nbaseurl = https://mirror.example/{PASSWORD}/os\nenabled = 1\nenabled_metadata = 1\n\n"
    "[rhel-9-for-x86_64-baseos-eus-rpms]\nname = BaseOS, EUS\nenabled = 0\n"
)
# ip-address(8); the line of the bond is as in iproute2's patch for `peer_notify_delay` (2019).
INTERFACES = """\
1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
    inet 127.0.0.1/8 scope host lo
2: eno1: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc mq master bond0 state UP group default qlen 1000
    bond_slave state ACTIVE mii_status UP
3: eno2: <BROADCAST,MULTICAST,SLAVE,UP,LOWER_UP> mtu 1500 qdisc mq master bond0 state UP group default qlen 1000
    bond_slave state BACKUP mii_status UP
4: eno3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP group default qlen 1000
    inet 198.51.100.{at}/24 brd 198.51.100.255 scope global dynamic eno3
       valid_lft 3000sec preferred_lft 3000sec
5: bond0: <BROADCAST,MULTICAST,MASTER,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default qlen 1000
    link/ether 00:00:5e:00:53:0{at} brd ff:ff:ff:ff:ff:ff promiscuity 0
    bond mode active-backup active_slave eno1 miimon 100 updelay 0 downdelay 0
    inet 192.0.2.{at}/24 brd 192.0.2.255 scope global bond0
       valid_lft forever preferred_lft forever
"""


def program(node: Node, path: str, answers: str | dict[str, str], *, first: str = "") -> None:
    """Install a mock program whose output is selected by a word in its arguments or input. It logs each call to `ran`."""
    cases = {"": answers} if isinstance(answers, str) else answers
    lines = [f"*{shlex.quote(word)}*) printf %s {shlex.quote(text)} ;;" for word, text in cases.items()]
    noted = f'echo "${{0##*/}}" >> {shlex.quote(str(node.root / "ran"))}'
    text = "\n".join(["#!/bin/sh", noted, first, 'case "$* $(cat)" in', *lines, "*) exit 64 ;;", "esac", ""])
    node.write(path if "/" in path else f"/usr/bin/{path}", text).chmod(0o755)


def table(*rows: tuple[str, ...]) -> str:
    """Format rows with a dashed line below the header, as sqlcmd and SQL*Plus do."""
    widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)]
    ruled = [rows[0], tuple("-" * width for width in widths), *rows[1:]]
    return "".join(" ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)) + "\n" for row in ruled)


def _machine(node: Node, system: str, kernel: str, *packages: str) -> None:
    node.write("/etc/os-release", system)
    node.write("/sys/class/dmi/id/sys_vendor", "Dell Inc.\n")
    node.write("/sys/class/dmi/id/product_name", "PowerEdge R750\n")
    program(node, "uname", f"Linux {node.host} {kernel} #1 SMP Tue Mar 3 09:00:00 UTC 2026 x86_64 x86_64 x86_64 GNU/Linux\n")
    program(node, "systemd-detect-virt", "none\n")
    # virt-what(1): nothing is printed on a physical machine. The kernel's tainted-kernels.rst: 0 is untainted.
    program(node, "virt-what", "")
    node.write("/proc/sys/kernel/tainted", "0\n")
    if system == _RHEL:
        node.write("/etc/redhat-release", "Red Hat Enterprise Linux release 9.6 (Plow)\n")
        node.write("/etc/yum.repos.d/redhat.repo", _REPOSITORIES)
    if packages:
        program(node, "rpm", "".join(f"{package}\n" for package in ("bash-5.1.8-9.x86_64", *packages)))


def _corosync(node: Node, hosts: tuple[str, ...], transport: str = "knet") -> None:
    members = "".join(f"  node {{\n    ring0_addr: {host}\n    name: {host}\n    nodeid: {at}\n  }}\n" for at, host in enumerate(hosts, 1))
    quorum = "quorum {\n  provider: corosync_votequorum\n" + "  two_node: 1\n" * (len(hosts) == 2) + "}\n"
    node.write(
        "/etc/corosync/corosync.conf", f"totem {{\n  cluster_name: lab\n  transport: {transport}\n}}\nnodelist {{\n{members}}}\n{quorum}"
    )
    # As printed by corosync 3.1 on the lab cluster, shortened.
    at = hosts.index(node.host) + 1
    program(node, "corosync-cfgtool", f"Local node ID {at}, transport {transport}\nLINK ID 0 udp\n\taddr\t= 192.0.2.{at}\n")
    program(node, "corosync-cmapctl", "runtime.config.totem.token (u32) = 3650\n")
    program(node, "ip", INTERFACES.format(at=at))


def _pacemaker(node: Node, hosts: tuple[str, ...], fencing: str, agent: str, parameters: dict[str, str]) -> None:
    def pairs(values: dict[str, str]) -> str:
        return "".join(f'<nvpair id="{name}" name="{name}" value="{value}"/>' for name, value in values.items())

    options = {"stonith-enabled": "true", "have-watchdog": str("sbd" in fencing).lower(), "cluster-infrastructure": "corosync"}
    options["dc-version"] = "2.1.7"
    provider, kind = agent.split(":")
    members = "".join(f'<node id="{at}" uname="{host}"/>' for at, host in enumerate(hosts, 1))
    cib = (
        '<cib have-quorum="1" validate-with="pacemaker-3.9"><configuration>\n'
        f'<crm_config><cluster_property_set id="cib-bootstrap-options">{pairs(options)}</cluster_property_set></crm_config>\n'
        f'<nodes>{members}</nodes>\n<resources>\n<primitive id="fence" class="stonith" type="{fencing}">'
        f'<instance_attributes id="a">{pairs(parameters)}</instance_attributes></primitive>\n'
        f'<clone id="clone"><primitive id="db" class="ocf" provider="{provider}" type="{kind}"/></clone>\n'
        "</resources><constraints/></configuration><status/></cib>\n"
    )
    online = "".join(f'<node name="{host}" id="{at}" online="true" type="member"/>' for at, host in enumerate(hosts, 1))
    status = (
        '<pacemaker-result api-version="2.32" request="crm_mon --output-as=xml -1">\n<summary><stack type="corosync"/>'
        f'<current_dc present="true" version="2.1.7" name="n1" id="1" with_quorum="true"/><nodes_configured number="{len(hosts)}"/>'
        f'<cluster_options stonith-enabled="true"/></summary>\n<nodes>{online}</nodes>\n<resources>'
        f'<resource id="fence" resource_agent="stonith:{fencing}" role="Started" active="true"/>'
        f'<clone id="clone"><resource id="db" resource_agent="ocf:{agent}" role="Promoted" active="true"/></clone>'
        '</resources>\n<status code="0" message="OK"/></pacemaker-result>\n'
    )
    _corosync(node, hosts, "udpu" if provider == "suse" else "knet")
    program(node, "/usr/sbin/cibadmin", cib)
    program(node, "/usr/sbin/crm_mon", status)
    program(node, "/usr/sbin/crm_node", f"{node.host}\n")


def _sap_hana(node: Node, hosts: tuple[str, ...]) -> None:
    packages = ("SLES_SAP-release-15.6-150600.21.1.x86_64", "SAPHanaSR-angi-1.2.9-150600.3.3.1.noarch")
    _machine(
        node, _SLES, "6.4.0-150600.23.25-default", *packages, "pacemaker-2.1.7-150600.6.3.1.x86_64", "corosync-2.4.6-150300.12.10.1.x86_64"
    )
    _pacemaker(node, hosts, "fence_sbd", "suse:SAPHanaController", {"pcmk_delay_max": "15"})
    node.write("/etc/sysconfig/sbd", 'SBD_DEVICE="/dev/disk/by-id/scsi-36001405a"\nSBD_WATCHDOG_DEV=/dev/watchdog\nSBD_PACEMAKER=yes\n')
    # lsblk(8), --pairs; the kernel's Documentation/ABI/testing/sysfs-class-watchdog.
    node.write("/dev/disk/by-id/scsi-36001405a", "")
    program(node, "lsblk", {"scsi-36001405a": 'KNAME="dm-2" TYPE="mpath" FSTYPE=""\nKNAME="sdb" TYPE="disk" FSTYPE="mpath_member"\n'})
    node.write("/sys/class/watchdog/watchdog0/state", "active\n")
    node.write("/sys/class/watchdog/watchdog0/identity", "iTCO_wdt\n")
    node.write("/usr/sap/sapservices", SAP_SERVICE.format(system="PRD", host=node.host))
    version = "2.00.079.02.1734604997"
    program(node, "/usr/sap/PRD/HDB10/HDB", f"HDB version info:\n  version:             {version}\n  branch:              fa/hana2sp07\n")
    rows = [
        f"{host}    {state:11} S{at}   sync   {version} {host}\n"
        for at, (host, state) in enumerate(zip(hosts, ("PROMOTED", "DEMOTED"), strict=True))
    ]
    head = "Hosts clone_state site srmode version                vhost\n"
    program(node, "/usr/sbin/SAPHanaSR-showAttr", head + "-" * len(head) + "\n" + "".join(rows))


def _sql_server(node: Node, hosts: tuple[str, ...]) -> None:
    packages = ("mssql-server-16.0.4215.2-1.x86_64", "mssql-server-ha-16.0.4215.2-1.x86_64")
    _machine(node, _RHEL, "5.14.0-570.12.1.el9_6.x86_64", *packages, "pacemaker-2.1.9-1.el9.x86_64", "corosync-3.1.9-2.el9.x86_64")
    _pacemaker(
        node,
        hosts,
        "fence_apc_snmp",
        "mssql:ag",
        {"password": PASSWORD, "pcmk_host_map": ";".join(f"{host}:vm-{host}" for host in hosts)},
    )
    version = (
        f"{' ' * 300}\n{'-' * 300}\nMicrosoft SQL Server 2022 (RTM-CU21) (KB5065865) - 16.0.4215.2 (X64) \n\tAug 11 2025 13:24:21 \n"
        "\tCopyright (C) 2022 Microsoft Corporation\n"
        "\tEnterprise Edition (64-bit) on Linux (Red Hat Enterprise Linux 9.6 (Plow)) <X64>\n\n(1 rows affected)\n"
    )
    flags = ("basic_features", "is_distributed", "is_contained")
    columns = ("name", *flags, "cluster_type_desc", "replica_server_name", "availability_mode_desc")
    replicas = table(columns, *(("ag1", "0", "0", "0", "external", host, "SYNCHRONOUS_COMMIT") for host in hosts))
    # MicrosoftDocs/sql-docs, sql-server-linux-configure-mssql-conf; find(1), %F.
    node.write("/var/opt/mssql/mssql.conf", "[filelocation]\ndefaultdatadir = /srv/sql data/\ndefaultlogdir = /var/opt/mssql/data/\n")
    node.write("/var/opt/mssql/data/master.mdf", "")
    node.write("/srv/sql data/orders.mdf", "")
    program(node, "find", {"/srv/sql data -maxdepth": "xfs\next4\n"})
    node.variables |= {"SQLCMDUSER": "reader", "SQLCMDPASSWORD": PASSWORD}
    refuses = """[ -n "$SQLCMDPASSWORD" ] || { echo "Login failed for user" >&2; exit 1; }"""
    answers = {"@@VERSION": version, "availability_replicas": f"{replicas}\n(3 rows affected)\n"}
    program(node, "/opt/mssql-tools18/bin/sqlcmd", answers, first=refuses)


def _proxmox(node: Node, hosts: tuple[str, ...]) -> None:
    _machine(node, _DEBIAN, "6.14.11-4-pve")
    _corosync(node, hosts)
    program(node, "dpkg-query", "ii  corosync 3.1.9-pve2 amd64\nii  pve-cluster 9.0.6 amd64\nii  pve-manager 9.0.11 all\n")
    versions = "proxmox-ve: 9.0.0 (running kernel: 6.14.11-4-pve)\npve-manager: 9.0.11 (running version: 9.0.11/3bf5476b8a4699e2)\n"
    program(node, "pveversion", versions + "corosync: 3.1.9-pve2\npve-cluster: 9.0.6\npve-ha-manager: 5.0.5\n")
    members = "".join(f"0x0000000{at}          1 192.0.2.{at}{' (local)' * (host == node.host)}\n" for at, host in enumerate(hosts, 1))
    status = (
        "Cluster information\n-------------------\nName:             lab\nConfig Version:   3\nTransport:        knet\n"
        "Secure auth:      on\n\nQuorum information\n------------------\nDate:             Tue Mar  3 09:00:00 2026\n"
        "Quorum provider:  corosync_votequorum\nNodes:            3\nNode ID:          0x00000001\nRing ID:          1.2f\n"
        "Quorate:          Yes\n\nVotequorum information\n----------------------\nExpected votes:   3\nHighest expected: 3\n"
        "Total votes:      3\nQuorum:           2\nFlags:            Quorate\n\n"
        f"Membership information\n----------------------\n    Nodeid      Votes Name\n{members}"
    )
    program(node, "pvecm", status)


def _patroni(node: Node, hosts: tuple[str, ...]) -> None:
    _machine(node, _RHEL, "5.14.0-570.12.1.el9_6.x86_64", "patroni-4.0.6-1PGDG.rhel9.noarch", "postgresql16-server-16.9-1PGDG.rhel9.x86_64")
    settings = (
        f"scope: shop\nname: {node.host}\nrestapi:\n  listen: 0.0.0.0:8008\n  auth: api:{PASSWORD}\netcd3:\n  hosts: e1:2379\n"
        f"postgresql:\n  bin_dir: /usr/pgsql-16/bin\n  authentication:\n    superuser: {{username: postgres, password: {PASSWORD}}}\n"
        f"    replication:\n      password: >\n        {PASSWORD}\n  # was: {PASSWORD}\n"
    )
    node.write("/etc/patroni/patroni.yml", settings)
    rule = "+--------+------+---------+-----------+----+-----------+\n"
    rows = "".join(
        f"| {host}     | {host}   | {'Replica | streaming' if at else 'Leader  | running  '} |  7 |         0 |\n"
        for at, host in enumerate(hosts)
    )
    head = "+ Cluster: shop (7301234567890123456) +----+-----------+\n| Member | Host | Role    | State     | TL | Lag in MB |\n"
    members = f"{head}{rule}{rows}{rule}"
    program(node, "patronictl", {"version": "patronictl version 4.0.6\n", "patroni.yml list": members})
    program(node, "/usr/pgsql-16/bin/postgres", "postgres (PostgreSQL) 16.9\n")
    version = "PostgreSQL 16.9 on x86_64-pc-linux-gnu, compiled by gcc (GCC) 11.5.0 20240719 (Red Hat 11.5.0-5), 64-bit"
    program(node, "psql", f"{'version':^107}\n{'-' * 107}\n {version}\n(1 row)\n\n")


def _galera(node: Node, hosts: tuple[str, ...]) -> None:
    _machine(node, _RHEL, "5.14.0-570.12.1.el9_6.x86_64", "MariaDB-server-11.4.7-1.el9.x86_64", "galera-4-26.4.22-1.el9.x86_64")
    node.write("/etc/my.cnf", f"[client]\npassword = {PASSWORD}\n!includedir /etc/my.cnf.d\n")
    settings = (
        f"wsrep_on=ON\nwsrep_cluster_name=orders\nwsrep_cluster_address=gcomm://{','.join(hosts)}\nwsrep_sst_auth=backup:{PASSWORD}\n"
    )
    node.write("/etc/my.cnf.d/galera.cnf", f"[galera]\nwsrep_provider=/usr/lib64/galera-4/libgalera_smm.so\n{settings}")
    node.write("/etc/my.cnf.d/engine.cnf", f"[mysqld]\ndefault_storage_engine=InnoDB\nreport_password={PASSWORD}\n")
    program(node, "/usr/sbin/mariadbd", "mariadbd  Ver 11.4.7-MariaDB for Linux on x86_64 (MariaDB Server)\n")

    def boxed(values: dict[str, str]) -> str:
        rule = f"+{'-' * 28}+{'-' * 32}+\n"
        rows = [f"| {name:26} | {value:30} |\n" for name, value in {"Variable_name": "Value", **values}.items()]
        return "".join([rule, rows[0], rule, *rows[1:], rule])

    variables = {"version": "11.4.7-MariaDB", "version_comment": "MariaDB Server", "wsrep_cluster_name": "orders", "wsrep_on": "ON"}
    status = {
        "wsrep_incoming_addresses": ",".join(f"{host}:3306" for host in hosts),
        "wsrep_cluster_size": str(len(hosts)),
        "wsrep_cluster_status": "Primary",
        "wsrep_provider_name": "Galera",
    }
    program(node, "mariadb", boxed(variables) + boxed(status))


def _oracle_rac(node: Node, hosts: tuple[str, ...]) -> None:
    _machine(node, _ORACLE_LINUX, "5.15.0-206.153.7.el8uek.x86_64", "oraclelinux-release-8.10-1.0.7.el8.x86_64")
    node.write("/etc/redhat-release", "Red Hat Enterprise Linux release 8.10 (Ootpa)\n")
    node.write("/etc/oracle-release", "Oracle Linux Server release 8.10\n")
    node.write("/etc/oracle/olr.loc", "olrconfig_loc=/u01/app/grid/olr\ncrs_home=/u01/app/19.0.0/grid\n")
    node.write("/etc/oratab", "# databases\n+ASM1:/u01/app/19.0.0/grid:N\norders:/u01/app/oracle/db:N\nstock:/u01/app/oracle/db:N\n")
    # The table of the published examples that the reader `crsctl-resources` follows.
    instances = "".join(f"      {at}        ONLINE  ONLINE       {host:24} Open,STABLE\n" for at, host in enumerate(hosts, 1))
    resources = f"Name           Target  State        Server                   State details\n{'-' * 80}\nora.orders.db\n{instances}"
    active = "Oracle Clusterware active version on the cluster is [19.0.0.0.0]\n"
    program(node, "/u01/app/19.0.0/grid/bin/crsctl", {"activeversion": active, "status resource -t": resources})
    program(node, "/u01/app/19.0.0/grid/bin/olsnodes", "".join(f"{host}\tActive\tUnpinned\n" for host in hosts))
    program(
        node, "/u01/app/oracle/db/OPatch/opatch", "35943157;Database Release Update : 19.22.0.0.240116 (35943157)\n\nOPatch succeeded.\n"
    )
    banner = "Oracle Database 19c Enterprise Edition Release 19.0.0.0.0 - Production"
    heads = "".join(f"{name}\n{'-' * 80}\n" for name in ("BANNER", "BANNER_FULL", "BANNER_LEGACY")) + "    CON_ID\n----------\n"
    version = f"\n{heads}{banner}\n{banner}\nVersion 19.22.0.0.0\n{banner}\n\t 0\n\n"
    parameters = table(("NAME", "TYPE", "VALUE"), ("cluster_database", "boolean", "TRUE"), ("cluster_database_instances", "integer", "2"))
    node.variables["ORACLE_SID"] = "orders1"
    program(node, "sqlplus", {"v$version": version, "cluster_database": f"\n{parameters}"}, first='[ -n "$ORACLE_SID" ] || exit 1')


def _expresscluster(node: Node, hosts: tuple[str, ...]) -> None:
    _machine(node, _RHEL, "5.14.0-570.12.1.el9_6.x86_64", "expresscls-5.2.1-1.x86_64")
    servers = "".join(f"   {'*' if host == node.host else ' '}{host} ..............: Online\n" for host in hosts)
    rule = f" {'=' * 69}\n"
    groups = "  <group>\n    failover ........: Online\n      current        : n1\n"
    program(
        node, "/opt/nec/clusterpro/bin/clpstat", f" {'  CLUSTER STATUS  ':=^69}\n  Cluster : files\n  <server>\n{servers}{groups}{rule}"
    )
    listed = "".join(f'  <server name="{host}"><priority>{at}</priority></server>\n' for at, host in enumerate(hosts))
    head = "<root>\n  <all><serveros>linux</serveros></all>\n  <cluster><name>files</name></cluster>\n"
    node.write(
        "/opt/nec/clusterpro/etc/clp.conf",
        f"{head}{listed}  <webmgr><security><adminpwd>{PASSWORD}</adminpwd></security></webmgr>\n</root>\n",
    )


CLUSTERS: dict[str, tuple[Callable[[Node, tuple[str, ...]], None], tuple[str, ...]]] = {
    "sap-hana": (_sap_hana, HOSTS[:2]),
    "sql-server": (_sql_server, HOSTS),
    "proxmox-ve": (_proxmox, HOSTS),
    "patroni": (_patroni, HOSTS),
    "galera": (_galera, HOSTS),
    "oracle-rac": (_oracle_rac, HOSTS[:2]),
    "expresscluster": (_expresscluster, HOSTS[:2]),
}


def mock_cluster(product: str, folder: Path) -> list[Node]:
    """Return the nodes of one cluster, each with its root in the folder."""
    furnish, hosts = CLUSTERS[product]
    nodes = [Node(folder / host, host) for host in hosts]
    for node in nodes:
        furnish(node, hosts)
    return nodes
