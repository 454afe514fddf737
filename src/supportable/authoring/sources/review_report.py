"""Renders a review as text, as an HTML page, or as JSON (schema `supportable/review/1`).

A review compares the vendors' documents that rules (clauses) cite with their live text. For each changed document, the report shows the
items to read, such as a new table row, and the rules that cite it. Then it lists the documents that were not compared, by reason.
A document "without a baseline" has no earlier text to compare with.
"""

import json
from collections.abc import Iterator, Sequence

from supportable.authoring.sources.changes import ReviewItem
from supportable.authoring.sources.review import DocumentReview, Review, ReviewState
from supportable.formatting.html import render_html_page
from supportable.formatting.parts import FILTERS
from supportable.formatting.words import capitalised, counted, printable, wrap_lines

SCHEMA = "supportable/review/1"
_SAVING_HINT = "To compare such a page, save it from a browser as FOLDER/ID.html, and add `--saved FOLDER`."
_FIRST_READING_HINT = "There is no earlier text to compare with. Read the page against its rules once; until you accept it, its date stays."


def headline(review: Review) -> str:
    """Return how much there is to do."""
    parts = []
    if review.items:
        parts.append(f"{counted(len(review.items), 'item')} to review ({counted(review.words, 'word')})")
    if first_readings := review.with_state(ReviewState.NO_BASELINE):
        parts.append(f"{counted(len(first_readings), 'document')} to read for the first time")
    if failed := review.with_state(ReviewState.NOT_COMPARED):
        parts.append(f"{counted(len(failed), 'document')} not compared")
    return ", ".join(parts) or ("Nothing to review" if review.with_state(ReviewState.UNCHANGED) else "No document was compared")


def _describe_counts(review: Review) -> str:
    words = {ReviewState.NO_BASELINE: "without a baseline"}
    counts = []
    for state in ReviewState:
        if results := review.with_state(state):
            counts.append(f"{len(results)} {words.get(state, state)}")
    return f"{counted(len(review.results), 'document')}: {', '.join(counts)}."


def _by_reason(results: Sequence[DocumentReview]) -> dict[str, list[DocumentReview]]:
    """Group results by their note, with the oldest text first."""
    groups: dict[str, list[DocumentReview]] = {}
    for result in sorted(results, key=lambda result: result.document.last_current):
        groups.setdefault(result.note, []).append(result)
    return groups


def render(review: Review, width: int, page_name: str = "") -> str:
    """Return the review as text; only its summary if the rest is on a page."""
    lines = [*wrap_lines(f"{headline(review)}.", width), *wrap_lines(_describe_counts(review), width)]
    lines += [f"Wrote the review page {page_name}."] if page_name else _detail_lines(review, width)
    if review.with_state(ReviewState.CHANGED, ReviewState.NO_BASELINE):
        lines += ["", "Correct the rules where needed, then record your review:", f"  {review.accept_command}"]
    return "\n".join(lines) + "\n"


def _detail_lines(review: Review, width: int) -> Iterator[str]:
    for result in review.with_state(ReviewState.CHANGED, ReviewState.NO_BASELINE):
        yield from ("", printable(f"{result.state}: {result.document.id} ({result.pack})"), printable(f"  {result.link}"))
        if result.note:
            yield from wrap_lines(printable(capitalised(result.note)), width, 2, 2)
        if result.state is ReviewState.NO_BASELINE:
            yield from wrap_lines(_FIRST_READING_HINT, width, 2, 2)
        for item in result.items:
            yield from item_lines(item, width)
        rules = ", ".join(clause.id for clause in result.citations.rules) or "none"
        yield from wrap_lines(f"Rules that cite it: {rules}", width, 2, 4)
    failed = _by_reason(review.with_state(ReviewState.NOT_COMPARED))
    for reason, results in failed.items():
        yield from ("", *wrap_lines(printable(f"not compared: {reason}"), width, 0, 4))
        yield from (printable(f"  {result.document.id} {result.link}") for result in results)
    if failed:
        yield from wrap_lines(_SAVING_HINT, width)
    for reason, results in _by_reason(review.with_state(ReviewState.SKIPPED)).items():
        names = ", ".join(result.document.id for result in results)
        yield from ("", *wrap_lines(printable(f"skipped, because {reason}: {names}"), width, 0, 2))


def item_lines(item: ReviewItem, width: int) -> Iterator[str]:
    """Yield an item as text, with `+` before each paragraph that is new or has changed."""
    section = f' under "{item.section}"' if item.section else ""
    rules = f" ({', '.join(item.clauses)})" if item.clauses else ""
    note = f". {item.note}" if item.note else ":"
    yield from wrap_lines(printable(f"{capitalised(item.kind)}{section}{rules}{note}"), width, 2, 4)
    for paragraph, line in zip(item.paragraphs, item.lines, strict=True):
        sign = "+ " if any(part.is_new for part in paragraph) else ""
        yield from wrap_lines(printable(sign + line), width, 4, 6)


def render_page(review: Review) -> str:
    """Return the review page."""
    return render_html_page(
        "authoring/sources/review.html.jinja",
        FILTERS,
        reports=(),
        review=review,
        headline=headline(review),
        counts=_describe_counts(review),
        changed=review.with_state(ReviewState.CHANGED),
        unread=review.with_state(ReviewState.NO_BASELINE),
        failed=_by_reason(review.with_state(ReviewState.NOT_COMPARED)),
        skipped=_by_reason(review.with_state(ReviewState.SKIPPED)),
        saving=_SAVING_HINT,
        first_reading=_FIRST_READING_HINT,
        styles=["authoring/sources/review.css.jinja"],
    )


def item_json(item: ReviewItem) -> dict[str, object]:
    """Return an item as plain values."""
    return {"kind": item.kind, "section": item.section or None, "note": item.note or None, "text": item.lines, "clauses": item.clauses}


def render_json(review: Review) -> str:
    """Return the review as JSON."""
    documents = [_result_json(result) for result in review.results]
    output = {"schema": SCHEMA, "day": review.day, "items": len(review.items), "words": review.words, "documents": documents}
    return json.dumps(output, indent=2, ensure_ascii=False) + "\n"


def _result_json(result: DocumentReview) -> dict[str, object]:
    return {
        "pack": result.pack,
        "document": result.document.id,
        "address": result.link,
        "state": result.state,
        "note": result.note or None,
        "items": [item_json(item) for item in result.items],
        "clauses": [{"clause": affected.clause, "why": affected.why} for affected in result.citations.affected_by(result.items)],
        "cited_by": [clause.id for clause in result.citations.rules],
    }
