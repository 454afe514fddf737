document: article-27136

applies:
  all:
    - {cluster.service: [pacemaker, red-hat-cluster-suite]}
    - {some: {nodes: {nodes.os.release: {at_least: rhel-6}}}}

clauses:
  - id: article-27136.reviewed-configuration
    kind: requirement
    says: >-
      A cluster that is stretched over several sites has a configuration that Red Hat supports; up to RHEL 7, this is confirmed by a review.
    section: Types of Multi-Site Clusters
    words: Only certain configurations of stretch clusters can be supported
    applies: {cluster.geographically_dispersed: true}
    requires: {some: {nodes: {in_matrix: article-27136.releases}}}
    caps: requirement-not-met
    failed: The cluster is stretched across several sites, and Red Hat has not approved its configuration.
    fix: Ask Red Hat for an architecture review, or build a cluster at each site and fail over between them manually.
    why: >-
      The article covers RHEL 5 to 7 and supports certain configurations, which were not read. Article 40051 requires a review of every
      stretched cluster. Neither gives a support level for a cluster without a review, and neither mentions RHEL 8 or later.
    asked:
      - RHEL stretch cluster architecture review?
      - Does Red Hat have to approve a cluster spanning two datacenters?
      - We want Pacemaker nodes in separate buildings, do we need sign-off first?
      - Is a metro or campus cluster supported in any layout?
    examples:
      holds:
        - {cluster: {service: pacemaker, geographically_dispersed: true, architecture_reviewed: true}, nodes: [{os: {release: rhel-7}}, {os: {release: rhel-7}}]}
        - {cluster: {service: red-hat-cluster-suite, geographically_dispersed: true, architecture_reviewed: true}, nodes: [{os: {release: rhel-6}}, {os: {release: sles-15}}]}
      fails:
        - {cluster: {service: pacemaker, geographically_dispersed: true, architecture_reviewed: false}, nodes: [{os: {release: rhel-6}}, {os: {release: rhel-6}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, architecture_reviewed: false}, nodes: [{os: {release: rhel-7}}, {os: {release: rhel-7}}]}
      unknown:
        - {cluster: {service: pacemaker, geographically_dispersed: true, architecture_reviewed: false}, nodes: [{os: {release: rhel-8}}, {os: {release: rhel-8}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true, architecture_reviewed: true}, nodes: [{os: {release: rhel-9}}, {os: {release: rhel-9}}]}
        - {cluster: {service: pacemaker, geographically_dispersed: true}, nodes: [{os: {release: rhel-7}}, {os: {release: rhel-7}}]}
      not-applicable:
        - {cluster: {service: pacemaker, geographically_dispersed: false, architecture_reviewed: false}, nodes: [{os: {release: rhel-9}}]}
        - {cluster: {service: serviceguard, geographically_dispersed: true, architecture_reviewed: false}, nodes: [{os: {release: rhel-9}}]}
        - {cluster: {service: red-hat-cluster-suite, geographically_dispersed: true, architecture_reviewed: false}, nodes: [{os: {release: rhel-5}}]}

  - id: article-27136.two-clusters
    kind: statement
    says: Two separate clusters, one per site, are supported if failover between them is manual.
    section: Types of Multi-Site Clusters, Multi-Site Disaster Recovery Clusters
    words: failover operation is carried out manually by the cluster administrator
    applies: {some: {nodes: {nodes.os.release: [rhel-6, rhel-7]}}}
    stance: allowed
    asked:
      - Manual DR failover between two RHEL clusters?
      - Is an independent Pacemaker cluster in each datacenter supported?
      - We keep a standby cluster at the recovery site and switch by hand, is that OK?
      - Does Red Hat accept multi-site disaster recovery with operator-initiated switchover?
