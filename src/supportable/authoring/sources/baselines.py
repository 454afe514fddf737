"""Reduces a vendor's document to its baseline: a hash for each sentence and table row, with a note on whether it is about support.

A baseline lets a later run find changes without keeping the vendor's words. Wrapping, links, markup and style do not change the hashes,
and neither does splitting or joining paragraphs:

>>> sentence_digest("You can't use the NFS client.") == sentence_digest("You cannot use NFS client")
True
"""

import re
from collections.abc import Iterator, Sequence
from enum import StrEnum
from hashlib import sha256
from typing import NamedTuple

from supportable.authoring.sources.paragraphs import Form, Paragraph, words_of

_ON_SUPPORT = re.compile(
    r"\b(?:(?:un|de)?support\w*|must|shall|only|requir\w+|mandatory|cannot|(?:can|don|mustn) t|(?:can|do|may) not|never|no longer|"
    r"(?:not|t) (?:be )?(?:allow\w*|permit\w*|possible|available|recommend\w*|covered|tested|used|work)|disallow\w*|prohibit\w*|forbid\w*|"
    r"deprecat\w+|discontinu\w+|retire\w*|obsolete|end of (?:life|service)|(?:un)?certifi(?:ed|cation)|validated|(?:in)?compatible|"
    r"at (?:least|most)|up to \d+|maximum|minimum|limited to|limitations?|restrict(?:ed|ions?)|preview|experimental)\b"
)
"""Words that make a paragraph matter. They are searched without punctuation, so "can't" is "can t"."""
_HEADING_ON_SUPPORT = re.compile(r"support|requirement|prerequisite|limit|restriction|deprecat|removed|compatib")
_SENTENCE_END = re.compile(r"(?<=[.!?:])[*_\]]* ")
_ADDRESS = re.compile(r"https?://[^\s\[\]|]+")
_TOKEN = re.compile(r"[^\W_]+|[|<>≤≥×√\u25a0-\u27bf\U0001f300-\U0001faff]|(?<=\d)\+")
"""A word, the border of a cell, or a symbol with a meaning, such as a tick."""
_STYLE = {
    "’": "'",
    "can't": "can not",
    "cannot": "can not",
    "won't": "will not",
    "n't": " not",
    "'re": " are",
    "'ll": " will",
    "it's": "it is",
}
"""Spellings that editors exchange without changing the meaning."""


class Role(StrEnum):
    """Why a change to a paragraph matters: it is a table row, or speaks of support. Lock files hold these letters."""

    ROW = "r"
    SUPPORT = "s"
    OTHER = "o"


class SentenceHash(NamedTuple):
    """What a baseline keeps of a sentence or row."""

    role: Role
    digest: str


Baseline = tuple[SentenceHash, ...]


class Quotation(NamedTuple):
    """Literal words of a document, and the ids of the rules that cite them."""

    words: str
    clauses: tuple[str, ...]

    @property
    def digest(self) -> str:
        """The hash by which a lock file refers to it."""
        return _short_hash(words_of(self.words))

    def is_in(self, words: str) -> bool:
        """Return whether it stands in a text that `words_of` has normalised."""
        return f" {words_of(self.words)} " in f" {words} "


class PlacedParagraph(NamedTuple):
    """A paragraph in its context. `section` is its heading; `introduction` is the line above its list, or the first row of its table."""

    paragraph: Paragraph
    role: Role
    section: str
    introduction: str
    sentences: list[str]


def baseline_of(text: Sequence[Paragraph], quotations: Sequence[Quotation]) -> Baseline:
    """Return the hashes of a text."""
    placed_paragraphs = place_paragraphs(text, quotations)
    return tuple(SentenceHash(placed.role, sentence_digest(sentence)) for placed in placed_paragraphs for sentence in placed.sentences)


def mostly_kept(before: Baseline, after: Baseline) -> bool:
    """Return whether at least half of a text is still there."""
    digests = {mark.digest for mark in after}
    return 2 * sum(mark.digest in digests for mark in before) >= len(before)


def place_paragraphs(text: Sequence[Paragraph], quotations: Sequence[Quotation]) -> Iterator[PlacedParagraph]:
    """Yield each paragraph with its context and role.

    A paragraph speaks of support if a rule quotes it, or if it, its heading or the line that introduces its list has such words.
    So "NFS" does in a list below "These are not supported:".
    """
    quoted_texts = [f" {words_of(quotation.words)} " for quotation in quotations]
    section = introduction = table_head = ""
    for paragraph in text:
        if paragraph.is_row:
            yield PlacedParagraph(paragraph, Role.ROW, section, table_head, [paragraph.text])
            if not table_head and paragraph.form is not Form.RELEASE:
                table_head = paragraph.text
            continue
        table_head = ""
        if paragraph.form is Form.HEADING:
            section, introduction = paragraph.text, ""
        lead = introduction if paragraph.form is Form.LIST_ITEM else ""
        sentences = [sentence for sentence in _SENTENCE_END.split(paragraph.text) if _TOKEN.search(sentence)]
        on_support = _ON_SUPPORT.search(f"{words_of(lead)} {paragraph.words}") or _HEADING_ON_SUPPORT.search(section.casefold())
        is_quoted = any(words in f" {paragraph.words} " for words in quoted_texts)
        role = Role.SUPPORT if on_support or is_quoted else Role.OTHER
        yield PlacedParagraph(paragraph, role, section, lead, sentences)
        if paragraph.form is Form.PROSE or (on_support and paragraph.text.endswith(":")):
            introduction = paragraph.text


def sentence_digest(text: str) -> str:
    """Return a short hash of the words and symbols of a sentence or row."""
    text = _ADDRESS.sub("", text).casefold().removeprefix("|").rstrip("| ")
    for short, long in _STYLE.items():
        text = text.replace(short, long)
    tokens = [word for word in _TOKEN.findall(text) if word != "the"]
    return _short_hash(" ".join(tokens))


def _short_hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:10]
