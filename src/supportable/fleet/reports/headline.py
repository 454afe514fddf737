"""Words the opening sentences of the reports on a fleet (the systems of one inventory), and other phrases that text and HTML share.

    2 of 5 systems need action now, 1 more has a support deadline within 90 days, and the status of 1 is unknown.
    Windows Server 2016 reaches end of support on 12 January 2027, affecting 1 system of Contoso.

`answers` counts the systems ("deployments") by status. Where it is `None`, there are only the levels of support by vendor ("issuer").
`report` says how the inventory was read: counts are only as reliable as that, so skipped rows are reported next to them.
`Groups` are pairs of a name, usually an owner's, and a number of systems.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from supportable.evidence.names import issuer_name
from supportable.evidence.names.single_values import explain_ambiguous_number
from supportable.facts.dates import add_days
from supportable.fleet.answered import (
    KEYS_MAX,
    STRICT_VERDICTS,
    EndOfSupport,
    FleetAnswers,
    Groups,
    HostsShare,
    ProblemCount,
    life_cycle_warnings,
)
from supportable.fleet.inventory.report import ALONE, GROUPING_NOTES, SOME_ALONE
from supportable.fleet.results import ChangeDate, FleetCheck, FleetForecast
from supportable.fleet.statement import describe_first_ends
from supportable.pages.html import sentence
from supportable.pages.numbers import many, number
from supportable.pages.words import day_in_words, joined
from supportable.report.system_rows import PARTLY_CHECKED, describe_urgency, list_names, write_headline

_REASONS_SHOWN = 3
_GROUPS_SHOWN = 3
_FIXES_SHOWN = 4


def check_headline(found: FleetCheck) -> str:
    """Summarise the status of a fleet in one sentence."""
    if not found.report.deployments:
        return "No system could be read."
    no_release_note = no_release(found.report)
    if no_release_note is not None and not _has_problems(found.answers):
        return no_release_note
    if found.answers is None:
        return f"{_strict_headline(found)} {PARTLY_CHECKED}" if found.report.left_out else _strict_headline(found)
    return _headline_of_groups(found.answers, found.report)


def _headline_of_groups(answers: FleetAnswers, report: Any) -> str:
    accepted = sum(system.is_accepted for system in answers.listed)
    return write_headline(answers.urgency, accepted=accepted, is_partial=bool(report.left_out), undated=answers.unknown_only_for_software)


def _strict_headline(found: FleetCheck) -> str:
    """Count for each vendor. There is no total, because one system can fail the rules of several."""
    whole = many(found.report.deployments)
    counts = {issuer_name(issuer.issuer): issuer.levels.get("unsupported", 0) for issuer in found.issuers}
    failing = [vendor for vendor in counts if counts[vendor]]
    failing.sort(key=lambda vendor: -counts[vendor])
    if not failing:
        return f"No vendor's policies list any of the {whole} as unsupported."
    first, *others = failing
    verb = "is" if counts[first] == 1 else "are"
    parts = [f"{number(counts[first])} of {whole} {verb} not supported by {first}"]
    parts += [f"{number(counts[vendor])} by {vendor}" for vendor in others]
    return ", ".join(parts) + (", if extended support is ignored." if found.unanswered else ".")


def answers_in_words(answers: FleetAnswers | None, report: Any) -> list[str]:
    """Return the fleet's headline and the count of its systems by group, unless nothing is known about them."""
    if answers is None or (no_release(report) is not None and not _has_problems(answers)):
        return []
    return [_headline_of_groups(answers, report), describe_urgency(answers.urgency, undated=answers.unknown_only_for_software)]


def count_ends(answers: FleetAnswers | None) -> list[str]:
    """Return a sentence on the systems whose products have ended or end within a year, if there are any."""
    return describe_first_ends(answers.first_ends) if answers else []


def no_release(report: Any) -> str | None:
    """Return the opening sentence for an inventory in which no release was found, otherwise `None`."""
    if not report.deployments or report.without_release < report.deployments:
        return None
    where = (
        f"check the column `{report.likely_column}` in the mapping" if report.likely_column else "no column appears to contain a release"
    )
    return f"No release was found for {many(report.deployments)}, so no end-of-support date is known: {where}."


def without_release(report: Any) -> Iterator[str]:
    """Yield a sentence if some, but not all, deployments have no release."""
    if 0 < report.without_release < report.deployments:
        yield f"No release was found for {many(report.without_release)}."


