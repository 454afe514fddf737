document: drive-symmetry

applies: {all: [{cluster.service: mscs, cluster.storage_spaces_direct: true}, {some: {nodes: {nodes.os.release: {at_least: windows-server-2016}}}}]}

clauses:
  - id: drive-symmetry.types-and-numbers
    kind: statement
    says: Every Storage Spaces Direct server has the same types of drives, and the same number of each type except during drive failures, additions or removals.
    section: Example configurations
    words: "Not supported: different number of each type across servers"
    stance: required
    asked:
      - S2D uneven disk count
      - Must each Storage Spaces Direct node have the same number of disks?
      - One host has NVMe and the others only SSD, is that supported?
      - Can I add drives to just one server of a hyperconverged cluster?

  - id: drive-symmetry.models-and-sizes
    kind: statement
    says: Drives of different models, firmware and sizes may be mixed, including SATA with SAS; this may strand capacity.
    section: Summary
    words: It's supported to mix-and-match drive models and drive sizes as needed
    stance: allowed
    asked:
      - S2D mixed disk sizes
      - Can I mix drive brands and firmware in Storage Spaces Direct?
      - The replacement disk is bigger than the others, will the extra space be wasted?
      - May SATA and SAS SSDs share one pool?

  - id: drive-symmetry.not-hard-disks-alone
    kind: statement
    says: Hard disks (HDD) alone are not supported; each server needs two SSD or NVMe cache drives with them.
    section: Example configurations
    words: "Not supported: only HDD drives"
    stance: not-allowed
    asked:
      - HDD-only S2D
      - Can Storage Spaces Direct run on spinning disks without a cache?
      - We want a cheap archive cluster with only NL-SAS drives, supported?
      - How many flash devices must accompany rotational disks in each node?
