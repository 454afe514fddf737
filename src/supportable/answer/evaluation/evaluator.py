"""Evaluates clauses over one deployment with caching; a `SharedCache` shares results between deployments.

A result is cached under the facts of the fields that its clause reads, so a cached function must not read any other field.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Sequence
from functools import cached_property
from operator import itemgetter
from typing import Any, NamedTuple, TypeVar

from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Fact
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.engine.evaluate import Evaluation
from supportable.policy.engine.templates import placeholders_of
from supportable.policy.tables.causes import list_selecting_fields
from supportable.verdict.explain import Explainer

RESULTS_MAX = 30_000
"""The number of results at which a memory is full: about ten megabytes."""
ASSESSMENTS_MAX = 500
"""The number of whole assessments at which it is full too."""

Result = TypeVar("Result")
_NEW = object()
_COUNT = "nodes.(count)"
"""A pseudo-field for the number of nodes, which few clauses read."""


class SharedCache:
    """A cache shared by deployments that use the same packs. Clusters in a fleet rarely differ in the few facts one clause reads."""

    def __init__(self) -> None:
        self.numbers: dict[Hashable, int] = {}
        self.readers: dict[ClauseOutcome, Callable[[_Numbers], Hashable]] = {}
        self.worded: dict[ClauseOutcome, _TextInputs] = {}
        self.results: dict[Hashable, Any] = {}
        self.assessments: dict[Hashable, Any] = {}

    def recalled(self, key: Hashable, work: Callable[[], Result]) -> Result:
        """Return the cached result for a key, computing it if necessary."""
        result: Result = self.results.get(key, _NEW)
        if result is _NEW:
            result = self.results[key] = work()
        return result

    @property
    def full(self) -> bool:
        """Whether the next answer should start a new memory."""
        return len(self.results) > RESULTS_MAX or len(self.assessments) > ASSESSMENTS_MAX


class _TextInputs(NamedTuple):
    """The inputs of a finding's text: fields outside the nodes, node fields, and whether the node count is used."""

    whole: tuple[str, ...]
    of_nodes: tuple[str, ...]
    counts_nodes: bool


def _text_inputs(judged: ClauseOutcome) -> _TextInputs:
    named = (name for name in placeholders_of(judged.clause.failed + judged.clause.fix) if name in FIELDS)
    fields = dict.fromkeys([*_read_by(judged), *named, *list_selecting_fields(judged.clause)])
    return _TextInputs(
        whole=tuple(name for name in fields if name.partition(".")[0] != "nodes"),
        of_nodes=tuple(name for name in fields if name.startswith("nodes.") and name != _COUNT),
        counts_nodes=_COUNT in fields,
    )


def _read_by(judged: ClauseOutcome) -> tuple[str, ...]:
    """Return the fields and listings that a clause reads, and `_COUNT` if the number of nodes can make a difference."""
    return (*judged.fields, _COUNT) if judged.counts_items else judged.fields


class _Numbers(dict[str, int]):
    """Maps each field or listing to a number that is equal in all deployments with the same facts about it."""

    def __init__(self, deployment: Deployment, given: dict[Hashable, int]) -> None:
        self._deployment, self._given = deployment, given

    def __missing__(self, name: str) -> int:
        head = name.partition(".")[0]
        if head not in LISTINGS:
            facts: Hashable = _plain(self._deployment.facts.get(name))
        elif name == _COUNT:
            facts = len(self._deployment.listing(head).items)
        elif head == name:
            listing = self._deployment.listing(name)
            facts = (listing._replace(items=(), ended=()), *[item.name for item in listing.items])
        else:
            facts = tuple([(item.name, _plain(item.facts.get(name))) for item in self._deployment.listing(head).items])
        number = self[name] = self._given.setdefault(facts, len(self._given))
        return number


def _plain(fact: Fact | None) -> Hashable:
    """Return a fact as a plain tuple, which is hashed and compared many times faster."""
    return None if fact is None else (type(fact), *fact)


