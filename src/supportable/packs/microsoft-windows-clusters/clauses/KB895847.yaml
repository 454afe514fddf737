document: KB895847

applies: {workload.product: exchange-server}

clauses:
  - id: kb895847.support-boundary
    kind: requirement
    says: The vendor of third-party replication supports the replicated Exchange data.
    section: Introduction
    words: when Exchange is used together with a third-party replication mechanism
    applies: {workload.release: ["2007", "2010"]}
    requires: {in_matrix: kb895847.mechanisms}
    caps: other-vendor-supports-the-data
    failed: The data is replicated by third-party software; its vendor supports the replicated data, not Microsoft.
    fix: Use Exchange's own replication, or get a support contract with the vendor.
    why: The sentences were not read for these releases; for 2000 and 2003 the vendor's own summary is known (exchange-replication-blog). Consult KB 895847.
    stance: limited
    asked:
      - Third-party replication support for Exchange 2007 and 2010
      - Does Microsoft support SAN replication of Exchange 2010 databases?
      - We plan SRDF or Double-Take for Exchange 2007 DR, who covers what?
      - Where is the line between Microsoft and the replication vendor?
      - Which policy applies to multi-site mirroring of Exchange 2010 by another product?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007"}, replication: {mechanism: continuous-replication}}
        - {workload: {product: exchange-server, release: "2007"}, replication: {mechanism: none}}
        - {workload: {product: exchange-server, release: "2010"}, replication: {mechanism: continuous-replication}}
      unknown:
        - {workload: {release: "2007"}, replication: {mechanism: continuous-replication}}
        - {workload: {product: exchange-server, release: "2007"}, replication: {mechanism: third-party}}
      not-applicable:
        - {workload: {product: sql-server, release: "2007"}, replication: {mechanism: continuous-replication}}
        - {workload: {product: exchange-server, release: "2000"}, replication: {mechanism: continuous-replication}}

  - id: kb895847.kinds
    kind: statement
    says: Replication is classed as synchronous or asynchronous, and as host-based or storage-based; host-based replication usually works through a filter driver.
    section: Kinds of replication mechanism
    words: The replication mechanism uses synchronous replication or asynchronous replication
    applies: {workload.release: ["2000", "2003", "2007", "2010"], replication.mechanism: third-party}
    asked:
      - Types of Exchange data replication
      - Does host-based replication use a filter driver?
      - We are comparing array mirroring with Double-Take, how does Microsoft categorize them?
      - "What classes exist: sync, async, software or hardware based?"

  - id: kb895847.live-data-only
    kind: statement
    says: The policy covers only live data, which Exchange is using.
    section: Introduction
    words: this article only refers to data that is currently accessed
    applies: {workload.release: ["2000", "2003", "2007", "2010"], replication.mechanism: third-party}
    asked:
      - Scope of the Exchange replication policy
      - Does the replication policy apply to backups?
      - We only copy offline snapshots to the DR site, are we affected?
      - Is it just in-use production databases that the multi-site rules cover?
