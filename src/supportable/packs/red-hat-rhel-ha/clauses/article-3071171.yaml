document: article-3071171

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: [rhel-7, rhel-8, rhel-9]}}}]}

clauses:
  - id: article-3071171.managed-by-the-cluster
    kind: statement
    says: Shared LVM volumes are supported if the cluster activates them (HA-LVM).
    section: Policies, Cluster management of shared LVM
    words: must use one of the following methods for managing shared access
    stance: allowed
    asked:
      - Is HA-LVM supported on RHEL?
      - Can a volume group on a SAN LUN fail over between nodes?
      - Our shared VG is auto-activated at boot outside Pacemaker, is that OK?
      - May I run vgchange by hand on clustered logical volumes?

  - id: article-3071171.from-rhel-8
    kind: statement
    says: >-
      On RHEL 8 and 9, shared LVM is managed by LVM-activate and by lvmlockd with DLM; clvmd and other lock managers (sanlock) are not among
      the listed methods.
    section: Policies, Cluster management of shared LVM
    words: must use one of the following methods for managing shared access
    level_words: in order to receive support from Red Hat
    applies: {some: {nodes: {nodes.os.release: [rhel-8, rhel-9]}}}
    asked:
      - clvmd replacement in RHEL 8?
      - Can I use lvmlockd with sanlock in a Red Hat cluster?
      - The clvm agent and lvm2-cluster package are gone after moving to RHEL 9
      - Which resource agent handles shared volume groups on newer releases?

  - id: article-3071171.previews-on-rhel-7
    kind: statement
    says: On RHEL 7, the lvmlockd and LVM-activate agents are a Technology Preview.
    section: Policies, Cluster management of shared LVM
    words: is technology preview on RHEL 7 and is not fully supported
    applies: {some: {nodes: {nodes.os.release: rhel-7}}}
    stance: limited
    asked:
      - lvmlockd status on RHEL 7?
      - Is LVM-activate production ready on RHEL 7?
      - We want to drop clvmd before leaving EL7, are the new agents supported?
      - Is ocf:heartbeat:LVM-activate only tech preview on version 7?
