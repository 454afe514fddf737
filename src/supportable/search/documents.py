"""Recognises a document that a text names by number, id, address or full title.

Each of these is reduced to a key, and a text names a document if they share a key: "What does KB810986 say?" has the key "810986".
A title counts only in quotation marks, or as the whole text.
"""

import re

from supportable.policy.engine.documents import Document
from supportable.search.query import words_of

TITLE_WORDS = range(4, 17)
"""A shorter title, such as a product name, is too common to identify a document."""

_NUMBER = re.compile(r"(?<![\d.])0*(\d{6,9})(?!\d)")
"""An article's number, without leading zeros."""
_ADDRESS = re.compile(r"https?://(?:www\.)?([^\s#?<>)\]\"]*[^\s#?<>)\]\"/.,;])")
"""An address, without its scheme, query, fragment and final punctuation."""
_ID = re.compile(r"(?<![\w.])[\w.]+(?:-[\w.]+)+")
"""Words that are joined by hyphens."""


def document_keys_of(document: Document) -> set[str]:
    """Return the keys by which a document can be named."""
    title = words_of(document.title)
    keys = {*_NUMBER.findall(f"{document.id} {document.title}"), *_ADDRESS.findall(f"{document.address} {document.pinned}".lower())}
    if document.id.count("-") > 1:
        keys.add(document.id.lower())
    if len(title) in TITLE_WORDS:
        keys.add(" ".join(title))
    return keys


def document_keys_in(text: str) -> set[str]:
    """Return the parts of a text that could be document keys.

    >>> "810986" in document_keys_in("What does KB810986 say?")
    True
    """
    text = text.lower()
    quoted = {" ".join(words_of(title)) for title in re.findall(r'["“]([^"“”]+)["”]', text)}
    ids = [name.strip(".") for name in _ID.findall(text)]
    return {*_NUMBER.findall(text), *_ADDRESS.findall(text), *ids, *quoted, " ".join(words_of(text))}
