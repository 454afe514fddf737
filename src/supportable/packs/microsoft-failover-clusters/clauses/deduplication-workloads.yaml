document: deduplication-workloads

applies: {all: [{workload.product: [file-server, hyper-v, other]}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: deduplication-workloads.any
    kind: statement
    says: Data Deduplication is recommended for file servers and virtual desktops (VDI); for other virtual machines, Microsoft supports data integrity but not performance.
    section: Frequently asked questions
    words: fully support the data integrity of Data Deduplication with any workload
    asked:
      - dedup for Hyper-V server VMs
      - Is Windows deduplication supported for general virtual machine workloads?
      - Our SQL guests are slow on a deduped volume, will Microsoft help?
      - "Which workloads are good candidates for dedupe: file shares, VDI?"
