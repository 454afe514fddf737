"""Finds the facts of a question that the unread words beside them may undo.

In "RHEL 9 cluster, fencing is missing", the word `fencing` gives the fact that there is fencing,
and `is missing` is not recognised. The result is a *doubt*: these words might mean no fencing.
The fact stays. The answer also checks the system without it, and withholds "supported" only if that would fail a rule.

A *safeguard* is a protection or a purchase, such as fencing or extended support. A *hedge* is a word that says that something is
planned, lost or out of order. A *statement* is a run of tokens with the facts that it gives.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from supportable.ask.context.clauses import CLAUSE_ENDS, JOINING, NEGATIONS, PRONOUNS, Clauses, fields_of, only_identifies_system
from supportable.ask.statements.extracting import TextReading
from supportable.ask.statements.neighbours import list_products_meant
from supportable.evidence.phrases.choosing import Span, Statement
from supportable.evidence.phrases.denials import find_absence
from supportable.evidence.phrases.matching import Fields
from supportable.facts.fact import NOT_UNDERSTOOD
from supportable.facts.field_names import CLUSTER_SOFTWARE, EDITION, OS_EDITION, OS_RELEASE, VIRTUAL, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.formatting.words import joined
from supportable.language.tokens import STOP
from supportable.language.words import is_system_part, word_list
from supportable.search.query import search_word_list

REACH = 3
"""Unread words within this many tokens of a safeguard must affirm it. Further away, only a hedge raises a doubt."""

_BARE_NOUNS = {"witness": "cluster.witness.kind", "validation": "cluster.validation", "listing": "hardware.catalog_listing"}
"""Safeguards whose name gives no fact without a kind or a result."""
_IDIOM = re.compile(r"(?i)once (?:a|per|every)\b|out of the box|next to\b")
"""These only begin like a hedge: "fencing is tested once a quarter"."""
_FUTURE_WORDS = frozenset({"next", "will_be", "soon", "later", "tomorrow", "scheduled", "planned"})
_LINKING_WORDS = frozenset(
    {"by", "from", "over", "between", "plus", "if", "there", "each", "every", "per", "now", "got", "yes", "shared", "ist", "als"}
)


class FactInDoubt(NamedTuple):
    """A doubt: the tokens to quote, and the facts that they might mean."""

    span: Span
    possible_facts: Fields
    reason: str = NOT_UNDERSTOOD


def find_facts_in_doubt(reading: TextReading, statements: Sequence[Statement]) -> list[FactInDoubt]:
    """Return the doubts about the statements of one system in a question."""
    finder = _DoubtFinder(reading, statements)
    return [*_list_undone_facts(finder), *_list_ambiguous_editions(finder), *_list_vague_names(statements, finder)]


def _list_undone_facts(finder: _DoubtFinder) -> list[FactInDoubt]:
    """Return the first open doubt about each safeguard and each yes-or-no setting."""
    doubts: dict[str, FactInDoubt] = {}
    affirmed: set[str] = set()
    mentions = [*finder.statements, *finder.list_bare_nouns()]
    for statement in sorted(mentions, key=lambda statement: statement.first):
        absence = find_absence(statement.fields)
        possible_facts = absence or _invert_settings(statement)
        if not possible_facts:
            continue
        field = next(iter(possible_facts))
        is_safeguard = bool(absence)
        is_stated = statement in finder.statements  # A bare noun is not.
        needs_affirming = is_safeguard and is_stated and field not in affirmed

        span = finder.find_hedge(statement)
        if span is None and is_safeguard:
            span = finder.find_afterthought(statement)
        if span is None and needs_affirming:
            span = finder.find_unaffirmed(statement)

        if span is not None:
            doubts.setdefault(field, FactInDoubt(span, possible_facts))
        elif is_stated:
            affirmed.add(field)
            if field in statement.fields:
                # "fencing is missing, fencing: yes": the user's reply settles the doubt.
                doubts.pop(field, None)

    # "good luck instead of fencing": the safeguard is the alternative that was not chosen.
    for statement in finder.reading.rejected:
        absence = find_absence(statement.fields)
        if absence and affirmed.isdisjoint(absence):
            field = next(iter(absence))
            doubts.setdefault(field, FactInDoubt(statement.span, absence))
    return list(doubts.values())


def _invert_settings(statement: Statement) -> Fields:
    """Return the opposite of each yes or no that a statement gives."""
    opposites = {}
    for field, value in statement.fields.items():
        if field in FIELDS and field != VIRTUAL and isinstance(value, bool):
            opposites[field] = not value
    return opposites


def _list_ambiguous_editions(finder: _DoubtFinder) -> Iterator[FactInDoubt]:
    """Yield each edition that was given to the operating system but may be the application's.

    "SQL Server 2022 FCI on Windows Server 2022, Standard edition": both have such an edition.
    """
    stated = {field for statement in finder.statements for field in statement.fields}
    application_lacks_edition = WORKLOAD_RELEASE in stated and EDITION not in stated
    if not application_lacks_edition:
        return
    for statement in finder.statements:
        edition = statement.fields.get(OS_EDITION)
        if edition is None or edition not in FIELDS[EDITION].values:
            continue
        follows_a_name = statement.first - 1 in finder.reading.text.name_at
        if follows_a_name or OS_RELEASE in statement.fields:
            # "Windows Server 2022 Standard" leaves no doubt.
            continue
        reason = "may be the edition of the application or of the operating system"
        yield FactInDoubt(statement.span, {EDITION: edition}, reason)


def _list_vague_names(statements: Sequence[Statement], finder: _DoubtFinder) -> Iterator[FactInDoubt]:
    """Yield the names that may mean another machine or product, unless a later clause is clear."""
    for statement in statements:
        if not statement.possible_facts:
            continue
        _, clause_end = finder.clause_at(statement.first)
        later = [other for other in finder.reading.statements if other.first >= clause_end]
        if any(other.fields.keys() == statement.possible_facts.keys() for other in later):
            continue
        reason = "may mean the nodes or another machine"
        if statement.component:
            products = list_products_meant(statement.component.resolved.component)
            choices = [product.name for product in products] + ["another"]
            reason = f"names no known product. Say which is meant: {joined(choices, 'or')}"
        yield FactInDoubt(statement.span, statement.possible_facts, reason)


class _DoubtFinder(Clauses):
    """Examines the words around each statement.

    The `find` methods return the span to quote, or `None` if they see no reason for doubt.
    """

    def __init__(self, reading: TextReading, statements: Sequence[Statement]) -> None:
        super().__init__(reading, statements)
        self._statement_at = {index: statement for statement in self.statements for index in range(*statement.span)}

    def list_bare_nouns(self) -> Iterator[Statement]:
        """Yield each safeguard that is named and gave no fact: "the witness is missing"."""
        for index, word in enumerate(self.words):
            if word in _BARE_NOUNS and index not in self._statement_at:
                yield Statement(index, index + 1, {_BARE_NOUNS[word]: True})

    def find_hedge(self, statement: Statement) -> Span | None:
        """Find a hedge in the statement's own clause: "fence_ipmilan is planned"."""
        unread = self._list_unread(statement)
        if any(self._is_hedge(index) for index in unread):
            return _widen_span(statement, unread)
        return None

    def find_afterthought(self, statement: Statement) -> Span | None:
        """Find a next clause that takes the statement back: "we have fencing, but it is broken"."""
        _, clause_end = self.clause_at(statement.last - 1)
        following = self._find_clause_from(clause_end)
        if following is None or self.in_clause(following):
            # A clause with a statement of its own is about that one.
            return None
        is_new_sentence = self.words[clause_end] == STOP
        follows_with = self.follows(statement.first, ("with",))
        if is_new_sentence and (follows_with or self.is_in_question(following)):
            # "RHEL 9 cluster with SBD. It is broken.": that is about the whole system.
            return None

        undoing_words = word_list("hedging") | NEGATIONS
        if self.has(range(statement.first, clause_end), word_list("affirming")):
            # "fencing enabled. It will be audited next month": a plan does not undo what is there.
            undoing_words -= _FUTURE_WORDS
        unknown = [index for index in range(*following) if index not in self.reading.recognised]
        remark = [index for index in unknown if not self._begins_idiom(index)]
        if not self.has(remark, undoing_words):
            return None

        first, last = following
        topics = self._list_topics(remark, undoing_words)
        follows_but = self.has(range(clause_end, first), ("but",))
        # "fencing enabled, but the runbook is missing": what is missing is not the fencing.
        is_contrast = follows_but and not self.has(topics, word_list("surroundings"))
        if self.has(remark, PRONOUNS) or is_contrast or not topics:
            return statement.first, last
        return None

    def find_unaffirmed(self, statement: Statement) -> Span | None:
        """Find unread words beside a statement that nothing affirms: "we could ignore fencing"."""
        if statement.phrase is not None and statement.phrase.near:
            # A pack's phrase with `near` has already matched the surrounding words.
            return None
        if self._says_how_it_is_done(statement):
            return None
        unread = self._list_unread(statement)
        within_reach = range(statement.first - REACH, statement.last + REACH)
        near = [index for index in unread if index in within_reach]
        # "we have ELS until the summer": what follows `until` is a time.
        near = list(takewhile(lambda index: self.words[index] != "until", near))
        is_affirmed = self.has([*near, *range(*statement.span)], word_list("affirming"))
        if is_affirmed or all(self._is_neutral(index) for index in near):
            return None
        return _widen_span(statement, unread)

    def _list_unread(self, statement: Statement) -> list[int]:
        """Return the unread tokens of the clause that may be about a statement."""
        clause_start, _ = self.trim(self.clause_at(statement.first))
        _, clause_end = self.clause_at(statement.last - 1)
        before = list(self._walk_to_next_statement(reversed(range(clause_start, statement.first))))
        inside = range(statement.first, statement.last)
        after = self._walk_to_next_statement(range(statement.last, clause_end))
        for index in (statement.first, *before):
            if self._is_with_after_a_thing(index):
                # "we plan to build the cluster with fencing": the plan is the cluster's.
                before = [other for other in before if other >= index]
                break
        return [index for index in (*before, *inside, *after) if index not in self.reading.explained]

    def _walk_to_next_statement(self, indexes: Iterable[int]) -> Iterator[int]:
        """Yield tokens until another statement begins. Those that name the system or a safeguard are skipped instead."""
        for index in indexes:
            other = self._statement_at.get(index)
            if other is None:
                yield index
                continue
            names_the_system = only_identifies_system(other) or CLUSTER_SOFTWARE in fields_of(other)
            if not names_the_system and not find_absence(other.fields):
                return

    def _is_with_after_a_thing(self, index: int) -> bool:
        if index == 0 or self.words[index] != "with":
            return False
        return index - 1 in self._statement_at or is_system_part(self.words[index - 1])

    def _is_hedge(self, index: int) -> bool:
        if self.words[index] == "until":
            clause_start, _ = self.clause_at(index)
            if self.has(range(clause_start, index), ("is", "have", "runs", "bought")):
                # "we have ELS until the summer": what is there until some day is there today.
                return False
        return self.has([index], word_list("hedging")) and not self._begins_idiom(index)

    def _begins_idiom(self, index: int) -> bool:
        return _IDIOM.match(self.reading.words, self.tokens[index].start) is not None

    def _find_clause_from(self, index: int) -> Span | None:
        """Return the first clause from a token on that has more than its joining word or sign."""
        for span in self.spans:
            first, last = self.trim(span)
            if index <= first < last:
                return first, last
        return None

    def _list_topics(self, remark: Sequence[int], undoing_words: frozenset[str]) -> list[int]:
        """Return the tokens that may name what a remark is about, such as `runbook`."""
        yes_or_no = undoing_words | word_list("affirming")
        meaningful = [index for index in remark if not self._is_neutral(index)]
        return [index for index in meaningful if not self.has([index], yes_or_no)]

    def _is_neutral(self, index: int) -> bool:
        """Whether a token says nothing for or against a safeguard."""
        word = self.words[index]
        is_number = self.tokens[index].number is not None
        if is_number or is_system_part(word) or index in self.reading.text.name_at:
            return True
        begins_sentence = index == 0 or self.words[index - 1] == STOP
        if not begins_sentence and self.reading.written(index, index + 1).istitle():
            # A name, such as a vendor's.
            return True
        fillers = (word_list("small"), search_word_list("verdict"), _LINKING_WORDS, CLAUSE_ENDS, JOINING)
        return any(word in words for words in fillers)

    def _says_how_it_is_done(self, statement: Statement) -> bool:
        """Whether the clause goes on to say how: "Fencing is done by fence_ipmilan"."""
        later = [other for other in self.in_clause(statement.span) if other.first > statement.last]
        means = [other for other in later if self.follows(other.first, ("by", "over"))]
        return any(find_absence(other.fields) for other in means)


def _widen_span(statement: Statement, indexes: Sequence[int]) -> Span:
    """Return the span that covers a statement and some more tokens."""
    return min(statement.first, *indexes), max(statement.last - 1, *indexes) + 1
