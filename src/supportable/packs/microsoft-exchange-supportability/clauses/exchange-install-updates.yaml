document: exchange-install-updates

applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}}

clauses:
  - id: exchange-install-updates.no-way-back
    kind: statement
    says: A cumulative update (CU) cannot be uninstalled or rolled back; uninstalling it removes Exchange from the server.
    section: opening
    words: you can't uninstall the new version to revert to the previous version
    stance: not-allowed
    asked:
      - Exchange CU rollback
      - Can I uninstall an Exchange cumulative update?
      - The new CU broke OWA, how do I revert to the previous build?
      - Is a downgrade possible as backout plan for Exchange patching?
