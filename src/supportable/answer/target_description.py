"""Describes the trial of a later release as a `Target`: how to reach it, what it fixes, and what further work it needs.

For a SQL Server 2019 availability group on Windows Server 2016, Windows Server 2019 is reached by a rolling upgrade, and Windows Server
2025 on a new cluster. An upgrade path is the chain of upgrades (hops) that leads to a release.

A trial assesses the system as if it had made some moves, each of which gives one product a later release. The main move is that of the
product that has to change, and its companions are those of other products. A conflict is a rule that fails because of the moves.
"""

from collections.abc import Sequence

from supportable.answer import target_trials
from supportable.answer.assessment import RuleEvaluation
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.next_step import BY_EFFORT, Leg, Target
from supportable.answer.problems.failures import Failure, problem_of
from supportable.facts.dates import NO_DATE
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import (
    CLOUD,
    CLUSTER_SOFTWARE,
    HYPERVISOR,
    HYPERVISOR_VERSION,
    NODES,
    OS_RELEASE,
    WORKLOAD_PRODUCT,
    WORKLOAD_RELEASE,
)
from supportable.facts.scopes import KnownValues
from supportable.upgrades.catching_up import list_levels
from supportable.upgrades.pairs import PairStatus, look_up_pair
from supportable.upgrades.parts import HopChain, Method, PrerequisiteState
from supportable.upgrades.releases import RELEASE_FIELD_OF, name_level
from supportable.upgrades.routes import view_after
from supportable.upgrades.upgrade_paths import is_path_confirmed

_RELEASE_FIELDS = frozenset(
    {*target_trials.PRODUCT_FIELDS, *RELEASE_FIELD_OF, "workload.version", WORKLOAD_PRODUCT, CLUSTER_SOFTWARE, NODES, HYPERVISOR, CLOUD}
)
"""A rule that reads only these fields is about nothing but which releases run together."""


def describe_target(
    trial: target_trials.ReleaseTrial,
    nodes: Sequence[KnownValues],
    *,
    today: RuleEvaluation,
    application_first: target_trials.ReleaseMove | None,
    on_present_hosts: target_trials.TrialRunner | None,
) -> Target:
    """Describe a trial as the target of some nodes.

    `today` is the system as it is; the trial may start from it after some upgrades. If those replace its hosts, `on_present_hosts`
    tries proposals without that. `application_first` is a move of the application that can be made in place before any other.
    """
    proposal = trial.proposal
    paths = _find_path_of_each_move(trial, nodes)
    method = _choose_method(trial, paths, nodes[0], application_first)
    if method is Method.NEW_CLUSTER:
        paths = _find_path_of_each_move(trial, nodes, new_cluster=True)
        conflicts = trial.list_new_conflicts()
    else:
        conflicts = [conflict for conflict in trial.conflicts if not _is_fixed_anyway(conflict, trial.before)]

    stops: list[str] = []
    legs: list[Leg] = []
    for path in reversed(paths):  # The companions are installed first.
        path_legs = _list_legs(path, nodes[0])
        legs += path_legs
        stops += [leg.name for leg in path_legs[:-1]]
    prerequisites = [prerequisite for path in paths for prerequisite in path.prerequisites]
    purchases = [prerequisite.purchase for prerequisite in prerequisites if prerequisite.purchase]
    is_confirmed = method not in target_trials.IN_PLACE or all(is_path_confirmed(nodes[0], path) for path in paths)
    return Target(
        release=proposal.main.successor.name,
        until=None if trial.until == NO_DATE else trial.until,
        method=method,
        facts=tuple(proposal.facts.items()),
        through=tuple(dict.fromkeys(stops)),
        legs=tuple(legs),
        also_fixes=_list_fixed_rules(trial, today),
        needs_newer_hosts=_needs_newer_hosts(trial, on_present_hosts),
        together_with=tuple(move.successor.name for move in proposal.companions),
        further_work=_list_further_work(conflicts, paths, trial.after.stated),
        is_way_confirmed=is_confirmed,
        reinstalls=any(path.reinstalls for path in paths),
        purchases=tuple(dict.fromkeys(purchases)),
        is_covered=not trial.new_gaps,
        fixes_problem=trial.fits and _rejects_release(trial.before, proposal.main.field),
    )


def _find_path_of_each_move(
    trial: target_trials.ReleaseTrial, nodes: Sequence[KnownValues], *, new_cluster: bool = False
) -> list[HopChain]:
    """Return an upgrade path for each move, that of the main move first. Each has the other moves as its goal."""
    moves = trial.proposal.moves
    paths = []
    for index, move in enumerate(moves):
        others = (*moves[index + 1 :], *moves[:index])
        paths.append(target_trials.find_path_for(trial.before, nodes, target_trials.Proposal(move, others), new_cluster=new_cluster))
    return paths


