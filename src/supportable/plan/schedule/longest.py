"""Finds the plan that lasts longest, if none lasts until the target date.

The usual cause is a hypervisor, none of whose releases is supported for long enough. The future clauses that cannot be met on the target
date are called `ending`. The search first sets them aside. Then it makes them hold as long as possible, and finally drops needless work.
"""

from collections import Counter
from collections.abc import Collection

from supportable.answer.status import SUPPORTED
from supportable.facts.dates import add_days, next_date
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.plan.model.future_rules import is_future_pack
from supportable.plan.schedule.due_dates import expiry_of
from supportable.plan.schedule.evaluator import ResultEvaluator
from supportable.plan.schedule.migration import MIGRATION_FIELDS
from supportable.plan.schedule.result import deployment_after
from supportable.plan.schedule.target_search import NOTHING_ENDS, Ending, TargetResult, TargetSearch
from supportable.plan.search.requirements import Requirement, may_be_silent
from supportable.policy.tables.procedures import host_fields, numbered_releases
from supportable.upgrades.upgrade_paths import find_upgrade_path

ENDS_MAX = 6
"""The most rounds in which future clauses that cannot all be met are dropped."""

LONGER_MAX = 8
"""The most attempts to find a plan that lasts longer than the previous one."""

GAIN_DAYS = 90
"""Extra work is planned for a later end date only if it gains at least this many days."""


