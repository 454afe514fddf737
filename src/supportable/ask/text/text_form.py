"""Tells a description of a system, which is read as a file would be, from a question about one point.

"RHEL 9 cluster with GFS2" is a description. "SQL Server 2019, Windows Server 2022, Veeam, Acme Agent" is an inventory.
"Can RHEL 9 use GFS2?" is a question. The form decides how readily an unknown name is taken for a part of the system.
"""

import re
from enum import Enum, auto

from supportable.ask.text.posts import is_asking, sentences_of
from supportable.evidence.phrases.matching import TokenText

_SENTENCES_MAX = 3
_ABOUT_THE_WHOLE = re.compile(r"(?i)(?:^|[,;:-] )(?:is|are) .*\bsupported(?: \w+)?\W*$|\W supported\W*$|^supported\W*$")
"""Matches "Is it supported?" and "RHEL 9 cluster, supported?"."""
_OPENS_A_QUESTION = re.compile(r"(?i)(?:is|are|can|could|do|does|may|must|should|will|would|how|what|which|why|when)\b")
_FOR_DETAILS = re.compile(r"(?i)\W*(?:how(?! about)|why|what(?! about| if)|which|where)\b")
_FOR_THE_STATUS = re.compile(
    r"(?i)\b(?:status|stance|position|verdict|think|say|stand|how long|end of|ends?|eol)\b|[,;:] (?:and |or )?(?:is|are|can)\b"
)
_ABOUT_A_PROPERTY = re.compile(r"(?i)(?:is|are|do|does) (?!(?:it|this|that|there|we|i|you|any\w+)\b)")
_ABOUT_SUPPORT = re.compile(
    r"(?i)\b(?:(?:un|de)?support|allow|permi|possib|ok|fine|good|alright|all right|compat|complian|certif|valid|cover|work|run|install"
    r"|need|requir|necess|mandatory|optional|have|has|enough|sufficient|accept|approv|legit|safe|viable|option|problem|still|eol|end"
    r"|life|maintain|get|limit|too many|play|go)"
)
_SEPARATOR = re.compile(r"(?:,? (?:and|plus|with)|[,;]) ")
_SEPARATORS_MIN = 3


class TextForm(Enum):
    """What a text does with the things that it names."""

    QUESTION = auto()
    """It asks about some of them, or tells a story in which a name may have any role."""
    DESCRIPTION = auto()
    """It only names a system and a feature or two, which may be its point."""
    INVENTORY = auto()
    """It lists the parts of a system, and asks at most whether the whole is supported."""


def opens_a_question(sentence: str) -> bool:
    """Return whether a sentence begins like a question, which then needs no question mark."""
    return _OPENS_A_QUESTION.match(sentence) is not None


def asks_if_supported(sentence: str) -> bool:
    """Return whether a sentence asks only whether the whole is supported."""
    return _ABOUT_THE_WHOLE.search(sentence) is not None


def asks_something_else(sentence: str, *, has_point: bool) -> bool:
    """Return whether "supported" is no answer to a question. With `has_point`, its words state more than products.

    >>> [asks_something_else(text, has_point=False) for text in ("What is not supported?", "Is Acme free?", "Is Acme 9 okay?")]
    [True, True, False]
    """
    if _FOR_DETAILS.match(sentence):
        return not _FOR_THE_STATUS.search(sentence)
    return not has_point and bool(_ABOUT_A_PROPERTY.match(sentence)) and not _ABOUT_SUPPORT.search(sentence)


def classify_text(words: str, text: TokenText, *, is_system_known: bool = False) -> TextForm:
    """Return the form of a text."""
    sentences = sentences_of(words)
    asking = [sentence for sentence in sentences if is_asking(sentence) or opens_a_question(sentence)]
    has_release = is_system_known or any(name.has_release for name in text.names)
    if not has_release or len(sentences) > _SENTENCES_MAX or not all(map(asks_if_supported, asking)):
        return TextForm.QUESTION
    if any(len(_SEPARATOR.findall(sentence)) >= _SEPARATORS_MIN for sentence in sentences):
        return TextForm.INVENTORY
    return TextForm.QUESTION if asking else TextForm.DESCRIPTION
