parts:
  - of: endoflife-nutanix-aos.maintained
    example: {nodes: [{hypervisor: nutanix-ahv, nutanix_aos_version: "6.8"}]}
    examples:
      holds:
        - {nodes: [{hypervisor: hyper-v, nutanix_aos_version: "6.8"}, {hypervisor: nutanix-ahv, nutanix_aos_version: "6.8"}]}
        - {nodes: [{hypervisor: nutanix-ahv, nutanix_aos_version: "6.8.0.1"}]}
      not-applicable:
        - {nodes: [{nutanix_aos_version: "6.8", hypervisor: hyper-v}]}
        - {nodes: [{hypervisor: nutanix-ahv, nutanix_aos_version: "0.0.1"}]}
        - {nodes: [{nutanix_aos_version: "0.0.1"}, {hypervisor: nutanix-ahv, nutanix_aos_version: "6.8"}]}
    rules:
      - {uses: aos-maintenance}
  - of: endoflife-nutanix-aos.past-maintenance
    example: {as_of: 2026-12-18, nodes: [{hypervisor: nutanix-ahv, nutanix_aos_version: "7.3"}]}
    examples:
      not-applicable: [{as_of: 2025-08-01, nodes: [{hypervisor: nutanix-ahv, nutanix_aos_version: "7.3"}]}]
    rules:
      - {uses: aos-maintenance, caps: past-maintenance, failed: This release of AOS is past its End of Maintenance., fix: Upgrade AOS.}
