"""Evaluates clauses over one deployment with caching; a `SharedCache` shares results between deployments.

A result is cached under the facts of the fields that its clause reads, so a cached function must not read any other field.
"""

from collections.abc import Callable, Hashable, Iterable, Sequence
from functools import cached_property
from operator import itemgetter
from typing import Any, NamedTuple

from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Fact
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.evaluate import Evaluation
from supportable.policy.engine.templates import placeholders_of
from supportable.policy.tables.causes import list_selecting_fields
from supportable.verdict.explain import Explainer

RESULTS_MAX = 30_000
"""The number of results at which a cache is full: about ten megabytes."""
ASSESSMENTS_MAX = 500
"""The number of whole assessments at which it is full too."""

_NOT_CACHED = object()
_NODE_COUNT = "nodes.(count)"
"""A pseudo-field for the number of nodes, which few clauses read."""


class SharedCache:
    """A cache shared by deployments that use the same packs. Clusters in a fleet rarely differ in the few facts one clause reads."""

    def __init__(self) -> None:
        self.ids_by_facts: dict[Hashable, int] = {}
        self.id_getters: dict[ClauseOutcome, Callable[[_FactIds], Hashable]] = {}
        self.text_inputs: dict[ClauseOutcome, _TextInputs] = {}
        self.results: dict[Hashable, Any] = {}
        self.assessments: dict[Hashable, Any] = {}

    def get_or_compute[Result](self, key: Hashable, work: Callable[[], Result]) -> Result:
        result: Result = self.results.get(key, _NOT_CACHED)
        if result is _NOT_CACHED:
            result = self.results[key] = work()
        return result

    @property
    def is_full(self) -> bool:
        """Whether the next answer should start a new cache."""
        return len(self.results) > RESULTS_MAX or len(self.assessments) > ASSESSMENTS_MAX


class _TextInputs(NamedTuple):
    """What the text of a failed rule depends on: fields outside the nodes, fields of the nodes, and perhaps their number."""

    cluster_fields: tuple[str, ...]
    node_fields: tuple[str, ...]
    counts_nodes: bool


def _text_inputs(outcome: ClauseOutcome) -> _TextInputs:
    placeholders = (name for name in placeholders_of(outcome.clause.failed + outcome.clause.fix) if name in FIELDS)
    fields = dict.fromkeys([*_list_inputs(outcome), *placeholders, *list_selecting_fields(outcome.clause)])
    return _TextInputs(
        cluster_fields=tuple(name for name in fields if name.partition(".")[0] != "nodes"),
        node_fields=tuple(name for name in fields if name.startswith("nodes.") and name != _NODE_COUNT),
        counts_nodes=_NODE_COUNT in fields,
    )


def _list_inputs(outcome: ClauseOutcome) -> tuple[str, ...]:
    """Return the fields and listings that a clause reads, and `_NODE_COUNT` if the number of nodes can make a difference."""
    return (*outcome.fields, _NODE_COUNT) if outcome.counts_items else outcome.fields


class _FactIds(dict[str, int]):
    """Gives the facts of each field or listing an id, which is equal in all deployments with the same facts. Cache keys use these."""

    def __init__(self, deployment: Deployment, ids_by_facts: dict[Hashable, int]) -> None:
        self._deployment, self._ids_by_facts = deployment, ids_by_facts

    def __missing__(self, name: str) -> int:
        listing_name = name.partition(".")[0]
        if listing_name not in LISTINGS:
            facts: Hashable = _as_tuple(self._deployment.facts.get(name))
        elif name == _NODE_COUNT:
            facts = len(self._deployment.listing(listing_name).items)
        elif listing_name == name:
            listing = self._deployment.listing(name)
            facts = (listing._replace(items=(), ended=()), *[item.name for item in listing.items])
        else:
            facts = tuple([(item.name, _as_tuple(item.facts.get(name))) for item in self._deployment.listing(listing_name).items])
        fact_id = self[name] = self._ids_by_facts.setdefault(facts, len(self._ids_by_facts))
        return fact_id


def _as_tuple(fact: Fact | None) -> tuple[object, ...] | None:
    """Return a fact as a plain tuple, which is hashed and compared many times faster."""
    return None if fact is None else (type(fact), *fact)


