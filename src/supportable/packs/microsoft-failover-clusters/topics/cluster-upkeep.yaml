parts:
  - of: cluster-validation.after-a-restore
    rules:
      - {uses: restored-without-validation, caps: not-supported, failed: A restored system is not supported until it has been validated., fix: Run `Test-Cluster` on all nodes.}
  - of: failover-cluster-support-policy.changes-validated
    rules:
      - {uses: major-change-without-validation, caps: not-as-asked, failed: The cluster was not validated again after a major change., fix: Run `Test-Cluster` on all nodes.}
      - {uses: validated-after-change, provided: it passed}
  - of: cluster-validation.minor-changes
    rules:
      - {uses: minor-change-without-validation, provided: the cluster passed its validation before}
  - of: cluster-validation.in-production
    rules:
      - uses: storage-tests-skipped-for-new-hardware
        caps: not-as-asked
        failed: A new cluster, node or array needs the storage tests, too.
        fix: Run all tests; a spare LUN avoids downtime.
      - {uses: storage-tests-skipped, provided: "the cluster passed all tests before, and its servers and storage are unchanged"}
      - {uses: validation-in-production, provided: disks in use are left out of the storage tests}
  - of: cluster-aware-updating.one-domain
    rules:
      - uses: cluster-aware-updating
        requires: {cluster.workgroup: false}
        caps: not-as-asked
        failed: Cluster-Aware Updating needs all nodes in one Active Directory domain.
        fix: Update the nodes one by one, or join them to a domain.
        provided: nothing else installs updates on the nodes by itself
      - uses: cau-from-another-domain
        caps: not-as-asked
        failed: Cluster-Aware Updating needs all nodes and its coordinator in one Active Directory domain.
        fix: Let the cluster update itself, or coordinate it from a machine of its domain.
  - of: cluster-aware-updating.no-other-updates
    rules:
      - uses: [cluster-aware-updating, other-automatic-updates]
        id: other-automatic-updates
        caps: not-as-asked
        failed: Beside Cluster-Aware Updating something else installs updates on the nodes by itself.
        fix: Exclude the nodes from all other automatic updates.
  - of: cluster-updates.same-on-all
    rules:
      - {uses: different-patch-levels, applies: {workload.product: {is_not: sql-server}}, caps: not-as-asked, failed: The nodes have different updates., fix: Install the same on all.}
      - {uses: different-updates-while-patching, provided: all nodes get the same updates in the end}
      - {uses: same-patch-levels}
  - of: cluster-rolling-upgrade.in-place
    rules:
      - {uses: node-upgraded-in-place}
      - {uses: upgrade-without-downtime, applies: {any: [{workload.product: hyper-v}, {workload.topology: scale-out-file-server}]}}
  - of: cluster-rolling-upgrade.next-release
    rules:
      - uses: os-upgrade-from
        requires:
          any:
            - {uses.os-upgrade-from: windows-server-2012-r2, every: {nodes: {nodes.os.release: windows-server-2016}}}
            - {uses.os-upgrade-from: windows-server-2016, every: {nodes: {nodes.os.release: windows-server-2019}}}
            - {uses.os-upgrade-from: windows-server-2019, every: {nodes: {nodes.os.release: windows-server-2022}}}
            - {uses.os-upgrade-from: windows-server-2022, every: {nodes: {nodes.os.release: windows-server-2025}}}
        caps: not-supported
        failed: A cluster is upgraded only to the next release of Windows Server, and from 2012 R2 at the earliest.
        fix: Upgrade one release at a time, or move the workload to a new cluster.
        provided: the nodes are upgraded one at a time
      - uses: three-releases
        caps: not-supported
        failed: A cluster has at most two releases of Windows Server in it, one following the other.
        fix: Finish one upgrade before the next begins.
  - of: windows-upgrade-paths.in-place
    rules:
      - uses: os-upgrade-from
        requires:
          any:
            - {uses.os-upgrade-from: [windows-server-2012, windows-server-2012-r2], every: {nodes: {nodes.os.release: windows-server-2016}}}
            - {uses.os-upgrade-from: [windows-server-2012-r2, windows-server-2016], every: {nodes: {nodes.os.release: windows-server-2019}}}
            - {uses.os-upgrade-from: [windows-server-2016, windows-server-2019], every: {nodes: {nodes.os.release: windows-server-2022}}}
            - {uses.os-upgrade-from: {at_least: windows-server-2012-r2, at_most: windows-server-2022}, every: {nodes: {nodes.os.release: windows-server-2025}}}
        caps: not-supported
        failed: Windows Server cannot be upgraded in place over so many releases.
        fix: Upgrade in several steps, or install it anew.
  - of: windows-upgrade-paths.restrictions
    rules:
      - {uses: upgrade-changes-installation, caps: not-supported, failed: An in-place upgrade cannot make this change., fix: Install the server anew.}
      - {uses: upgrade-to-datacenter}
  - of: cluster-rolling-upgrade.functional-level
    rules:
      - uses: rollback-after-functional-level
        caps: not-supported
        failed: Once the functional level of a cluster is raised there is no way back to the older release.
        fix: Restore the cluster from a backup made before it was raised.
      - uses: functional-level-raised-early
        caps: not-supported
        failed: The functional level is raised only when all nodes are up and run the new release.
        fix: Upgrade or evict the remaining nodes first.
      - {uses: rollback-before-functional-level}
  - of: cluster-rolling-upgrade.end-soon
    rules:
      - uses: storage-changed-in-mixed-mode
        caps: not-as-asked
        failed: With two releases in a cluster, no storage should be created or resized.
        fix: Finish the upgrade first.
      - {uses: managed-from-older-node, caps: not-as-asked, failed: "With two releases in a cluster, it is managed from a newer node.", fix: Manage it from a node that is upgraded.}
      - {uses: managed-from-newer-node}
