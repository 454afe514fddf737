"""Give each row of a fleet its answer (status, problems and fixes), with the same code as `check`.

An answer costs as much as hundreds of table lookups, so rows with the same facts are answered once. Such rows form a *configuration*: a
thousand clusters that differ only in their names are one. Configurations are numbered from 0, and that number is the index of their answer.
Configurations that differ only in the days and tickets of their terms share one *decision*, which is most of the work (`term_sets.py`).

A row's *key* names its deployment. Its *label* is the value of the column by which the user groups the fleet, usually the owner.
"""

from collections import Counter
from collections.abc import Callable, Container, Iterator, Sequence
from contextlib import closing
from itertools import batched, zip_longest
from typing import Any

from supportable.answer.age import join_life_cycles
from supportable.answer.answer import Answer
from supportable.answer.gate import group_with_accepted_risks
from supportable.answer.groups import URGENT, Group
from supportable.answer.output.notes import describe_undated
from supportable.answer.sources import documents_of, rules_behind
from supportable.evidence.waiver import Waiver
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import CORES, NODES
from supportable.facts.item_names import placeholder_name
from supportable.fleet.answered import KEYS_MAX, NO_LIMIT, STATUSES, DeploymentAnswer, FleetAnswers, ProgressMessage, rank_counts
from supportable.fleet.answers_counted import DeploymentGroup, Usage, count_answers, merge_causes
from supportable.fleet.engines.answer_processes import answer_on_all_cores
from supportable.fleet.engines.row_codes import row_at
from supportable.fleet.engines.row_digests import RowDigester
from supportable.fleet.engines.term_sets import RowTerms, digest_terms, find_row_terms, list_invalid_waivers
from supportable.fleet.engines.unchecked_entries import UncheckedEntries
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.inventory.report import InventoryReport
from supportable.fleet.rows.answers import TERM_SETS, WAIVERS, Distribute, RowAnswerer, Rows
from supportable.fleet.rows.normal_form import DOUBTS, KEY, LABEL_SUFFIX, deployment_with_doubts, needs_node_names
from supportable.fleet.rows.terms import TERMS
from supportable.fleet.rows.unchecked import UNCHECKED, read_unchecked
from supportable.fleet.statement import FindAccepted, ListedSystem, StatementEntry, count_first_ends, name_skipped_ends
from supportable.fleet.workbooks.system_names import list_node_values, order_nodes
from supportable.formatting.numbers import number
from supportable.formatting.words import capitalised
from supportable.policy.engine.compile import Compiled
from supportable.policy.question import PolicyQuery
from supportable.report.system_rows import ROWS_MAX, SystemRow, can_name_all_urgent, make_row

LISTED_MAX = 5_000
"""The summary lists each deployment for fleets up to this size."""
CHUNK_ROWS = 100
"""The number of configurations that a worker answers at a time."""
_ROWS_AT_ONCE = 4096

ANSWER_COLUMNS = (
    ("key", False), ("whose", False), ("status", False), ("matters", True), ("fixes", True), ("questions", True), ("not_covered", True),
    ("until", False), ("ends", False), ("headline", False), ("assumed", True), ("conditions", True), ("group", False),
)  # fmt: skip
"""The columns of the table of answers, and which of them hold lists."""


def answer_schema() -> Any:
    """Return the columns of the table of answers."""
    return pyarrow.schema([(name, pyarrow.list_(pyarrow.string()) if is_list else pyarrow.string()) for name, is_list in ANSWER_COLUMNS])


