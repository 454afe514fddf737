"""The entry point for planning: finds the cheapest plan for some evidence, or the reason why there is none.

Waivers in the evidence count as they do in `check`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from functools import partial
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.assuming.missing_nodes import fill_missing_nodes
from supportable.answer.caveats import EndKind
from supportable.answer.due_releases import find_next_steps
from supportable.answer.evaluation.context import context_for_packs
from supportable.answer.judgement import Judgement, make_judgement
from supportable.answer.life_cycle.minor_fixes import find_ended_fixes
from supportable.answer.make import answer_of
from supportable.answer.steps.decide import decide
from supportable.errors import ContradictionError, unknown_word
from supportable.evidence.read import Reading, read_evidence
from supportable.evidence.waiver import Waiver
from supportable.facts.builds import CUMULATIVE_UPDATE, VERSION
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Unknown
from supportable.facts.field_names import MINOR, RELEASE, SYSTEM, SYSTEM_EDITION, SYSTEM_SERVICE_PACK
from supportable.facts.fields import FIELDS
from supportable.instances import rank_instances
from supportable.plan.instances import find_unfit_systems
from supportable.plan.model.carried_rules import find_carried_rules
from supportable.plan.model.cost_model import Model
from supportable.plan.model.dated_packs import PacksByDay
from supportable.plan.model.loading import load_model as load_model
from supportable.plan.model.option_values import Allowed as Allowed
from supportable.plan.model.option_values import field_named as field_named
from supportable.plan.model.option_values import values_by_field as values_by_field
from supportable.plan.model.quotients import divisions_of, multiplied_out, with_quotients
from supportable.plan.model.releases import with_releases, without_false_resets, without_unknown_updates
from supportable.plan.model.successors import on_successor, with_wanted_successor
from supportable.plan.model.topics import kept_together, with_topic_moves, without_guessed_numbers
from supportable.plan.output.formats import FORMATS as FORMATS
from supportable.plan.output.formats import render as render
from supportable.plan.path.deadlines import ExpiryFinder
from supportable.plan.path.path import path_to
from supportable.plan.schedule.advice import Advice, Phase, advice_of, as_advised, phases_for, stopgap_of
from supportable.plan.schedule.after import ResultEvaluator, SharedAnswers
from supportable.plan.schedule.ended_targets import find_ended_targets, without_ended
from supportable.plan.schedule.in_place import find_barriers
from supportable.plan.schedule.lasting import lasting_plan
from supportable.plan.schedule.limits import Limits, UnreadLimit
from supportable.plan.schedule.minor_updates import with_due_update
from supportable.plan.schedule.phases import MIGRATION_FIELDS
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.result import result_of
from supportable.plan.schedule.route import Route, choose_route, without_targets
from supportable.plan.schedule.target_search import PLATFORMS, Constraints, RequirementsByDate, TargetResult, TargetSearch
from supportable.plan.schedule.today import plan_despite_blockers, plan_for_today
from supportable.plan.search.baseline import Baseline, baseline_of, find_extended_life_cycles
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.search_space import SearchSpace
from supportable.plan.search.steps import Alternative, plan_of
from supportable.plan.search.target import wanted
from supportable.policy.engine.clauses import Level, Pack
from supportable.policy.engine.compile import Compiled
from supportable.policy.engine.topics import topics_of, with_unused
from supportable.policy.question import PolicyQuery
from supportable.upgrades.releases import UPDATES_OF, releases_for
from supportable.verdict.waivers import WaiverStatus, status_of, waive

YEARS, LONGER = 3, (6, 4)
"""The default lifetime of a plan in years, and the longer ones that are preferred if they cost little more."""


class Request(NamedTuple):
    """The user's request: the target level, the issuers (empty: all whose rules apply) and the constraints.

    `until`: the date until which the result must stay at the level; by default in three years. `reasons`: also find alternatives and
    explain why there is no cheaper plan, which takes longer than the plan itself. `want`: values that fields must take at any level.
    `certain`: add steps for settings whose assumed values are often wrong. `path`: also order the steps, with at most `out_at_once`
    nodes offline. `in_place`: plan without a new cluster. `unread_limits` are only quoted.
    """

    level: Level = Level.FULL
    issuers: tuple[str, ...] = ()
    keep: tuple[str, ...] = ()
    allow: Allowed = {}  # noqa: RUF012 - never changed
    cost: Path | None = None
    certain: bool = False
    want: Allowed = {}  # noqa: RUF012 - as above
    path: bool = False
    out_at_once: int | None = None
    until: str = ""
    reasons: bool = True
    in_place: bool = False
    unread_limits: tuple[UnreadLimit, ...] = ()

    @property
    def limits(self) -> Limits:
        """The limits that the plan repeats."""
        return Limits(self.keep, self.allow, self.want, self.in_place, self.until)

    @property
    def restrictions(self) -> tuple[str, ...]:
        """The options that limit the values of a field, each with that field."""
        return tuple(self.limits.fields_by_option)


def plan(
    paths: Sequence[Path | str] | Reading, request: Request, question: PolicyQuery, on_progress: Callable[[str], None] | None = None
) -> Planned:
    """Plan for evidence, given as paths or already read. `on_progress` receives progress messages."""
    reading = paths if isinstance(paths, Reading) else read_evidence(paths)
    if reading.instances:
        return _plan_worst_instance(reading, request, question, on_progress)
    deployment = reading.deployment
    planning = Planning(request, question, waivers=reading.waivers, name=deployment.name, topics=topics_of(deployment), about=deployment)
    planned = planning.plan(deployment, on_progress=on_progress or _quietly)
    if planned.ended_targets:
        # People name the next release even if it has ended, because it is often a required stop. The usual plan leads through those.
        usual = plan(reading, request._replace(want=without_ended(request.want, planned.ended_targets)), question, on_progress)
        return usual._replace(limits=request.limits, ended_targets=planned.ended_targets)
    return planned._replace(read=reading.read, unread=reading.unread)


def _plan_worst_instance(reading: Reading, request: Request, question: PolicyQuery, on_progress: Callable[[str], None] | None) -> Planned:
    others = rank_instances(reading, question)
    name = next(iter(others))
    worst = others.pop(name)
    unfit = find_unfit_systems(others.values(), question)
    limits = request.limits
    # What the user asks for stands, with the same warning.
    if unfit and SYSTEM not in (*request.keep, *request.want, *request.allow):
        fitting = tuple(release for release in FIELDS[SYSTEM].values if release not in unfit)
        request = request._replace(allow={**request.allow, SYSTEM: fitting})
    planned = plan(worst, request, question, on_progress)
    return planned._replace(instance=name, other_instances=tuple(others), unfit_systems=tuple(unfit), limits=limits)


def _quietly(_: str) -> None:
    """Ignore a progress message."""


class Planning:
    """Plans for many deployments with one request, computing what depends only on the packs once."""

    def __init__(
        self,
        request: Request,
        question: PolicyQuery,
        *,
        waivers: Sequence[Waiver] = (),
        name: str = "",
        topics: Collection[str] = (),
        about: Deployment | None = None,
    ) -> None:
        """`waivers` belong to the deployment called `name`. `topics` are those stated by any of the deployments.

        If all plans are `about` one deployment, the packs of uninvolved issuers are not loaded.
        """
        self.topics = topics = with_quotients(topics)
        self.request, self.question, self._waivers, self._name = request, question, waivers, name
        model = load_model(request.cost, min(question.as_of, question.known))
        model = with_wanted_successor(model, request.want.get(SYSTEM, ()))
        if CUMULATIVE_UPDATE not in (*request.want, *request.allow):
            model = without_unknown_updates(model)
        self.until = request.until or years_after(question.as_of, YEARS)
        changes_vendor = about is not None and on_successor(fill_missing_nodes(about).deployment, model) is not None
        self.packs = PacksByDay(question, topics, None if waivers or changes_vendor else about)
        self.model = with_topic_moves(
            with_releases(model, (compiled.pack for compiled in self.packs.today)), topics, (pack.whole for pack in self.packs.dated())
        )
        _check_issuers(request.issuers, {compiled.pack.issuer for compiled in self.packs.today})
        self.selected_packs = [compiled for compiled in self.packs.today if not request.issuers or compiled.pack.issuer in request.issuers]
        self._issuers = tuple(dict.fromkeys(compiled.pack.issuer for compiled in self.selected_packs))
        self._requirement_sets: dict[object, RequirementsByDate] = {}
        self._days: dict[object, ExpiryFinder] = {}
        self._shared: dict[tuple[str, bool], SharedAnswers] = {}
        self._answering: dict[object, Callable[[Deployment], ResultEvaluator]] = {}

    @property
    def whole(self) -> tuple[Pack, ...]:
        """All packs, with all their dates."""
        return tuple(pack.whole for pack in self.packs.dated())

    def _waivers_on(self, day: str) -> tuple[WaiverStatus, ...]:
        if not self._waivers:
            return ()
        then = self.question if day == self.question.as_of else self.question._replace(as_of=day, now="")
        return status_of(self._waivers, [compiled.pack for compiled in self.packs.on(day)], self._name, then)

    def _shared_on(self, day: str, *, brief: bool) -> SharedAnswers:
        return self._shared.setdefault((day, brief), SharedAnswers(brief=brief))

    def _answers_on(self, day: str, deployment: Deployment, *, involved: tuple[str, ...], brief: bool) -> ResultEvaluator:
        key = (day, involved, brief)
        if key not in self._answering:
            waivers = self._waivers_on(day)
            packs = [waive(compiled, waivers) for compiled in self.packs.on(day, involved)]
            shared = self._shared_on(day, brief=brief)
            self._answering[key] = partial(
                ResultEvaluator,
                packs=packs,
                as_of=day,
                published=self.question.known,
                waivers=waivers,
                shared=shared,
                available=self.selected_packs,
            )
        return self._answering[key](deployment)

    def plan(
        self, known: Deployment, *, on_progress: Callable[[str], None] = _quietly, among_many: bool = False, before: Answer | None = None
    ) -> Planned:
        """Return one deployment's plan. With `among_many`, a named issuer need not apply; `before` is the current answer, if known."""
        attempt = partial(self._plan, known, on_progress, before, among_many=among_many, joining=())
        usual = attempt(in_place=False)
        steps = usual.advice.steps if usual.advice else []
        # A plan that needs no new machines anyway stays as it is.
        if not self.request.in_place or not any(done.builds for done in steps):
            return usual
        barriers = find_barriers(usual.plan.deployment.node_views(), steps)
        return attempt(in_place=True)._replace(barriers=tuple(barriers))

    def _joining(self, plan: TargetResult, answers: ResultEvaluator, involved: tuple[str, ...]) -> tuple[str, ...]:
        """Return the vendors that a move to another platform, system or service pack brings in. Their rules must hold too."""
        if not plan.exists or plan.changed_fields.isdisjoint((*PLATFORMS, SYSTEM, SYSTEM_SERVICE_PACK)):
            return ()
        after = context_for_packs(result_of(answers.read, plan.planner, plan.choice), self.selected_packs, applying=())
        return tuple(issuer for issuer in after.involved if issuer not in involved)

    def _last_day(self, answers: ResultEvaluator) -> str:
        """Return the day until which a plan must last. A migration at the end of extended support must gain at least a year."""
        ends = () if self.request.until else answers.end_dates(answers.read)
        extended = (end.day for end in ends if end.kind is EndKind.OFFER and end.day < self.until)
        return max((self.until, *(years_after(day, 1) for day in extended)))

    def _route(self, baseline: Baseline, judgement: Judgement, until: str, *, in_place: bool) -> Route:
        """Return the route that `check` names, within the user's limits. Own prices or an own date choose the releases instead."""
        request = self.request
        decision = decide(baseline.assessment, as_of=judgement.as_of)
        steps = find_next_steps(decision, baseline.assessment, judgement)
        route = choose_route(steps, until, request.limits._replace(in_place=in_place))
        unreleased = self.model.not_yet
        if any(value in unreleased.get(field, ()) for field, value in route.destinations.items()):
            return Route(in_place=in_place)  # `--known` is earlier than the date of the plan.
        if request.cost:
            return Route(easiest=route.easiest, in_place=in_place)
        return without_targets(route) if request.until else route

    def _plan(
        self,
        known: Deployment,
        on_progress: Callable[[str], None],
        before: Answer | None,
        *,
        among_many: bool,
        joining: tuple[str, ...],
        in_place: bool,
    ) -> Planned:
        request, question = self.request, self.question
        model = without_false_resets(without_guessed_numbers(self.model, known), known)
        waivers = self._waivers_on(question.as_of)
        judgement = make_judgement(
            with_unused(known, self.topics), self.selected_packs, as_of=question.as_of, known=question.known, waivers=waivers
        )
        read = judgement.in_effect
        memory = self._shared_on(question.as_of, brief=among_many).memory
        baseline = baseline_of(judgement, model, request.want, request.certain, memory=memory)
        # The answer and the route are those of `check`, which is not told of unused topics.
        judgement = judgement._replace(deployment=known)
        # If the model lets plans guess the identifying fields, any issuer may turn out to be involved.
        first = baseline.first if model.first else ()
        named = () if among_many else request.issuers
        involved = named or ((*baseline.involved, *joining) if first == baseline.first else self._issuers)
        answers_on = partial(self._answers_on, deployment=read, involved=involved, brief=among_many)
        divisions = divisions_of(known, model, request.allow, request.want)
        carried = find_carried_rules(baseline.context, baseline.failures)
        answers, key = answers_on(question.as_of), (named, involved, divisions, carried)
        keep = kept_together((*request.keep, *_releases_of_wanted_updates(request, known)), known)
        terms = Constraints(
            request.level,
            named,
            keep,
            {**_find_unplanned_versions(request, known, model), **request.allow},
            model,
            (wanted(request.want),) if request.want else (),
            has_own_prices=request.cost is not None,
            in_place=in_place,
        )

        def packs_on(day: str) -> list[Compiled]:
            return carried.apply_to(multiplied_out(answers_on(day).packs, divisions))

        search = TargetSearch(baseline, packs_on(question.as_of), packs_on, terms, planner_for, self._requirement_sets.setdefault(key, {}))
        if extended := find_extended_life_cycles(request.want, baseline, search.requirement_set):
            search.blockers |= extended
            search.terms = terms._replace(keep=(*keep, SYSTEM_EDITION))
        if in_place:
            search.exclude_new_machines()
        if not among_many:
            _check_conflicts(judgement, search.requirement_set.fields)
        if key not in self._days:
            self._days[key] = ExpiryFinder(search.requirement_set, self.packs.dated(involved), question.as_of, question.known, certain=True)
        answers.documents, answers.days = question.documents, self._days[key]
        until = self._last_day(answers)
        on_progress(f"searching for changes that stay supported until {until}")
        longer = () if request.until else tuple(years_after(question.as_of, years) for years in LONGER)
        # `check` has no answer for single documents, and a fleet shares its answers.
        before = answers.answer_for(read, before) if among_many or question.documents else answer_of(judgement)
        now = plan_for_today(search, answers, before)
        if not named and (more := self._joining(now, answers, (*involved, *joining))):
            return self._plan(known, on_progress, before, among_many=among_many, joining=(*joining, *more), in_place=in_place)
        route = self._route(baseline, judgement, until, in_place=in_place)
        lasting = partial(lasting_plan, search, until=until, longer=longer, answers=answers, route=route)
        reached = lasting(now)
        if request.reasons:
            on_progress("searching for alternatives and ruling out cheaper plans")
        result = plan_of(
            reached.planner, answers.packs, reached.found, first=first, must_ask=baseline.waits_for_system, reasons=request.reasons
        )
        result = with_due_update(result, reached.planner, answers, until)
        way = result.ways[0] if result.ways else None
        meanwhile: tuple[Phase, ...] = ()
        is_blocked = bool(result.core) and way is None and not among_many
        ended_targets = find_ended_targets(request.want, answers) if is_blocked else ()
        if is_blocked and not ended_targets:
            partly = lasting(plan_despite_blockers(search, now, answers, before))
            meanwhile = tuple(phases_for(partly, answers, route))
        advice = advice_of(way, reached.planner, answers, answers_on, until, before=before, route=route, meanwhile=meanwhile)
        advice = advice._replace(stopgap=stopgap_of(advice, now, answers=answers))
        if result.met:
            advice = advice._replace(ended_fixes=find_ended_fixes(baseline.context, as_of=question.as_of))
        path = None
        if request.path and way is not None:
            on_progress("ordering the steps")
            path = path_to(*_first_work(search, reached, way, advice), request.out_at_once, answers.find_last_day)
        return Planned(
            plan=result._replace(ways=(as_advised(way, advice), *result.ways[1:])) if way is not None else result,
            model=model,
            as_of=question.as_of,
            known=question.known,
            certain=request.certain,
            read=(),
            unread=(),
            path=path,
            until=until,
            advice=advice,
            restrictions=request.restrictions,
            limits=request.limits,
            unread_limits=request.unread_limits,
            ended_targets=ended_targets,
            has_own_prices=request.cost is not None,
        )


