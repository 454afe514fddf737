"""Part of step 4: finds what qualifies a status without changing it: its last day, caveats and warnings.

SQL Server 2017 on Windows Server 2022 is supported, and its expiry is 2027-10-12, the earlier of the two ends.
"""

from collections.abc import Iterator, Sequence

from supportable.answer.assessment import RuleEvaluation
from supportable.answer.assuming.unreleased import is_only_announced
from supportable.answer.caveats import Caveats, End, EndedActiveSupport, LoneMachine, OpenRelease, SupersededUpdate
from supportable.answer.coverage.other_systems import find_system_without_release
from supportable.answer.evaluation.context import RuleContext, are_hosts
from supportable.answer.evaluation.identity_questions import is_known
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.machines import find_machine, leads_with_life_cycle
from supportable.answer.life_cycle.minor_fixes import find_ended_fixes
from supportable.answer.life_cycle.phases import list_running_free_phases
from supportable.answer.life_cycle.release_sets import list_possible_releases
from supportable.answer.notes.not_judged import list_fields_by_rule, list_read_fields
from supportable.answer.notes.unknown_edition import find_possible_editions
from supportable.answer.notes.update_level import find_superseded_update
from supportable.answer.problem import Problem, depends_on_purchase, needs_action
from supportable.answer.problems.forbidden_elsewhere import try_settings_elsewhere
from supportable.answer.problems.last_guide import warn_by_last_guide
from supportable.answer.problems.lifted import offer_scope
from supportable.answer.status import NOT_COVERED, NOT_SUPPORTED, SUPPORTED, Status
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import OS_RELEASE, QUORUM_DEVICES, TOPOLOGY, WITNESS
from supportable.facts.health import find_faults
from supportable.facts.scopes import fits
from supportable.facts.single_server import says_no_cluster
from supportable.policy.tables.defaults import defaults_of
from supportable.policy.tables.release_dates import dated_releases


def find_lone_machine(assessment: RuleEvaluation, status: Status, problems: Sequence[Problem]) -> LoneMachine | None:
    """Return the life cycles of a machine in support that is not known to be in a cluster. Its headline gives them first."""
    # Such a headline reassures the user, so all evidence must have been read. An unread list only adds software, and takes the headline.
    if problems or assessment.evaluated.missing_evidence or any(not doubt.record.is_unread_list for doubt in assessment.doubts):
        return None
    if not leads_with_life_cycle(status, assessment.context.known) or _is_too_new(assessment, status):
        return None
    machine = find_machine(assessment.context, (*assessment.end_dates, *assessment.main_package_ends))
    for program in assessment.programs:
        machine = machine and program.add_to(machine)
    return machine


def _is_too_new(assessment: RuleEvaluation, status: Status) -> bool:
    """Return whether there is no verdict because a release is newer than the packs."""
    return bool(assessment.evaluated.newer) and status is NOT_COVERED


def choose_expiry(
    assessment: RuleEvaluation, status: Status, problems: Sequence[Problem], machine: LoneMachine | None, *, as_of: str
) -> End | None:
    """Return the end after which the status gets worse. Support that may have ended already has none ahead."""
    if status == NOT_SUPPORTED or depends_on_purchase(status, problems) or _is_too_new(assessment, status):
        return None
    if machine is None and not assessment.takes_defaults:
        return None
    deadlines = assessment.list_deadlines(as_of)
    if machine is not None and machine.releases and machine.releases[0].day == deadlines[0].day:
        return machine.releases[0]
    return deadlines[0].as_end() if deadlines else None


def find_caveats(
    assessment: RuleEvaluation, status: Status, problems: Sequence[Problem], machine: LoneMachine | None, *, as_of: str
) -> Caveats:
    """Return the conditions and notes that belong beside the status."""
    context, strict_outcomes = assessment.context, assessment.evaluated.strict
    is_identified = assessment.takes_defaults
    review = assessment.assumed.outcome_with_defaults if status != NOT_SUPPORTED else None
    is_witness_unchecked = review is not None and is_missing_witness_unchecked(context, review.with_defaults.outcomes)

    # The extensions that were bought: those in effect, and those that begin later.
    offers = [failure.offer_name for failure in assessment.evaluated_with_programs.failures if failure.bought]
    bought = tuple(dict.fromkeys(offers)) if is_identified else ()
    coming_ends = () if needs_action(status, problems) else assessment.end_dates_with_programs
    bought_ahead = [end.bought_ahead for end in coming_ends if end.bought_ahead]
    scope = offer_scope(strict_outcomes) if len(bought) == 1 else ""

    # A system that is in support may still get no more fixes.
    is_in_support = status == SUPPORTED or machine is not None
    ended_fixes = find_ended_fixes(context, as_of=as_of) if is_in_support else ()
    free_phases = list_running_free_phases(context, strict_outcomes) if is_in_support else ()
    superseded_update = _find_superseded_update(assessment, as_of) if is_in_support else None

    has_failed_items = status == SUPPORTED and any(bundle.remedies for bundle in assessment.stated.collected)
    return Caveats(
        bought=bought,
        bought_ahead=tuple(dict.fromkeys(bought_ahead)),
        offer_scope=scope,
        has_failed_items=has_failed_items,
        lacks_fence_device=_lacks_fence_device(context.known),
        is_only_announced=is_identified and is_only_announced(strict_outcomes),
        is_about_hosts=is_identified and are_hosts(context.known),
        is_missing_witness_unchecked=is_witness_unchecked,
        ended_fixes=ended_fixes,
        free_phases=tuple(dict.fromkeys(free_phases)),
        ended_active_support=tuple(_list_ended_active_support(assessment)) if is_in_support else (),
        superseded_update=superseded_update,
        editions=find_possible_editions(context, problems, bought),
        faults=find_faults(assessment.stated),
        open_releases=_list_open_releases(assessment, as_of),
    )


