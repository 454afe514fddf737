# Facts that follow from other facts.

derived:
  - when: {cluster.service: pacemaker, nodes.os.release: {at_least: rhel-7}}
    then: {cluster.stack: corosync}
    why: since RHEL 7 Pacemaker has only Corosync below it
    rank: 260
