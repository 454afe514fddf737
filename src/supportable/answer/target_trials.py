"""Tries later releases on a system: assesses it as if it had them, and finds what would stand in the way.

A move gives one product a later release, such as Windows Server 2019. A proposal is the move of the product that has to change, with
any companions: moves of other products that it needs. Its trial finds two kinds of obstacle. A conflict is a rule that fails because
of the moves, and a gap is a question that they raise and no rule answers. A trial without obstacles fits.
"""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.assuming.consistent_defaults import list_undecided
from supportable.answer.evaluation.context import ContextFor
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.life_cycle.end_dates import EndDate
from supportable.answer.moved_deployment import with_new_releases
from supportable.answer.problems.failures import Failure
from supportable.answer.steps.assume import Assumed
from supportable.facts.fact import Value
from supportable.facts.field_names import HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.policy.engine.clauses import Clause
from supportable.upgrades.pairs import PairStatus, look_up_pair
from supportable.upgrades.parts import HopChain, Method
from supportable.upgrades.successors import Successor
from supportable.upgrades.upgrade_paths import find_upgrade_path

CLUSTER_VERSION = "cluster.version"
PRODUCT_FIELDS = (OS_RELEASE, WORKLOAD_RELEASE, CLUSTER_VERSION, HYPERVISOR_VERSION)
"""The fields that hold the release of a product: the operating system, the application, the cluster software and the hypervisor."""
IN_PLACE = (Method.ROLLING, Method.IN_PLACE, Method.OFFLINE)
"""The methods that keep the cluster."""
_ALREADY_ENDED = ""
"""The last day of a release that is out of support. It sorts before every date, so that such a release never lasts long enough."""


class ReleaseMove(NamedTuple):
    """A later release for the product in a field."""

    field: str
    successor: Successor


class Proposal(NamedTuple):
    """The move of the product that has to change, and those of other products that come with it."""

    main: ReleaseMove
    companions: tuple[ReleaseMove, ...] = ()

    @property
    def moves(self) -> tuple[ReleaseMove, ...]:
        return (self.main, *self.companions)

    @property
    def fields(self) -> set[str]:
        """The fields of the products that move."""
        return {move.field for move in self.moves}

    @property
    def facts(self) -> dict[str, Value]:
        """The values that state the new releases."""
        return facts_of(self.moves)

    def with_companion(self, move: ReleaseMove) -> Proposal:
        return Proposal(self.main, (*self.companions, move))


class ReleaseTrial(NamedTuple):
    """A system `before` and `after` the moves of a proposal, and the obstacles to them."""

    proposal: Proposal
    before: RuleEvaluation
    after: RuleEvaluation
    until: str
    """The last day on which all new releases are supported, or `_ALREADY_ENDED`."""
    conflicts: list[Failure]
    new_gaps: int = 0
    gap_fields: Collection[str] = ()
    is_omitted: bool = False
    """Whether the application's table of operating systems omits the new pair, which is worse than another gap."""

    @property
    def obstacles(self) -> tuple[int, bool, int]:
        """A key by which the better of two trials is the smaller."""
        return len(self.conflicts), self.is_omitted, self.new_gaps

    @property
    def fits(self) -> bool:
        return not self.conflicts and not self.new_gaps

    def is_hindered_by(self, field: str) -> bool:
        """Return whether a conflict or a gap is about a field."""
        return field in self.gap_fields or any(field in failure.outcome.fields for failure in self.conflicts)

    def list_new_conflicts(self) -> list[Failure]:
        """Return the conflicts that repeat no present failure.

        A present failure already has a fix for this cluster; the fix for the later release would not fit it.
        """
        present_failures, new_facts = self.before.failures, self.proposal.facts
        return [conflict for conflict in self.conflicts if not any(conflict.repeats(old, new_facts) for old in present_failures)]


class TrialRunner:
    """Tries proposals on the system `start`, and remembers the results. The releases in the `due` fields have to change anyway."""

    def __init__(self, start: RuleEvaluation, context_for: ContextFor, due: Collection[str]) -> None:
        self.start = start
        self.due = frozenset(due)
        self._context_for = context_for
        self._by_moves: dict[frozenset[ReleaseMove], ReleaseTrial] = {}

    def run(self, proposal: Proposal) -> ReleaseTrial:
        """Return the trial of a proposal. The same moves are assessed once, whichever is the main one."""
        key = frozenset(proposal.moves)
        if key not in self._by_moves:
            self._by_moves[key] = self._make_trial(proposal)
        return self._by_moves[key]._replace(proposal=proposal)

    def _make_trial(self, proposal: Proposal) -> ReleaseTrial:
        facts = {**_find_cluster_software_needed(self.start, proposal), **proposal.facts}
        after = assess(with_new_releases(self.start.stated, facts), self._context_for)
        conflicts = _find_conflicts(proposal, self.start, after)
        trial = ReleaseTrial(proposal, self.start, after, _find_last_day(proposal, after, end_dates=()), conflicts)
        if _makes_omitted_pair(proposal, after):
            return trial._replace(new_gaps=1, gap_fields=(OS_RELEASE, WORKLOAD_RELEASE), is_omitted=True)
        if conflicts or trial.until == _ALREADY_ENDED:
            # Applying the defaults (`after.assumed`) is most of the work, and cannot make this one fit.
            return trial
        until = _find_last_day(proposal, after, after.assumed.end_dates)
        new_gaps, gap_fields = self._count_new_gaps(proposal, after)
        return trial._replace(until=until, new_gaps=new_gaps, gap_fields=gap_fields)

    def _count_new_gaps(self, proposal: Proposal, after: RuleEvaluation) -> tuple[int, Collection[str]]:
        """Return the number of gaps that count against a proposal, and the fields that they are about."""
        assumed = after.assumed
        if assumed.outcome_with_defaults is None:
            # Nothing is assumed for an unidentified system, but a table may omit the release whatever else is true.
            return len(_find_silent_rules(after, proposal) - _find_silent_rules(self.start, proposal)), ()
        gaps = _list_gaps(assumed)
        # An old gap counts too if moving what is due anyway may close it.
        inconclusive = assumed.outcome_with_defaults.completeness.inconclusive_clauses
        is_unlisted_pair = any(OS_RELEASE in rule.fields and WORKLOAD_RELEASE in rule.fields for rule in inconclusive)
        # Whether only one of the operating system and the application moves, though the other is due.
        unmoved_fields = {OS_RELEASE, WORKLOAD_RELEASE} - proposal.fields
        leaves_half_of_pair = len(unmoved_fields) == 1 and unmoved_fields <= self.due
        counts_old_gaps = is_unlisted_pair and leaves_half_of_pair
        if not counts_old_gaps:
            gaps -= _list_gaps(self.start.assumed)
        if not gaps:
            return 0, ()
        return len(gaps), assumed.outcome_with_defaults.completeness.gap_fields


