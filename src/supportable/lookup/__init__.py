"""Looks things up in the packs without judging a deployment: rules by id, fields, versions, and what is covered."""
