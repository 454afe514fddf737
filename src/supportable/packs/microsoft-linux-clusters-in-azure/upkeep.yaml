# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: Microsoft's guide to Pacemaker in Azure in a copy that covers RHEL 10
    day: "2026-12-24"
    about: {nodes.os.release: rhel-10, nodes.cloud: azure}
    clauses: [azure-rhel-pacemaker.sbd]
