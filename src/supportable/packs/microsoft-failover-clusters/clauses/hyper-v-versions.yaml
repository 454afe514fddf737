document: hyper-v-versions

applies: {all: [{workload.product: hyper-v}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: hyper-v-versions.of-hosts
    kind: statement
    says: Windows Server 2016 runs virtual machine configuration versions 5.0 to 8.0, 2019 runs 5.0 to 9.0, 2022 runs 8.0 to 10.0 and 2025 runs 8.0 to 12.0; a version cannot be downgraded.
    section: Supported virtual machine configuration versions
    words: You can't downgrade a virtual machine configuration version
    asked:
      - Hyper-V VM configuration version table
      - Can a version 10.0 VM run on Windows Server 2019?
      - After Update-VMVersion I cannot import the guest on the older host, can I downgrade it?
      - Which VM compatibility levels does each Hyper-V release accept?
