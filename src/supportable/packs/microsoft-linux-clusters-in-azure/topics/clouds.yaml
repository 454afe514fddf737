# The databases of SAP in Azure.
parts:
  - of: azure-sap-scenarios.one-instance-of-any-database
    example: {workload: {product: sap-hana}, nodes: [{cloud: azure}]}
    rules:
      - uses: several-sap-database-instances
        caps: not-supported
        failed: One cluster in Azure protects several SAP database instances.
        fix: Give each instance its own cluster.
