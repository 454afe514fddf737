document: KB329701

applies: {workload.product: exchange-server, workload.release: ["2000", "2003"]}

clauses:
  - id: kb329701.basic-disks-by-windows
    kind: requirement
    says: The Windows drivers allow only basic disks in clusters; dynamic disks need VERITAS Storage Foundation.
    section: What is VERITAS Storage Foundation?
    words: Native Windows drivers support only basic disks in clusters
    applies: {all: [{cluster.service: mscs}, {some: {nodes: {nodes.os.release: [windows-2000, windows-server-2003]}}}]}
    requires: {every: {nodes: {any: [{nodes.cluster_disks: basic}, {nodes.storage_foundation: true}]}}}
    caps: not-supported
    failed: The cluster uses dynamic disks, and there is no VERITAS Storage Foundation[ on {nodes}].
    fix: Convert the disks to basic disks, or install VERITAS Storage Foundation on every node.
    why: The article says that only basic disks are supported.
    asked:
      - Dynamic disks in a Windows cluster
      - Can I convert a shared cluster disk to dynamic?
      - We want a spanned or software RAID volume in MSCS, do we need Veritas?
      - Does native clustering accept only basic disks?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: basic, storage_foundation: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: basic, storage_foundation: false}, {os: {release: windows-server-2008}, cluster_disks: basic, storage_foundation: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: dynamic, storage_foundation: true}]}
        - {workload: {product: exchange-server, release: "2000"}, cluster: {service: mscs}, nodes: [{os: {release: windows-2000}, cluster_disks: basic, storage_foundation: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: dynamic, storage_foundation: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: basic, storage_foundation: false}, {os: {release: windows-server-2003}, cluster_disks: dynamic, storage_foundation: false}]}
      unknown:
        - {workload: {release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: basic, storage_foundation: false}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2003}, cluster_disks: basic, storage_foundation: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: veritas-cluster-server}, nodes: [{os: {release: windows-server-2003}, cluster_disks: basic, storage_foundation: false}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{os: {release: windows-server-2008}, cluster_disks: basic, storage_foundation: false}]}

  - id: kb329701.dynamic-disks
    kind: responsibility
    party: storage-vendor
    layer: dynamic disks
    says: Where VERITAS Storage Foundation or Volume Manager is installed, its vendor is responsible for dynamic disks.
    section: Summary
    words: becomes responsible for support of dynamic disks
    applies: {some: {nodes: {nodes.storage_foundation: true}}}
    asked:
      - Who supports Veritas dynamic disks?
      - Do I call Microsoft about a failed VxVM disk group?
      - Our Exchange volume under Storage Foundation will not come online, whose case is it?
      - Is Symantec responsible for SFW dynamic volumes?
      - Where do I send a customer with a Volume Manager disk problem?
      - Who is responsible for dynamic disks once Storage Foundation is installed?
      - Do we ring Veritas about a broken dynamic volume?
      - Will Microsoft send us to Symantec for Volume Manager disk trouble?
      - Which company fixes dynamic disk errors under SFW?
      - Is a dynamic disk that went missing under VxVM Veritas's problem?
      - Where should I route a customer's Volume Manager dynamic disk ticket?

  - id: kb329701.the-rest
    kind: responsibility
    party: support-provider
    layer: the other aspects of the Exchange system
    says: Microsoft continues to support everything except the dynamic disks.
    section: Summary
    words: Microsoft will continue to support other aspects of the Exchange system
    applies: {some: {nodes: {nodes.storage_foundation: true}}}
    asked:
      - Microsoft support with Storage Foundation installed
      - Does installing Veritas Volume Manager void Exchange support?
      - We use SFW and have a problem unrelated to disks, will Microsoft help?
      - What does Microsoft still cover on a server with VxVM?
      - The customer has dynamic disks, do I still handle the other issues?
      - Does Microsoft still cover everything else when Veritas Volume Manager is installed?
      - Can support refuse a mail problem just because we have Storage Foundation?
      - Which parts remain Microsoft's job on a server with SFW?
      - Apart from dynamic disks, do we keep normal Microsoft support?
      - Do we lose help for Windows and Exchange by adding VxVM?
      - Should I accept a non-disk case from a Storage Foundation customer?

  - id: kb329701.not-tested-in-depth
    kind: statement
    says: Microsoft has not tested Exchange in depth on this product; its vendor states that Exchange works on it, clustered or not.
    section: Does Exchange work with VERITAS Storage Foundation?
    words: Microsoft has not performed in-depth
    applies: {some: {nodes: {nodes.storage_foundation: true}}}
    stance: process
    asked:
      - Exchange tested on Storage Foundation?
      - Has Microsoft verified Exchange with Veritas Volume Manager?
      - Veritas says Exchange runs on SFW, does Microsoft confirm that?
      - Who vouches for VxVM compatibility with clustered or standalone Exchange?
      - How thoroughly was Exchange tried on Veritas dynamic volumes?
      - How thoroughly did Microsoft try Exchange on Storage Foundation?
      - Who claims that Exchange works on Volume Manager, Microsoft or Veritas?
      - Has Microsoft's QA checked Exchange with SFW in detail?
      - Is Exchange on VxVM proven by Microsoft or only by its maker?
      - Does Veritas state that Exchange runs on Storage Foundation, clustered or standalone?
      - Did Microsoft vet Veritas volume management for mail servers in its labs?
