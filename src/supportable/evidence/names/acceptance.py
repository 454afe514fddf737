"""Says what a user may list under `accept_unchecked`, and by which name.

Words that gave no fact, such as an unknown product `Acme`, cannot be checked. The user accepts that by listing their name. Only details
can be accepted, and never a *safeguard*, such as fencing or a witness.

An `Interpretation` (here `words`) records some written words, the `field` that they were written for, and the facts (`fields`) they gave.
A *topic* is something that a system uses, such as BitLocker.
"""

from __future__ import annotations

import re
from collections.abc import Iterable

from supportable.evidence.names import name_of
from supportable.evidence.names.keys import label
from supportable.evidence.names.written import PRODUCT_FIELDS
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Absence, Interpretation, Value
from supportable.facts.field_names import TOPOLOGY, VIRTUAL
from supportable.facts.fields import FIELDS, TOPIC_LIST, UNCLEAR, UNKNOWN_KEY, USES

_ESSENTIAL = (PRODUCT_FIELDS - {"workload.file_system"}) | {VIRTUAL, "nodes.hypervisor_host", "cluster.shared_storage"}
PARTS_OF_SAFEGUARDS = ("witness", "quorum", "fenc", "sbd", "watchdog")
"""The name of every field about the witness or fencing has one of these."""
_TAKE_DETAILS = (TOPOLOGY, "cluster.shared_storage")
"""Once such a field has a value, further words are only a detail."""


def is_detail(field: str) -> bool:
    """Return whether a field is none of the products, the platform, a safeguard or a number."""
    if field in _ESSENTIAL or any(part in field for part in PARTS_OF_SAFEGUARDS):
        return False
    definition = FIELDS[field] if field in FIELDS or field.startswith(USES) else None
    return definition is not None and definition.kind in ("name", "boolean", "text") and not definition.safeguard


def can_accept(words: Interpretation, deployment: Deployment) -> bool:
    """Return whether words are an unread statement that the user may accept."""
    if words.fields or not spell_name(words.words):
        return False
    if words.field in (TOPIC_LIST, UNKNOWN_KEY):
        return True
    if words.text:
        # It has known meanings, and the user must choose.
        return False
    if not words.field:
        # The words of a saved description count as those of the file that `ask --keep` writes.
        return not deployment.from_question and not words.disputed
    return is_detail(words.field) or (words.field in _TAKE_DETAILS and words.field in deployment.values)


def list_accepted_words(deployment: Deployment) -> list[Interpretation]:
    """Return the unread statements that the user has accepted."""
    accepted = []
    for words in deployment.words:
        if not can_accept(words, deployment):
            continue
        if is_among(words.words, deployment.accepted) or is_among(name_statement(words, deployment), deployment.accepted):
            accepted.append(words)
    return accepted


def name_statement(words: Interpretation, deployment: Deployment) -> str:
    """Return the name of an unread statement. Words of a description are accepted with their clause, which the answer quotes."""
    if words.field and words.source.place != UNCLEAR:
        return complete_word(words, deployment)
    return next((clause for clause in deployment.unchecked if words.words in clause), words.words)


def complete_word(words: Interpretation, deployment: Deployment) -> str:
    """Return unread words as they were written, although their line's reading may have taken a part: `DAG01`, and not `01`."""
    for read in deployment.words:
        is_same_line = read.fields and words.source.line and read.source[:2] == words.source[:2]
        around: list[str] = re.findall(rf"\w*{re.escape(words.words)}\w*", read.words) if is_same_line else []
        if around and words.words not in around:
            return around[-1]
    return words.words


def name_feature(field: str, value: Value | Absence) -> str:
    """Return the name by which a topic or a setting is accepted; empty if it cannot be."""
    if field.startswith(USES):
        return field.removeprefix(USES)
    if not is_detail(field):
        return ""
    return spell_name(label(field) if value is True else f"{label(field)} {name_of(field, value)}")


def spell_name(words: str) -> str:
    """Return words as an item of the list that needs no quotes.

    >>> spell_name("Acme (v2), 10.1: #1")
    'Acme v2 10.1 1'
    """
    return " ".join(re.findall(r"\w[\w./+-]*", words))


def is_among(words: str, names: Iterable[str]) -> bool:
    """Return whether a list has a name. Case and punctuation do not matter."""
    return _letters(words) in map(_letters, names)


def _letters(name: str) -> str:
    return re.sub(r"[\W_]+", "", name).casefold()
