"""What the collector gathers on Linux about cluster services and the machine itself. `products.py` has databases and other products.

Each `CollectorItem` gives its purpose, the properties of the system that are read from it, and the ways to collect it. These are tried in
order; if none succeeds, the collector records why. `commands_for("cib.xml")` stands for the commands whose output is saved under that name,
and `copies("pacemaker_cib")` for the files of that format. `readers/formats.py` declares both; `supportable collect --list` shows all.

Both Linux collectors come from `ITEMS`: `shell.py` writes it as a shell script.
"""

from supportable.evidence.collectors.items import FILE, CollectorItem, Copy, CopySettings, ProgramLocation, commands_for, copies, files_of
from supportable.evidence.collectors.products import PRODUCTS
from supportable.evidence.collectors.settings import veritas_settings
from supportable.evidence.readers.naming.hypervisors import AZURE_CHASSIS

_SBD = "files/etc/sysconfig/sbd"
_SBD_DISKS = ProgramLocation("{}", FILE, r"""^SBD_DEVICE=["']?(/[^"'#]+)""")
_WATCHDOG = "/sys/class/watchdog/watchdog0"
# Of the output of `ip`: the heading of an interface, its bond mode, whether it is a team or VLAN, and its IP addresses.
_INTERFACE_LINES = r"[0-9]+: .*| +bond mode [^ ]+| +(team|vlan) | +inet6? .*"

_PACEMAKER = (
    CollectorItem(
        "Pacemaker configuration and status; if the cluster is stopped, the copy on disk, which may be out of date",
        (
            "cluster.service",
            "cluster.name",
            "cluster.fencing_enabled",
            "cluster.fencing_devices",
            "cluster.sbd",
            "cluster.watchdog_fencing",
            "cluster.no_quorum_policy",
            "cluster.have_quorum",
            "cluster.maintenance_mode",
            "cluster.resilient_storage",
            "cluster.stack",
            "cluster.version",
        ),
        (*commands_for("cib.xml"), *copies("pacemaker_cib")),
        cluster=True,
    ),
    CollectorItem(
        "current cluster status: members, quorum and effective options; older versions support only the second command",
        ("cluster.service", "cluster.have_quorum", "cluster.fencing_enabled", "cluster.version"),
        commands_for("crm_mon.xml"),
        cluster=True,
        manual_scripts=("pacemaker",),
    ),
    CollectorItem("this machine's node name, which can differ from its host name", (), commands_for("crm_node.txt")),
    CollectorItem(
        "cluster status as pcs reports it",
        ("cluster.service", "cluster.name", "cluster.have_quorum", "cluster.version"),
        commands_for("pcs_status.txt"),
        limit_s=60,
        cluster=True,
    ),
    CollectorItem(
        "cluster configuration as pcs reports it",
        ("cluster.name", "cluster.fencing_enabled", "cluster.fencing_devices", "cluster.no_quorum_policy"),
        commands_for("pcs_config.txt"),
        limit_s=60,
        cluster=True,
    ),
)

_COROSYNC = (
    CollectorItem(
        "the messaging layer: members, links, transport, quorum",
        (
            "cluster.name",
            "cluster.stack",
            "cluster.transport",
            "cluster.knet_transport",
            "cluster.links",
            "cluster.token_timeout_ms",
            "cluster.two_node",
            "cluster.expected_votes",
            "cluster.quorum_devices",
            "cluster.quorum_device_heuristics",
        ),
        copies("corosync_conf"),
        cluster=True,
        manual_scripts=("pacemaker", "proxmox-ve"),
    ),
    CollectorItem(
        # Exit code 2 means "no quorum", which is a valid result (corosync-quorumtool.c, show_status).
        "votes and quorum as this node sees them",
        ("cluster.have_quorum", "cluster.expected_votes"),
        commands_for("corosync-quorumtool.txt", answers=(0, 1, 2)),
        cluster=True,
    ),
    CollectorItem(
        "effective corosync settings, including defaults",
        ("cluster.token_timeout_ms", "cluster.transport", "cluster.two_node"),
        commands_for("corosync-cmapctl.txt"),
        cluster=True,
    ),
    CollectorItem("link status", ("cluster.links",), commands_for("corosync-cfgtool.txt", answers=(0, 1))),
    CollectorItem(
        "the interfaces of those links: bonds, networks and DHCP; no hardware addresses",
        ("cluster.link_redundancy", "cluster.bonding_mode", "cluster.links_on_different_networks", "nodes.address_by_dhcp"),
        commands_for("ip_address.txt"),
        needs="commands/corosync-cfgtool.txt",
        keep=_INTERFACE_LINES,
    ),
    CollectorItem(
        # It prints nothing if DLM is installed but does not run, which is no failure.
        "whether DLM has lockspaces; not their names",
        ("cluster.resilient_storage",),
        commands_for("dlm_tool_ls.txt", answers=(0, 1)),
        keep="dlm lockspaces",
        may_be_empty=True,
    ),
    CollectorItem(
        "SBD settings",
        ("cluster.sbd", "cluster.watchdog_fencing"),
        copies("sysconfig_sbd"),
        manual_scripts=("pacemaker",),
    ),
    CollectorItem(
        "what the SBD disks are built on", ("cluster.sbd_disk_plain",), commands_for("lsblk_sbd.txt", paths=(_SBD_DISKS,)), needs=_SBD
    ),
    CollectorItem(
        # `sbd query-watchdog` would open the devices, which starts their timers.
        "whether the first watchdog runs, if SBD is set to use it",
        (),
        (Copy(f"{_WATCHDOG}/state", only="active"),),
        needs=_SBD,
        only_if=r"""^SBD_WATCHDOG_DEV=["']?/dev/watchdog0?["']? *$""",
    ),
    CollectorItem("the kind of that watchdog", ("nodes.watchdog",), (Copy(f"{_WATCHDOG}/identity"),), needs=f"files{_WATCHDOG}/state"),
)

