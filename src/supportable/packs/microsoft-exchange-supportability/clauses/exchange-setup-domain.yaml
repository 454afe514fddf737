document: exchange-setup-domain

# The page of the same title for Exchange 2013 says the same.
applies: {workload.product: exchange-server, workload.release: {at_least: "2013"}}

clauses:
  - id: exchange-setup-domain.mailbox-role
    kind: requirement
    says: A Mailbox server is joined to an Active Directory domain; Setup stops in a workgroup.
    section: whole page
    words: You need to join the target server to an Active Directory domain
    level_words: Exchange Setup can't continue
    stance: required
    requires: {every: {nodes: {any: [{nodes.domain_role: {is_not: stand-alone-server}}, {nodes.only_mailbox_role: false}]}}}
    caps: not-supported
    failed: "A Mailbox server is not in an Active Directory domain[: {nodes}]."
    fix: Join the server to a domain.
    why: Setup cannot install the role there. An Edge Transport server needs no domain.
    asked:
      - Exchange without Active Directory
      - Can I install the Exchange Mailbox role on a workgroup server?
      - Setup says the local computer isn't joined to a domain, can I bypass that?
      - Does a standalone Exchange mail server need AD membership?
    examples:
      holds:
        - {workload: {product: exchange-server, release: "2016"}, nodes: [{domain_role: member-server, only_mailbox_role: true}]}
        - {workload: {product: exchange-server, release: "2019"}, nodes: [{domain_role: stand-alone-server, only_mailbox_role: false}]}
      fails:
        - {workload: {product: exchange-server, release: "2013"}, nodes: [{domain_role: stand-alone-server, only_mailbox_role: true}]}
        - {workload: {product: exchange-server, release: "2019"}, nodes: [{domain_role: stand-alone-server, only_mailbox_role: false}, {domain_role: stand-alone-server, only_mailbox_role: true}]}
      unknown:
        - {workload: {product: exchange-server, release: "2019"}, nodes: [{domain_role: stand-alone-server}]}
      not-applicable:
        - {workload: {product: exchange-server, release: "2010"}, nodes: [{domain_role: stand-alone-server, only_mailbox_role: true}]}
        - {workload: {product: other, release: "2019"}, nodes: [{domain_role: stand-alone-server, only_mailbox_role: true}]}
