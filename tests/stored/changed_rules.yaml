# Below each released commit: its rules whose meaning changed before the next release, so that a stored waiver of them lapses.
# Sorted, one a line: `RULE: what changed`.
# A rule that was only rewritten belongs in its pack's `rewritten.yaml` instead (docs/packs/language.md).
38bc4d2b:
  azure-local-stretched.not-from-23h2.azure-local-stretched-cluster: leaves out versions that are known to be older than 23H2
  clustering-requirements.no-dynamic-disks: a requirement again, because a softer verb does not lift it
  distributed-availability-groups.may-differ.distributed-group-replicas: a product maximum ends support
  doc-sleha-sbd.diskless: applies to diskless SBD also where the watchdog is not known to fence
  doc-sleha-sbd.diskless.sbd-watchdog-timeout-seconds: applies to diskless SBD also where the watchdog is not known to fence
  doc-sleha-sbd.diskless.stonith-watchdog-timeout-seconds: applies to diskless SBD also where the watchdog is not known to fence
  doc-sleha-sbd.no-diskless-pair: ends support, because the product cannot work like this
  doc249212.1.not-certified: ends in October 2019, when Oracle replaced the note
  ebs-multi-attach.limits.ebs-io1: also allowed in a cluster other than a Windows one
  exchange-dag.same-exchange-release: leaves a DAG of 2019 and Subscription Edition to the rule on its upgrade
  exchange-database-portability.same-release.database-from-release: allows a database of the same release
  exchange-matrix-2022.clients.other-outlook: also rules out Outlook 2021 with Exchange 2013
  exchange-matrix-2022.forest-level: applies to Exchange 2016 CU23 until the later revision
  exchange-matrix-2022.no-windows-management-framework: allows the framework that Setup of Exchange 2013 requires
  exchange-matrix-2022.no-windows-upgrade-in-place: applies to Exchange 2019 whatever its cumulative update
  exchange-matrix.clients.older-outlook: a closed list ends support
  exchange-matrix.dotnet: applies only on a supported release of Windows
  exchange-matrix.forest-level: leaves Exchange 2016 to a dated rule
  exchange-plan-ha.same-windows: ends support, because it is a condition of membership
  exchange-plan-ha.same-windows.different-windows-in-dag: ends support, because it is a condition of membership
  exchange-virtualization.dynamic-disks: counts Azure Local as Hyper-V
  exchange-virtualization.storage: counts Azure Local as Hyper-V
  expresscluster-guides.database: a statement, because a setup guide is no support matrix
  expresscluster-guides.system: a statement, because a setup guide is no support matrix
  ha-16-requirements.two-communication-paths: no longer refuses a team of interfaces, which the guide does not mention
  ha-16-sbd.diskless-with-three-nodes-or-a-quorum-device: a requirement that ends support, because the product cannot work like this
  kb841696.contact-maker-first: applies to Windows Server's own roles too
  kb841696.everything-else: applies to Windows Server's own roles too
  kb841696.everything-else.datakeeper: applies to Windows Server's own roles too
  kb841696.helps-with-the-rest: applies to Windows Server's own roles too
  kb841696.no-tests-of-its-own: applies to Windows Server's own roles too
  kb841696.qualified-storage: applies to Windows Server's own roles too
  kb841696.refer-when-at-fault: applies to Windows Server's own roles too
  kb841696.signed-drivers: applies to Windows Server's own roles too
  kb841696.software-itself: applies to Windows Server's own roles too
  kb841696.work-with-maker: applies to Windows Server's own roles too
  kb956893.quick-migration.quick-migration: also allowed in a guest cluster, because the page makes no exception
  node-3388681.podman: also applies to RHEL 6
  node-3388681.podman.podman-agent: also rules out RHEL 6
  patroni-replication.three.synchronous-nodes: only a note, because the page gives advice
  patroni-replication.three.synchronous-replicas: only a note, because the page gives advice
  pcs-manual.at-most-three-disks: a product maximum ends support
  production-scope-of-coverage.third-party-software.antivirus: no longer limits support, because the page excludes only the software itself
  production-scope-of-coverage.third-party-software.drbd: no longer limits support, because the page excludes only the software itself
  sle-ha-12-requirements.two-communication-paths: no longer refuses a team of interfaces, which the guide does not mention
  sle-ha-12-sbd.diskless-with-three-nodes: ends support, because the product cannot work like this
  sle-ha-15-requirements.two-communication-paths: no longer refuses a team of interfaces, which the guide does not mention
  soliddriver-joint-support.bring-in-the-partner: also applies to SLES without Pacemaker
  soliddriver-joint-support.fix-or-prove: also applies to SLES without Pacemaker
  soliddriver-joint-support.no-root-cause-analysis: also applies to SLES without Pacemaker
  soliddriver-joint-support.refer-to-the-module-vendor: also applies to SLES without Pacemaker
  soliddriver-joint-support.triage: also applies to SLES without Pacemaker
  sql-server-requirements.no-domain-controller: only a note, for every release, because the pages give advice
a02f2cf6:
  before-installing-failover-clustering.instances.up-to-25: applies from two instances on
  ha-16-requirements.hardware-watchdog: a requirement, because it is an imperative in the list of requirements
  ha-16-requirements.hardware-watchdog.softdog: no longer allows softdog in a cluster that is known to be in production
  rhel-8-kernel-guide.may-request-a-similar-system: also applies to a third party's live patch outside a cluster
  rhel-8-kernel-guide.may-request-reproduction: also applies to a third party's live patch outside a cluster
  rhel-8-kernel-guide.open-a-case-with-the-patch-vendor: also applies to a third party's live patch outside a cluster
  rhel-8-kernel-guide.third-party-policy: also applies to a third party's live patch outside a cluster
6cdb5850:
  endoflife-mssqlserver.additions: no longer applies to Express and Web editions, for which the updates are not sold
cc02afd8:
0c9d3b25:
6d637e06:
75946d48:
32a89f70:
65e2464f:
994306c1:
82cdc4359:
a40c6c9e8:
