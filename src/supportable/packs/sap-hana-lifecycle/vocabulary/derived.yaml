# Facts that are derived from other facts.

derived:
  - when: {workload.product: sap-hana, workload.version: {at_least: "1", below: "2"}}
    then: {workload.release: sap-hana-1.0}
    why: the version number identifies the release
    formerly: the version begins with the release

  - when: {workload.product: sap-hana, workload.version: {at_least: "2", below: "3"}}
    then: {workload.release: sap-hana-2.0}
    why: the version number identifies the release
    formerly: the version begins with the release

  - when: {workload.product: sap-hana, workload.version: {at_least: "3"}}
    then: {workload.release: sap-hana-2.0}
    why: it is the newest release, so its rules are the closest match
    formerly: it is the newest release, whose rules come closest
    usual: true

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.001", below: "2.00.010"}}
    then: {workload.service_pack: 0}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.010", below: "2.00.020"}}
    then: {workload.service_pack: 1}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.020", below: "2.00.030"}}
    then: {workload.service_pack: 2}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.030", below: "2.00.040"}}
    then: {workload.service_pack: 3}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.040", below: "2.00.050"}}
    then: {workload.service_pack: 4}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.050", below: "2.00.060"}}
    then: {workload.service_pack: 5}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.060", below: "2.00.070"}}
    then: {workload.service_pack: 6}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.070", below: "2.00.080"}}
    then: {workload.service_pack: 7}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack

  - when: {workload.product: sap-hana, workload.version: {at_least: "2.00.080", below: "2.00.090"}}
    then: {workload.service_pack: 8}
    why: the revision number identifies the support package stack
    formerly: the revision begins with the support package stack
