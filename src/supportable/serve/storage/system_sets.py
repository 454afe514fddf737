"""Stores the systems that each line of a plan refers to, so that the line can link to their list.

A set's id is a digest of its members. So plans share equal sets, and a link never comes to mean other systems.
"""

from collections.abc import Collection, Mapping
from hashlib import sha256

from supportable.serve import clock
from supportable.serve.storage.database import Database

KEPT_DAYS = 7


def set_id(systems: Collection[str]) -> str:
    """Return the id of a set of systems."""
    return sha256(" ".join(sorted(systems)).encode()).hexdigest()[:20]


def store_sets(database: Database, sets: Mapping[str, Collection[str]]) -> None:
    """Store sets by their ids, and delete those that no plan has used for some days; in the caller's transaction."""
    today = clock.today()
    for name, systems in sets.items():
        if not database.write("UPDATE system_sets SET used_on = ? WHERE tenant = 'local' AND id = ?", today, name):
            database.write("INSERT INTO system_sets VALUES ('local', ?, ?)", name, today)
            database.write_each("INSERT INTO system_set_members VALUES ('local', ?, ?)", ((name, system) for system in sorted(systems)))
    database.write("DELETE FROM system_sets WHERE tenant = 'local' AND used_on < ?", clock.add_days(today, -KEPT_DAYS))
