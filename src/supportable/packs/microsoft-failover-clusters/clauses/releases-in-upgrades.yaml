document: cluster-rolling-upgrade

clauses:
  - id: cluster-rolling-upgrade.no-older-node
    kind: requirement
    says: A node runs the release that matches the cluster functional level, or the next one, but no earlier release.
    section: Step 5
    words: you can't add nodes running earlier versions of Windows Server
    # The verdict on a cluster of SQL Server waits for the level only where an upgrade has left two releases in it.
    applies:
      all:
        - {cluster.service: mscs}
        - {not: {workload.product: exchange-server}}
        - {any: [{not: {workload.product: sql-server}}, {not: {same: nodes.os.release}}]}
        - {every: {nodes: {nodes.os.release: {at_least: windows-server-2012-r2}}}}
        - {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}
    requires: {every: {nodes: {in_matrix: cluster-rolling-upgrade.levels}}}
    caps: not-supported
    why: The page says that such a node cannot be added.
    failed: "{nodes.os.release} is older than the cluster's functional level."
    fix: Upgrade the node to the release of that level before it joins; the level cannot be lowered.
    asked:
      - add older OS node to cluster
      - Can a Windows Server 2016 node join a 2019 cluster?
      - After Update-ClusterFunctionalLevel the old host cannot rejoin, why?
      - Which OS versions are accepted at a given cluster functional level?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2012-r2}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2016}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2019}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2022}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: sql-server}, cluster: {service: mscs, functional_level: windows-server-2019}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2022}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2016}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2019}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2022}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2019}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2022}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2016}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2022}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2019}}, {os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2022}}, {os: {release: windows-server-2025}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2019}, nodes: [{os: {release: windows-server-2025}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2012-r2}, nodes: [{os: {release: windows-server-2019}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2016}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: none}, nodes: [{os: {release: windows-server-2012-r2}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2012-r2}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: none}, nodes: [{os: {release: windows-server-2016}}]}
      not-applicable:
        - {workload: {product: sql-server}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper, functional_level: windows-server-2025}, nodes: [{os: {release: windows-server-2022}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2016}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: other}, cluster: {service: mscs, functional_level: windows-server-2012-r2}, nodes: [{os: {release: windows-server-2012-r2}}]}

  - id: cluster-rolling-upgrade.from-2012-r2
    kind: requirement
    says: Rolling upgrades are not available for clusters on Windows Server 2012 or earlier; they start with 2012 R2.
    section: Requirements and limitations
    words: Start with a Failover Cluster running Windows Server 2012 R2 or newer
    level_words: "[not available before Windows Server 2012 R2]"
    applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: [windows-server-2012, windows-server-2012-r2]}}}, {every: {nodes: {nodes.os.release: {below: windows-server-2016}}}}]}
    requires: {same: nodes.os.release}
    caps: not-supported
    why: As with the rule on consecutive releases, no page allows another way to have two releases in a cluster.
    failed: There is no rolling upgrade from Windows Server 2012 or earlier, and the nodes run {nodes.os.release}.
    fix: Build a separate cluster with the newer release, and move the application.
    asked:
      - rolling upgrade from Server 2012
      - Can I add a 2012 R2 node to a Windows Server 2012 cluster?
      - We are on 2012 non-R2 and want to upgrade one host at a time, possible?
      - What is the oldest version that supports mixed-OS cluster mode?
    examples:
      holds:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2012}}]}
      fails:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}, {os: {release: windows-server-2012-r2}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2012-r2}}]}
      unknown:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008-r2}}]}
        - {workload: {product: other}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}, {os: {release: windows-server-2016}}]}
        - {workload: {product: exchange-server}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2012}}]}
        - {workload: {product: other}, cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2012}}]}
