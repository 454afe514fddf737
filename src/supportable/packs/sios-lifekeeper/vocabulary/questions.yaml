# Where the issuer is involved.

involved: {cluster.service: lifekeeper, nodes.os.release: [rhel-7, rhel-8, rhel-9]}