class AnswerCollector:
    """Collects the batches of a fleet, and computes one answer for all rows with the same facts.

    Call `take` for each batch first. The answers are computed when a method first needs them, and are then kept.
    """

    def __init__(
        self,
        packs: Sequence[Compiled],
        as_of: str,
        *,
        keys_max: int = LISTED_MAX,
        different_max: int = NO_LIMIT,
        distribute: Distribute = answer_on_all_cores,
        names_releases: bool = False,
        needs_rows: bool = True,
        find_accepted: FindAccepted | None = None,
        known: str = "",
    ) -> None:
        """Keys are stored for up to `keys_max` rows. Nothing is answered above `different_max` distinct configurations.

        `names_releases`, `needs_rows` and `known` are those of `RowAnswerer`.
        """
        self._packs, self._as_of, self._keys_max, self._different_max = packs, as_of, keys_max, different_max
        self._digester: RowDigester | None = None
        self._distribute, self._names_releases, self._needs_rows = distribute, names_releases, needs_rows
        self._find_accepted, self._known = find_accepted, known or as_of
        self._unchecked_entries = UncheckedEntries(packs, as_of)
        self.too_many = False
        self.overdue = ""
        """The reason for `Answer.with_overdue`."""
        self._label_column = ""
        self._row_terms: list[RowTerms] = []
        self._reset()

    def _reset(self) -> None:
        self._index_by_digest: dict[int, int] = {}
        self._indices_by_decision: dict[int, list[int]] = {}
        """The configurations that share a decision, by its digest."""
        self._terms: dict[int, RowTerms] = {}
        """The terms and waivers of each configuration that has any."""
        self._indices_with_terms: list[int] = []
        """The configuration of each of the `_row_terms`."""
        self._groups: list[DeploymentGroup] = []
        """For each configuration, the first few keys, and the number of deployments with each label."""
        self._machines: list[int] = []
        """For each configuration, the number of machines in one deployment."""
        self._keys_in_use: list[list[str]] = []
        """For each configuration, the first few keys that are not retired."""
        self._retired: dict[int, DeploymentGroup] = {}
        self._examples: list[Any] = []
        """Batches that together hold one row for each configuration, in order."""
        self._listed_rows: list[Any] = []
        """Tables with the key, label and configuration of every row. Empty if the fleet has more than `keys_max` rows."""
        self._answers: list[Answer] = []
        self._nodes: list[tuple[list[str | None], list[int | None], list[int]]] = []
        """For each listed row, the names and cores of its nodes, and their positions in the order of their releases."""
        self._unchecked_cells: list[str | None] = []
        """The cell of `UNCHECKED` for each of the `_listed_rows`."""
        self._unchecked_kinds: set[tuple[str | None, int]] = set()
        """Each such cell of the whole fleet, with its configuration."""
        self._rows_taken = 0

    def take(self, batch: Any, *, retired: Container[str] = ()) -> Any:
        """Group the rows of a batch, without derived facts, and return each row's index in `answers()`.

        Return `None` once there are too many distinct configurations. `retired` has the keys of systems marked as retired.
        """
        from supportable.fleet.engines.derived import possible_topics

        self._digester = self._digester or RowDigester([pack.pack for pack in self._packs], possible_topics(batch.schema))
        terms_by_row = find_row_terms(batch, self._digester.columns)
        self._row_terms += terms_by_row.values()
        if self.too_many:
            return None
        outlines, details = digest_terms(terms_by_row, batch.num_rows, self._as_of)
        decisions = self._digester.digest_rows(batch) + outlines
        digests, first_rows, digest_of_row = numpy.unique(decisions + details, return_index=True, return_inverse=True)
        numbers = [self._index_by_digest.setdefault(digest, len(self._index_by_digest)) for digest in digests.tolist()]
        indices = numpy.asarray(numbers, numpy.int64)
        new_rows = first_rows[indices >= len(self._groups)]
        for index, decision in enumerate(decisions[new_rows].tolist(), len(self._groups)):
            self._indices_by_decision.setdefault(decision, []).append(index)
        if len(self._indices_by_decision) > self._different_max:
            self.too_many = True
            self._reset()
            return None
        self._add_configurations(batch, new_rows)
        index_of_row = indices[digest_of_row]
        for place, terms in terms_by_row.items():
            self._indices_with_terms.append(int(index_of_row[place]))
            self._terms[self._indices_with_terms[-1]] = terms

        self._label_column = next((name for name in batch.schema.names if name.endswith(LABEL_SUFFIX)), "")
        label = batch.column(self._label_column) if self._label_column else pyarrow.nulls(batch.num_rows)
        rows = pyarrow.table({KEY: batch.column(KEY).cast("string"), "whose": label.cast("string"), "kind": index_of_row})
        self._count_rows(rows, retired)
        self._rows_taken += batch.num_rows
        self._listed_rows = [*self._listed_rows, rows] if self._rows_taken <= self._keys_max else []
        unchecked = batch.column(UNCHECKED).to_pylist() if UNCHECKED in batch.schema.names else [None] * batch.num_rows
        if self._listed_rows:
            self._unchecked_cells += unchecked
            self._nodes += zip(list_node_values(batch, "name"), list_node_values(batch, CORES), order_nodes(batch), strict=True)
        if any(unchecked):
            self._unchecked_kinds.update(zip(unchecked, index_of_row.tolist(), strict=True))
        return index_of_row

    def _add_configurations(self, batch: Any, example_rows: Any) -> None:
        """Start a configuration for each of these row indices."""
        if len(example_rows):
            examples = _without_names(batch.take(example_rows))
            self._examples.append(examples)
            self._machines += [len(names) or 1 for names in list_node_values(examples, "name")]
        self._groups += [DeploymentGroup([], Counter()) for _ in example_rows]
        self._keys_in_use += [[] for _ in example_rows]

    def _count_rows(self, rows: Any, retired: Container[str]) -> None:
        """Count each row in its configuration, and also among that configuration's retired deployments or those in use."""
        for key, owner, index in zip(*rows.to_pydict().values(), strict=True):
            keys, labels = self._groups[index]
            labels[owner] += 1
            if len(keys) < KEYS_MAX:
                keys.append(key)
            if key in retired:
                keys_of_same_use, retired_labels = self._retired.setdefault(index, DeploymentGroup([], Counter()))
                retired_labels[owner] += 1
            else:
                keys_of_same_use = self._keys_in_use[index]
            if len(keys_of_same_use) < ROWS_MAX:
                keys_of_same_use.append(key)

    def answers(self, on_progress: Callable[[str], None] = lambda _: None) -> list[Answer]:
        """Return the answer for each configuration. Equal parts of answers share one object, to save memory."""
        total = len(self._groups)
        if len(self._answers) == total:
            return self._answers
        interned: dict[Any, Any] = {}
        indices = (index for sharing in self._indices_by_decision.values() for index in sharing)
        by_index: dict[int, Answer] = {}
        on_progress(_describe_progress(0, total))
        answerer = RowAnswerer(self._packs, self._as_of, self._known, names_releases=self._names_releases, needs_rows=self._needs_rows)
        with closing(self._distribute(answerer, self._chunks(), len(self._indices_by_decision))) as chunks:
            for answers in chunks:
                for answer in answers:
                    by_index[next(indices)] = Answer._make(_intern(part, interned) for part in answer.with_overdue(self.overdue))
                on_progress(_describe_progress(len(by_index), total))
        self._answers = [by_index[index] for index in range(total)]
        return self._answers

    def _chunks(self) -> Iterator[Rows]:
        """Yield a row for each decision, in order."""
        sharing_by_first = {indices[0]: indices for indices in self._indices_by_decision.values()}
        start = 0
        for batch in self._examples:
            firsts = [index for index in range(start, start + batch.num_rows) if index in sharing_by_first]
            for chunk in batched(firsts, CHUNK_ROWS, strict=False):
                rows = batch.take([index - start for index in chunk]).to_pylist()
                yield [self._with_term_sets(row, sharing_by_first[index]) for row, index in zip(rows, chunk, strict=True)]
            start += batch.num_rows

    def _with_term_sets(self, row: dict[str, Any], indices: Sequence[int]) -> dict[str, Any]:
        if indices[0] not in self._terms:
            return row
        return {**row, TERM_SETS: [self._terms[index].shared for index in indices], WAIVERS: self.list_waivers(indices[0])}

    def list_waivers(self, index: int) -> tuple[Waiver, ...]:
        """Return the waivers of the deployments that have the answer at this index."""
        return self._terms[index].waivers if index in self._terms else ()

    def list_answers_with_terms(self) -> Iterator[tuple[RowTerms, Answer | None]]:
        """Yield the terms of each deployment that has any, with its answer unless the answers were skipped."""
        return zip_longest(self._row_terms, (self.answers()[index] for index in self._indices_with_terms))

    def add_unapplied_terms(self, report: InventoryReport) -> InventoryReport:
        """Return the report on the inventory with the terms that changed nothing, in the order of their lines."""
        unapplied = [term for terms, answer in self.list_answers_with_terms() for term in terms.list_unapplied(answer)]
        waivers = dict.fromkeys(waiver for terms in self._row_terms for waiver in terms.waivers)
        packs = None if self.too_many else self._packs
        unapplied += list_invalid_waivers(waivers, packs, PolicyQuery(as_of=self._as_of, known=self._known))
        unapplied += report.unapplied_terms
        unapplied.sort(key=lambda stated: (stated.term.source.file, stated.term.source.line or 0))
        return report._replace(unapplied_terms=tuple(unapplied))

    def list_configurations(self) -> list[tuple[Answer, DeploymentGroup]]:
        """Return each answer with the deployments that have it."""
        return list(zip(self.answers(), self._groups, strict=True))

    def split_by_use(self, index: int) -> list[Usage]:
        """Return the deployments that have the answer at this index: those in use, and then the retired ones."""
        retired = self._retired.get(index, DeploymentGroup([], Counter()))
        in_use = DeploymentGroup(self._keys_in_use[index], self._groups[index].labels - retired.labels)
        parts = ((in_use, False), (retired, True))
        return [Usage(group, group.labels.total() * self._machines[index], is_retired) for group, is_retired in parts if group.keys]

    def example(self, index: int) -> Deployment:
        """Return a deployment that has the answer at this index."""
        terms = self._terms[index].shared if index in self._terms else ()
        return deployment_with_doubts(row_at(self._examples, index))._replace(terms=terms)

    def name_releases(self, indices: Sequence[int]) -> dict[int, Answer]:
        """Return the answers at some indexes again, with the releases to move to in their fixes."""
        answerer = RowAnswerer(self._packs, self._as_of, self._known, names_releases=True)
        rows = [self._with_term_sets(row_at(self._examples, index), [index]) for index in indices]
        return dict(zip(indices, answerer.answers(rows), strict=True))

    def rows(self) -> Iterator[Any]:
        """Yield tables with the columns of `ANSWER_COLUMNS` and one row per deployment, sorted by key."""
        if not self._listed_rows:
            return
        answers = pyarrow.Table.from_pylist([_cells_of(answer) for answer in self.answers()], answer_schema())
        for batch in pyarrow.concat_tables(self._listed_rows).sort_by(KEY).to_batches(_ROWS_AT_ONCE):
            key_and_owner = batch.columns[:2]
            answer_columns = answers.take(batch.column("kind")).columns[2:]
            yield pyarrow.table([*key_and_owner, *answer_columns], schema=answers.schema)

    def list_systems(self) -> Iterator[tuple[str, str | None, int]]:
        """Yield the key, the owner and the index of the answer of each deployment."""
        for rows in self._listed_rows:
            yield from zip(*rows.to_pydict().values(), strict=True)

    def list_answered(self) -> Iterator[ListedSystem]:
        """Yield each deployment with its answer and its accepted risks."""
        answers = self.answers()
        orders_of_examples: dict[int, list[int]] = {}
        for (key, owner, index), nodes, unchecked in zip(self.list_systems(), self._nodes, self._unchecked_cells, strict=False):
            names, cores, order = nodes
            # The answer numbers the nodes as the first system with these facts has them.
            pairs = zip(orders_of_examples.setdefault(index, order), order, strict=True)
            own_names = {placeholder_name(in_answer + 1): names[own] or "" for in_answer, own in pairs}
            machines, entries = list(filter(None, names)), self._list_unchecked(unchecked, index)
            cores_by_name = {name or placeholder_name(place + 1): cores[place] for place, name in enumerate(names)}
            system = ListedSystem(key, owner or "", answers[index], machines, unchecked=entries, cores=cores_by_name, own_names=own_names)
            yield system._replace(accepted=self._find_accepted(key, system.answer)) if self._find_accepted else system

    def _list_unchecked(self, cell: str | None, index: int) -> list[StatementEntry]:
        return list(self._unchecked_entries.list_for(read_unchecked(cell), self.answers()[index], lambda: self.example(index)))

    def collect_unchecked(self) -> set[StatementEntry]:
        """Return the entries of all programs that were not checked, however large the fleet is."""
        return {entry for cell, index in self._unchecked_kinds for entry in self._list_unchecked(cell, index)}

    def by_key(self, on_progress: Callable[[str], None] = lambda _: None) -> dict[str, Answer] | None:
        """Return the answer of each deployment, `None` where they are too many."""
        if self.too_many or self._rows_taken > self._keys_max:
            return None
        self.answers(on_progress)
        return {key: self._answers[index] for key, _, index in self.list_systems()}

    def summarise(self, on_progress: Callable[[str], None] = lambda _: None) -> FleetAnswers | None:
        """Return the aggregated answers, or `None` if there are none."""
        if not self._groups:
            return None
        clauses = [clause for compiled in self._packs for clause in compiled.pack.clauses]
        life_cycles = {clause.id for clause in clauses if clause.life_cycle}
        answers = self.answers(on_progress)
        rules = sorted({rule for answer in answers for rule in rules_behind(answer)})
        totals = count_answers(zip(answers, self._groups, strict=True), life_cycles)
        rows = [make_row(answer) for answer in answers]
        listed_systems = self._list_by_urgency(rows)
        system_answers = []
        for key, owner, index in listed_systems:
            answer = answers[index]
            system_answers.append(DeploymentAnswer(key, owner, answer.status, answer.headline, answer.conditions, answer.group))
        if self._rows_taken <= ROWS_MAX:
            report_rows = tuple(rows[index]._replace(names=(key,), owner=owner or "") for key, owner, index in listed_systems)
        else:
            report_rows = self._merge_rows(rows, names_urgent=can_name_all_urgent(totals.urgency))
        each_by_status = sorted(system_answers, key=lambda system: (STATUSES.index(system.status), system.whose or "", system.key))
        accepted, urgency_with_risks = 0, Counter[Group]()
        for answer, group in self.list_configurations():
            accepted += group.labels.total() if ListedSystem("", "", answer).is_accepted else 0
            urgency_with_risks[group_with_accepted_risks(answer)] += group.labels.total()
        return totals._replace(
            rows=report_rows,
            each=tuple(each_by_status),
            each_by_urgency=tuple(system_answers),
            first_ends=count_first_ends((answer, group.labels.total()) for answer, group in self.list_configurations()),
            listed=tuple(self.list_answered()) if listed_systems and self._needs_rows else (),
            skipped_ends=name_skipped_ends(self.collect_unchecked()),
            accepted=accepted,
            urgency_with_risks=urgency_with_risks,
            sources=documents_of(rules, (compiled.pack for compiled in self._packs)),
            policy_data=join_life_cycles(answer.policy_data for answer in answers),
            label=self._label_column.removesuffix(LABEL_SUFFIX),
            involved=frozenset(issuer for answer in answers for issuer in answer.involved),
        )

    def _list_by_urgency(self, rows: Sequence[SystemRow]) -> list[tuple[str, str | None, int]]:
        """Return `list_systems()`, most urgent first, or nothing for a large fleet. `rows` has a report row for each configuration."""
        if self._rows_taken > LISTED_MAX:
            return []

        def urgency_and_key(system: tuple[str, str | None, int]) -> tuple[Any, str]:
            key, _, index = system
            return rows[index].urgency, key

        return sorted(self.list_systems(), key=urgency_and_key)

    def _merge_rows(self, rows: Sequence[SystemRow], *, names_urgent: bool) -> tuple[SystemRow, ...]:
        """Merge the report rows of configurations that have the same cause. `names_urgent` keeps more keys for the urgent ones."""
        groups = list(self._groups)
        rows = self._with_one_cause_for_software(rows)
        for index, row in enumerate(rows):
            if names_urgent and row.group in URGENT:
                keys = [key for usage in self.split_by_use(index) for key in usage.systems.keys]
                groups[index] = groups[index]._replace(keys=keys)
        return merge_causes(zip(rows, groups, strict=True), names_urgent=names_urgent)

    def _with_one_cause_for_software(self, rows: Sequence[SystemRow]) -> list[SystemRow]:
        """Give the same cause to all that are Unknown only for software without dates. It names the most common programs."""
        programs = Counter[str]()
        for answer, group in self.list_configurations():
            if answer.certainty.is_unknown_only_for_software:
                programs.update(dict.fromkeys(answer.typed_words.undated_software, group.labels.total()))
        cause = capitalised(describe_undated([name for name, _ in rank_counts(programs)]))
        pairs = zip(rows, self.answers(), strict=True)
        return [row._replace(cause=cause) if answer.certainty.is_unknown_only_for_software else row for row, answer in pairs]


