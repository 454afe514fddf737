"""Writes a note if a failed rule is based on less than the vendor's own, complete document."""

from collections.abc import Sequence

from supportable.policy.engine.clauses import Clause, Pack

_WEAK_SOURCES = {
    "excerpt": "an excerpt of the document",
    "secondary": "a secondary source",
    "code": "published source code",
}
"""The words for each weak level of confidence. The other levels, `full` and `part`, mean that the vendor's own page was opened."""


def source_note(clause: Clause, pack: Pack, date_tables: Sequence[str]) -> str:
    """Return a sentence if the end date or else the rule has a weak source. `date_tables` are the tables that give the date."""
    citations = dict(pack.matrix_citations)
    confidences = [pack.document(citations[table].document).confidence for table in date_tables if table in citations]
    if confidences and all(confidence in _WEAK_SOURCES for confidence in confidences):
        return f"The date is known only from {_WEAK_SOURCES[confidences[0]]}."
    confidence = clause.confidence if clause.cannot_work is None else pack.document(clause.cannot_work.document).confidence
    return f"This rule is known only from {_WEAK_SOURCES[confidence]}." if confidence in _WEAK_SOURCES else ""
