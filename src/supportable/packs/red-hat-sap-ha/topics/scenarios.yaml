parts:
  - of: sap-ha-solutions.further-sites
    rules:
      - uses: hana-third-site-in-cluster
        caps: no-assistance
        failed: A third site of SAP HANA is in the cluster.
        fix: Keep the third site outside the cluster.
      - {uses: hana-multi-target, applies: {workload.hana_scenario: performance-optimised}, provided: the third site stays outside the cluster}
  - of: s4hana-cost-optimised.one-cluster
    rules:
      - {uses: central-services-beside-hana, provided: the central services use ENSA2}
  - of: course-rh445.scenarios
    rules:
      - {uses: hana-multi-tier, provided: the third site stays outside the cluster}
      - {uses: hana-tenants}
      - {uses: hana-read-enabled-secondary, applies: {workload.hana_scenario: performance-optimised}}
  - of: hana-multi-target.scale-out
    rules:
      - {uses: hana-multi-target, provided: it is RHEL 8.4 or later}
