document: article-1409973

applies:
  all:
    # The text applies to every system. Meeting it does not make a system a cluster that Red Hat supports.
    - any: [{cluster.service: [pacemaker, red-hat-cluster-suite]}, {hardware.rhel_certified: false}]
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: article-1409973.certified-hardware
    kind: requirement
    says: Red Hat supports its products on certified hardware, hypervisors and providers; elsewhere, they are outside support.
    section: Important
    words: "[supported on certified hardware, hypervisors or providers only]"
    requires: {hardware.rhel_certified: true}
    caps: at-discretion
    failed: The hardware, hypervisor or provider is not certified for this release of RHEL.
    fix: Look each up in Red Hat's Ecosystem Catalog and move to a certified one, or ask Red Hat whether it will help anyway.
    why: >-
      The article says that such systems are outside support and that Red Hat reserves the right to choose at its discretion. It was read in
      Japanese.
    asked:
      - RHEL on uncertified hardware supported?
      - Will Red Hat support RHEL guests on Proxmox or XCP-ng?
      - Our whitebox server is missing from the Ecosystem Catalog, are we still covered?
      - Must the cloud provider or hypervisor be on the HCL?
    examples:
      holds:
        - {cluster: {service: pacemaker}, hardware: {rhel_certified: true}, nodes: [{os: {release: rhel-9}}]}
        - {cluster: {service: red-hat-cluster-suite}, hardware: {rhel_certified: true}, nodes: [{os: {release: rhel-6}}]}
        - {cluster: {service: pacemaker}, hardware: {rhel_certified: true}, nodes: [{os: {release: rhel-8}}, {os: {release: sles-15}}]}
      fails:
        - {cluster: {service: none}, hardware: {rhel_certified: false}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: pacemaker}, hardware: {rhel_certified: false}, nodes: [{os: {release: rhel-8}}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: rhel-8}}]}
      not-applicable:
        - {cluster: {service: serviceguard}, hardware: {rhel_certified: true}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: red-hat-cluster-suite}, hardware: {rhel_certified: false}, nodes: [{os: {release: rhel-5}}]}

  - id: article-1409973.no-endorsement
    kind: statement
    says: By explaining how it treats uncertified systems, Red Hat does not endorse their use.
    section: Important
    words: "[this is no approval of use outside the support matrix]"
    stance: process
    asked:
      - Does Red Hat approve of uncertified platforms?
      - Is the third-party support article a green light for non-certified hardware?
      - My manager reads the uncertified hypervisor policy as an endorsement, is he right?
      - Does describing how unlisted servers are handled mean they are recommended?
      - Can I cite Red Hat's article as a blessing for our whitebox setup?
      - Does Red Hat's explanation of uncertified systems mean it recommends them?
      - Can we take that article as Red Hat's blessing for an uncertified hypervisor?
      - Is Red Hat encouraging use of non-certified platforms by describing how it treats them?
      - Does having a policy for uncertified hardware amount to approval?
      - May I tell the customer Red Hat sanctions their uncertified system?
      - Can we cite the uncertified systems policy as a seal of approval?

  - id: article-1409973.discretion
    kind: duty
    party: support-provider
    modality: may
    act: refuse-help
    when: [case-open]
    says: may choose, at its discretion, whether to help with a system that is outside its guidelines on testing, support and certification
    section: Important
    words: "[Red Hat keeps the right to choose at its discretion]"
    applies: {hardware.rhel_certified: false}
    asked:
      - Can Red Hat refuse a case on an unsupported configuration?
      - Will support still help if our setup is untested?
      - We run outside the certified matrix, will they just close the ticket?
      - Is goodwill assistance for non-certified systems guaranteed or optional?
      - As a Red Hat engineer, am I obliged to troubleshoot an out-of-policy system?
      - Is it up to Red Hat whether to help with an uncertified system?
      - Can Red Hat turn us away for running outside its guidelines?
      - Is Red Hat obliged to assist on an untested platform?
      - Might Red Hat help anyway, as a courtesy, although our setup is not certified?
      - May I decline a RHEL ticket that falls outside our testing and certification guidelines?
      - Who decides whether an out-of-policy RHEL system gets any assistance?
