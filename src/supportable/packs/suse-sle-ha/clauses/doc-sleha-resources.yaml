document: doc-sleha-resources

applies: {all: [{cluster.service: pacemaker}, {some: {nodes: {nodes.os.release: sles-15}}}]}

clauses:
  - id: doc-sleha-resources.systemd
    kind: statement
    says: The cluster may manage systemd services, which may then not be started or stopped by anything else.
    section: Supported resource agent classes
    words: can manage systemd services if they are present
    asked:
      - systemd unit as a Pacemaker resource on SLES?
      - Can I run systemctl restart on a cluster-managed service?
      - Our daemon is enabled at boot and also controlled by SUSE HA, is that wrong?
      - There is no OCF agent, can the cluster use the unit file?
