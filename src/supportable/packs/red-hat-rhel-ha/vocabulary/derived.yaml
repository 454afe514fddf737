# Facts that are derived from other facts.

derived:
  - when: {cluster.stack: corosync, nodes.os.release: {at_least: rhel-7}}
    then: {cluster.service: pacemaker}
    why: in RHEL 7 and later, Corosync ships only as part of a Pacemaker cluster
    rank: 20

  - when: {cluster.service: pacemaker, nodes.os.release: {at_least: rhel-7}}
    then: {cluster.stack: corosync}
    why: in RHEL 7 and later, Pacemaker runs only on Corosync
    formerly: since RHEL 7 Pacemaker has only Corosync below it
    rank: 260

  - when:
      all:
        - {cluster.service: pacemaker}
        - {some: {nodes: {nodes.os.release: rhel-9}}}
        - {some: {nodes: {nodes.os.release: [rhel-8, rhel-10]}}}
    then: {cluster.rolling_upgrade: none}
    why: Red Hat allows an upgrade between major releases by exception only, and none is stated
    usual: true

  # After the rule for diskless SBD, which has no device.
  - when: {uses: fence-kdump, cluster.sbd: true, nodes.os.release: {family: rhel}}
    then: {cluster.fencing_devices: 1}
    why: SBD is named beside fence_kdump
    usual: true
    rank: 350

  - when: {cluster.broadcast_over_ipv6: true}
    then: {cluster.transport: udp}
    why: broadcast is a mode of the udp transport
    usual: true
