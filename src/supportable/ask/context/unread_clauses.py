"""Chooses the words that a reply quotes as not read, and cuts them from the text as it was typed.

"Is RHEL 9 on floppies supported? My boss is worried." gives two quotations: "floppies", and the whole clause "My boss is worried".

The text was rewritten before it was read (typos corrected, host names removed). So `_list_uses` marks what became of each character
of the rewritten text, `_trace_words` carries that back to the typed words, and `_quote_clause` chooses from each typed clause.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from difflib import SequenceMatcher
from enum import IntEnum, auto
from itertools import pairwise
from typing import NamedTuple

from supportable.ask.context.clauses import JOINING, fields_of
from supportable.ask.context.conflicts import SystemStatements
from supportable.ask.context.relevance import may_tell_of_fault
from supportable.ask.context.unrecognised import UnreadWords
from supportable.ask.statements.extracting import TextReading
from supportable.ask.text.posts import is_asking, is_host_name
from supportable.ask.text.text_form import asks_if_supported, opens_a_question
from supportable.evidence.phrases.choosing import Span, places_in
from supportable.facts.programs import Program
from supportable.language.words import find_expressions, is_everyday, is_system_part
from supportable.redaction.text import SECRET

_WORD = re.compile(rf"{re.escape(SECRET)}|\w+(?:['\u2019.]\w+)*%?")
_SUBJECT = r"(?:we|i|it|they|the|our|my|there|one|nobody|someone)\b"
_CONJUNCTION = r"and|or(?! (?:not?|nay)(?:[,;:.?!]|$))|nor|but|so|because|although|though|while|whereas|und|aber|weil"
_CLAUSE_END = re.compile(rf"(?i)(?<=[,;:.?!)]) | [-\u2013\u2014] | (?=\(|(?:{_CONJUNCTION}) |(?:if|when|since) {_SUBJECT})")
_OPENING = re.compile(rf"(?i)\(?(?:({_CONJUNCTION}|if|(?:when|since)(?= {_SUBJECT})) )?")
_OPENS_WITH_SUBJECT = re.compile(rf"(?i){_SUBJECT}")
_COURTESY = re.compile(r"(?i)(?:thanks?|sorry|apologies|hope|please|you|\w+(?: with)? me)\b(?!.*\b(?:we|us|our|i|it|they|the)\b)")
"""A clause that addresses the reader, and refers to nothing else."""


class Quotation(NamedTuple):
    """A side clause, or some words of the clause that names the system, with their offsets in the typed text."""

    words: str
    start: int
    end: int
    withholds: bool
    """Whether it has unrecognised words that prevent a "supported"."""
    is_asked: bool
    """Whether its clause is part of the question proper."""
    is_stray: bool = False
    """Whether it is a machine's name, a courtesy, or one filler word of the question. The reply notes it, but still says yes."""

    @property
    def is_filler(self) -> bool:
        """Whether it only stands for an article or a pronoun, as in "Can one use one witness?"."""
        return self.words.casefold() == "one"


class _WordUse(IntEnum):
    """What became of a word, from harmless to serious. If its characters differ, the most serious counts."""

    DROPPED = auto()
    """An address, a signature, or the date that is asked about."""
    EXCUSED = auto()
    """It gave no fact, but a pack's phrase, perhaps in another clause, marks it as recognised."""
    READ = auto()
    RELEASE = auto()
    """It was read as part of a release's name."""
    HOST = auto()
    SMALL_TALK = auto()
    PLAIN = auto()
    """An ordinary word that gave no fact."""
    UNKNOWN = auto()
    WITHHOLDS = auto()
    """An unknown word that prevents a "supported"."""


class _Word(NamedTuple):
    text: str
    start: int
    end: int
    use: _WordUse


class _Clause(NamedTuple):
    start: int
    end: int
    is_asked: bool


