document: production-scope-of-coverage

applies:
  all:
    - {cluster.service: [pacemaker, red-hat-cluster-suite]}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: production-scope-of-coverage.third-party-software
    kind: statement
    says: Red Hat does not support third-party software and drivers, modified packages, or hardware or hypervisors that are not certified.
    section: Do not support
    words: Third-party software/drivers and uncertified hardware/hypervisors
    stance: not-allowed
    asked:
      - Does Red Hat support EPEL or other third-party packages?
      - Is a recompiled RPM or custom kernel covered by my subscription?
      - We load an out-of-tree NVIDIA driver, will Red Hat fix it?
      - What is excluded from RHEL production support?
      - Are non-certified servers or hypervisors in the scope of coverage?

  - id: production-scope-of-coverage.previews
    kind: statement
    says: Red Hat does not support features in Technology Preview.
    section: Do not support
    words: Technology preview features
    stance: not-allowed
    evaluated_by: [node-2823861.releases, node-2823861.heuristics-are-a-preview, article-3388681.bundles, article-3071171.previews-on-rhel-7]
    asked:
      - Tech Preview support at Red Hat?
      - Can I use a Technology Preview feature in production?
      - The release notes mark our feature as preview, can we open a ticket?
      - Does the RHEL SLA cover experimental, pre-GA functionality?