def _has_problems(answers: FleetAnswers | None) -> bool:
    return answers is not None and bool(answers.problems)


def open_forecast(found: FleetForecast) -> list[str]:
    """Return the first sentences of a forecast, beginning with its headline."""
    today = [*answers_in_words(found.answers, found.report), *count_ends(found.answers)]
    return [*today, _describe_next_loss(found), *_list_forecast_caveats(found)]


def _describe_next_loss(found: FleetForecast) -> str:
    """Describe the next loss of support in one sentence."""
    for issuer, turn in drops_without_end_of_support(found)[:1]:
        if not found.losses or turn.day <= found.losses[0].day:
            return f"{fall_words(issuer, turn)}, affecting {many(turn.falling)}."
    if not found.losses:
        return no_release(found.report) or f"No known component of these systems reaches end of support by {day_in_words(found.until)}."
    return f"{loss_words(found.losses[0], found.answers)}."


def _list_forecast_caveats(found: FleetForecast) -> Iterator[str]:
    yield from found.report.omissions
    if found.answers is None and found.report.deployments:
        yield STRICT_VERDICTS
    yield from life_cycle_warnings(found.answers, found.first)


def drops_without_end_of_support(found: FleetForecast) -> list[tuple[str, ChangeDate]]:
    """Return the issuers and dates on which support drops although no release ends, for example because a new rule applies."""
    last_days = {loss.day for loss in found.losses}
    drops = []
    for issuer in found.issuers:
        for turn in issuer.turns:
            # An end of support lowers the level on the day after its last day.
            if turn.falling and add_days(turn.day, -1) not in last_days:
                drops.append((issuer.issuer, turn))
    return sorted(drops, key=lambda drop: (drop[1].day, drop[0]))


def fall_words(issuer: str, turn: ChangeDate) -> str:
    """Describe the date from which an issuer's requirement is no longer met."""
    return f"From {day_in_words(turn.day)}: a requirement of {issuer_name(issuer)} is no longer met"


def describe_problem(problem: ProblemCount) -> str:
    """Describe a problem, including the purchase that would resolve it."""
    return f"{problem.text.rstrip('.')}, unless {problem.unless}." if problem.unless else problem.text


def describe_fixes(problem: ProblemCount, shown: int = _FIXES_SHOWN) -> list[str]:
    """Return the fix of a problem. Where that depends on the system, return the most common ones with their systems."""
    if len(problem.fixes) < 2:
        return [fix.text for fix in problem.fixes] or list(filter(None, [problem.fix]))
    described = [f"For {list_names(fix.keys, fix.deployments)}: {fix.text}" for fix in problem.fixes[:shown]]
    if others := sum(fix.deployments for fix in problem.fixes[shown:]):
        described.append(f"For {many(others, 'other system')}, `--answers FILE.xlsx` has the fix.")
    return described


def open_points(answers: FleetAnswers) -> list[tuple[str, Groups]]:
    """Return the non-empty lists of questions, uncovered parts and assumptions, each with its heading."""
    titled = (
        ("Open questions", answers.questions),
        ("Possible ends of support, not counted as known", answers.possible_ends),
        ("Not covered by any rule here", answers.not_covered),
        ("Assumptions behind the supported results", answers.assumed),
    )
    return [section for section in titled if section[1]]


def loss_words(loss: EndOfSupport, answers: FleetAnswers | None = None) -> str:
    """Describe an end of support and whom it affects. `answers` shows whether the groups are customers.

    >>> loss_words(EndOfSupport("2027-01-12", "Windows Server 2016 reaches end of support", 5, ()))
    'Windows Server 2016 reaches end of support on 12 January 2027, affecting 5 systems'
    """
    if not loss.groups:
        customers = ""
    elif len(loss.groups) == 1:
        customers = f" of {loss.groups[0][0]}"
    elif answers is not None and answers.label.lower() != "customer":
        customers = f" of {groups_words(loss.groups, 2)}"
    else:
        customers = f" of {many(len(loss.groups), 'customer')}"
    if customers and sum(count for _, count in loss.groups) < loss.deployments:
        customers += ", or without an owner"
    return f"{loss.text} on {day_in_words(loss.day)}, affecting {many(loss.deployments)}{customers}"


