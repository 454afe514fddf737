"""Count the deployments of a fleet that are affected by each end of support of a release.

If 40 clusters have a node with one release of an operating system, the end of that release counts 40 deployments. An *end* is an `Ending`
if it is still to come, and a `Problem` if it is past.

A release reaches end of support even if its deployment is already unsupported or undecided. So each distinct release is judged once, in a
made-up deployment that has nothing else, and by the vendors' life-cycle rules only. The ends of a release with a paid term or a waiver are
then taken from the answer of its deployment.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from typing import Any

from supportable.answer.answer import Answer
from supportable.answer.assessment import assessment_of
from supportable.answer.assuming.oldest_node import find_own_facts, only_nodes
from supportable.answer.endings import Ending, list_coming_ends, list_past_ends, list_system_ends, with_paid_ends, with_waived_ends
from supportable.answer.judgement import make_judgement
from supportable.answer.problem import Problem
from supportable.answer.status import LIMITED
from supportable.facts.deployment import Deployment, derive
from supportable.facts.field_names import CLUSTER_FIELD_OF, NODES, WORKLOAD_PRODUCT
from supportable.facts.fields import FIELDS
from supportable.fleet.answered import STATUSES, EndOfSupport, ProblemCount, rank_counts
from supportable.fleet.answers_counted import DeploymentGroup, merge_groups
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.program_ends import End, ProgramEnds
from supportable.fleet.engines.row_codes import distinct_rows
from supportable.fleet.inventory.lazy_libraries import numpy, pc, pyarrow
from supportable.fleet.rows import normal_form
from supportable.fleet.rows.terms import TERMS
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.life_cycle_rules import life_cycle_parts
from supportable.report.system_rows import ROWS_MAX


class EndOfSupportCounter:
    """Collects the batches of a fleet, and counts past and upcoming ends of support."""

    def __init__(self, packs: Iterable[Compiled], as_of: str, known: str) -> None:
        self._packs = [pack for pack in life_cycle_parts(packs) if pack.skipped is None]
        self._as_of, self._known = as_of, known
        definitions = [pack.pack for pack in self._packs]
        fields = sorted({*normal_form.columns_read(definitions)[0], *normal_form.fields_bought(definitions)} & FIELDS.keys())
        self._node_fields = [name for name in fields if FIELDS[name].listing == NODES]
        self._deployment_fields = [name for name in fields if FIELDS[name].listing is None]
        self._cached_ends: dict[str, list[End]] = {}
        self._programs = ProgramEnds(as_of, partial(self._look_up_ends, is_of_node=False))
        self._counts: Counter[End] = Counter()
        self._rows_with_terms: list[Any] = []
        self._keys: dict[End, list[str]] = {}
        self._groups: dict[End, Counter[str]] = {}

    def rows_by_end(self, batch: Any) -> dict[End, Any]:
        """Return the past and upcoming ends of support in a batch, each with the indices of the affected rows.

        Releases are taken from three places:

        1. each node, such as its operating system;
        2. the application: node by node if a node of the row states its own version of it, and otherwise once for the row;
        3. the column `|doubts`, which holds releases that do not fit in one cell.
        """
        rows_by_ending: dict[End, list[Any]] = {}
        is_judged_by_node = numpy.zeros(batch.num_rows, bool)
        if NODES in batch.schema.names:
            nodes = batch.column(NODES)
            items = nodes.flatten()
            parents = pc.list_parent_indices(nodes).to_numpy(zero_copy_only=False)  # The row of each node.
            for end_date, node_indices in self._ends_by_row(items, self._node_fields, len(items)):
                rows_by_ending.setdefault(end_date, []).append(parents[node_indices])
            is_judged_by_node[parents[_has_own_version(items)]] = True
            members = numpy.flatnonzero(is_judged_by_node[parents])
            for end_date, rows in self._ends_of_application_on_nodes(batch, items, parents, members):
                rows_by_ending.setdefault(end_date, []).append(rows)
        is_package = numpy.zeros(batch.num_rows, bool)
        for endings, rows in self._programs.of_main_packages(batch):
            is_package[rows] = True
            for end_date in endings:
                rows_by_ending.setdefault(end_date, []).append(rows)
        for end_date, rows in self._ends_by_row(batch, self._deployment_fields, batch.num_rows):
            judged_as_whole = rows[~(is_judged_by_node[rows] | is_package[rows])]
            if len(judged_as_whole):
                rows_by_ending.setdefault(end_date, []).append(judged_as_whole)
        for end_date, rows in (*self._ends_of_release_sets(batch), *self._programs.of_programs(batch)):
            rows_by_ending.setdefault(end_date, []).append(rows)
        return {end_date: numpy.unique(numpy.concatenate(indices)) for end_date, indices in rows_by_ending.items()}

    def take(self, batch: Any) -> None:
        """Count the rows of a batch. Those with terms wait for `count_paid_rows`."""
        if TERMS in batch.schema.names:
            self._rows_with_terms.append(batch.filter(batch.column(TERMS).is_valid()))
            batch = batch.filter(batch.column(TERMS).is_null())
        self._count(batch, self.rows_by_end(batch))

    def count_paid_rows(self, collector: AnswerCollector | None) -> None:
        """Count the rows with terms, once their answers are known. Without answers, only their releases count."""
        answers = {terms.key: answer for terms, answer in collector.list_answers_with_terms()} if collector else {}
        for batch in self._rows_with_terms:
            ends_by_row: list[list[End]] = [[] for _ in range(batch.num_rows)]
            for end_date, rows in self.rows_by_end(batch).items():
                for row in rows:
                    ends_by_row[row].append(end_date)
            rows_by_end: dict[End, list[int]] = {}
            for row, key in enumerate(batch.column(normal_form.KEY).to_pylist()):
                answer = answers.get(key)
                ends = with_waived_ends(with_paid_ends(ends_by_row[row], answer), answer) if answer else ends_by_row[row]
                for end_date in dict.fromkeys(ends):
                    rows_by_end.setdefault(end_date, []).append(row)
            self._count(batch, rows_by_end)

    def _count(self, batch: Any, rows_by_end: Mapping[End, Any]) -> None:
        label = next((name for name in batch.schema.names if name.endswith(normal_form.LABEL_SUFFIX)), None)
        for end_date, rows in rows_by_end.items():
            self._counts[end_date] += len(rows)
            keys = self._keys.setdefault(end_date, [])
            keys += batch.column(normal_form.KEY).take(numpy.asarray(rows)[: ROWS_MAX - len(keys)]).to_pylist()
            if label is not None:
                groups = pc.value_counts(batch.column(label).take(rows)).to_pylist()
                counts = {group["values"]: group["counts"] for group in groups if group["values"]}
                self._groups.setdefault(end_date, Counter()).update(counts)

    def list_coming_ends(self, answers: Iterable[tuple[Answer, DeploymentGroup]], until: str | None = None) -> tuple[EndOfSupport, ...]:
        """Return the upcoming ends of support, earliest first, optionally up to a date.

        A release on its own does not show two kinds of end, so they are taken from the deployments' answers: the last day of extended
        support for a release whose regular support is over, and the ends that depend on the whole system.
        """
        losses = [
            EndOfSupport(end_date.day, end_date.text, count, tuple(self._keys[end_date]), rank_counts(self._groups.get(end_date, {})))
            for end_date, count in self._counts.items()
            if isinstance(end_date, Ending)
        ]
        from_answers: dict[Ending, list[DeploymentGroup]] = {}
        for answer, group in answers:
            is_limited_by_release = answer.status == LIMITED and answer.outlook.ending_release
            if is_limited_by_release and answer.until and answer.ends:
                from_answers.setdefault(Ending(answer.until, answer.ends), []).append(group)
            for end in list_system_ends(answer):
                from_answers.setdefault(Ending(end.day, end.text), []).append(group)
        losses += [_loss_of(end_date, groups) for end_date, groups in from_answers.items() if end_date not in self._counts]
        if until is not None:
            losses = [loss for loss in losses if loss.day <= until]
        return tuple(sorted(losses))

    def list_past_ends(self) -> tuple[ProblemCount, ...]:
        """Return the life cycles that have ended, worst and most frequent first."""
        problem_counts = []
        for problem, count in self._counts.items():
            if isinstance(problem, Problem):
                keys, owners = tuple(self._keys[problem]), rank_counts(self._groups.get(problem, {}))
                problem_counts.append(ProblemCount(problem.status, problem.text, problem.fix, count, keys, owners, problem.unless))
        return tuple(sorted(problem_counts, key=lambda problem: (STATUSES.index(problem.status), -problem.deployments, problem.text)))

    def _ends_by_row(self, table: Any, fields: Sequence[str], rows: int) -> Iterator[tuple[End, Any]]:
        """Yield each past or upcoming end of support with its row indices. `table` is a batch or an array of node structs."""
        is_batch = hasattr(table, "schema")
        schema = table.schema if is_batch else table.type
        wanted = [name for field in fields for name in (field, normal_form.absent_column(field))]
        names = [name for name in wanted if schema.get_field_index(name) >= 0]
        if not names or not rows:
            return
        columns = [table.column(name) if is_batch else table.field(name) for name in names]
        codes, first_rows = distinct_rows(columns, rows)
        values = zip(*(column.take(first_rows).to_pylist() for column in columns), strict=True)
        is_of_node = fields is self._node_fields
        codes_by_end: dict[End, list[int]] = {}
        for code, row in enumerate(values):
            for end_date in self._look_up_ends(dict(zip(names, row, strict=True)), is_of_node=is_of_node):
                codes_by_end.setdefault(end_date, []).append(code)
        for end_date, affected in codes_by_end.items():
            yield end_date, numpy.flatnonzero(numpy.isin(codes, affected))

    def _ends_of_application_on_nodes(self, batch: Any, items: Any, parents: Any, members: Any) -> Iterator[tuple[End, Any]]:
        """Yield the ends of the application on some nodes, with the indices of their rows.

        `items` has all nodes of the batch, `parents` the row of each, and `members` the indices of those to judge. Each gets a row of its
        own, with its deployment's facts and its own version of the application (the fields in `CLUSTER_FIELD_OF`).
        """
        if not len(members):
            return
        rows = parents[members]
        fields = [WORKLOAD_PRODUCT, *self._deployment_fields]
        columns = {name: batch.column(name).take(rows) for name in batch.schema.names if name.partition("|")[0] in fields}
        node_columns = [part.name for part in items.type if part.name.partition("|")[0] in CLUSTER_FIELD_OF]
        columns |= {name: items.field(name).take(members) for name in node_columns}
        for end_date, indices in self._ends_by_row(pyarrow.record_batch(columns), [*fields, *CLUSTER_FIELD_OF], len(members)):
            yield end_date, rows[indices]

    def _look_up_ends(self, facts: dict[str, Any], *, is_of_node: bool) -> list[End]:
        """Return the ends of the releases that the facts of one node, or of one application, name."""
        cache_key = repr(sorted((name, value) for name, value in facts.items() if value is not None))
        if cache_key not in self._cached_ends:
            deployment = normal_form.deployment_of_row(_row_with_only_node(facts)) if is_of_node else _as_application(facts)
            self._cached_ends[cache_key] = self._ends_of(deployment)
        return self._cached_ends[cache_key]

    def _ends_of_release_sets(self, batch: Any) -> Iterator[tuple[End, Any]]:
        """Yield the ends of the cells that can mean several operating systems, with their row indices. Their marks are in `|doubts`."""
        if normal_form.DOUBTS not in batch.schema.names or batch.column(normal_form.DOUBTS).null_count == batch.num_rows:
            return
        codes, first_rows = distinct_rows([batch.column(normal_form.DOUBTS)], batch.num_rows)
        codes_by_mark: dict[str, list[int]] = {}
        for code, doubts in enumerate(batch.column(normal_form.DOUBTS).take(first_rows).to_pylist()):
            for mark in normal_form.marks_of_release_sets(doubts or ""):
                codes_by_mark.setdefault(mark, []).append(code)
        for mark, indices in codes_by_mark.items():
            if mark not in self._cached_ends:
                row = {**_row_with_only_node({}), normal_form.DOUBTS: mark}
                self._cached_ends[mark] = self._ends_of(normal_form.deployment_with_doubts(row))
            for end_date in self._cached_ends[mark]:
                yield end_date, numpy.flatnonzero(numpy.isin(codes, indices))

    def _ends_of(self, deployment: Deployment) -> list[End]:
        assessment = assessment_of(make_judgement(deployment, self._packs, as_of=self._as_of, known=self._known))
        return [*list_coming_ends(assessment), *list_past_ends(assessment)]


def _row_with_only_node(facts: dict[str, Any]) -> dict[str, Any]:
    # Life-cycle rules for an operating system need a known product, because a product can have its own life cycle.
    return {normal_form.KEY: "", "workload.product": "other", NODES: [{"name": "", **facts}], normal_form.complete_column(NODES): True}


def _has_own_version(nodes: Any) -> Any:
    """Return a mask of the nodes that state a version or purchase of the application."""
    has_version = numpy.zeros(len(nodes), bool)
    for part in nodes.type:
        if part.name in CLUSTER_FIELD_OF and nodes.field(part.name).null_count < len(nodes):
            has_version |= nodes.field(part.name).is_valid().to_numpy(zero_copy_only=False)
    return has_version


def _as_application(facts: dict[str, Any]) -> Deployment:
    """Return the application that these facts describe, in the version of their node if they have one."""
    deployment = normal_form.deployment_of_row({normal_form.KEY: "", **facts, NODES: [facts]})
    node_facts = find_own_facts(deployment.nodes[0])
    if not node_facts:
        return deployment.without_listing(NODES)
    return derive(only_nodes(deployment, [deployment.nodes[0].name]).without_listing(NODES).with_facts(node_facts))


def _loss_of(end_date: Ending, groups: Sequence[DeploymentGroup]) -> EndOfSupport:
    keys, labels = merge_groups(groups)
    owners = rank_counts({owner: count for owner, count in labels.items() if owner})
    return EndOfSupport(end_date.day, end_date.text, labels.total(), tuple(keys), owners)
