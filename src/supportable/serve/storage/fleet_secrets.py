"""Hides the secrets that earlier versions copied from an uploaded inventory (a *fleet*), such as the cells of a column "Password".

They can be in three places:
- in the *mapping*, the YAML that says what each column means, whose comments list sample values (`hide_in_mapping`);
- in the *profile* of an export: its sample values, proposed mapping and previews of clusters (`hide_in_profile`);
- in the names of systems, if such a column was the mapping's `key`, which names each row (`hide_stored_names`, `hide_keys`).

Such a name is replaced by a *pseudonym*: `hidden-` and twelve hex digits, computed from the name and a random key of this server.

>>> hide_in_mapping('# Password: "hunter2"') == f"# Password: {SECRET}"
True
"""

import json
import re
from collections.abc import Mapping
from secrets import token_hex
from typing import Any

from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM, is_secret_column, make_pseudonym
from supportable.fleet.inventory.columns.shown_cells import ShowCell, hide_cell, show_cell
from supportable.fleet.inventory.mapping.model import NO_CLUSTER_PATTERN
from supportable.fleet.inventory.report import NOT_SHOWN, is_shown
from supportable.redaction.text import SECRET, redact
from supportable.serve.storage.answers import system_id
from supportable.serve.storage.database import Database
from supportable.serve.storage.renaming import rename_rows
from supportable.serve.storage.schema import TENANT
from supportable.serve.storage.sources import AnswerSource

_HEADER = r'(?P<header>"(?:[^"\\\n]|\\.)*"|[\w.-]+)'
_SAMPLES = (
    # Such as `# Password: "hunter2"`
    re.compile(rf'(?m)^(?P<label> *# {_HEADER}(?: \(as [\w.-]+\))?: )"[^\r\n]*'),
    # Such as `OS: nodes.os.release  # not recognised: "Plan 9"`
    re.compile(rf'(?m)^(?P<label> *{_HEADER}: .*?# not recognised: )"[^\r\n]*'),
)
"""The comments in which a proposed mapping lists the values of a column."""
_COUNTED_VALUE = re.compile(r'"((?:[^"\\\n]|\\.)*)"(?= \d+(?:,|;|$))')
"""One of those values, before its number of rows."""
_EMPTY_ENTRY = re.compile(r'(?m)^    "(.*)":   # [\d,]+ rows?\n')
"""An unrecognised value under `names` that nobody has explained."""
_WITH_NAME_TABLE = re.compile(rf"(?m)^ *{_HEADER}: \{{names: ")
_MACHINE = re.compile(rf"(?m)^ *{_HEADER}: nodes\.name\b")
"""The column that names the machines, as in `Host: nodes.name`."""
_KEY = re.compile(rf"(?m)^key: {_HEADER}\s")


def hide_in_mapping(mapping: str) -> str:
    """Return a mapping with the same effect, without the values of a column of secrets and others that could be passwords."""

    def hide(line: re.Match[str]) -> str:
        if is_secret_column(line["header"]):
            return line["label"] + SECRET
        return _COUNTED_VALUE.sub(lambda value: value[0] if is_shown(show_cell(value[1])) else f'"{NOT_SHOWN}"', line[0])

    for pattern in _SAMPLES:
        mapping = pattern.sub(hide, mapping)
    return _EMPTY_ENTRY.sub(lambda entry: entry[0] if is_shown(show_cell(entry[1])) else "", mapping)


def hide_in_profile(profile: Mapping[str, Any]) -> dict[str, Any]:
    """Return the stored inspection of an export without secrets."""
    show_by_column: dict[str, ShowCell] = {header.strip('"'): show_cell for header in _WITH_NAME_TABLE.findall(profile["proposed"])}
    # Earlier proposals list the values of exactly the unused columns.
    show_by_column |= {line["header"].strip('"'): hide_cell for line in _SAMPLES[0].finditer(profile["proposed"])}
    columns = {}
    for name, samples in profile["columns"].items():
        if not is_secret_column(name):
            columns[name] = list(dict.fromkeys(map(show_by_column.get(name, redact), samples)))
    machines = _MACHINE.findall(profile["proposed"])
    previews = [preview for preview in profile.get("previews", ()) if not any(map(is_secret_column, [*preview["key"], *machines]))]
    return {**profile, "proposed": hide_in_mapping(profile["proposed"]), "columns": columns, "previews": previews}


def load_pseudonym_key(database: Database) -> str:
    """Return the console's key for pseudonyms. A backup may hold it, because it holds the uploads that have the secrets."""
    if not database.setting("pseudonym key"):
        database.write("INSERT INTO settings VALUES ('pseudonym key', ?) ON CONFLICT (name) DO NOTHING", token_hex())
        database.commit()
    return database.setting("pseudonym key")


