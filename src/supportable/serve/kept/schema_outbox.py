"""The tables of notifications (schema 3)."""

OUTBOX_TABLES = ""
