parts:
  - of: sap-ha-support.hooks
    rules:
      - uses: no-hana-provider-hook
        caps: non-supported
        failed: The HA/DR provider hook is missing.
        fix: Configure the hook of the resource agents in SAP HANA.
      - {uses: sushanasr-hook, applies: {workload.hana_agents: sap-hana-sr-angi}}
      - {uses: saphanasr-hook, applies: {workload.hana_agents: sap-hana-sr, workload.topology: scale-up-system-replication}}
      - {uses: saphanasr-multi-target-hook, applies: {workload.hana_agents: sap-hana-sr, workload.topology: scale-out-system-replication}}
  - of: sap-ha-support.further-hooks
    rules:
      - uses: no-suscostopt-hook
        applies: {workload.hana_scenario: cost-optimised}
        caps: non-supported
        failed: A cost-optimised system lacks the hook susCostOpt.py.
        fix: Configure this hook on the secondary.
      - uses: suschksrv-hook
        requires: {workload.hana_scenario: performance-optimised}
        caps: non-supported
        failed: A cost-optimised system uses the hook susChkSrv.py.
        fix: Do without this hook.
      - {uses: sustkover-hook}
      - {uses: suscostopt-hook, applies: {workload.hana_scenario: cost-optimised}}
  - of: hana-scale-up-guide.angi-from-sps05
    rules:
      - uses: hana-before-sps05
        caps: non-supported
        failed: SAPHanaSR-angi manages an SAP HANA before 2.0 SPS05.
        fix: Update SAP HANA to revision 59.04 or later.
