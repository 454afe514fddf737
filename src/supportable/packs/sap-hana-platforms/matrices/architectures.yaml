matrix: hana-repositories.architectures
document: hana-repositories
section: "3.2"
words: "[repositories for x86_64 and ppc64le; SAP HANA is not supported on s390x]"
unlisted: unknown
unlisted_why: The page lists no other architecture.
columns: [nodes.os.architecture]
rows:
  - {id: listed, nodes.os.architecture: [x64, ppc64le]}
  - {id: ibm-z, nodes.os.architecture: s390x, listed: false}
