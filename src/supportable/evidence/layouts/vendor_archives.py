"""For each kind of support archive, the paths and sections that show the present state. Nothing else in it is read.

An archive also holds examples and history, which is why only files outside archives are recognised by content.

Each `LayoutItem` lists alternatives, of which the first that gives facts is used. `*` stands for any part of a name, and
`ha.txt#cibadmin -Q` is the section of `ha.txt` with that title. A folder is such an archive if it has a path from each group of `markers`.
"""

from supportable.evidence.layouts.layout import ItemRole, Layout, LayoutItem
from supportable.facts.fact import CollectedBy

_FIRMWARE = ("sys_vendor", "product_name", "product_version", "bios_vendor", "board_vendor", "chassis_asset_tag")
_RELEASE_FILES = (
    LayoutItem("etc/os-release", "usr/lib/os-release", role=ItemRole.SYSTEM),
    LayoutItem("etc/redhat-release", "etc/centos-release", "etc/rocky-release", "etc/almalinux-release"),
    LayoutItem("etc/oracle-release"),
)
_REPOSITORIES = LayoutItem("etc/yum.repos.d/r*.repo")
_CRM_REPORT_IN_SOS = "sos_commands/pacemaker/crm_report"

# sosreport/sos 3.0 to 3.9, 4.2 and 5c7e63ee, the plugins. Version 3.2 has `cluster` for `pacemaker`, and `general` for `host` and `date`.
# The folder `crm_report` is written by Pacemaker's tools/report.collector (2.1.5).
SOS = Layout(
    kind=CollectedBy.SOS,
    markers=(("sos_commands/", "sos_logs/"), ("sos_commands/", "etc/")),
    folder_name=r"sosreport-(?P<host>.+?)(?:-\d{6,10})?-(?P<date>20\d\d-\d\d-\d\d)-[a-z]{7}",
    dates=("sos_commands/date/date", "sos_commands/general/date", "date", "sos_commands/date/date_--utc",
           "sos_logs/ui.log", "sos_logs/sos.log"),
    items=(
        LayoutItem("sos_commands/host/hostname", "sos_commands/general/hostname", "hostname", "proc/sys/kernel/hostname",
             role=ItemRole.HOST),
        LayoutItem("sos_commands/kernel/uname_-a", "uname", role=ItemRole.HOST),
        LayoutItem("sos_commands/host/hostnamectl_status", role=ItemRole.HOST),
        LayoutItem("sos_commands/host/hostname_-f", "etc/hostname", role=ItemRole.HOST),
        *_RELEASE_FILES,
        LayoutItem(
            "installed-rpms",
            "sos_commands/rpm/sh_-c_rpm_*",
            "sos_commands/rpm/package-data",
            "sos_commands/rpm/rpm_-qa*",
            "sos_commands/dpkg/dpkg_-l",
            "installed-debs",
            role=ItemRole.PACKAGES,
        ),
        LayoutItem("sos_commands/hardware/dmidecode", "dmidecode", "sos_commands/processor/lscpu"),
        *(LayoutItem(f"sys/class/dmi/id/{name}", f"sys/devices/virtual/dmi/id/{name}") for name in _FIRMWARE),
        LayoutItem("sos_commands/vhostmd/virt-what"),
        LayoutItem("sos_commands/vmware/vmware-toolbox-cmd_stat_raw_text_session"),
        LayoutItem("proc/modules", "sos_commands/kernel/lsmod", "lsmod"),
        LayoutItem("proc/sys/kernel/tainted"),
        LayoutItem(f"{_CRM_REPORT_IN_SOS}/*/cib.xml.live", f"{_CRM_REPORT_IN_SOS}/*/cib.xml", f"{_CRM_REPORT_IN_SOS}/cib.xml",
             "sos_commands/cluster/crm_report/*/cib.xml", "var/lib/pacemaker/cib/cib.xml", role=ItemRole.CIB),
        LayoutItem(f"{_CRM_REPORT_IN_SOS}/sysinfo.txt", f"{_CRM_REPORT_IN_SOS}/*/sysinfo.txt"),
        LayoutItem("sos_commands/pacemaker/pcs_config"),
        LayoutItem("sos_commands/pacemaker/pcs_status_--full", "sos_commands/pacemaker/pcs_status"),
        LayoutItem("sos_commands/pacemaker/pcs_property_config_--all", "sos_commands/pacemaker/pcs_property_list_--all"),
        LayoutItem("sos_commands/pacemaker/crm_configure_show"),
        LayoutItem("sos_commands/pacemaker/crm_status", f"{_CRM_REPORT_IN_SOS}/crm_mon.txt", f"{_CRM_REPORT_IN_SOS}/*/crm_mon.txt"),
        LayoutItem("sos_commands/pacemaker/crm_mon_-1_-A_-n_-r_-t"),
        LayoutItem("etc/corosync/corosync.conf", f"{_CRM_REPORT_IN_SOS}/*/corosync.conf", role=ItemRole.COROSYNC),
        LayoutItem("sos_commands/corosync/corosync-quorumtool_-s", "sos_commands/pacemaker/pcs_quorum_status",
             "sos_commands/cluster/corosync-quorumtool_-s", "sos_commands/corosync/corosync-quorumtool_-l"),
        LayoutItem("sos_commands/corosync/corosync-cmapctl", f"{_CRM_REPORT_IN_SOS}/*/corosync.dump"),
        LayoutItem("sos_commands/corosync/corosync-cfgtool_-s"),
        LayoutItem("sos_commands/networking/ip_-d_address"),
        LayoutItem("sos_commands/dlm/dlm_tool_ls_-n"),
        _REPOSITORIES,
        LayoutItem("etc/sysconfig/sbd", "etc/default/sbd"),
        LayoutItem("etc/cluster/cluster.conf"),
        LayoutItem("sos_commands/cluster/clustat"),
        LayoutItem("sos_commands/drbd/drbdsetup_status_-vs_all", "sos_commands/drbd/drbdsetup_status_all"),
        LayoutItem("proc/drbd"),
        LayoutItem("sos_commands/saphana/*_version"),
        LayoutItem("var/opt/mssql/log/errorlog", role=ItemRole.START_OF_LOG),
        LayoutItem("etc/my.cnf"),
        LayoutItem("var/lib/config-data/puppet-generated/mysql/etc/my.cnf.d/*.cnf", "etc/my.cnf.d/*.cnf"),
        LayoutItem("etc/mysql/*.cnf"),
        LayoutItem("etc/mysql/*conf.d/*.cnf"),
        LayoutItem("var/snap/charmed-postgresql/*/etc/patroni/patroni.yaml"),
        LayoutItem("sos_commands/charmed_postgresql/patroni-topology"),
    ),
)  # fmt: skip

