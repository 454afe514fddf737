"""Builds the answer that users read: one status for the whole deployment, with its problems, fixes and assumptions."""
