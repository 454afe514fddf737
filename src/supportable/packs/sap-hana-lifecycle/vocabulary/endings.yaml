# How a plan describes a future end of support.

endings:
  - says: "mainstream maintenance for SAP HANA 1.0 ends"
    clauses:
      - hana-1-maintenance.mainstream
  - says: "maintenance for this support package stack of SAP HANA 2.0 ends"
    clauses:
      - hana-2-maintenance.maintained
