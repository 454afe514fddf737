"""The tables of notifications (schema 3). An *event* is something that happened; it becomes *messages* (`notify/__init__.py`).

sources.due        The first date on which the answers of a fleet or deployment can change; empty if they must be judged at once.
outbox_events      The events, each as JSON in `event`.
  stage            "held" until a daily pass ends, "ready" to become messages, or "digest" while it waits for the weekly digest.
outbox             The messages: mails and calls of webhooks.
  audience         Why it may go to its `target`: the owners that it covers, or the person whose address that is, as JSON.
  state            "pending", "sent" or "failed".
  next_at          The time of the next attempt while it is pending, and otherwise of the last one.
outbox_marks       Notes that keep an event from being found twice, such as how far the log of a support case has been read.
outbox_reminders   The last reminder of each end of support.
  day, days        The date of the end, and which reminder it was: that of 180, 90 or 30 days before.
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
