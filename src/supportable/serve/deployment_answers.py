"""Judges stored deployments and stores their answers: one for a request, or many in a pass."""

from __future__ import annotations

import logging
from collections.abc import Hashable, Iterator, Sequence
from functools import cached_property
from typing import NamedTuple

from supportable.advisor import Advice, Advisor
from supportable.answer.life_cycles import Ending, life_cycles_of
from supportable.errors import Problem, SupportableError
from supportable.evidence.read import Reading
from supportable.facts.deployment import Deployment
from supportable.policy.clauses import Pack
from supportable.policy.load import whole_packs
from supportable.serve import clock
from supportable.serve.due_dates import DueDates
from supportable.serve.equal_facts import EqualFacts, names_a_node
from supportable.serve.refusals import Refusal
from supportable.serve.storage import sources
from supportable.serve.storage.answers import JudgedSystem, StoreOptions, new_run, store_answers, stored_summary
from supportable.serve.storage.database import Database
from supportable.serve.storage.knowledge import knowledge_from_json
from supportable.serve.storage.sources import Basis, Source
from supportable.serve.storage.summaries import Summary, summary_of
from supportable.verdict.judge import Judgement

BATCH = 100
"""Answers per commit. Requests that write wait for one batch at most."""
SHARE_FROM = 50
"""For fewer deployments, preparing to find equal facts costs more than it saves."""
SHARED_MAX = 5_000
_log = logging.getLogger("supportable.serve")


class Result(NamedTuple):
    """An answer for a `day`, and the first date on which it can change."""

    summary: Summary
    day: str
    due: str


def _known_nodes_only(deployment: Deployment) -> Deployment | None:
    """Return the deployment with only the nodes whose release is known, if it has such nodes and may have others."""
    nodes = deployment.listing("nodes")
    known = tuple(node for node in nodes.items if "nodes.os.release" in node.values)
    if not known or (nodes.complete and len(known) == len(nodes.items)):
        return None
    return deployment._replace(listings={**deployment.listings, "nodes": nodes._replace(items=known, complete=True)})


def endings_of(judgement: Judgement) -> tuple[Ending, ...]:
    """Return the end-of-support dates of a deployment. A node's release counts even if other nodes have not reported."""
    endings = life_cycles_of(judgement).endings
    if (known := _known_nodes_only(judgement.deployment)) is None:
        return endings
    listed = {ending.text for ending in endings}
    return (*endings, *(ending for ending in life_cycles_of(judgement._replace(deployment=known)).endings if ending.text not in listed))


class DeploymentAnswers:
    """Judges by the packs of an advisor, whose digest is `policy`."""

    def __init__(self, advisor: Advisor, policy: str, *, notify: bool) -> None:
        self._advisor, self._policy, self._notify = advisor, policy, notify
        self._logged: set[Source] = set()
        self.due_dates = DueDates(self._packs())

    def _packs(self) -> Sequence[Pack]:
        question = self._advisor.question()
        return whole_packs(question.packs, (), question.cache)

    @cached_property
    def _equal_facts(self) -> EqualFacts:
        return EqualFacts(self._packs())

    def result_of(self, advice: Advice) -> Result:
        """Return what is stored of an answer."""
        judgement = advice.judgement
        waivers, day = tuple(status.waiver for status in judgement.waivers), judgement.as_of
        judged = filter(None, (judgement.deployment, _known_nodes_only(judgement.deployment)))
        due = min(self.due_dates.for_reading(Reading(deployment, (), (), waivers), day) for deployment in judged)
        return Result(summary_of(advice.answer, judgement.deployment, endings_of(judgement)), day, due)

    def store(self, database: Database, source: Source, result: Result, *, digest: str = "", run: str = "") -> None:
        """Store an answer in the caller's transaction; with a `digest`, only if the last reading still has it."""
        stored = sources.deployment(database, source.tenant, source.deployment)
        if digest in ("", stored.digest):
            basis, system = Basis(stored.digest, "", result.day, self._policy), JudgedSystem("", stored.name, stored.owner, 0)
            store_answers(database, source, basis, [result.summary], [system], sources.Notes(), StoreOptions(result.due, self._notify, run))

    def postpone(self, database: Database, source: Source, basis: Basis) -> None:
        """Keep a deployment's stored answer under its current name and owner, and make it due; in the caller's transaction."""
        stored, summary = sources.deployment(database, source.tenant, source.deployment), stored_summary(database, source)
        system = JudgedSystem("", stored.name, stored.owner, 0)
        store_answers(database, source, basis, [summary], [system], sources.Notes(), StoreOptions("", self._notify))

    def renew(self, database: Database, due: Sequence[Source], day: str) -> Iterator[dict[Source, Problem]]:
        """Judge deployments for a date, `BATCH` of them per step and commit; yield why any of a batch could not be judged."""
        shared: dict[Hashable, Result] | None = {} if len(due) >= SHARE_FROM else None
        run = new_run()
        for start in range(0, len(due), BATCH):
            results, failures = {}, {}
            for source in due[start : start + BATCH]:
                try:
                    stored = sources.deployment(database, source.tenant, source.deployment)
                except Refusal:
                    continue  # deleted meanwhile
                try:
                    results[source] = (stored.digest, self._judge(stored.known, day, shared))
                except Exception as error:
                    failures[source] = self._problem(source, error)
            if results:
                database.begin()
            for source, (digest, result) in results.items():
                try:
                    self.store(database, source, result, digest=digest, run=run)
                except Refusal:
                    continue
            database.commit()
            yield failures

    def _judge(self, text: str, day: str, shared: dict[Hashable, Result] | None) -> Result:
        known = knowledge_from_json(text)
        key = None if shared is None else self._equal_facts.key(known)
        if shared is not None and (found := shared.get(key)):
            return found
        # Today is not passed by name, so that a waiver ends at its exact moment, as on the deployment's page.
        as_of = None if day == clock.today() else day
        result = self.result_of(self._advisor.check(known.reading, answers=dict.fromkeys(known.nobody_knows), as_of=as_of))
        if shared is not None and len(shared) < SHARED_MAX and not names_a_node(result.summary, known.reading.deployment):
            shared[key] = result
        return result

    def _problem(self, source: Source, error: Exception) -> Problem:
        if isinstance(error, SupportableError):
            return Problem(f"`{source.deployment}`: {error.message}", None, error.hint)
        if source not in self._logged:
            self._logged.add(source)
            _log.error("the deployment %r could not be checked", source.deployment, exc_info=error)
        return Problem(f"`{source.deployment}`: internal error", None, "the console's log has the cause; please report it")
