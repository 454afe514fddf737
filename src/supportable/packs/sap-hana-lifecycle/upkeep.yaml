# What keeps this pack right; it decides nothing. docs/authoring.md says how it is used.

# Looked for and not found. Where one turns up, encode it and take the entry out.
looked_for:
  - text: SAP Note 2378962, "SAP HANA 2.0 Revision and Maintenance Strategy", which requires a login
    day: "2026-12-25"
    about: {workload.release: sap-hana-2.0}
    clauses: [hana-2-maintenance.maintained]
