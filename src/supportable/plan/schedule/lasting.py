"""Extends the plan for today to one that stays supported until a date. A short-lived plan is chosen only if none lasts longer.

In December 2026, SQL Server 2019 on Windows Server 2019 needs no work today. The lasting plan upgrades it to Windows Server 2022,
because support for Windows Server 2019 ends in January 2029.
"""

from collections.abc import Mapping, Sequence

from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.next_step import NOTICE_DAYS
from supportable.answer.stack_row import RowStatus
from supportable.facts.dates import add_days, next_date
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import EDITION
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.longest import LongestSearch, count_upgrades, find_silent_clauses, replaced_fields
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.route import Route, main_fact
from supportable.plan.schedule.target_search import PLATFORMS, TargetResult, TargetSearch
from supportable.plan.search.assumed_facts import SMALL_WORK_KINDS
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, releases_for
from supportable.upgrades.successors import is_in_support, successors_of

COST_FACTOR_MAX = 1.25
"""A much longer-lasting plan is preferred if it costs at most this multiple of the cheapest, to avoid migrating twice."""


def find_lasting_plan(
    search: TargetSearch, today: TargetResult, until: str, *, later_horizons: Sequence[str], evaluator: ResultEvaluator, route: Route
) -> TargetResult:
    """Return the cheapest plan that lasts until a date, or else the one that lasts longest.

    If changes are needed anyway and a little more work lasts until one of the `later_horizons` dates, the first such plan is returned.
    It ends on the releases of the `route`, unless no plan does. The platforms and blockers that this sets on `search` stay set.
    """
    if not today.exists:
        return today
    # A value that is only looked up, such as the hypervisor of one node, is no change of platform.
    changed_today = {fact_ref[0] for fact_ref in today.choice if today.planner.space.is_change(fact_ref)}
    search.fixed_platforms = tuple(field for field in PLATFORMS if field not in changed_today)
    # If a product that the user keeps ends early, the other products must still last.
    ends_of_kept = [end for end in evaluator.end_dates(evaluator.deployment) if end.field in search.constraints.keep]
    early_ends = [end for end in ends_of_kept if end.day < until]
    search.blockers |= {end.rule.clause.id for end in early_ends if end.rule.clause.life_cycle}
    final_days = [end.day for end in early_ends if not _can_be_updated(end, evaluator)]
    # `later_horizons` is empty if the user named the date.
    if final_days and later_horizons:
        # A new plan is due when the kept product ends, so this one adds only what `check` already calls due.
        until = max(min(final_days), add_days(evaluator.as_of, NOTICE_DAYS + 1))
    best = _follow_route(_LongTermSearch(search, today, until, evaluator), route, later_horizons)
    return best if search.constraints.has_own_prices else _prefer_newest_updates(search, best)


def _follow_route(long_term: _LongTermSearch, route: Route, later_horizons: Sequence[str]) -> TargetResult:
    """Return the best plan, corrected where it falls short of the targets that `check` names."""
    best = long_term.ending_on(route.destinations, later_horizons) or long_term.best(later_horizons)

    # If something else ends first, the search settles for an earlier release than the one that `check` has named.
    targets = [main_fact(target) for target in route.targets]
    not_reached = {field: value for field, value in targets if _stops_short(best, field, value)}
    if not_reached:
        best = long_term.ending_on({**route.destinations, **not_reached}, later_horizons) or best

    # While a rule fails, `check` cannot see whether the rules confirm a target, so the unconfirmed ones count too.
    unconfirmed = [main_fact(target) for target in route.unconfirmed]
    not_replaced = {field: value for field, value in (*targets, *unconfirmed) if not _reaches_target(best, field, value)}
    if not_replaced:
        # Allow releases that the documents do not mention: a question for the vendor is better than an end of support.
        inconclusive = long_term.today.inconclusive_clauses | find_silent_clauses(not_replaced, long_term.search)
        today = long_term.today._replace(inconclusive_clauses=inconclusive)
        lenient = _LongTermSearch(long_term.search, today, long_term.until, long_term.evaluator)
        best = lenient.ending_on({**route.destinations, **not_replaced}, later_horizons) or best
    return best


def _can_be_updated(end: EndDate, evaluator: ResultEvaluator) -> bool:
    """Return whether only a service pack or minor release ends, so that an update prolongs the same release."""
    node = evaluator.known.node_views()[0]
    has_later_service_pack = any(end.field not in dict(successor.facts) for successor in successors_of(end.field, node))
    return has_later_service_pack or is_in_support(end.field, node.get(end.field), next_date(end.day))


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
        planner = search.planner_for(space.allowing_only(field, released[-1]))
        newest = plan._replace(planner=planner, found=planner.cheapest())
        if newest.exists and newest.changed_fields == plan.changed_fields:
            plan = newest
    return plan


