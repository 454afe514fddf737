"""Finds the plan that lasts longest, if none lasts until the target date.

The usual cause is the hosts: no release of the hypervisor is supported for long enough. The clauses that no plan meets on the target
date are called `ending`.
"""

from collections import Counter
from collections.abc import Collection
from typing import NamedTuple

from supportable.answer.status import SUPPORTED
from supportable.facts.dates import add_days, next_date
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.plan.model.future_rules import is_future_pack
from supportable.plan.schedule.due_dates import expiry_of
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.target_result import Ending, TargetResult
from supportable.plan.schedule.target_search import LongTermGoal, TargetSearch, make_planner
from supportable.plan.search.requirements import Requirement, may_be_silent
from supportable.policy.tables.procedures import host_fields, numbered_releases
from supportable.upgrades.upgrade_paths import find_upgrade_path

ENDS_MAX = 6
"""The most rounds in which future clauses that cannot all be met are dropped."""

LONGER_MAX = 8
"""The most attempts to find a plan that lasts longer than the previous one."""

GAIN_DAYS = 90
"""Extra work is planned for a later end date only if it gains at least this many days."""


class LongestSearch(NamedTuple):
    """The searches for a goal that no plan reaches. `today` is the plan that only resolves today's problems."""

    search: TargetSearch
    evaluator: ResultEvaluator
    today: TargetResult
    goal: LongTermGoal

    def find(self) -> TargetResult:
        """Set aside what must end early, make that last as long as possible, and drop the work that gains too little."""
        start, ending = self._set_aside_ending()
        plan = self._prolong(start, ending)
        if self._gains_too_little(plan, ending):
            return self.today
        return self._without_needless_work(plan, ending)

    def _set_aside_ending(self) -> tuple[TargetResult, frozenset[str]]:
        """Return the plan that lasts until the date except for the clauses that cannot be met then, and those clauses."""
        # Try the hosts first: finding them clause by clause costs more than the whole plan.
        if host_clauses := self._clauses_on_hosts():
            plan = self._cheapest(self.today.inconclusive_clauses, Ending(host_clauses))
            if plan.exists:
                return plan, host_clauses
        ending: frozenset[str] = frozenset()
        for _ in range(ENDS_MAX):
            plan = self._cheapest(self.today.inconclusive_clauses, Ending(ending))
            if plan.exists:
                return plan, ending
            conflicting = {rule.clause.id for rule in plan.conflict() if is_future_pack(rule.pack)}
            if conflicting <= ending:
                break
            ending |= conflicting
        return self.today, ending

    def _prolong(self, plan: TargetResult, ending: frozenset[str]) -> TargetResult:
        """Ask repeatedly for a plan that outlasts the previous one. A more expensive one is taken only if it gains enough time."""
        best, end_of_best = plan, None
        for _ in range(LONGER_MAX):
            last_day = self._last_day(plan)
            if last_day is None or last_day >= self.goal.until:
                return plan
            gains_enough = end_of_best is None or last_day >= add_days(end_of_best, GAIN_DAYS)
            if gains_enough or plan.cost <= best.cost or self._has_longer_release(plan, best):
                best, end_of_best = plan, last_day
            longer = self._outlast(plan, Ending(ending, next_date(last_day)))
            if not longer.exists or longer.choice == plan.choice:
                break
            plan = longer
        return best

    def _outlast(self, plan: TargetResult, ending: Ending) -> TargetResult:
        """Return a plan that lasts longer, if need be on hosts that the documents do not mention, such as vSphere 9.1 instead of 8.0."""
        longer = self._cheapest(plan.inconclusive_clauses, ending)
        fields = host_fields() & self._fields_read_by(ending.clauses)
        if longer.exists or _has_newest_releases(plan, fields):
            return longer
        inconclusive = plan.inconclusive_clauses | find_silent_clauses(fields, self.search)
        return longer if inconclusive == plan.inconclusive_clauses else self._cheapest(inconclusive, ending)

    def _has_longer_release(self, plan: TargetResult, other: TargetResult) -> bool:
        """Whether the same work leads to a release of the application that lasts much longer, even if something else ends first."""
        if WORKLOAD_RELEASE not in plan.changed_fields or plan.changed_fields != other.changed_fields:
            return False
        end, other_end = self._end_of_application(plan), self._end_of_application(other)
        return end is not None and other_end is not None and end >= add_days(other_end, GAIN_DAYS)

    def _gains_too_little(self, plan: TargetResult, ending: frozenset[str]) -> bool:
        """Whether a plan replaces something that ends early, and yet hardly outlasts the plan for today."""
        extra_work = plan.changed_fields - self.today.changed_fields
        if extra_work.isdisjoint(self._fields_read_by(ending)):
            return False
        end_without, end_with = self._last_day(self.today), self._last_day(plan)
        return end_without is not None and end_with is not None and end_with < add_days(end_without, GAIN_DAYS)

    def _without_needless_work(self, plan: TargetResult, ending: frozenset[str]) -> TargetResult:
        """Return a plan that lasts as long as this one, but replaces nothing that would outlast it anyway."""
        future, last_day = self._future_requirements(), self._last_day(plan)
        # 1. The end of the hosts does not count, because guests outlive several of their releases.
        if last_day is None or last_day >= self.goal.until or ending <= self._clauses_on_hosts():
            return plan

        # 2. Included extended support saves an update: SLES for SAP 15 SP6 outlasts the last stack of SAP HANA.
        if not plan.replaced_fields and (included := self._on_included_support(plan, last_day)):
            return included._replace(ending=Ending(ending, last_day))

        # 3. Replace only what would end before that day. Make that last until the target date, unless it takes more upgrades:
        # with MariaDB 10.11, Ubuntu 20.04 goes to 24.04, and not on to 26.04.
        cheapest, last_day = self._cheapest_until_about(last_day, plan.inconclusive_clauses)
        if not cheapest.exists or cheapest.cost >= plan.cost:
            return plan
        extra_upgrades = count_upgrades(plan, self.search) - count_upgrades(cheapest, self.search)
        fields_to_last = cheapest.replaced_fields.difference(extra_upgrades)
        may_end_early = {rule.clause.id for rule in future if fields_to_last.isdisjoint(rule.fields)}
        lean = self._cheapest(plan.inconclusive_clauses, Ending(ending | may_end_early, last_day))
        return lean if lean.exists else plan

    def _on_included_support(self, plan: TargetResult, day: str) -> TargetResult | None:
        """Return a cheaper plan that lasts until a day on the extended support that an edition includes, if there is one."""
        offers = [clause.offer for compiled in self.search.packs for clause in compiled.pack.clauses if clause.offer is not None]
        extended = frozenset(lifted for offer in offers if offer.included for lifted in offer.lifts)
        if not extended:
            return None
        goal = self.goal._replace(until=day)
        guests_end = next((end.day for end in plan.end_dates(self.evaluator) if host_fields().isdisjoint(end.rule.fields)), day)
        if guests_end > day:
            # Only the hosts end on that day. The guests must last as long as before.
            goal = goal._replace(until=guests_end, ending=Ending(self._clauses_on_hosts(), day))
        planner = make_planner(self.search.space(plan.inconclusive_clauses, goal, lifted=extended))
        cheaper = TargetResult(planner, planner.cheapest(), plan.inconclusive_clauses)
        if not cheaper.exists or cheaper.cost >= plan.cost:
            return None
        lasts = cheaper.answer(self.evaluator).status == SUPPORTED and (self._last_day(cheaper) or day) >= day
        return cheaper if lasts else None

    def _cheapest_until_about(self, day: str, inconclusive: frozenset[str]) -> tuple[TargetResult, str]:
        """Return the cheapest plan that lasts until a day, and that day; or a slightly earlier end, if it saves an upgrade."""
        cheapest = self.search.cheapest(inconclusive, self.goal._replace(until=day))
        earlier = add_days(day, 1 - GAIN_DAYS)
        if cheapest.replaced_fields and earlier > self.evaluator.as_of:
            shorter = self.search.cheapest(inconclusive, self.goal._replace(until=earlier))
            if shorter.exists and count_upgrades(shorter, self.search) < count_upgrades(cheapest, self.search):
                return shorter, min(day, self._last_day(shorter) or day)
        return cheapest, day

    def _cheapest(self, inconclusive: frozenset[str], ending: Ending) -> TargetResult:
        return self.search.cheapest(inconclusive, self.goal._replace(ending=ending))

    def _last_day(self, plan: TargetResult) -> str | None:
        """Return the date until which the result of a plan is supported apart from the blockers, or `None` if no end is known."""
        if self.search.blockers:
            return next((end.day for end in plan.end_dates(self.evaluator) if end.rule.clause.id not in self.search.blockers), None)
        expiry = expiry_of(plan.choice, plan.planner, self.evaluator)
        return expiry.day if expiry is not None else None

    def _end_of_application(self, plan: TargetResult) -> str | None:
        return next((end.day for end in plan.end_dates(self.evaluator) if end.field == WORKLOAD_RELEASE), None)

    def _future_requirements(self) -> list[Requirement]:
        return [rule for rule in self.search.requirements.until(self.goal.until).requirements if is_future_pack(rule.pack)]

    def _clauses_on_hosts(self) -> frozenset[str]:
        return frozenset(rule.clause.id for rule in self._future_requirements() if host_fields().intersection(rule.fields))

    def _fields_read_by(self, clauses: frozenset[str]) -> set[str]:
        return {field for rule in self.search.requirement_set.requirements if rule.clause.id in clauses for field in rule.fields}


