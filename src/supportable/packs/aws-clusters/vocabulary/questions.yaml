# When the issuer is involved.

involved: {cluster.shared_storage: ebs-multi-attach, cluster.service: mscs}
