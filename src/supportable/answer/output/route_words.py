"""Puts the recommended move to later releases into words, and the second route with how long it lasts.

A step is about one release that ends, and its targets are the releases that could replace it. Steps with the same recommended target
share a move; their other targets make the second route. For a cluster of SQL Server 2016 on Windows Server 2016, the two are:

    Migrate to a new cluster: SQL Server 2025 on Windows Server 2025.
    Or upgrade in place, node by node: SQL Server 2022, then Windows Server 2019. That lasts until 9 January 2029.
"""

from collections.abc import Sequence
from typing import NamedTuple

from supportable.answer.next_step import BY_EFFORT, Leg, NextStep, Target, describe_finishing
from supportable.facts.field_names import HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_RELEASE
from supportable.formatting.words import day_in_words, joined
from supportable.upgrades.catching_up import describe_replacing, find_lag, list_levels
from supportable.upgrades.parts import Method

METHODS = {
    Method.ROLLING: "in place, node by node",
    Method.OFFLINE: "in place, with the cluster stopped",
    Method.IN_PLACE: "in place",
    Method.NEW_CLUSTER: "on a new cluster",
    Method.UNKNOWN: "",
}
_METHODS_OF_A_MACHINE = {**METHODS, Method.ROLLING: "in place", Method.OFFLINE: "in place"}


class RecommendedMove(NamedTuple):
    """A recommended target, the steps that it settles with the most urgent first, and the targets of the second route."""

    target: Target
    steps: tuple[NextStep, ...]
    second_route: tuple[Target, ...] = ()

    @property
    def first(self) -> NextStep:
        """The step that is due first."""
        return self.steps[0]

    @property
    def needs_newer_hosts(self) -> bool:
        """Whether a release of the recommended route does not fit the present hosts."""
        on_the_route = [target for target in _list_targets(self) if _target_key(target) <= _target_key(self.target)]
        return any(target.needs_newer_hosts for target in (self.target, *on_the_route))

    def with_steps(self, steps: Sequence[NextStep]) -> RecommendedMove:
        return self._replace(steps=(*self.steps, *steps))


def list_moves(steps: Sequence[NextStep]) -> list[RecommendedMove]:
    """Return the recommended moves in the order of the steps. Each begins where those before it have ended."""
    recommended = _group_by_target(steps)
    # No second route offers a target that is recommended, or that an earlier move has already considered for its own.
    used_keys = {_target_key(move.target) for move in recommended}
    moves: list[RecommendedMove] = []
    for move in recommended:
        index = _find_move_that_includes(move, moves)
        if index is not None:
            moves[index] = moves[index].with_steps(move.steps)
            continue
        alternatives = {_target_key(target): target for target in _list_targets(move) if _target_key(target) not in used_keys}
        used_keys.update(alternatives)
        done_legs = _list_done_legs(moves, move.first.application)
        second_route = [_continue_after(done_legs, target) for target in _choose_second_route(move, list(alternatives.values()))]
        moves.append(RecommendedMove(_continue_after(done_legs, move.target), move.steps, second_route=tuple(second_route)))
    return moves


def _group_by_target(steps: Sequence[NextStep]) -> list[RecommendedMove]:
    """Return a move for each recommended target, with the steps that share it. A step with a fix of its own needs no move."""
    by_target: dict[frozenset[object], RecommendedMove] = {}
    for step in steps:
        if step.recommended is None or step.fix:
            continue
        key = _target_key(step.recommended)
        move = by_target.get(key, RecommendedMove(step.recommended, steps=()))
        by_target[key] = move.with_steps([step])
    return list(by_target.values())


def _find_move_that_includes(move: RecommendedMove, earlier: Sequence[RecommendedMove]) -> int | None:
    """Return the index of an earlier move that leaves nothing to do, as "SLES 15 SP7 with SPS 08" does for "SPS 08"."""
    for index, other in enumerate(earlier):
        done_legs = _list_done_legs([other], move.first.application)
        if all(_is_reached(field, move.target, done_legs) for field in move.target.fields):
            return index
    return None


def _list_done_legs(moves: Sequence[RecommendedMove], application: str) -> list[Leg]:
    """Return the upgrades of some moves. Each application has its own release, in the same field."""
    done_legs = []
    for move in moves:
        legs = _list_legs(move.target)
        if move.first.application == application:
            done_legs += legs
        else:
            done_legs += [leg for leg in legs if leg.field != WORKLOAD_RELEASE]
    return done_legs


def _list_targets(move: RecommendedMove) -> list[Target]:
    return [target for step in move.steps for target in step.targets]


