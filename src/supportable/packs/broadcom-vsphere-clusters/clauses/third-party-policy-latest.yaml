document: third-party-policy-latest

# Cluster services that no guide in this pack covers: all except Windows failover clustering and Pacemaker on Red Hat Enterprise Linux.
applies:
  all:
    - {some: {nodes: {nodes.hypervisor: vmware}}}
    - {cluster.service: {present: true, is_not: mscs}}
    - {not: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-5}}}}]}}

clauses:
  - id: third-party-policy-latest.certified
    kind: requirement
    says: The configuration is certified, or published as supported.
    section: "[the only section]"
    words: "[the configuration is certified or published in the product documentation]"
    requires: {cluster.listed_by_hypervisor_vendor: true}
    caps: helps-to-analyse
    failed: This configuration is neither certified nor published as supported by VMware, which helps only with problem analysis.
    fix: Look up the configuration in Broadcom's compatibility guides, and keep a support contract with the cluster software vendor.
    why: >-
      If the configuration is not listed, the customer only gets help with problem analysis and has to open a request with the other vendor;
      the text does not call it unsupported.
    stance: limited
    asked:
      - uncertified configuration VMware support level
      - Will Broadcom support a setup that is not in the compatibility guide?
      - Our cluster design is on no HCL or KB, do we get fixes or only diagnosis?
      - What help does VMware give for combinations it never published as supported?
    examples:
      holds:
        - {cluster: {service: veritas-cluster-server, listed_by_hypervisor_vendor: true}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}]}
        - {cluster: {service: pacemaker, listed_by_hypervisor_vendor: true}, nodes: [{os: {release: sles-15}, hypervisor: vmware}]}
        - {cluster: {service: veritas-cluster-server, listed_by_hypervisor_vendor: true}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}, {os: {release: rhel-9}, hypervisor: none}]}
      fails:
        - {cluster: {service: veritas-cluster-server, listed_by_hypervisor_vendor: false}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}]}
      unknown:
        - {cluster: {service: veritas-cluster-server}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}]}
        - {cluster: {service: veritas-cluster-server, listed_by_hypervisor_vendor: false}, nodes: [{os: {release: rhel-9}}]}
      not-applicable:
        - {cluster: {service: mscs}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}]}
        - {cluster: none, nodes: [{os: {release: rhel-9}, hypervisor: vmware}]}
        - {cluster: {service: veritas-cluster-server}, nodes: [{os: {release: rhel-9}, hypervisor: kvm}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-5}, hypervisor: vmware}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}, hypervisor: vmware}, {os: {release: sles-15}, hypervisor: vmware}]}

  - id: third-party-policy-latest.analyse
    kind: duty
    party: hypervisor-vendor
    modality: must
    act: help-troubleshoot
    when: [case-open, cause-being-determined]
    says: assists in problem analysis to determine whether the issue is related to the other vendor's product
    section: "[the only section]"
    words: "[assists customers in problem analysis to determine whether it is related]"
    why: The text says "assists"; all three copies have this sentence.
    asked:
      - VMware troubleshooting help with third-party products
      - Will Broadcom help determine whether another vendor's software causes the fault?
      - We do not know if ESXi or our clusterware is to blame, will support investigate?
      - Can VMware refuse to look at a case because non-VMware software is involved?
      - How far must a VMware engineer go in triaging an issue with third-party hardware?
      - Will VMware help work out whether a third-party product is the culprit?
      - Does Broadcom assist with diagnosis when other vendors' software is involved?
      - Can VMware support narrow down whose product causes our outage?
      - What analysis does the current VMware policy offer for mixed-vendor problems?
      - Should I help the vSphere customer isolate whether an add-on is related?
      - Will Broadcom at least look into whether our backup tool is behind the error?

  - id: third-party-policy-latest.reach-out
    kind: duty
    component: [cluster-service]
    party: hypervisor-vendor
    modality: must
    act: engage-other-vendor
    when: [reasonable-basis]
    says: contacts the other vendor through TSANet or a cooperative agreement on a reasonable suspicion, if the configuration is certified or published as supported
    section: "[the only section]"
    words: "[contacts the vendor through TSANet or CSA if the configuration is certified]"
    why: The text says "will"; the policy language has no weaker term for a simple commitment.
    asked:
      - Broadcom joint case with another vendor, current policy
      - Will VMware contact Microsoft or Red Hat directly if our setup is certified?
      - The vendors are pointing fingers and we are on the HCL, will Broadcom call them?
      - What conditions apply today before VMware opens a TSANet collaboration?
      - I suspect the partner's product in a published configuration, should I engage them for the customer?
      - When does Broadcom today get in touch with another vendor through TSANet?
      - Must our configuration be certified before VMware will phone the third party?
      - Our setup is published as supported and VMware suspects the array; will they reach out?
      - Does the newest VMware policy provide for cooperation with other suppliers?
      - May I open a TSANet case on reasonable suspicion for a certified vSphere configuration?
      - Will Broadcom bring in the partner it suspects under a cooperative agreement?
