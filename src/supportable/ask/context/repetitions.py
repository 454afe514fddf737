"""Finds unrecognised words that add nothing: repetitions, and negations that are not about the system.

In "Is eight allowed in an availability group, and is the group covered?", the second "group" only repeats what was understood.
In "We cannot afford a consultant", the negation is about people. Neither should prevent an answer.

But a repeated word can name another thing (`dynamic memory and dynamic disks`, `two nodes and two witnesses`), and `we do not use it`
negates whatever was named before. Such words stay unrecognised.
"""

import re
from collections.abc import Collection, Iterator, Sequence

from supportable.ask.context.relevance import changes_meaning
from supportable.evidence.phrases.choosing import Span
from supportable.language.tokens import stem_of
from supportable.language.words import is_everyday, is_filler_word, is_system_part

_WORD = re.compile(r"\w+(?:['./:=-]\w+)*")
_CLAUSE = re.compile(r"(?i)(?:(?!\b(?:and|but|so|because|while|although|though)\b)(?:[^.,;:?!()]|\.(?=\w)))+")
_AFTER_A_DETERMINER = re.compile(r"(?i)\b(?:the|this|that|these|those|its|our|my|all) $")
_OF_THE_NODES = re.compile(r"(?i) (?:(?:node|member|server|host|machine|VM|replica)s?\b|of them)")
_AFTER_A_CHANGE_IN_NUMBER = re.compile(r"(?i)\b(?:and|plus|another|other|add\w*|lose|losing|remov\w+|evict\w*) (?:\w+ )?$")
_NEGATION = re.compile(r"(?i)no|not|never|cannot|\w+n't|only|without")
_PERSON = re.compile(r"(?i)\b(?:I|we|you|he|she|boss|manager|management|team|customer|client|finance)\b")
_PRONOUN = re.compile(r"(?i)\b(?:it|one|ones|them|that|this|those|these|either|any|both|all|each|so|such)\b")
_ENDS_WITHOUT_OBJECT = re.compile(
    r"(?i)\b(?:us(?:e|ed|ing)|ha(?:ve|s|d)|do|did|need|want|run|buy|bought|pay|got|get|install\w*|enabl\w+|configur\w+)$"
)


def redundant_spans(text: str, understood: Sequence[Span], *, numbers: Collection[object]) -> Iterator[Span]:
    """Yield the spans of words that add nothing to the `understood` spans, which state these `numbers`.

    >>> text = "We cannot afford a consultant. Is eight allowed in an availability group, and is the group covered?"
    >>> [text[start:end] for start, end in redundant_spans(text, [(54, 72)], numbers={8})]
    ['cannot', 'eight', 'group']
    """
    known_words = {word.casefold() for start, end in understood for word in re.findall(r"\w+(?:\.\d+)*", text[start:end])}
    for clause in _CLAUSE.finditer(text):
        states_a_fact = any(start < clause.end() and clause.start() < end for start, end in understood)
        for word in _WORD.finditer(text, *clause.span()):
            before, after = text[clause.start() : word.start()], text[word.end() : clause.end()]
            nearby = before[-40:]
            if _NEGATION.fullmatch(word[0]):
                is_redundant = not states_a_fact and _is_personal_negation(before, after)
            elif stem_of(word[0].lower()) in map(str, numbers):
                is_redundant = _is_same_count(nearby, after)
            else:
                is_redundant = word[0].casefold() in known_words and _is_same_thing(word[0], nearby, after)
            if is_redundant and not any(start <= word.start() < end for start, end in understood):
                yield word.span()


def _is_same_count(before: str, after: str) -> bool:
    """Return whether a repeated number counts the same nodes again ("the two nodes"), and not more of them ("add two")."""
    if _AFTER_A_CHANGE_IN_NUMBER.search(before):
        return False
    return _stands_alone(after) or bool(_AFTER_A_DETERMINER.search(before) and _OF_THE_NODES.match(after))


def _is_same_thing(word: str, before: str, after: str) -> bool:
    """Return whether a repeated word refers to what was named before, as a name or as in "the group"."""
    refers_back = not word.islower() or _AFTER_A_DETERMINER.search(before) is not None
    return refers_back and not changes_meaning(word) and _stands_alone(after)


def _stands_alone(after: str) -> bool:
    """Return whether a word is not followed by a noun that it would describe."""
    following = _WORD.search(after)
    return following is None or (is_filler_word(following[0]) and not is_system_part(following[0]))


def _is_personal_negation(before: str, after: str) -> bool:
    """Return whether a person is the subject of a negation with an explicit, non-technical object."""
    words = _WORD.findall(f"{before} {after}")
    is_technical = any(is_system_part(word) or not (is_filler_word(word) or is_everyday(word)) for word in words)
    if is_technical:
        return False
    has_object = after.strip() and not _PRONOUN.search(after) and not _ENDS_WITHOUT_OBJECT.search(after.strip())
    return bool(has_object and _PERSON.search(before))