def _releases_of_wanted_updates(request: Request, known: Deployment) -> tuple[str, ...]:
    """Return the releases of which only an update is wanted. The same number means nothing in another release."""
    updated = {RELEASE if field == VERSION else UPDATES_OF.get(field) for field in request.want}
    updated -= {*request.want, *request.allow}
    return tuple(release for release in (RELEASE, SYSTEM) if release in updated and release in known.node_views()[0])


def _find_unplanned_versions(request: Request, known: Deployment, model: Model) -> Allowed:
    """Return the wanted versions that a plan would not change by itself, such as those of which no pack lists the releases."""
    unplanned = {}
    for field, values in request.want.items():
        is_unlisted = field in model.listed_only and releases_for(field, known.node_views()[0]) is None
        if FIELDS[field].kind == "version" and (is_unlisted or field not in model.moves):
            unplanned[field] = values
    return unplanned


def _first_work(search: TargetSearch, reached: TargetResult, way: Alternative, advice: Advice) -> tuple[SearchSpace, Choice]:
    """Return the search space and the changes of the work that is due first. Later work is ordered by the plan that is made then."""
    chosen = advice.leading.choice if advice.leading is not None else way.choice
    needs_update = any(step.field == MINOR for step in advice.first)
    due = {slot: value for slot, value in chosen.items() if slot[0] != MINOR or needs_update or slot in way.choice}
    small = [step.field for step in takewhile(lambda step: step.field not in MIGRATION_FIELDS, advice.first)]
    return search.rollout_space(reached.opened, due, first=small)


