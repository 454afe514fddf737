"""The entry point for planning: finds the cheapest plan for some evidence, or the reason why there is none.

`Planning._plan` runs the stages of one plan. Each function above it deals with one complication, and calls the next: words that were not
understood, several instances of SQL Server, a wanted release that has ended, further programs on the machines, and `--in-place`.
"""

from collections.abc import Iterable, Sequence
from functools import partial
from pathlib import Path

from supportable.answer.answer import Answer
from supportable.answer.evaluation.same_facts import identify_facts
from supportable.answer.moved_deployment import with_new_releases
from supportable.answer.programs.main_program import with_named_programs
from supportable.checking.check import check_reading
from supportable.checking.instances import rank_instances
from supportable.evidence.read import Reading, read_evidence
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.instances import has_other_machine
from supportable.facts.short_term import long_term_only
from supportable.plan.schedule.ended_targets import without_ended
from supportable.plan.schedule.in_place import find_barriers
from supportable.plan.schedule.planned import Instances, Planned, UnclearRequest
from supportable.plan.stages.finishing import finish_upgrade
from supportable.plan.stages.horizon import find_nearer_horizon
from supportable.plan.stages.kept_updates import drop_alternatives_through_kept, exclude_barred_target, find_kept_obstacles
from supportable.plan.stages.order import check_each_state, put_in_order
from supportable.plan.stages.preliminary import PreliminaryWork, change_edition_first, change_settings_first, prepend_work
from supportable.plan.stages.report import gather_report, with_cutovers_last, without_steps
from supportable.plan.stages.request import Request
from supportable.plan.stages.scope import apply_limits
from supportable.plan.stages.shared_work import Progress, SharedWork
from supportable.plan.stages.start import find_start
from supportable.plan.stages.targets import choose_targets
from supportable.plan.stages.unread_words import drop_unread_words, list_unread_words
from supportable.policy.engine.clauses import fields_read
from supportable.policy.engine.topics import topics_of
from supportable.policy.question import PolicyQuery
from supportable.upgrades.pairs import PairStatus

_MAIN_PLANS_MAX = 200


def plan(paths: Sequence[Path | str] | Reading, request: Request, question: PolicyQuery, on_progress: Progress | None = None) -> Planned:
    """Plan for evidence, given as paths or already read. Its waivers count as they do in `check`.

    Typed words that were not read leave no steps, unless the request says to ignore them. Neither does a target that is in doubt.
    """
    reading = paths if isinstance(paths, Reading) else read_evidence(paths)
    unread = tuple(list_unread_words(reading.deployment))
    ignored: tuple[str, ...] = ()
    if unread and request.ignore_unread:
        reading = reading._replace(deployment=drop_unread_words(reading.deployment))
        unread, ignored = (), unread
    plan_for = partial(_plan_worst_instance if reading.instances else _plan_reading, reading, question=question, on_progress=on_progress)
    if not (unread or request.choices):
        return plan_for(request)._replace(ignored_words=ignored)
    planned = without_steps(plan_for(request._replace(path=False, reasons=False)))
    return planned._replace(unclear=UnclearRequest(unread, request.unread_limits, request.choices), ignored_words=ignored)


def _plan_worst_instance(reading: Reading, request: Request, question: PolicyQuery, on_progress: Progress | None) -> Planned:
    """Plan for the instance with the worst answer, on an operating system to which the others can follow."""
    readings = rank_instances(reading, question)
    worst, *others = readings
    unfit = _find_unfit_systems([readings[name] for name in others], question)
    limits = request.limits
    # If the user has chosen the operating system, the plan only warns.
    if unfit and OS_RELEASE not in limits.fields:
        fitting = tuple(release for release in long_term_only(OS_RELEASE, FIELDS[OS_RELEASE].values) if release not in unfit)
        request = request._replace(allow={**request.allow, OS_RELEASE: fitting})
    planned = _plan_reading(readings[worst], request, question, on_progress)
    typed_options = tuple(option for option in planned.limit_effects.options if option in limits.fields_by_option)
    effects = planned.limit_effects._replace(options=typed_options)
    return planned._replace(instances=Instances(worst, tuple(others), tuple(unfit)), limits=limits, limit_effects=effects)


def _find_unfit_systems(others: Iterable[Reading], question: PolicyQuery) -> list[str]:
    """Return the later releases of the operating system on which an instance would get a new problem."""
    unfit: dict[str, None] = {}
    for reading in others:
        deployment = reading.deployment
        installed = {node.values.get(OS_RELEASE) for node in deployment.nodes}
        failed = _list_failed_rules(reading, question)
        for family in FIELDS[OS_RELEASE].families:
            newest = max((position for position, release in enumerate(family) if release in installed), default=len(family))
            for release in long_term_only(OS_RELEASE, family[newest + 1 :]):
                upgraded = with_new_releases(deployment, {OS_RELEASE: release})
                if _list_failed_rules(reading._replace(deployment=upgraded), question) - failed:
                    unfit[release] = None
    return list(unfit)


def _list_failed_rules(reading: Reading, question: PolicyQuery) -> set[str]:
    """Return the failed requirements that read both the application's release and the operating system."""
    findings = [finding for verdict in check_reading(reading, question).verdicts for finding in verdict.opened_findings]
    failed = [finding for finding in findings if finding.clause.kind == "requirement" and finding.outcome == "false"]
    pair = {WORKLOAD_RELEASE, OS_RELEASE}
    return {finding.clause.id for finding in failed if pair.issubset(fields_read(finding.clause, finding.pack.matrices))}


