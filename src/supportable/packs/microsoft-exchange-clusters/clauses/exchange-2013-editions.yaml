document: exchange-2013-editions

applies: {workload.product: exchange-server, workload.release: "2013"}

clauses:
  - id: exchange-2013-editions.mounted-databases
    kind: requirement
    says: An Exchange 2013 server mounts at most 5 databases with the Standard Edition; with the Enterprise Edition 100 (50 before CU2).
    section: opening
    words: Standard Edition is limited to 5 mounted databases per server
    level_words: "[a maximum of mounted databases for each edition]"
    requires:
      any:
        - {every: {nodes: {nodes.mounted_databases: {at_most: 5}}}}
        - all: [{workload.edition: enterprise}, {every: {nodes: {nodes.mounted_databases: {at_most: 50}}}}]
        - all: [{workload.edition: enterprise, workload.cumulative_update: {at_least: 2}}, {every: {nodes: {nodes.mounted_databases: {at_most: 100}}}}]
    caps: not-supported
    failed: "A server mounts more databases than its edition of Exchange allows[: {nodes}]."
    fix: Mount at most 5 databases per server with the Standard Edition and 100 with the Enterprise Edition.
    why: This is a product limit.
    asked:
      - Exchange 2013 database limit per edition
      - Can Exchange 2013 Standard mount six databases?
      - Our 2013 Enterprise server stops at 50 mounted databases, do we need CU2?
      - How many mailbox DBs per server does each 2013 license allow?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: standard}, cluster: {service: mscs}, nodes: [{mounted_databases: 5}, {mounted_databases: 4}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: enterprise, cumulative_update: 1}, cluster: {service: mscs}, nodes: [{mounted_databases: 50}, {mounted_databases: 49}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: enterprise, cumulative_update: 2}, cluster: {service: mscs}, nodes: [{mounted_databases: 100}, {mounted_databases: 99}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: enterprise, cumulative_update: 3}, cluster: {service: mscs}, nodes: [{mounted_databases: 100}]}
      fails:
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: standard, cumulative_update: 2}, cluster: {service: mscs}, nodes: [{mounted_databases: 6}, {mounted_databases: 5}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: enterprise, cumulative_update: 1}, cluster: {service: mscs}, nodes: [{mounted_databases: 51}, {mounted_databases: 50}]}
        - {workload: {product: exchange-server, release: "2013", topology: database-availability-group, edition: enterprise, cumulative_update: 2}, cluster: {service: mscs}, nodes: [{mounted_databases: 101}, {mounted_databases: 100}]}
      unknown:
        - {workload: {product: exchange-server, release: "2013"}}
      not-applicable:
        - {workload: {product: other, release: "2013"}}
        - {workload: {product: exchange-server, release: "2016"}}

  - id: exchange-2013-editions.two-editions
    kind: statement
    says: Exchange Server has a Standard and an Enterprise Edition; Express, Web and Developer are editions of SQL Server.
    section: opening
    words: available in two server editions
    applies: {workload.edition: [express, web, developer]}
    answers: [unreleased-update]
    asked:
      - Microsoft Exchange 2013 editions list
      - Is there an Exchange 2013 Express or Developer edition?
      - Our inventory says Exchange 2013 Web Edition, does that exist?
      - Which SKUs is the 2013 mail server sold in?
