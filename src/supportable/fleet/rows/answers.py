"""Gives each normalised row of a fleet the answer that `check` would give, in this process, a worker process or a Spark executor.

A row is a dictionary such as `{"key": "db1", "cluster.name": "moss"}` (`normal_form.py`). A *pack* is a set of one vendor's rules. Most
packs cannot apply to a given row, and a few quick tests (*prechecks*) show which. These are replaced by placeholders, to save time.
"""

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any, NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.evaluation.context import context_among_many
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.make import decide_in_context
from supportable.answer.steps.decide import with_terms
from supportable.answer.steps.put_into_words import put_into_words
from supportable.facts import vocabulary
from supportable.facts.catalogue import Vocabulary
from supportable.facts.deployment import Deployment, derive
from supportable.fleet.rows.normal_form import deployment_with_doubts, describe_conflicts
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import Compiled, compile_pack
from supportable.policy.engine.prechecks import build_prechecks, facts_for_selection
from supportable.policy.engine.topics import add_topic_packs
from supportable.policy.question import PolicyQuery
from supportable.verdict.waivers import check_waivers

Rows = Sequence[Mapping[str, Any]]
TERM_SETS = "|term sets"
"""An optional key of a row: the terms of several systems that have its facts. All have the same outlines, and so share one decision."""
WAIVERS = "|waivers"
"""Another such key: the waivers that these systems have."""


class RowAnswerer:
    """Answers rows by some packs on one date. An answer does not depend on which rows were answered before."""

    def __init__(
        self, packs: Sequence[Compiled], as_of: str, known: str = "", *, names_releases: bool = False, needs_rows: bool = True
    ) -> None:
        """With `names_releases`, the fixes of urgent systems name the releases to move to, as `check` does.

        Without `needs_rows`, the stack and the blind spots of most unsupported systems are incomplete, which saves time.
        A waiver that was granted after the day `known` does not count.
        """
        self._packs, self._as_of, self._known = packs, as_of, known or as_of
        self.names_releases, self._needs_rows = names_releases, needs_rows
        self._prechecks = build_prechecks([pack.pack for pack in packs])
        self._placeholders = [self._prechecks.make_placeholder(at, partial(packs.__getitem__, at)) for at in range(len(packs))]
        self._shared_cache = SharedCache()
        self._packs_by_outcomes: dict[bytes, list[Compiled]] = {}

    def answers(self, rows: Rows) -> list[Answer]:
        """Return an answer for each row, or for each of its `TERM_SETS`."""
        return [answer.with_overdue(describe_conflicts(row)) for row in rows for answer in self._answer(row)]

    def portable(self) -> PortableAnswerer:
        """Return what another process needs to give the same answers."""
        packs = tuple(compiled.pack for compiled in self._packs)
        return PortableAnswerer(vocabulary.added_vocabularies(), packs, self._as_of, self.names_releases, self._needs_rows, self._known)

    def _answer(self, row: Mapping[str, Any]) -> Iterator[Answer]:
        deployment = deployment_with_doubts(row)
        term_sets = row.get(TERM_SETS) or [deployment.terms]
        if self._shared_cache.is_full:
            self._shared_cache, self._packs_by_outcomes = SharedCache(), {}
        deployment = derive(deployment._replace(terms=term_sets[0]))
        packs = self._packs_for(deployment)
        waivable = [compiled.pack for compiled in add_topic_packs(self._packs, deployment)] if row.get(WAIVERS) else []
        waivers = check_waivers(row.get(WAIVERS, ()), waivable, deployment.name, PolicyQuery(as_of=self._as_of, known=self._known))
        context_for = partial(context_among_many, packs=packs, memory=self._shared_cache, waivers=waivers)
        # Rows without programs all differ in their facts.
        sharing_key = tuple(packs) if deployment.programs and not deployment.terms and not waivers else None
        decision = decide_in_context(
            deployment,
            context_for,
            as_of=self._as_of,
            names_releases=self.names_releases,
            needs_rows=self._needs_rows,
            sharing=sharing_key,
            waivers=waivers,
        )
        for terms in term_sets:
            answer = put_into_words(with_terms(decision, terms))
            yield answer._replace(typed_words=answer.typed_words._replace(understood=()))  # No report of a fleet shows that.

    def _packs_for(self, deployment: Deployment) -> list[Compiled]:
        """Return the packs, with a placeholder for each in which no clause can apply, as in `check`."""
        values, listings = facts_for_selection(deployment)
        outcomes = bytes(self._prechecks.conditions.run(values, listings).outcomes)
        if outcomes not in self._packs_by_outcomes:
            choices = zip(self._packs, self._placeholders, self._prechecks.find_skippable(values, listings), strict=True)
            self._packs_by_outcomes[outcomes] = [placeholder if cannot_apply else pack for pack, placeholder, cannot_apply in choices]
        return self._packs_by_outcomes[outcomes]


class PortableAnswerer(NamedTuple):
    """A `RowAnswerer` that can be pickled. The other process reads no pack from disk, so it cannot see another revision."""

    vocabularies: tuple[Vocabulary, ...]
    packs: tuple[Pack, ...]
    as_of: str
    names_releases: bool = False
    needs_rows: bool = True
    known: str = ""

    def opened(self) -> RowAnswerer:
        """Add the fields of the user's packs to this process, and compile the packs."""
        vocabulary.add_vocabularies(self.vocabularies)
        packs = [compile_pack(pack) for pack in self.packs]
        return RowAnswerer(packs, self.as_of, self.known, names_releases=self.names_releases, needs_rows=self.needs_rows)


Distribute = Callable[[RowAnswerer, Iterable[Rows], int], Generator[list[Answer]]]
"""Takes an answerer, chunks of rows and the number of all rows; yields the answers of each chunk in order, wherever they are computed."""
