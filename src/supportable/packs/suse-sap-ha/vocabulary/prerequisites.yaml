# Phrases for the prerequisites in SUSE's setup guides for SAP HANA.

context: {workload.product: sap-hana, nodes.os.release: {family: sles}}

topics:
  hana-manual-actions:
    name: operating SAP HANA manually while the cluster controls it
    formerly: operating SAP HANA by hand while the cluster controls it
    phrases: ["(manual|manually) (take-over|hdb stop|hdb start) (while|with) (cluster|pacemaker) [is] (active|running)"]
    matches: ["HANA on SLES 15 SP7, manual takeover while Pacemaker is active"]
  hana-monitoring-off:
    name: SAP HANA without the monitor operations of its agents
    phrases: ["(<no>|disable|remove) monitor operation", "monitor operation [(is|are)] (disabled|removed|off)"]
    matches: [HANA cluster on SLES 15 SP7 without monitor operations]
  hana-follows-another-resource:
    name: a constraint that makes the primary SAP HANA follow another resource
    phrases: ["[(colocation|constraint) (that make|forcing)] primary [to] follow (another resource|virtual ip|vip)"]
    matches: [HANA cluster on SLES 15 SP7 where the primary follows another resource]
  mixed-sap-init-styles:
    name: SAP started by systemd on some nodes and by SystemV on others
    phrases: ["(mix [of]|mixed) systemd and (systemv|sysv|sapinit)", "systemd on one node and (systemv|sysv|sapinit) on other"]
    matches: [HANA cluster on SLES 15 SP7 with a mix of systemd and sapinit]
  hana-several-outside-sites:
    name: replication to several sites outside the cluster
    phrases: ["(two|three|several|multiple) dr sites! [outside [of] cluster]"]
    matches: [HANA cluster on SLES 15 SP7 with two DR sites]
  hana-passive-cluster:
    name: a passive cluster at the third SAP HANA site
    formerly: a passive cluster at the third site of SAP HANA
    phrases: ["passive [dr] {=cluster} (at|in|on|for) (third|dr) (site|region)"]
    matches: [HANA on SLES 16 with angi and a passive cluster in the DR region]
  hana-several-test-systems:
    name: several non-replicated databases on the secondary site
    formerly: several databases that are not replicated on the secondary site
    phrases: ["(two|three|several|multiple) (qa|qas|test|non-replicated) (system|database|instance)"]
    when: {workload.hana_scenario: cost-optimised}
    matches: [cost-optimized HANA cluster on SLES 15 SP7 with two non-replicated databases]
  hana-several-failover-groups:
    name: several SAP HANA failover groups
    formerly: several failover groups of SAP HANA
    phrases: ["<several> fail-over groups!"]
    matches: [HANA scale-out cluster on SLES 15 SP7 with two failover groups]
  hana-mixed-hooks:
    name: old and new hook scripts in one cluster
    phrases: ["[(mix [of]|mixed)] old and new hook [script]"]
    matches: [HANA scale-out cluster on SLES 15 SP7 with old and new hook scripts]
  hana-in-one-zone:
    name: both SAP HANA nodes in one availability zone
    formerly: both nodes of SAP HANA in one availability zone
    phrases: ["(same|single) (availability zone|az)"]
    when: {nodes.cloud: aws}
    matches: ["HANA cluster on SLES 15 SP7 in AWS, both nodes in the same availability zone"]
  overlay-address-inside-vpc:
    name: an overlay IP address within the range of the VPC
    phrases: ["overlay (ip [address]|address) [is] (inside|within|from) vpc [(cidr|range)]"]
    matches: [HANA cluster on SLES 15 SP7 in AWS with an overlay IP inside the VPC CIDR]
  shared-vpc:
    name: a VPC or route table of another AWS account
    phrases: ["shared! vpc", "route table in another [aws] account"]
    when: {nodes.cloud: aws}
    matches: [HANA cluster on SLES 15 SP7 in AWS in a shared VPC]
