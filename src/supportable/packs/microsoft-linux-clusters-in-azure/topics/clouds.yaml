# The databases of SAP in Azure.
parts:
  - of: azure-sap-scenarios.one-instance-of-any-database
    rules:
      - uses: several-sap-database-instances
        caps: not-supported
        failed: One cluster in Azure protects several database instances of SAP.
        fix: Give each instance a cluster of its own.