def _describe_progress(done: int, total: int) -> ProgressMessage:
    return ProgressMessage(f"{number(done)} of {number(total)} distinct configurations checked", done, total)


def _intern(part: Any, interned: dict[Any, Any]) -> Any:
    """Return the first object that was equal to this part of an answer. The items of a new tuple are shared too."""
    key = (type(part), part)
    canonical = interned.get(key)
    if canonical is None:
        canonical = tuple(_intern(item, interned) for item in part) if type(part) is tuple else part
        interned[type(canonical), canonical] = canonical
    return canonical


def _without_names(batch: Any) -> Any:
    """Drop empty columns and node names, so that the same problem has the same text in different clusters."""
    columns = {name: column for name, column in zip(batch.schema.names, batch.columns, strict=True) if column.null_count < len(column)}
    columns.pop(TERMS, None)  # They name nodes and lines.
    nodes = columns.get(NODES)
    if nodes is not None and pyarrow.types.is_struct(nodes.type.value_type):
        facts = {field.name: nodes.values.field(field.name) for field in nodes.type.value_type if field.name != "name"}
        facts = {name: column for name, column in facts.items() if column.null_count < len(column)}
        names = pyarrow.nulls(len(nodes.values))
        needs_names = numpy.array([needs_node_names(doubts) for doubts in columns[DOUBTS].to_pylist()] if DOUBTS in columns else [])
        if needs_names.any():
            names = pc.if_else(needs_names[pc.list_parent_indices(nodes)], nodes.values.field("name"), None)
        items = pyarrow.StructArray.from_arrays([names, *facts.values()], ["name", *facts])
        columns[NODES] = type(nodes).from_arrays(nodes.offsets, items, mask=nodes.is_null())
    return pyarrow.record_batch(columns)


def _cells_of(answer: Answer) -> dict[str, Any]:
    """Return an answer's cells in the table of answers, without the key and the owner."""
    texts = [problem.text for problem in answer.findings]
    fixes = [problem.fix for problem in answer.findings if problem.fix]
    assumptions = [assumption.text for assumption in answer.assumed]
    not_checked = [f"Not checked: {text}" for text in answer.not_understood]
    return {
        "status": answer.status,
        "matters": list(dict.fromkeys(texts)),
        "fixes": list(dict.fromkeys(fixes)),
        "questions": [question.text for question in answer.questions],
        "not_covered": [*answer.not_covered, *not_checked],
        "until": answer.until,
        "ends": answer.ends,
        "headline": answer.headline,
        "assumed": list(dict.fromkeys(assumptions)),
        "conditions": list(answer.conditions),
        "group": answer.group.value,
    }
