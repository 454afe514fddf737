"""Spreads the planning for a fleet over worker processes. A *configuration* is the facts that some systems share, and gets one plan.

The workers are those that compute answers (`engines/answer_processes.py`), so `Planner` has the methods that they call: `answers`,
`portable` and `opened`. A plan does not depend on those that were made before it, so the result is the same with any number of workers.
"""

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping, Sequence
from contextlib import closing
from itertools import batched, chain
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.evaluation.same_facts import identify_facts
from supportable.errors import SupportableError
from supportable.evidence.waiver import Waiver
from supportable.facts import vocabulary
from supportable.facts.catalogue import Vocabulary
from supportable.facts.deployment import Deployment, derive
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.fleet.answered import ProgressMessage
from supportable.fleet.engines.answer_processes import run_in_workers
from supportable.fleet.engines.cores import usable_cores
from supportable.fleet.planning.configuration_plans import ConfigurationPlan, plan_configuration
from supportable.formatting.numbers import number
from supportable.plan.make import Planning
from supportable.plan.stages.request import Request
from supportable.policy.engine.topics import topics_of
from supportable.policy.question import PolicyQuery

PLANS_PER_WORKER_MIN = 40
"""A worker is started only for this many plans, because loading and preparing the packs for all dates takes as long as 20."""
_COST_OF_PROGRAMS = 0.2
"""The share of a plan's time that it takes to add a system's programs to a plan that exists."""
_BATCH_MAX, _CHUNK_BATCHES_MAX = 60, 12


class Unplanned(NamedTuple):
    """The facts of a configuration, and its answer if that is known."""

    deployment: Deployment
    answer: Answer | None
    waivers: tuple[Waiver, ...]


def plan_on_all_cores(
    planning: Planning,
    deployments: Mapping[int, Deployment],
    waivers: Mapping[int, tuple[Waiver, ...]],
    find_answer: Callable[[int], Answer | None],
    on_progress: Callable[[str], None],
) -> dict[int, ConfigurationPlan]:
    """Return the plan of each configuration by its number. The first call of `find_answer` is slow, so the workers start before it."""
    total = len(deployments)
    # A column of applications could state dozens of topics, such as NFS. Rules on those that no row states would only slow each plan.
    topics = {topic for deployment in deployments.values() for topic in topics_of(derive(deployment))}
    planning = planning.with_topics(topics)
    # Configurations that differ only in their programs share their main plan, if the same process gets them. Similar ones share much.
    by_facts: dict[Hashable, list[int]] = {}
    for index in sorted(deployments, key=lambda index: _name_stack(deployments[index])):
        by_facts.setdefault(identify_facts(deployments[index]), []).append(index)
    batches = [batch for indices in by_facts.values() for batch in batched(indices, _BATCH_MAX, strict=False)]

    def list_chunks() -> Iterator[list[Unplanned]]:
        start = 0
        while start < len(batches):
            # Chunks shrink towards the end, so that all workers finish together.
            size = min(_CHUNK_BATCHES_MAX, 1 + (len(batches) - start) // (4 * usable_cores()))
            indices = chain.from_iterable(batches[start : start + size])
            yield [Unplanned(deployments[index], find_answer(index), waivers[index]) for index in indices]
            start += size

    # A cost model that came through a pipe cannot be read again.
    can_share = planning.request.cost is None or planning.request.cost.is_file()
    plans: dict[int, ConfigurationPlan] = {}
    whole_plans = len(batches) + int((total - len(batches)) * _COST_OF_PROGRAMS)
    workers_max = whole_plans // PLANS_PER_WORKER_MIN if can_share else 1
    with closing(run_in_workers(Planner(planning), list_chunks(), workers_max=workers_max)) as results:
        for index, plan in zip(chain.from_iterable(batches), chain.from_iterable(results), strict=True):
            # Repeating a plan that failed raises its error in this process.
            plans[index] = plan or plan_configuration(planning.with_waivers(waivers[index]), deployments[index], find_answer(index))
            on_progress(ProgressMessage(f"{number(len(plans))} of {number(total)} distinct configurations planned", len(plans), total))
    return plans


def _name_stack(deployment: Deployment) -> list[str]:
    """Return the application, its release and the operating system of the first node."""
    return [str(node.get(field)) for node in deployment.node_views()[:1] for field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE, OS_RELEASE)]


class Planner(NamedTuple):
    """Plans chunks of configurations, in this process or in a worker."""

    planning: Planning

    def answers(self, chunk: Sequence[Unplanned]) -> list[ConfigurationPlan | None]:
        """Return each plan, or `None` in place of an error."""
        plans: list[ConfigurationPlan | None] = []
        for deployment, answer, waivers in chunk:
            try:
                plans.append(plan_configuration(self.planning.with_waivers(waivers), deployment, answer))
            except SupportableError:
                plans.append(None)
        return plans

    def portable(self) -> PortablePlanner:
        """Return what another process needs to make the same plans."""
        request = self.planning.request
        if request.cost is not None:
            request = request._replace(cost=request.cost.resolve())  # `/dev/stdin` is another file there.
        return PortablePlanner(vocabulary.added_vocabularies(), request, self.planning.question, self.planning.topics)


class PortablePlanner(NamedTuple):
    """A `Planner` that can be pickled."""

    vocabularies: tuple[Vocabulary, ...]
    request: Request
    question: PolicyQuery
    topics: Collection[str]

    def opened(self) -> Planner:
        """Add the fields of the user's packs to this process, and load the packs."""
        vocabulary.add_vocabularies(self.vocabularies)
        return Planner(Planning(self.request, self.question, topics=self.topics))
