# What the tables say of central services on one node, or on more than three: only what they rule out at any size.
matrix: sap-ha-support.other-sizes
document: sap-ha-support
section: Support matrix for S/4HANA based on ABAP Platform 1809 or newer
words: The support details are for a high-level overview only
unlisted: unknown
unlisted_why: The tables list clusters with two and three nodes, and do not rule out other sizes; ask SUSE.
columns: [workload.product, nodes.os.release]
rows:
  - {id: netweaver-on-16, workload.product: sap-netweaver, nodes.os.release: sles-16, listed: false}
