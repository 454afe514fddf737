"""Searches the later releases of one product for the easiest to reach that fits a system, and for one that lasts longer.

For a SQL Server 2019 availability group on Windows Server 2016, the easiest operating system is Windows Server 2019, and Windows Server
2025 lasts longer.

Each candidate gets a trial (`target_trials.py`). One that does not fit alone is tried again with companions: later releases of the
other products. An upgrade path is the chain of upgrades (hops) that leads to a release.
"""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import NamedTuple

from supportable.answer.life_cycle.general_fixes import oldest_first
from supportable.answer.next_step import BY_EFFORT, NOTICE_DAYS
from supportable.answer.target_trials import (
    CLUSTER_VERSION,
    IN_PLACE,
    PRODUCT_FIELDS,
    Proposal,
    ReleaseMove,
    ReleaseTrial,
    TrialRunner,
    facts_of,
    find_path_for,
)
from supportable.facts.dates import add_days
from supportable.facts.field_names import HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.upgrades.catching_up import is_behind
from supportable.upgrades.parts import HopChain, Method, PrerequisiteState
from supportable.upgrades.releases import RELEASE_FIELD_OF
from supportable.upgrades.routes import view_after
from supportable.upgrades.successors import list_advisable

TRIES_MAX = 3
"""The number of releases of one product that are tried for each purpose."""


class SuccessorChoice(NamedTuple):
    """The trial of the release that is easiest to reach, which may have obstacles, and that of a release that fits and lasts longer."""

    easiest: ReleaseTrial
    longer_lasting: ReleaseTrial | None