def _target_key(target: Target) -> frozenset[object]:
    """Return what identifies a target: the facts that state its releases."""
    return frozenset(target.facts)


def _choose_second_route(move: RecommendedMove, others: Sequence[Target]) -> tuple[Target, ...]:
    """Return the other targets in the order of the work, unless they leave an ended release or need a new cluster twice."""
    remaining_steps = _list_remaining_steps(move, others)
    if any(step.ended for step in remaining_steps):
        return ()
    builds_a_cluster = any(target.method is Method.NEW_CLUSTER for target in others)
    if builds_a_cluster and (remaining_steps or len(others) > 1):
        return ()
    # The application goes first, because its target was tried on the present operating system.
    return tuple(sorted(others, key=lambda target: target.main_field != WORKLOAD_RELEASE))


def _list_remaining_steps(move: RecommendedMove, targets: Sequence[Target]) -> list[NextStep]:
    """Return the steps of a move whose releases other targets would leave in place."""
    replaced = {field for target in targets for field in target.fields}
    # Each target of a step replaces the release that the step is about.
    return [step for step in move.steps if step.targets[0].main_field not in replaced]


def describe_move(move: RecommendedMove) -> str:
    """Return the instruction for the recommended move, with a small first letter."""
    target, step = move.target, move.first
    if step.behind is None:
        instruction = _describe_targets([target], step)
    else:
        instruction = f"finish {describe_finishing(step.behind)} to {_describe_target(target, step)}."
    instruction = _add_purchases(instruction, [target])
    note = f"Note: {' '.join(target.further_work)}" if target.further_work else ""
    return " ".join(filter(None, (instruction, *_list_provisos([target], step), note)))


def describe_second_route(move: RecommendedMove) -> str:
    """Return the sentences on the route that is not recommended; empty if there is none."""
    if move.first.may_be_replaced:
        return describe_replacing(move.first.behind or ())
    if not move.second_route:
        return ""
    ends = [target.until for target in move.second_route] + [step.day for step in _list_remaining_steps(move, move.second_route)]
    until = min(filter(None, ends), default="")
    lasts = f"That lasts until {day_in_words(until)}." if until else "No end is announced for that."
    further_work = dict.fromkeys(work for target in move.second_route for work in target.further_work)
    other_work = " ".join(work for work in further_work if work not in move.target.further_work)
    note = f"Note: {other_work}" if other_work else ""
    named = [target for target in move.second_route if not any(_is_part_of(target, other) for other in move.second_route)]
    instruction = _add_purchases(_describe_alternative(named, move.first), move.second_route)
    provisos = _list_provisos(move.second_route, move.first)
    return " ".join(filter(None, (f"Or {instruction}", lasts, *provisos, note)))


def _is_part_of(target: Target, other: Target) -> bool:
    """Whether the other target says all that this one does, as "PostgreSQL 17, then Ubuntu 24.04" does for "PostgreSQL 17"."""
    return _target_key(target) < _target_key(other) and set(target.through) <= set(other.through)


def _describe_alternative(targets: Sequence[Target], step: NextStep) -> str:
    """Lead with the method where all targets share it, because that is what sets a second route apart."""
    methods = {_describe_method(target, step) for target in targets}
    share_a_method = len(methods) <= 1 and "" not in methods
    if not share_a_method or step.on_hosts or any(target.through for target in targets):
        return _describe_targets(targets, step)
    return f"upgrade {methods.pop()}: {', then '.join(map(_name_releases, targets))}."


def _add_purchases(instruction: str, targets: Sequence[Target]) -> str:
    purchases = joined(list(dict.fromkeys(purchase for target in targets for purchase in target.purchases)))
    if not purchases:
        return instruction
    names_one_release = len(targets) == 1 and not targets[0].together_with
    return f"{instruction.removesuffix('.')}, which needs {purchases}." if names_one_release else f"{instruction} That needs {purchases}."


def _list_provisos(targets: Sequence[Target], step: NextStep) -> list[str]:
    """Return whom to ask before a move."""
    sentences = []
    with_method = [target for target in targets if _describe_method(target, step)]
    unconfirmed = [target.vendor for target in with_method if not target.is_way_confirmed]
    if unconfirmed:
        sentences.append(f"Confirm this path with {joined(list(dict.fromkeys(unconfirmed)))}.")
    if not all(target.is_covered for target in targets):
        sentences.append("Ask your vendors first whether they support the result.")
    return sentences


