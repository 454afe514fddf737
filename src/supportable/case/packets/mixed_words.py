"""Hides the typed words that mix letters, digits and other signs, because a password without a label is one: `Zebra#4471`.

Such a word stays only if it is known to be something else: a path, a version, a code, a date, or made of known names.
"""

import re
from collections.abc import Callable

from supportable.case.packets.contacts import follows_code_word
from supportable.case.packets.typed_names import is_product
from supportable.language.words import word_list
from supportable.redaction.settings import UNITS

HIDDEN = "[hidden]"
_WORD = re.compile(r"\S+")
_PUNCTUATION = "\"'`“”„‘’«»()[]{}<>,.;:?"
_LENGTH_MAX = 300
_KNOWN_SHAPES = (
    r"(?:[A-Za-z]:|~|\.{1,2}|%\w+%|\$[A-Z_]+|[a-z]+:/|\w+:|HK[A-Z_]+:?|\w+\))?[/\\][\w./\\:$%~()-]*",  # a path or a web address
    r"(?:[A-Za-z][\w+-]*?)?\d+(?:\.\d+)+(?:[\w.+~-]*)",  # pacemaker-2.1.7-5.el9_4, TLS1.2
    rf"[a-z][\w-]*@(?:\d+(?:\.\d+)+|\d+-[a-z]+|[\w-]+\.(?:{UNITS}))",  # qla2xxx@10.02.07, postgresql@14-main.service
    r"[A-Z]{1,5}(?:-\d+)+(?::\d+)?|[a-z]{2,3}#\d{5,}",  # ORA-00600, RHSA-2024:1234, bsc#1234567
    r"(?:[\d-]+T|UTC|GMT)?[\d:.+-]+(?:Z|[ap]m)?",  # 2026-12-02T03:00:00Z
    r"[0-9A-Fa-f]{8}(?:-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}",
    r"[A-Za-z]+[:,]\d{1,5}|[a-z_-]+[\[(]\d+",  # a host and its port, corosync[2211], exit(1)
)
_KNOWN_SHAPE = re.compile("|".join(_KNOWN_SHAPES))
_FILE = re.compile(r"[\w./\\-]+\.(\w+)")
_CODE_OR_AMOUNT = re.compile(r"0x[0-9A-Fa-f]+|0[0-9a-f]{7}|[A-Z]{1,4}\d{4,}[A-Z]?|\d+[A-Za-z]{1,5}")
"""`0x80070005`, `SQL0911N`, `30s`."""
_JOINERS = re.compile(r"[_./:,~+-]+")


def hide_mixed_words(text: str, mask_names: Callable[[str], str]) -> str:
    """Replace each mixed word that is not known. `mask_names` puts a plain word in place of the names that the case knows.

    >>> hide_mixed_words("as admin with Zebra#4471, ORA-00600 in /u01/alert.log", str)
    'as admin with [hidden], ORA-00600 in /u01/alert.log'
    """

    def hide(match: re.Match[str]) -> str:
        word = match[0].strip(_PUNCTUATION)
        is_code = re.fullmatch(r"#?[\w-]+", word) and follows_code_word(text[max(match.start() - 40, 0) : match.start()])
        if is_code or _may_stay(mask_names(match[0]).strip(_PUNCTUATION)):
            return match[0]
        return match[0].replace(word, HIDDEN)

    return _WORD.sub(hide, text)


def _may_stay(word: str) -> bool:
    is_mixed = any(map(str.isalpha, word)) and any(map(str.isdigit, word)) and not word.isalnum()
    if not is_mixed:
        return True
    if len(word) > _LENGTH_MAX:
        return False
    name, is_setting, value = word.partition("=")
    if is_setting and value.strip("="):
        return _may_stay(name) and _may_stay(value.strip(_PUNCTUATION))
    # An exclamation mark ends a sentence after `0x80070005`, but belongs to `Sommer2026`.
    word = word.removesuffix("!")
    file = _FILE.fullmatch(word)
    is_file = file is not None and file[1].casefold() in word_list("file_endings")
    return is_file or bool(_KNOWN_SHAPE.fullmatch(word)) or _is_made_of_known_parts(word)


def _is_made_of_known_parts(word: str) -> bool:
    """Whether a word such as `post-CU14`, `RAID-5` or `2-node` has a number only at its start or after a known name."""
    parts = _JOINERS.split(word)
    may_have_number = parts[0].isdigit() and (len(parts[0]) < 4 or not parts[-1].isalpha())  # Not `2026-Sommer`.
    for part in filter(None, parts):
        if part.isdigit():
            if not may_have_number:
                return False
        elif _is_known(part):
            may_have_number = True
        elif not part.isalpha():
            return False
    return True


def _is_known(part: str) -> bool:
    terms = word_list("technical_terms")
    is_term = part.casefold() in terms or part.casefold().rstrip("0123456789") in terms
    return is_term or bool(_CODE_OR_AMOUNT.fullmatch(part)) or (part.isalnum() and is_product(part))
