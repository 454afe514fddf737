document: KB814607

# The article is specific to Windows 2000 Advanced Server and Windows Server 2003 Enterprise Edition.
applies: {cluster.service: mscs}

clauses:
  - id: kb814607.third-party-parts
    kind: requirement
    says: Each third-party component of a cluster node meets the rule for its type.
    section: Summary
    words: server clusters that run third-party components, and what must be part
    applies: {some: {nodes: {any: [{nodes.os.release: windows-2000, nodes.os.edition: advanced-server}, {nodes.os.release: windows-server-2003, nodes.os.edition: enterprise}]}}}
    requires: {every: {nodes: {in_matrix: kb814607.parts}}}
    caps: requirement-not-met
    failed: Third-party components of the cluster service do not meet the requirements for their type.
    fix: Check the components against KB 814607.
    why: The rules for each kind were not read; if such a component is installed, consult KB 814607. Its wording for a component that breaks its rule is not known, so no lower level is assumed.
    asked:
      - Third-party components on cluster nodes
      - Can I install non-Microsoft drivers and agents on an MSCS node?
      - Our nodes carry several vendor add-ons, is the server cluster still supported?
      - Which conditions apply to extra system software in a Windows cluster?
    examples:
      holds:
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: advanced-server}, third_party_cluster_parts: false}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: enterprise}, third_party_cluster_parts: false}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: advanced-server}, third_party_cluster_parts: false}, {os: {release: windows-server-2003, edition: advanced-server}, third_party_cluster_parts: false}]}
      unknown:
        - {nodes: [{os: {release: windows-2000, edition: advanced-server}, third_party_cluster_parts: false}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: advanced-server}, third_party_cluster_parts: false}, {os: {release: windows-2000, edition: advanced-server}, third_party_cluster_parts: true}]}
      not-applicable:
        - {cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-2000, edition: advanced-server}, third_party_cluster_parts: false}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003, edition: advanced-server}, third_party_cluster_parts: false}]}
        - {cluster: {service: mscs}, nodes: [{os: {release: windows-2000, edition: enterprise}, third_party_cluster_parts: false}]}

  - id: kb814607.kinds-of-parts
    kind: statement
    says: The article covers network adapter teaming, storage and multi-path drivers, volume managers and replication, antivirus, open-file agents and quota software.
    section: Summary
    words: this article discusses the following software types
    applies: {some: {nodes: {nodes.os.release: [windows-2000, windows-server-2003]}}}
    asked:
      - Third-party component types in the cluster policy
      - Does the server cluster policy cover NIC teaming and MPIO drivers?
      - We use an open file backup agent and quota tool, which KB addresses them?
      - Are AV, volume managers and replication products dealt with in that article?

  - id: kb814607.programs-add-their-own
    kind: statement
    says: The article applies to Windows and the cluster; Exchange and SQL Server add their own requirements.
    section: Summary
    words: have additional support requirements
    applies: {some: {nodes: {nodes.os.release: [windows-2000, windows-server-2003]}}}
    asked:
      - Application requirements on top of the cluster policy
      - If Windows clustering accepts a third-party driver, do Exchange and SQL too?
      - Our add-on meets the cluster rules, must we check SQL Server's policy as well?
      - Do clustered applications impose extra restrictions?

  - id: kb814607.datacenter-is-stricter
    kind: statement
    says: The Datacenter programme is much stricter about what may be installed.
    section: Summary
    words: The Datacenter program has much stricter requirements
    applies: {some: {nodes: {nodes.os.release: [windows-2000, windows-server-2003], nodes.os.edition: datacenter}}}
    asked:
      - Windows Datacenter program software restrictions
      - Are the third-party rules tighter on Windows Datacenter Server?
      - We want to load a vendor driver on a Datacenter cluster, can we do so freely?
      - How does Datacenter differ from Enterprise in permitted add-ons?
