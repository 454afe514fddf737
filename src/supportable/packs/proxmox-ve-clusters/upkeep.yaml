# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: a Proxmox statement on guest clusters (its Administration Guide has none)
    day: "2026-12-25"
    about: {nodes.hypervisor: proxmox-ve, cluster.service: {present: true}}
