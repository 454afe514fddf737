# Where the issuer is involved.

involved:
  any:
    - {nodes.os.release: {family: rhel}}
    - {nodes.hypervisor: openshift-virtualization, cluster.service: mscs}
