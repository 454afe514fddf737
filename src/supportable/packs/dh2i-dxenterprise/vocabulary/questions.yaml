# When the issuer is involved.

# Its list of operating systems was not readable, so nothing is promised for a cluster as a whole.
involved: never
