"""Gives rows of a fleet (an uploaded inventory) other names and ids in every table, with the deployments that were saved from them.

Earlier versions could name a row by a password. Its id is a digest of that name, and the id of its deployment spells it. So the name and
both ids have to go, also inside sentences and stored JSON:

1. `_list_replacements` works out the new ids, and which names belong to each old id.
2. Each row of each table gets the new ids. Names are replaced only in a row that refers to such an id, or that is a log entry or a
   notification with the name. So a password that is a common word does not change the rows of other systems.
3. `rename_rows` writes the rows that changed.
"""

# ruff: noqa: S608 - statements are put together from our own names; values are always bound

import json
import re
from collections import defaultdict
from collections.abc import Mapping
from hashlib import sha256
from typing import Any, NamedTuple
from urllib.parse import unquote

from supportable.serve.storage.answers import system_id
from supportable.serve.storage.database import Database
from supportable.serve.storage.events import Event
from supportable.serve.storage.names import NAME_MAX
from supportable.serve.storage.sources import AnswerSource

PRIMARY_KEYS = {
    "deployments": ("id",),
    "sources": ("id",),
    "answers": ("id",),
    "systems": ("id",),
    "acceptances": ("id",),
    "answer_terms": ("kind", "day", "term", "answer"),
    "audit_log": ("id",),
    "case_systems": ("case_id",),
    "changes": ("id",),
    "joined_systems": ("system",),
    "kept_apart": ("system", "other"),
    "keys": ("digest",),
    "node_reports": ("deployment", "node"),
    "outbox": ("id",),
    "outbox_events": ("id",),
    "outbox_reminders": ("source", "system", "day"),
    "plan_lines": ("fleet", "line", "system"),
    "readings": ("deployment", "number"),
    "system_set_members": ("system_set", "system"),
    "unsettled": ("system",),
    "waiting_joins": ("system",),
}
"""The tables that refer to a system or a deployment, parents first. The next check rebuilds `system_names`."""
_PARENTS = ("deployments", "sources", "systems")
"""The tables whose ids change while foreign keys refer to them."""
_REFERENCE = re.compile(r"\b[0-9a-f]{20}\b|\bdeployments/[a-z0-9-]+")
"""The id of a system (20 hex digits), or of a deployment as a source of answers, such as `deployments/moss`."""
_NAME_COLUMNS = ("name", "headline", "why", "detail", "subject", "problem", "term")
_JSON_COLUMNS = ("facts", "known", "summary", "event", "payload")
_NAME_KEYS = ("key", "name", "item", "node", "nodes", "deployments")
_JSON_NAME = re.compile(r'"name": ?("(?:[^"\\]|\\.)*")')
"""Finds `"moss"` in `"name": "moss"`."""
_EVENT_NAME = Event._fields.index("name")
"""An event is stored as a JSON list, with the system's name at this index."""

_Row = dict[str, Any]
_Names = Mapping[str, str]
"""The new name for each old name."""


class _Replacements(NamedTuple):
    references: dict[str, str]
    """The new id for each id of a system or of a deployment's source."""
    names: Mapping[str, _Names]
    """The names to replace in a row that has such an id, or that of a deployment's answer."""
    all_names: _Names


def rename_rows(database: Database, fleet: AnswerSource, new_names: _Names) -> dict[str, str]:
    """Rename rows in the caller's transaction. Return the new id for each old id of a system or a source."""
    replacements = _list_replacements(database, fleet, new_names)
    replaced_parents = []
    for table, key in PRIMARY_KEYS.items():
        for old, new in _list_changed_rows(database, table, replacements):
            if table in _PARENTS and old["id"] != new["id"]:
                # Foreign keys do not follow an update, so the old row stays until its children have moved.
                _insert_copy(database, table, old, new)
                replaced_parents.append((table, old["id"]))
            else:
                settings = ", ".join(f"{column} = ?" for column in new)
                where = " AND ".join(f"{column} = ?" for column in key)
                values = (*new.values(), *(old[column] for column in key))
                database.write(f"UPDATE {table} SET {settings} WHERE tenant = 'local' AND {where}", *values)
    for table, old_id in replaced_parents:
        database.write(f"DELETE FROM {table} WHERE tenant = 'local' AND id = ?", old_id)
    return replacements.references


def _list_replacements(database: Database, fleet: AnswerSource, new_names: _Names) -> _Replacements:
    references: dict[str, str] = {}
    names: defaultdict[str, dict[str, str]] = defaultdict(dict)
    for old_name, new_name in new_names.items():
        system = system_id(fleet, old_name)
        references[system] = system_id(fleet, new_name)
        names[system] = _pair_names(old_name, new_name)
        saved = database.rows("SELECT id AS deployment FROM deployments WHERE tenant = 'local' AND origin = ? ORDER BY id", system)
        joined = database.rows("SELECT deployment FROM joined_systems WHERE tenant = 'local' AND system = ?", system)
        # The name may be in any deployment that has this row's facts, but only one that was saved from the row has it as its id.
        for row in (*saved, *joined):
            source = AnswerSource(deployment=row["deployment"])
            answers = database.rows("SELECT id FROM answers WHERE tenant = 'local' AND source = ?", source.id)
            for reference in (source.id, system_id(source, ""), *(answer["id"] for answer in answers)):
                names[reference].update(names[system])
        for number, row in enumerate(saved, 1):
            old = AnswerSource(deployment=row["deployment"])
            new = AnswerSource(deployment=f"hidden-{references[system][:12]}-{number}")
            references[old.id] = new.id
            references[system_id(old, "")] = system_id(new, "")
    return _Replacements(references, names, new_names)