def hide_stored_names(database: Database) -> None:
    """Rename the systems that a proposed mapping named by a secret, so that no page shows it before the first check."""
    for fleet in database.rows("SELECT id, mapping, looks FROM fleets"):
        source, profile = AnswerSource(fleet=fleet["id"]), json.loads(fleet["looks"])
        samples = _list_secret_samples(profile)
        if not samples:
            continue
        key = load_pseudonym_key(database)
        database.begin()
        names = _list_names(database, source)
        if _has_secret_key(fleet["mapping"]) and not samples.isdisjoint(names):
            # The systems still have secret names.
            names += _list_former_names(database, source)
        elif _has_secret_key(profile["proposed"]):
            # The proposed mapping may have been in use before, and have left secrets in the record of changes.
            names = _list_names_before_remapping(database, source, samples)
        else:
            names = []
        _rename(database, source, _make_pseudonyms(names, key), key)
        database.commit()


def _has_secret_key(mapping: str) -> bool:
    """Whether a column of secrets alone names the systems, as in earlier proposals. `hide_keys` sees to other mappings."""
    key_columns = _KEY.findall(mapping)
    return any(map(is_secret_column, key_columns)) and _MACHINE.findall(mapping) in (key_columns, [])


def hide_keys(database: Database, source: AnswerSource, shown: Mapping[str, str], key: str) -> None:
    """Rename the systems that are still stored under a secret.

    `shown` maps each row's key that contains a secret to the same key with pseudonyms. `key` is from `load_pseudonym_key`.
    """
    query = "SELECT 1 FROM systems WHERE tenant = 'local' AND id = ?"
    stored = {old: new for old, new in shown.items() if database.row(query, system_id(source, old))}
    if stored:
        _rename(database, source, _make_pseudonyms(_list_former_names(database, source), key) | stored, key)


def follow_moved_ids(database: Database, parts: Mapping[str, str]) -> dict[str, str]:
    """Return the parameters of a URL's path with today's ids, so that links to a renamed system or deployment keep working."""
    current = dict(parts)
    for part, table, prefix in (("system", "systems", ""), ("deployment", "deployments", "deployments/")):
        query = f"SELECT 1 FROM {table} WHERE tenant = 'local' AND id = ?"  # noqa: S608 - one of two names
        if part in parts and not database.row(query, parts[part]):
            moved = database.setting(_setting_for(prefix + parts[part], database.setting("pseudonym key")))
            current[part] = moved.removeprefix(prefix) or parts[part]
    return current


def _setting_for(old_id: str, key: str) -> str:
    """Return the name of the setting that holds the new id. The old id may spell the secret, so only its pseudonym is used."""
    return f"moved {TENANT} {make_pseudonym(old_id, key)}"


def _make_pseudonyms(names: list[str], key: str) -> dict[str, str]:
    """Return a pseudonym for each name, except those that have one and those that mean "no cluster", such as `n/a`."""
    pseudonyms = {}
    for name in names:
        if not PSEUDONYM.search(name) and not re.match(NO_CLUSTER_PATTERN, name):
            pseudonyms[name] = make_pseudonym(name, key)
    return pseudonyms


def _rename(database: Database, source: AnswerSource, new_names: Mapping[str, str], key: str) -> None:
    if new_names:
        for old_id, new_id in rename_rows(database, source, new_names).items():
            database.set_setting(_setting_for(old_id, key), new_id)


def _list_secret_samples(profile: Mapping[str, Any]) -> set[str]:
    """Return the sample values of the columns of secrets. Only a profile of an earlier version has any."""
    secrets = set()
    for header, samples in profile["columns"].items():
        if is_secret_column(header):
            secrets.update(samples)
    return secrets


def _list_names(database: Database, source: AnswerSource) -> list[str]:
    query = (
        "SELECT s.name FROM systems s JOIN answers a ON a.tenant = s.tenant AND a.id = s.answer WHERE a.tenant = 'local' AND a.source = ?"
    )
    return [row["name"] for row in database.rows(query, source.id)]


def _list_former_names(database: Database, source: AnswerSource, *, until_run: str = "") -> list[str]:
    """Return the names of the rows that have left the fleet, as recorded up to a run. A greater id is an older run."""
    query = """
        SELECT DISTINCT c.name FROM changes c WHERE c.tenant = 'local' AND c.source = ? AND c.run >= ?
        AND NOT EXISTS (SELECT 1 FROM systems s WHERE s.tenant = c.tenant AND s.id = c.system)"""
    return [row["name"] for row in database.rows(query, source.id, until_run)]


def _list_names_before_remapping(database: Database, source: AnswerSource, samples: set[str]) -> list[str]:
    """Return the secret names that the change log still has, after the user has mapped another key."""
    query = "SELECT run, name FROM changes WHERE tenant = 'local' AND source = ? AND kind = 'gone' ORDER BY run"
    for row in database.rows(query, source.id):
        if row["name"] in samples:
            return _list_former_names(database, source, until_run=row["run"])
    return []
