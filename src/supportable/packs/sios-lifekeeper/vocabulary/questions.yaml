# When the issuer is involved.

involved:
  any:
    - {cluster.service: lifekeeper, nodes.os.release: [rhel-7, rhel-8, rhel-9, centos-7, centos-8, oracle-linux-7]}
    - {cluster.service: lifekeeper, nodes.os.release: [rhel-5, rhel-6], cluster.version: {present: true}}
