"""Extends the plan for today to one that stays supported until a date. A short-lived plan is chosen only if none lasts longer.

In December 2026, SQL Server 2019 on Windows Server 2019 needs no work today. The lasting plan upgrades it to Windows Server 2022,
because support for Windows Server 2019 ends in January 2029.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.next_step import NOTICE_DAYS
from supportable.answer.stack_row import RowStatus
from supportable.facts.dates import add_days, next_date
from supportable.facts.fact import Value
from supportable.facts.field_names import EDITION
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.longest import LongestSearch, count_upgrades, find_silent_clauses
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.route import Route, main_fact
from supportable.plan.schedule.target_result import TargetResult
from supportable.plan.schedule.target_search import PLATFORMS, LongTermGoal, TargetSearch, make_planner
from supportable.plan.search.assumed_facts import SMALL_WORK_KINDS
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, releases_for
from supportable.upgrades.successors import is_in_support, successors_of

COST_FACTOR_MAX = 1.25
"""A much longer-lasting plan is preferred if it costs at most this multiple of the cheapest, to avoid migrating twice."""


def find_lasting_plan(
    search: TargetSearch, today: TargetResult, until: str, *, later_horizons: Sequence[str], evaluator: ResultEvaluator, route: Route
) -> TargetResult:
    """Return the cheapest plan that lasts until a date, or else the one that lasts longest. It follows the route if any plan does.

    `later_horizons` are dates that are preferred if they cost little more; there are none if the user named the date.
    """
    if not today.exists:
        return today
    # No platform is changed merely to last longer. A value that is only looked up, such as the hypervisor of one node, is no change.
    changed_today = {field for field, _ in filter(today.planner.space.is_change, today.choice)}
    search.fixed_platforms = tuple(field for field in PLATFORMS if field not in changed_today)

    # If a product that the user keeps ends early, the other products must still last.
    early_ends = [end for end in evaluator.end_dates(evaluator.deployment) if end.field in search.constraints.keep and end.day < until]
    search.blockers |= {end.rule.clause.id for end in early_ends if end.rule.clause.life_cycle}
    final_days = [end.day for end in early_ends if not _can_be_updated(end, evaluator)]
    is_default_date = bool(later_horizons)
    if final_days and is_default_date:
        # A new plan is due when the kept product ends, so this one adds only what `check` already calls due.
        until = max(min(final_days), add_days(evaluator.as_of, NOTICE_DAYS + 1))

    plan = _follow_route(_LongTermSearch(search, evaluator, today, until, later_horizons), route)
    return plan if search.constraints.has_own_prices else _prefer_newest_updates(search, plan)


def _can_be_updated(end: EndDate, evaluator: ResultEvaluator) -> bool:
    """Return whether only a service pack or minor release ends, so that an update prolongs the same release."""
    node = evaluator.known.node_views()[0]
    has_later_service_pack = any(end.field not in dict(successor.facts) for successor in successors_of(end.field, node))
    return has_later_service_pack or is_in_support(end.field, node.get(end.field), next_date(end.day))


def _follow_route(long_term: _LongTermSearch, route: Route) -> TargetResult:
    """Return the best plan, corrected where it falls short of the targets that `check` names."""
    # 1. End on the destinations of the route.
    plan = long_term.ending_on(route.destinations) or long_term.best(destinations={})

    # 2. Do not settle for less than a target. SLES for SAP 15 SP6 would outlast SAP HANA, but `check` has named SP7.
    not_reached = {field: value for field, value in map(main_fact, route.targets) if _stops_short(plan, field, value)}
    if not_reached:
        plan = long_term.ending_on(route.destinations | not_reached) or plan

    # 3. Leave no due release to end. Db2 11.5 on RHEL 8 goes to 12.1 on RHEL 10, although that leaves a question for the vendor.
    all_targets = map(main_fact, (*route.targets, *route.unconfirmed))
    left_to_end = {field: value for field, value in all_targets if not _reaches_target(plan, field, value)}
    if left_to_end:
        inconclusive = long_term.today.inconclusive_clauses | find_silent_clauses(left_to_end, long_term.search)
        lenient = long_term._replace(today=long_term.today._replace(inconclusive_clauses=inconclusive))
        plan = lenient.ending_on(route.destinations | left_to_end) or plan
    return plan


def _prefer_newest_updates(search: TargetSearch, plan: TargetResult) -> TargetResult:
    """Update software to its newest release if that needs no other work. Without end dates, the search stops at the oldest that fits."""
    for field in sorted(plan.changed_fields.difference(search.constraints.allow)):
        space = plan.planner.space
        product = releases_for(field, space.deployment.node_views()[0])
        if product is None or product.work != "update":
            continue
        released = [release.value for release in product.releases if release.out <= space.model.day]
        if not released or _ends_on(plan, field, released[-1]):
            continue
        planner = make_planner(space.allowing_only(field, released[-1]))
        newest = plan._replace(planner=planner, found=planner.cheapest())
        if newest.exists and newest.changed_fields == plan.changed_fields:
            plan = newest
    return plan


def _reaches_target(plan: TargetResult, field: str, target: Value) -> bool:
    """Whether a plan replaces a release, and goes at least as far as the target. Of hosts, one is enough."""
    if field in host_fields():
        return any(not is_later(field, value, target) for value in plan.values_of(field))
    is_replaced = field in plan.changed_fields or _has_new_release(plan, field)
    return is_replaced and not _stops_short(plan, field, target)


def _stops_short(plan: TargetResult, field: str, target: Value) -> bool:
    """Whether a plan changes a release or service pack only to one before the target."""
    return not _has_new_release(plan, field) and any(is_later(field, value, target) for value in plan.values_of(field))


def _ends_on(plan: TargetResult, field: str, value: Value) -> bool:
    chosen = plan.values_of(field)
    return chosen == {value} or (not chosen and _has_new_release(plan, field))


def _has_new_release(plan: TargetResult, update_field: str) -> bool:
    """Whether an update belongs to a release that the plan replaces. Its numbers start again, and it is chosen only if a rule asks."""
    return RELEASE_FIELD_OF.get(update_field) in plan.changed_fields


def _brings_other_edition(plan: TargetResult) -> bool:
    """Whether an upgrade in a plan also changes the known edition."""
    fact_ref = (EDITION, None)
    edition = plan.planner.space.current_value(fact_ref)
    changes_edition = edition is not None and plan.choice.get(fact_ref, edition) != edition
    return changes_edition and fact_ref in plan.planner.reset_fact_refs(plan.choice)


class _LongTermSearch(NamedTuple):
    """The searches for one target date. `today` is the plan that only resolves today's problems."""

    search: TargetSearch
    evaluator: ResultEvaluator
    today: TargetResult
    until: str
    later_horizons: Sequence[str]

    def ending_on(self, destinations: Mapping[str, Value]) -> TargetResult | None:
        """Return the best plan that ends on these releases, if there is one."""
        plan = self.best(destinations)
        return plan if all(_ends_on(plan, field, value) for field, value in destinations.items()) else None

    def best(self, destinations: Mapping[str, Value]) -> TargetResult:
        """Return the best plan. An upgrade could bring another edition at no cost, but does so only if no setting will do.

        A basic availability group on SQL Server Enterprise becomes a full one, instead of getting a lower edition.
        """
        goal = LongTermGoal(self.until, destinations=destinations)
        plan = self._cheapest_lasting(goal)
        if not _brings_other_edition(plan):
            return plan
        same_edition = self._cheapest_lasting(goal._replace(keep=(EDITION,)))
        releases = {(field, node): value for (field, node), value in plan.choice.items() if field in MIGRATION_FIELDS}
        has_same_releases = releases.items() <= same_edition.choice.items()
        more_work = same_edition.changed_fields - plan.changed_fields
        follows_fixes = bool(more_work) and more_work.issubset(plan.planner.space.exceptions.values_from_fixes)
        return same_edition if has_same_releases and follows_fixes else plan

    def _cheapest_lasting(self, goal: LongTermGoal) -> TargetResult:
        """Return the cheapest plan that reaches the goal or comes closest, unless about the same work lasts until a later horizon."""
        plan = self.search.cheapest(self.today.inconclusive_clauses, goal)
        if not plan.exists:
            plan = LongestSearch(self.search, self.evaluator, self.today, goal).find()
        if not plan.cost:
            return plan
        if plan.ending.clauses and not plan.replaced_fields:
            return plan  # Something ends early anyway, and the plan installs no release that could be a later one.
        for day in self.later_horizons:
            longer = self.search.cheapest(plan.inconclusive_clauses, goal._replace(until=day, ending=plan.ending))
            costs_little_more = longer.exists and plan.cost <= longer.cost <= plan.cost * COST_FACTOR_MAX
            has_same_fields = longer.changed_fields == plan.changed_fields
            is_same_work = has_same_fields and count_upgrades(longer, self.search) <= count_upgrades(plan, self.search)
            if costs_little_more and is_same_work and self._is_as_certain(longer, plan):
                return longer  # From RHEL 7, a new cluster on RHEL 10 is the same work as one on RHEL 9.
        return plan

    def _is_as_certain(self, plan: TargetResult, other: TargetResult) -> bool:
        """Whether a plan leaves no more products unchecked, and no more questions, than another."""
        answer, other_answer = plan.answer(self.evaluator), other.answer(self.evaluator)
        return all(count(answer) <= count(other_answer) for count in (_count_unchecked, self._count_questions))

    def _count_questions(self, answer: Answer) -> int:
        """Count the questions of an answer, except those that a setting resolves."""
        settings = {field for field, move in self.search.constraints.model.moves.items() if move.work in SMALL_WORK_KINDS}
        return len(answer.not_covered) + sum(not settings.issuperset(question.fields) for question in answer.questions)


def _count_unchecked(answer: Answer) -> int:
    return sum(row.status is RowStatus.NOT_CHECKED for row in answer.stack)
