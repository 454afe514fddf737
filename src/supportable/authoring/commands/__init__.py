"""What the `policy` commands do. Each returns its text, which `cli/policy/` prints."""
