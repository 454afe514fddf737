"""Reads the free words in a deployment file with the phrases, the word patterns that also read typed questions.

This runs once the rest of the file has said what the system is. Reading gives a `Meaning`: the facts that the words state and imply,
and which words were `read` and which stayed `unread`.

- If all words are read, they are facts: `memory: ballooning` states dynamic memory. The `record` functions do this, and return whether
  they could.
- If only some are, they are a doubt, a value that a field might have: `fencing planned: yes` may mean that there is fencing, or that
  there is none. The `doubt` functions record those.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import cycle
from textwrap import shorten

from supportable.errors import ErrorDetail
from supportable.evidence.names.aliases import truth_of
from supportable.evidence.names.descriptions import describe_values
from supportable.evidence.names.features import feature_named
from supportable.evidence.names.keys import feature_called, label
from supportable.evidence.names.written import PRODUCT_FIELDS, WrittenValue
from supportable.evidence.phrases.denials import find_absence
from supportable.evidence.phrases.features import WORDS_MAX, Meaning, read_words
from supportable.evidence.phrases.idioms import blanked
from supportable.evidence.phrases.keyed_words import list_words, read_line
from supportable.evidence.phrases.matching import Fields
from supportable.evidence.readers.written.deployment_facts import Line, WrittenFacts
from supportable.evidence.readers.written.deployment_keys import NOTES, is_null
from supportable.facts.component_tables import products_in
from supportable.facts.fact import ABSENT, NOT_UNDERSTOOD, REMARK, Interpretation, Unsettled
from supportable.facts.field_names import EXTENDED_RELEASES, HYPERVISOR, SERVICE, TOPOLOGY, VIRTUAL
from supportable.facts.fields import FIELDS, THIRD_PARTY, TOPICS, USES, topic_called, topics_in
from supportable.files.yaml_nodes import Items, Node, Scalar, Table
from supportable.language.words import word_list

_QUOTED_MAX = 80
_PLATFORM = frozenset({VIRTUAL, HYPERVISOR})
_ANY_MACHINE_FIELDS = PRODUCT_FIELDS | {VIRTUAL, "cluster.storage", "cluster.shared_storage", "cluster.shared_storage_system"}
"""Under a key such as `backup`, these describe another machine."""


def record_feature(name: str, line: Line, facts: WrittenFacts) -> bool:
    """Record an item of `uses`."""
    meaning = read_words(name, facts.values())
    if not meaning.is_one_phrase and (named := feature_named(name)):
        meaning = Meaning(named.stated, named.implied)
    elif meaning.unread or not meaning.read:
        return False
    return record_meaning(meaning, name, line._replace(words=name), None, facts)


def record_rest(value: WrittenValue, text: str, line: Line, item: str | None, facts: WrittenFacts) -> bool:
    """Record a value of the field `line.key`, if phrases read the words that known names left unread or skipped."""
    field = line.key
    key = "" if field in PRODUCT_FIELDS else label(field.removesuffix(".kind"))
    rest = " ".join(unread.words for unread in value.unread) or text
    # A phrase may read `TwoWords` as one.
    open_words = list_words(rest) | list_words(rest.lower())
    known_words = (list_words(key) | list_words(text)) - open_words
    system = facts.values(item)
    # The key of `fencing: no SBD` does not say that there is fencing. A value may itself say what its key does.
    key_facts = read_line("", key, system)[0].stated.items() - read_line("", text, system)[0].stated.items() if key else ()
    for whole in read_line(key, text, system):
        meaning = whole._replace(stated=dict(fact for fact in whole.stated.items() if fact not in key_facts))
        if field == "workload.file_system" and True in map(meaning.stated.get, ("uses.gfs2", "uses.ocfs2")):
            # Cluster file systems are topics. Without a value, the usual file system would be assumed.
            meaning = meaning._replace(stated={**meaning.stated, field: "other"})
        reads_open_words = meaning.unread <= known_words and not open_words.isdisjoint(meaning.read)
        # `SBD on a node` says more than `SBD`, although each of its words is known.
        adds_nothing = bool(whole.stated) and meaning.stated.items() <= value.facts.items()
        if not reads_open_words or (adds_nothing and not meaning.is_one_phrase):
            continue
        if value.stated or _answers_field(meaning, field):
            return record_meaning(meaning, text, line._replace(words=text), item, facts)
    return False


def _answers_field(meaning: Meaning, field: str) -> bool:
    """Return whether a meaning answers the field that it was written for. If not, the field would silently get its default."""
    if field in (SERVICE, TOPOLOGY):
        return not meaning.stated.keys().isdisjoint((SERVICE, TOPOLOGY))
    others = FIELDS[field].or_else
    if field in meaning.stated or field in PRODUCT_FIELDS or not others:
        return field in meaning.stated
    if FIELDS[field].kind == "name":
        return bool(meaning.stated or meaning.implied)
    return any(meaning.stated.get(other) is True for other in others)


def record_key(key: Scalar, value: Scalar, item: str | None, facts: WrittenFacts, *, is_use: bool = False) -> bool:
    """Record a line whose key is no field, if all its words state something.

    A conflict with another line is an error, unless the line stands under `uses` (`is_use`), where it only stays unread.
    """
    meaning = read_line(key.text, value.text, facts.values(item))[0]
    is_key_read = not meaning.read.isdisjoint(list_words(key.text))
    states_something = meaning.stated or meaning.differ
    if meaning.unread or not is_key_read or not states_something:
        return False
    words = f"{key.text}: {value.text}"
    is_recorded = record_meaning(meaning, words, Line(value.place, key.text, value.text), item, facts)
    if is_recorded or is_use:
        return is_recorded
    facts.problems.append(ErrorDetail(f"`{words}` conflicts with another line", key.place, "correct one of them"))
    return True


def doubt_unread(key: Scalar, node: Node | None, facts: WrittenFacts) -> None:
    """Record what an unread key or feature might mean, so that accepting it hides no fault. Its value is never quoted."""
    if node is None:
        _doubt_line("", key.text, key, facts)
        return
    for inner_keys, value in list_values(node):
        _doubt_line(" ".join((*inner_keys, key.text)), value.text, key, facts)


def doubt_value(text: str, line: Line, facts: WrittenFacts) -> None:
    """Record what a value of the field `line.key` might mean beside the names in it."""
    _doubt_line(label(line.key), text, Scalar(text, line.place), facts)


def _doubt_line(key: str, value: str, quoted: Scalar, facts: WrittenFacts) -> None:
    meanings = [meaning for meaning in read_line(key, value, facts.values()) if _is_about_the_cluster(meaning, key, value)]
    _record_doubts(meanings, _quote(quoted.text), Line(quoted.place, REMARK), facts)


def record_remark(key: Scalar, node: Node, item: str | None, facts: WrittenFacts) -> bool:
    """Record a line such as `memory: ...`, which may hold anything. What is read only in part becomes a doubt."""
    are_read = []
    for inner_keys, value in list_values(node):
        words = _quote(": ".join((key.text, *inner_keys, value.text)))
        line = Line(value.place, REMARK, value.text)
        meanings = read_line(" ".join((*inner_keys, key.text)), value.text, facts.values(item))
        meanings = tuple(meaning for meaning in meanings if _is_about_the_cluster(meaning, key.text, value.text))
        is_read = bool(meanings) and meanings[0].unread <= list_words(f"{key.text} type mode")
        if not is_read:
            possible = (*meanings, *_read_long_value(key.text, value.text, facts), *_list_lacks(key.text, value.text))
            _record_doubts(possible, words, line, facts)
        elif not record_meaning(meanings[0], words, line, item, facts):
            facts.add(Interpretation(words, "", (), line.source))
        _doubt_feature(value.text, words, line, facts)
        are_read.append(is_read)
    return all(are_read)


def _doubt_feature(name: str, words: str, line: Line, facts: WrittenFacts) -> None:
    """Record the feature that a name would state under `uses`. Under another key it may be another machine's, so it is no fact."""
    feature = topic_called(name) or feature_called(name)
    if feature and FIELDS[feature].kind == "boolean" and feature not in facts.values():
        _record_doubts([Meaning({feature: True}, {})], words, line, facts)


