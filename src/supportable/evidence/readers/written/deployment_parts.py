"""Reads lines of a deployment file that name ordinary parts, such as a storage array, a cloud's disks or the size of a machine.

This is the last attempt at the lines that nothing else could read. It keeps a harmless line from being reported as not recognised.
A `Meaning` has the facts that some words state and imply, and `system` is what the rest of the file has said so far.

Each `_record` function returns whether it read its line completely.
"""

from __future__ import annotations

from collections.abc import Collection

from supportable.evidence.names.aliases import truth_of, words_of
from supportable.evidence.names.features import feature_named
from supportable.evidence.names.written import read_value
from supportable.evidence.phrases.features import WORDS_MAX, Meaning, read_parts, read_words
from supportable.evidence.phrases.keyed_words import list_words
from supportable.evidence.phrases.matching import Fields
from supportable.evidence.phrases.parts import DENYING, find_key_kinds, find_witness, remove_details
from supportable.evidence.readers.written.deployment_components import record_components
from supportable.evidence.readers.written.deployment_facts import LeftLines, LeftValue, Line, WrittenFacts
from supportable.evidence.readers.written.deployment_inference import add_usual_software
from supportable.evidence.readers.written.deployment_words import list_values, record_meaning, record_rest
from supportable.facts.component_tables import products_in
from supportable.facts.field_names import ORDINARY_PARTS, PRODUCT, RELEASE, REPLICATION, SERVICE, TOPOLOGY
from supportable.facts.fields import TOPIC_LIST, TOPICS
from supportable.facts.patterns import lazy_pattern
from supportable.files.yaml_nodes import Node, Scalar
from supportable.language.phrases import AFTER_FENCING, AFTER_STORAGE, AFTER_WITNESS, AMOUNT_KEY, FEATURE_KEY, NAME_KEY, NAMES_KEY
from supportable.language.words import word_list

_SHARED_STORAGE = ("cluster.shared_storage", "cluster.shared_storage_system")
_STORAGE = ("cluster.storage", "nodes.data_storage", *_SHARED_STORAGE)
_FIELDS_WITH_PARTS = (PRODUCT, SERVICE, TOPOLOGY, REPLICATION, "replication.timing", "workload.file_system", "nodes.cloud")
"""Parts may stand beside a value of these fields. Beside a witness or a fence agent, they would be that device's."""
_WITNESS = ("cluster.witness.kind", "cluster.quorum_devices")
_FENCING = ("cluster.fencing_enabled", "cluster.fence_agent")
_DETAILS = dict.fromkeys(_WITNESS, AFTER_WITNESS) | dict.fromkeys(_FENCING, AFTER_FENCING) | dict.fromkeys(_STORAGE, AFTER_STORAGE)
"""For each of these fields, the name of the list of harmless details that may follow its value."""
_THIRD_MACHINE = lazy_pattern(r"(?i)\b(?:third|3rd) (?:\S+ ){0,2}(?:server|host|machine|box|system|vm|guest|instance)")
# `64 GB`, `2 x 10 GbE`, `30 minutes`
_AMOUNT = lazy_pattern(r"(?i)~?(?:\d+ ?x ?)?\d[\d.,]* ?(?:[kmgtp]i?b?|[mg](?:be|bps|bit)|%|s|(?:second|minute|hour|day|week)s?)?")
_NAME = lazy_pattern(r"[^\s,]+(?:, ?[^\s,]+)*")
_VALUES_MAX = 50


def read_ordinary_parts(left: LeftLines, own_groups: Collection[str], facts: WrittenFacts) -> LeftLines:
    """Record the lines that name parts, and return the others. Only the keys in `own_groups` describe the cluster."""
    unread = left._replace(values=[], features=[], keys=[])
    # What the nodes share decides what their other disks are.
    for value in sorted(left.values, key=lambda value: value.line.key not in _SHARED_STORAGE):
        if not (_record_value(value, facts) or _record_without_details(value, facts)):
            unread.values.append(value)
    for name, node in left.features:
        if not _record_use(name, node, facts):
            unread.features.append((name, node))
    for line in left.keys:
        if line.prefix not in own_groups or not _record_key(line.key, line.value, line.item, facts):
            unread.keys.append(line)
    return unread


def _record_use(name: Scalar, node: Node | None, facts: WrittenFacts) -> bool:
    """Record an item of `uses`."""
    if node is not None:
        return _record_key(name, node, None, facts)
    if _record_product(name, facts):
        return True
    meaning = read_parts(name.text, add_usual_software(facts.values()))
    return meaning is not None and record_meaning(meaning, name.text, Line(name.place, TOPIC_LIST, name.text), None, facts)


def _record_product(name: Scalar, facts: WrittenFacts) -> bool:
    """Record the name of a known third-party product as a component, because rules may depend on its kind."""
    if not any((start, end) == (0, len(name.text)) for start, end, _ in products_in(name.text)):
        return False
    return bool(record_components([name], facts))


