# Replicas or nodes of SQL Server that differ in release, update, edition or collation.
parts:
  - of: availability-groups-upgrades.rolling
    rules:
      - uses: same-patch-level
      - {uses: secondaries-upgraded-first, provided: the other replicas follow at once}
      - uses: different-patch-levels
        requires: {cluster.rolling_upgrade: workload}
        caps: not-supported
        failed: The replicas have different versions, which is supported only during a rolling upgrade.
        fix: Bring all replicas to one version, the secondaries first.
      - uses: different-sql-releases
        applies: {workload.distributed_availability_group: false}
        requires: {cluster.rolling_upgrade: workload}
        caps: not-supported
        failed: The replicas have different releases, which is supported only during a rolling upgrade.
        fix: Bring all replicas to one release, the secondaries first.

  - of: failover-cluster-instances.same-updates
    rules:
      - uses: different-patch-levels
        applies: {cluster.rolling_upgrade: none}
        caps: requirement-not-met
        failed: The nodes of the instance have different updates.
        fix: Install the same updates of Windows and SQL Server on every node.
      - uses: different-sql-releases
        applies: {cluster.rolling_upgrade: none}
        caps: requirement-not-met
        failed: The nodes of the failover cluster instance have different releases of SQL Server.
        fix: Finish the upgrade on every node, or install the newer release as an instance of its own.

  - of: availability-groups-prerequisites.alike
    rules:
      - uses: same-collation
      - uses: different-collations
        caps: requirement-not-met
        failed: The instances of the availability group have different collations.
        fix: Install all of them with one server collation.

  - of: basic-availability-groups.standard-alone
    rules:
      - uses: standard-and-enterprise-replicas
        caps: not-supported
        failed: Standard and Enterprise edition cannot be mixed in one availability group.
        fix: Use one edition on all replicas.