def _choose_method(
    trial: target_trials.ReleaseTrial, paths: Sequence[HopChain], node: KnownValues, application_first: target_trials.ReleaseMove | None
) -> Method:
    """Return the method of the hardest hop on the paths, or a new cluster if no order in place is known to work."""
    proposal = trial.proposal
    hardest = max((hop.method for path in paths for hop in path.hops), key=BY_EFFORT.index, default=Method.UNKNOWN)
    moves_os_and_application = {OS_RELEASE, WORKLOAD_RELEASE} <= proposal.facts.keys()
    application_can_go_first = hardest in target_trials.IN_PLACE and application_first in proposal.moves
    if moves_os_and_application and not application_can_go_first:
        return Method.NEW_CLUSTER
    if proposal.main.field == OS_RELEASE:
        main_path = paths[0]
        node_with_companions = {**node, **target_trials.facts_of(proposal.companions)}
        if _passes_omitted_pair(main_path, node_with_companions, trial.before):
            return Method.NEW_CLUSTER
    return hardest


def _passes_omitted_pair(path: HopChain, node: KnownValues, before: RuleEvaluation) -> bool:
    """Return whether an upgrade path leads through an operating system that the application's table omits."""
    stops = [{**node, **hop.change} for hop in path.through if OS_RELEASE in hop.change]
    if WORKLOAD_RELEASE not in node:
        # Only some nodes state a release.
        stops = [{**stop, WORKLOAD_RELEASE: release} for stop in stops for release in before.stated.nodes_by_release()]
    return any(look_up_pair(stop, before.context.packs) is PairStatus.OMITTED for stop in stops)


def _is_fixed_anyway(conflict: Failure, before: RuleEvaluation) -> bool:
    """Return whether the fix of a present failure makes the settings that a later release's rule asks for."""
    settings = conflict.outcome.clause.general_fix.effects.sets
    return bool(settings) and any(settings == old.outcome.clause.general_fix.effects.sets for old in before.failures)


def _list_legs(path: HopChain, node: KnownValues) -> list[Leg]:
    legs = []
    for hop in path.hops:
        node = view_after(node, hop.change)
        changed_field = list(hop.change)[-1]
        field = RELEASE_FIELD_OF.get(changed_field, changed_field)
        facts = tuple((level, node[level]) for level in list_levels(field) if level in node)
        legs.append(Leg(name_level(changed_field, node), field, facts, hop.method))
    return legs


def _list_fixed_rules(trial: target_trials.ReleaseTrial, today: RuleEvaluation) -> tuple[str, ...]:
    """Return the ids of the rules that fail today, and that the new releases fix."""
    if trial.conflicts or trial.is_omitted:
        return ()
    still_failing = {failure.outcome.clause.id for failure in trial.after.failures}
    no_longer_failing = [failure.outcome for failure in today.evaluated.decisive if failure.outcome.clause.id not in still_failing]
    return tuple(rule.clause.id for rule in no_longer_failing if _is_fixed_by_upgrade(rule, trial))


def _is_fixed_by_upgrade(rule: ClauseOutcome, trial: target_trials.ReleaseTrial) -> bool:
    """Return whether a rule that no longer fails asked for another release.

    Any other may be merely escaped, as a rule on shared disks is by a move to hosts whose guide is not known.
    """
    read_fields = rule.required or frozenset(rule.fields)
    if not read_fields <= _RELEASE_FIELDS:
        return False
    products = {RELEASE_FIELD_OF.get(field, field) for field in read_fields}.intersection(target_trials.PRODUCT_FIELDS)
    if products.isdisjoint(trial.proposal.fields):
        return False
    # A table of two products may be silent on the new pair.
    return len(products) == 1 or trial.fits


def _needs_newer_hosts(trial: target_trials.ReleaseTrial, on_present_hosts: target_trials.TrialRunner | None) -> bool:
    """Return whether the same moves meet more obstacles on the present hosts, and their hypervisor is among these."""
    if on_present_hosts is None or HYPERVISOR_VERSION in trial.proposal.fields:
        return False
    present_trial = on_present_hosts.run(trial.proposal)
    return present_trial.obstacles > trial.obstacles and present_trial.is_hindered_by(HYPERVISOR_VERSION)


def _list_further_work(conflicts: Sequence[Failure], paths: Sequence[HopChain], after: Deployment) -> tuple[str, ...]:
    """Return the fixes of the rules that a move would break, and the unmet prerequisites of its paths, each once."""
    problems = [problem_of(failure, Evaluator(after)) for failure in conflicts]
    work = [problem.fix or problem.text for problem in problems]
    for path in paths:
        work += [prerequisite.says for prerequisite in path.prerequisites if prerequisite.state is PrerequisiteState.CONTRADICTED]
    for path in paths:
        # A procedure that repeats its migration leads through releases that only its text names.
        if path.procedure and path.procedure.beside and path.procedure.times > 1:
            work.append(path.procedure.how)
    return tuple(dict.fromkeys(work))


def _rejects_release(before: RuleEvaluation, field: str) -> bool:
    """Return whether a rule other than a life cycle fails and requires another value of a field. A trial that fits meets it."""
    failed = (failure.outcome for failure in before.evaluated.decisive)
    return any(field in rule.required and not rule.gives_end_date for rule in failed)
