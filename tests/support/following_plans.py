"""Follows a plan in place as a user would: after each step, and after its first node, it checks the state and plans again.

Exempt are the life cycles of the stops, and what a step itself announces.
"""

from collections.abc import Iterator
from functools import cache
from typing import NamedTuple

from plan_laws import list_relied_on
from stacks import DAY
from supportable import Advisor, Deployment
from supportable.answer.moved_deployment import with_new_releases
from supportable.facts.deployment import derive
from supportable.facts.fact import fact_for
from supportable.facts.field_names import HYPERVISOR_VERSION, IN_PROGRESS, OS_RELEASE, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.updating import derive_again
from supportable.plan import make
from supportable.plan.path.deadlines import state_key
from supportable.plan.schedule.node_states import on_some_nodes
from supportable.plan.schedule.scheduled_step import Interim, ScheduledStep
from supportable.plan.stages.request import Request
from supportable.policy.engine.topics import topics_of
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, release_of, releases_for

MAJOR = (WORKLOAD_RELEASE, OS_RELEASE, HYPERVISOR_VERSION)
NODE_BY_NODE = (*MAJOR, *RELEASE_FIELD_OF)


class Outlook(NamedTuple):
    """What `check` and `plan` say of one state. `problems` are by rule, without the life cycles."""

    problems: dict[str, str]
    steps: list[ScheduledStep]
    announced: set[int]
    """The numbers of the steps of which the plan says that they are not safe."""
    is_complete: bool


@cache
def _prepare(topics: frozenset[str]) -> tuple[make.Planning, set[str]]:
    planning = make.Planning(Request(reasons=False, in_place=True), Advisor().question(DAY, DAY), topics=topics)
    return planning, {clause.id for pack in planning.whole for clause in pack.clauses if clause.life_cycle}


class Follower:
    """Plans each state once, because many plans pass through the same."""

    def __init__(self) -> None:
        self.outlooks: dict[object, Outlook] = {}

    def look_at(self, state: Deployment) -> Outlook:
        key = state_key(state)
        if key not in self.outlooks:
            planning, life_cycles = _prepare(topics_of(state))
            planned = planning.plan(state)
            advice = planned.advice
            self.outlooks[key] = Outlook(
                problems={problem.clause: problem.text for problem in advice.before.findings if problem.clause not in life_cycles},
                steps=[done._replace(after=None) for done in advice.steps if done.purpose is not Interim.OPTIONAL_UPDATE],
                announced={hazard.number for hazard in advice.hazards},
                is_complete=bool(planned.plan.solutions),
            )
        return self.outlooks[key]

    def can_follow(self, start: Deployment) -> bool:
        """Return whether `list_violations` has a step to check."""
        first = self.look_at(start)
        return first.is_complete and bool(first.steps) and 1 not in first.announced

    def list_violations(self, start: Deployment) -> Iterator[str]:
        first = self.look_at(start)
        if not first.is_complete:
            return
        yield from _list_wrong_nodes(start, first.steps)
        end, state = _list_final_releases(start, first.steps), start
        for number, done in enumerate(first.steps, 1):
            if number in first.announced:
                return
            known = {*first.problems, *(problem.clause for problem in done.temporary_problems)}
            for when, reached in _list_states(state, done):
                then = self.look_at(reached)
                # The guide for the next release may repeat a rule that fails already.
                wrong = [text for rule, text in then.problems.items() if rule not in known and text not in first.problems.values()]
                wrong += _list_wrong_nodes(reached, then.steps)
                other = _list_final_releases(reached, then.steps)
                if other != end and not _has_gained_a_target(first.steps[:number], end - other, other - end):
                    wrong.append(f"it ends on {sorted(other - end)}, not {sorted(end - other)}")
                yield from (f"{when} {done.step.values[0]}: {text}" for text in wrong)
            state = carry_out(state, done)


def _has_gained_a_target(finished: list[ScheduledStep], lost: set[str], gained: set[str]) -> bool:
    """An exemption: on a newer operating system, `check` may name a later release of the application, and the plan follows it."""
    if len(lost) != 1 or len(gained) != 1 or not {*lost, *gained} <= set(FIELDS[WORKLOAD_RELEASE].values):
        return False
    fields = {done.step.field for done in finished}
    is_installed = any(done.step.values[0] in lost for done in finished)
    return OS_RELEASE in fields and not is_installed and is_later(WORKLOAD_RELEASE, *lost, *gained)


def _list_states(state: Deployment, done: ScheduledStep) -> Iterator[tuple[str, Deployment]]:
    after, nodes, field = carry_out(state, done), _list_nodes(state, done), done.step.field
    if field in NODE_BY_NODE and len(nodes) > 1:
        begun = on_some_nodes(state, after, nodes[:1])
        if not done.stops_cluster:
            # The user answers the question of `check`, so that the vendor's rules on rolling upgrades apply.
            begun = derive(begun.with_facts({ROLLING_UPGRADE: fact_for(IN_PROGRESS)}))
        yield "after the first node of", begun
    yield "after", after


def _list_nodes(state: Deployment, done: ScheduledStep) -> list[str]:
    return list(done.nodes) or [node.name for node in state.nodes]


def carry_out(state: Deployment, done: ScheduledStep) -> Deployment:
    """Return the state after a step, on the nodes that the step names."""
    if done.only_cuts_over:
        return state
    values = {part.field: part.values[0] for part in (done.step, *done.along, *list_relied_on(done))}
    values |= {setting.field: setting.value for setting in done.settings}
    if done.changes_release:
        after = with_new_releases(state, values)
    else:
        after = derive_again(state.with_facts({field: fact_for(value) for field, value in values.items()}), newer=values, before=state)
    return on_some_nodes(state, after, _list_nodes(state, done))


def _list_wrong_nodes(state: Deployment, steps: list[ScheduledStep]) -> Iterator[str]:
    """No node gets what it has already, and none goes to a new release while another is behind it."""
    for done in steps:
        field, value = done.step.field, done.step.values[0]
        views = dict(zip((node.name for node in state.nodes), state.member_views(), strict=True))
        for name in _list_nodes(state, done) if field in NODE_BY_NODE else ():
            has = views[name].get(field)
            if has == value or (has is not None and is_later(field, value, has)):
                yield f"{name} has {has}, and gets {value}"
            elif field in MAJOR and any(_is_behind(other, views[name], field) for other in views.values()):
                yield f"{name} is ahead, and gets {value}"
        state = carry_out(state, done)


def _is_behind(node, other, field) -> bool:
    is_same_product = field in node and field in other and releases_for(field, node) == releases_for(field, other)
    return is_same_product and is_later(field, _find_release(node, field), _find_release(other, field))


def _find_release(node, field):
    numbered = releases_for(field, node)
    release = release_of(numbered, node[field]) if numbered else None
    return release.value if release else node[field]


def _list_final_releases(state: Deployment, steps: list[ScheduledStep]) -> set[str]:
    for done in steps:
        state = carry_out(state, done)
    return {str(_find_release(node, field)) for node in state.member_views() for field in MAJOR if field in node}
