# Made by `supportable policy import-dates`; import again instead of editing.
document: own-dates-ours-csv
applies: {workload.product: ["quillbook", "ledgerline", "apache-tomcat", "php", "fortios"]}
clauses:
  - id: own-dates-ours-csv.within-life-cycle
    kind: requirement
    says: The release of the application is within its life cycle.
    section: releases
    words: "[the day its support ends, as the file says]"
    requires: {in_matrix: own-dates-ours-csv.releases}
    caps: ended
    failed: "Support for {workload.release} ended[ on {end}]."
    move: Move to a release that is still supported.
    asked: ["Quillbook end of life date", "Ledgerline end of life date", "Apache Tomcat end of life date", "PHP end of life date", "Forti OS end of life date"]
    examples:
      holds:
        - {as_of: "@own-dates-ours-csv/quillbook-7/support", workload: {product: "quillbook", release: "quillbook-7"}}
        - {as_of: "@own-dates-ours-csv/quillbook-8.3/support", workload: {product: "quillbook", release: "quillbook-8.3"}}
        - {as_of: "@own-dates-ours-csv/ledgerline-r2024/support", workload: {product: "ledgerline", release: "ledgerline-r2024"}}
        - {as_of: "@own-dates-ours-csv/apache-tomcat-8.5/support", workload: {product: "apache-tomcat", release: "apache-tomcat-8.5"}}
        - {as_of: "@own-dates-ours-csv/php-7.4/support", workload: {product: "php", release: "php-7.4"}}
        - {as_of: "@own-dates-ours-csv/fortios-7.2/support", workload: {product: "fortios", release: "fortios-7.2"}}
        - {as_of: "2027-01-05", workload: {product: "quillbook", release: "quillbook-8"}}
      fails:
        - {as_of: "@own-dates-ours-csv/quillbook-7/support+1", workload: {product: "quillbook", release: "quillbook-7"}}
        - {as_of: "@own-dates-ours-csv/quillbook-8.3/support+1", workload: {product: "quillbook", release: "quillbook-8.3"}}
        - {as_of: "@own-dates-ours-csv/ledgerline-r2024/support+1", workload: {product: "ledgerline", release: "ledgerline-r2024"}}
        - {as_of: "@own-dates-ours-csv/apache-tomcat-8.5/support+1", workload: {product: "apache-tomcat", release: "apache-tomcat-8.5"}}
        - {as_of: "@own-dates-ours-csv/php-7.4/support+1", workload: {product: "php", release: "php-7.4"}}
        - {as_of: "@own-dates-ours-csv/fortios-7.2/support+1", workload: {product: "fortios", release: "fortios-7.2"}}
      unknown:
        - {as_of: "@own-dates-ours-csv/quillbook-7/support", workload: {product: "quillbook"}}
        - {as_of: "@own-dates-ours-csv/quillbook-7/support+1", workload: {product: "quillbook"}}
        - {as_of: "@own-dates-ours-csv/quillbook-8.3/support", workload: {product: "quillbook"}}
        - {as_of: "@own-dates-ours-csv/quillbook-8.3/support+1", workload: {product: "quillbook"}}
        - {as_of: "@own-dates-ours-csv/ledgerline-r2024/support", workload: {product: "ledgerline"}}
        - {as_of: "@own-dates-ours-csv/ledgerline-r2024/support+1", workload: {product: "ledgerline"}}
        - {as_of: "@own-dates-ours-csv/apache-tomcat-8.5/support", workload: {product: "apache-tomcat"}}
        - {as_of: "@own-dates-ours-csv/apache-tomcat-8.5/support+1", workload: {product: "apache-tomcat"}}
        - {as_of: "@own-dates-ours-csv/php-7.4/support", workload: {product: "php"}}
        - {as_of: "@own-dates-ours-csv/php-7.4/support+1", workload: {product: "php"}}
        - {as_of: "@own-dates-ours-csv/fortios-7.2/support", workload: {product: "fortios"}}
        - {as_of: "@own-dates-ours-csv/fortios-7.2/support+1", workload: {product: "fortios"}}
        - {as_of: "2027-01-05", workload: {product: "quillbook"}}
      not-applicable:
        - {as_of: "2027-01-05", workload: {product: "other"}}
