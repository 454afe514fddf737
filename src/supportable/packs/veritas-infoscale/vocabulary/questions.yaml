# When the issuer is involved.

# Only single pages of its guides were found, which promise nothing for a cluster as a whole.
involved: never