def _record_value(left: LeftValue, facts: WrittenFacts) -> bool:
    """Record the value of a field in which names left some words unread."""
    field, text = left.line.key, " ".join(left.text.split())
    if field in TOPICS:
        # The value says which kind it is: `rdma: RoCEv2`.
        kind = read_parts(text, facts.values())
        return kind is not None and kind.stated.get(field) is True and record_meaning(kind, text, left.line, None, facts)
    if left.value.unread and field in _WITNESS:
        witness = find_witness(text[:WORDS_MAX], facts.values())
        return bool(witness) and record_meaning(Meaning(witness, {}), text, left.line._replace(words=text), None, facts)
    if not left.value.unread or field not in (*_STORAGE, *_FIELDS_WITH_PARTS):
        return False
    words = f"shared {text}" if field in _SHARED_STORAGE else text
    unread = list_words(" ".join(part.words for part in left.value.unread))
    meaning = read_parts(words, facts.values(left.item), already_read=list_words(words) - unread)
    if meaning is None or not _fits_key(meaning, left, facts.values(left.item)):
        return False
    return record_meaning(meaning, text, left.line._replace(words=text), left.item, facts)


def _record_without_details(left: LeftValue, facts: WrittenFacts) -> bool:
    """Record a value as if its harmless details had not been written, such as where a witness stands or what a disk holds."""
    line, item = left.line, left.item
    if line.key not in _DETAILS or not left.value.unread or len(left.text) > WORDS_MAX:
        return False
    may_be_on_a_node = len(facts.nodes()) > 2 and _THIRD_MACHINE.search(left.text)
    text = remove_details(left.text, _DETAILS[line.key], facts.values(item))
    # `none at the main site` does not say that there is none.
    is_denied = not list_words(text).isdisjoint(DENYING | {"none", "not"})
    if text == left.text or may_be_on_a_node or is_denied:
        return False

    value = read_value(text, line.key)
    if value.has_typo:
        return False
    is_named = bool(value.stated) and not value.unread
    is_read = record_rest(value, text, line, item, facts) or is_named or _record_value(left._replace(value=value, text=text), facts)
    if not is_read:
        return False
    # The facts of the known names are recorded with the user's whole text.
    return record_meaning(Meaning(value.stated, value.implied), left.text, line._replace(words=left.text), item, facts)


def _fits_key(meaning: Meaning, left: LeftValue, system: Fields) -> bool:
    """Return whether a value says what its key asks for. An adapter is no storage, and a tool no application."""
    field = left.line.key
    if field == PRODUCT:
        # Once another line has named the application with its release, this one may name a part of it: `software: [MySQL Router]`.
        is_beside_application = RELEASE in system and RELEASE not in left.value.stated and meaning.stated.keys() == {ORDINARY_PARTS}
        return is_beside_application or (not left.value.stated and PRODUCT in meaning.implied)
    if left.value.stated:
        return True
    states_more = len(meaning.stated) > 1
    if field in _STORAGE:
        is_storage_known = any(kind in system for kind in _STORAGE)
        return states_more or bool(meaning.implied) or is_storage_known
    # The cluster software of hosts is a feature of their hypervisor.
    is_of_hosts = field == SERVICE and system.get("nodes.hypervisor_host") is True
    return states_more and (field == TOPOLOGY or is_of_hosts)


def _record_key(key: Scalar, node: Node, item: str | None, facts: WrittenFacts) -> bool:
    """Record a line whose key is no field, with each value of its list or mapping."""
    values = list(list_values(node))
    if not 0 < len(values) <= _VALUES_MAX:
        return False
    system = add_usual_software(facts.values(item))
    are_read = []
    for inner_keys, value in values:
        whole_key = " ".join(words_of(" ".join((key.text, *inner_keys))))
        words = f"{whole_key}: {value.text}"
        if len(words) > WORDS_MAX:
            return False
        if FEATURE_KEY in find_key_kinds(whole_key, value.text, system) and _record_product(value, facts):
            continue
        meaning = _read_line(whole_key, value.text, system)
        is_single = item is None and len(values) == 1 and "," not in value.text
        if meaning is None and _only_describes(whole_key, value.text, system, is_single=is_single):
            # The value may be the name of a machine or an account, which the answer does not need.
            meaning, words = Meaning({ORDINARY_PARTS: True}, {}), whole_key
        line = Line(value.place, key.text, words)
        are_read.append(meaning is not None and record_meaning(meaning, words, line, item, facts))
    return all(are_read)


def _read_line(key: str, value: str, system: Fields) -> Meaning | None:
    """Read a key together with its value, or else the value under a key that only sorts features."""
    truth = truth_of(value)
    if truth is not None:
        return read_parts(key if truth else f"no {key}", system)
    meaning = read_parts(f"{key} {value}", system) or read_parts(f"{value} {key}", system)
    if meaning or FEATURE_KEY not in find_key_kinds(key, value, system):
        return meaning
    if named := feature_named(value):
        return Meaning(named.stated, named.implied)
    feature = read_words(value, system)
    return feature if feature.read and not feature.unread else read_parts(value, system)


def _only_describes(key: str, value: str, system: Fields, *, is_single: bool) -> bool:
    """Return whether a descriptive key has the amount or the name that it takes. `none` or `broken` is no name."""
    kinds = find_key_kinds(key, value, system)
    if AMOUNT_KEY in kinds and _AMOUNT.fullmatch(value):
        return True
    is_remark = truth_of(value) is False or value.casefold() in word_list("hedging") | word_list("adverse") | {"none", "different", "mixed"}
    takes_name = NAMES_KEY in kinds or (NAME_KEY in kinds and is_single)
    return takes_name and not is_remark and _NAME.fullmatch(value) is not None