def _reaches_target(plan: TargetResult, field: str, target: Value) -> bool:
    """Whether a plan replaces a release, and goes at least as far as the target."""
    if field not in host_fields():
        return not plan.changed_fields.isdisjoint((field, RELEASE_FIELD_OF.get(field))) and not _stops_short(plan, field, target)
    return any(not is_later(field, value, target) for value in _list_chosen(plan, field))


def _stops_short(plan: TargetResult, field: str, target: Value) -> bool:
    """Whether a plan changes a release or service pack only to one before the target."""
    if RELEASE_FIELD_OF.get(field) in plan.changed_fields:
        return False  # The service pack belongs to a new release, whose numbers start again.
    return any(is_later(field, value, target) for value in _list_chosen(plan, field))


def _ends_on(plan: TargetResult, field: str, value: Value) -> bool:
    chosen = set(_list_chosen(plan, field))
    # The update of a new release is chosen only if a rule asks for one.
    return chosen == {value} or (not chosen and RELEASE_FIELD_OF.get(field) in plan.changed_fields)


def _list_chosen(plan: TargetResult, field: str) -> list[Value | Absence]:
    return [value for (name, _), value in plan.choice.items() if name == field]


class _LongTermSearch:
    """The searches for one target date. Each method that restricts `search` for an attempt lifts the restriction again."""

    def __init__(self, search: TargetSearch, today: TargetResult, until: str, evaluator: ResultEvaluator) -> None:
        self.search, self.today, self.until, self.evaluator = search, today, until, evaluator

    def ending_on(self, destinations: Mapping[str, Value], later_horizons: Sequence[str]) -> TargetResult | None:
        """Return the best plan that ends on these releases; `None` if there is none, or no release is given."""
        if not destinations:
            return None
        self.search.destinations = destinations
        plan = self.best(later_horizons)
        self.search.destinations = {}
        return plan if all(_ends_on(plan, field, value) for field, value in destinations.items()) else None

    def best(self, later_horizons: Sequence[str]) -> TargetResult:
        """Return the best plan. An upgrade could bring another edition at no cost, but does so only if no setting will do."""
        best = self._cheapest_lasting(later_horizons)
        fact_ref = (EDITION, None)
        edition = best.planner.space.current_value(fact_ref)
        changes_edition = edition is not None and best.choice.get(fact_ref, edition) != edition
        if not changes_edition or fact_ref not in best.planner.reset_fact_refs(best.choice):
            return best
        fixed_platforms = self.search.fixed_platforms
        self.search.fixed_platforms = (*fixed_platforms, EDITION)
        same_edition = self._cheapest_lasting(later_horizons)
        self.search.fixed_platforms = fixed_platforms
        release_fact_refs = [(field, owner) for field, owner in best.choice if field in MIGRATION_FIELDS]
        has_same_releases = all(same_edition.choice.get(other) == best.choice[other] for other in release_fact_refs)
        more_work = same_edition.changed_fields - best.changed_fields
        follows_fixes = bool(more_work) and more_work.issubset(best.planner.space.exceptions.values_from_fixes)
        return same_edition if has_same_releases and follows_fixes else best

    def _cheapest_lasting(self, later_horizons: Sequence[str]) -> TargetResult:
        best = self.search.cheapest(self.until, self.today.inconclusive_clauses)
        if not best.exists:
            best = LongestSearch(self.search, self.today, self.until, self.evaluator).find()
        if not best.cost:
            return best
        if best.ending.clauses and not replaced_fields(best):
            return best  # Something ends early anyway, and the plan installs no release that could be a later one.
        for day in later_horizons:
            longer_plan = self.search.cheapest(day, best.inconclusive_clauses, best.ending)
            costs_little_more = longer_plan.exists and best.cost <= longer_plan.cost <= best.cost * COST_FACTOR_MAX
            has_same_fields = longer_plan.changed_fields == best.changed_fields
            is_same_work = has_same_fields and count_upgrades(longer_plan, self.search) <= count_upgrades(best, self.search)
            if costs_little_more and is_same_work and self._is_as_certain(longer_plan, best):
                return longer_plan
        return best

    def _is_as_certain(self, plan: TargetResult, other: TargetResult) -> bool:
        """Whether a plan leaves no more products unchecked, and no more questions, than another."""
        return self._count_unchecked(plan) <= self._count_unchecked(other) and self._count_questions(plan) <= self._count_questions(other)

    def _count_unchecked(self, plan: TargetResult) -> int:
        """Count the products that no rule covers after a plan."""
        return sum(row.status is RowStatus.NOT_CHECKED for row in plan.answer(self.evaluator).stack)

    def _count_questions(self, plan: TargetResult) -> int:
        """Count the questions that remain after a plan, except those that a setting resolves."""
        answer = plan.answer(self.evaluator)
        settings = {field for field, move in self.search.constraints.model.moves.items() if move.work in SMALL_WORK_KINDS}
        return len(answer.not_covered) + sum(not settings.issuperset(question.fields) for question in answer.questions)
