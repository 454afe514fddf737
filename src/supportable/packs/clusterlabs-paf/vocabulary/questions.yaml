# Where the issuer is involved.

# The documents speak of single practices, and promise nothing for a cluster as a whole.
involved: never
