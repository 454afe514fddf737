"""The tables of people, the audit log and reporting nodes (schema 3).

`keys.account` is the id of a person, and empty for keys that the operator made on the command line. `keys.deployment` is the id of the
deployment that a `send` token reports to; until the first report creates that deployment it is empty, and `keys.new_deployment` has its
name. `case_systems.owner` is the owner of the deployment, and outlives it.
"""

ACCESS_TABLES = """
    CREATE TABLE people (
        tenant TEXT NOT NULL, account TEXT NOT NULL, name TEXT NOT NULL, email TEXT NOT NULL, member_of TEXT NOT NULL,
        seen_at TEXT NOT NULL, PRIMARY KEY (tenant, account), UNIQUE (tenant, name)
    );
    ALTER TABLE keys ADD COLUMN account TEXT NOT NULL DEFAULT '';
    ALTER TABLE keys ADD COLUMN owner TEXT NOT NULL DEFAULT '';
    ALTER TABLE keys ADD COLUMN deployment TEXT NOT NULL DEFAULT '';
    ALTER TABLE keys ADD COLUMN new_deployment TEXT NOT NULL DEFAULT '';
    CREATE INDEX keys_by_end ON keys (ends_at);
    CREATE TABLE audit_log (
        tenant TEXT NOT NULL, id TEXT NOT NULL, at TEXT NOT NULL, person TEXT NOT NULL, token TEXT NOT NULL, client TEXT NOT NULL,
        kind TEXT NOT NULL, action TEXT NOT NULL, detail TEXT NOT NULL, PRIMARY KEY (tenant, id)
    );
    CREATE INDEX audit_log_by_kind ON audit_log (tenant, kind, id);
    CREATE TABLE case_systems (
        tenant TEXT NOT NULL, case_id TEXT NOT NULL, deployment TEXT NOT NULL, owner TEXT NOT NULL, PRIMARY KEY (tenant, case_id)
    );
    CREATE INDEX case_systems_by_deployment ON case_systems (tenant, deployment);
    CREATE TABLE node_reports (
        tenant TEXT NOT NULL, deployment TEXT NOT NULL, node TEXT NOT NULL, heard_at TEXT NOT NULL, collected_at TEXT NOT NULL,
        digest TEXT NOT NULL,
        PRIMARY KEY (tenant, deployment, node), FOREIGN KEY (tenant, deployment) REFERENCES deployments ON DELETE CASCADE
    );
"""