class LongestSearch:
    """The searches for a target date (`until`) that no plan reaches. `today` is the plan that only resolves today's problems."""

    def __init__(self, search: TargetSearch, today: TargetResult, until: str, evaluator: ResultEvaluator) -> None:
        self.search, self.today, self.until, self.evaluator = search, today, until, evaluator

    def find(self) -> TargetResult:
        """Return the plan in which everything that can last until the date does, and the rest lasts as long as possible."""
        start, ending = self._set_aside_ending()
        best = self._prolong(start, ending)
        extra_work = best.changed_fields - self.today.changed_fields
        if extra_work & self._fields_read_by(ending):
            # A replacement that still expires early must also gain enough time.
            end_without, end_with = self._last_day(self.today), self._last_day(best)
            if end_without is not None and end_with is not None and end_with < add_days(end_without, GAIN_DAYS):
                return self.today
        return self._without_needless_work(best, ending)

    def _set_aside_ending(self) -> tuple[TargetResult, frozenset[str]]:
        """Return the plan that lasts until the date except for the clauses that cannot be met then, and those clauses."""
        # The cause is usually the short-lived hypervisor. Try that first: finding it clause by clause costs more than the whole plan.
        host_clauses = self._clauses_on_hosts()
        if host_clauses:
            plan = self.search.cheapest(self.until, self.today.inconclusive_clauses, Ending(host_clauses))
            if plan.exists:
                return plan, host_clauses
        ending: frozenset[str] = frozenset()
        for _ in range(ENDS_MAX):
            plan = self.search.cheapest(self.until, self.today.inconclusive_clauses, Ending(ending))
            if plan.exists:
                return plan, ending
            conflicting = {rule.clause.id for rule in plan.conflict() if is_future_pack(rule.pack)}
            if conflicting <= ending:
                break
            ending |= conflicting
        return self.today, ending

    def _prolong(self, plan: TargetResult, ending: frozenset[str]) -> TargetResult:
        """Ask repeatedly for a plan that outlasts the previous one. A more expensive one is taken only if it gains enough time."""
        best, worthwhile_from = plan, ""
        for _ in range(LONGER_MAX):
            last_day = self._last_day(plan)
            if last_day is None or last_day >= self.until:
                return plan
            gains_enough = last_day >= worthwhile_from
            if gains_enough or plan.cost <= best.cost or self._has_longer_release(plan, best):
                best, worthwhile_from = plan, add_days(last_day, GAIN_DAYS)
            one_day_longer = Ending(ending, next_date(last_day))
            longer = self.search.cheapest(self.until, plan.inconclusive_clauses, one_day_longer)
            if not longer.exists:
                inconclusive = self._inconclusive_on_hosts(plan, ending) - plan.inconclusive_clauses
                if inconclusive:
                    longer = self.search.cheapest(self.until, plan.inconclusive_clauses | inconclusive, one_day_longer)
            if not longer.exists or longer.choice == plan.found.choice:
                break
            plan = longer
        return best

    def _has_longer_release(self, plan: TargetResult, other: TargetResult) -> bool:
        """Whether the same work leads to a release of the application that lasts much longer, even if something else ends first."""
        if WORKLOAD_RELEASE not in plan.changed_fields or plan.changed_fields != other.changed_fields:
            return False
        end, other_end = self._end_of_release(plan), self._end_of_release(other)
        return end is not None and other_end is not None and end >= add_days(other_end, GAIN_DAYS)

    def _end_of_release(self, plan: TargetResult) -> str | None:
        ends = self.evaluator.end_dates(deployment_after(self.evaluator.deployment, plan.planner, plan.choice))
        return next((end.day for end in ends if end.field == WORKLOAD_RELEASE), None)

    def _fields_read_by(self, clauses: frozenset[str]) -> set[str]:
        rules = [rule for rule in self.search.requirement_set.requirements if rule.clause.id in clauses]
        return {field for rule in rules for field in rule.fields}

    def _inconclusive_on_hosts(self, plan: TargetResult, ending: frozenset[str]) -> frozenset[str]:
        """Return the clauses that may not mention a newer host release. A question for the vendor is better than an end of support."""
        fields = host_fields() & self._fields_read_by(ending)
        space = plan.planner.space
        products = [product for field in fields for product in numbered_releases(field)]
        newest = {product.releases[-1].value for product in products if product.releases}
        changeable = filter(space.is_change, space.fact_refs_of(fields))
        planned = [plan.choice.get(fact_ref, space.current_value(fact_ref)) for fact_ref in changeable]
        if newest.issuperset(planned):
            return frozenset()
        return find_silent_clauses(fields, self.search)

    def _without_needless_work(self, plan: TargetResult, ending: frozenset[str]) -> TargetResult:
        """Return a plan that lasts as long as this one, but replaces nothing that would outlast it anyway.

        What must be replaced still lasts until the target date, unless that takes more upgrades. The end of a host release does not
        count, because guests outlive several of them.
        """
        future = self._future_requirements()
        last_day = self._last_day(plan)
        only_hosts_end = all(_is_about_hosts(rule) for rule in future if rule.clause.id in ending)
        if last_day is None or last_day >= self.until or only_hosts_end:
            return plan
        if not replaced_fields(plan):
            included = self._on_included_support(plan, last_day)
            if included is not None:
                return included._replace(ending=Ending(ending, last_day))
        cheapest, last_day = self._cheapest_until_about(last_day, plan.inconclusive_clauses)
        if not cheapest.exists or cheapest.cost >= plan.cost:
            return plan
        extra_upgrades = count_upgrades(plan, self.search) - count_upgrades(cheapest, self.search)
        fields_to_last = replaced_fields(cheapest).difference(extra_upgrades)
        may_end_early = {rule.clause.id for rule in future if fields_to_last.isdisjoint(rule.fields)}
        lean = self.search.cheapest(self.until, plan.inconclusive_clauses, Ending(ending | may_end_early, last_day))
        return lean if lean.exists else plan

    def _cheapest_until_about(self, day: str, inconclusive: frozenset[str]) -> tuple[TargetResult, str]:
        """Return the cheapest plan that lasts until a day, and that day; or a slightly earlier end, if it saves an upgrade."""
        cheapest = self.search.cheapest(day, inconclusive)
        earlier = add_days(day, 1 - GAIN_DAYS)
        if not replaced_fields(cheapest) or earlier <= self.evaluator.as_of:
            return cheapest, day
        slightly_shorter = self.search.cheapest(earlier, inconclusive)
        if slightly_shorter.exists and count_upgrades(slightly_shorter, self.search) < count_upgrades(cheapest, self.search):
            return slightly_shorter, min(day, self._last_day(slightly_shorter) or day)
        return cheapest, day

    def _on_included_support(self, plan: TargetResult, day: str) -> TargetResult | None:
        """Return a cheaper plan that lasts until a date on the extended support that an edition includes, if there is one.

        Its guests must last as long as those of `plan`, even if the hosts end on that date.
        """
        clauses = [clause for compiled in self.search.packs for clause in compiled.pack.clauses]
        offers = [clause.offer for clause in clauses if clause.offer is not None]
        extended = frozenset(lifted for offer in offers if offer.included for lifted in offer.lifts)
        if not extended:
            return None
        guests_end = self._end_of_guests(plan) or day
        hosts = Ending(self._clauses_on_hosts(), day) if guests_end > day else NOTHING_ENDS
        planner = self.search.planner(max(guests_end, day), plan.inconclusive_clauses, hosts, lifted=extended)
        cheaper = TargetResult(planner, planner.cheapest(), plan.inconclusive_clauses)
        if not cheaper.exists or cheaper.cost >= plan.cost:
            return None
        lasts = cheaper.answer(self.evaluator).status == SUPPORTED and (self._last_day(cheaper) or day) >= day
        return cheaper if lasts else None

    def _end_of_guests(self, plan: TargetResult) -> str | None:
        ends = self.evaluator.end_dates(deployment_after(self.evaluator.deployment, plan.planner, plan.choice))
        return next((end.day for end in ends if host_fields().isdisjoint(end.rule.fields)), None)

    def _clauses_on_hosts(self) -> frozenset[str]:
        return frozenset(rule.clause.id for rule in self._future_requirements() if _is_about_hosts(rule))

    def _last_day(self, plan: TargetResult) -> str | None:
        """Return the date until which the result of a plan is supported apart from the blockers, or `None` if no end is known."""
        if self.search.blockers:
            ends = self.evaluator.end_dates(deployment_after(self.evaluator.deployment, plan.planner, plan.choice))
            return next((end.day for end in ends if end.rule.clause.id not in self.search.blockers), None)
        expiry = expiry_of(plan.choice, plan.planner, self.evaluator)
        return expiry.day if expiry is not None else None

    def _future_requirements(self) -> list[Requirement]:
        return [rule for rule in self.search.requirements_on(self.until).requirements if is_future_pack(rule.pack)]


