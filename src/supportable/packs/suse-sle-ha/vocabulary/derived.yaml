# Facts that follow from other facts.

derived:
  - when: {cluster.service: pacemaker, nodes.os.release: {at_least: sles-12}}
    then: {cluster.stack: corosync}
    why: since SLES 12 Pacemaker has only Corosync below it
    rank: 270
