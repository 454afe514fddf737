"""Parses a question, product list or ticket line into a deployment, and answers it."""
