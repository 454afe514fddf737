# Which releases exist. The upper bounds are ours: they leave room for the next two minor releases.

known_releases:
  # Older guides use the AOS version number (AHV 6.6), and older builds use a date (20230302.207).
  - name: Nutanix AHV
    when: {nodes.hypervisor: nutanix-ahv}
    fields: [nodes.hypervisor_version]
    ranges: [{below: "8"}, {at_least: "10", below: "11.5"}, {at_least: "20100101", below: "20250101"}]
    newest: "11.2"
    source: >-
      nutanix.com/tech-center/blog/nci-75-performance-ahv-for-g2k-scale (11.0) and
      nutanix.com/blog/highlighting-key-new-capabilities-for-major-ahv-update-in-aos-6-7; 11.2, with AOS 7.6, as reported by third parties
