document: svvp-applications

applies: {some: {nodes: {nodes.os.release: {at_least: windows-2000}, nodes.virtual: true, nodes.hypervisor: {is_not: hyper-v}}}}

clauses:
  - id: svvp-applications.list
    kind: statement
    says: Listed applications and all their later versions are supported on validated hypervisors; unlisted applications are not supported in a virtual machine.
    section: wizard
    words: "[paraphrase: applications that are not listed are not supported]"
    evaluated_by: [kb897615.validated-hypervisor, kb957006.exchange-2007-sp1]
    asked:
      - Microsoft SVVP supported applications list
      - Is a Microsoft product missing from the list supported in a VM?
      - Our version is newer than the one in the support policy wizard, can it run on ESXi?
      - Which Microsoft server applications may be virtualized?
