"""Checks the deployments that a plan passes through, as `check` does, and caches their answers and end dates."""

from collections.abc import Callable, Hashable, Sequence
from functools import partial
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.answer.caveats import EndKind
from supportable.answer.details import add_details
from supportable.answer.evaluation.context import RuleContext, context_among_many, context_of
from supportable.answer.evaluation.evaluator import SharedCache
from supportable.answer.judgement import Judgement, make_judgement
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.life_cycle.minor_fixes import choose_update
from supportable.answer.next_step import Target
from supportable.answer.problems.failures import Failure
from supportable.answer.programs.judged import JudgedProgram
from supportable.answer.status import NOT_COVERED, OPEN, SUPPORTED
from supportable.answer.steps.decide import decide
from supportable.answer.steps.put_into_words import ReplyFrame, put_into_words
from supportable.facts.contracts import with_active_contracts
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_MINOR_RELEASE
from supportable.formatting.words import joined
from supportable.plan.path.deadlines import ExpiryFinder, LastDay, state_key
from supportable.plan.search.requirements import Requirement
from supportable.policy.engine.compile import Compiled
from supportable.verdict.waivers import WaiverStatus

ANSWERS_MAX = 2_000


class SharedAnswers:
    """A cache of answers for one date, shared by a fleet's plans. Their `brief` answers omit passed checks and notes on documents."""

    def __init__(self, *, brief: bool = False) -> None:
        self.brief = brief
        self.memory = SharedCache()
        self.answers: dict[Hashable, Answer] = {}
        self.end_dates: dict[Hashable, tuple[EndDate, ...]] = {}
        self.failures: dict[Hashable, tuple[Failure, ...]] = {}

    def make_room(self) -> None:
        if self.memory.is_full:
            self.memory = SharedCache()
        if len(self.answers) > ANSWERS_MAX:
            self.answers, self.end_dates, self.failures = {}, {}, {}


class CheckedState(NamedTuple):
    """A deployment, the answer of `check` for it, and the failures behind that answer."""

    deployment: Deployment
    answer: Answer
    failures: tuple[Failure, ...]


