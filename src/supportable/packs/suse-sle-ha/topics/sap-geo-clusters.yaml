parts:
  - of: doc-sleha-concepts.no-geo-clusters-for-sap
    rules:
      - uses: booth
        caps: not-supported
        failed: Geo clusters support no replication of SAP.
        fix: Use one cluster that is stretched over the sites.