def facts_of(moves: Sequence[ReleaseMove]) -> dict[str, Value]:
    """Return the values that state the releases of some moves."""
    return {field: value for move in moves for field, value in move.successor.facts}


def find_path_for(start: RuleEvaluation, nodes: Sequence[KnownValues], proposal: Proposal, *, new_cluster: bool = False) -> HopChain:
    """Return the chain of upgrades (hops) that takes nodes to the release of the main move, with the companions as its goal."""
    node_list = start.stated.node_list
    node_count = len(node_list.items) if node_list.complete else 0
    change = facts_of([proposal.main])
    goal = facts_of(proposal.companions)
    has_begun = OS_RELEASE in change and any(node.values.get(OS_RELEASE) == change[OS_RELEASE] for node in node_list.items)
    return find_upgrade_path(nodes, change, goal=goal, new_cluster=new_cluster, node_count=node_count, any_source=has_begun)


def _find_cluster_software_needed(start: RuleEvaluation, proposal: Proposal) -> KnownValues:
    """Return the version of the cluster software that the upgrade path to a new application installs first, if it does."""
    known = start.context.known
    application = next((move for move in proposal.moves if move.field == WORKLOAD_RELEASE), None)
    if application is None or CLUSTER_VERSION not in known.values:
        return {}
    path = find_path_for(start, known.node_views(), Proposal(application))
    versions = [hop.change[CLUSTER_VERSION] for hop in path.through if CLUSTER_VERSION in hop.change]
    return {CLUSTER_VERSION: versions[-1]} if versions else {}


def _find_conflicts(proposal: Proposal, before: RuleEvaluation, after: RuleEvaluation) -> list[Failure]:
    """Return the failures that are about the new releases or come with them. An end of support is no conflict."""
    conflicts = []
    for failure in after.evaluated.decisive:
        rule = failure.outcome
        if rule.gives_end_date:
            continue
        is_about_the_move = not rule.required.isdisjoint(proposal.facts)
        if is_about_the_move or not _fails_already(rule.clause, before):
            conflicts.append(failure)
    return conflicts


def _fails_already(clause: Clause, before: RuleEvaluation) -> bool:
    """Return whether a rule fails before any move, perhaps as that of an older release's guide, with the same problem and fix."""
    for failure in before.failures:
        old = failure.outcome.clause
        if old.id == clause.id:
            return True
        if old.failed and (old.failed, old.fix) == (clause.failed, clause.fix):
            return True
    return False


def _find_last_day(proposal: Proposal, after: RuleEvaluation, end_dates: Sequence[EndDate]) -> str:
    """Return until when all new releases are supported: by the `end_dates` of the rules, or else by the list of releases."""
    for failure in after.failures:
        if failure.outcome.gives_end_date and release_field(failure.outcome) in proposal.fields and not failure.included:
            return _ALREADY_ENDED
    first_end_by_field = {end.field: end.day for end in reversed(end_dates) if end.rule.gives_end_date}
    return min(first_end_by_field.get(move.field, move.successor.until) for move in proposal.moves)


def _makes_omitted_pair(proposal: Proposal, after: RuleEvaluation) -> bool:
    """Return whether the application's table omits the operating system after the moves, and no failed rule says so already."""
    pair = {OS_RELEASE, WORKLOAD_RELEASE}
    if pair.isdisjoint(proposal.facts) or any(pair <= failure.outcome.required for failure in after.failures):
        return False
    return any(look_up_pair(node, after.context.packs) is PairStatus.OMITTED for node in after.context.known.node_views())


def _find_silent_rules(assessment: RuleEvaluation, proposal: Proposal) -> set[str]:
    """Return the ids of the rules on the moved releases that no further fact can decide."""
    new_facts = proposal.facts
    release_rules = [rule for rule in assessment.evaluated.strict if not rule.required.isdisjoint(new_facts)]
    undecided = list_undecided(release_rules, Evaluator(assessment.context.known, assessment.context.cache))
    return {rule.clause.id for rule, missing in undecided if not missing}


def _list_gaps(assumed: Assumed) -> set[str]:
    return {gap.text for gap in assumed.outcome_with_defaults.completeness.gaps} if assumed.outcome_with_defaults else set()