def _is_about_hosts(requirement: Requirement) -> bool:
    return not host_fields().isdisjoint(requirement.fields)


def replaced_fields(plan: TargetResult) -> set[str]:
    """Return the fields that a plan changes by a migration, or by an upgrade of the hosts."""
    return plan.changed_fields.intersection((*MIGRATION_FIELDS, *host_fields()))


def count_upgrades(plan: TargetResult, search: TargetSearch) -> Counter[str]:
    """Count the upgrades of each replaced field, with the releases that cannot be skipped in place."""
    nodes = plan.planner.space.deployment.node_views()
    releases = {field: value for (field, _), value in plan.choice.items()}
    upgrades = Counter(replaced_fields(plan))
    for field in upgrades:
        upgrade_path = find_upgrade_path(nodes, {field: releases[field]}, in_place=search.constraints.in_place)
        upgrades[field] += sum(field in hop.change for hop in upgrade_path.through)
    return upgrades


def find_silent_clauses(fields: Collection[str], search: TargetSearch) -> frozenset[str]:
    """Return the clauses whose documents may not mention another value of these fields."""
    clauses = set()
    for rule in search.requirement_set.requirements:
        reads_a_field = any(field in rule.fields for field in fields)
        if reads_a_field and not rule.clause.life_cycle and may_be_silent(rule):
            clauses.add(rule.clause.id)
    return frozenset(clauses)
