# The cluster software, its resources, updates, sites and clouds.
parts:
  - of: rhel-9-virtual-domains.guests
    rules:
      - {uses: guests-as-resources, provided: "only the cluster starts, stops and migrates the guests"}
  - of: node-3388681.podman
    rules:
      - uses: podman-agent
        requires: {not: {some: {nodes: {nodes.os.release: rhel-7}}}}
        caps: not-supported
        failed: The agent podman is not supported on RHEL 7.
        fix: Use the agent docker.
  - of: article-3388681.docker
    rules:
      - {uses: docker-agent}
  - of: article-3388681.bundles
    rules:
      - uses: container-bundles
        caps: technology-preview
        failed: Bundles are only a Technology Preview on RHEL 7, except for Red Hat OpenStack Platform.
        fix: Manage the containers by the resource agent `docker`.
  - of: rhel-10-considerations.removed
    rules:
      - {uses: several-location-rules, caps: not-supported, failed: A location constraint has several top-level rules., fix: Make one constraint for each rule.}
      - {uses: rkt-bundles, caps: not-supported, failed: RHEL 10 has no rkt bundles., fix: Replace these resources before the move to RHEL 10.}
      - uses: upstart-or-nagios-resources
        caps: not-supported
        failed: RHEL 10 has no resources of the classes upstart and nagios.
        fix: Replace these resources before the move to RHEL 10.
  - of: solution-300953.corosync-only-with-pacemaker
    rules:
      - {uses: corosync-without-pacemaker, caps: not-supported, failed: Corosync runs without Pacemaker., fix: Use the whole High Availability Add-On.}
  - of: production-scope-of-coverage.third-party-software
    rules:
      - uses: self-built-packages
        caps: third-party-part
        failed: Red Hat does not support packages that it did not ship.
        fix: Use the packages of the High Availability Add-On.
      - uses: drbd
        caps: third-party-part
        failed: DRBD is third-party software, which Red Hat does not support.
        fix: Get support for DRBD from its maker, LINBIT, or use shared storage.
  - of: article-3295811.one-stack
    rules:
      - uses: second-cluster-software
        caps: not-supported
        failed: A second cluster software runs on the nodes beside Pacemaker.
        fix: Give each cluster software machines of its own.
  - of: article-3295811.corosync-and-pacemaker
    rules:
      - uses: cman-or-rgmanager
        caps: not-supported
        failed: The cluster uses cman or rgmanager, which RHEL 7 and 8 do not support.
        fix: Build the cluster with corosync and Pacemaker.
  - of: article-6996987.subscriptions
    rules:
      - {uses: ha-subscription, provided: every node also has a subscription for RHEL}
      - uses: no-ha-subscription
        caps: not-supported
        failed: Not every node has a subscription for the High Availability Add-On.
        fix: Subscribe every node to the add-on.
  - of: rhel-10-remote-nodes.beyond-32
    rules:
      - {uses: remote-nodes}
  - of: article-2059253.update-outside-the-cluster
    rules:
      - {uses: updating-stopped-nodes, provided: the node is updated only while the cluster is stopped on it}
      - uses: updating-active-nodes
        caps: requirement-not-met
        failed: Packages are updated on a node that is an active member.
        fix: "Stop the cluster on the node first: `pcs cluster stop NODE`."
  # From RHEL 8 on Red Hat has a procedure (article 7012677) that could not be read, so those upgrades are not covered.
  - of: article-2059253.no-upgrade-in-place
    rules:
      - uses: os-upgrade-from
        applies:
          any:
            - {all: [{uses.os-upgrade-from: rhel-6}, {some: {nodes: {nodes.os.release: {at_least: rhel-7}}}}]}
            - {all: [{uses.os-upgrade-from: rhel-7}, {some: {nodes: {nodes.os.release: {at_least: rhel-8}}}}]}
        caps: not-supported
        failed: The nodes are upgraded in place to another major release.
        fix: Build a new cluster on the later release and move the services to it, or ask Red Hat whether an exception applies.
  - of: rhel-9-multi-site.booth
    rules:
      - {uses: booth, provided: each site has a cluster of its own}
  - of: article-3069031.booth
    rules:
      - {uses: booth, provided: each site has a cluster of its own}
  - of: article-27136.two-clusters
    rules:
      - {uses: manual-site-failover, provided: no cluster has nodes at both sites}
  - of: rhel-8-on-aws.addresses
    rules:
      - {uses: availability-zones, provided: the zones lie in one region}
      - {uses: aws-overlay-ip, provided: the zones lie in one region}
  - of: powervs-tiebreaker.supported
    rules:
      - {uses: powervs-workspaces, applies: {not: {some: {nodes: {nodes.os.minor_release: {below: 4}}}}}, provided: the zones lie in one region}
      - {uses: x86-quorum-node, applies: {not: {some: {nodes: {nodes.os.minor_release: {below: 4}}}}}, provided: that node runs no resources}