def _describe_targets(targets: Sequence[Target], step: NextStep) -> str:
    if targets[0].method is Method.NEW_CLUSTER:
        machines = "a new cluster" if step.is_cluster else "a new server"
        return f"migrate to {'new hosts' if step.on_hosts else machines}: {_describe_target(targets[0], step)}."
    hosts = "the hosts " if step.on_hosts else ""
    remarks = {_list_remarks(target, step) for target in targets}
    if len(remarks) > 1:
        return f"move {hosts}to {', then to '.join(_describe_target(target, step) for target in targets)}."
    return f"move {hosts}to {_with_remarks(', then '.join(map(_name_releases, targets)), remarks.pop())}."


def _describe_target(target: Target, step: NextStep) -> str:
    return _with_remarks(_name_releases(target), _list_remarks(target, step))


def _name_releases(target: Target) -> str:
    """Name a target with the releases that it needs. In place, the application comes before its operating system."""
    names = target.names
    if WORKLOAD_RELEASE in names and OS_RELEASE in names and target.method is Method.NEW_CLUSTER:
        first = f"{names.pop(WORKLOAD_RELEASE)} on {names.pop(OS_RELEASE)}"
    elif {WORKLOAD_RELEASE, OS_RELEASE} <= dict(target.facts).keys():
        first = f"{names.pop(WORKLOAD_RELEASE)}, then {names.pop(OS_RELEASE)}"
    else:
        first = names.pop(target.main_field)
    return f"{first} with {joined(list(names.values()))}" if names else first


def _list_remarks(target: Target, step: NextStep) -> tuple[str, ...]:
    remarks = [_describe_method(target, step)]
    if target.through:
        remarks.append(f"via {joined(target.through)}")
    return tuple(filter(None, remarks))


def _describe_method(target: Target, step: NextStep) -> str:
    if target.method is Method.NEW_CLUSTER:
        return ""  # The instruction says that.
    if not target.is_way_confirmed and not step.ended:
        return ""  # The plan has the method, with that doubt.
    if target.reinstalls and target.method is Method.ROLLING:
        return "by reinstalling, node by node"
    return (METHODS if step.is_cluster else _METHODS_OF_A_MACHINE)[target.method]


def _with_remarks(releases: str, remarks: Sequence[str]) -> str:
    return f"{releases} ({', '.join(remarks)})" if remarks else releases


def _continue_after(done_legs: Sequence[Leg], target: Target) -> Target:
    """Return a target without the stops and the other products' releases that earlier upgrades (legs) have reached.

    Each target is found from today's system, but several fixes are followed from the top. From SLES 15 SP3, the path to
    SAP HANA 2.0 SPS 08 leads via SP5; after a move to SP6 it does not.
    """
    if not done_legs:
        return target
    is_new_cluster = target.method is Method.NEW_CLUSTER
    # A new cluster is installed with its own application and operating system, but on the same hosts.
    # New hosts take the guests as they are.
    installs_guests = is_new_cluster and target.main_field != HYPERVISOR_VERSION
    kept_fields = {target.main_field, WORKLOAD_RELEASE, OS_RELEASE} if installs_guests else {target.main_field}
    needed_fields = {field for field in target.fields if field in kept_fields or not _is_reached(field, target, done_legs)}

    remaining_legs = [leg for leg in target.legs if not _is_passed(leg, done_legs)]
    passed_names = {leg.name for leg in target.legs if leg not in remaining_legs}
    target = target.with_only(needed_fields)._replace(through=tuple(name for name in target.through if name not in passed_names))
    if is_new_cluster or not passed_names or not remaining_legs:
        return target
    return target._replace(method=max((leg.method for leg in remaining_legs), key=BY_EFFORT.index))


def _is_reached(field: str, target: Target, done_legs: Sequence[Leg]) -> bool:
    """Return whether some upgrades lead to the target's release in a field, or beyond it."""
    return all(_is_passed(leg, done_legs) for leg in _list_legs(target) if leg.field == field)


def _list_legs(target: Target) -> list[Leg]:
    """Return the upgrades that a target takes. A release that joined the move to a new cluster has no path, and counts as one leg."""
    legs = list(target.legs)
    for field, name in target.names.items():
        if all(leg.field != field for leg in legs):
            facts = tuple((level, value) for level, value in target.facts if level in list_levels(field))
            legs.append(Leg(name, field, facts, target.method))
    return legs


def _is_passed(leg: Leg, done_legs: Sequence[Leg]) -> bool:
    wanted_facts = dict(leg.facts)
    reached_facts = [dict(earlier.facts) for earlier in done_legs if earlier.field == leg.field]
    return any(wanted_facts.items() <= facts.items() or find_lag(wanted_facts, facts, leg.field) for facts in reached_facts)
