"""Counts the strict support *level*, such as "full" or "undecided", that each *issuer* (a vendor) gives the systems of a fleet.

`engines/issuers.py` judges batches of rows by one issuer's rules (*clauses*). This module runs it for all issuers, and sums up its counts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any

from supportable.fleet.answered import rank_counts
from supportable.fleet.engines.answers import LISTED_MAX
from supportable.fleet.output.judged_rows import JudgedRows
from supportable.fleet.output.outputs import Output
from supportable.fleet.results import IssuerSummary
from supportable.fleet.rows.normal_form import LABEL_SUFFIX
from supportable.formatting.levels import LEVELS, LevelCounts
from supportable.policy.engine.clauses import Pack
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import compiled_with_topics
from supportable.policy.tables.required_questions import involved_issuers

if TYPE_CHECKING:
    from supportable.fleet.engines.issuers import EngineMaker, IssuerCounts, IssuerJudge

_GROUPING_FIELDS = ("workload.product", "workload.release")


class LevelCounter:
    """Judges the batches of a fleet for all issuers, and writes the table of levels to `writer` if there is one.

    Compiling all vendors' rules costs more than answering a small fleet. So unless the levels `are_requested`, the batches of a small fleet
    wait until `summarise` is called. With `searching`, undecided rows are kept, to find the missing facts that would decide them.
    """

    def __init__(
        self,
        compiled: Sequence[Compiled],
        topics: Sequence[str],
        grouping_columns: Sequence[str],
        engine: EngineMaker,
        *,
        are_requested: bool,
        searching: bool,
        writer: Output | None,
        buffer: JudgedRows | None,
    ) -> None:
        self._compiled, self._topics, self._grouping_columns, self._engine = compiled, topics, grouping_columns, engine
        self.are_requested, self._searching = are_requested, searching
        self._writer, self._buffer = writer, buffer
        self._waiting_batches: list[Any] = []
        self._rows_taken = 0

    @cached_property
    def packs(self) -> list[Compiled]:
        """The packs with their rules on the fleet's topics."""
        return compiled_with_topics(self._compiled, self._topics)

    @cached_property
    def _judges(self) -> list[IssuerJudge]:
        from supportable.fleet.engines.issuers import IssuerJudge

        by_name = by_issuer_with_levels(self.packs).items()
        return [IssuerJudge(issuer, packs, self._grouping_columns, self._engine, searching=self._searching) for issuer, packs in by_name]

    def take(self, batch: Any) -> None:
        self._waiting_batches.append(batch)
        self._rows_taken += batch.num_rows
        if self.are_requested or self._rows_taken > LISTED_MAX:
            self._judge_waiting_batches()

    def _judge_waiting_batches(self) -> None:
        for batch in self._waiting_batches:
            for issuer_index, judge in enumerate(self._judges):
                rows = judge.judge_batch(batch, rows_wanted=self._writer is not None)
                if self._buffer is not None:
                    self._buffer.write(issuer_index, rows)
                elif self._writer is not None:
                    self._writer.write(judge.with_deciding_facts(rows, {}))
        self._waiting_batches = []

    def write_buffered_rows(self, searches: int, on_progress: Callable[[str], None]) -> None:
        """Search for the facts that decide the most common undecided rows, and then write the buffered rows with them."""
        if self._buffer is None or self._writer is None:
            return
        on_progress("looking for the facts that decide the most common undecided results")
        deciding_facts = [judge.undecided.search(searches) for judge in self._judges]
        on_progress("writing the rows")
        for issuer_index, rows in self._buffer.read():
            self._writer.write(self._judges[issuer_index].with_deciding_facts(rows, deciding_facts[issuer_index]))

    def summarise(self, *, alone: bool) -> tuple[IssuerSummary, ...]:
        """Return each issuer's summary of all batches; with `alone`, also the single facts that would decide its results."""
        self._judge_waiting_batches()
        return tuple(summarise_issuer(judge.issuer, judge.final_counts() if alone else judge.partial_counts()) for judge in self._judges)


def list_grouping_columns(columns: Iterable[str]) -> tuple[str, ...]:
    """Return the columns by which the summary breaks its counts down: the application, its release and the labels."""
    return (*_GROUPING_FIELDS, *(name for name in columns if name.endswith(LABEL_SUFFIX)))


def choose_engine(name: str) -> EngineMaker:
    """Return the engine that `--engine` names."""
    if name == "duckdb":
        from supportable.fleet.engines.cross_check import make_cross_check

        return make_cross_check
    from supportable.fleet.engines.issuers import make_table_engine

    return make_table_engine


def summarise_issuer(issuer: str, counts: IssuerCounts) -> IssuerSummary:
    """Convert an engine's counts for one issuer into a summary."""
    groups = {name.removesuffix(LABEL_SUFFIX): _rank_groups(values) for name, values in counts.groups.items()}
    return IssuerSummary(
        issuer=issuer,
        levels=_count_by_level(counts.states),
        failed=rank_counts(counts.failed),
        unknown=rank_counts(counts.unknown),
        deciding=rank_counts(counts.deciding_alone),
        searched=counts.searched,
        groups=groups,
    )


def _count_by_level(states: Mapping[int, int]) -> dict[str, int]:
    from supportable.fleet.engines.changes import state_word

    levels = dict.fromkeys(LEVELS, 0)
    for state, count in states.items():
        levels[state_word(state)] += count
    return levels


def _rank_groups(values: Mapping[str | None, Mapping[int, int]]) -> tuple[LevelCounts, ...]:
    groups = (LevelCounts(value, _count_by_level(states)) for value, states in values.items())
    return tuple(sorted(groups, key=lambda group: (-group.deployments, group.value is None, group.value or "")))


def clause_texts(issuers: Sequence[IssuerSummary], compiled: Iterable[Compiled]) -> dict[str, str]:
    """Return the text of each clause that fails or is unknown."""
    clause_ids = {clause for issuer in issuers for clause, _ in (*issuer.failed, *issuer.unknown)}
    texts: dict[str, str] = {}
    for compiled_pack in compiled:
        texts |= {clause.id: clause.says for clause in compiled_pack.pack.clauses if clause.id in clause_ids}
    return texts


def by_issuer(compiled: Iterable[Compiled]) -> dict[str, list[Compiled]]:
    """Group packs by issuer."""
    packs_by_issuer: dict[str, list[Compiled]] = {}
    for compiled_pack in compiled:
        packs_by_issuer.setdefault(compiled_pack.pack.issuer, []).append(compiled_pack)
    return packs_by_issuer


def by_issuer_with_levels(compiled: Sequence[Compiled]) -> dict[str, list[Compiled]]:
    """Group packs by issuer, keeping only the issuers that assign support levels."""
    level_issuers = issuers_of_fleets([compiled_pack.pack for compiled_pack in compiled])
    return by_issuer(compiled_pack for compiled_pack in compiled if compiled_pack.pack.issuer in level_issuers)


def issuers_of_fleets(packs: Sequence[Pack]) -> set[str]:
    """Return the issuers that assign support levels, omitting built-in ones that only answer questions and have no requirements."""
    involvement_by_issuer = involved_issuers()
    issuers = set()
    for pack in packs:
        only_answers_questions = involvement_by_issuer.get(pack.issuer) == ()
        if not only_answers_questions or any(clause.kind == "requirement" for clause in pack.clauses):
            issuers.add(pack.issuer)
    return issuers or {pack.issuer for pack in packs}
