"""Tells a server from its clients, drivers, tools and updates, which have the same name and version.

`SQL Server 2012 Native Client` is only a part. `SQL Server 2012 with Native Client` is the server, and so may be
`SQL Server 2012 client database`: words count as a part only if all of them are listed in `presence.yaml`.
"""

import re

from supportable.products.wordings import any_of

_FOR_PRODUCT = re.compile(r"(?i)\b(?:for|für|pour)(?: microsoft| ms| ibm)? *$")
_FOR = re.compile(r"(?i) (?:for|für|pour) ")
_NUMBER = re.compile(r"(?i)\b(?:v|x|kb|sp|cu|r)?\d[\d.]*[gci]?(?:[ -]?bits?)?\b")
_PUNCTUATION = re.compile(r"[\W_]+")
_REMARK = re.compile(r" *\((?! *\d+[ -]?bit)")
"""After a name, brackets list what comes with the server: `SQL Server 2014 (client tools)`."""
_PART = re.compile(rf"\b{any_of('parts.names')}s?\b")
_BESIDE_PART = re.compile(rf"\b{any_of('parts.beside')}s?\b")
_PART_FOR = re.compile(rf"\b{any_of('parts.names', 'parts.before_for')}s?$")
_ADD_ON_FOR = re.compile(rf"\b{any_of('parts.add_ons')}s?$")
_PART_IN_LIST = re.compile(rf"\b{any_of('parts.names', 'parts.add_ons', 'parts.before_for', 'parts.in_lists')}s?\b")
_LISTED_PART = re.compile(rf"(?i){any_of('parts.entries')}")


def is_only_part(before: str, after: str) -> bool:
    """Return whether the words before and after the name of a product make it that of a part.

    >>> is_only_part("", " Native Client (x64)"), is_only_part("Microsoft ODBC Driver 17 for ", "")
    (True, True)
    >>> is_only_part("", " with Native Client"), is_only_part("", " client database"), is_only_part("reserved for ", "")
    (False, False, False)
    """
    if is_for_product(before) and _PART_FOR.search(_simplify(_FOR_PRODUCT.sub("", before))):
        return True
    if _REMARK.match(after):
        return False
    # What follows "for" is the purpose: `Data Tools for Visual Studio`.
    own_words = _simplify(_FOR.split(after)[0])
    rest, part_count = _PART.subn("", own_words)
    return part_count > 0 and not _BESIDE_PART.sub("", rest).strip()


def has_part_word(words: str) -> bool:
    """Return whether the words that an installer adds to the name of a product make it a part. In a list, one such word is enough."""
    return _PART_IN_LIST.search(_simplify(words)) is not None


def is_listed_part(name: str) -> bool:
    """Return whether an entry of a list of installed software is a part that is named like the server."""
    return _LISTED_PART.match(name) is not None


def is_add_on(before: str) -> bool:
    """Return whether the words before the name of a product make it that of another program: `Veeam Explorer for `."""
    return is_for_product(before) and _ADD_ON_FOR.search(_simplify(_FOR_PRODUCT.sub("", before))) is not None


def begins_with_part(after: str) -> bool:
    """Return whether the word for a part directly follows the name of a product, so that it is not sure to be the server."""
    return not _REMARK.match(after) and _PART.match(_simplify(after)) is not None


def is_for_product(before: str) -> bool:
    """Return whether these words before the name of a product end with "for", as in `Veeam Explorer for PostgreSQL`."""
    return _FOR_PRODUCT.search(before) is not None


def _simplify(text: str) -> str:
    """Return the words in lower case, without numbers and punctuation."""
    return _PUNCTUATION.sub(" ", _NUMBER.sub(" ", text)).strip().lower()