def years_after(day: str, years: int) -> str:
    """Return the same date some years later; 29 February becomes the 28th.

    >>> years_after("2024-02-29", 3)
    '2027-02-28'
    """
    year, _, rest = day.partition("-")
    return f"{min(9999, int(year) + years):04}-{'02-28' if rest == '02-29' else rest}"


def _check_issuers(named: Iterable[str], known: Iterable[str]) -> None:
    for issuer in named:
        if issuer not in known:
            raise unknown_word(issuer, sorted(known), "vendor")


def _check_conflicts(judgement: Judgement, fields: Iterable[str]) -> None:
    """Raise an error if the sources disagree about a fact that the plan depends on."""
    for name, reason in _disputed(judgement.deployment, fields):
        message = f"cannot plan because of a contradiction: `{name[0]}`{name[1]} is unknown, since {reason}"
        error = ContradictionError(message, None, f"decide which source is right; `supportable facts --why {name[0]} PATH` shows both")
        error.headline = answer_of(judgement).headline
        raise error


def _disputed(deployment: Deployment, fields: Iterable[str]) -> Iterator[tuple[tuple[str, str], str]]:
    """Yield each disputed field (with its item) and listing, with the reason."""
    listings: dict[str, None] = {}
    for field in fields:
        listing = FIELDS[field].listing
        owners = [("", deployment.fact(field))]
        if listing is not None:
            listings[listing] = None
            owners = [(f" of {item.name}", item.fact(field)) for item in deployment.listing(listing).items]
        yield from (((field, owner), fact.reason) for owner, fact in owners if isinstance(fact, Unknown) and fact.disputed)
    yield from (((listing, ""), deployment.listing(listing).reason) for listing in listings if deployment.listing(listing).disputed)


def planner_for(space: SearchSpace) -> Planner:
    """Return a planner that falls back on the MaxSAT solver if the extra `plan` is installed."""
    from supportable.plan.search import maxsat

    return Planner(space, maxsat if maxsat.installed() else None)