# openSUSE/supportutils 2cf8029 (2014) and 84ae92a, bin/supportconfig; SUSE/supportutils-plugin-ha-sap 0434cd5.
# A command's title is given without the folder of its program.
SUPPORTCONFIG = Layout(
    kind=CollectedBy.SUPPORTCONFIG,
    markers=(
        ("basic-environment.txt", "supportconfig.txt"),
        ("ha.txt", "rpm.txt", "modules.txt", "hardware.txt", "basic-health-check.txt"),
    ),
    folder_name=r"(?:scc|nts)_(?:SR\d+_)?(?P<host>[^_]+)_(?P<date>\d{6})_\d{4}.*",
    dates=("basic-environment.txt#date",),
    items=(
        LayoutItem("basic-environment.txt#uname -a", role=ItemRole.HOST),
        LayoutItem("systemd.txt#hostnamectl status", role=ItemRole.HOST),
        LayoutItem("basic-environment.txt#/etc/os-release", role=ItemRole.SYSTEM),
        LayoutItem("basic-environment.txt#Product"),
        LayoutItem("basic-environment.txt#rpm -qf /etc/products.d/baseproduct"),
        LayoutItem("updates.txt#SUSEConnect --status"),
        LayoutItem("updates.txt#ls -l* /etc/products.d/"),
        LayoutItem("basic-environment.txt#Virtualization", "hardware.txt#Virtualization"),
        LayoutItem("hardware.txt#dmidecode"),
        LayoutItem(
            "rpm.txt#rpm -qa --queryformat *{NAME} *{DISTRIBUTION}*", "rpm.txt#rpm -qa --last", "rpm.txt#rpm -qa*", role=ItemRole.PACKAGES
        ),
        LayoutItem("ha.txt#rpm -qa | *", role=ItemRole.FILTERED),
        LayoutItem("modules.txt#sort /proc/modules", "modules.txt#lsmod*"),
        LayoutItem("basic-health-check.txt#/proc/sys/kernel/tainted"),
        LayoutItem(
            "ha.txt#cibadmin -Q", "ha.txt#/var/lib/pacemaker/cib/cib.xml", "ha.txt#/var/lib/heartbeat/crm/cib.xml", role=ItemRole.CIB
        ),
        LayoutItem("ha.txt#crm configure show", "plugin-ha_sap.txt#crm configure show*"),
        LayoutItem("ha.txt#crm_mon -r -1", "ha.txt#crm_mon *", "plugin-ha_sap.txt#crm_mon *"),
        LayoutItem("ha.txt#/etc/corosync/corosync.conf", role=ItemRole.COROSYNC),
        LayoutItem("ha.txt#corosync-cfgtool -s"),
        LayoutItem("ha.txt#crm corosync status", role=ItemRole.MIXED),
        LayoutItem("ha.txt#/etc/sysconfig/sbd", "sysconfig.txt#/etc/sysconfig/sbd"),
        LayoutItem("drbd.txt#drbdadm status"),
        LayoutItem("drbd.txt#cat /proc/drbd"),
        LayoutItem("plugin-ha_sap.txt#SAPHanaSR-showAttr"),
        LayoutItem("plugin-ha_sap.txt#su - * -c 'HDB version'"),
        LayoutItem("plugin-ha_sap.txt#cat /usr/sap/sapservices"),
        LayoutItem("plugin-ha_sap.txt#saptune status"),
    ),
)