def find_quotations(
    typed: str,
    reading: TextReading,
    system: SystemStatements,
    unrecognised: UnreadWords,
    asides: Sequence[str],
    programs: Sequence[Program],
) -> list[Quotation]:
    """Return what to quote, in the order of the text. `asides` (misleading clauses) and `programs` were taken out before it was read."""
    taken_out = {word: _WordUse.RELEASE for program in programs for word in _WORD.findall(program.name)}
    taken_out |= dict.fromkeys(_WORD.findall(" ".join(asides)), _WordUse.UNKNOWN)
    words = list(_trace_words(typed, reading.words, _list_uses(reading, system, unrecognised), taken_out))
    quotations: list[Quotation] = []
    for clause in _split_clauses(typed):
        inside = [word for word in words if clause.start <= word.start < clause.end]
        for quotation in _quote_clause(typed, clause, inside):
            if quotations and _continues(quotations[-1], quotation, typed):
                first = quotations.pop()
                withholds = first.withholds or quotation.withholds
                quotation = first._replace(words=typed[first.start : quotation.end], end=quotation.end, withholds=withholds)
            quotations.append(quotation)
    return quotations


def _continues(first: Quotation, second: Quotation, typed: str) -> bool:
    """Return whether only a conjunction stands between two quotations."""
    is_joined = _OPENING.fullmatch(typed, first.end + 1, second.start) is not None
    return is_joined and typed[second.start - 1] == " " and first.is_stray == second.is_stray


def _list_uses(reading: TextReading, system: SystemStatements, unrecognised: UnreadWords) -> list[_WordUse]:
    """Return what became of each character of the text that was read."""
    offsets = reading.text.list_offsets

    name_tokens = places_in((name.first, name.last) for name in reading.text.names)
    releases = places_in((name.first, name.last) for name in reading.text.names if name.has_release)
    cues = places_in(span for spans in reading.cues.values() for span in spans)
    all_statements = (*reading.statements, *system.statements, *reading.rejected)
    statements = [statement for statement in all_statements if fields_of(statement) or statement.denied]
    fact_tokens = places_in(statement.span for statement in statements)
    # A later layer overwrites an earlier one.
    layers = {
        _WordUse.SMALL_TALK: offsets(reading.recognised - reading.explained - cues),
        _WordUse.READ: offsets(name_tokens | (fact_tokens & (reading.recognised | system.recognised))),
        _WordUse.RELEASE: offsets(releases),
        _WordUse.PLAIN: unrecognised.without_fact,
        _WordUse.UNKNOWN: [*unrecognised.unknown, *offsets(places_in((*reading.skipped, *system.left_out)))],
        _WordUse.WITHHOLDS: [span for span in unrecognised.unknown if reading.words[slice(*span)] in unrecognised.blocking_words],
    }
    uses = [_WordUse.EXCUSED] * len(reading.words)
    for use, spans in layers.items():
        for start, end in spans:
            uses[start:end] = [use] * (end - start)
    return uses


def _trace_words(typed: str, rewritten: str, uses: Sequence[_WordUse], taken_out: Mapping[str, _WordUse]) -> Iterator[_Word]:
    """Yield the typed words, each with the use of what it was rewritten to."""
    before, after = list(_WORD.finditer(typed)), list(_WORD.finditer(rewritten))
    matcher = SequenceMatcher(None, [word[0] for word in before], [word[0] for word in after])
    for _, first, last, new_first, new_last in matcher.get_opcodes():
        new_uses = [max(uses[word.start() : word.end()]) for word in after[new_first:new_last]]
        for number, word in enumerate(before[first:last]):
            text = word[0]
            if len(new_uses) == last - first:
                # The run was kept, or rewritten word for word.
                text, use = after[new_first + number][0], new_uses[number]
            elif word[0] in taken_out:
                use = taken_out[word[0]]
            else:
                # The run was removed, or rewritten to another number of words.
                use = max(new_uses, default=_WordUse.HOST if is_host_name(word[0]) else _WordUse.DROPPED)
            yield _Word(text, word.start(), word.end(), use)