def _plan_reading(reading: Reading, request: Request, question: PolicyQuery, on_progress: Progress | None) -> Planned:
    planning = Planning(request, question, topics=topics_of(reading.deployment), only_for=reading)
    if on_progress:
        planning.on_progress = on_progress
    planned = planning.plan(reading.deployment)
    if ended := planned.limit_effects.ended_targets:
        # People name the next release even if it has ended, because it is often a required stop. The usual plan leads through those.
        usual_plan = _plan_reading(reading, request._replace(want=without_ended(request.want, ended)), question, on_progress)
        return usual_plan._replace(limits=request.limits, limit_effects=usual_plan.limit_effects._replace(ended_targets=ended))
    return planned._replace(basis=planned.basis._replace(read=reading.read, unread=reading.unread))


def _needs_new_machine(planned: Planned) -> bool:
    """Return whether a single server would get a release that no table lists for its ended system. `programs.py` then tries a move."""
    step = planned.advice.step_on_ended_system
    return step is not None and step.pair is PairStatus.NO_TABLE and planned.advice.is_single_machine


class Planning(SharedWork):
    """Plans for one or many deployments with one request."""

    def plan(self, deployment: Deployment, *, among_many: bool = False, before: Answer | None = None) -> Planned:
        """Return one deployment's plan. `among_many` says that it is one of a fleet; `before` is its answer, if the caller has that."""
        deployment = with_named_programs(deployment)
        if deployment.terms:
            # Imported lazily for fast startup: most systems have no terms.
            from supportable.plan.stages.paid_terms import plan_with_terms

            return plan_with_terms(self, lambda settled: self.plan(settled, among_many=among_many), deployment, before)
        if not (deployment.programs or has_other_machine(deployment)):
            planned = self._plan_one_application(deployment, before, among_many=among_many)
            if not _needs_new_machine(planned):
                return with_cutovers_last(planned)
        # Imported lazily for fast startup: most systems have one application.
        from supportable.plan.stages.programs import plan_with_programs

        return plan_with_programs(self, self._plan_main, deployment, among_many=among_many, before=before)

    def _plan_main(self, request: Request, main: Deployment, *, among_many: bool) -> Planned:
        """Return one plan for all systems of a fleet that differ only in their further programs."""
        key = (repr(request), identify_facts(main), main.programs, among_many)
        if key not in self.main_plans:
            if len(self.main_plans) >= _MAIN_PLANS_MAX:
                self.main_plans.clear()
            self.main_plans[key] = self.with_request(request)._plan_one_application(main, before=None, among_many=among_many)
        return self.main_plans[key]

    def _plan_one_application(self, deployment: Deployment, before: Answer | None, *, among_many: bool) -> Planned:
        """Make the usual plan. If it needs new machines in spite of `--in-place`, make another, and say what that cannot reach."""
        usual_plan = self._plan(deployment, before, among_many=among_many, in_place=False)
        steps = usual_plan.advice.steps
        if not self.request.in_place or not any(step.builds for step in steps):
            return usual_plan
        barriers = find_barriers(usual_plan.plan.deployment.node_views(), steps)
        planned = self._plan(deployment, before, among_many=among_many, in_place=True)
        return planned._replace(limit_effects=planned.limit_effects._replace(barriers=tuple(barriers)))

    def _plan(self, deployment: Deployment, before: Answer | None, *, among_many: bool, in_place: bool) -> Planned:
        """Make one plan, by running the stages in order."""

        def continue_after(preliminary: PreliminaryWork) -> Planned:
            rest = self._plan(preliminary.phase.result, before=None, among_many=among_many, in_place=in_place)
            return prepend_work(preliminary, rest, self.request)

        # The start: the system as `check` sees it, with the same assumptions.
        start = find_start(self, deployment, before, among_many=among_many)

        # The user's limits: which vendors count, what may change, and how long the result must last.
        scope = apply_limits(self, start, in_place=in_place)

        # An upgrade that was begun: the nodes that are behind catch up, and the rest is planned from there.
        if catch_up := finish_upgrade(self.request, scope):
            return continue_after(change_settings_first(catch_up) or catch_up)

        # The targets: the releases and settings on which the plan ends.
        targets = choose_targets(self, scope)

        # Another edition that fixes a problem today does not wait for a new release.
        if preliminary := change_edition_first(targets):
            return continue_after(preliminary)

        # The order: what is due when, by which procedure, and through which releases.
        order = put_in_order(targets)
        if horizon := find_nearer_horizon(self.request, targets, order):
            targets = choose_targets(self, targets.scope._replace(until=horizon))
            order = put_in_order(targets)

        # No stop on the way may change what the user keeps.
        kept_in_the_way: frozenset[str] = frozenset()
        while kept := exclude_barred_target(order, targets.scope.search):
            kept_in_the_way |= kept
            targets = choose_targets(self, targets.scope)
            order = put_in_order(targets)
        kept_in_the_way |= find_kept_obstacles(targets)

        # The check of each state on the way. If one cannot run, the plan uses new machines, or says so.
        order = check_each_state(drop_alternatives_through_kept(order, targets.scope.search.constraints.keep), targets)

        # The result: one record, from which every output format is written.
        return gather_report(self, targets, order, kept_in_the_way=kept_in_the_way)
