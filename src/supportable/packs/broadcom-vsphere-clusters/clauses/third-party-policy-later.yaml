document: third-party-policy-later

# Cluster services that no guide in this pack covers: all except Windows failover clustering and Pacemaker on Red Hat Enterprise Linux.
applies:
  all:
    - {some: {nodes: {nodes.hypervisor: vmware}}}
    - {cluster.service: {present: true, is_not: mscs}}
    - {not: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-5}}}}]}}

clauses:
  - id: third-party-policy-later.removal
    kind: duty
    component: [cluster-service]
    party: hypervisor-vendor
    modality: may
    act: request-removal
    act_aliases: [request-removal-of-third-party-product]
    when: [cause-being-determined]
    says: may request that the other vendor's product be removed to isolate the issue
    section: "[the only section]"
    words: request that the third-party hardware or software be removed
    asked:
      - Broadcom demands removal of third-party software
      - Can VMware support make me uninstall a product without giving a reason?
      - Support says remove the antivirus before they continue, with no evidence; can they do that?
      - Does the revised policy still require suspicion before asking to take out another vendor's tool?
      - May I ask a customer to reproduce the problem without their third-party driver?
      - Can VMware now ask us to take off any third-party product to isolate a fault?
      - Does VMware still need grounds before wanting an add-on ripped out?
      - Under the later policy, may VMware tell us to get rid of our backup agent?
      - Broadcom wants a plug-in gone without suspecting it; is that allowed?
      - May I request an uninstall on a vSphere case purely for elimination?
      - Did VMware drop the reason-to-believe condition for removal requests?

  - id: third-party-policy-later.reach-out
    kind: duty
    party: hypervisor-vendor
    modality: must
    act: engage-other-vendor
    when: [cause-being-determined]
    says: reaches out to the other vendor when it cannot identify the root cause or reasonably suspects the other product; through TSANet only for supported configurations
    section: "[the only section]"
    words: GSS will reach out to third-party vendors
    why: The text says "will"; the policy language has no weaker term for a simple commitment.
    yields_to:
      - clause: third-party-policy-latest.reach-out
        rule: supersedes
        why: >-
          The latest copy seen no longer mentions the case in which the root cause is not identified, and requires a certified
          configuration; otherwise the customer contacts the other vendor.
    asked:
      - TSANet only for supported VMware configurations
      - Will VMware engage the other vendor if our setup is unsupported?
      - Our case is stuck without an RCA, will Broadcom talk to the array maker?
      - Under the revised policy, when does VMware start a multi-vendor collaboration?
      - Can I raise a TSANet case for a customer whose configuration is off the compatibility list?
      - Under the later policy, when does VMware get in touch with another vendor?
      - Does VMware use TSANet if our configuration is not a supported one?
      - VMware suspects our storage software; will they phone its maker under the revised terms?
      - Will VMware bring in the third party when it cannot find the cause?
      - Did the revised VMware policy restrict TSANet cooperation to supported setups?
      - Should I approach the other supplier when a vSphere case has me stumped?

  - id: third-party-policy-later.require-a-request
    kind: duty
    component: [cluster-service]
    party: customer
    modality: must
    act: engage-vendor
    when: [incompatibility-believed]
    says: >-
      must open a request with the other vendor when the root cause is believed to be in that vendor's product and no cooperative
      relationship exists
    section: "[the only section]"
    words: GSS will require the customer to open a support request
    asked:
      - who opens the ticket when VMware has no partner agreement
      - Am I obliged to log a case with the third party myself?
      - VMware says the fault is in software from a company they do not work with, what now?
      - Who contacts a non-TSANet vendor suspected of causing the problem?
      - Can Broadcom insist that the customer raise the SR with a supplier it does not cooperate with?
      - Must we ring the other vendor ourselves when VMware has no cooperative relationship with it?
      - VMware blames a non-partner product; are we required to file a case there?
      - Is raising a ticket with the third party now mandatory under VMware's policy?
      - The suspected supplier is not in TSANet; do I have to contact them for our vSphere issue?
      - Who approaches a vendor that Broadcom has no arrangement with?
      - Should I tell the VMware customer they must engage the non-partner maker?

  - id: third-party-policy-later.unsupported-configuration
    kind: duty
    component: [cluster-service]
    party: customer
    modality: must
    act: engage-vendor
    when: [case-open]
    says: must open a request with the other vendor when the configuration is not supported
    section: "[the only section]"
    words: GSS will require the customer to open a support request
    applies: {cluster.listed_by_hypervisor_vendor: false}
    asked:
      - unsupported VMware setup, who do I call
      - Do I have to contact the third party myself if my configuration is not supported?
      - Broadcom says our design is off the HCL and sends us to the other vendor, is that right?
      - Who raises the ticket with the software maker for an uncertified vSphere deployment?
      - What must a customer do when VMware declares their third-party combination unsupported?
      - Our vSphere configuration is unsupported; must we raise the vendor ticket ourselves?
      - Who rings the third party when the VMware setup is not a supported one?
      - Are we required to file with the other supplier because our ESXi design is unsupported?
      - Does an unsupported VMware combination leave contacting the maker to us?
      - Should I tell a customer with an unsupported vSphere build to log their own vendor case?
      - What must we do about the other vendor if VMware calls our environment unsupported?
