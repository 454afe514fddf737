"""The storage of the console: its database in SQLite or PostgreSQL, keys, stored answers, and backups."""
