"""Chooses the releases that one system can move to (its targets), one product after another.

A SQL Server 2019 availability group on Windows Server 2016 gets two targets for its operating system: Windows Server 2019, the
easiest to reach, by a rolling upgrade, and Windows Server 2025, which lasts longer, on a new cluster.

`target_search.py` picks the releases of one product by their trials (`target_trials.py`), and `target_description.py` says how to
reach them. This module keeps what the choice for one product means for the next.

This is no search for a plan: it changes only releases, and passes on the fix of any other rule that a move would break.
"""

from collections.abc import Collection, Sequence

from supportable.answer.assessment import RuleEvaluation, assess
from supportable.answer.evaluation.context import ContextFor
from supportable.answer.moved_deployment import with_new_releases
from supportable.answer.next_step import Target
from supportable.answer.target_description import describe_target
from supportable.answer.target_search import SuccessorSearch
from supportable.answer.target_trials import IN_PLACE, Proposal, ReleaseMove, ReleaseTrial, TrialRunner, find_path_for
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.upgrades.routes import view_after
from supportable.upgrades.successors import Successor
from supportable.upgrades.upgrade_paths import find_upgrade_path


class TargetChooser:
    """Chooses the targets for the products of a system. The releases in the `due` fields have to change anyway.

    Each choice builds on the earlier ones, so make them in the order of the work:

    1. `finish_upgrade` where some nodes are ahead of the others, then `add_due` if the release of those is due itself.
    2. `choose` for hosts that have ended, then `start_after_first_stop`, if the operating system of their guests is due too.
    3. `choose` for the application, then for the operating system, then for the rest.
    """

    def __init__(self, today: RuleEvaluation, context_for: ContextFor, *, due: Collection[str], as_of: str) -> None:
        self._today = today
        self._context_for = context_for
        self._as_of = as_of

        # Steps 1 and 2 change these.
        self._trials = TrialRunner(today, context_for, due)
        self._upgrades_done: dict[str, Value] = {}
        """The releases in which `start` differs from the system of today."""
        self._on_present_hosts: TrialRunner | None = None
        """The trials without the upgrade of the hosts, once `start` has it."""

        # The choice for the application sets these.
        self._for_ended_application: Proposal | None = None
        """The easiest move of an application that has ended, with the other products that it takes along."""
        self._application_first: ReleaseMove | None = None
        """The application's move, if it can be made in place before any other."""

    @property
    def start(self) -> RuleEvaluation:
        """The system from which the next targets are reached."""
        return self._trials.start

    def finish_upgrade(self, field: str, nodes: Sequence[KnownValues], reached: Successor, deadline: str) -> tuple[Target, ...]:
        """Return the release that other nodes have `reached` as the only target, if it outlasts the deadline and fits these nodes.

        Later targets then start from there, as a plan does.
        """
        trial = self._trials.run(Proposal(ReleaseMove(field, reached)))
        if trial.until <= deadline or trial.is_omitted or trial.list_new_conflicts():
            return ()
        target = self._describe(trial, nodes)
        self._trials = TrialRunner(trial.after, self._context_for, self._trials.due - {field})
        self._upgrades_done.update(reached.facts)
        return (target,)

    def add_due(self, field: str) -> None:
        """Note that the release in a field has to change once more."""
        self._trials.due |= {field}

    def start_after_first_stop(self, target: Target, nodes: Sequence[KnownValues]) -> None:
        """Let later targets start from the first release on the path to the hosts' target, if that takes several upgrades.

        The reason is that tables say little about guests on hosts that have ended.
        """
        release_of_hosts = dict(target.facts[:1])
        stops = find_upgrade_path(nodes, release_of_hosts).through
        if not stops:
            return
        facts = {field: value for field, value in stops[0].change.items() if not isinstance(value, Absence)}
        on_newer_hosts = assess(with_new_releases(self.start.stated, facts), self._context_for)
        self._on_present_hosts = TrialRunner(self.start, self._context_for, self._trials.due)
        self._trials = TrialRunner(on_newer_hosts, self._context_for, self._trials.due)
        self._upgrades_done.update(facts)

    def choose(self, field: str, nodes: Sequence[KnownValues], deadline: str) -> tuple[Target, ...]:
        """Return the release that is easiest to reach from that of some nodes, and one that lasts longer if there is one."""
        if self._upgrades_done:
            nodes = [view_after(node, self._upgrades_done) for node in nodes]
        taken_along = self._find_move_with_application(field)
        if taken_along is not None:
            return (self._describe(self._trials.run(taken_along), nodes),)

        choice = SuccessorSearch(self._trials, field, nodes, as_of=self._as_of, application_first=self._application_first).choose(deadline)
        if choice is None:
            return ()
        if field == WORKLOAD_RELEASE:
            has_ended = deadline == self._as_of
            if has_ended:
                self._for_ended_application = choice.easiest.proposal
            if _can_go_first(choice.easiest, nodes):
                self._application_first = choice.easiest.proposal.main
        return tuple(self._describe(trial, nodes) for trial in (choice.easiest, choice.longer_lasting) if trial is not None)

    def _find_move_with_application(self, field: str) -> Proposal | None:
        """Return the moves of an ended application, led by that of the product in a field, if the application takes it along.

        That product gets no search of its own: the rules on a newer operating system often no longer mention an ended application.
        """
        proposal = self._for_ended_application
        if proposal is None:
            return None
        for companion in proposal.companions:
            if companion.field == field:
                return Proposal(companion, tuple(move for move in proposal.moves if move.field != field))
        return None

    def _describe(self, trial: ReleaseTrial, nodes: Sequence[KnownValues]) -> Target:
        return describe_target(
            trial, nodes, today=self._today, application_first=self._application_first, on_present_hosts=self._on_present_hosts
        )


def _can_go_first(application: ReleaseTrial, nodes: Sequence[KnownValues]) -> bool:
    """Return whether the application can be upgraded in place, on the present operating system and with no other product."""
    if application.proposal.companions or application.new_gaps or application.is_hindered_by(OS_RELEASE):
        return False
    return find_path_for(application.before, nodes, application.proposal).method in IN_PLACE
