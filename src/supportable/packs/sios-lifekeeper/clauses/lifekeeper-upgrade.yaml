document: lifekeeper-upgrade

applies: {cluster.service: lifekeeper}

clauses:
  - id: lifekeeper-upgrade.same-version
    kind: statement
    says: All nodes run the same version of LifeKeeper for Linux, except during a rolling upgrade.
    section: Upgrading SPS
    words: The same version and release of SPS must be installed
    stance: required
    evaluated_by: [lifekeeper-upgrade.one-version-installed]
    asked:
      - LifeKeeper rolling upgrade mixed versions
      - Can I upgrade SIOS Protection Suite one node at a time?
      - The standby already has the new SPS release, may the primary stay behind for now?
      - Are different LifeKeeper releases tolerated temporarily while updating?

  - id: lifekeeper-upgrade.one-version-installed
    kind: requirement
    says: The same version of LifeKeeper is installed on all nodes.
    section: Upgrading SPS
    words: The same version and release of SPS must be installed
    applies: {some: {nodes: {not: {nodes.os.release: {family: windows}}}}}
    requires: {same: nodes.cluster_stack_version}
    caps: not-certified
    failed: The nodes run different versions of LifeKeeper.
    fix: Install the same version on all nodes, or finish the rolling upgrade.
    why: The guide calls different versions not compatible, and gives no support level.
    asked:
      - LifeKeeper version mismatch
      - Must every SIOS node have an identical LifeKeeper release?
      - We added a server with a newer SPS-L than the others, is that supported?
      - Can a SIOS Linux cluster permanently mix software levels?
    examples:
      holds:
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-9}, cluster_stack_version: "9.9.0"}, {os: {release: rhel-9}, cluster_stack_version: "9.9.0"}]}
      fails:
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-9}, cluster_stack_version: "9.9.0"}, {os: {release: rhel-9}, cluster_stack_version: "9.8.1"}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-9}, cluster_stack_version: "9.9.0"}, {os: {release: windows-nt-4.0}, cluster_stack_version: "9.8.1"}]}
      unknown:
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-9}, cluster_stack_version: "9.9.0"}, {os: {release: rhel-9}}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-8}, cluster_stack_version: "9.9.0"}, {os: {release: rhel-8}}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: rhel-7}, cluster_stack_version: "9.9.0"}, {os: {release: rhel-7}}]}
      not-applicable:
        - {cluster: {service: expresscluster}, nodes: [{os: {release: rhel-9}, cluster_stack_version: "9.9.0"}, {os: {release: rhel-9}}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: windows-nt-4.0}, cluster_stack_version: "9.9.0"}, {os: {release: windows-nt-4.0}, cluster_stack_version: "9.9.0"}]}
        - {cluster: {service: lifekeeper}, nodes: [{os: {release: windows-server-2022}}]}
