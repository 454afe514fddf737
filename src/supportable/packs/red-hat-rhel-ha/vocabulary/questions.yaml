# When the issuer is involved.

involved:
  any:
    - {nodes.os.release: {family: rhel}}
    - {nodes.hypervisor: openshift-virtualization, cluster.service: mscs}

not_covered:
  - field: cluster.witness.is_member
    value: true
    text: May the witness or quorum server run on a node of the cluster?
