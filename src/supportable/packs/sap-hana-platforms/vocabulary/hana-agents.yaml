# Phrases for the resource agents and hooks for SAP HANA. They belong to Pacemaker, so each implies it.

terms:
  package: "(package|[resource] agent|ra)"
  hook: "[py] [hook]"
  provider-hook: "([ha dr] [provider] [srhook] [python] hook [script]|srhook|sushanasr <hook>|saphanasr py [hook]|saphanasrmultitarget <hook>)"
  lacking: "(<no>|skip|omit|remove|drop|(not|never) (install|installed))"
  missing: "[(is|was)] (missing|not (configured|installed|set up|enabled))"
  beside-hooks: "(hook|script|ha dr|provider|global ini)"

topics:
  no-hana-provider-hook:
    name: SAP HANA without the HA/DR provider hook
    phrases: ["<lacking> <provider-hook>", "<provider-hook> <missing>"]
    near: ["{=(hana|hsr|angi|saphanasr|sushanasr|saphanasrmultitarget)}"]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    matches: [HANA cluster on SLES 15 SP7 whose provider hook is not configured]
  no-suscostopt-hook:
    name: SAP HANA without the susCostOpt.py hook
    formerly: SAP HANA without the hook susCostOpt.py
    phrases: ["<lacking> suscostopt <hook>", "suscostopt <hook> <missing>"]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
  suschksrv-hook:
    name: the susChkSrv.py hook
    formerly: the hook susChkSrv.py
    phrases: [suschksrv <hook>]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<beside-hooks>, "(indexserver|crash)"]
  sustkover-hook:
    name: the susTkOver.py hook
    formerly: the hook susTkOver.py
    phrases: [sustkover <hook>]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<beside-hooks>, "(block|manual)"]
  suscostopt-hook:
    name: the susCostOpt.py hook
    formerly: the hook susCostOpt.py
    phrases: [suscostopt <hook>]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<beside-hooks>]
  sushanasr-hook:
    name: the susHanaSR.py hook
    formerly: the hook susHanaSR.py
    phrases: [sushanasr <hook>]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<beside-hooks>]
  saphanasr-hook:
    name: the SAPHanaSR.py hook
    formerly: the hook SAPHanaSR.py
    phrases: ["saphanasr py [hook]"]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<beside-hooks>]
  saphanasr-multi-target-hook:
    name: the SAPHanaSrMultiTarget.py hook
    formerly: the hook SAPHanaSrMultiTarget.py
    phrases: [saphanasrmultitarget <hook>]
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<beside-hooks>]
  hana-before-sps05: {name: SAP HANA before 2.0 SPS05}

phrases:
  - say: ["[saphanasr] angi"]
    sets: {workload.hana_agents: sap-hana-sr-angi}
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<package>]
  - say: [saphanasr scale-out]
    sets: {workload.hana_agents: sap-hana-sr, workload.topology: scale-out-system-replication}
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<package>]
  - say: ["[classic] saphanasr [classic] {!(py|angi)}"]
    sets: {workload.hana_agents: sap-hana-sr}
    implies: {workload.product: sap-hana, cluster.service: pacemaker}
    also: [<package>]
  - say: ["(classic|classical|old|legacy) ([resource] agent|ra)"]
    when: {workload.product: sap-hana, nodes.os.release: {family: sles}}
    unless: [angi]
    sets: {workload.hana_agents: sap-hana-sr}
    implies: {cluster.service: pacemaker}

derived:
  - when: {workload.hana_agents: sap-hana-sr-angi, workload.service_pack: {below: 5}}
    then: {uses.hana-before-sps05: true}
    why: its support package stack is older
  - when: {workload.hana_agents: sap-hana-sr-angi, workload.release: sap-hana-1.0}
    then: {uses.hana-before-sps05: true}
    why: its release is older
