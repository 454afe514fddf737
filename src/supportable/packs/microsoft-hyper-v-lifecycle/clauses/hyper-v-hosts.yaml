document: hyper-v-hosts

# For SQL Server, and for guests from Windows Server 2016 on, the documents on guests give the same dates.
# One other guest is enough, so that the rules also apply where the list of nodes may be incomplete.
applies:
  all:
    - some: {nodes: {all: [{nodes.hypervisor: hyper-v}, {not: {nodes.os.release: {at_least: windows-server-2016}}}]}}
    - not: {workload.product: sql-server}

clauses:
  - id: hyper-v-hosts.within-life-cycle
    kind: requirement
    says: The Windows Server release of the Hyper-V hosts is within its life cycle.
    section: releases of each product
    words: "[each service pack with the day on which its support ends]"
    requires: {every: {nodes: {any: [{nodes.hypervisor: {is_not: hyper-v}}, {nodes.cloud: azure}, {in_matrix: hyper-v-hosts.releases}]}}}
    caps: paid-updates-alone
    why: No field says whether the hosts have paid updates. Hosts that are also past those fail the next rule. In Azure the hosts are Microsoft's.
    failed: "Support for the hosts, Hyper-V {nodes.hypervisor_version}, ended[ on {end}]."
    move: Move the virtual machines to newer hosts.
    asked:
      - Hyper-V end of life dates
      - When does support for Hyper-V 2016 end?
      - Our Linux guests run on old Hyper-V hosts, are these still supported?
      - How long does a Hyper-V host get security patches?
    examples:
      holds:
        - {as_of: "@microsoft-lifecycle-data/windows-server-2008-sp2/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2008"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2008-r2-sp1/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2008 R2"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2012/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2012-r2/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012 R2"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2016/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2016"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2019/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2019"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2022/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2022"}]}
        - {as_of: "@endoflife-windows-server/windows-server-2025/support", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2025"}]}
        - {as_of: "2026-12-18", workload: {product: other}, nodes: [{os: {release: windows-server-2012-r2}, hypervisor: hyper-v, cloud: azure, hypervisor_version: "2012"}, {os: {release: rhel-9}, hypervisor: none}]}
      fails:
        - {as_of: "@microsoft-lifecycle-data/windows-server-2008-sp2/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2008"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2008-r2-sp1/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2008 R2"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2012/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2012-r2/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012 R2"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2016/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2016"}, {os: {release: rhel-9}, hypervisor: none}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2019/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2019"}]}
        - {as_of: "@microsoft-lifecycle-data/windows-server-2022/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2022"}]}
        - {as_of: "@endoflife-windows-server/windows-server-2025/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2025"}]}
      unknown:
        - {as_of: "@endoflife-windows-server/windows-server-2025/support+1", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none}]}
      not-applicable:
        - {as_of: "2026-12-18", workload: {product: other}, nodes: [{os: {release: windows-server-2019}, hypervisor: hyper-v}]}
        - {as_of: "2026-12-18", workload: {product: other}, nodes: [{os: {release: windows-server-2016}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}, {os: {release: rhel-9}, hypervisor: none}]}
        - {as_of: "2026-12-18", workload: {product: sql-server}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}]}
        - {as_of: "2026-12-18", workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: vmware, cloud: none, hypervisor_version: "2012"}]}

  - id: hyper-v-hosts.past-paid-updates
    kind: requirement
    says: Hyper-V 2012 R2 and earlier get no updates, not even paid ones.
    section: releases of each product
    words: "[each service pack with the day on which its support ends]"
    effective: {from: "@microsoft-lifecycle-data/windows-server-2012/extended+1"}
    requires: {every: {nodes: {any: [{nodes.hypervisor: {is_not: hyper-v}}, {nodes.cloud: azure}, {not: {nodes.hypervisor_version: ["2008", "2008 R2", "2012", "2012 R2"]}}]}}}
    caps: support-ended
    why: The Extended Security Updates of these releases have ended.
    failed: "The hosts, Hyper-V {nodes.hypervisor_version}, no longer receive updates."
    move: Move the virtual machines to newer hosts.
    asked:
      - Linux guest on a Hyper-V host after ESU
      - Does Hyper-V 2012 R2 still get paid updates?
      - The last ESU year of our Hyper-V hosts is over, what about the Linux machines on them?
      - Can I still buy patches for Hyper-V 2008 R2?
    examples:
      holds:
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2016"}, {os: {release: rhel-9}, hypervisor: none}]}
        - {workload: {product: other}, nodes: [{os: {release: windows-server-2012-r2}, hypervisor: hyper-v, cloud: azure, hypervisor_version: "2012"}]}
      fails:
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2008"}]}
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2008 R2"}]}
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}, {os: {release: rhel-9}, hypervisor: none}]}
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012 R2"}]}
      unknown:
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none}]}
      not-applicable:
        - {as_of: "2026-12-18", workload: {product: other}, nodes: [{os: {release: windows-server-2019}, hypervisor: hyper-v}]}
        - {workload: {product: other}, nodes: [{os: {release: windows-server-2016}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}, {os: {release: rhel-9}, hypervisor: none}]}
        - {workload: {product: sql-server}, nodes: [{os: {release: rhel-9}, hypervisor: hyper-v, cloud: none, hypervisor_version: "2012"}]}
        - {workload: {product: other}, nodes: [{os: {release: rhel-9}, hypervisor: vmware, cloud: none, hypervisor_version: "2012"}]}
