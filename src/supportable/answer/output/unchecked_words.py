"""Words what an answer did not check, for its headline and for the entry "Unchecked".

That is what the user typed and was not understood, and what was understood but no rule reads: "Unchecked  BitLocker."
A "clause" here is a part of the user's sentence, and no rule. An "accepted" item is one that the user agreed to leave unchecked.
"""

from collections.abc import Collection, Iterable, Iterator

from supportable.answer.answer import describe_unchecked
from supportable.answer.decision import Decision
from supportable.answer.output.stack_words import is_unchecked_component, product_on_nodes
from supportable.answer.parts import InHeadline, NotChecked
from supportable.answer.status import OPEN, SUPPORTED
from supportable.facts.field_names import ORDINARY_PARTS, OS_PREFIX, SERVES
from supportable.facts.fields import TOPICS
from supportable.formatting.words import counted, joined, printable
from supportable.names.keys import label

IN_HEADLINE_MAX = 2
_HEADLINE_ROOM = 100
"""The characters that the quotations of a headline share."""


def mention_not_checked(decision: Decision) -> Iterator[str]:
    """Yield the headline's remarks: how many items the user accepted and, if it says "supported", the unread clauses."""
    typed_words = decision.typed_words
    if accepted := sum(item.accepted for item in typed_words.not_checked):
        yield f"{counted(accepted, 'item')} accepted unchecked"
    # An open answer has the list as its reason.
    leads_with_doubt = decision.status == OPEN and not decision.needs_action
    if not leads_with_doubt and any(record.is_unread_list for record in decision.doubts):
        yield "a list of software was not read"
    if typed_words.quoted and decision.status == SUPPORTED:
        shown = _fit_headline(typed_words.quoted)
        more = len(typed_words.quoted) - len(shown)
        rest = [f"{more} more"] if more else []
        checked = "checked in full" if typed_words.is_partly_read else "checked"
        yield f"not {checked}: {joined([*_quote(shown), *rest])}"


def list_in_headline(decision: Decision, already_said: InHeadline) -> tuple[str, ...]:
    """Return the unread clauses that a headline quotes."""
    quoted = decision.typed_words.quoted
    return tuple(_fit_headline(quoted) if decision.status == SUPPORTED else find_clauses(already_said.words, quoted))


def name_unchecked(decision: Decision, already_said: Collection[str], skipped: Iterable[str]) -> tuple[str, ...]:
    """Return all that was not read or not checked, each once, without the words that were `already_said` above or have a row."""
    typed_words = decision.typed_words
    clauses = [clause for clause in typed_words.quoted if not _caused_a_problem(clause, decision)]
    typed = [*find_clauses(typed_words.not_understood, clauses), *clauses, *skipped, *decision.caveats.keys.unread]
    products = {row.product for row in decision.stack}
    shown_elsewhere = {*already_said, *products}
    items = _quote(text for text in typed if text not in shown_elsewhere)
    accepted = _quote(item.words for item in typed_words.not_checked if item.accepted)
    if accepted:
        items.append(f"{joined(accepted)} (accepted)")
    items += [product_on_nodes(row) for row in decision.stack if is_unchecked_component(row)]
    items += _name_facts_without_rule(decision)
    if decision.details.from_evidence and decision.status == SUPPORTED:
        items.append("features that the files do not show")
    return tuple(dict.fromkeys(items))


def _caused_a_problem(clause: str, decision: Decision) -> bool:
    """Return whether a clause that was read in part has the words from which a problem follows."""
    for problem in decision.problems:
        if problem.unless:
            continue
        causes = [location.words for location in problem.where if location.words]
        if any(f" {words} " in f" {clause} " for words in causes):
            return True
    return False


def _name_facts_without_rule(decision: Decision) -> Iterator[str]:
    """Yield the stated facts that no rule reads, in the user's words where those say nothing else."""
    fields = decision.details.not_judged
    warnings = [problem for group in decision.forbidden_elsewhere for problem in group]
    warned_fields = {field for problem in warnings for field in problem.fields}
    for field in fields:
        if field in warned_fields:
            continue
        if field.startswith(OS_PREFIX):
            continue  # An edition or a minor release comes with the name of a system, which has its row.
        if field == SERVES and decision.typed_words.warnings:
            continue  # The headline names the application that a database serves.
        phrases = [phrase for phrase in decision.typed_words.understood if field in phrase.fields]
        if field == ORDINARY_PARTS:
            typed_texts = [phrase.words for phrase in phrases]
        else:
            typed_texts = [phrase.words for phrase in phrases if phrase.fields.keys() <= set(fields)]
        # Storage Spaces Direct, which was checked, brings shared volumes with it.
        comes_with_another = field not in TOPICS and any(phrase.fields[field] is True for phrase in phrases)
        if typed_texts:
            yield from _quote(typed_texts)
        elif not comes_with_another:
            value = decision.details.unjudged_values.get(field)
            yield f"{label(field)} ({printable(value)})" if value else label(field)


def list_unchecked(items: Iterable[NotChecked], *, apart_from: Collection[str] = ()) -> list[str]:
    """Quote only the unread clauses, for an output without the answer's entries."""
    unread = [item.words for item in items if not item.accepted]
    return describe_unchecked(_quote(words for words in unread if words not in apart_from))


def find_clauses(unknown: Iterable[str], clauses: Iterable[str]) -> list[str]:
    """Return the clause around each of some unrecognised words, or else the words themselves.

    >>> find_clauses(["moss", "fern"], ["backed up by moss"])
    ['backed up by moss', 'fern']
    """
    short = [clause for clause in clauses if len(clause) <= _HEADLINE_ROOM]
    texts = []
    for text in unknown:
        containing = (clause for clause in short if text in clause)
        texts.append(next(containing, text))
    return list(dict.fromkeys(texts))


def _fit_headline(clauses: tuple[str, ...]) -> list[str]:
    shown = list(clauses[:IN_HEADLINE_MAX])
    if sum(map(len, shown)) <= _HEADLINE_ROOM:
        return shown
    first = shown[0]
    return [first if len(first) <= _HEADLINE_ROOM else f"{first[:_HEADLINE_ROOM].rsplit(' ', 1)[0]} ..."]


def _quote(clauses: Iterable[str]) -> list[str]:
    return [f"`{printable(clause).replace('`', '')}`" for clause in clauses]
