"""Tasks that take long or read untrusted files. Each runs in its own process, with limits on time and memory."""