def _list_lacks(key: str, value: str) -> list[Meaning]:
    """Return the topics `no-...` that a denial may mean. `subscription: none` does not say which subscription is missing."""
    if truth_of(value) is not False:
        return []
    ending = f"-{key.casefold().removesuffix('s')}"
    lacks = [topic for topic in TOPICS if topic.startswith(f"{USES}no-")]
    return [Meaning({topic: True}, {}) for topic in lacks if topic.endswith(ending)]


def _read_long_value(key: str, text: str, facts: WrittenFacts) -> Iterator[Meaning]:
    """Read a long value in parts that overlap, so that no phrase is lost between them."""
    step = WORDS_MAX // 2
    for start in range(step, len(text) - step // 2, step):
        part = text[start : start + WORDS_MAX]
        meaning = read_words(f"{key}: {part}", facts.values())
        if _is_about_the_cluster(meaning, key, part):
            yield meaning


def doubt_beside_products(key: Scalar, node: Node, facts: WrittenFacts) -> None:
    """Record what a line says besides the names of third parties' products: `backup: Acme, with VM snapshots`."""
    for _, value in list_values(node):
        rest = blanked(value.text, [(start, end) for start, end, _ in products_in(value.text)])
        meaning = read_words(f"{key.text}: {rest}", facts.values())
        if _is_about_the_cluster(meaning, key.text, rest):
            _record_doubts([meaning], _quote(f"{key.text}: {value.text}"), Line(value.place, REMARK), facts)


def record_installed(name: Scalar, facts: WrittenFacts) -> None:
    """Record the topic that an unknown item of `third_party` states by being on the nodes: Office on an Exchange server."""
    line, system = Line(name.place, THIRD_PARTY, name.text), facts.values()
    _doubt_feature(name.text, _quote(name.text), line, facts)
    beside = read_words(f"{name.text} on the same server", system)
    # `Acme for Outlook` is no Outlook.
    if not topics_in(beside.stated) or not list_words(name.text.split()[0]) <= beside.read:
        return
    # Only what follows from sharing the server counts, and not what the name states alone.
    alone = read_words(name.text, system).stated
    new_topics = [topic for topic in topics_in(beside.stated) if topic not in alone]
    topics = {topic: True for topic in new_topics if beside.stated[topic] is True}
    if not topics:
        return
    # With more words than a release, the name may be that of an add-on.
    exactly = read_words(f"install {name.text.rstrip('0123456789 ')} on the server", system)
    if topics.keys() <= exactly.stated.keys():
        record_meaning(Meaning(topics, {}), name.text, line, None, facts)
    else:
        _record_doubts([Meaning(topics, {})], _quote(name.text), line, facts)


def _quote(words: str) -> str:
    return shorten(words, _QUOTED_MAX, placeholder=" ...")


def list_values(node: Node, keys: tuple[str, ...] = ()) -> Iterator[tuple[tuple[str, ...], Scalar]]:
    """Yield each value in a list or mapping, with the keys above it."""
    if isinstance(node, Table):
        for key, child in node.pairs:
            if key.text.casefold() not in NOTES:
                yield from list_values(child, (*keys, key.text))
    elif isinstance(node, Items):
        for child in node.items:
            yield from list_values(child, keys)
    elif node.text.strip() and not is_null(node):
        yield keys, node


def _is_about_the_cluster(meaning: Meaning, key: str, value: str) -> bool:
    """Return whether a value, and not its key alone, states something that must be about the cluster and not about another machine."""
    # A value may only repeat its key and still name an offer of support: `extended_support: Extended Support`.
    names_offer = list_words(key) <= list_words(value) and not meaning.stated.keys().isdisjoint(EXTENDED_RELEASES)
    is_value_read = truth_of(value) is not None or bool(meaning.read - list_words(key)) or names_offer
    if not is_value_read or not (meaning.stated or meaning.differ):
        return False
    settings = meaning.stated.keys() - _PLATFORM
    if any(FIELDS[field].listing for field in settings):
        # A setting of the nodes may also show their platform.
        return _ANY_MACHINE_FIELDS.isdisjoint(settings)
    return _ANY_MACHINE_FIELDS.isdisjoint(meaning.stated) and not meaning.names_another_thing


def _record_doubts(meanings: Iterable[Meaning], words: str, line: Line, facts: WrittenFacts) -> None:
    for meaning in meanings:
        for field, might in _list_possibilities(meaning):
            facts.add(Unsettled((field,), NOT_UNDERSTOOD, line.source, tuple(might.items()), words))


def _list_possibilities(meaning: Meaning) -> Iterator[tuple[str, Fields]]:
    """Yield each field with what was read, and with its opposite if an unread word may undo it: `fencing planned`."""
    may_be_undone = not meaning.unread.isdisjoint(word_list("hedging") | {"no", "not", "never", "without"})
    for field, value in meaning.stated.items():
        if field in _PLATFORM:
            continue
        yield field, {**meaning.implied, **meaning.stated}
        if may_be_undone and (absence := find_absence({field: value})):
            yield next(iter(absence)), absence
        elif may_be_undone and isinstance(value, bool):
            yield field, {**meaning.implied, field: not value}


def record_meaning(meaning: Meaning, words: str, line: Line, item: str | None, facts: WrittenFacts) -> bool:
    """Record a meaning and return true, unless the file contradicts it."""
    # That one offer of extended support was not bought does not rule out another, so this is only implied.
    offers = {field: value for field, value in meaning.stated.items() if field in EXTENDED_RELEASES}
    declined = {field: value for field, value in offers.items() if value is ABSENT}
    stated = [(field, item, value) for field, value in meaning.stated.items() if field not in declined]
    if meaning.differ:
        # The words describe several kinds of node, which are dealt out to the nodes in turn.
        nodes = facts.nodes()
        if item is not None or len(nodes) < len(meaning.differ):
            return False
        stated += [(field, node, value) for node, kind in zip(nodes, cycle(meaning.differ)) for field, value in kind.items()]
    if not all(facts.allows(*fact) for fact in stated):
        return False
    for field, owner, value in stated:
        facts.record(field, owner, value, line)
    facts.imply({**meaning.implied, **declined}, item, line)
    if meaning.stated:
        facts.add(Interpretation(words, describe_values(meaning.stated), tuple(meaning.stated.items()), line.source))
    return True
