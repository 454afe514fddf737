document: sql-linux-installation

applies: {workload.product: sql-server}

clauses:
  - id: sql-linux-installation.general-support
    kind: requirement
    says: Support ends with the life cycle of the distribution; the page does not say whether a paid extension (ELS, LTSS, Ubuntu Pro) is part of it.
    section: Support policy
    words: the end of the distribution's support lifecycle
    applies: {every: {nodes: {in_matrix: sql-linux-installation.past-general-support}}}
    # Without an extension the life cycle of the distribution fails by itself.
    requires: {every: {nodes: {in_matrix: sql-linux-installation.extensions}}}
    caps: limited-or-none
    why: Past its life cycle the distribution is an unsupported operating system, for which KB 4047326 says that support may be limited or none.
    failed: "{nodes.os.release} is past its life cycle."
    fix: Move to a distribution in general support.
    stance: limited
    asked:
      - SQL Server on an EOL Linux distro?
      - Is SQL Server still supported on RHEL 7 with ELS?
      - Our Ubuntu LTS is out of standard support but we pay for ESM, is mssql covered?
      - Does SUSE LTSS prolong Microsoft's support for SQL?
    examples:
      holds:
        - {as_of: "2024-07-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-7, extended_support: none}}]}
        - {as_of: "2024-11-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: sles-12, extended_support: none}}]}
        - {as_of: "2024-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: sles-15, service_pack: 4, extended_support: none}}]}
        - {as_of: "2023-06-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: ubuntu-18.04, extended_support: none}}]}
        - {as_of: "2025-06-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: ubuntu-20.04, extended_support: none}}]}
        - {as_of: "2024-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: sles-15, service_pack: 3, extended_support: none}}]}
      unknown:
        - {as_of: "2026-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-7, extended_support: extended-life-cycle-premium}}]}
        - {as_of: "2026-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-7, extended_support: none}}, {os: {release: rhel-7, extended_support: extended-life-cycle-premium}}]}
      not-applicable:
        - {as_of: "2024-06-30", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-7, extended_support: none}}]}
        - {as_of: "2024-10-31", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: sles-12, extended_support: none}}]}
        - {as_of: "2023-12-31", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: sles-15, service_pack: 4, extended_support: none}}]}
        - {as_of: "2023-05-31", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: ubuntu-18.04, extended_support: none}}]}
        - {as_of: "2025-05-31", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: ubuntu-20.04, extended_support: none}}]}
        - {as_of: "2026-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: sles-15, service_pack: 5, extended_support: none}}]}
        - {as_of: "2026-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-8, service_pack: 4, extended_support: none}}]}
        - {as_of: "2026-01-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-7, extended_support: none}}, {os: {release: rhel-8, extended_support: none}}]}
        - {as_of: "2026-01-01", known: "2026-12-25", workload: {product: other}, nodes: [{os: {release: rhel-7, extended_support: none}}]}
