document: doc-sleha-concepts

applies: {all: [{cluster.service: pacemaker}, {every: {nodes: {nodes.os.release: [sles-12, sles-15, sles-16]}}}]}

clauses:
  - id: doc-sleha-concepts.named-architecture
    kind: requirement
    says: The nodes have a processor architecture that the guide lists (x86-64, IBM Z or Power).
    section: No support for mixed architectures
    words: "[the processor platforms x86, IBM Z and POWER]"
    requires: {every: {nodes: {in_matrix: doc-sleha-concepts.architectures}}}
    caps: requirement-not-met
    failed: SUSE does not list {nodes.os.architecture} for clusters.
    fix: Use x86-64, IBM Z or Power.
    why: Having the same architecture on all nodes does not show that this architecture is supported.
    asked:
      - SLE HA supported on ARM?
      - Does SUSE clustering support s390x and ppc64le?
      - We plan Pacemaker on Graviton aarch64 instances with SLES
      - Which CPU platforms is the HA extension available for?
    examples:
      holds:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-12, architecture: x64}}, {os: {release: sles-15, architecture: s390x}}, {os: {release: sles-16, architecture: ppc64le}}]}
      unknown:
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, architecture: x64}}, {os: {release: sles-15, architecture: itanium}}]}
      not-applicable:
        - {cluster: {service: serviceguard}, nodes: [{os: {release: sles-15, architecture: x64}}]}
        - {cluster: {service: pacemaker}, nodes: [{os: {release: sles-15, architecture: x64}}, {os: {release: sles-11, architecture: x64}}]}
