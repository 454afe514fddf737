"""Edits the text of a `pack.yaml`, the head of a folder of rules, and keeps its comments and layout.

It sets the pack's `revision`, and the day on which each cited document was last seen to be current. The YAML parser only finds the
positions; the new values are spliced into the text.

>>> with_next_revision("revision: 2026-01-01  # Reviewed.", "2026-03-04")
'revision: "2026-03-04"  # Reviewed.'
"""

import json
import re
from collections.abc import Mapping

import yaml

_WITH_COUNTER = re.compile(r"(\d{4}-\d\d-\d\d\S*\.)([1-8])")
"""A revision such as `2026-03-04.1`. A 9 is not counted up, because as text, `.10` sorts before `.9`."""
_DATED = re.compile(r"\d{4}-\d\d")


def next_revision(revision: str, today: str) -> str:
    """Return a revision that `policy update`, which compares them as text, takes for a later one.

    >>> [next_revision(old, "2026-03-04") for old in ("2026-01-01", "2026-03-04", "2026-03-04.1", "2026-03-04.9", "1")]
    ['2026-03-04', '2026-03-04.1', '2026-03-04.2', '2026-03-04.9.1', '1+2026-03-04']
    """
    if not _DATED.match(revision):
        # An author's own numbering must stay later than this.
        own_number, _, day = revision.partition("+")
        return f"{own_number}+{next_revision(day, today)}" if _DATED.match(day) else f"{revision}+{today}"
    if revision < today:
        return today
    with_counter = _WITH_COUNTER.fullmatch(revision)
    return f"{with_counter[1]}{int(with_counter[2]) + 1}" if with_counter else f"{revision}.1"


def with_next_revision(pack_yaml: str, today: str) -> str:
    """Return the text with a later revision."""
    _, revision = _nodes_by_key(yaml.compose(pack_yaml, yaml.BaseLoader))["revision"]
    return _replace_value(pack_yaml, revision, next_revision(revision.value, today))


def with_current_dates(pack_yaml: str, days: Mapping[str, str]) -> str:
    """Return the text with `current_on` set for the documents whose ids are in `days`. A new key goes before `retrieved`."""
    _, documents = _nodes_by_key(yaml.compose(pack_yaml, yaml.BaseLoader))["documents"]
    line_end = "\r\n" if "\r\n" in pack_yaml else "\n"
    # From the end, so that the earlier offsets stay valid.
    for document in reversed(documents.value):
        nodes = _nodes_by_key(document)
        _, document_id = nodes["id"]
        day = days.get(document_id.value)
        if not day:
            continue
        if "current_on" in nodes:
            _, old_day = nodes["current_on"]
            pack_yaml = _replace_value(pack_yaml, old_day, day)
        else:
            retrieved_key, _ = nodes["retrieved"]
            key_start = retrieved_key.start_mark
            separator = ", " if document.flow_style else line_end + " " * key_start.column
            pack_yaml = f'{pack_yaml[: key_start.index]}current_on: "{day}"{separator}{pack_yaml[key_start.index :]}'
    return pack_yaml


def _nodes_by_key(mapping: yaml.Node | None) -> dict[str, tuple[yaml.Node, yaml.Node]]:
    """Return the node of each key of a mapping, and that of its value."""
    assert mapping is not None
    return {key.value: (key, value) for key, value in mapping.value}


def _replace_value(pack_yaml: str, node: yaml.Node, value: str) -> str:
    return pack_yaml[: node.start_mark.index] + json.dumps(value, ensure_ascii=False) + pack_yaml[node.end_mark.index :]
