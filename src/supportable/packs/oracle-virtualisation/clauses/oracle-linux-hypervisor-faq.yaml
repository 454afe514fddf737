document: oracle-linux-hypervisor-faq

# Oracle Linux as a guest, whatever runs on it.
applies: {some: {nodes: {nodes.os.release: {at_least: oracle-linux-4}, nodes.virtual: true}}}

clauses:
  - id: oracle-linux-hypervisor-faq.listed-pairs
    kind: requirement
    says: In production, only the guest and hypervisor combinations in the hardware compatibility list are supported.
    section: "[question on certified hypervisors]"
    words: Only guest operating systems and hypervisor combinations listed on the HCL
    level_words: combinations listed on the HCL are supported in a production environment
    applies: {workload.production: true}
    requires: {every: {nodes: {any: [{nodes.virtual: false}, {nodes.guest_listed: true}]}}}
    caps: not-supported
    failed: Oracle's hardware compatibility list does not include this guest on this hypervisor.
    fix: Move to a listed combination.
    why: The answer says that only listed combinations are supported in production.
    asked:
      - Oracle Linux hypervisor HCL
      - Is Oracle Linux supported as a guest on Proxmox or Nutanix?
      - Our OEL and ESXi version combination is not on the list, can we go live?
      - Which virtualization platforms are certified for Oracle Linux VMs?
    examples:
      holds:
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-9}, virtual: true, guest_listed: true}, {os: {release: oracle-linux-9}, virtual: true, guest_listed: true}]}
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-4}, virtual: true, guest_listed: true}]}
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-9}, virtual: true, guest_listed: true}, {os: {release: oracle-linux-9}, virtual: false}]}
      fails:
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-9}, virtual: true, guest_listed: false}]}
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-9}, virtual: true, guest_listed: true}, {os: {release: oracle-linux-9}, virtual: true, guest_listed: false}]}
      unknown:
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-9}, virtual: true}]}
        - {workload: {product: oracle-database}, nodes: [{os: {release: oracle-linux-9}, virtual: true, guest_listed: true}, {os: {release: oracle-linux-9}, virtual: true, guest_listed: true}]}
      not-applicable:
        - {workload: {product: oracle-database, production: false}, nodes: [{os: {release: oracle-linux-9}, virtual: true, guest_listed: true}, {os: {release: oracle-linux-9}, virtual: true, guest_listed: true}]}
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: rhel-9}, virtual: true, guest_listed: true}]}
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: oracle-linux-9}, virtual: false, guest_listed: true}]}
        - {workload: {product: oracle-database, production: true}, nodes: [{os: {release: rhel-9}, virtual: true, guest_listed: true}, {os: {release: oracle-linux-9}, virtual: false, guest_listed: true}]}

  - id: oracle-linux-hypervisor-faq.products-are-another-matter
    kind: statement
    says: Certification of an Oracle product with Oracle Linux does not extend to the underlying hypervisor, other than Oracle VM.
    section: "[question on certification of products]"
    words: does not mean they are certified with the underlying hardware or hypervisor
    stance: process
    asked:
      - Oracle Linux hypervisor certification vs database certification
      - Is Oracle Database certified on my hypervisor just because Oracle Linux is?
      - OEL is on the HCL for our platform, does that cover WebLogic and the database too?
      - Does product certification on the guest OS carry over to the virtualization layer?
      - Is OVM the exception when Oracle certifies applications on Oracle Linux?
      - Does product certification on Oracle Linux carry over to any hypervisor underneath?
      - Our Oracle application is approved for Oracle Linux; is it therefore approved on Hyper-V?
      - Can we infer that the database is certified on VMware from its Oracle Linux certification?
      - Is Oracle VM the only hypervisor implied by certification with Oracle Linux?
      - Does the guest OS being certified say anything about Oracle products on our virtualization?
      - May I tell a customer that Oracle Linux certification covers their hypervisor for middleware?

  - id: oracle-linux-hypervisor-faq.as-a-physical-server
    kind: statement
    says: A guest is expected to behave on a hypervisor as it does on a physical server; this is what the certification verifies.
    section: "[first question]"
    words: the guest must behave on a hypervisor exactly as it behaves on
    evaluated_by: [oracle-linux-hypervisor-faq.listed-pairs]
    asked:
      - Oracle Linux hypervisor certification scope
      - Should an Oracle Linux VM work just like bare metal?
      - We want our virtualization platform certified by Oracle, what is tested?
      - What does an HCL entry for an OEL guest actually prove?
      - What is the goal of Oracle's hypervisor test suite?
      - What does Oracle's hypervisor certification actually check?
      - Is an Oracle Linux guest expected to behave as on a real machine?
      - What is the goal of certifying a hypervisor for Oracle Linux?
      - Should Oracle Linux act any differently when virtualized on a certified platform?
      - Does Oracle verify that guests run the same as on physical servers?
      - What criterion must our hypervisor meet for Oracle Linux approval?
