"""The schema of the console database, as the steps that build it."""

from __future__ import annotations

from supportable.serve.kept.schema_access import ACCESS_TABLES
from supportable.serve.kept.schema_outbox import OUTBOX_TABLES

STEPS: list[str] = [
    """
    CREATE TABLE settings (name TEXT NOT NULL PRIMARY KEY, value TEXT NOT NULL);
    CREATE TABLE keys (
        digest TEXT NOT NULL PRIMARY KEY, kind TEXT NOT NULL, tenant TEXT NOT NULL, person TEXT NOT NULL, name TEXT NOT NULL,
        may TEXT NOT NULL, made_at TEXT NOT NULL, ends_at TEXT NOT NULL
    );
    CREATE TABLE deployments (
        tenant TEXT NOT NULL, id TEXT NOT NULL, name TEXT NOT NULL, number INTEGER NOT NULL,
        PRIMARY KEY (tenant, id), UNIQUE (tenant, name)
    );
    CREATE TABLE readings (
        tenant TEXT NOT NULL, deployment TEXT NOT NULL, number INTEGER NOT NULL, at TEXT NOT NULL, person TEXT NOT NULL,
        how TEXT NOT NULL, name TEXT NOT NULL, status TEXT NOT NULL, headline TEXT NOT NULL, digest TEXT NOT NULL, known TEXT NOT NULL,
        PRIMARY KEY (tenant, deployment, number), FOREIGN KEY (tenant, deployment) REFERENCES deployments ON DELETE CASCADE
    );
    CREATE TABLE fleets (
        tenant TEXT NOT NULL, id TEXT NOT NULL, name TEXT NOT NULL, at TEXT NOT NULL, person TEXT NOT NULL, mapping TEXT NOT NULL,
        looks TEXT NOT NULL, PRIMARY KEY (tenant, id)
    );
    CREATE TABLE fleet_files (
        tenant TEXT NOT NULL, fleet TEXT NOT NULL, role TEXT NOT NULL, name TEXT NOT NULL, digest TEXT NOT NULL, data BLOB NOT NULL,
        PRIMARY KEY (tenant, fleet, role), FOREIGN KEY (tenant, fleet) REFERENCES fleets ON DELETE CASCADE
    );
    CREATE TABLE replies (
        tenant TEXT NOT NULL, key TEXT NOT NULL, asked TEXT NOT NULL, at TEXT NOT NULL, status INTEGER, headers TEXT, body BLOB,
        PRIMARY KEY (tenant, key)
    );
    CREATE INDEX replies_by_age ON replies (at);
    CREATE TABLE handed_out (
        tenant TEXT NOT NULL, case_id TEXT NOT NULL, at TEXT NOT NULL, person TEXT NOT NULL, what TEXT NOT NULL, digest TEXT NOT NULL
    );
    CREATE INDEX handed_out_by_case ON handed_out (tenant, case_id);
    """,
    # Each system with its current answer; kept/answers.py says how the tables go together. The server fills them when it starts.
    """
    ALTER TABLE deployments ADD COLUMN owner TEXT NOT NULL DEFAULT '';
    ALTER TABLE deployments ADD COLUMN origin TEXT NOT NULL DEFAULT '';
    CREATE INDEX deployments_by_origin ON deployments (tenant, origin);
    CREATE TABLE sources (
        tenant TEXT NOT NULL, id TEXT NOT NULL, fleet TEXT, deployment TEXT, facts TEXT NOT NULL, mapping TEXT NOT NULL,
        day TEXT NOT NULL, policy TEXT NOT NULL, notes TEXT NOT NULL, PRIMARY KEY (tenant, id),
        UNIQUE (tenant, fleet), FOREIGN KEY (tenant, fleet) REFERENCES fleets ON DELETE CASCADE,
        UNIQUE (tenant, deployment), FOREIGN KEY (tenant, deployment) REFERENCES deployments ON DELETE CASCADE
    );
    CREATE TABLE answers (
        tenant TEXT NOT NULL, id TEXT NOT NULL, source TEXT NOT NULL, fleet TEXT NOT NULL, status TEXT NOT NULL,
        systems INTEGER NOT NULL, kept INTEGER NOT NULL, summary TEXT NOT NULL,
        PRIMARY KEY (tenant, id), FOREIGN KEY (tenant, source) REFERENCES sources ON DELETE CASCADE
    );
    CREATE INDEX answers_to_count ON answers (tenant, id, status, fleet, systems, kept);
    CREATE INDEX answers_by_source ON answers (tenant, source);
    CREATE TABLE answer_terms (
        tenant TEXT NOT NULL, kind TEXT NOT NULL, day TEXT NOT NULL, term TEXT NOT NULL, answer TEXT NOT NULL,
        PRIMARY KEY (tenant, kind, day, term, answer), FOREIGN KEY (tenant, answer) REFERENCES answers ON DELETE CASCADE
    );
    CREATE INDEX answer_terms_by_answer ON answer_terms (tenant, answer, kind, day, term);
    CREATE TABLE answer_owners (
        tenant TEXT NOT NULL, owner TEXT NOT NULL, answer TEXT NOT NULL, systems INTEGER NOT NULL, kept INTEGER NOT NULL,
        PRIMARY KEY (tenant, owner, answer), FOREIGN KEY (tenant, answer) REFERENCES answers ON DELETE CASCADE
    );
    CREATE INDEX answer_owners_by_answer ON answer_owners (tenant, answer, owner, systems, kept);
    CREATE TABLE systems (
        tenant TEXT NOT NULL, id TEXT NOT NULL, answer TEXT NOT NULL, name TEXT NOT NULL, folded TEXT NOT NULL, owner TEXT NOT NULL,
        facts TEXT NOT NULL, PRIMARY KEY (tenant, id), FOREIGN KEY (tenant, answer) REFERENCES answers ON DELETE CASCADE
    );
    CREATE INDEX systems_in_order ON systems (tenant, answer, folded, id);
    CREATE INDEX systems_by_owner ON systems (tenant, owner, answer, folded, id);
    CREATE INDEX systems_by_name ON systems (tenant, folded, answer, owner, id);
    CREATE TABLE changes (
        tenant TEXT NOT NULL, id TEXT NOT NULL, run TEXT NOT NULL, at TEXT NOT NULL, source TEXT NOT NULL, fleet TEXT NOT NULL,
        system TEXT NOT NULL, name TEXT NOT NULL, owner TEXT NOT NULL, kind TEXT NOT NULL, cause TEXT NOT NULL, why TEXT NOT NULL,
        old_status TEXT NOT NULL, new_status TEXT NOT NULL,
        PRIMARY KEY (tenant, id), FOREIGN KEY (tenant, source) REFERENCES sources ON DELETE CASCADE
    );
    CREATE INDEX changes_by_run ON changes (tenant, run, kind, system);
    CREATE INDEX changes_by_source ON changes (tenant, source, at);
    CREATE INDEX changes_by_system ON changes (tenant, system);
    CREATE TABLE plan_lines (
        tenant TEXT NOT NULL, fleet TEXT NOT NULL, line TEXT NOT NULL, system TEXT NOT NULL,
        PRIMARY KEY (tenant, fleet, line, system), FOREIGN KEY (tenant, fleet) REFERENCES fleets ON DELETE CASCADE
    );
    """,
    ACCESS_TABLES + OUTBOX_TABLES,
]
"""Step n leads from schema n to schema n + 1; a released step never changes."""
