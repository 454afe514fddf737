# Facts that are derived from other facts.

derived:
  - when: {workload.product: sap-hana, nodes.os.release: {at_least: rhel-9}}
    then: {workload.release: sap-hana-2.0}
    why: SAP HANA 1.0 maintenance ended before RHEL 9 was released
    formerly: SAP HANA 1.0 ended before RHEL 9 came
    usual: true
    rank: 360
