# Product details that the answer and the tools need.

dates_from: {product: "red-hat-openshift", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

numbered_releases:
  - field: nodes.hypervisor_version
    when: {nodes.hypervisor: openshift-virtualization}
    name: OpenShift Virtualization {release}
    hosts: true
    source: endoflife.date, products/red-hat-openshift, `releaseDate`, commit a70eca337600; a secondary source
    document: endoflife-red-hat-openshift
    releases:
      - {release: "4.7", with: {nodes.hypervisor_version: {below: "4.8"}}, out: "2021-02-24", ends: {support: "2022-08-24"}}
      - {release: "4.8", with: {nodes.hypervisor_version: {below: "4.9"}}, out: "2021-07-27", ends: {support: "2023-01-27"}}
      - {release: "4.9", with: {nodes.hypervisor_version: {below: "4.10"}}, out: "2021-10-18", ends: {support: "2023-04-18"}}
      - {release: "4.10", with: {nodes.hypervisor_version: {below: "4.11"}}, out: "2022-03-10", ends: {support: "2023-09-10"}}
      - {release: "4.11", with: {nodes.hypervisor_version: {below: "4.12"}}, out: "2022-08-10", ends: {support: "2024-02-10"}}
      - {release: "4.12", with: {nodes.hypervisor_version: {below: "4.13"}}, out: "2023-01-17", ends: {support: "2024-07-17"}}
      - {release: "4.13", with: {nodes.hypervisor_version: {below: "4.14"}}, out: "2023-05-17", ends: {support: "2024-11-17"}}
      - {release: "4.14", with: {nodes.hypervisor_version: {below: "4.15"}}, out: "2023-10-31", ends: {support: "2025-05-01"}}
      - {release: "4.15", with: {nodes.hypervisor_version: {below: "4.16"}}, out: "2024-02-27", ends: {support: "2025-08-27"}}
      - {release: "4.16", with: {nodes.hypervisor_version: {below: "4.17"}}, out: "2024-06-27", ends: {support: "2025-12-27"}}
      - {release: "4.17", with: {nodes.hypervisor_version: {below: "4.18"}}, out: "2024-10-01", ends: {support: "2026-04-01"}}
      - {release: "4.18", with: {nodes.hypervisor_version: {below: "4.19"}}, out: "2025-02-25", ends: {support: "2026-08-25"}}
      - {release: "4.19", with: {nodes.hypervisor_version: {below: "4.20"}}, out: "2025-06-17", ends: {support: "2026-12-17"}}
      - {release: "4.20", with: {nodes.hypervisor_version: {below: "4.21"}}, out: "2025-10-21", ends: {support: "2027-04-21"}}
      - {release: "4.21", with: {nodes.hypervisor_version: {below: "4.22"}}, out: "2026-02-03", ends: {support: "2027-08-03"}}
      - {release: "4.22", with: {nodes.hypervisor_version: {below: "4.23"}}, out: "2026-06-09", ends: {support: "2027-12-31"}}
      - {release: "5.0", with: {nodes.hypervisor_version: {below: "5.1"}}, out: "2026-11-03", ends: {support: "2028-11-30"}}