# ClusterLabs/crmsh 4.4.0 and 0c615a08, crmsh/report, and its hb_reports of 2012 and 2019; Pacemaker 2.1.5, tools/report.collector.
# `*` is a node's folder. A file that is the same on all nodes is moved up, and replaced by links.
CRM_REPORT = Layout(
    kind=CollectedBy.CRM_REPORT,
    markers=(
        ("analysis.txt", "description.txt", "members.txt"),
        ("sysinfo.txt", "*/sysinfo.txt"),
        ("*/cib.xml", "*/RUNNING", "*/STOPPED"),
    ),
    dates=("*/time.txt", "description.txt"),
    node_markers=("*/RUNNING", "*/STOPPED"),
    node_list="members.txt",
    stopped_marker="*/STOPPED",
    items=(
        LayoutItem("*/sysinfo.txt", "sysinfo.txt", role=ItemRole.SYSTEM),
        # The user adds this one, if `sysinfo.txt` lacks the service pack.
        LayoutItem("*/os-release", "os-release"),
        LayoutItem("*/cib.xml.live", "*/cib.xml", "cib.xml", "*/configure_show.txt", "*/cib.txt", role=ItemRole.CIB),
        LayoutItem("*/crm_mon.txt", "crm_mon.txt"),
        LayoutItem("*/corosync.conf", "corosync.conf", role=ItemRole.COROSYNC),
        LayoutItem("*/corosync_status.txt", "*/corosync.dump", role=ItemRole.MIXED),
        LayoutItem("*/quorum_qdevice_qnetd.txt", "*/corosync.quorum", role=ItemRole.MIXED),
        LayoutItem("*/sbd"),
        LayoutItem("*/cluster.conf", "cluster.conf"),
        LayoutItem("*/drbd_info.txt", role=ItemRole.MIXED),
    ),
)

# RedHatInsights/insights-core 43cbb25f, insights/specs: default.py, insights_archive.py, and `filterable` in __init__.py.
INSIGHTS = Layout(
    kind=CollectedBy.INSIGHTS,
    markers=(("insights_commands/", "data/insights_commands/"),),
    prefix="data/",
    folder_name=r"insights-(?P<host>.+)-(?P<date>20\d{6})\d{6}",
    dates=("insights_commands/date", "insights_commands/date_--utc"),
    items=(
        LayoutItem("insights_commands/hostname", "insights_commands/hostname_-f", role=ItemRole.HOST),
        LayoutItem("insights_commands/uname_-a", role=ItemRole.HOST),
        *_RELEASE_FILES,
        LayoutItem("insights_commands/rpm_-qa*", role=ItemRole.PACKAGES),
        LayoutItem("insights_commands/dmidecode"),
        LayoutItem("insights_commands/virt-what"),
        LayoutItem("insights_commands/lsmod"),
        LayoutItem("var/lib/pacemaker/cib/cib.xml", role=ItemRole.CIB),
        LayoutItem("insights_commands/pcs_config"),
        LayoutItem("insights_commands/pcs_status"),
        LayoutItem("insights_commands/pcs_quorum_status"),
        LayoutItem("etc/corosync/corosync.conf", role=ItemRole.COROSYNC),
        LayoutItem("insights_commands/corosync-cmapctl"),
        _REPOSITORIES,
        LayoutItem("etc/sysconfig/sbd", role=ItemRole.FILTERED),
        LayoutItem("etc/cluster/cluster.conf", role=ItemRole.FILTERED),
        LayoutItem("insights_commands/*_HDB_version"),
        LayoutItem("var/lib/config-data/puppet-generated/mysql/etc/my.cnf.d/galera.cnf", "etc/my.cnf.d/galera.cnf"),
        LayoutItem("insights_commands/mysqladmin_variables"),
    ),
)

LAYOUTS = (SOS, SUPPORTCONFIG, CRM_REPORT, INSIGHTS)

OWN_FILES = (".yaml", ".yml", ".json")
"""The endings of the deployment files and waiver files that a user may have put into an archive's top folder."""
COMPANIONS = r"/(?:sos_logs|sos_reports|__MACOSX)/|/\._[^/]*$|/\.DS_Store$|\.(?:md5|sha256)$"
"""What lies beside archives and is no evidence: the logs of `sos collect`, what macOS adds, and checksums."""
