document: article-3295811

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}

clauses:
  - id: article-3295811.one-stack
    kind: statement
    says: No other cluster software (Serviceguard, Veritas, Oracle Clusterware) runs on the nodes alongside Pacemaker.
    section: Policies
    words: Multiple cluster stacks are unsupported
    stance: required
    asked:
      - Oracle RAC and Pacemaker on the same servers?
      - Can Veritas InfoScale VCS coexist with RHEL HA?
      - DBAs want to install Grid Infrastructure on our Red Hat cluster nodes
      - May two cluster managers such as HPE Serviceguard and Pacemaker share a host?

  - id: article-3295811.corosync-and-pacemaker
    kind: statement
    says: "On RHEL 7 and 8, the only supported stack is corosync with Pacemaker: no cman or rgmanager."
    section: Policies, RHEL 7 and 8 supported cluster stack
    words: Red Hat only provides and supports one configuration of cluster components
    applies: {some: {nodes: {nodes.os.release: [rhel-7, rhel-8]}}}
    stance: required
    asked:
      - rgmanager available on RHEL 7?
      - Can I keep using cman and cluster.conf on RHEL 8?
      - We are migrating from Red Hat Cluster Suite and cannot find clustat or luci
      - Which cluster stack replaces RHCS?
