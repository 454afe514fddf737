fields:
  workload.hana_agents:
    kind: name
    meaning: the generation of the resource agents that manage SAP HANA
    collect: {how: "`rpm -q SAPHanaSR SAPHanaSR-ScaleOut SAPHanaSR-angi`", platform: linux}
    values:
      - {id: sap-hana-sr, name: SAPHanaSR}
      - {id: sap-hana-sr-angi, name: SAPHanaSR-angi, aliases: [angi]}
  workload.hana_scenario:
    kind: name
    meaning: the purpose of the secondary SAP HANA site
    question: Is SAP HANA set up as performance-optimised or cost-optimised?
    collect: ask the administrator what the other systems in `/usr/sap/sapservices` on the secondary site are for
    values: [performance-optimised, cost-optimised]
  nodes.hana_systems:
    kind: integer
    meaning: the SAP HANA systems that are installed on the machine
    question: How many SAP HANA systems are installed on each node?
    collect: {how: "`cat /usr/sap/sapservices`", platform: linux}
  workload.hana_standby_nodes:
    kind: boolean
    meaning: whether a scale-out SAP HANA system has standby nodes
    question: Does SAP HANA have standby nodes?
