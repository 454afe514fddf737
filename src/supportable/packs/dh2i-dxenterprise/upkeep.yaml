# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: the rest of the list of operating systems in DH2i's "DxEnterprise Admin Guide", a node limit, and the support periods of DxEnterprise
    day: "2026-12-26"
    about: {cluster.service: dxenterprise}
