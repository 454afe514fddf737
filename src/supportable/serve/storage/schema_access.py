"""The tables of people, the audit log and reporting nodes (schema 3). A *deployment* is one saved cluster or machine.

people             Those who have signed in through an identity provider.
  account          The provider's permanent id of the person.
  member_of        Their groups, as a JSON list.
keys
  account          The person's account; empty for keys that the operator made on the command line. See also `AccessKey.belongs_to_system`.
  owner            The team or customer to whose systems a token is limited, if any.
  deployment       The id of the deployment that a `send` token reports to; empty until the first report creates it.
  new_deployment   The name with which that report creates it.
audit_log          See `AuditEntry` in `audit.py`.
case_systems       The deployment that each support case is about.
  owner            The deployment's owner. It stays when the deployment is deleted.
node_reports       The last report of each node: the evidence that it collected and sent itself.
  heard_at         When it arrived. `collected_at` is when the node made it.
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