def _pair_names(old_key: str, new_key: str) -> dict[str, str]:
    """Return the new name for a row's key and for its parts. A key of several columns joins them with `/`, and one may name the machine.

    >>> _pair_names("south/hunter2", "south/hidden-1")
    {'south/hunter2': 'south/hidden-1', 'hunter2': 'hidden-1'}
    """
    pairs = {old_key: new_key}
    if "/" in new_key:
        for old_part, new_part in zip(old_key.split("/"), new_key.split("/"), strict=False):
            if old_part != new_part:
                pairs[unquote(old_part)] = new_part
    return pairs


def _list_changed_rows(database: Database, table: str, replacements: _Replacements) -> list[tuple[_Row, _Row]]:
    """Return the old and the new form of each row that refers to a renamed system."""
    changed = []
    for stored in database.each(f"SELECT * FROM {table} WHERE tenant = 'local'"):
        old = dict(stored)
        new, names = _replace_references(table, old, replacements)
        for name in _list_mentioned_names(table, old):
            if name in replacements.all_names:
                names[name] = replacements.all_names[name]
        if names:
            changed.append((old, _replace_names(table, new, names)))
    return changed


def _list_mentioned_names(table: str, row: _Row) -> list[str]:
    """Return the names in a row that may lack the system's id."""
    if table == "audit_log":
        return re.findall("“(.*?)”", row["detail"])
    if table == "outbox_events":
        return [json.loads(row["event"])[_EVENT_NAME]]
    if table == "outbox":
        return [json.loads(name) for name in _JSON_NAME.findall(row["payload"])]
    return []


def _insert_copy(database: Database, table: str, old: _Row, new: _Row) -> None:
    if table == "deployments":
        # The copy keeps a name that the user chose. Names are unique, so the old row must give it up first.
        database.write("UPDATE deployments SET name = ? WHERE tenant = 'local' AND id = ?", new["id"], old["id"])
    placeholders = ", ".join("?" * len(new))
    database.write(f"INSERT INTO {table} ({', '.join(new)}) VALUES ({placeholders})", *new.values())


def _replace_references(table: str, row: _Row, replacements: _Replacements) -> tuple[_Row, dict[str, str]]:
    """Return a row with the new ids, and the names of the systems that it refers to."""
    names = dict(replacements.names.get(row.get("answer", ""), {}))

    def replace(reference: str) -> str:
        names.update(replacements.names.get(reference, {}))
        return replacements.references.get(reference, reference)

    new = dict(row)
    for column, value in row.items():
        if value and _is_deployment_id(table, column, row):
            new[column] = replace(f"deployments/{value}").removeprefix("deployments/")
        elif isinstance(value, str):
            new[column] = _REFERENCE.sub(lambda names_in_text: replace(names_in_text[0]), value)
    return new, names


def _is_deployment_id(table: str, column: str, row: _Row) -> bool:
    if (table, column) == ("joined_systems", "name"):
        return not row["fleet"]
    return column == "deployment" or (table, column) == ("deployments", "id")


def _replace_names(table: str, row: _Row, names: _Names) -> _Row:
    """Return a row with the new names, and update the columns that are computed from them."""
    new = dict(row)
    for column, text in row.items():
        if column in _NAME_COLUMNS and not _is_deployment_id(table, column, row):
            new[column] = _replace_in_text(text, names)
        elif column in _JSON_COLUMNS and text.startswith(("{", "[")):
            new[column] = json.dumps(_replace_in_json(json.loads(text), names), separators=(",", ":"))

    if table == "systems":
        new["folded"] = new["name"].casefold()[:NAME_MAX]
        new["names"] = ""  # The next check fills this in.
    elif table == "readings":
        new["digest"] = sha256(new["known"].encode()).hexdigest()
    elif table == "outbox_events":
        event = json.loads(new["event"])
        event[_EVENT_NAME] = _replace_in_text(event[_EVENT_NAME], names)
        new["event"] = json.dumps(event)
    elif table == "changes":
        # An id ends with the start of the name, which sorts the log, and the system.
        start = row["id"].removesuffix(f"{row['name'].casefold()[:40]} {row['system']}")
        new["id"] = f"{start}{new['name'].casefold()[:40]} {row['system']}"
    return new


def _replace_in_json(value: Any, names: _Names, key: str = "") -> Any:
    """Replace in names and sentences, but in no fact or identifier: a password may be `vmware`."""
    if isinstance(value, dict):
        return {name: _replace_in_json(member, names, name) for name, member in value.items()}
    if isinstance(value, list):
        return [_replace_in_json(member, names, key) for member in value]
    if not isinstance(value, str):
        return value
    is_fact = key in ("known", "value") or "." in key
    if key in _NAME_KEYS or (" " in value and not is_fact):
        return _replace_in_text(value, names)
    return value


def _replace_in_text(text: str, names: _Names) -> str:
    """Replace whole names only, the longest first.

    >>> _replace_in_text("db and db-2", {"db": "hidden-1"})
    'hidden-1 and db-2'
    """
    names_in_text = sorted((name for name in names if name in text), key=len, reverse=True)
    if not names_in_text:
        return text
    whole_names = rf"(?<![\w-])({'|'.join(map(re.escape, names_in_text))})(?![\w-])"
    return re.sub(whole_names, lambda name: names[name[0]], text)