class Evaluator:
    """Evaluates clauses of any pack over one deployment, with the same results as the reference evaluator."""

    def __init__(self, deployment: Deployment, cache: SharedCache | None = None) -> None:
        self.deployment = deployment
        self._cache = cache
        self._fact_ids = _FactIds(deployment, cache.ids_by_facts if cache else {})
        self._explainers: dict[str, Explainer] = {}
        self._ids_by_node_field: dict[str, list[int]] = {}

    def evaluate_clause(self, outcome: ClauseOutcome) -> tuple[Evaluation, Evaluation]:
        """Return the evaluations of a clause's `applies` and `requires`; the second is TRUE if the clause does not apply."""
        explainer = self._explainers.get(outcome.pack.id)
        if explainer is None:
            explainer = self._explainers[outcome.pack.id] = Explainer(self.deployment, outcome.pack.matrices)
        applies = explainer.evaluate(outcome.clause.applies)
        if outcome.clause.requires is None or applies.truth is FALSE:
            return applies, Evaluation(TRUE, ())
        return applies, explainer.evaluate(outcome.clause.requires)

    def compute_cached[Result](self, outcome: ClauseOutcome, work: Callable[[ClauseOutcome, Evaluator], Result]) -> Result:
        """Return `work` for a clause, cached by the facts that the clause reads."""
        if self._cache is None:
            return work(outcome, self)
        key = (work, outcome, self._get_input_ids(outcome, self._cache))
        result: Result = self._cache.results.get(key, _NOT_CACHED)
        if result is _NOT_CACHED:
            result = self._cache.results[key] = work(outcome, self)
        return result

    def word_cached[Result](self, outcome: ClauseOutcome, task: Hashable, *, work: Callable[[], Result]) -> Result:
        """Return text about a clause, cached by the facts that it reads and that its sentences mention.

        Unnamed nodes that agree in these facts count as one, because they produce the same text.
        """
        cache = self._cache
        if cache is None:
            return work()
        if outcome not in cache.text_inputs:
            cache.text_inputs[outcome] = _text_inputs(outcome)
        cluster_fields, node_fields, counts_nodes = cache.text_inputs[outcome]
        nodes = self.deployment.node_list
        ids_by_node = zip(*map(self._list_node_fact_ids, node_fields), strict=True)
        node_key = (
            tuple(dict.fromkeys(ids_by_node))
            if self._has_no_named_node and not counts_nodes
            else (self._fact_ids["nodes"], len(nodes.items), *ids_by_node)
        )
        listing_key = (nodes.complete, nodes.sources, bool(nodes.items), self.deployment.from_question)
        return cache.get_or_compute((task, outcome, node_key, listing_key, *map(self._fact_ids.__getitem__, cluster_fields)), work)

    @cached_property
    def _has_no_named_node(self) -> bool:
        return not any(node.is_named for node in self.deployment.nodes)

    def _list_node_fact_ids(self, field: str) -> list[int]:
        if field not in self._ids_by_node_field:
            assert self._cache is not None
            ids_by_facts = self._cache.ids_by_facts
            facts = (node.facts.get(field) for node in self.deployment.nodes)
            self._ids_by_node_field[field] = [ids_by_facts.setdefault(_as_tuple(fact), len(ids_by_facts)) for fact in facts]
        return self._ids_by_node_field[field]

    def get_or_compute[Result](self, task: Hashable, outcomes: Iterable[ClauseOutcome], *, work: Callable[[], Result]) -> Result:
        """Return the result of a task, cached by the facts that these clauses read."""
        cache = self._cache
        if cache is None:
            return work()
        return cache.get_or_compute((task, *[(outcome, self._get_input_ids(outcome, cache)) for outcome in outcomes]), work)

    def _get_input_ids(self, outcome: ClauseOutcome, cache: SharedCache) -> Hashable:
        get_ids = cache.id_getters.get(outcome)
        if get_ids is None:
            get_ids = cache.id_getters[outcome] = itemgetter(*_list_inputs(outcome) or [""])
        return get_ids(self._fact_ids)


class EvaluatedRules(NamedTuple):
    """The outcomes of some rules, and the evaluator of the deployment that they ran on."""

    evaluator: Evaluator
    outcomes: Sequence[ClauseOutcome]
