"""Infers what a question or a file leaves unsaid: the cluster software that "cluster" means, and the systems to try if none is named.

"RHEL 9 cluster" implies Pacemaker. "SQL Server cluster" names no operating system, so the releases of Windows become *candidates*.

The rules are the `implied` entries of the vendors' vocabularies. An entry `sets` facts, or `tries` values for a field. Whatever it adds may
enable another entry, so the search then begins again. Each entry is used at most once.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.evidence.phrases.context import PhraseContext, facts_of
from supportable.evidence.phrases.matching import Fields, TokenText
from supportable.language.phrases import Phrase

Candidates = Mapping[str, tuple[tuple[str, ...], ...]]
"""The possible values of each unstated field: single values, or release families from the oldest release on."""


class Implications(NamedTuple):
    """The applicable `implied` entries with the facts each adds, the values to try, and the resulting context."""

    entries: tuple[tuple[Phrase, Fields], ...]
    candidates: Candidates
    context: PhraseContext


def implied_by(
    text: TokenText,
    named_facts: Sequence[Fields],
    families: Candidates,
    *,
    entries: Iterable[Phrase],
    clustered: bool,
    nodes: int | None = None,
    unreleased: Collection[str] = (),
) -> Implications:
    """Return the facts implied by the named facts and release families. An implied fact never replaces a named one.

    `families` are the candidates that the text gives itself: `RHEL` without a release is each release of RHEL. For the conditions of the
    entries, a family counts as its newest release that is not `unreleased`. `nodes` is the value of `$nodes` in an entry's formulas.
    """
    candidates, unused_entries = dict(families), list(entries)
    implications: list[tuple[Phrase, Fields]] = []
    while True:
        implied_facts = [facts for _, facts in implications]
        context = PhraseContext(text, [*named_facts, *implied_facts, *_list_newest(candidates, unreleased)], clustered=clustered)
        for entry in filter(context.allows, tuple(unused_entries)):
            unused_entries.remove(entry)
            all_facts = facts_of(entry.sets or (), nodes=nodes)
            new_facts = {field: value for field, value in all_facts.items() if not context.knows(field)}
            open_fields = {field for field, _ in entry.tries if not context.knows(field)} - candidates.keys()
            for field in sorted(open_fields):
                candidates[field] = tuple(values for tried_field, values in entry.tries if tried_field == field)
            if new_facts or open_fields:
                implications.append((entry, new_facts))
                break  # Begin again, with the new context.
            # The entry adds nothing, so the context stays. It is still returned if it is there for something else: its `alone` clauses
            # answer a question that names no operating system, and its `near` and `also` words count as read.
            sets_or_tries = entry.sets or entry.tries
            if entry.alone is not None or not sets_or_tries:
                implications.append((entry, new_facts))
        else:
            # No entry has added anything.
            return Implications(tuple(implications), candidates, context)


def _list_newest(candidates: Candidates, unreleased: Collection[str]) -> Iterator[Fields]:
    """Yield the release that stands for each family: the newest that is out, or else the first."""
    for field, families in candidates.items():
        for family in families:
            if len(family) > 1:
                released = (release for release in reversed(family) if release not in unreleased)
                yield {field: next(released, family[0])}
