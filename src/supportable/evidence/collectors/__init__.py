"""The evidence collector: the items to collect, the code that runs them, and redaction."""