def groups_words(groups: Groups, shown: int = _GROUPS_SHOWN) -> str:
    """List the largest groups of a label.

    >>> groups_words((("Contoso", 2), ("Fabrikam", 1)))
    'Contoso (2), Fabrikam'
    """
    listed = ", ".join(f"{name} ({number(count)})" if count > 1 else name for name, count in groups[:shown])
    return f"{listed}, and {many(len(groups) - shown, 'other')}" if len(groups) > shown else listed


def name_owners(owners: Groups, systems: int) -> str:
    """Name the owner of all these systems, or else list the largest owners with their counts.

    >>> name_owners((("Contoso", 2),), 2), name_owners((("Contoso", 2),), 3)
    ('Contoso', 'Contoso (2)')
    """
    if owners:
        name, count = owners[0]
        if count == systems:
            return name
    return groups_words(owners)


def describe_affected(counted: EndOfSupport | ProblemCount, owners_shown: int = _GROUPS_SHOWN) -> str:
    """Name the systems, and then their owners."""
    names = list_names(counted.keys, counted.deployments)
    noun = "owner" if len(counted.groups) == 1 else "owners"
    return f"{names}; {noun}: {groups_words(counted.groups, owners_shown)}" if counted.groups else names


def describe_hosts(share: HostsShare) -> list[str]:
    """Return a sentence on the hypervisor hosts and virtual machines (guests) that share an upgrade, if there are guests."""
    return [f"One task for all hosts on {share.release}, with {many(share.guests, 'guest')}."] if share.guests else []


def describe_waiting(share: HostsShare) -> list[str]:
    """Return a sentence on the guests that wait for their hosts, if any do."""
    return [f"The upgrade of {many(share.waiting, 'guest')} must wait for it."] if share.waiting else []


def say_to_wait(waiting: Groups, systems: int) -> Iterator[str]:
    """Yield a sentence for each release of the hosts that some of a task's systems wait for."""
    for release, count in waiting:
        opening = "The upgrade" if count == systems else f"For {number(count)} of them, the upgrade"
        yield f"{opening} must wait until the hosts have {release}."


def name_hosts_and_guests(share: HostsShare, owners: Groups) -> str:
    """Name the first hosts with their owners, and the first guests."""
    guests = f"Guests: {list_names(share.guest_keys, share.guests)}"
    if not share.hosts:
        return guests
    whose = f" ({joined([owner for owner, _ in owners[:_GROUPS_SHOWN]])})" if owners else ""
    return f"Hosts: {list_names(share.host_keys[:KEYS_MAX], share.hosts)}{whose}. {guests}"


def skipped_rows(report: Any) -> str | None:
    """Describe how many rows were skipped and why, or return `None` if all were read."""
    if not report.rows_set_aside:
        return None
    reasons = "; ".join(f"{reason} ({number(count)})" if count > 1 else reason for reason, count in report.reasons[:_REASONS_SHOWN])
    more = "; and other reasons" if len(report.reasons) > _REASONS_SHOWN else ""
    return f"{number(report.rows_set_aside)} of {many(report.rows, 'row')} skipped: {reasons}{more}"


def data_caveats(report: Any) -> Iterator[str]:
    """Yield caveats about the data: skipped rows, missing releases, unrecognised cells and machines without a cluster."""
    skipped = skipped_rows(report)
    if skipped is not None:
        yield f"{skipped}."
    yield from without_release(report)
    if report.configured_only:
        yield f"For {many(report.configured_only)}, the release comes only from the virtual machine's settings, which are often outdated."
    yield from report.assumptions
    for first in report.unknown_names[:1]:
        readings = explain_ambiguous_number(first.text)
        reason = f", which is ambiguous ({readings})" if readings else ""
        yield f"{many(report.unknown_cells, 'cell')} not recognised, such as `{first.text}` in `{first.column}`{reason}."
    yield from (f"{sentence(GROUPING_NOTES[case])}." for case in (ALONE, SOME_ALONE) if case in report.grouping)
    yield from report.proposal


def after_headline(found: FleetCheck) -> Iterator[str]:
    """Yield the sentences that follow the headline: what its counts leave out."""
    yield from found.report.omissions
    yield from life_cycle_warnings(found.answers, found.as_of)
    no_release_note = no_release(found.report)
    if no_release_note is not None and _has_problems(found.answers):
        yield no_release_note
    if found.unanswered is not None:
        yield found.unanswered


def describe_next_end(found: FleetCheck) -> list[str]:
    """Return a sentence on the next end of support, if there is one."""
    return [f"Next: {loss_words(loss, found.answers)}." for loss in found.losses[:1]]