class ResultEvaluator:
    """Checks one deployment, and what a plan makes of it, against the packs of one date."""

    def __init__(
        self,
        deployment: Deployment,
        packs: Sequence[Compiled],
        as_of: str,
        published: str,
        waivers: tuple[WaiverStatus, ...],
        shared: SharedAnswers,
        available: Sequence[Compiled],
    ) -> None:
        self.deployment, self.packs, self.as_of, self.published, self.waivers = deployment, packs, as_of, published, waivers
        self.known = fill_missing_nodes(deployment).deployment
        """The deployment in which a node without evidence is like the others."""
        self.documents: tuple[str, ...] = ()
        """The documents that the user restricted the plan to, if any."""
        self.expiry_finder: ExpiryFinder | None = None
        """Finds the dates on which the rules themselves change. Only the evaluator for the plan's own date is given one."""
        self._available_packs = available
        """All selected packs. Those of vendors that are not involved give an answer its warnings."""
        self._cache = shared
        self._cache.make_room()
        self._issuers = frozenset(compiled.pack.issuer for compiled in packs)
        self.is_brief = self._cache.brief and not waivers
        self._assessments: dict[Hashable, RuleEvaluation] = {}

    def failures(self, deployment: Deployment) -> tuple[Failure, ...]:
        return self._look_up(self._cache.failures, deployment, lambda: self._assess(deployment).failures)

    def end_dates(self, deployment: Deployment) -> tuple[EndDate, ...]:
        """Return the ends of support that lie ahead for a deployment."""
        return self._look_up(self._cache.end_dates, deployment, lambda: self._assess(deployment).end_dates)

    def list_programs(self, deployment: Deployment) -> tuple[JudgedProgram, ...]:
        """Return the programs that have end dates."""
        return self._assess(deployment).programs

    def list_further_programs(self, deployment: Deployment) -> tuple[JudgedProgram, ...]:
        """Return the programs without the main application, which counts as one if it is a distribution's package."""
        assessment = self._assess(deployment)
        dated = assessment.dated_programs
        return (*assessment.ruled_programs, *(dated[1:] if assessment.normalised.main_package else dated))

    def stream_end(self, deployment: Deployment) -> EndDate | None:
        """Return the first day on which the nodes' minor release stops getting fixes that a later one still gets."""
        if all(OS_MINOR_RELEASE not in node.values for node in deployment.nodes):
            return None
        deadlines = self._assess(deployment).list_deadlines(self.as_of)
        return next((end for end in deadlines if end.kind is EndKind.STREAM), None)

    def find_last_day(self, deployment: Deployment) -> LastDay:
        """Return the last day on which a state of a rollout keeps the level, if its nodes stay on their minor release."""
        assert self.expiry_finder is not None
        last, stream = self.expiry_finder.find_last_day(deployment), self.stream_end(deployment)
        if stream is None or (last.day is not None and last.day <= stream.day):
            return last
        rule = Requirement(number=0, clause=stream.rule.clause, pack=stream.rule.pack, fields=stream.rule.fields)
        return LastDay(stream.day, (rule,)) if rule.level < self.expiry_finder.requirement_set.level else last

    def update_outlasting(self, deployment: Deployment, day: str) -> Target | None:
        """Return the minor release that `check` advises for lasting beyond a day."""
        return choose_update(self._assess(deployment).context, as_of=self.as_of, outlasting=day)

    def answer_for(self, deployment: Deployment, known_answer: Answer | None = None) -> Answer:
        return self._look_up(self._cache.answers, deployment, lambda: known_answer or self._build_answer(deployment))

    def check(self, deployment: Deployment) -> CheckedState:
        return CheckedState(deployment, self.answer_for(deployment), self.failures(deployment))

    def _look_up[Result](self, cache: dict[Hashable, Result], deployment: Deployment, compute: Callable[[], Result]) -> Result:
        key = (self._issuers, self.documents, state_key(deployment))
        if key not in cache:
            cache[key] = compute()
        return cache[key]

    def _assess(self, deployment: Deployment) -> RuleEvaluation:
        return self._look_up(self._assessments, deployment, lambda: self._evaluate_rules(deployment))

    def _evaluate_rules(self, deployment: Deployment) -> RuleEvaluation:
        judgement = None if self.is_brief else self._judge(deployment)  # A brief answer needs no verdict on each clause.
        sharing = self._issuers if self.is_brief and self.deployment.programs else None
        return assess(with_active_contracts(deployment, self.as_of), partial(self._context_for, judgement=judgement), sharing)

    def _context_for(self, deployment: Deployment, judgement: Judgement | None) -> RuleContext:
        memory = self._cache.memory
        if judgement is None:
            context = context_among_many(deployment, self.packs, memory)
        else:
            context = context_of(judgement._replace(deployment=deployment))
        return context._replace(cache=memory, available=self._available_packs, as_of=self.as_of)

    def _judge(self, deployment: Deployment) -> Judgement:
        return make_judgement(deployment, self.packs, as_of=self.as_of, known=self.published, waivers=self.waivers)

    def _build_answer(self, deployment: Deployment) -> Answer:
        assessment = self._assess(deployment)
        decision = decide(assessment, as_of=self.as_of)
        if not self.is_brief:
            decision = add_details(decision, assessment, self._judge(deployment))
        if not self.documents or decision.status != NOT_COVERED:
            return put_into_words(decision)
        # The user chose the documents, so what they do not cover is no gap.
        assumed_fields = {field for assumed in decision.assumed for field in assumed.fields}
        if any(assumed_fields.isdisjoint(question.fields) for question in decision.questions):
            status, headline = OPEN, f"More information needed to apply {joined(self.documents)}"
        else:
            status, headline = SUPPORTED, f"No rule of {joined(self.documents)} fails"
        return put_into_words(decision._replace(status=status, gaps=(), unchecked=()), ReplyFrame(headline))
