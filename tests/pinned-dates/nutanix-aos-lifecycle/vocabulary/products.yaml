# Product details that the answer and the tools need.

release_fields:
  - field: nodes.nutanix_aos_version
    name: Nutanix AOS

dates_from: {product: "nutanix-aos", as_of: "2027-01-02T00:05:48+00:00", revision: "commit d57e334d36b2 of 2027-01-02"}

numbered_releases:
  - field: nodes.nutanix_aos_version
    name: Nutanix AOS {release}
    hosts: true
    work: hypervisor
    source: endoflife.date, products/nutanix-aos, `releaseDate`, commit a70eca337600; a secondary source; without the short-term releases
    document: endoflife-nutanix-aos
    releases:
      - {release: "5.5", with: {nodes.nutanix_aos_version: {below: "5.10"}}, ends: {support: "2020-09-30"}}
      - {release: "5.10", with: {nodes.nutanix_aos_version: {below: "5.15"}}, ends: {support: "2021-04-30"}}
      - {release: "5.15", with: {nodes.nutanix_aos_version: {below: "5.20"}}, out: "2020-03-31", ends: {support: "2022-05-31"}}
      - {release: "5.20", with: {nodes.nutanix_aos_version: {below: "6.5"}}, out: "2021-05-17", ends: {support: "2023-07-31"}}
      - {release: "6.5", with: {nodes.nutanix_aos_version: {below: "6.8"}}, out: "2022-07-25", ends: {support: "2025-06-30"}}
      - {release: "6.8", with: {nodes.nutanix_aos_version: {below: "6.9"}}, out: "2024-05-15",
         ends: {support: "2025-08-31", maintenance: "2025-05-31"}}
      - {release: "6.10", with: {nodes.nutanix_aos_version: {below: "7"}}, out: "2024-10-07",
         ends: {support: "2026-10-31", maintenance: "2026-01-31"}}
      - {release: "7.0", with: {nodes.nutanix_aos_version: {below: "7.1"}}, out: "2024-12-04",
         ends: {support: "2026-12-31", maintenance: "2026-03-31"}}
      - {release: "7.3", with: {nodes.nutanix_aos_version: {below: "7.4"}}, out: "2025-06-24",
         ends: {support: "2027-06-30", maintenance: "2026-09-30"}}
      - {release: "7.5", with: {nodes.nutanix_aos_version: {below: "7.6"}}, out: "2025-12-08", ends: {support: [{until: "2027-12-31"}, {until: "2028-06-30", published: "2027-01-02"}], maintenance: [{until: "2027-03-31"}, {until: "2027-09-30", published: "2027-01-02"}]}}
      - {release: "7.6", with: {nodes.nutanix_aos_version: {below: "7.7"}}, out: "2026-07-27",
         ends: {support: "2028-07-31", maintenance: "2027-10-31"}}

layers:
  - layer: platform
    field: nodes.nutanix_aos_version
    name: Nutanix AOS {nodes.nutanix_aos_version}

makers:
  - field: nodes.nutanix_aos_version
    when: {nodes.nutanix_aos_version: {present: true}}
    issuer: nutanix
