document: KB5122767

applies: {workload.product: sql-server}

clauses:
  - id: kb5122767.released
    kind: requirement
    says: SQL Server is supported on a distribution from the release date of that SQL Server version, or of the cumulative update that it needs there.
    section: SQL Server version list tables
    words: are supported on SQL Server 2022 starting with CU 10
    # Where the table of platforms is silent, a day does not answer for it.
    applies: {every: {nodes: {in_matrix: sql-linux-installation.platforms}}}
    requires: {every: {nodes: {in_matrix: kb5122767.first-days}}}
    caps: limited-or-none
    why: Before that date the distribution is an unsupported operating system, for which KB 4047326 says that support may be limited or none.
    failed: "No build of {workload.release} that supports {nodes.os.release} had been released by that date."
    fix: Use a distribution and a release of SQL Server that were supported together at the time.
    stance: limited
    asked:
      - Since when is SQL Server supported on RHEL 9?
      - Was SQL Server already supported on our Ubuntu version when we installed it?
      - The distro is out but no CU for it has shipped, are we supported yet?
      - On what date did a SQL build for this Linux release become available?
    examples:
      holds:
        - {as_of: "2017-10-02", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2017}, nodes: [{os: {release: rhel-7, minor_release: 7}}]}
        - {as_of: "2019-11-04", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: rhel-7, minor_release: 7}}]}
        - {as_of: "2022-11-16", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: rhel-8}}]}
        - {as_of: "2025-11-18", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2025}, nodes: [{os: {release: rhel-9}}]}
        - {as_of: "2020-04-10", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2017}, nodes: [{os: {release: rhel-8}}]}
        - {as_of: "2020-01-07", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: rhel-8}}]}
        - {as_of: "2020-03-12", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: ubuntu-18.04}}]}
        - {as_of: "2021-04-06", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: ubuntu-20.04}}]}
        - {as_of: "2021-11-22", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: sles-15, service_pack: 3}}]}
        - {as_of: "2023-05-11", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: sles-15, service_pack: 3}}]}
        - {as_of: "2023-11-16", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: rhel-9}}]}
        - {as_of: "2026-01-29", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2025}, nodes: [{os: {release: rhel-10}}]}
      fails:
        - {as_of: "2017-10-01", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2017}, nodes: [{os: {release: rhel-7, minor_release: 7}}]}
        - {as_of: "2019-11-03", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: rhel-7, minor_release: 7}}]}
        - {as_of: "2022-11-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: rhel-8}}]}
        - {as_of: "2025-11-17", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2025}, nodes: [{os: {release: rhel-9}}]}
        - {as_of: "2020-04-09", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2017}, nodes: [{os: {release: rhel-8}}]}
        - {as_of: "2020-04-09", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2017}, nodes: [{os: {release: ubuntu-18.04}}]}
        - {as_of: "2020-01-06", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: rhel-8}}]}
        - {as_of: "2020-03-11", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: ubuntu-18.04}}]}
        - {as_of: "2021-04-05", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: ubuntu-20.04}}]}
        - {as_of: "2021-11-21", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: sles-15, service_pack: 3}}]}
        - {as_of: "2023-05-10", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: sles-15, service_pack: 3}}]}
        - {as_of: "2023-11-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: rhel-9}}]}
        - {as_of: "2023-11-15", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: ubuntu-22.04}}]}
        - {as_of: "2026-01-28", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2025}, nodes: [{os: {release: rhel-10}}]}
        - {as_of: "2026-01-28", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2025}, nodes: [{os: {release: ubuntu-24.04}}]}
        - {as_of: "2023-06-01", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2022}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-9}}]}
      unknown:
        - {as_of: "2023-06-01", known: "2026-12-25", workload: {product: sql-server}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {as_of: "2023-06-01", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: rhel-9}}]}
        - {as_of: "2023-06-01", known: "2026-12-25", workload: {product: sql-server, release: sql-server-2019}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-9}}]}
        - {as_of: "2023-06-01", known: "2026-12-25", workload: {product: other}}