class Evaluator:
    """Evaluates clauses of any pack over one deployment, with the same results as the reference evaluator."""

    def __init__(self, deployment: Deployment, memory: SharedCache | None = None) -> None:
        self.deployment = deployment
        self._memory = memory
        self._numbers = _Numbers(deployment, memory.numbers if memory else {})
        self._explainers: dict[str, Explainer] = {}
        self._by_node: dict[str, list[int]] = {}

    def at(self, judged: ClauseOutcome) -> tuple[Evaluation, Evaluation]:
        """Return the evaluations of a clause's `applies` and `requires`; the second is TRUE if the clause does not apply."""
        explainer = self._explainers.get(judged.pack.id)
        if explainer is None:
            explainer = self._explainers[judged.pack.id] = Explainer(self.deployment, judged.pack.matrices)
        applies = explainer.evaluate(judged.clause.applies)
        if judged.clause.requires is None or applies.truth is FALSE:
            return applies, Evaluation(TRUE, ())
        return applies, explainer.evaluate(judged.clause.requires)

    def of(self, judged: ClauseOutcome, work: Callable[[ClauseOutcome, Evaluator], Result]) -> Result:
        """Return `work` for a clause, cached by the facts that the clause reads."""
        if self._memory is None:
            return work(judged, self)
        key = (work, judged, self._numbers_for(judged, self._memory))
        result: Result = self._memory.results.get(key, _NEW)
        if result is _NEW:
            result = self._memory.results[key] = work(judged, self)
        return result

    def worded(self, judged: ClauseOutcome, task: Hashable, *, work: Callable[[], Result]) -> Result:
        """Return text about a clause, cached by the facts that it reads and that its sentences mention.

        Unnamed nodes that agree in these facts count as one, because they produce the same text.
        """
        memory = self._memory
        if memory is None:
            return work()
        if judged not in memory.worded:
            memory.worded[judged] = _text_inputs(judged)
        whole, of_nodes, counts_nodes = memory.worded[judged]
        nodes = self.deployment.node_list
        kinds = zip(*map(self._of_each_node, of_nodes), strict=True)
        node_key = (
            tuple(dict.fromkeys(kinds)) if self._nameless and not counts_nodes else (self._numbers["nodes"], len(nodes.items), *kinds)
        )
        listed = (nodes.complete, nodes.sources, bool(nodes.items), self.deployment.from_question)
        return memory.recalled((task, judged, node_key, listed, *map(self._numbers.__getitem__, whole)), work)

    @cached_property
    def _nameless(self) -> bool:
        return not any(node.is_named for node in self.deployment.nodes)

    def _of_each_node(self, field: str) -> list[int]:
        """Return for each node the number of its fact."""
        if field not in self._by_node:
            assert self._memory is not None
            given = self._memory.numbers
            facts = (node.facts.get(field) for node in self.deployment.nodes)
            self._by_node[field] = [given.setdefault(_plain(fact), len(given)) for fact in facts]
        return self._by_node[field]

    def recalled(self, task: Hashable, judged: Iterable[ClauseOutcome], *, work: Callable[[], Result]) -> Result:
        """Return the result of a task, cached by the facts that these clauses read."""
        memory = self._memory
        if memory is None:
            return work()
        return memory.recalled((task, *[(outcome, self._numbers_for(outcome, memory)) for outcome in judged]), work)

    def _numbers_for(self, judged: ClauseOutcome, memory: SharedCache) -> Hashable:
        read = memory.readers.get(judged)
        if read is None:
            read = memory.readers[judged] = itemgetter(*_read_by(judged) or [""])
        return read(self._numbers)


class EvaluatedRules(NamedTuple):
    """The outcomes of some rules, and the evaluator of the deployment that they ran on."""

    evaluator: Evaluator
    judged: Sequence[ClauseOutcome]
