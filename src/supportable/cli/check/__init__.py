"""`supportable check` and its modes."""
