# When the issuer is involved.

involved: {nodes.os.release: {family: debian}}