class SuccessorSearch:
    """A search for the release that follows the one that some nodes have in a field.

    `application_first` is a move of the application that can be made in place before any other, if there is one.
    """

    def __init__(
        self, trials: TrialRunner, field: str, nodes: Sequence[KnownValues], *, as_of: str, application_first: ReleaseMove | None
    ) -> None:
        self._trials = trials
        self._field = field
        self._nodes = nodes
        self._as_of = as_of
        self._application_first = application_first

    def choose(self, deadline: str) -> SuccessorChoice | None:
        """Choose among the releases that last a year beyond the deadline, or else among those that outlast it at all."""
        choice = self._choose_lasting_until(add_days(deadline, NOTICE_DAYS), accept_omitted=False)
        return choice or self._choose_lasting_until(add_days(deadline, 1), accept_omitted=True)

    def _choose_lasting_until(self, needed_until: str, *, accept_omitted: bool) -> SuccessorChoice | None:
        candidates = [Proposal(move) for move in self._list_moves(self._field, self._nodes[0], needed_until)]
        paths = {candidate: self._find_path(candidate) for candidate in candidates}
        by_effort = sorted(candidates, key=lambda candidate: _rank_by_effort(paths[candidate]))
        easiest = self._find_easiest(by_effort, needed_until)
        if easiest is None or (easiest.is_omitted and not accept_omitted):
            return None
        if not easiest.fits:
            return SuccessorChoice(easiest, longer_lasting=None)
        direct = [candidate for candidate in candidates if _is_direct(paths[candidate])]
        return SuccessorChoice(easiest, self._find_longer_lasting(direct, easiest))

    def _list_moves(self, field: str, node: KnownValues, needed_until: str) -> list[ReleaseMove]:
        """Return the moves to the releases that are out, may last long enough, and take no node back."""
        moves = []
        for successor in list_advisable(field, node, self._as_of):
            after = view_after(node, dict(successor.facts))
            goes_back = any(is_behind(after, other, field) for other in self._trials.start.context.known.member_views())
            # Only the rules know whether the installed edition keeps a service pack in support for longer.
            is_service_pack = field not in dict(successor.facts)
            until = successor.extended_until if is_service_pack else successor.until
            if until >= needed_until and not goes_back:
                moves.append(ReleaseMove(field, successor))
        return moves

    def _find_easiest(self, candidates: Sequence[Proposal], needed_until: str) -> ReleaseTrial | None:
        """Return the first candidate that fits alone, or else with other releases, or else that with the fewest obstacles."""
        hindered_trials: list[ReleaseTrial] = []
        for trial in self._try_first_few(candidates, needed_until):
            if trial.fits:
                return self._find_better_stop(trial, hindered_trials) or trial
            hindered_trials.append(trial)

        if self._field == OS_RELEASE and self._application_first is not None:
            after_application = self._find_upgrade_after(self._application_first, hindered_trials)
            if after_application is not None:
                return after_application
        if self._field == WORKLOAD_RELEASE:
            # Other products change anyway, so only the upgrades that even a new cluster needs first still count.
            # Among equals, the release that lasts longest comes first.
            hindered_trials.sort(key=lambda trial: trial.until, reverse=True)
            hindered_trials.sort(key=self._count_interim_releases)

        with_companions = []
        for trial in hindered_trials:
            combined = self._add_companions(trial, PRODUCT_FIELDS, needed_until)
            with_companions.append(combined)
            if combined.fits:
                break
        return min(with_companions, key=lambda trial: trial.obstacles, default=None)

    def _find_better_stop(self, fitting: ReleaseTrial, hindered_trials: Sequence[ReleaseTrial]) -> ReleaseTrial | None:
        """Return a release that lies on the path to the fitting one, that lasts longer, and whose only obstacles are gaps."""
        for stop in hindered_trials:
            if stop.conflicts or stop.is_omitted or stop.until <= fitting.until:
                continue
            if any(hop.change == stop.proposal.facts for hop in self._find_path(fitting.proposal).through):
                return stop
        return None

    def _find_upgrade_after(self, application: ReleaseMove, hindered_trials: Sequence[ReleaseTrial]) -> ReleaseTrial | None:
        """Return the first upgrade of the operating system in place that adds no obstacle once the application has moved."""
        for trial in hindered_trials:
            if self._find_path(trial.proposal).method in IN_PLACE:
                combined = self._trials.run(trial.proposal.with_companion(application))
                if combined.obstacles <= self._trials.run(Proposal(application)).obstacles:
                    return combined
        return None

    def _count_interim_releases(self, trial: ReleaseTrial) -> int:
        """Return how many releases of the application even a new cluster cannot skip."""
        return sum(WORKLOAD_RELEASE in hop.change for hop in self._find_path(trial.proposal, new_cluster=True).through)

    def _find_longer_lasting(self, candidates: Sequence[Proposal], easiest: ReleaseTrial) -> ReleaseTrial | None:
        """Return a release that fits and lasts a year longer. It may take along only what is due, or adds little work."""
        needed_until = add_days(easiest.until, NOTICE_DAYS)
        lasting = [candidate for candidate in candidates if candidate.main.successor.until >= needed_until]
        later = [candidate for candidate in lasting if candidate.main.successor.until > easiest.proposal.main.successor.until]
        may_move = {*self._trials.due, CLUSTER_VERSION}
        if self._find_path(easiest.proposal).method is Method.NEW_CLUSTER:
            may_move.add(WORKLOAD_RELEASE)  # The application is installed anew anyway.
        companion_fields = [field for field in PRODUCT_FIELDS if field in may_move]
        for trial in self._try_first_few(later, needed_until):
            combined = self._add_companions(trial, companion_fields, needed_until)
            if combined.fits:
                return combined
        return None

    def _add_companions(self, trial: ReleaseTrial, fields: Sequence[str], needed_until: str) -> ReleaseTrial:
        """Return the trial with a later release in each of the fields where that removes an obstacle."""
        best = trial
        for field in fields:
            nodes = oldest_first(self._trials.start.context.known.node_views(), field)
            if not nodes or field in best.proposal.fields or not best.is_hindered_by(field):
                continue
            companions = self._keep_best_prepared(self._list_moves(field, nodes[0], needed_until), nodes[0], best.proposal)
            proposals = [best.proposal.with_companion(companion) for companion in companions]
            for companion_trial in self._try_first_few(proposals, needed_until):
                combined = companion_trial
                if field == OS_RELEASE and companion_trial.conflicts and HYPERVISOR_VERSION in self._trials.due:
                    # Hosts that are replaced anyway are no reason to build on an older operating system.
                    combined = self._add_companions(companion_trial, [HYPERVISOR_VERSION], needed_until)
                if combined.obstacles < best.obstacles:
                    best = combined
                if best.fits:
                    return best
        return best

    def _keep_best_prepared(self, companions: Sequence[ReleaseMove], node: KnownValues, proposal: Proposal) -> list[ReleaseMove]:
        """Return the companions after which the fewest prerequisites of the proposal's path are unmet."""
        unmet = {}
        for companion in companions:
            node_after = view_after(node, facts_of([companion]))
            unmet[companion] = _count_unmet(find_path_for(self._trials.start, [node_after], proposal))
        return [companion for companion, count in unmet.items() if count == min(unmet.values())]

    def _try_first_few(self, proposals: Sequence[Proposal], needed_until: str) -> Iterator[ReleaseTrial]:
        """Yield the first few trials that last long enough. Each is made only when it is needed."""
        trials = map(self._trials.run, proposals)
        return islice((trial for trial in trials if trial.until >= needed_until), TRIES_MAX)

    def _find_path(self, proposal: Proposal, *, new_cluster: bool = False) -> HopChain:
        return find_path_for(self._trials.start, self._nodes, proposal, new_cluster=new_cluster)


def _rank_by_effort(path: HopChain) -> tuple[int, int, bool]:
    """Return a key that sorts the easiest upgrade path first."""
    if path.hops and WORKLOAD_RELEASE in path.hops[-1].change:
        # An update on the way is no reason to buy an older release.
        path = path._replace(hops=tuple(hop for hop in path.hops if RELEASE_FIELD_OF.get(next(iter(hop.change))) != WORKLOAD_RELEASE))
    hardest_method = max((BY_EFFORT.index(hop.method) for hop in path.hops), default=0)
    return hardest_method, len(path.hops), not _is_direct(path)


def _is_direct(path: HopChain) -> bool:
    return not path.through and not _count_unmet(path)


def _count_unmet(path: HopChain) -> int:
    return sum(prerequisite.state is PrerequisiteState.CONTRADICTED for prerequisite in path.prerequisites)