_OTHER_CLUSTERS = (
    CollectorItem("cman configuration", ("cluster.service", "cluster.fencing_enabled"), copies("cman_cluster_conf"), cluster=True),
    CollectorItem(
        "Veritas Cluster Server: members and groups",
        ("cluster.service", "cluster.name", "cluster.configuration_includes"),
        (CopySettings(files_of("veritas_main_cf"), veritas_settings),),
        cluster=True,
    ),
    CollectorItem(
        "Veritas Cluster Server status",
        ("cluster.service",),
        commands_for("hastatus.txt"),
        cluster=True,
        manual_scripts=("veritas",),
    ),
    CollectorItem(
        "Serviceguard status",
        ("cluster.service",),
        commands_for("cmviewcl.txt"),
        limit_s=60,
        cluster=True,
        manual_scripts=("serviceguard",),
    ),
    CollectorItem("LifeKeeper status", ("cluster.service",), commands_for("lcdstatus.txt"), cluster=True, manual_scripts=("lifekeeper",)),
    CollectorItem("the replication protocol of DRBD 8", ("replication.timing",), copies("drbd_status")),
)

_MACHINE = (
    CollectorItem("the operating system", ("nodes.os.release", "nodes.os.minor_release", "nodes.os.service_pack"), copies("os_release"),
         manual_scripts=("linux",)),
    CollectorItem("the Oracle Linux release", ("nodes.os.release", "nodes.os.minor_release"), (Copy("/etc/oracle-release"),)),
    CollectorItem("the release of RHEL or a RHEL rebuild", ("nodes.os.release", "nodes.os.minor_release"), (Copy("/etc/redhat-release"),)),
    CollectorItem(
        "the ids of the repositories of RHEL, and which are enabled; no addresses",
        ("nodes.os.extended_support",),
        copies("repositories"),
        needs="files/etc/redhat-release",
        only_if="^Red Hat",
        keep=r"\[[^]]+\]|enabled *= *[A-Za-z0-9]+",
    ),
    CollectorItem("kernel and architecture", ("nodes.os.kernel", "nodes.os.architecture"), commands_for("uname.txt"),
         manual_scripts=("linux",)),
    CollectorItem(
        # On a physical machine it prints `none` and exits with 1: systemd-detect-virt(1).
        "whether the machine is virtual, according to systemd",
        ("nodes.virtual", "nodes.hypervisor"),
        commands_for("systemd-detect-virt.txt", answers=(0, 1)),
        manual_scripts=("linux",),
    ),
    CollectorItem("whether the machine is virtual, according to virt-what", ("nodes.virtual", "nodes.hypervisor", "nodes.cloud"),
         commands_for("virt-what.txt"), may_be_empty=True),
    *(
        CollectorItem(f"the {what}, as reported by the firmware", serves, (Copy(f"/sys/class/dmi/id/{file}"),))
        for file, what, serves in (
            ("sys_vendor", "system manufacturer", ("hardware.vendor", "nodes.virtual", "nodes.hypervisor", "nodes.cloud")),
            ("product_name", "system model", ("hardware.model", "nodes.virtual", "nodes.hypervisor")),
            ("product_version", "system version", ()),
            ("board_vendor", "board manufacturer", ("nodes.virtual",)),
            ("bios_vendor", "BIOS vendor", ("nodes.virtual",)),
        )
    ),
    CollectorItem(
        "the vSphere version, on VMware",
        ("nodes.hypervisor_version",),
        commands_for("vmware-toolbox-cmd.txt"),
        needs="files/sys/class/dmi/id/sys_vendor",
        only_if="^VMware",
        keep="version = VMware ESX.*",
    ),
    CollectorItem("the asset tag, only if it is the one shared by all Azure machines",
         ("nodes.cloud",), (Copy("/sys/class/dmi/id/chassis_asset_tag", only=AZURE_CHASSIS),)),
    CollectorItem(
        "installed packages, for the versions of cluster software and for third-party software",
        ("nodes.cluster_stack_version", "nodes.corosync_version", "nodes.cman_version", "nodes.qdevice_version"),
        (*commands_for("dpkg-query.txt"), *commands_for("rpm-qa.txt")),
        limit_s=60,
    ),
    CollectorItem("loaded kernel modules, for third-party software", ("nodes.third_party_kernel_module", "nodes.kernel_module_support"),
         copies("kernel_modules")),
    CollectorItem("the kernel's taint flags, which include SUSE's support flag",
         ("nodes.kernel_module_support", "nodes.third_party_live_patch"), (Copy("/proc/sys/kernel/tainted"),)),
)  # fmt: skip

ITEMS: tuple[CollectorItem, ...] = (*_PACEMAKER, *_COROSYNC, *_OTHER_CLUSTERS, *PRODUCTS, *_MACHINE)
"""All items, in collection order."""
