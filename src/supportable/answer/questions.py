"""What must be answered before anybody may say "supported": data.

Who is involved, what has to be known first, and the questions of a product and platform, each with the clauses that answer it. Where no
clause does, the answer names the question: silence of the documents is never support.
"""

from __future__ import annotations

from supportable.answer.when import KNOWN, When
from supportable.facts.fields import FIELDS
from supportable.facts.tuples import NamedTuple

INVOLVED: dict[str, tuple[When, ...]] = {
    "microsoft": (
        {"nodes.os": "windows"},
        {"workload.product": ("exchange-server", "sql-server", "hyper-v", "file-server")},
        {"cluster.service": "mscs"},
        {"nodes.cloud": ("azure", "azure-vmware-solution"), "workload.product": ("sap-hana", "sap-s4hana", "sap-netweaver")},
        {"nodes.cloud": "azure", "cluster.service": "pacemaker", "nodes.os.release": ("rhel-7", "rhel-8", "rhel-9", "sles-12", "sles-15")},
    ),
    "red-hat": ({"nodes.os": "rhel"}, {"nodes.hypervisor": "openshift-virtualization", "cluster.service": "mscs"}),
    "suse": ({"nodes.os": "sles"},),
    "oracle": ({"workload.product": ("oracle-database", "mysql")}, {"nodes.os": "oracle-linux"}),
    "canonical": ({"nodes.os": "ubuntu"},),
    "postgresql": ({"workload.product": "postgresql"},),
    "patroni": ({"cluster.service": "patroni", "workload.product": "postgresql"},),
    "mariadb": ({"workload.product": "mariadb"},),
    "broadcom": ({"nodes.hypervisor": "vmware"},),
    # Of these only documents about certain releases were found, so they are not named for others.
    "proxmox": ({"nodes.hypervisor": "proxmox-ve", "nodes.hypervisor_version": KNOWN},),
    "xcp-ng": ({"nodes.hypervisor": "xcp-ng", "nodes.hypervisor_version": KNOWN},),
    "nutanix": ({"nodes.hypervisor": "nutanix-ahv", "nodes.nutanix_aos_version": KNOWN},),
    "sap": (
        {"workload.release": ("sap-hana-1.0", "sap-hana-2.0")},
        {"workload.product": "sap-hana", "nodes.os.architecture": ("s390x", "arm64")},
        {"workload.product": "sap-hana", "nodes.virtual": True},
    ),
    "sios": ({"cluster.service": "lifekeeper", "nodes.os.release": ("rhel-7", "rhel-8", "rhel-9")},),
    "hpe": ({"cluster.service": "serviceguard", "cluster.version": "<=11.99"},),
    "nec": ({"cluster.service": "expresscluster", "workload.release": "2019"},),
    "aws": ({"cluster.shared_storage": "ebs-multi-attach", "cluster.service": "mscs"},),
    "fujitsu": ({"cluster.service": "primecluster", "cluster.version": ("4.4", "4.5"), "cluster.nodes_share_host": True},),
    # These speak of single practices, and promise nothing for a cluster as a whole.
    **dict.fromkeys(("google", "edb", "clusterlabs"), ()),
}
"""An issuer is involved where one of its lines holds for known facts. An issuer that is not in the table is one of a user's own packs."""


class Identity(NamedTuple):
    """A fact without which nobody knows whom to ask."""

    field: str
    question: str


IDENTITY = (
    Identity("nodes.os.release", "Which operating system do the nodes run?"),
    Identity("cluster.service", "Which cluster software moves the service between the nodes?"),
)


class Needed(NamedTuple):
    """A question that must be answered.

    A clause answers it that applies, holds, and `requires` all of these fields or one of `requires_any`, or reads all of `reads`, or one of
    `reads_any`; or that names the question in its own `answers`. `life_cycle`: whether it has to come from life-cycle documents. `fine` is what is said where
    the answer is yes, `ends` what happens on the last day of it; both with places for values. `system`: it is left out where the system's maker is not asked.
    """

    id: str
    question: str
    why: str
    when: When = {}  # noqa: RUF012 - never changed
    requires: tuple[str, ...] = ()
    reads: tuple[str, ...] = ()
    reads_any: tuple[str, ...] = ()
    requires_any: tuple[str, ...] = ()
    life_cycle: bool | None = None
    fine: str = ""
    ends: str = ""
    system: bool = False


