"""A text -> the pieces by which names are compared: runs of letters, and numbers with their points.

In: a text as somebody typed it. Out: `Atom`s with their places. Letter case, blanks, hyphens, accents and trade marks do not count, and a
run of letters ends where a number begins, so that `SLES15-SP5` is `SLES 15 SP5`.
"""

from __future__ import annotations

import re
import unicodedata

from supportable.facts.tuples import NamedTuple

# A capital after a small letter begins a word: tables are copied without the space between two cells.
_ATOM = re.compile(r"2[kK]\d{0,2}(?![0-9])|[0-9]+(?:\.[0-9]+)*|(?:(?![a-z][A-Z])[^\W\d_])*[^\W\d_]")
# Trade marks, and what `SELECT @@VERSION` prints around names.
_SILENT = re.compile(
    r"\((?:R|TM)\)|[®™]|\(?\bKB[0-9]{5,8}\b\)?|\b[A-Z][a-z]{2} +[0-9]{1,2} [0-9]{4} [0-9:]{8}|Copyright \(C\) [0-9 -]*Microsoft Corporation"
    r"|\(?\bBuild [0-9]{4,5}\b[: ]*\)?",
    re.IGNORECASE,
)
_UMLAUTS = (("ä", "ae"), ("ö", "oe"), ("ü", "ue"), ("ß", "ss"))
# Blanks, hyphens and what else does not count in a name of the tables.
_DROPPED = str.maketrans("", "", " \t-/()&,_'\"+")


class Atom(NamedTuple):
    """A run of letters in lower case, or a number; `start` and `end` are its place in the text."""

    text: str
    start: int
    end: int

    @property
    def number(self) -> bool:
        return self.text[0].isdigit()


def atoms(text: str) -> list[Atom]:
    """Return the atoms of a text.

    >>> [one.text for one in atoms("W2K12R2, SLES-15.5")]
    ['w', '2012', 'r', '2', 'sles', '15.5']
    """
    plain = _SILENT.sub(lambda silent: " " * len(silent[0]), text)
    return [Atom(_folded(match[0]), match.start(), match.end()) for match in _ATOM.finditer(plain)]


def _folded(text: str) -> str:
    if text[:2] in ("2k", "2K"):
        return f"20{text[2:]:0>2}"
    return text.lower() if text.isascii() else plain(text)


def plain(text: str) -> str:
    """Return a text in lower case without accents.

    >>> plain("Domänencontroller")
    'domaenencontroller'
    """
    lower = text.lower()
    if lower.isascii():
        return lower
    for umlaut, letters in _UMLAUTS:
        lower = lower.replace(umlaut, letters)
    if lower.isascii():
        return lower
    decomposed = unicodedata.normalize("NFKD", lower)
    return decomposed.translate({ord(sign): None for sign in set(decomposed) if unicodedata.combining(sign)})


def joined(name: str) -> str:
    """Return a name of a table as its atoms would be, written together.

    >>> joined("Microsoft Cluster Service (MSCS)")
    'microsoftclusterservicemscs'
    """
    return plain(name).translate(_DROPPED)
