document: lifekeeper-linux

applies: {cluster.service: lifekeeper}

clauses:
  - id: lifekeeper-linux.system
    kind: requirement
    says: LifeKeeper 9.9 is certified on RHEL 7, RHEL 8, RHEL 9.0 to 9.4, CentOS 7, CentOS 8.0 to 8.3 and Oracle Linux 7.0 and 7.1, among others.
    section: Kernel updates
    words: the kernel that has passed LifeKeeper certification testing
    applies:
      some: {nodes: {nodes.os.release: [rhel-7, rhel-8, rhel-9, centos-7, centos-8, oracle-linux-7]}}
      not: {cluster.version: {at_least: "9.2", below: "9.3"}}
    requires: {every: {nodes: {in_matrix: lifekeeper-linux.systems}}}
    answers: [cluster-on-system]
    caps: not-certified
    failed: SIOS has not certified this LifeKeeper version on {nodes.os.release}.
    fix: Upgrade LifeKeeper.
    why: The footnotes on RHEL 7.4 to 7.6, 8.6 and 9.0 could not be read.
    asked:
      - SIOS LifeKeeper OS support matrix
      - Is LifeKeeper 9.9 supported on Red Hat 9.5?
      - We are about to patch our SIOS cluster nodes, which RHEL minor versions are approved?
      - Which Red Hat releases are compatible with SIOS Protection Suite for Linux?
    examples:
      holds:
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-9, minor_release: 4}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-7}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-9, minor_release: 3}}]}
        - {cluster: {service: lifekeeper, version: "9.9.0"}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: lifekeeper, version: "9.9.0"}, nodes: [{os: {release: rhel-9, minor_release: 3}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: centos-7}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: centos-8, minor_release: 3}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: oracle-linux-7, minor_release: 1}}]}
        - {cluster: {service: lifekeeper, version: "9.9.0"}, nodes: [{os: {release: centos-7}}]}
        - {cluster: {service: lifekeeper, version: "9.9.0"}, nodes: [{os: {release: centos-8, minor_release: 3}}]}
        - {cluster: {service: lifekeeper, version: "9.9.0"}, nodes: [{os: {release: oracle-linux-7, minor_release: 1}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: centos-8, minor_release: 2}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: oracle-linux-7, minor_release: 0}}]}
      unknown:
        - {cluster: {service: lifekeeper, version: "9.8"}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: lifekeeper, version: "9.8"}, nodes: [{os: {release: rhel-9, minor_release: 4}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-6, minor_release: 1}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: centos-8, minor_release: 4}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: oracle-linux-7, minor_release: 2}}]}
        - {cluster: {service: lifekeeper, version: "9.3"}, nodes: [{os: {release: centos-7}}]}
        - {cluster: {service: lifekeeper, version: "9.1"}, nodes: [{os: {release: centos-8, minor_release: 3}}]}
        - {cluster: {service: lifekeeper, version: "9.8"}, nodes: [{os: {release: oracle-linux-7, minor_release: 1}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-9, minor_release: 5}}]}
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-9, minor_release: 4}}, {os: {release: rhel-6, minor_release: 3}}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-9, minor_release: 4}}]}
      not-applicable:
        - {cluster: {service: lifekeeper, version: "9.9"}, nodes: [{os: {release: rhel-6}}]}
        - {cluster: {service: expresscluster, version: "9.9"}, nodes: [{os: {release: rhel-8}}]}
        - {cluster: {service: lifekeeper, version: "9.2"}, nodes: [{os: {release: rhel-7, minor_release: 4}}]}
        - {cluster: {service: lifekeeper, version: "9.2.2"}, nodes: [{os: {release: rhel-7, minor_release: 4}}]}

  - id: lifekeeper-linux.default-installation
    kind: statement
    says: LifeKeeper for Linux needs the default installation of the operating system; a minimal installation lacks required packages.
    section: Operating System
    words: does not contain all of the required packages
    level_words: cannot be used with LifeKeeper
    stance: not-allowed
    asked:
      - Can LifeKeeper be installed on a minimal RHEL?
      - Which OS packages does SIOS need?
