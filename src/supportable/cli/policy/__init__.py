"""`supportable policy` and its commands."""
