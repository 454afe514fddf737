"""`supportable serve` and its commands."""
