# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: Nutanix's support policy for guest clusters on AHV
    day: "2026-12-25"
    about: {nodes.hypervisor: nutanix-ahv, cluster.service: [pacemaker, mscs]}
