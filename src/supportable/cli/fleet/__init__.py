"""`supportable fleet` and its commands."""
