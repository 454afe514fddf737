document: solution-875343

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: solution-875343.any-type
    kind: statement
    says: >-
      The Filesystem resource agent may mount any type of file system (XFS, ext4, NFS); support for the file system itself follows the
      policy for its type.
    section: Policies, Supported filesystems
    words: not limited by any static list of filesystem types
    asked:
      - Supported filesystem types for ocf:heartbeat:Filesystem?
      - Can Pacemaker on RHEL mount a CIFS or NFS share as a resource?
      - We fail over a third-party filesystem like VxFS, how far will Red Hat help?
      - Is XFS or ext4 fine for an active/passive cluster mount?
