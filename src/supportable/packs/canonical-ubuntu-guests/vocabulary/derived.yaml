# Facts that are derived from other facts.

derived:
  - when: {cluster.service: pacemaker, nodes.os.release: {family: ubuntu}}
    then: {cluster.stack: corosync}
    why: on Ubuntu, Pacemaker runs only on Corosync
    formerly: on Ubuntu Pacemaker has only Corosync below it
    rank: 280