PRODUCTS = ("exchange-server", "sql-server", "oracle-database", "postgresql", "mariadb", "sap-hana")
_WITHOUT_RULES_ON_CLUSTERS = ("other", "file-server", "hyper-v", "dhcp-server", "print-server", "mysql", "sap-s4hana", "sap-netweaver")
_OF_THIRD_PARTIES = tuple(one for one in FIELDS["cluster.service"].values if one not in ("mscs", "pacemaker", "red-hat-cluster-suite"))
_BEFORE_2014 = ("sql-server-2005", "sql-server-2008", "sql-server-2008-r2", "sql-server-2012")
_BEYOND_EDITIONS: tuple[When, ...] = (
    {"workload.edition": ("web", "express")},
    {"workload.edition": "standard", "workload.possible_owners": range(3, 1000)},  # type: ignore[dict-item]
)
_RESTRICTED_VOLUMES: When = {
    "nodes.data_compressed": True,
    "nodes.data_encrypted_by_efs": True,
    "nodes.data_storage": ("dynamic-virtual-disk", "fixed-virtual-disk-on-smb-3", "dynamic-virtual-disk-on-smb-3"),
}

NEEDED = (
    Needed(
        "life-cycle-product",
        "Is {workload.release|the product} still within its life cycle?",
        # What Red Hat and SUSE do for SAP HANA does not hang on its release.
        "Every vendor ends all other support with it.",
        {"workload.product": tuple(one for one in PRODUCTS if one != "sap-hana")},
        reads=("workload.release",),
        life_cycle=True,
        fine="{workload.release} is in support[ until {end}].",
        ends="{workload.release} leaves support",
    ),
    Needed(
        "life-cycle-system",
        "Is {nodes.os.release|the operating system} still within its life cycle?",
        "Every vendor ends all other support with it.",
        reads=("nodes.os.release",),
        life_cycle=True,
        fine="{nodes.os.release} is in support[ until {end}].",
        ends="{nodes.os.release} leaves support",
        system=True,
    ),
    Needed(
        "product-on-system",
        "Does {workload.release|this release of the product} run on {nodes.os.release|this operating system}?",
        "The question asked most. A list of systems for all releases of a product together does not answer it.",
        {"workload.product": (*PRODUCTS, "mysql")},
        requires=("workload.release", "nodes.os.release"),
        life_cycle=False,
        fine="{workload.release} is supported on {nodes.os.release}.",
    ),
    Needed(
        "hypervisor",
        "Is {nodes.cloud|nodes.hypervisor|this hypervisor}[ {nodes.hypervisor_version}] supported under {nodes.os.release|this system}?",
        "Vendors list what they support, and the lists differ.",
        {"nodes.virtual": True},
        # A clause that is about one hypervisor, and asks for something else, does not say that it is supported.
        requires_any=(
            "nodes.hypervisor",
            "nodes.cloud",
            "nodes.hypervisor_version",
            "nodes.hypervisor_validated",
            "nodes.listed_by_hypervisor_vendor",
            "nodes.guest_listed",
            "nodes.virtualisation_certified",
        ),
        life_cycle=False,
        fine="{nodes.cloud|nodes.hypervisor} is supported under {nodes.os.release}.",
    ),
    Needed(
        "pool-under-exchange",
        "Is Storage Spaces Direct supported in the cluster of a DAG?",
        "What Windows says of its pools holds for no DAG, which has storage of the cluster only with another maker's replication.",
        {"workload.product": "exchange-server", "cluster.storage_spaces_direct": True},
        requires=("cluster.storage_spaces_direct", "workload.topology"),
    ),
    Needed(
        "cluster-service",
        "Is {cluster.service|this cluster software} supported under {workload.product|the product}?",
        "A product's vendor answers for the cluster software that it knows.",
        {"workload.product": ("exchange-server", "sql-server"), "nodes.os": "windows", "cluster.service": KNOWN},
        reads=("cluster.service",),
        life_cycle=False,
        fine="{cluster.service} is supported under {workload.product}.",
    ),
    Needed(
        "cluster-service",
        "Is {cluster.service|this cluster software} supported under {workload.product|the product}?",
        "That a database runs on a system says nothing of the cluster software there.",
        {"workload.product": ("oracle-database", "postgresql", "mariadb"), "cluster.service": KNOWN},
        requires=("cluster.service", "workload.product"),
        life_cycle=False,
    ),
    Needed(
        "cluster-on-system",
        "Does the maker of {cluster.service|the cluster software} support it on {nodes.os.release|this system}?",
        "The vendor of a system answers for its own cluster software only.",
        {
            "workload.product": (*_WITHOUT_RULES_ON_CLUSTERS, "sap-hana"),
            "cluster.service": _OF_THIRD_PARTIES,
        },
        requires=("cluster.service", "nodes.os.release"),
        life_cycle=False,
    ),
    Needed(
        "partner-cluster",
        "Who answers for {cluster.service|this cluster software} under SQL Server on Linux?",
        "Microsoft names its partners, and leaves cluster and quorum to them.",
        {"workload.product": "sql-server", "nodes.os": ("rhel", "sles", "ubuntu"), "cluster.service": _OF_THIRD_PARTIES},
        requires=("cluster.service", "nodes.os.release"),
        life_cycle=False,
        fine="Microsoft supports SQL Server here; the maker of {cluster.service} answers for cluster and quorum.",
    ),
    Needed(
        "galera-on-system",
        "Is Galera Cluster supported on {nodes.os.release|this system}?",
        "It is cluster software of its own, for which the rules on Pacemaker do not speak.",
        {"workload.topology": "galera-cluster"},
        requires=("workload.topology", "nodes.os.release"),
    ),
    Needed(
        "groups-in-release",
        "Does {workload.release|this release} have availability groups? The documents on them begin with SQL Server 2012.",
        "Rules on groups that name no release do not speak for earlier ones.",
        {"workload.topology": "availability-group", "workload.release": ("sql-server-2005", "sql-server-2008", "sql-server-2008-r2")},
        requires=("workload.topology", "workload.release"),
    ),
    *(
        Needed(
            "cluster-of-edition",
            'Does {workload.edition|this edition} support such a cluster? In SQL Server 2014 it does not; "Features Supported by the '
            'Editions of SQL Server 2012" and its forerunners could not be read.',
            "Every later release limits clusters by its edition.",
            {"workload.release": _BEFORE_2014, "cluster.service": "mscs", **beyond},
            requires=("workload.edition", "workload.release", "cluster.service"),
        )
        for beyond in _BEYOND_EDITIONS
    ),
    *(
        Needed(
            "volumes-of-2010",
            'Does Exchange 2010 support such volumes? This part of "Understanding Storage Configuration" could not be read.',
            "Every later release restricts them.",
            {"workload.release": "2010", field: value},
            requires=(field, "workload.release", "workload.product"),
        )
        for field, value in _RESTRICTED_VOLUMES.items()
    ),
    Needed(
        "domain-role",
        "May the nodes have this role in the domain?",
        "Domain controllers and workgroup clusters are ruled out for most workloads, and people ask about both.",
        {"nodes.os": "windows", "cluster.service": "mscs"},
        reads=("nodes.domain_role",),
    ),
    Needed(
        "hardware",
        "Is the hardware validated for a cluster?",
        "Microsoft supports clusters with shared disks on validated or listed hardware only.",
        {"cluster.service": "mscs", "workload.topology": ("failover-cluster-instance", "single-copy-cluster")},
        reads_any=("cluster.validation", "hardware.catalog_listing"),
    ),
    Needed(
        "hardware",
        "Is the hardware validated for a cluster?",
        "Microsoft supports clusters with shared disks on validated or listed hardware only.",
        {"cluster.service": "mscs", "workload.product": ("other", "hyper-v", "file-server")},
        reads_any=("cluster.validation", "hardware.catalog_listing"),
    ),
    Needed(
        "fencing",
        "What does the vendor of {nodes.os.release|this system} ask of fencing in such a cluster?",
        "Red Hat and SUSE refuse all support without it.",
        {"cluster.service": ("pacemaker", "red-hat-cluster-suite")},
        reads_any=("cluster.fencing_enabled", "cluster.fencing_devices"),
        fine="Fencing is as {issuer} asks for.",
        system=True,
    ),
)


class Differs(NamedTuple):
    """A field in which nodes seldom differ: where they are known to, a requirement that compares them has to apply."""

    field: str
    say: str
    when: When = {}  # noqa: RUF012 - never changed


DIFFERS = (
    Differs("nodes.os.release", "May the nodes of one cluster run different releases of the operating system?"),
    Differs("nodes.os.minor_release", "May the nodes of one cluster run different minor releases of the operating system?"),
    Differs("nodes.os.service_pack", "May the nodes of one cluster run different service packs?", {"nodes.os": "sles"}),
    Differs("nodes.workload_release", "May the nodes of one cluster run different releases of the product?"),
    Differs("nodes.os.architecture", "May the nodes of one cluster have different processor architectures?", {"nodes.os": "windows"}),
    Differs("nodes.domain", "May the nodes of one cluster belong to different domains?", {"nodes.os": "windows"}),
    Differs("nodes.domain_role", "May only some nodes be domain controllers?", {"nodes.os.release": "<=windows-server-2003-r2"}),
    Differs("nodes.multipath_software", "May the machines use different multipath software?", {"nodes.os.release": "azure-local"}),
)
