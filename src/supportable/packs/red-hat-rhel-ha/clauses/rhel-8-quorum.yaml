document: rhel-8-quorum

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: [rhel-7, rhel-8]}}}]}

clauses:
  - id: rhel-8-quorum.options
    kind: statement
    says: The wait_for_all and auto_tie_breaker quorum options may be set, but auto_tie_breaker not in combination with a quorum device.
    section: Configuring quorum options
    words: The auto_tie_breaker option is incompatible with quorum devices
    asked:
      - Using auto_tie_breaker together with qdevice?
      - Can I enable wait_for_all on RHEL?
      - Our even-sized cluster needs to survive a 50/50 split, is ATB allowed?
      - Which votequorum settings may be combined with a witness?
