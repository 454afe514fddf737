"""Applies negation to what phrases and names state, for questions and for the words in a file.

"BitLocker" states `uses.bitlocker: true`, and "without BitLocker" the opposite. A `Statement` holds the facts of the tokens from `first` up
to `last`. `cues` say where the negations stand: those that deny what follows (`DENIES_NEXT`), and those that deny what precedes them.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.phrases.choosing import Cues, Span, Statement
from supportable.evidence.phrases.context import facts_of
from supportable.evidence.phrases.matching import Fields, TokenText
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import VIRTUAL
from supportable.facts.fields import FIELDS
from supportable.language.phrases import DENIES_NEXT, DENIES_PREVIOUS

_FINAL_NO = re.compile(r"(?im)[ \t]*[:=][ \t]*no[ \t\r]*(?:$|[.?!)](?!\S))")


def turn_final_denials(typed_text: str, text: TokenText, cues: Cues, taken: set[int]) -> Cues:
    """Make the `no` of `credential guard: no` deny the phrase before it, where it ends a sentence or a line."""
    forward_denials = cues.get(DENIES_NEXT, [])
    final_denials = []
    for first, last in forward_denials:
        is_one_word_after_phrase = first - 1 in taken and last == first + 1
        if is_one_word_after_phrase and _FINAL_NO.match(typed_text, text.tokens[first - 1].end):
            final_denials.append((first, last))
    if not final_denials:
        return cues
    other_denials = [span for span in forward_denials if span not in final_denials]
    return {**cues, DENIES_NEXT: other_denials, DENIES_PREVIOUS: [*cues.get(DENIES_PREVIOUS, ()), *final_denials]}


def apply_denials(statements: Sequence[Statement], cues: Cues, text: TokenText) -> tuple[list[Statement], list[Span]]:
    """Invert each negated statement; also return the spans of negated statements that have no opposite."""
    # Each negation is found by the position at which it would touch a statement, and gives the position of its other end.
    denials_before = {last: first for first, last in sorted(cues.get(DENIES_NEXT, ()), reverse=True)}
    denials_after = dict(sorted(cues.get(DENIES_PREVIOUS, ())))
    kept, without_opposite = [], []
    for statement in statements:
        # The statement grows by the negations that touch it.
        first = denials_before.get(statement.first, statement.first)
        last = denials_after.get(statement.last, statement.last)
        is_denied_before, is_denied_after = first < statement.first, last > statement.last
        has_facts = statement.fields or statement.implied or statement.node_variants or statement.component
        # No negation, two that cancel each other, or nothing to negate: the facts stay as they are.
        if is_denied_before == is_denied_after or not has_facts:
            kept.append(statement._replace(first=first, last=last, denied=(first, last) != statement.span))
            continue
        if is_denied_before and last < len(text.tokens) and text.tokens[last].text in ("or", "nor"):
            # In "without BitLocker or dynamic memory", the "or" denies the next statement.
            denials_before[last + 1] = last
        opposite = dict(_list_opposite_facts(statement))
        # A phrase with an empty `denied` says that its absence is understood, and states nothing.
        if opposite or (statement.phrase and statement.phrase.denied == ()):
            kept.append(Statement(first, last, opposite, phrase=statement.phrase, denied=True))
        else:
            without_opposite.append((first, last))
    return kept, without_opposite


def _list_opposite_facts(statement: Statement) -> Iterator[tuple[str, Value | Absence]]:
    """Yield the facts that the phrase gives for its denial. Without any, yes and no are swapped, and a number becomes 0."""
    if statement.phrase is not None and statement.phrase.denied is not None:
        yield from facts_of(statement.phrase.denied).items()
        return
    for field, value in statement.fields.items():
        if field == VIRTUAL and len(statement.fields) > 1:
            # Machines without some feature of virtual machines need not be physical.
            continue
        if field in FIELDS and isinstance(value, int):
            yield field, not value if isinstance(value, bool) else 0


def find_absence(facts: Fields) -> Fields:
    """Return what holds without the safeguard (such as fencing) or the purchase that these facts state; empty if they state none."""
    for field, value in facts.items():
        switch = FIELDS[field].safeguard if field in FIELDS else ""
        if switch in FIELDS and value is not ABSENT and value:
            return {switch: False if FIELDS[switch].kind == "boolean" else ABSENT}
    return {}
