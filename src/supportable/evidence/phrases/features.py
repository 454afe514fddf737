"""Reads words in a file with the phrases and the negation of the `ask` command, so that both understand the same.

>>> meaning = read_words("dynamic memory and Acme", {"nodes.os.release": "windows-server-2022"})
>>> meaning.stated, meaning.unread
({'nodes.dynamic_memory': True}, frozenset({'acme'}))

A *phrase* is an entry in a vendor's vocabulary: templates for some words, and the facts that they state. A *name* is a recognised product
or value. `system` has the facts that are known already, which decide what phrases apply.
"""

from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import NamedTuple

from supportable.evidence.phrases.choosing import Cues, Statement, choose_phrases, places_in, statement_of
from supportable.evidence.phrases.context import PhraseContext, facts_of
from supportable.evidence.phrases.denials import apply_denials, turn_final_denials
from supportable.evidence.phrases.idioms import replace_idioms, text_of
from supportable.evidence.phrases.matching import Fields, Match, TokenName, TokenText
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import CLUSTER_SOFTWARE, ORDINARY_PARTS
from supportable.facts.scopes import ALWAYS
from supportable.language.phrases import CLUSTER, NODE_COUNTS, OTHER_THING, Phrase
from supportable.language.tokens import COMMA, STOP
from supportable.language.words import is_system_part, word_list
from supportable.names import name_of
from supportable.names.named_values import PRODUCT_FIELDS

WORDS_MAX = 300
"""Of a longer text, only this many characters are read."""
_JOINING = frozenset({COMMA, STOP, "and", "of", "via", "over", "enabled", "configured"})
_CONTRASTING = frozenset({"but", "though", "although"})
_NOT_YET = frozenset({"can", "could", "will", "would", "one"})
"""Small words after which a thing may be only planned, or true of only one node."""


class WordsMeaning(NamedTuple):
    """What some words state and imply about a system, and those of them that gave nothing. `node_variants` are of unlike nodes."""

    stated: Fields
    implied: Fields
    node_variants: tuple[Fields, ...] = ()
    read: frozenset[str] = frozenset()
    """The words that have a meaning, in lower case."""
    unread: frozenset[str] = frozenset()
    is_one_phrase: bool = False
    names_another_thing: bool = False
    """Whether an unread word, such as `backup`, may be what the others describe."""


class _MatchedText(NamedTuple):
    """Some words, followed by the names of the system's products, with the phrases that match. A position is the index of a token."""

    text: TokenText
    end: int
    """The position at which the user's words end and the added names begin."""
    tried: Sequence[Phrase]
    taken: set[int]
    """The positions that any chosen phrase takes, even one without a meaning."""
    meaningful: Sequence[tuple[Phrase, Match]]
    cues: Cues
    """The words that state no fact but affect others, such as a negation."""
    context: PhraseContext


def read_parts(words: str, system: Fields, *, already_read: frozenset[str] = frozenset()) -> WordsMeaning | None:
    """Return the meaning of words that name an ordinary part, if none of them stays unread."""
    meaning = read_words(words, system, with_parts=True)
    return meaning if ORDINARY_PARTS in meaning.stated and meaning.unread <= already_read else None


def read_words(words: str, system: Fields, *, with_parts: bool = False) -> WordsMeaning:
    """Return what the phrases and the names of features say in some words. A product that the system lacks stays unread.

    `with_parts` also reads the ordinary parts of a system, such as a storage array or a connection pooler.
    """
    matched = _match_phrases(words[:WORDS_MAX], system)
    text, end = matched.text, matched.end
    statements, without_opposite = apply_denials(_list_statements(matched), matched.cues, text)

    phrase_positions = _locate_phrases(matched)
    read_positions = phrase_positions | _locate_names_and_denials(statements) | _locate_cluster_words(matched)
    if with_parts:
        # Imported lazily for fast startup: most words are read without parts.
        from supportable.evidence.phrases.parts import add_parts

        statements, part_positions = add_parts(statements, text, end, system)
        read_positions |= part_positions
    # A negated statement that has no opposite gave no fact.
    read_positions -= places_in(without_opposite)
    read_positions |= _locate_but_before_denial(matched)
    if len(statements) == 1:
        read_positions |= _locate_contrasts(matched, phrase_positions)

    stated = {field: value for statement in statements for field, value in statement.fields.items()}
    is_consistent = all(statement.fields.items() <= stated.items() for statement in statements)
    # Words that contradict each other, or were cut off, are unread as a whole.
    unread = _find_unread(matched, read_positions, system) if is_consistent and len(words) <= WORDS_MAX else {words}
    implied = {field: value for statement in statements for field, value in statement.implied.items()}
    other_things = [first for first, _ in matched.cues.get(OTHER_THING, ()) if first < end]
    node_variants = next((statement.node_variants for statement in statements if statement.node_variants), ())
    read = frozenset(text.tokens[position].text for position in read_positions if position < end)
    return WordsMeaning(
        stated=stated,
        implied={field: value for field, value in implied.items() if field not in NODE_COUNTS},
        node_variants=node_variants,
        read=read,
        unread=frozenset(unread),
        is_one_phrase=len(matched.meaningful) == 1 and phrase_positions.issuperset(range(end)),
        names_another_thing=not read_positions.issuperset(other_things),
    )


