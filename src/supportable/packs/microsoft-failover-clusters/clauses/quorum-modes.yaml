document: quorum-modes

applies: {all: [{cluster.service: mscs}, {not: {workload.product: exchange-server}}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2012}}}}]}

clauses:
  - id: quorum-modes.modes
    kind: statement
    says: Quorum is a majority of the nodes, with one witness or none; disk-only quorum should not be chosen.
    section: Quorum witness types
    words: this mode isn't recommended, and it shouldn't be selected
    level_words: "[the table of modes lists none with several witnesses]"
    asked:
      - WSFC quorum modes
      - Is disk only quorum a good idea?
      - Should we choose node majority, node and disk, or node and file share majority?
      - Can a failover cluster have two witnesses at once?

  - id: quorum-modes.votes
    kind: statement
    says: Votes may be removed from nodes, such as those of a backup site, and dynamic quorum adjusts them; Storage Spaces Direct tolerates at most two failed nodes.
    section: Node vote assignment; Dynamic quorum management
    words: assign or remove quorum votes for individual nodes
    asked:
      - NodeWeight 0 for DR nodes
      - Can I remove a node's quorum vote?
      - Our cluster changes votes by itself as servers shut down, is that normal?
      - How many simultaneous node failures can S2D survive?
