"""Finds the ordinary parts of a data centre, such as the connection pooler `pgbouncer`, in words that nothing else reads completely.

The vendors' vocabularies list them under `parts`. An entry with a *cue* is no part itself: the cue says where its words count, such as
only beside a part. A `Statement` holds the facts of some tokens, and `system` the facts that are known already.

A `place` is the index of a token. The user's words stop at the place `end`; after it, the caller may have appended the system's products.
"""

from collections.abc import Sequence

from supportable.evidence.phrases.choosing import Statement, statement_of
from supportable.evidence.phrases.context import PhraseContext
from supportable.evidence.phrases.idioms import text_of
from supportable.evidence.phrases.matching import Fields, Match, TokenText
from supportable.evidence.phrases.phrase_index import phrases_for
from supportable.language.phrases import AS_WITNESS, BESIDE_PARTS, NEUTRAL, Phrase
from supportable.language.tokens import COMMA
from supportable.language.words import word_list

DENYING = frozenset({"no", "without", "disabled", "off"})


def add_parts(statements: Sequence[Statement], text: TokenText, end: int, system: Fields) -> tuple[list[Statement], set[int]]:
    """Return the statements with those of the parts before `end`, and the tokens that the parts account for.

    The name of a part replaces what was read from only some of its words.
    """
    known_facts = dict(system)
    for statement in statements:
        known_facts = {**statement.fields, **known_facts}
    context = PhraseContext(text, [known_facts], clustered=True)
    chosen_parts = _choose_parts(context, end)

    other_statements = list(statements)
    places: set[int] = set()
    for part, match in chosen_parts:
        other_statements = [statement for statement in other_statements if not set(range(*statement.span)) < set(match.taken)]
        places |= context.accounted_for(part).union(match.taken)
    if chosen_parts:
        # Beside a part, a general noun adds nothing: `pgbouncer service`.
        places.update(place for place, token in enumerate(text.tokens) if token.text in word_list("beside_parts"))
    # An entry with an empty `denied` says that its absence changes nothing, so the `no` of `no jumbo frames` counts as read.
    may_be_denied = all(part.denied == () for part, _ in chosen_parts)
    if chosen_parts and not other_statements and may_be_denied:
        places.update(place for place, token in enumerate(text.tokens) if token.text in DENYING)
    others_have_facts = any(statement.fields or statement.implied for statement in other_statements)
    has_facts = others_have_facts or any(part.implies for part, _ in chosen_parts)
    all_statements = other_statements + [statement_of(part, match) for part, match in chosen_parts]

    details = []
    if all_statements or any(name.last <= end for name in text.names):
        # These count beside anything that was read: `pgbouncer on port 6432`, but not `port 6432` alone.
        details += _list_matches(context, NEUTRAL, end)
    if chosen_parts and not has_facts:
        # These count only beside parts: `nightly` is read in `nightly pgbackrest`, but not in `nightly pgbackrest and dynamic memory`.
        details += _list_matches(context, BESIDE_PARTS, end)
    for detail, match in details:
        all_statements.append(statement_of(detail, match))
        places.update(match.taken)
    return all_statements, places


def _list_matches(context: PhraseContext, cue: str, end: int) -> list[tuple[Phrase, Match]]:
    """Return the matches of the entries with this cue whose scope fits. The parts themselves have no cue."""
    matches = []
    for part in phrases_for("parts", context.text.stems):
        if part.cue == cue and not part.key_for:
            matches += [(part, match) for match in context.matches(part) if match.taken[-1] < end]
    return matches


def _choose_parts(context: PhraseContext, end: int) -> list[tuple[Phrase, Match]]:
    """Return the parts whose scope fits. If two match the same word, the longer wins, and then the first."""
    matches = _list_matches(context, "", end)
    chosen_parts = []
    taken: set[int] = set()
    for part, match in sorted(matches, key=lambda pair: -len(pair[1].taken)):
        if taken.isdisjoint(match.taken):
            chosen_parts.append((part, match))
            taken.update(match.taken)
    # An `unknown` entry is no part. It only keeps its words from the others.
    return [(part, match) for part, match in chosen_parts if not part.unknown]


def remove_details(typed_text: str, cue: str, system: Fields) -> str:
    """Return the words without the details at their end that have this cue: `qdevice` for `qdevice at another site`."""
    text = text_of(typed_text)
    end = len(text.tokens)
    matches = _list_matches(PhraseContext(text, [system], clustered=True), cue, end)
    # Cut off one detail at a time, with the comma before it, but never the first word.
    while True:
        ending_here = [match for _, match in matches if match.last == end]
        starts = [match.first for match in ending_here if match.first > 0]
        if not starts:
            break
        end = min(starts)
        if text.tokens[end - 1].text == COMMA:
            end -= 1
    return typed_text[: text.tokens[end - 1].end] if 0 < end < len(text.tokens) else typed_text


def find_witness(typed_text: str, system: Fields) -> Fields:
    """Return the facts of words that name a witness only under the key for it, as `file server` does."""
    text = text_of(typed_text)
    end = len(text.tokens)
    for part, match in _list_matches(PhraseContext(text, [system], clustered=True), AS_WITNESS, end):
        if len(match.taken) == end:
            witness = statement_of(part, match)
            return witness.implied or witness.fields
    return {}


def find_key_kinds(key: str, value: str, system: Fields) -> set[str]:
    """Return what may stand under a descriptive key, as `KEY_KINDS`; nothing for any other key. `unless` also sees the value."""
    text = text_of(f"{key}, {value}")
    key_positions = tuple(place for place, token in enumerate(text.tokens) if token.start < len(key))
    context = PhraseContext(text, [system], clustered=True)
    kinds = set()
    for part in phrases_for("parts", text.stems):
        if part.key_for and any(match.taken == key_positions for match in context.matches(part)):
            kinds.add(part.key_for)
    return kinds
