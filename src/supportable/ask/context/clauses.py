"""Splits a question into its grammatical clauses, for the modules that weigh the words around a fact.

"RHEL 9 cluster, but fencing is missing" is split at the comma and at "but". "RHEL 8 and RHEL 9" is one clause: a list.
A *statement* is a run of tokens with the facts that it gives, such as `RHEL 9`. An *index* is that of a token,
and a *span* is a range of tokens: the first index, and the one after the last.
"""

from bisect import bisect_right
from collections.abc import Collection, Iterable, Sequence
from itertools import pairwise

from supportable.ask.statements.extracting import TextReading
from supportable.evidence.phrases.choosing import Span, Statement
from supportable.language.phrases import NODE_COUNTS
from supportable.language.tokens import COMMA, STOP

CLAUSE_ENDS = frozenset({COMMA, STOP, "but", "so", "because", "although", "though", "while", "whereas", "aber", "weil"})
JOINING = frozenset({"and", "or", "nor", "und", "oder"})
NEGATIONS = frozenset({"no", "not", "never", "none", "nobody", "nothing", "without", "nicht", "kein", "keine", "ohne"})
PRONOUNS = frozenset({"it", "they", "them", "that", "those", "which"})

SUBJECT_FIELDS = frozenset(
    {"workload.product", "workload.release", "workload.version", "workload.topology", "workload.edition", "nodes.os.release", *NODE_COUNTS}
    | {"workload.service_pack", "workload.cumulative_update", "nodes.os.service_pack", "nodes.os.minor_release", "nodes.os.edition"}
)
"""The fields that say which system a sentence is about: its products, releases, editions and size."""


class Clauses:
    """The clauses of a text, with the statements in them. A clause begins with the word or sign that ends the one before."""

    def __init__(self, reading: TextReading, statements: Iterable[Statement]) -> None:
        self.reading, self.tokens = reading, reading.text.tokens
        self.words = [token.text for token in self.tokens]
        # The statements that give a fact, in word order.
        self.statements = sorted(filter(fields_of, statements), key=lambda statement: statement.first)
        self._starts = [0, *filter(self._starts_clause, range(1, len(self.tokens)))]
        self.spans: list[Span] = list(pairwise([*self._starts, len(self.tokens)]))

    def clause_at(self, index: int) -> Span:
        """Return the clause that contains a token."""
        return self.spans[bisect_right(self._starts, index) - 1]

    def in_clause(self, span: Span) -> list[Statement]:
        """Return the statements of the clause in which a span begins."""
        first, last = self.clause_at(span[0])
        return [statement for statement in self.statements if first <= statement.first < last]

    def trim(self, span: Span) -> Span:
        """Return a span without the word or sign that joins it to the clause before."""
        first, last = span
        return (first + 1, last) if first < last and self.words[first] in CLAUSE_ENDS | JOINING else span

    def has(self, indexes: Iterable[int], expressions: Collection[str]) -> bool:
        """Return whether one of these expressions begins at one of the tokens. Two words are written as `will_be`."""
        return any(self.words[index] in expressions or "_".join(self.words[index : index + 2]) in expressions for index in indexes)

    def follows(self, index: int, expressions: Sequence[str]) -> bool:
        """Return whether a token follows one of these expressions of up to two words."""
        before = " " + " ".join(self.words[max(0, index - 2) : index])
        return any(before.endswith(f" {expression}") for expression in expressions)

    def gap_before(self, index: int) -> str:
        """Return the signs and articles between a token and the one before."""
        return self.reading.words[self.tokens[index - 1].end : self.tokens[index].start]

    def is_in_question(self, span: Span) -> bool:
        """Return whether the sentence of a span ends in a question mark."""
        marks = (self.reading.words[token.start] for token in self.tokens[span[1] :] if token.stem == STOP)
        return next(marks, "") == "?"

    def _starts_clause(self, index: int) -> bool:
        if self.words[index] in JOINING:
            # Between two statements the word joins a list, not two clauses.
            ends, starts = {statement.last for statement in self.statements}, {statement.first for statement in self.statements}
            return not (index in ends and index + 1 in starts)
        return self.words[index] in CLAUSE_ENDS or any(sign in self.gap_before(index) for sign in ":()")


def fields_of(statement: Statement) -> set[str]:
    """Return the fields that a statement gives; what it implies counts only if it states nothing."""
    fields = set(statement.fields or statement.implied).union(*statement.node_variants)
    if statement.component:
        fields.add("component")
    return fields


def only_identifies_system(statement: Statement) -> bool:
    """Return whether a statement only says which system is meant."""
    return fields_of(statement) <= SUBJECT_FIELDS
