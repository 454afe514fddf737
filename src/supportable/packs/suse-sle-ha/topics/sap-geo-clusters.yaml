parts:
  - of: doc-sleha-concepts.no-geo-clusters-for-sap
    example: {cluster: {service: pacemaker, geographically_dispersed: true}, workload: {product: sap-hana}, nodes: [{os: {release: sles-12}}]}
    examples:
      holds:
        - {cluster: {service: pacemaker, geographically_dispersed: true}, workload: {product: sap-hana}, nodes: [{os: {release: "windows-nt-4.0"}}, {os: {release: sles-12}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true}, workload: {product: sap-hana}, nodes: [{os: {release: sles-15}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true}, workload: {product: sap-s4hana}, nodes: [{os: {release: sles-12}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true}, workload: {product: sap-netweaver}, nodes: [{os: {release: sles-12}}]}
      not-applicable:
        - {cluster: {geographically_dispersed: true, service: mscs}, workload: {product: sap-hana}}
        - {cluster: {service: pacemaker, geographically_dispersed: true}, workload: {product: sap-hana}, nodes: [{os: {release: "windows-nt-4.0"}}]}
        - {cluster: {service: pacemaker}, workload: {product: exchange-server}, nodes: [{os: {release: sles-12}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: false}, workload: {product: sap-hana}, nodes: [{os: {release: sles-12}}]}
    rules:
      - uses: booth
        caps: not-supported
        failed: Geo clusters do not support SAP replication.
        fix: Use a single cluster stretched across the sites.
