"""What the stages of a plan share: the user's request, the vendors' rules, the possible changes with their prices, and caches.

It is computed once, because a fleet has many plans. A *pack* has the rules of one vendor, its *issuer*. A *topic* is something that a
system may use, such as `uses.antivirus`; its rules are loaded only if a system states it.
"""

from collections.abc import Callable, Collection, Hashable
from copy import copy
from functools import partial
from typing import Self

from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.answer.judgement import Judgement, make_judgement
from supportable.answer.recommendation import YEARS
from supportable.errors import unknown_word
from supportable.evidence.read import Reading
from supportable.evidence.waiver import Waiver
from supportable.facts.builds import CUMULATIVE_UPDATE
from supportable.facts.dates import years_after
from supportable.facts.deployment import Deployment
from supportable.facts.extras import NO_EXTRAS
from supportable.facts.field_names import OS_RELEASE
from supportable.plan.model.cost_model import CostModel
from supportable.plan.model.dated_packs import PacksByDay
from supportable.plan.model.loading import load_model
from supportable.plan.model.quotients import with_quotients
from supportable.plan.model.releases import with_releases, without_unknown_updates
from supportable.plan.model.successors import on_successor, with_wanted_successor
from supportable.plan.model.topics import with_topic_moves
from supportable.plan.path.deadlines import ExpiryFinder
from supportable.plan.schedule.evaluator import ResultEvaluator, SharedAnswers
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.target_search import DatedRequirements
from supportable.plan.stages.request import Request
from supportable.policy.cache import Cache
from supportable.policy.engine.clauses import Pack
from supportable.policy.question import PolicyQuery
from supportable.verdict.waivers import WaiverStatus, check_waivers, waive

type Progress = Callable[[str], None]


class SharedWork:
    """The packs, the cost model and the caches for one request."""

    def __init__(self, request: Request, question: PolicyQuery, *, topics: Collection[str] = (), only_for: Reading | None = None) -> None:
        """`topics` are those that any of the systems states. If the plans are `only_for` one system, its waivers count."""
        self.request, self.question, self._only_for = request, question, only_for
        self.asides = only_for.asides if only_for else NO_EXTRAS
        """What the evidence holds besides the system's facts, such as servers outside the cluster."""
        self.until = request.until or years_after(question.as_of, YEARS)
        self.on_progress: Progress = lambda _: None

        model = load_model(request.cost, min(question.as_of, question.known), roadmap_day=question.as_of)
        model = with_wanted_successor(model, request.want.get(OS_RELEASE, ()))
        if CUMULATIVE_UPDATE not in (*request.want, *request.allow):
            model = without_unknown_updates(model)
        self._model_without_rules, self.pack_cache = model, Cache(question.cache)
        self._load_rules(topics)

    def _load_rules(self, topics: Collection[str]) -> None:
        """Load the packs with their rules on these topics, and start all that follows from them anew."""
        request, only_for, model = self.request, self._only_for, self._model_without_rules
        self.topics = with_quotients(topics)
        about = only_for.deployment if only_for and not _may_involve_other_vendors(only_for, model) else None
        self.packs = PacksByDay(self.question, self.topics, about, self.pack_cache)
        model = with_releases(model, (compiled.pack for compiled in self.packs.today))
        self.model = with_topic_moves(model, self.topics, (pack.whole for pack in self.packs.dated()))

        known_issuers = {compiled.pack.issuer for compiled in self.packs.today}
        for issuer in request.issuers:
            if issuer not in known_issuers:
                raise unknown_word(issuer, sorted(known_issuers), "vendor")
        self.selected_packs = [compiled for compiled in self.packs.today if not request.issuers or compiled.pack.issuer in request.issuers]
        self.issuers = tuple(dict.fromkeys(compiled.pack.issuer for compiled in self.selected_packs))

        self._last_with_waivers: dict[tuple[Waiver, ...], Self] = {}
        self._start_caches()

    def _start_caches(self) -> None:
        # `scope.py` fills the first two, `make.py` the third, and `paid_terms.py` the fourth.
        self.requirement_sets: dict[Hashable, DatedRequirements] = {}
        self.expiry_finders: dict[Hashable, ExpiryFinder] = {}
        self.main_plans: dict[Hashable, Planned] = {}
        self.paid_plans: dict[Hashable, Planned] = {}
        self._answers: dict[Hashable, SharedAnswers] = {}
        self._evaluator_factories: dict[Hashable, partial[ResultEvaluator]] = {}

    def with_topics(self, topics: Collection[str]) -> Self:
        """Return the same request for systems that state only these topics."""
        other = copy(self)
        other._load_rules(topics)
        return other

    def with_request(self, request: Request) -> Self:
        """Return the same work for a request with other limits. Its level, prices and last day must be the same."""
        other = copy(self)
        other.request = request
        if request.want != self.request.want:
            # The compiled requirements include the `--want` values.
            other.requirement_sets, other.expiry_finders = {}, {}
        return other

    def with_waivers(self, waivers: tuple[Waiver, ...]) -> Self:
        """Return the work for the systems of a fleet that have these waivers. It shares the packs and prices, but no result."""
        if not waivers:
            return self
        if waivers not in self._last_with_waivers:
            other = copy(self)
            other._only_for = Reading(Deployment(""), read=(), unread=(), waivers=waivers)
            other._start_caches()
            self._last_with_waivers.clear()
            self._last_with_waivers[waivers] = other
        return self._last_with_waivers[waivers]

    @property
    def whole(self) -> tuple[Pack, ...]:
        """All packs, with the rules for all dates."""
        return tuple(pack.whole for pack in self.packs.dated())

    def judge(self, deployment: Deployment) -> Judgement:
        """Judge a deployment on the date of the plan."""
        as_of, known = self.question.as_of, self.question.known
        return make_judgement(deployment, self.selected_packs, as_of=as_of, known=known, waivers=self._waivers_on(as_of))

    def answers_on(self, day: str, *, brief: bool) -> SharedAnswers:
        """Return the cache of a day's answers. The `brief` ones, for fleets, omit the checks that passed."""
        return self._answers.setdefault((day, brief), SharedAnswers(brief=brief))

    def evaluator_on(self, day: str, deployment: Deployment, *, involved: tuple[str, ...], brief: bool) -> ResultEvaluator:
        """Return what checks a deployment, and the states of its plan, against a day's rules of the `involved` vendors."""
        key = (day, involved)
        if key not in self._evaluator_factories:
            waivers = self._waivers_on(day)
            packs = [waive(compiled, waivers) for compiled in self.packs.on(day, involved)]
            factory = partial(ResultEvaluator, packs=packs, as_of=day, published=self.question.known, waivers=waivers)
            self._evaluator_factories[key] = factory
        return self._evaluator_factories[key](deployment, shared=self.answers_on(day, brief=brief), available=self.selected_packs)

    def _waivers_on(self, day: str) -> tuple[WaiverStatus, ...]:
        reading = self._only_for
        if reading is None or not reading.waivers:
            return ()
        query_on_day = self.question if day == self.question.as_of else self.question._replace(as_of=day, now="")
        return check_waivers(reading.waivers, [compiled.pack for compiled in self.packs.on(day)], reading.deployment.name, query_on_day)


def _may_involve_other_vendors(reading: Reading, model: CostModel) -> bool:
    """Return whether a plan may need packs that do not apply to the system today, as when CentOS 7 is replaced by RHEL."""
    changes_vendor = on_successor(fill_missing_nodes(reading.deployment).deployment, model) is not None
    return changes_vendor or bool(reading.waivers or reading.asides.non_member_servers)
