"""The tables that let one cluster be listed once, although it is both a row of a fleet (an inventory) and a saved deployment (schema 4).

`system_names` has the host names of each system's nodes (kind `node`) and the name of its cluster (kind `cluster`), in lower case.
`systems.names` has the same as JSON, with the domains; it is empty until a system of an earlier schema is judged again.

`joined_systems` has the systems that a deployment stands for in lists: rows of a `fleet`, and other deployments. For a row, `facts` and
`export` are what the deployment last took over. `waiting_joins` has the rows with a certain match, and `kept_apart` the pairs
that somebody split or declined, in both orders. `node_reports.known` has the facts of a node's last report.

`sources.seen_at` is when a report or an export last arrived, and `seen_by` says which; both are empty if nothing is expected to arrive.
"""

IDENTITY_TABLES = """
    ALTER TABLE systems ADD COLUMN names TEXT NOT NULL DEFAULT '';
    CREATE TABLE system_names (
        tenant TEXT NOT NULL, name TEXT NOT NULL, kind TEXT NOT NULL, system TEXT NOT NULL,
        PRIMARY KEY (tenant, name, kind, system), FOREIGN KEY (tenant, system) REFERENCES systems ON DELETE CASCADE
    );
    CREATE INDEX system_names_by_system ON system_names (tenant, system);
    CREATE TABLE joined_systems (
        tenant TEXT NOT NULL, system TEXT NOT NULL, deployment TEXT NOT NULL, fleet TEXT NOT NULL, name TEXT NOT NULL,
        owner TEXT NOT NULL, facts TEXT NOT NULL, export TEXT NOT NULL, seen_at TEXT NOT NULL, step INTEGER NOT NULL,
        missing INTEGER NOT NULL,
        PRIMARY KEY (tenant, system), FOREIGN KEY (tenant, deployment) REFERENCES deployments ON DELETE CASCADE
    );
    CREATE INDEX joined_systems_by_deployment ON joined_systems (tenant, deployment);
    INSERT INTO joined_systems
        SELECT d.tenant, s.id, min(d.id), a.fleet, s.name, s.owner, '{}', '', f.at, 1, 0 FROM deployments d
        JOIN systems s ON s.tenant = d.tenant AND s.id = d.origin
        JOIN answers a ON a.tenant = s.tenant AND a.id = s.answer
        JOIN fleets f ON f.tenant = a.tenant AND f.id = a.fleet
        GROUP BY d.tenant, s.id, a.fleet, s.name, s.owner, f.at;
    CREATE TABLE waiting_joins (
        tenant TEXT NOT NULL, system TEXT NOT NULL,
        PRIMARY KEY (tenant, system), FOREIGN KEY (tenant, system) REFERENCES systems ON DELETE CASCADE
    );
    CREATE TABLE kept_apart (tenant TEXT NOT NULL, system TEXT NOT NULL, other TEXT NOT NULL, PRIMARY KEY (tenant, system, other));
    ALTER TABLE node_reports ADD COLUMN known TEXT NOT NULL DEFAULT '';
    ALTER TABLE node_reports ADD COLUMN overdue INTEGER NOT NULL DEFAULT 0;
    ALTER TABLE sources ADD COLUMN seen_at TEXT NOT NULL DEFAULT '';
    ALTER TABLE sources ADD COLUMN seen_by TEXT NOT NULL DEFAULT '';
    UPDATE sources SET seen_by = 'export', seen_at = (SELECT f.at FROM fleets f WHERE f.tenant = sources.tenant AND f.id = sources.fleet)
        WHERE fleet IS NOT NULL;
    UPDATE sources SET seen_by = 'report', seen_at = (
        SELECT max(n.heard_at) FROM node_reports n WHERE n.tenant = sources.tenant AND n.deployment = sources.deployment
    ) WHERE EXISTS (SELECT 1 FROM node_reports n WHERE n.tenant = sources.tenant AND n.deployment = sources.deployment);
"""
