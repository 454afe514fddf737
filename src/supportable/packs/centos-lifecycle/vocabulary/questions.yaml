# When the issuer is involved.

involved: {nodes.os.release: {family: [centos, centos-stream]}}
