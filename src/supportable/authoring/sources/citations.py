"""Collects what a pack (a folder of rules, or clauses) takes from one vendor's document, and tells which clauses a change in it affects.

A clause depends on a document if it quotes it, paraphrases it, or reads a table that was copied from it. When the quoted words are
gone, for example, `affected_by` yields the clause with "its quotation was removed". A topic rule is a part of a clause that rules on
one thing that a system may use, such as BitLocker; its `part_of` names that clause.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.authoring.sources.baselines import Quotation
from supportable.authoring.sources.changes import ReviewItem, ReviewItemKind
from supportable.authoring.sources.paragraphs import words_of
from supportable.policy.engine.clauses import Clause, Pack, matrices_read
from supportable.policy.engine.topics import all_topic_clauses


class AffectedClause(NamedTuple):
    """A clause affected by a change, and how."""

    clause: str
    why: str


class Citations(NamedTuple):
    """The clauses that cite a document, its literal quotations, and the ids of the clauses that read one of its tables."""

    clauses: tuple[Clause, ...]
    quotations: tuple[Quotation, ...]
    reading_tables: frozenset[str]

    @property
    def rules(self) -> list[Clause]:
        """The clauses without the topic rules that are part of them."""
        return [clause for clause in self.clauses if not clause.part_of]

    def affected_by(self, items: Sequence[ReviewItem]) -> Iterator[AffectedClause]:
        """Yield the clauses to review for these changes. A paraphrase has no known position, so any change may concern it."""
        lost_quotations = [item for item in items if item.kind is ReviewItemKind.LOST_QUOTATION]
        with_lost_quotation = {clause for item in lost_quotations for clause in item.clauses}
        in_changed_paragraph = {clause for item in items for clause in item.clauses}
        with_quotation = {clause for quotation in self.quotations for clause in quotation.clauses}
        rows_differ = any(item.kind is ReviewItemKind.ROWS for item in items)
        for clause in self.clauses:
            if clause.id in with_lost_quotation:
                yield AffectedClause(clause.id, "its quotation was removed")
            elif rows_differ and clause.id in self.reading_tables:
                yield AffectedClause(clause.id, "a table in the document has changed")
            elif clause.id in in_changed_paragraph:
                yield AffectedClause(clause.id, "the paragraph that contains its quotation has changed")
            elif items and clause.id not in with_quotation and not clause.part_of:
                yield AffectedClause(clause.id, "its quotation is not literally in the cited text")


def citations_of(pack: Pack, document: str) -> Citations:
    """Return what a pack takes from a document."""
    tables = {name for name, citation in pack.matrix_citations if citation.document == document}
    clauses, reading_tables = [], set()
    clause_ids_by_words: dict[str, list[str]] = {}  # The ids of the clauses, by the words that they quote.
    # A topic rule without a quotation of its own is reviewed with its clause.
    quoting_rules = tuple(rule for rule in pack.topic_rules if rule.words)
    for clause in (*pack.clauses, *all_topic_clauses(pack._replace(topic_rules=quoting_rules))):
        quoted_texts = [clause.citation.words, clause.level_words] if clause.citation.document == document else []
        if clause.cannot_work is not None and clause.cannot_work.document == document:
            quoted_texts.append(clause.cannot_work.words)
        if tables and not tables.isdisjoint(matrices_read(clause)):
            reading_tables.add(clause.id)
        if quoted_texts or clause.id in reading_tables:
            clauses.append(clause)
        for words in dict.fromkeys(quoted_texts):
            is_literal = words_of(words) and not words.startswith("[")  # Square brackets mark a paraphrase.
            repeats_its_clause = clause.part_of in clause_ids_by_words.get(words, ())
            if is_literal and not repeats_its_clause:
                clause_ids_by_words.setdefault(words, []).append(clause.id)
    quotations = tuple(Quotation(words, tuple(ids)) for words, ids in clause_ids_by_words.items())
    return Citations(tuple(clauses), quotations, frozenset(reading_tables))
