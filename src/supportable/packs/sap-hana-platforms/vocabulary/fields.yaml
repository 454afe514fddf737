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
    meaning: what the second site of SAP HANA is for
    question: Is SAP HANA set up performance-optimised or cost-optimised?
    collect: ask the administrator; `SAPHanaSR-showAttr`
    values: [performance-optimised, cost-optimised]
  workload.hana_standby_nodes:
    kind: boolean
    meaning: whether a scaled-out SAP HANA has standby nodes
    question: Does SAP HANA have standby nodes?