def _match_phrases(words: str, system: Fields) -> _MatchedText:
    """Choose the phrases for some words. The system's products are appended, because a phrase may ask for its product nearby."""
    extended = f"{words}. {product_names(system)}"
    if system.get(CLUSTER_SOFTWARE) is not ABSENT:
        extended += " cluster"
    text = text_of(extended)
    text, _ = replace_idioms(extended, text, phrases_for("phrases", text.stems))
    end = sum(token.start < len(words) for token in text.tokens)

    candidates = phrases_for("phrases", text.stems)
    # The idioms (`reads_as`) have been replaced already.
    tried = [phrase for phrase in candidates if not (phrase.reads_as or phrase.release_of)]
    chosen, cues, context = choose_phrases(text, tried, system)
    typed_matches = [(phrase, match) for phrase, match in chosen if match.taken[-1] < end]
    taken = {position for _, match in typed_matches for position in match.taken}
    return _MatchedText(
        text=text,
        end=end,
        tried=tried,
        taken=taken,
        meaningful=[(phrase, match) for phrase, match in typed_matches if _has_meaning(phrase, match)],
        cues=turn_final_denials(extended, text, cues, taken),
        context=context,
    )


def _list_statements(matched: _MatchedText) -> list[Statement]:
    """Return the statements of the phrases, and of the names of features that no phrase took, in word order."""
    statements = [statement_of(phrase._replace(weak=False), match) for phrase, match in matched.meaningful]
    for name in matched.text.names:
        is_free = name.last <= matched.end and matched.taken.isdisjoint(range(name.first, name.last))
        if is_free and len(name.meanings) == 1 and _is_feature(name.meanings[0]):
            statements.append(Statement(name.first, name.last, name.meanings[0], name.implied))
    return sorted(statements, key=lambda statement: statement.first)


def _locate_phrases(matched: _MatchedText) -> set[int]:
    """Return the positions of the meaningful phrases, and of the other words that they account for."""
    positions: set[int] = set()
    for phrase, match in matched.meaningful:
        positions.update(match.taken, matched.context.accounted_for(phrase))
    return positions


def _locate_names_and_denials(statements: Iterable[Statement]) -> set[int]:
    """Return the positions of the names of features, and of the denied statements with their negations."""
    positions: set[int] = set()
    for statement in statements:
        is_name = statement.phrase is None
        if is_name or statement.denied:
            positions.update(range(statement.first, statement.last))
    return positions


def _locate_cluster_words(matched: _MatchedText) -> set[int]:
    """Return the positions of the words that say that the system is a cluster."""
    phrases = [phrase for phrase in matched.tried if phrase.cue == CLUSTER]
    matches = [match for phrase in phrases for match in matched.context.matches(phrase)]
    return {position for match in matches for position in match.taken}


def _locate_but_before_denial(matched: _MatchedText) -> set[int]:
    """Return the positions of `but` in `A but no B`, which says no more than its two halves."""
    pairs = pairwise(token.text for token in matched.text.tokens[: matched.end])
    return {position for position, pair in enumerate(pairs) if pair in (("but", "no"), ("but", "without"))}


def _locate_contrasts(matched: _MatchedText, phrase_positions: set[int]) -> set[int]:
    """Return the positions of `but` among the words of one phrase: `each part is certified, but not as a cluster system`."""
    typed = [position for position in phrase_positions if position < matched.end]
    inside = range(min(typed, default=0), max(typed, default=0))
    return {position for position in inside if matched.text.tokens[position].text in _CONTRASTING}


def _find_unread(matched: _MatchedText, read_positions: set[int], system: Fields) -> set[str]:
    """Return the words outside the `read_positions`, except fillers and the names of the system's own products."""
    own_products = places_in((name.first, name.last) for name in matched.text.names if _names_own_product(system, name))
    accounted = read_positions | own_products
    tokens = matched.text.tokens[: matched.end]
    words = {token.text for position, token in enumerate(tokens) if position not in accounted}
    return {word for word in words if not _is_filler(word)}


def _is_feature(facts: Fields) -> bool:
    return bool(facts) and (PRODUCT_FIELDS - {"workload.file_system"}).isdisjoint(facts)


def _names_own_product(system: Fields, name: TokenName) -> bool:
    return any(meaning.items() <= system.items() for meaning in name.meanings)


def _is_filler(word: str) -> bool:
    if word in _NOT_YET:
        return False
    return word in _JOINING or word in word_list("small") or is_system_part(word)


def _has_meaning(phrase: Phrase, match: Match) -> bool:
    """Return whether a phrase states something other than a number of nodes, or names what any such system has."""
    if phrase.unknown:
        return False
    if phrase.sets:
        facts = facts_of(phrase.sets, match)
        return bool(facts) and facts.keys().isdisjoint(NODE_COUNTS)
    return bool(phrase.differ or phrase.near) or phrase.when != ALWAYS


def product_names(system: Fields) -> str:
    """Return the products of a system as a sentence would name them."""
    products = {field: value for field, value in system.items() if field in PRODUCT_FIELDS}
    return ", ".join(name_of(field, value) for field, value in products.items() if value is not ABSENT)


def has_phrase(name: str) -> bool:
    """Return whether a phrase reads this whole name as a fact about some system."""
    text = text_of(name)
    with_facts = (phrase for phrase in phrases_for("phrases", text.stems) if phrase.sets and not (phrase.unknown or phrase.differ))
    templates = (template for phrase in with_facts for template in phrase.say)
    return any(len(match.taken) == len(text.tokens) for template in templates for match in text.matches(template))
