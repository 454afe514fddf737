"""The tables of notifications (schema 3); see `notify/__init__.py`.

`sources.due` is the first date on which the answers of a source can change. It is empty when they must be judged again at once.
"""

OUTBOX_TABLES = """
    ALTER TABLE sources ADD COLUMN due TEXT NOT NULL DEFAULT '';
    CREATE TABLE outbox_events (
        tenant TEXT NOT NULL, id TEXT NOT NULL, stage TEXT NOT NULL, at TEXT NOT NULL, system TEXT NOT NULL, case_id TEXT NOT NULL,
        event TEXT NOT NULL, PRIMARY KEY (tenant, id)
    );
    CREATE INDEX outbox_events_by_stage ON outbox_events (tenant, stage, at);
    CREATE TABLE outbox (
        tenant TEXT NOT NULL, id TEXT NOT NULL, at TEXT NOT NULL, channel TEXT NOT NULL, target TEXT NOT NULL, audience TEXT NOT NULL,
        subject TEXT NOT NULL, payload TEXT NOT NULL, state TEXT NOT NULL, attempts INTEGER NOT NULL, next_at TEXT NOT NULL,
        last_error TEXT NOT NULL, PRIMARY KEY (tenant, id)
    );
    CREATE INDEX outbox_by_state ON outbox (tenant, state, next_at);
    CREATE TABLE outbox_marks (
        tenant TEXT NOT NULL, kind TEXT NOT NULL, subject TEXT NOT NULL, value TEXT NOT NULL, PRIMARY KEY (tenant, kind, subject)
    );
    CREATE TABLE outbox_reminders (
        tenant TEXT NOT NULL, source TEXT NOT NULL, system TEXT NOT NULL, day TEXT NOT NULL, days INTEGER NOT NULL, owner TEXT NOT NULL,
        PRIMARY KEY (tenant, source, system, day), FOREIGN KEY (tenant, source) REFERENCES sources ON DELETE CASCADE
    );
"""
