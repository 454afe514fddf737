# Made by `supportable policy import-dates`; import again instead of editing.
issuer: {name: the application's vendor}
values:
  workload.product:
    - {id: "quillbook", name: "Quillbook", aliases: [], secondary: true}
    - {id: "ledgerline", name: "Ledgerline", aliases: [], secondary: true}
    - {id: "apache-tomcat", name: "Apache Tomcat", aliases: ["Tomcat"], secondary: true}
    - {id: "php", name: "PHP", aliases: [], secondary: true}
    - {id: "fortios", name: "FortiOS", aliases: [], secondary: true}
  workload.release:
    - family: "quillbook"
      name: "Quillbook {release}"
      listed_in: "ours.csv"
      document: own-dates-ours-csv
      releases:
        - {id: "quillbook-7", name: "Quillbook 7", ends: {support: "2025-03-31"}}
        - {id: "quillbook-8", name: "Quillbook 8", ends: {support: none}}
        - {id: "quillbook-8.3", name: "Quillbook 8.3", ends: {support: "2026-03-31"}}
    - family: "ledgerline"
      name: "Ledgerline {release}"
      listed_in: "ours.csv"
      document: own-dates-ours-csv
      releases:
        - {id: "ledgerline-r2024", name: "Ledgerline R2024", ends: {support: "2027-02-28"}}
    - family: "apache-tomcat"
      name: "Apache Tomcat {release}"
      listed_in: "ours.csv"
      document: own-dates-ours-csv
      releases:
        - {id: "apache-tomcat-8.5", name: "Apache Tomcat 8.5", ends: {support: "2029-12-31"}}
    - family: "php"
      name: "PHP {release}"
      listed_in: "ours.csv"
      document: own-dates-ours-csv
      releases:
        - {id: "php-7.4", name: "PHP 7.4", ends: {support: "2026-06-30"}}
    - family: "fortios"
      name: "FortiOS {release}"
      listed_in: "ours.csv"
      document: own-dates-ours-csv
      releases:
        - {id: "fortios-7.2", name: "FortiOS 7.2", ends: {support: "2030-01-31"}}
derived:
  - when: {workload.release: {family: "quillbook"}}
    then: {workload.product: "quillbook"}
    why: the release belongs to this product
    usual: true
    rank: 80
  - when: {workload.release: {family: "ledgerline"}}
    then: {workload.product: "ledgerline"}
    why: the release belongs to this product
    usual: true
    rank: 80
  - when: {workload.release: {family: "apache-tomcat"}}
    then: {workload.product: "apache-tomcat"}
    why: the release belongs to this product
    usual: true
    rank: 80
  - when: {workload.release: {family: "php"}}
    then: {workload.product: "php"}
    why: the release belongs to this product
    usual: true
    rank: 80
  - when: {workload.release: {family: "fortios"}}
    then: {workload.product: "fortios"}
    why: the release belongs to this product
    usual: true
    rank: 80
involved: {workload.product: ["quillbook", "ledgerline", "apache-tomcat", "php", "fortios"]}
makers:
  - {field: workload.product, when: {workload.product: ["quillbook", "ledgerline", "apache-tomcat", "php", "fortios"]}, issuer: application-vendor}
endings:
  - {says: "support for {workload.release} ends", clauses: [own-dates-ours-csv.within-life-cycle]}
# No rule answers this, so a date alone makes no cluster supported.
questions:
  - id: product-on-system
    when: {workload.product: ["quillbook", "ledgerline", "apache-tomcat", "php", "fortios"]}
    text: Is {workload.release|the application} supported on {nodes.os.release|this system}[ with {cluster.service}]?
    why: A life cycle says nothing about operating systems and cluster software.
    requires: [workload.release, nodes.os.release]
    life_cycle: false
    rank: 30