def _list_ended_active_support(assessment: RuleEvaluation) -> Iterator[EndedActiveSupport]:
    for program in assessment.dated_programs:
        if end := program.support.active_end:
            yield EndedActiveSupport(program.support.release, end if isinstance(end, str) else None)


def _list_open_releases(assessment: RuleEvaluation, as_of: str) -> tuple[OpenRelease, ...]:
    """Return the words that could stand for several releases, each with those that have ended and the next end."""
    open_releases = []
    for release_set in assessment.normalised.release_sets:
        next_end = release_set.next_end.as_end() if release_set.next_end else None
        release = OpenRelease(release_set.words, release_set.ended, next_end)
        if release_set.field == OS_RELEASE:
            release = _add_levels_in_support(release, assessment.stated, as_of)
        open_releases.append(release)
    return tuple(open_releases)


def _find_superseded_update(assessment: RuleEvaluation, as_of: str) -> SupersededUpdate | None:
    contexts = (assessment.context, *(kind.context for kind in assessment.normalised.kinds))
    for context, evaluated in zip(contexts, (assessment.evaluated, *assessment.evaluated.of_kinds), strict=True):
        if update := find_superseded_update(context.known, evaluated.strict, as_of):
            return update
    return None


def _add_levels_in_support(release: OpenRelease, stated: Deployment, as_of: str) -> OpenRelease:
    """Say which levels of a system such as `AIX 7.2` have not ended, if its pack has a command that shows the level."""
    os_entry = find_system_without_release(stated)
    if not release.ended or os_entry is None or not os_entry.collect:
        return release
    released_levels = set()
    for dated_release in dated_releases():
        if dated_release.field == OS_RELEASE and dated_release.out and dated_release.out <= as_of:
            released_levels.add(dated_release.value)
    in_support = []
    for level, name in reversed(list_possible_releases(OS_RELEASE, stated).items()):
        if level in released_levels and name not in release.ended:
            in_support.append(name)
    return release._replace(in_support=tuple(in_support), collect=os_entry.collect)


def _lacks_fence_device(known: Deployment) -> bool:
    """Return whether there is no fence device, and nothing shows that a watchdog stands in or that fencing is off."""
    values = known.values
    if values.get("cluster.fencing_devices") != 0 or values.get("cluster.fencing_enabled") is False:
        return False
    return values.get("cluster.watchdog_fencing") is not True


def find_forbidden_elsewhere(assessment: RuleEvaluation) -> tuple[tuple[Problem, ...], ...]:
    """Return the warnings on settings that only other vendors, or the guide for an earlier release, have a rule against."""
    context, evaluated = assessment.context, assessment.evaluated
    if evaluated.certain or evaluated.runs_unknown_system or is_known(OS_RELEASE, context.known):
        by_other_vendors = try_settings_elsewhere(assessment.stated, context, evaluated.strict)
        by_last_guide = [(problem,) for problem in warn_by_last_guide(assessment.stated, context, evaluated.strict)]
        return (*by_other_vendors, *by_last_guide)
    # While the answer asks for the operating system, such a setting is listed among its problems.
    return ()


def is_missing_witness_unchecked(context: RuleContext, outcomes: Sequence[ClauseOutcome]) -> bool:
    """Return whether two nodes are stated to have no witness, where that is unusual and no rule reads it.

    A witness, or quorum device, is a third vote that decides which of two nodes goes on when they lose contact.
    """
    known = context.known
    has_no_witness = known.values.get(WITNESS) is ABSENT and known.values.get(QUORUM_DEVICES, 0) in (0, ABSENT)
    if not has_no_witness or len(known.nodes) != 2 or not known.node_list.complete:
        return False
    are_separate_servers = says_no_cluster(known.values) and known.values.get(TOPOLOGY, ABSENT) is ABSENT and not are_hosts(known)
    if are_separate_servers:
        return False
    # Some cluster software usually has no third vote, because fencing decides between two nodes.
    node = known.node_views()[0]
    is_usual = any(fits(default.when, node) and 0 in default.usual(QUORUM_DEVICES) for default in defaults_of({QUORUM_DEVICES}))
    if is_usual and known.values.get("cluster.fencing_enabled") is not False:
        return False
    return WITNESS not in list_read_fields(list_fields_by_rule(context, outcomes))
