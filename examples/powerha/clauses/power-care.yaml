document: power-care
applies: {cluster.service: powerha}

clauses:
  - id: power-care.release
    kind: requirement
    says: PowerHA is covered on the releases of AIX in the table, until their last day.
    section: lines 2 and 3
    words: PowerHA is covered on AIX 7.2 and AIX 7.3
    requires: {every: {nodes: {in_matrix: power-care.releases}}}
    caps: not-covered
    # Nothing is "supported" until a rule answers each question that must be answered.
    answers: [life-cycle-system, cluster-on-system]
    failed: "PowerHA on {nodes.os.release} is not covered[ since {end}]."
    fix: Upgrade AIX.
    asked:
      - Which AIX levels can run PowerHA?
      - Is HACMP on our old AIX out of support?
    examples:
      holds:
        - {as_of: "2023-12-31", cluster: {service: powerha}, nodes: [{os: {release: aix-7.1}}]}
        - {as_of: "2030-12-31", cluster: {service: powerha}, nodes: [{os: {release: aix-7.2}}]}
        - {as_of: "2035-12-31", cluster: {service: powerha}, nodes: [{os: {release: aix-7.3}}]}
      fails:
        - {as_of: "2024-01-01", cluster: {service: powerha}, nodes: [{os: {release: aix-7.3}}, {os: {release: aix-7.1}}]}
        - {as_of: "2031-01-01", cluster: {service: powerha}, nodes: [{os: {release: aix-7.2}}]}
        - {as_of: "2036-01-01", cluster: {service: powerha}, nodes: [{os: {release: aix-7.3}}]}
        - {as_of: "2026-01-01", cluster: {service: powerha}, nodes: [{os: {release: rhel-9}}]}
      unknown:
        - {as_of: "2026-01-01", cluster: {service: powerha}}
      not-applicable:
        - {as_of: "2026-01-01", cluster: {service: pacemaker}, nodes: [{os: {release: aix-7.1}}]}

  - id: power-care.nodes
    kind: requirement
    says: A PowerHA cluster has at most 16 nodes.
    section: line 4
    words: A cluster has at most 16 nodes
    requires: {count: {nodes: {at_most: 16}}}
    caps: not-covered
    failed: The cluster has more than 16 nodes.
    fix: Split it into clusters of at most 16 nodes.
    asked:
      - How many LPARs can one PowerHA cluster have?
      - Maximum size of an HACMP cluster
    examples:
      holds:
        - {cluster: {service: powerha}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      fails:
        - {cluster: {service: powerha}, nodes: [{}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}, {}]}
      unknown:
        - {cluster: {service: powerha}}

  - id: power-care.spare-repository
    kind: recommendation
    says: Keep a spare repository disk.
    section: line 5
    words: Keep a spare repository disk
    requires: {cluster.repository_disks: {at_least: 2}}
    asked:
      - Is one repository disk enough for PowerHA?
    examples:
      holds:
        - {cluster: {service: powerha, repository_disks: 2}}
      fails:
        - {cluster: {service: powerha, repository_disks: 1}}
      unknown:
        - {cluster: {service: powerha}}

  - id: power-care.features
    kind: statement
    says: Live Partition Mobility is covered from AIX 7.3 on, and enhanced concurrent volume groups are; workload partitions are not.
    section: line 6
    words: Live Partition Mobility is covered from AIX 7.3 on
    asked:
      - Can we move a PowerHA node with LPM?
      - Are WPARs covered?

  - id: power-care.size
    kind: statement
    says: A PowerHA cluster has at most 64 resource groups.
    section: line 7
    words: A cluster has at most 64 resource groups
    asked:
      - How many resource groups can PowerHA have?
