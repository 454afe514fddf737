document: lifekeeper-linux-9.2

applies: {cluster.service: lifekeeper, cluster.version: {at_least: "9.2", below: "9.3"}}

clauses:
  - id: lifekeeper-linux-9.2.system
    kind: requirement
    says: LifeKeeper 9.2 is certified on RHEL 5, RHEL 6.0 to 6.9 and RHEL 7.0 to 7.4, among others.
    section: Kernel updates
    words: the kernel that has passed LifeKeeper certification testing
    applies: {some: {nodes: {nodes.os.release: {family: rhel}}}}
    requires: {every: {nodes: {in_matrix: lifekeeper-linux-9.2.systems}}}
    answers: [cluster-on-system]
    caps: not-certified
    failed: SIOS has not certified this LifeKeeper version on {nodes.os.release}.
    fix: Upgrade LifeKeeper.
    why: The table calls RHEL 6.0 not recommended.
    asked:
      - Which RHEL releases does LifeKeeper 9.2 run on?
      - Is SIOS Protection Suite 9.2 certified on RHEL 6?
    examples:
      holds:
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-5}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-6, minor_release: 9}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-6, minor_release: 8}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-7, minor_release: 4}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-7, minor_release: 3}}]}
      unknown:
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-6, minor_release: 10}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-7, minor_release: 5}}]}
        - {cluster: {service: lifekeeper, version: "9.2.2"}, nodes: [{os: {release: rhel-5}}]}
        - {cluster: {service: lifekeeper, version: "9.2.2"}, nodes: [{os: {release: rhel-6, minor_release: 9}}]}
        - {cluster: {service: lifekeeper, version: "9.2.2"}, nodes: [{os: {release: rhel-7, minor_release: 4}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-5}}, {os: {release: sles-11, minor_release: 4}}]}
      not-applicable:
        - {cluster: {service: lifekeeper, version: "9.3"}, nodes: [{os: {release: rhel-6, minor_release: 9}}]}
        - {cluster: {service: lifekeeper, version: "9.1"}, nodes: [{os: {release: rhel-6, minor_release: 9}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: sles-11}}]}
        - {cluster: {service: expresscluster, version: "9.2"}, nodes: [{os: {release: rhel-5}}]}
