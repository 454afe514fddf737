document: third-party-policy-early

# Cluster services that no guide in this pack covers: all except Windows failover clustering and Pacemaker on Red Hat Enterprise Linux.
applies:
  all:
    - {some: {nodes: {nodes.hypervisor: vmware}}}
    - {cluster.service: {present: true, is_not: mscs}}
    - {not: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-5}}}}]}}

clauses:
  - id: third-party-policy-early.listed
    kind: requirement
    says: A VMware guide lists this cluster software.
    section: "[the only section]"
    words: Unless explicitly supported in VMware's Compatibility Guides
    requires: {cluster.listed_by_hypervisor_vendor: true}
    caps: helps-to-analyse
    failed: VMware does not list this cluster software in any guide, and helps only with problem analysis.
    fix: Look up the product in VMware's compatibility guides, and keep a support contract with its vendor.
    why: For unlisted software, VMware only helps with problem analysis; the text does not call it unsupported.
    yields_to:
      - clause: third-party-policy-latest.certified
        rule: supersedes
        why: >-
          The texts are undated. The other two copies agree with each other and differ from the early one, so the early one is assumed to be
          superseded.
    stance: limited
    asked:
      - unlisted clustering software on VMware
      - Does VMware support SIOS LifeKeeper or Veritas Cluster Server in guests?
      - Our HA product is in no vSphere guide, how much help will we get?
      - Is Serviceguard or another third-party clusterware on ESXi only best effort?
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

  - id: third-party-policy-early.removal
    kind: duty
    component: [cluster-service]
    party: hypervisor-vendor
    modality: may
    act: request-removal
    act_aliases: [request-removal-of-third-party-product]
    when: [cause-being-determined, reasonable-basis]
    says: >-
      may request that the other vendor's product be removed to isolate the issue, but only if it has reason to believe that the issue is
      related to it
    section: "[the only section]"
    words: This will only be done where we have reason to believe
    yields_to:
      - clause: third-party-policy-later.removal
        rule: supersedes
        why: The later copies keep the right to request removal but drop the condition "only with reason to believe".
    asked:
      - VMware asks to uninstall third-party software, early policy
      - Did VMware need grounds to suspect a product before asking for its removal?
      - Support wants our backup agent removed without any evidence, could they under the old policy?
      - When was VMware entitled to have another vendor's tool taken out for troubleshooting?
      - As an engineer, must I have a reason before telling the customer to uninstall a plugin?
      - Under VMware's earlier policy, when could they ask us to take off another vendor's product?
      - Did VMware have to believe a tool was involved before wanting it ripped out?
      - Could VMware originally request an uninstall to isolate a problem?
      - Was a reason required for telling us to get rid of an add-on under the old VMware terms?
      - Did the first VMware policy allow removal requests without suspicion?
      - VMware suspected our agent and wanted it gone; did the early policy permit that?

  - id: third-party-policy-early.reach-out
    kind: duty
    party: hypervisor-vendor
    modality: must
    act: engage-other-vendor
    when: [cause-being-determined]
    says: reaches out to the other vendor through TSANet or a cooperative agreement when it cannot identify the root cause or reasonably suspects the other product
    section: "[the only section]"
    words: we will reach out to third party vendors
    why: The text says "will"; the policy language has no weaker term for a simple commitment.
    yields_to:
      - clause: third-party-policy-later.reach-out
        rule: supersedes
        why: The later copies limit TSANet to supported configurations.
      - clause: third-party-policy-latest.reach-out
        rule: supersedes
        why: The latest copy seen requires a certified configuration and a reasonable suspicion.
    asked:
      - VMware TSANet collaboration, early policy
      - Under the old policy, would VMware contact the other vendor for me?
      - VMware cannot find the root cause, will they call Microsoft or our storage maker?
      - Did VMware open joint multi-vendor cases through cooperative support agreements?
      - When should a VMware engineer engage a suspected third party under the original terms?
      - Did VMware's original policy have them phone the other vendor through TSANet?
      - Under the earlier terms, when did VMware bring in a third party?
      - Would VMware formerly get in touch with a supplier whose product it suspected?
      - Did VMware use cooperative agreements when it was stumped, under the old policy?
      - Was VMware supposed to collaborate with our software maker back then?
      - In the early policy, did VMware approach other companies when the cause was unknown?

  - id: third-party-policy-early.suggest-a-request
    kind: duty
    component: [cluster-service]
    party: hypervisor-vendor
    modality: may
    act: suggest-request-to-other-vendor
    when: [incompatibility-believed]
    says: >-
      suggests that the customer open a request with the other vendor when the root cause is believed to be in that vendor's product and no
      cooperative relationship exists
    section: "[the only section]"
    words: we will suggest the customer open a support request
    yields_to:
      - clause: third-party-policy-later.require-a-request
        rule: supersedes
        why: The later copies require what the early one suggests.
    asked:
      - VMware suggests a ticket with the third party, early policy
      - Was opening my own case with the other vendor only a suggestion under the old terms?
      - VMware blames a product whose maker is not a TSANet partner, what will they advise?
      - What did VMware recommend when it had no support agreement with the vendor at fault?
      - Should I as an engineer refer the customer to a supplier we do not cooperate with?
      - What did VMware formerly advise when it had no relationship with the vendor at fault?
      - Did the old VMware policy recommend that we log our own call with the third party?
      - Was contacting a non-partner supplier optional under VMware's earlier terms?
      - Would VMware originally propose that we raise a ticket elsewhere?
      - With no cooperative agreement, did early VMware support encourage us to ring the maker?
      - VMware once merely suggested filing with the other company; when did that apply?
