"""The storage of the console: its database in SQLite or PostgreSQL, answers, people, keys, audit log, events, outbox and backups."""
