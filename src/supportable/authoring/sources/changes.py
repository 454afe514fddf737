"""Finds the changes in a vendor's document that a person must review, because they may change a rule that cites it.

`items_to_review` takes the document's baseline (the hashes of its text at the last review), its current paragraphs, and the quotations
that rules take from it:

>>> from supportable.authoring.sources.baselines import baseline_of
>>> from supportable.authoring.sources.paragraphs import paragraphs
>>> baseline = baseline_of(paragraphs("Welcome. NFS is supported."), [])
>>> [item.lines for item in items_to_review(baseline, paragraphs("Welcome. NFS is not supported."), [])]
[['Welcome. NFS is not supported.']]

Only tables and text about support count. This one comparison serves git clones, fetched pages and saved files.
"""

from collections.abc import Sequence
from difflib import SequenceMatcher
from enum import StrEnum
from itertools import groupby
from typing import NamedTuple

from supportable.authoring.sources import baselines
from supportable.authoring.sources.baselines import Baseline, Quotation, Role, SentenceHash
from supportable.authoring.sources.paragraphs import Paragraph
from supportable.formatting.words import counted

_EXACT_DIFF_MAX = 3000
"""Above this number of sentences, difflib may take its shortcut for lines that are very frequent."""


class ReviewItemKind(StrEnum):
    """The kinds of item to review."""

    LOST_QUOTATION = "lost quotation"
    ROWS = "changed table rows"
    TEXT = "new or changed text"
    REMOVED = "removed text"


class Sentence(NamedTuple):
    """A sentence or row to show, and whether the baseline lacks it there."""

    text: str
    is_new: bool = False


class ReviewItem(NamedTuple):
    """One place to review: a lost quotation, a removal, or the changed paragraphs under one heading, with the rules that quote them."""

    kind: ReviewItemKind
    paragraphs: tuple[tuple[Sentence, ...], ...]
    section: str = ""
    clauses: tuple[str, ...] = ()
    note: str = ""

    @property
    def lines(self) -> list[str]:
        """The text of each paragraph."""
        return [" ".join(sentence.text for sentence in paragraph) for paragraph in self.paragraphs]


def missing_from(text: Sequence[Paragraph], quotations: Sequence[Quotation]) -> list[Quotation]:
    """Return the quotations that are not in a text."""
    all_words = " ".join(paragraph.words for paragraph in text if paragraph.words)
    return [quotation for quotation in quotations if not quotation.is_in(all_words)]


def items_to_review(baseline: Baseline, text: Sequence[Paragraph], quotations: Sequence[Quotation]) -> list[ReviewItem]:
    """Return what needs a person. Without a baseline, only lost quotations can be found."""
    lost_quotations = missing_from(text, quotations)
    items = [ReviewItem(ReviewItemKind.LOST_QUOTATION, ((Sentence(lost.words),),), clauses=lost.clauses) for lost in lost_quotations]
    if not baseline:
        return items
    placed = list(baselines.place_paragraphs(text, quotations))
    difference = _Difference(baseline, placed)
    for _, indexes in groupby(sorted(difference.to_show), lambda index: placed[index].section):
        items.append(difference.item_for_section(list(indexes), quotations))
    items += difference.removals
    if not items and not baselines.mostly_kept(baseline, difference.marks):
        items.append(ReviewItem(ReviewItemKind.REMOVED, (), note="More than half of the text was removed or rewritten."))
    return items


class _Difference:
    """Compares a text with its baseline. The constructor does all the work; paragraphs are named by their index in `placed`.

    `marks` is the baseline of the new text, `to_show` are the paragraphs with a change that matters, and `removals` are the places where
    something that matters was removed and nothing was added.
    """

    def __init__(self, baseline: Baseline, placed: Sequence[baselines.PlacedParagraph]) -> None:
        self._placed = placed
        self._sentences = [(index, sentence) for index, paragraph in enumerate(placed) for sentence in paragraph.sentences]
        self._new_sentences: set[tuple[int, str]] = set()
        self._lost_rows: dict[int, int] = {}  # By the first paragraph that took their place.
        self.marks = tuple(SentenceHash(placed[index].role, baselines.sentence_digest(sentence)) for index, sentence in self._sentences)
        self.to_show: set[int] = set()
        self.removals: list[ReviewItem] = []
        # Order counts: a line that moves from one list to another changes its meaning.
        before, after = [mark.digest for mark in baseline], [mark.digest for mark in self.marks]
        matcher = SequenceMatcher(None, before, after, autojunk=len(after) > _EXACT_DIFF_MAX)
        for operation, old_start, old_end, start, end in matcher.get_opcodes():
            if operation != "equal":
                removed = [mark for mark in baseline[old_start:old_end] if mark.role is not Role.OTHER]
                self._record_edit(removed, start, end)

    def _record_edit(self, removed: Sequence[SentenceHash], start: int, end: int) -> None:
        """Record that the sentences from `start` to `end` are new, in place of the `removed` rows and sentences on support."""
        added = self._sentences[start:end]
        self._new_sentences.update(added)
        to_show = [index for index, _ in added if self._placed[index].role is not Role.OTHER]
        if removed and not to_show:
            # What took the place of a statement on support matters, whatever its words.
            to_show = [index for index, _ in added[: len(removed)]]
        self.to_show.update(to_show)
        rows = sum(mark.role is Role.ROW for mark in removed)
        if to_show:
            self._lost_rows[to_show[0]] = self._lost_rows.get(to_show[0], 0) + rows
        elif removed:
            self.removals.append(self._item_for_removal(rows, len(removed) - rows, start))

    def _item_for_removal(self, rows: int, sentences: int, start: int) -> ReviewItem:
        """Only hashes remain of the removed text, so the item counts it, and shows the sentence before it."""
        kind = ReviewItemKind.ROWS if rows else ReviewItemKind.REMOVED
        removed_text = " and ".join(counted(number, noun) for number, noun in ((rows, "row"), (sentences, "sentence")) if number)
        if start == 0:
            return ReviewItem(kind, (), note=f"{removed_text} removed at the beginning.")
        index, sentence = self._sentences[start - 1]
        return ReviewItem(kind, ((Sentence(sentence),),), self._placed[index].section, note=f"{removed_text} removed after this:")

    def item_for_section(self, indexes: Sequence[int], quotations: Sequence[Quotation]) -> ReviewItem:
        """Return the item for the changed paragraphs of one section, each after the line that introduces its list or table."""
        paragraphs: list[tuple[Sentence, ...]] = []
        already_shown: set[str] = set()
        for index in indexes:
            placed = self._placed[index]
            if placed.introduction and placed.introduction not in already_shown:
                paragraphs.append((Sentence(placed.introduction),))
            already_shown |= {placed.introduction, placed.paragraph.text}
            paragraphs.append(tuple(Sentence(text, is_new=(index, text) in self._new_sentences) for text in placed.sentences))

        changed = [self._placed[index] for index in indexes]
        words = " ".join(placed.paragraph.words for placed in changed)
        quotations_here = [quotation for quotation in quotations if quotation.is_in(words)]
        clauses = dict.fromkeys(clause for quotation in quotations_here for clause in quotation.clauses)
        lost_rows = sum(self._lost_rows.get(index, 0) for index in indexes)
        has_rows = any(placed.paragraph.is_row for placed in changed)
        kind = ReviewItemKind.ROWS if lost_rows or has_rows else ReviewItemKind.TEXT
        note = f"{counted(lost_rows, 'earlier row')} replaced or removed:" if lost_rows else ""
        return ReviewItem(kind, tuple(paragraphs), changed[0].section, tuple(clauses), note)
