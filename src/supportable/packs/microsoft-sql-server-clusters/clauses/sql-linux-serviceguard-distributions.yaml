document: sql-linux-serviceguard

applies: {workload.product: sql-server, cluster.service: serviceguard}

clauses:
  - id: sql-linux-serviceguard.distribution
    kind: requirement
    says: The nodes run a distribution on which HPE supports Serviceguard.
    section: Prerequisites
    words: make sure to use HPE Serviceguard supported Linux distributions
    requires: {every: {nodes: {in_matrix: sql-linux-serviceguard.distributions}}}
    caps: requirement-not-met
    failed: HPE does not support Serviceguard on {nodes.os.release}.
    fix: Move to a distribution that HPE lists.
    why: SQL Server support for an operating system says nothing about Serviceguard support for it.
    asked:
      - Linux distros for SQL Server with Serviceguard?
      - Can I run a Serviceguard AG on Ubuntu?
      - We are choosing an OS for SQL Server under SGLX, must HPE support it?
      - Which RHEL or SLES releases can host Always On with HPE clustering?
    examples:
      holds:
        - {workload: {product: sql-server}, cluster: {service: serviceguard}, nodes: [{os: {release: rhel-7}}, {os: {release: rhel-8}}, {os: {release: rhel-9}}, {os: {release: sles-12}}, {os: {release: sles-15}}]}
      unknown:
        - {workload: {product: sql-server}, cluster: {service: serviceguard}, nodes: [{os: {release: rhel-9}}, {os: {release: ubuntu-24.04}}]}
      not-applicable:
        - {workload: {product: other}, cluster: {service: serviceguard}, nodes: [{os: {release: rhel-9}}]}
        - {workload: {product: sql-server}, cluster: {service: pacemaker}, nodes: [{os: {release: rhel-9}}]}
