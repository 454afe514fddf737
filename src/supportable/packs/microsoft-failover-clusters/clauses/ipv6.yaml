document: ipv6

applies: {all: [{workload.product: [file-server, hyper-v, other]}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: ipv6.mandatory
    kind: statement
    says: IPv6 is a mandatory part of Windows Server; Microsoft recommends preferring IPv4 rather than disabling IPv6.
    section: Summary
    words: We do not recommend that you disable IPv6 or its components
    stance: advice
    asked:
      - disable IPv6 on cluster nodes
      - Is turning off IPv6 supported on Windows Server?
      - Our security baseline sets DisabledComponents, will that break failover clustering?
      - Should I untick TCP/IPv6 or just prioritize IPv4?
