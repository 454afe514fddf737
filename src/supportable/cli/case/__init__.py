"""`supportable case` and its commands."""
