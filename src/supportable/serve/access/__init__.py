"""Who may do what: sign-in, people, roles, the systems that each may see, and the audit log."""
