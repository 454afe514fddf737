document: KB898634

# "Applies to" ends with Exchange 2007.
applies: {workload.product: exchange-server, workload.release: {at_most: "2007"}, cluster.service: {present: true}}

clauses:
  - id: kb898634.no-domain-controller
    kind: requirement
    says: Exchange is not supported on a cluster node that is a domain controller, regardless of the cluster service.
    section: Summary
    words: does not support the use of Exchange on cluster node computers
    # A read-only domain controller is a domain controller.
    requires: {every: {nodes: {nodes.domain_role: {none_of: [domain-controller, read-only-domain-controller]}}}}
    caps: not-supported
    failed: "Exchange runs on a cluster node that is a domain controller[: {nodes}]."
    fix: Run Exchange on member servers of one domain and keep domain controllers outside the cluster.
    why: The document uses these words without qualification. Its reasons are that troubleshooting could disturb the domain, the load, and the rights that Exchange administrators gain.
    stance: not-allowed
    asked:
      - Exchange cluster node as DC
      - Is Exchange on a domain controller supported if the cluster is VCS rather than MSCS?
      - We ran dcpromo on a clustered Exchange 2003 server, are we out of support?
      - Can Active Directory and clustered Exchange share a machine?
      - Can an Exchange cluster node also be a domain controller?
      - Is it supported to promote one of our mail cluster nodes to a DC?
      - We have only two servers; can they run both AD and clustered Exchange?
      - Does LifeKeeper get around the ban on domain controllers as nodes?
      - Our mail cluster nodes host Active Directory; is that allowed?
      - May the passive Exchange node double as a DC?
      - Support says our mail cluster is unsupported because a node is a domain controller; true?
      - Can we save hardware by putting directory services on the mailbox cluster?
      - Is it forbidden to install clustered Exchange on an existing DC?
      - Can the branch office logon server be part of the mail cluster?
      - Does co-locating AD DS with clustered mailboxes void support?
      - Is a backup domain controller on the standby mail node OK?
      - We want to cluster our two domain controllers and put Exchange on them.
      - Does the no-DC rule hold on a third-party cluster too?
      - Can the PDC emulator live on a clustered mail server?
      - Is combining the DC role and a mail cluster node prohibited?
      - What is our support status if Exchange fails over onto a domain controller?
      - A consultant made both mailbox nodes DCs; are we in trouble?
      - Can one box be a domain controller and a Veritas mail node at once?
      - Is an all-in-one Exchange and Active Directory cluster permitted?
      - Would running dcpromo on a mail node break supportability?
      - Are domain controllers ruled out as hosts for clustered Exchange?
      - Do we need an extra server for AD, or may an Exchange cluster member double as the DC?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: veritas-cluster-server}, nodes: [{domain_role: member-server}, {domain_role: domain-controller}]}
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{domain_role: read-only-domain-controller}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2003"}, cluster: none, nodes: [{domain_role: domain-controller}]}
        - {workload: {product: other, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}
        - {workload: {product: exchange-server, release: "2010"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}

  - id: kb898634.member-servers
    kind: recommendation
    says: Install Exchange only on cluster nodes that are member servers of a domain.
    section: Summary
    words: only on cluster node computers that are configured as domain member servers
    requires: {every: {nodes: {nodes.domain_role: member-server}}}
    asked:
      - Best domain role for Exchange cluster nodes
      - Should clustered Exchange go on plain member servers?
      - We are designing a mail cluster, should we keep AD on separate machines?
      - What does Microsoft advise instead of installing on DC nodes?
      - What kind of server should we install clustered Exchange on?
      - Should mail cluster nodes be member servers?
      - Which domain role is recommended for the mailbox nodes?
      - Is an ordinary domain-joined machine the best choice for an Exchange node?
      - What is best practice for domain membership of a mail cluster?
      - Should the nodes simply be joined to the domain and nothing more?
      - How should new Exchange cluster machines be set up in the domain?
      - "Member server or controller: which is preferable for a mail node?"
      - Where does Microsoft advise placing clustered mailboxes in our AD design?
      - Is it better to use regular domain members for Exchange clustering?
      - We are rebuilding the mail cluster; what role should the boxes have in Active Directory?
      - Ought we to pick only member computers as mailbox nodes?
      - What is the recommended way to keep Exchange nodes apart from the directory role?
      - Should our build standard specify member servers for the messaging cluster?
      - Which of our domain's machines are suitable candidates for the mail cluster?
      - Is a normal member server the right home for clustered Exchange?
      - Would workgroup machines or domain members be advisable as mail nodes?
      - What is Microsoft's guidance on the server type for mailbox cluster nodes?
      - Should we move clustered Exchange onto dedicated member servers?
      - Our architect wants the mail nodes as simple domain members; is that the right approach?
      - Is member server the preferred status for each messaging node?
      - What should I join the computers as before installing clustered Exchange?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
      fails:
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {domain_role: stand-alone-server}]}
      unknown:
        - {workload: {product: exchange-server, release: "2003"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}, {}]}
      not-applicable:
        - {workload: {product: other, release: "2007"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2010"}, cluster: {service: mscs}, nodes: [{domain_role: member-server}]}
        - {workload: {product: exchange-server, release: "2007"}, cluster: {service: none}, nodes: [{domain_role: member-server}]}

  - id: kb898634.global-catalogs-too
    kind: statement
    says: What applies to domain controllers also applies to global catalog servers.
    section: More information
    words: configured as a domain controller or as a global catalog server
    asked:
      - Global catalog on an Exchange cluster node
      - Does the DC restriction apply to GCs as well?
      - We want a local GC on the mail cluster for faster lookups, is that different?
      - Is a global catalog treated like any other domain controller?
      - Can an Exchange cluster node be a global catalog server?
      - Are GCs included in the domain controller rule?
      - Is there an exception for global catalogs on mail nodes?
      - Does the article mean global catalog servers when it says domain controllers?
      - Our clustered Exchange box holds the GC role; does the same policy apply?
      - Does a global catalogue count as a DC here?
      - May we enable the GC option on the passive mailbox node?
      - It is just a catalog server; is that exempt from the restriction?
      - Is clustered Exchange on a GC any different from on a DC?
      - Can the mail cluster host its own global catalog?
      - Do the statements about controllers extend to GC servers?
      - We want address book lookups served by a GC on the Exchange node itself.
      - Is a global catalog a loophole in the ban on DC nodes?
      - Does Microsoft distinguish between GCs and domain controllers for mail clusters?
      - Are global catalog servers equally off limits for clustered Exchange?
      - My colleague says the limitation covers only DCs, not GCs; is he right?
      - Can the site's only global catalog sit on a mailbox cluster member?
      - Does the Exchange node guidance also cover the forest's catalog servers?
      - Is co-hosting the GC with clustered mailboxes handled the same way?
      - What about global catalogs as nodes of a mail cluster?
      - Can I tick the Global Catalog checkbox on a clustered Exchange server?
      - Does the same advice go for a node that serves as GC?
