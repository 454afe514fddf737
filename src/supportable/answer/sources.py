"""Finds the documents behind an answer, for the reports that list their sources."""

from collections.abc import Iterable
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.programs.judged import PROGRAM_DATES
from supportable.formatting.words import day_in_words, source_age_in_words
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.documents import Document
from supportable.verdict.words import CONFIDENCE_WORDS


class AnswerSource(NamedTuple):
    """A document, its pack, and the first of its rules that the answer rests on."""

    document: Document
    pack: str
    clause: str

    @property
    def how_read(self) -> str:
        """How old the text is that was read, and how far it was read."""
        age = source_age_in_words(self.document.last_current, self.document.final)
        if self.document.not_before and not self.document.last_current:
            age += f", not before {day_in_words(self.document.not_before)}"
        extent = CONFIDENCE_WORDS[self.document.confidence]
        return f"{age[0].upper()}{age[1:]}{f'; {extent}' if extent else ''}."


def rules_behind(answer: Answer) -> list[str]:
    """Return the ids of the rules that an answer shows or takes a date from, those of its problems first."""
    rules = [problem.clause for problem in answer.findings]
    rules += [passage.clause for passage in (*answer.silent, *answer.advice)]
    rules += [check.clause for check in answer.fine]
    rules += answer.outlook.end_clauses
    rules += [note.clause for note in answer.third_party]
    for conflict in answer.contradictions:
        rules += [conflict.prevailing, conflict.yielding]
    return rules


def documents_of(rules: Iterable[str], packs: Iterable[Pack]) -> tuple[AnswerSource, ...]:
    """Return the document of each rule, once. A rule on a topic cites that of its parent, whose id its own begins with."""
    citations = {clause.id: (pack, clause.citation.document) for pack in packs for clause in pack.clauses}
    cited: dict[str, AnswerSource] = {}
    for rule in rules:
        citation = citations.get(rule) or citations.get(rule.rpartition(".")[0])
        if citation is None and rule.startswith(PROGRAM_DATES):
            # Imported lazily for fast startup: most answers rest on packs alone.
            from supportable.answer.programs.dated import find_cited_pack

            citation = find_cited_pack(rule), rule
        if citation is not None:
            pack, document = citation
            cited.setdefault(document, AnswerSource(pack.document(document), pack.id, rule))
    return tuple(cited.values())
