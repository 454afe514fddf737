"""Finds the facts of a question that the unread words beside them may undo.

In "RHEL 9 cluster, fencing is missing", the word `fencing` gives the fact that there is fencing,
and no phrase reads `is missing`. The result is a doubt: these words might mean no fencing.
The fact stays. The answer tries its absence, and withholds a yes only if that would fail a rule.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from supportable.ask.context.clauses import CLAUSE_ENDS, JOINING, NEGATIONS, PRONOUNS, Clauses, fields_of, is_subject
from supportable.ask.statements.extracting import Statements
from supportable.ask.statements.neighbours import list_products_meant
from supportable.evidence.phrases.choosing import Span, Statement
from supportable.evidence.phrases.denials import find_absence
from supportable.evidence.phrases.matching import Fields
from supportable.facts.fact import NOT_UNDERSTOOD
from supportable.facts.field_names import EDITION, RELEASE, SERVICE, SYSTEM, SYSTEM_EDITION, VIRTUAL
from supportable.facts.fields import FIELDS
from supportable.language.tokens import STOP
from supportable.language.words import is_part, word_list
from supportable.pages.words import joined
from supportable.search.query import word_list as search_words

REACH = 3
"""Unread words within this many tokens of a safeguard must affirm it. Further away, only a hedge
counts. A safeguard is a protection or a purchase, such as fencing or extended support. A hedge is
a word that says planned, lost or out of order."""

_BARE_NOUNS = {"witness": "cluster.witness.kind", "validation": "cluster.validation", "listing": "hardware.catalog_listing"}
"""Safeguards whose name gives no fact without a kind or a result."""
_IDIOM = re.compile(r"(?i)once (?:a|per|every)\b|out of the box|next to\b")
"""These only begin like a hedge: "fencing is tested once a quarter"."""
_OF_THE_FUTURE = frozenset({"next", "will_be", "soon", "later", "tomorrow", "scheduled", "planned"})
_LINKING = frozenset(
    {"by", "from", "over", "between", "plus", "if", "there", "each", "every", "per", "now", "got", "yes", "shared", "ist", "als"}
)


class HalfRead(NamedTuple):
    """A doubt: the tokens to quote, and the facts that they `might` mean."""

    span: Span
    might: Fields
    reason: str = NOT_UNDERSTOOD


def find_half_read(read: Statements, found: Sequence[Statement]) -> list[HalfRead]:
    """Return the doubts about `found`, the statements of one system in the question `read`.

    A statement is a run of tokens with the facts that it gives.
    """
    text = _Wording(read, found)
    return [*_list_undone_facts(text), *_list_loose_editions(text), *_list_vague_names(found, text)]


def _list_undone_facts(text: _Wording) -> list[HalfRead]:
    """Return the first open doubt about each safeguard and each yes-or-no setting."""
    doubts: dict[str, HalfRead] = {}
    affirmed: set[str] = set()
    mentions = [*text.stating, *text.list_bare_nouns()]
    for statement in sorted(mentions, key=lambda statement: statement.first):
        absence = find_absence(statement.fields)
        might = absence or _invert_settings(statement)
        if not might:
            continue
        field = next(iter(might))
        is_safeguard = bool(absence)
        is_stated = statement in text.stating  # A bare noun is not.
        needs_affirming = is_safeguard and is_stated and field not in affirmed

        span = text.find_hedge(statement)
        if span is None and is_safeguard:
            span = text.find_afterthought(statement)
        if span is None and needs_affirming:
            span = text.find_unaffirmed(statement)

        if span is not None:
            doubts.setdefault(field, HalfRead(span, might))
        elif is_stated:
            affirmed.add(field)
            if field in statement.fields:
                # "fencing is missing, fencing: yes": the user's reply settles the doubt.
                doubts.pop(field, None)

    # "good luck instead of fencing": the safeguard is the alternative that was not chosen.
    for statement in text.read.rejected:
        absence = find_absence(statement.fields)
        if absence and affirmed.isdisjoint(absence):
            field = next(iter(absence))
            doubts.setdefault(field, HalfRead(statement.span, absence))
    return list(doubts.values())


def _invert_settings(statement: Statement) -> Fields:
    """Return the opposite of each yes or no that a statement gives."""
    opposites = {}
    for field, value in statement.fields.items():
        if field in FIELDS and field != VIRTUAL and isinstance(value, bool):
            opposites[field] = not value
    return opposites


def _list_loose_editions(text: _Wording) -> Iterator[HalfRead]:
    """Yield each edition that was given to the operating system but may be the application's.

    "SQL Server 2022 FCI on Windows Server 2022, Standard edition": both have such an edition.
    """
    stated = {field for statement in text.stating for field in statement.fields}
    application_lacks_edition = RELEASE in stated and EDITION not in stated
    if not application_lacks_edition:
        return
    for statement in text.stating:
        edition = statement.fields.get(SYSTEM_EDITION)
        if edition is None or edition not in FIELDS[EDITION].values:
            continue
        follows_a_name = statement.first - 1 in text.read.text.name_at
        if follows_a_name or SYSTEM in statement.fields:
            # "Windows Server 2022 Standard" leaves no doubt.
            continue
        reason = "may be the edition of the application or of the operating system"
        yield HalfRead(statement.span, {EDITION: edition}, reason)


def _list_vague_names(found: Sequence[Statement], text: _Wording) -> Iterator[HalfRead]:
    """Yield the names that may mean another machine or product, unless a later clause is clear."""
    for statement in found:
        if not statement.might:
            continue
        _, clause_end = text.clause_at(statement.first)
        later = [other for other in text.read.found if other.first >= clause_end]
        if any(other.fields.keys() == statement.might.keys() for other in later):
            continue
        reason = "may mean the nodes or another machine"
        if statement.component:
            products = list_products_meant(statement.component.found.component)
            choices = [product.name for product in products] + ["another"]
            reason = f"names no known product. Say which is meant: {joined(choices, 'or')}"
        yield HalfRead(statement.span, statement.might, reason)


class _Wording(Clauses):
    """The words around each statement. A `place` is the index of a token.

    The `find` methods return the span to quote, or `None` if they see no reason for doubt.
    """

    def __init__(self, read: Statements, found: Sequence[Statement]) -> None:
        super().__init__(read, found)
        self._statement_at = {place: statement for statement in self.stating for place in range(*statement.span)}

    def list_bare_nouns(self) -> Iterator[Statement]:
        """Yield each safeguard that is named and gave no fact: "the witness is missing"."""
        for place, word in enumerate(self.words):
            if word in _BARE_NOUNS and place not in self._statement_at:
                yield Statement(place, place + 1, {_BARE_NOUNS[word]: True})

    def find_hedge(self, statement: Statement) -> Span | None:
        """Find a hedge in the statement's own clause: "fence_ipmilan is planned"."""
        unread = self._list_unread(statement)
        if any(self._is_hedge(place) for place in unread):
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

        undoing = word_list("hedging") | NEGATIONS
        if self.has(range(statement.first, clause_end), word_list("affirming")):
            # "fencing enabled. It will be audited next month": a plan does not undo what is there.
            undoing -= _OF_THE_FUTURE
        unknown = [place for place in range(*following) if place not in self.read.accounted]
        remark = [place for place in unknown if not self._begins_idiom(place)]
        if not self.has(remark, undoing):
            return None

        first, last = following
        topics = self._list_topics(remark, undoing)
        follows_but = self.has(range(clause_end, first), ("but",))
        # "fencing enabled, but the runbook is missing": what is missing is not the fencing.
        is_contrast = follows_but and not self.has(topics, word_list("surroundings"))
        if self.has(remark, PRONOUNS) or is_contrast or not topics:
            return statement.first, last
        return None

    def find_unaffirmed(self, statement: Statement) -> Span | None:
        """Find unread words beside a statement that nothing affirms: "we could ignore fencing"."""
        if statement.phrase is not None and statement.phrase.near:
            # A phrase with `near` has read what is said of the thing.
            return None
        if self._names_its_means(statement):
            return None
        unread = self._list_unread(statement)
        within_reach = range(statement.first - REACH, statement.last + REACH)
        near = [place for place in unread if place in within_reach]
        # "we have ELS until the summer": what follows `until` is a time.
        near = list(takewhile(lambda place: self.words[place] != "until", near))
        is_affirmed = self.has([*near, *range(*statement.span)], word_list("affirming"))
        if is_affirmed or all(self._is_neutral(place) for place in near):
            return None
        return _widen_span(statement, unread)

    def _list_unread(self, statement: Statement) -> list[int]:
        """Return the unread tokens of the clause that may be about a statement."""
        clause_start, _ = self.trim(self.clause_at(statement.first))
        _, clause_end = self.clause_at(statement.last - 1)
        before = list(self._walk(reversed(range(clause_start, statement.first))))
        inside = range(statement.first, statement.last)
        after = self._walk(range(statement.last, clause_end))
        for place in (statement.first, *before):
            if self._is_with_after_a_thing(place):
                # "we plan to build the cluster with fencing": the plan is the cluster's.
                before = [other for other in before if other >= place]
                break
        return [place for place in (*before, *inside, *after) if place not in self.read.explained]

    def _walk(self, places: Iterable[int]) -> Iterator[int]:
        """Yield tokens up to the next statement, but pass the system's name and safeguards."""
        for place in places:
            other = self._statement_at.get(place)
            if other is None:
                yield place
                continue
            names_the_system = is_subject(other) or SERVICE in fields_of(other)
            if not names_the_system and not find_absence(other.fields):
                return

    def _is_with_after_a_thing(self, place: int) -> bool:
        """Whether a token is a `with` that follows a statement or a part of the system."""
        if place == 0 or self.words[place] != "with":
            return False
        return place - 1 in self._statement_at or is_part(self.words[place - 1])

    def _is_hedge(self, place: int) -> bool:
        if self.words[place] == "until":
            clause_start, _ = self.clause_at(place)
            if self.has(range(clause_start, place), ("is", "have", "runs", "bought")):
                # "we have ELS until the summer": what is there until some day is there today.
                return False
        return self.has([place], word_list("hedging")) and not self._begins_idiom(place)

    def _begins_idiom(self, place: int) -> bool:
        return _IDIOM.match(self.read.words, self.tokens[place].start) is not None

    def _find_clause_from(self, place: int) -> Span | None:
        """Return the first clause from a token on that has more than its joining word or sign."""
        for span in self.spans:
            first, last = self.trim(span)
            if place <= first < last:
                return first, last
        return None

    def _list_topics(self, remark: Sequence[int], undoing: frozenset[str]) -> list[int]:
        """Return the tokens that may name what a remark is about, such as `runbook`."""
        yes_or_no = undoing | word_list("affirming")
        meaningful = [place for place in remark if not self._is_neutral(place)]
        return [place for place in meaningful if not self.has([place], yes_or_no)]

    def _is_neutral(self, place: int) -> bool:
        """Whether a token says nothing for or against a safeguard."""
        word = self.words[place]
        is_number = self.tokens[place].number is not None
        if is_number or is_part(word) or place in self.read.text.name_at:
            return True
        begins_sentence = place == 0 or self.words[place - 1] == STOP
        if not begins_sentence and self.read.written(place, place + 1).istitle():
            # A name, such as a vendor's.
            return True
        fillers = (word_list("small"), search_words("verdict"), _LINKING, CLAUSE_ENDS, JOINING)
        return any(word in words for words in fillers)

    def _names_its_means(self, statement: Statement) -> bool:
        """Whether the clause goes on to say how: "Fencing is done by fence_ipmilan"."""
        later = [other for other in self.in_clause(statement.span) if other.first > statement.last]
        means = [other for other in later if self.follows(other.first, ("by", "over"))]
        return any(find_absence(other.fields) for other in means)


def _widen_span(statement: Statement, places: Sequence[int]) -> Span:
    """Return the span that covers a statement and some more tokens."""
    return min(statement.first, *places), max(statement.last - 1, *places) + 1
