"""Keeps the tokens of a backup apart from its data, so that they return only if the operator asks for them.

A backup cannot know which tokens were revoked later. So its database has only those of enrolled nodes, which can only report. The other
rows of `keys` that are tokens go into a further SQLite file, with the same columns. Like the server, both have digests and no secrets.

Versions up to 0.8.0 neither write nor read that file. Whichever version restores a backup, no other token returns unasked.
"""

from pathlib import Path
from sqlite3 import Row
from typing import NamedTuple

from supportable.serve import clock
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.folder import DATABASE
from supportable.serve.storage.keys import TOKEN

TOKENS = "tokens.sqlite"


class SavedToken(NamedTuple):
    """A token in a backup. `limited_to` is its deployment or owner, if it has one, and `node` the node that got it by enrolling.

    `shared_by` are the nodes that report to its deployment without a token of their own.
    """

    name: str
    may: str
    limited_to: str
    person: str
    ends_at: str
    node: str
    shared_by: tuple[str, ...]


def set_tokens_aside(snapshot: Path) -> None:
    """Move the tokens of a snapshot into their own file, except those of enrolled nodes. Sign-in links and sessions are dropped."""
    (snapshot / TOKENS).touch(0o600)
    with open_database(snapshot / DATABASE) as database:
        _attach_tokens(database, snapshot)
        # The console may not have been started since an upgrade, and nodes enrol only from schema 4 on.
        can_enrol = database.row("SELECT 1 FROM pragma_table_info('keys') WHERE name = 'node'") is not None
        is_not_enrolled = "node = ''" if can_enrol else "TRUE"
        database.write(f"CREATE TABLE aside.tokens AS SELECT * FROM keys WHERE kind = ? AND {is_not_enrolled}", TOKEN)  # noqa: S608
        database.write(f"DELETE FROM keys WHERE {is_not_enrolled}")  # noqa: S608 - one of two constants
        database.commit()


def take_tokens(unpacked: Path, *, restore: bool) -> list[SavedToken]:
    """Return all tokens of an unpacked backup that have not expired. With `restore`, those that were set aside return to its database."""
    with open_database(unpacked / DATABASE) as database:
        if (unpacked / TOKENS).exists():
            _attach_tokens(database, unpacked)
            database.write("INSERT OR IGNORE INTO keys SELECT * FROM aside.tokens")
        rows = database.rows("SELECT * FROM keys WHERE kind = ? AND ends_at > ? ORDER BY lower(name), made_at, digest", TOKEN, clock.now())
        if restore:
            database.commit()
        return [_saved_token(database, row) for row in rows]


def _attach_tokens(database: Database, folder: Path) -> None:
    database.rows("ATTACH DATABASE ? AS aside", (folder / TOKENS).absolute().as_uri())


def _saved_token(database: Database, row: Row) -> SavedToken:
    # Earlier schemas lack the columns of a token's scope.
    columns = dict(row)
    limited_to = columns.get("deployment") or columns.get("new_deployment") or columns.get("owner", "")
    node = columns.get("node", "")
    shared_by = _list_unenrolled(database, row["deployment"]) if columns.get("deployment") and not node else ()
    return SavedToken(row["name"], row["may"], limited_to, row["person"], row["ends_at"], node, shared_by)


def _list_unenrolled(database: Database, deployment: str) -> tuple[str, ...]:
    enrolled = {dict(row).get("node") for row in database.rows("SELECT * FROM keys WHERE deployment = ?", deployment)}
    reporting = database.rows("SELECT node FROM node_reports WHERE deployment = ? ORDER BY node", deployment)
    return tuple(row["node"] for row in reporting if row["node"] not in enrolled)
