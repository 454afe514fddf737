# When the issuer is involved.

# The documents cover individual practices, and make no commitment for a cluster as a whole.
involved: never
