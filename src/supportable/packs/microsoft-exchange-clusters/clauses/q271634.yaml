document: Q271634

applies: {workload.product: exchange-server, workload.release: "5.5", cluster.service: mscs}

clauses:
  - id: q271634.fixes-are-not-cluster-aware
    kind: statement
    says: Fixes in the SMS Installer format are not cluster-aware; they are applied node by node, with the Exchange cluster group stopped and moved manually.
    section: More information
    words: SMS Installer fixes are not cluster aware
    asked:
      - Apply an Exchange 5.5 hotfix on a cluster
      - Do 5.5 patches update both nodes automatically?
      - I have an SMS Installer QFE, must I take the Exchange group offline and fail over manually?
      - How do I patch clustered Exchange 5.5?
