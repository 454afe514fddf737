"""Finishes an upgrade that has reached only some nodes, before anything else is planned.

If three Hyper-V nodes have Windows Server 2016, 2016 and 2019, the first two *catch up*: they go to 2019. These steps need no search,
because the newest node shows the target and the vendor's procedure says how to get there. `finish_upgrade` finds them. The rest is the
ordinary plan for their result, and `begin_with` joins both parts.

A cure that must not wait for an upgrade, such as another edition, comes first in the same way.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import NamedTuple

from supportable.answer.answer import Answer
from supportable.answer.assuming.defaults import is_assumed
from supportable.answer.assuming.oldest_node import only_nodes, with_oldest_version
from supportable.facts.builds import CUMULATIVE_UPDATE
from supportable.facts.field_names import EDITION, MINOR, RELEASE, SYSTEM, VIRTUAL
from supportable.facts.scopes import Known
from supportable.plan.schedule.advice import Advice, Order, Phase, advice_of, list_offers, schedule_at_once
from supportable.plan.schedule.hazards import is_new_failure
from supportable.plan.schedule.limits import admits
from supportable.plan.schedule.planned import Planned
from supportable.plan.schedule.today import plan_for_today
from supportable.plan.search.search import Choice, Planner
from supportable.plan.search.steps import Alternative, Plan, alternative_of, judge_for, list_duties
from supportable.plan.stages.report import order_rollout
from supportable.plan.stages.request import Request
from supportable.plan.stages.scope import Scope
from supportable.plan.stages.targets import Targets
from supportable.policy.tables.procedures import host_fields
from supportable.upgrades.catching_up import CatchUp, find_catch_up, find_catch_up_among, list_members
from supportable.upgrades.pairs import Pair
from supportable.upgrades.releases import UPDATES_OF, is_later
from supportable.upgrades.routes import changed_field
from supportable.upgrades.successors import longest_lasting
from supportable.upgrades.way import can_skip_short_term

_EDITION = (EDITION, None)
_SETTINGS = ("setting", "cluster-setting", "fencing")
"""The kinds of work that are small, and leave the cluster running."""


class Finishing(NamedTuple):
    """The changes with which nodes catch up (`way`), and the same as steps in order (`phase`)."""

    scope: Scope
    planner: Planner
    way: Alternative
    phase: Phase


def finish_upgrade(request: Request, scope: Scope) -> Finishing | None:
    """Return the steps for the first product whose nodes can catch up in place, safely and within the limits."""
    members = list_members(scope.start.baseline.deployment.keeping(lambda _, fact: not is_assumed(fact)))
    for field in (RELEASE, SYSTEM, *sorted(host_fields())):
        begun = find_catch_up_among(field, members, in_place=scope.search.terms.in_place)
        if begun is None or not begun.is_in_place:
            continue
        newest_node = members[begun.done[0]]
        if not _is_on_the_way(begun.change, newest_node, request):
            continue
        finishing = _schedule(begun, scope)
        if finishing is None:
            continue
        if find_catch_up(field, with_oldest_version(finishing.phase.result)):
            continue  # The nodes would still differ, and the rest of the plan must start from nodes that are alike.
        if _is_safe(finishing.phase, begun, scope) and not _is_detour(finishing.phase, begun, members, scope.answers.as_of):
            return finishing
    return None


def _is_on_the_way(change: Known, newest: Known, request: Request) -> bool:
    """Return whether the user allows the change to the release of the `newest` node, and wants no earlier one."""
    for field, value in change.items():
        if field in (*request.keep, *request.limits.kept_updates) or not admits(request.allow, field, value):
            return False
        release = UPDATES_OF.get(field, "")
        if release in request.want and all(is_later(release, newest.get(release), wanted) for wanted in request.want[release]):
            continue  # The user wants a later release, so an update that they want is one of that release, and no limit here.
        if not admits(request.want, field, value):
            return any(is_later(field, value, wanted) for wanted in request.want[field])
    return True


def _schedule(begun: CatchUp, scope: Scope) -> Finishing | None:
    """Return the steps with which the nodes catch up; `None` if a plan cannot make this change."""
    space, answers = scope.search.planner(None, frozenset()).space, scope.answers
    main_field = changed_field(begun.change)
    if space.move(main_field) is None:
        return None
    choice = {}
    for slot in space.slots_of(begun.change):
        field, node = slot
        is_done = field == main_field and space.current_value(slot) == begun.change[field]
        if node in (None, *begun.behind) and not is_done:
            choice[slot] = begun.change[field]
    planner = scope.search.planner_for(space.changing(choice))
    way = alternative_of(planner, choice, answers.packs, scope.search.terms.issuers)
    way = _without_unmet_rules(way, planner.unmet_after(choice))
    phase = schedule_at_once(way, planner, answers)
    if phase is None:
        return None
    first, *others = phase.steps
    # The first step says that the nodes may be replaced instead. But replacing a virtual node does not upgrade its host.
    upgrades_hosts_of_guests = first.hosts and any(node.values.get(VIRTUAL) for node in space.deployment.nodes)
    if not upgrades_hosts_of_guests:
        first = first._replace(replaceable=begun.behind)
    return Finishing(scope, planner, way, phase._replace(steps=(first, *others), finishes=begun))


def _without_unmet_rules(way: Alternative, unmet: Container[int]) -> Alternative:
    """Do not give a rule as the reason for a step if it still fails afterwards."""
    steps = []
    for step in way.steps:
        cured = tuple(rule for rule in step.needed if rule.number not in unmet)
        steps.append(step._replace(needed=cured))
    return way._replace(steps=tuple(steps))


def _is_safe(phase: Phase, begun: CatchUp, scope: Scope) -> bool:
    """Return whether the nodes that catch up get no new problem. A node that went to a wrong release is not followed."""
    answers = scope.answers
    on_nodes_behind = answers.failures(only_nodes(scope.start.baseline.assessment.stated, begun.behind))
    unrelated = [failure for failure in answers.failures(answers.read) if begun.change.keys().isdisjoint(failure.judged.required)]
    old_failures = (*on_nodes_behind, *unrelated)
    for scheduled in phase.steps:
        if scheduled.pair is Pair.OMITTED:
            return False
        if any(is_new_failure(failure, old_failures, scheduled.step.field) for failure in scheduled.failures):
            return False
    return True


def _is_detour(phase: Phase, begun: CatchUp, members: Mapping[str, Known], as_of: str) -> bool:
    """Return whether the newest node has an update or a short-term release that is itself out of date, and that the others can skip."""
    main_field = changed_field(begun.change)
    is_out_of_date = any(main_field in failure.judged.required for failure in phase.steps[-1].failures)
    if not is_out_of_date:
        return False
    if main_field in (MINOR, CUMULATIVE_UPDATE):
        return True
    newest_node = members[begun.done[0]]
    target = longest_lasting(main_field, newest_node, as_of)
    return target is not None and can_skip_short_term(begun.change, members.values(), dict(target.facts))


def change_edition_first(targets: Targets) -> Finishing | None:
    """Return the step to the edition that cures a problem on today's release, if the plan would bring it only with a later one.

    The search gets another edition at no cost with the next release, and would upgrade today although the release is in support.
    """
    scope, today, lasting = targets.scope, targets.today, targets.lasting
    if _EDITION not in today.planner.direct_changes(today.choice) or RELEASE in today.changed_fields:
        return None
    if RELEASE not in lasting.changed_fields or lasting.choice.get(_EDITION) != today.choice[_EDITION]:
        return None
    return _schedule_cure({_EDITION: today.choice[_EDITION]}, today.planner, scope)


def change_settings_first(finishing: Finishing) -> Finishing | None:
    """Return the settings that cure a problem, such as a missing vote, before a node is taken out to finish an upgrade."""
    scope = finishing.scope
    if not scope.before.findings or not finishing.phase.after.findings:
        return None
    today = plan_for_today(scope.search, scope.answers, scope.before)
    moves = today.planner.space.model.moves
    settings = {}
    for slot in today.planner.direct_changes(today.choice):
        field, _ = slot
        if field in moves and moves[field].work in _SETTINGS:
            settings[slot] = today.choice[slot]
    if not settings:
        return None
    cure = _schedule_cure(settings, today.planner, scope)
    # The settings must cure a problem, and bring no new one.
    if cure and _list_failing_rules(cure.phase.after) < _list_failing_rules(scope.before):
        return cure
    return None


def _list_failing_rules(answer: Answer) -> set[str]:
    return {problem.clause for problem in answer.findings}


def _schedule_cure(choice: Choice, planner: Planner, scope: Scope) -> Finishing | None:
    way = alternative_of(planner, choice, scope.answers.packs, scope.search.terms.issuers)
    phase = schedule_at_once(way, planner, scope.answers)
    return Finishing(scope, planner, way, phase) if phase else None


def begin_with(finishing: Finishing, rest: Planned, request: Request) -> Planned:
    """Return the plan that starts from the nodes as they are, finishes their upgrade, and goes on with the rest."""
    scope, planner, way, phase = finishing
    offers = list_offers(way, planner, scope.answers, scope.answers_on, scope.until, before=scope.before)
    first = advice_of(way, Order((phase,), tuple(offers)), planner, scope.answers, before=scope.before)
    plan = _join_plans(finishing, rest.plan)
    advice = _join_advice(first, rest.advice, is_blocked=not plan.ways)
    path = order_rollout(request, scope, way, first) if request.path and plan.ways else None
    return rest._replace(plan=plan, advice=advice, path=path, warnings=scope.warnings)


def _join_plans(finishing: Finishing, rest: Plan) -> Plan:
    way, start = finishing.way, finishing.planner.space.deployment
    plan = rest._replace(deployment=start, now=judge_for(start, finishing.scope.answers.packs, rest.issuers), met=False)
    if rest.met or rest.first:
        # The rest needs no change, or cannot be planned until more facts are known. The finishing steps are the whole plan then.
        duties = tuple(list_duties((*plan.now, *way.verdicts)))
        return plan._replace(ways=(way,), first=(), proven=True, at_least=way.cost, duties=duties)
    ways = []
    for later in rest.ways:
        both = later._replace(steps=way.steps + later.steps, choice={**way.choice, **later.choice})
        ways.append(both._replace(price=way.price.plus(later.price), cost=way.cost + later.cost))
    return plan._replace(ways=tuple(ways), at_least=way.cost + rest.at_least)


def _join_advice(first: Advice, rest: Advice, *, is_blocked: bool) -> Advice:
    """Put the finishing steps first. If the rest `is_blocked` and has no plan, they are shown as what can be done meanwhile."""
    offers = []
    for offer in first.offers:
        # Extended support for a release that these steps replace matters only until they are done.
        if offer.ends is None or (first.short_time and first.short_time.needs(offer)):
            offers.append(offer)
    by_name = {(offer.name, offer.product): offer for offer in (*offers, *rest.offers)}
    if any(scheduled.replaceable for scheduled in first.steps):
        rest = rest._replace(phases=tuple(map(_without_replacing, rest.phases)))
    if is_blocked:
        rest = rest._replace(phases=(), meanwhile=first.phases + rest.meanwhile)
    else:
        rest = rest._replace(phases=first.phases + rest.phases, meanwhile=())
    return rest._replace(
        start=first.start,
        before=first.before,
        offers=tuple(by_name.values()),
        settled=first.settled | rest.settled,
        hazards=tuple(hazard._replace(number=len(first.steps) + hazard.number) for hazard in rest.hazards),
        short_time=first.short_time or rest.short_time,
    )


def _without_replacing(phase: Phase) -> Phase:
    """Only the first step says that the nodes may be replaced instead."""
    return phase._replace(steps=tuple(scheduled._replace(replaceable=()) for scheduled in phase.steps))
