"""Compares the revision of a vendor's document that a pack cites with the newest one in a git clone, for `policy freshness`.

A pack is a folder of rules (clauses), which quote documents. `compare_document` takes both texts, and returns a state and the clauses to
review: if a quoted paragraph was edited, the state is "changed", with the clause that quotes it. It also reports quotations that were
never in the cited text. The other records here hold the results for the report.
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from typing import NamedTuple

from supportable.authoring.importing.life_cycle_history import FRONT_MATTER
from supportable.authoring.sources.baselines import Quotation, baseline_of
from supportable.authoring.sources.changes import ReviewItem, items_to_review, missing_from
from supportable.authoring.sources.citations import AffectedClause, citations_of
from supportable.authoring.sources.paragraphs import Form, Paragraph, paragraphs, words_of
from supportable.policy.engine.clauses import Pack
from supportable.policy.parsing.upkeep import DocumentSource

UNCHANGED, CHANGED, GONE, NOT_COMPARED = "unchanged", "changed", "gone", "not compared"


class DocumentComparison(NamedTuple):
    """The comparison result for one cited document.

    `lines` are the paragraphs removed (`-`) and added (`+`) since the cited revision, if that is available.
    """

    pack: str
    source: DocumentSource
    state: str
    affected: tuple[AffectedClause, ...] = ()
    lines: tuple[str, ...] = ()
    note: str = ""
    quotations: int = 0
    """The number of literal quotations checked."""
    misquoted: tuple[AffectedClause, ...] = ()
    """The clauses whose quotation is not in the cited text; `why` holds the quotation."""
    items: tuple[ReviewItem, ...] = ()


class ManualDocument(NamedTuple):
    """A document without a public repository, which must be checked by hand."""

    read_on: str
    pack: str
    document: str
    title: str
    address: str


class Clone(NamedTuple):
    """A repository, its number of cited documents, and the date of its clone's newest commit (empty without a clone)."""

    repository: str
    documents: int
    day: str


class Freshness(NamedTuple):
    """The results for all documents of some packs: those `compared` in a repository, and the others. `sources` is the clones' folder."""

    compared: Sequence[DocumentComparison]
    manual_documents: Sequence[ManualDocument]
    clones: Sequence[Clone]
    sources: str


_ONLY_QUOTATIONS_COMPARED = "only the quoted words were compared, because the clone lacks the cited commit"
_DATES_NOT_COMPARED = "life-cycle dates: the clone of {} lacks the cited commit, or the pack cites none"


def compare_document(
    pack: Pack, source: DocumentSource, cited_text: str | None, current_text: str | None, note: str = ""
) -> DocumentComparison:
    """Compare a document's cited text with its current one.

    `cited_text` is `None` if the clone lacks the cited commit. `current_text` is `None` if the document is gone; only then is `note` used.
    """
    citations = citations_of(pack, source.document)
    if current_text is None:
        affected = tuple(AffectedClause(clause.id, "its document no longer exists") for clause in citations.clauses)
        return DocumentComparison(pack.id, source, GONE, affected, note=note)
    new = paragraphs(current_text, source.path)
    old = new if cited_text is None or cited_text == current_text else paragraphs(cited_text, source.path)
    absent = missing_from(old, citations.quotations)
    misquoted = _misquoting_clauses(absent, cited_text or current_text)
    quotation_count = sum(len(quotation.clauses) for quotation in citations.quotations)
    result = DocumentComparison(pack.id, source, UNCHANGED, quotations=quotation_count, misquoted=misquoted)
    if cited_text is None:
        return _compare_by_quotations(result, new)
    # Only a quotation that was in the cited text can have been lost since.
    present = tuple(quotation for quotation in citations.quotations if quotation not in absent)
    items = tuple(items_to_review(baseline_of(old, present), new, present))
    affected = tuple(citations._replace(quotations=present).affected_by(items))
    state = CHANGED if items else UNCHANGED
    return result._replace(state=state, affected=affected, lines=tuple(_difference(old, new)), items=items)


def _misquoting_clauses(absent: Sequence[Quotation], text: str) -> tuple[AffectedClause, ...]:
    """Return the clauses whose quotation is `absent` from a text's paragraphs, and is not in its front matter either."""
    front_matter = FRONT_MATTER.match(text)
    clauses = []
    for quotation in absent:
        if front_matter and quotation.is_in(words_of(front_matter[0])):
            continue
        clauses += [AffectedClause(clause, quotation.words) for clause in quotation.clauses]
    return tuple(clauses)


def _compare_by_quotations(result: DocumentComparison, text: Sequence[Paragraph]) -> DocumentComparison:
    """Without the cited text, only look for the quotations in the current `text`. That says nothing about a list of releases' dates."""
    affected = tuple(dict.fromkeys(AffectedClause(misquoted.clause, "its quotation is not in the text") for misquoted in result.misquoted))
    if not affected and any(paragraph.form is Form.RELEASE for paragraph in text):
        return result._replace(state=NOT_COMPARED, note=_DATES_NOT_COMPARED.format(result.source.repository))
    return result._replace(state=CHANGED if affected else UNCHANGED, affected=affected, note=_ONLY_QUOTATIONS_COMPARED)


def _difference(old: Sequence[Paragraph], new: Sequence[Paragraph]) -> Iterator[str]:
    """Yield the removed paragraphs with `-`, and the added ones with `+`."""
    matcher = SequenceMatcher(None, [paragraph.words for paragraph in old], [paragraph.words for paragraph in new], autojunk=False)
    for kind, old_start, old_end, start, end in matcher.get_opcodes():
        if kind != "equal":
            yield from (f"- {paragraph.text}" for paragraph in old[old_start:old_end])
            yield from (f"+ {paragraph.text}" for paragraph in new[start:end])
