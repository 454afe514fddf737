# The overview of SLE HA 16 (ha-16-overview) names the same three, the first as x86-64.
matrix: doc-sleha-concepts.architectures
document: doc-sleha-concepts
section: No support for mixed architectures
words: "[the processor platforms x86, IBM Z and POWER]"
unlisted: unknown
unlisted_why: The guides list three platforms, and do not rule out others.
columns: [nodes.os.architecture]
rows:
  - {id: named, nodes.os.architecture: [x64, s390x, ppc64le]}
