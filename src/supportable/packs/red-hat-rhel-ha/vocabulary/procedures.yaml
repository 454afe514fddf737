# Procedures for changes.

procedures:
  - field: nodes.os.release
    before: {nodes.os.release: {family: rhel}, cluster.service: [pacemaker, red-hat-cluster-suite]}
    how: With few exceptions, Red Hat does not support upgrading cluster members to another major release, either in place or node by node.
    beside: true
    source: Red Hat, Recommended Practices for Applying Software Updates to a RHEL High Availability or Resilient Storage Cluster; undated
    address: https://access.redhat.com/articles/2059253
    rank: 30

  - field: nodes.os.minor_release
    before: {nodes.os.release: {family: rhel}, cluster.service: [pacemaker, red-hat-cluster-suite]}
    how: "One node at a time: stop the cluster software on it, update it, and start it again."
    source: Red Hat, Recommended Practices for Applying Software Updates to a RHEL High Availability or Resilient Storage Cluster; undated
    address: https://access.redhat.com/articles/2059253
    rank: 30
