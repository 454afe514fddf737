"""Decides whether unrecognised words in the text around a question could affect the answer.

They could if they negate, compare or count, look like a name, name what something runs on or with, or are a subject of vendors' rules.
In "We span both towns overnight, on floppies", "floppies" could, because something runs on them. "Overnight" could not.
"""

import re
from itertools import pairwise

from supportable.language.words import is_everyday, is_filler_word, word_list

_CHANGES_MEANING = re.compile(
    r"(?i)no|not|non|never|none|neither|nor|without|cannot|\w+n't|except|off|un\w+ed|differ\w*|mix\w*|mismatch\w*|another|more|less|fewer"
    r"|older|newer|higher|lower|itself|themselves|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen|(?:twen"
    r"|thir|for|fif|six)ty"
    r"|hundred|thousand|second|multiple|several|many|nicht|ohne|kein\w*"
)
_RUNS_ON_OR_WITH = (
    r"\b(?:on|onto|in|into|with|over|via|as|under|behind|through|us(?:e[sd]?|ing)|run(?:s|ning)?|install\w*|enabl\w+|auf|mit|über)"
)
_HAVING = r"\b(?:ha(?:s|ve)|are)"
_SHARING = re.compile(r"(?i)\bonly (?:one|on|in|a)\b|\bsame (?:\w+ )?(?:host|server|machine|node|disk|LUN|volume|drive|database|time)")
_SMALL_WORDS = frozenset({"same", "other", "only", "single", "old", "instead", "together", "inside", "separate", "dedicated", "long"})
"""These do not name a thing, even after a preposition."""


def changes_meaning(word: str) -> bool:
    """Return whether a word negates, compares or counts."""
    return _CHANGES_MEANING.fullmatch(word) is not None


def may_tell_of_fault(text: str) -> bool:
    """Return whether a text negates, compares, counts, hedges or complains."""
    words = re.findall(r"[\w']+", text.casefold().replace("\u2019", "'"))
    expressions = {*words, *map("_".join, pairwise(words))}
    return any(map(changes_meaning, words)) or not expressions.isdisjoint(word_list("adverse") | word_list("hedging"))


def may_be_rule_subject(words: str, sentence: str) -> bool:
    """Return whether some words of a sentence could be the subject of a vendor's rule.

    >>> text = "We span both towns overnight, on floppies, with ZFS, renamed"
    >>> [may_be_rule_subject(word, text) for word in ("span", "towns overnight", "floppies", "ZFS", "renamed")]
    [False, False, True, True, True]
    """
    in_sentence = words[0].lower() + words[1:] if sentence.startswith(words) else words
    parts = [part for part in re.split("[ /]", in_sentence) if not is_filler_word(part)]
    if re.search(r"(?i)\bsame\b|\bonly\b", words) and _SHARING.search(sentence):
        return True
    if in_sentence.islower() and is_everyday(in_sentence):
        return _follows(_RUNS_ON_OR_WITH, words, sentence=sentence)
    if any(map(_may_matter_anywhere, parts)):
        return True
    return _follows(f"(?:{_RUNS_ON_OR_WITH}|{_HAVING})", words, sentence=sentence) and not _SMALL_WORDS.issuperset(parts)


def _may_matter_anywhere(word: str) -> bool:
    """Whether a word looks like a name (`ZFS`, `drbd`), negates, compares or counts, or is a subject of vendors' rules."""
    looks_like_name = not re.fullmatch("[a-z]{3,}", word) or not re.search("[aeiouy]", word)
    return looks_like_name or changes_meaning(word) or word.startswith(tuple(word_list("subjects")))


def _follows(leading: str, words: str, *, sentence: str) -> bool:
    return re.search(rf"(?i){leading} (?:(?:an?|the|our|my|one|some|its) )?(?:\w+ and )?{re.escape(words)}", sentence) is not None