def _split_clauses(typed: str) -> Iterator[_Clause]:
    """Yield the clauses, without the conjunctions and signs between them."""
    previous, is_asked = "", False
    for start, end in pairwise([0, *(match.end() for match in _CLAUSE_END.finditer(typed)), len(typed)]):
        opening = _OPENING.match(typed, start, end)
        assert opening is not None, "the pattern matches an empty text"
        conjunction = (opening[1] or "").casefold()
        text = typed[opening.end() : end].rstrip()
        bare = text.rstrip(" ,;:.?!-\u2013\u2014" if "(" in text else " ,;:.?!-\u2013\u2014)")
        if is_asking(f"{previous} {conjunction}") and conjunction == "if":
            # "I wonder if ..."
            is_asked = True
        elif _OPENS_WITH_SUBJECT.match(text) and not asks_if_supported(text):
            # A remark stays one although the question mark follows it.
            is_asked = is_asking(bare)
        else:
            continues_question = is_asked and conjunction in JOINING
            reads_as_question = is_asking(text) or opens_a_question(text) or asks_if_supported(text)
            is_asked = continues_question or reads_as_question
        previous = bare
        yield _Clause(opening.end(), opening.end() + len(bare), is_asked)


def _quote_clause(typed: str, clause: _Clause, words: Sequence[_Word]) -> Iterator[Quotation]:
    """Quote a side clause whole. Of the clause that names the system, and of stray words, quote only what was not read."""
    uses = {word.use for word in words}
    gave_a_fact = not uses.isdisjoint((_WordUse.READ, _WordUse.RELEASE))
    unread = _list_unread(words, is_asked=clause.is_asked, gave_a_fact=gave_a_fact)
    if not unread:
        return
    text = typed[clause.start : clause.end]
    if not gave_a_fact and _is_courtesy(text, unread):
        yield Quotation(text, clause.start, clause.end, withholds=False, is_asked=clause.is_asked, is_stray=True)
        return
    is_stray = (clause.is_asked or gave_a_fact) and _is_stray(unread, clause)
    is_main = _WordUse.RELEASE in uses or (clause.is_asked and gave_a_fact)
    spans = _join_neighbours(unread, words) if is_main or is_stray else [(clause.start, clause.end)]
    for start, end in spans:
        withholds = any(word.use is _WordUse.WITHHOLDS and start <= word.start < end for word in unread)
        yield Quotation(typed[start:end], start, end, withholds, clause.is_asked, is_stray)


def _list_unread(words: Sequence[_Word], *, is_asked: bool, gave_a_fact: bool) -> list[_Word]:
    """Return the words of a clause that were not read, apart from the stock words with which questions are asked."""
    lists = ["frame"]
    harmless = {_WordUse.DROPPED, _WordUse.READ, _WordUse.RELEASE}
    if is_asked or gave_a_fact:
        lists += ["asking", "affirming"]
        harmless.add(_WordUse.EXCUSED)
    texts = [word.text for word in words]
    framing = places_in(span for name in lists for span in find_expressions(texts, name))
    unread = []
    for index, word in enumerate(words):
        is_harmless = word.use in harmless or index in framing
        if word.use is _WordUse.WITHHOLDS or not is_harmless:
            unread.append(word)
    return unread


def _is_courtesy(text: str, unread: Sequence[_Word]) -> bool:
    """Return whether a clause is only polite, as "Thanks for reading" is."""
    for word in unread:
        if word.use is _WordUse.WITHHOLDS or is_system_part(word.text) or not is_everyday(word.text):
            return False
    return _COURTESY.match(text) is not None and not may_tell_of_fault(text)


def _is_stray(unread: Sequence[_Word], clause: _Clause) -> bool:
    """Return whether the unread words are only host names or, in the question proper, small talk and at most one plain word."""
    others = [word for word in unread if word.use is not _WordUse.HOST]
    if not others:
        return True
    if not clause.is_asked or may_tell_of_fault(" ".join(word.text for word in others)):
        return False
    serious_uses = [word.use for word in others if word.use is not _WordUse.SMALL_TALK]
    return serious_uses in ([], [_WordUse.PLAIN])


def _join_neighbours(unread: Sequence[_Word], words: Sequence[_Word]) -> list[Span]:
    """Return the runs of unread words that no fact interrupts."""
    spans: list[Span] = []
    starts = {word.start for word in unread}
    is_open = False
    for word in words:
        if word.start in starts:
            spans.append((spans.pop()[0] if is_open else word.start, word.end))
            is_open = True
        elif word.use in (_WordUse.READ, _WordUse.RELEASE):
            is_open = False
    return spans