def _has_newest_releases(plan: TargetResult, fields: Collection[str]) -> bool:
    """Whether these fields have their newest releases after a plan, wherever they are known."""
    space = plan.planner.space
    newest = {product.releases[-1].value for field in fields for product in numbered_releases(field) if product.releases}
    known = filter(space.is_change, space.fact_refs_of(fields))
    return all(plan.choice.get(fact_ref, space.current_value(fact_ref)) in newest for fact_ref in known)


def count_upgrades(plan: TargetResult, search: TargetSearch) -> Counter[str]:
    """Count the upgrades of each replaced field, with the releases that cannot be skipped in place."""
    nodes = plan.planner.space.deployment.node_views()
    releases = {field: value for (field, _), value in plan.choice.items()}
    upgrades = Counter(plan.replaced_fields)
    for field in upgrades:
        upgrade_path = find_upgrade_path(nodes, {field: releases[field]}, in_place=search.constraints.in_place)
        upgrades[field] += sum(field in hop.change for hop in upgrade_path.through)
    return upgrades


def find_silent_clauses(fields: Collection[str], search: TargetSearch) -> frozenset[str]:
    """Return the clauses whose documents may not mention another value of these fields."""
    rules = [rule for rule in search.requirement_set.requirements if any(field in rule.fields for field in fields)]
    return frozenset(rule.clause.id for rule in rules if not rule.clause.life_cycle and may_be_silent(rule))
