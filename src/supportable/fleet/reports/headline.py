"""Words the opening sentences of the reports on a fleet (the systems of one inventory), and other phrases that text and HTML share.

    2 of 5 systems need action now, 1 more has a support deadline within 90 days, and the status of 1 is unknown.
    Windows Server 2016 reaches end of support on 12 January 2027, affecting 1 system of Contoso.

`answers` counts the systems ("deployments") by status. Where it is `None`, there are only the levels of support by vendor ("issuer").
`report` says how the inventory was read: counts are only as reliable as that, so skipped rows are reported next to them.
`NameCounts` are pairs of a name, usually an owner's, and a number of systems.
"""

from collections.abc import Iterator
from typing import Any

from supportable.facts.dates import add_days
from supportable.fleet import answered
from supportable.fleet.inventory.report import GROUPING_NOTES, PARTLY_UNGROUPED, UNGROUPED
from supportable.fleet.results import ChangeDate, FleetCheck, FleetForecast
from supportable.fleet.statement import describe_first_ends
from supportable.formatting.numbers import many, number
from supportable.formatting.words import capitalised, day_in_words, joined, shortened
from supportable.names import issuer_name
from supportable.names.single_values import explain_ambiguous_number
from supportable.report.system_rows import PARTLY_CHECKED, describe_gaps, describe_urgency, list_names, write_headline

_REASONS_SHOWN = 3
_GROUPS_SHOWN = 3
_FIXES_SHOWN = 4
_LINES_SHOWN = 20


def check_headline(result: FleetCheck) -> str:
    """Summarise the status of a fleet in one sentence."""
    if not result.report.deployments:
        return "No system could be read."
    no_release_note = describe_no_release(result.report)
    if no_release_note is not None and not _has_problems(result.answers):
        return no_release_note
    if result.answers is None:
        return f"{_write_strict_headline(result)} {PARTLY_CHECKED}" if result.report.left_out else _write_strict_headline(result)
    return describe_answers(result.answers, result.report, for_page=True)[0]


def _write_strict_headline(result: FleetCheck) -> str:
    """Count for each vendor. There is no total, because one system can fail the rules of several."""
    all_systems = many(result.report.deployments)
    counts = {issuer_name(issuer.issuer): issuer.levels.get("unsupported", 0) for issuer in result.issuers}
    failing = [vendor for vendor in counts if counts[vendor]]
    failing.sort(key=lambda vendor: -counts[vendor])
    if not failing:
        return f"No vendor's policies list any of the {all_systems} as unsupported."
    first, *others = failing
    verb = "is" if counts[first] == 1 else "are"
    parts = [f"{number(counts[first])} of {all_systems} {verb} not supported by {first}"]
    parts += [f"{number(counts[vendor])} by {vendor}" for vendor in others]
    return ", ".join(parts) + (", if extended support is ignored." if result.unanswered else ".")


def describe_answers(answers: answered.FleetAnswers | None, report: Any, *, for_page: bool = False) -> list[str]:
    """Return the counts by group with what they leave out, unless nothing is known. Only a page opens with a headline that repeats them."""
    if answers is None or (describe_no_release(report) is not None and not _has_problems(answers)):
        return []
    # Only a listed system has the risks that were accepted in the console.
    accepted = sum(system.is_accepted for system in answers.listed) or answers.accepted
    is_partial, undated, skipped_ends = bool(report.left_out), answers.unknown_only_for_software, answers.skipped_ends
    counts = describe_urgency(answers.urgency, accepted=accepted, undated=undated)
    if not for_page:
        return [*describe_gaps(is_partial=is_partial, skipped_ends=skipped_ends), counts]
    return [write_headline(answers.urgency, accepted=accepted, is_partial=is_partial, undated=undated, skipped_ends=skipped_ends), counts]


def describe_no_release(report: Any) -> str | None:
    """Return the opening sentence for an inventory in which no release was found, otherwise `None`."""
    if not report.deployments or report.without_release < report.deployments:
        return None
    column = report.likely_column
    where = f"check the column `{column}` in the mapping" if column else "no column appears to contain a release"
    return f"No release was found for {many(report.deployments)}, so no end-of-support date is known: {where}."


def describe_missing_releases(report: Any) -> Iterator[str]:
    """Yield a sentence if some, but not all, deployments have no release."""
    if 0 < report.without_release < report.deployments:
        yield f"No release of an operating system or application was found for {many(report.without_release)}."


def _has_problems(answers: answered.FleetAnswers | None) -> bool:
    return answers is not None and bool(answers.problems)


def introduce_forecast(result: FleetForecast, *, for_page: bool = False) -> list[str]:
    """Return the first sentences of a forecast, beginning with its headline."""
    today = describe_answers(result.answers, result.report, for_page=for_page)
    ends = describe_first_ends(result.answers.first_ends) if result.answers else []
    return [*today, *ends, _describe_next_loss(result), *_list_forecast_caveats(result)]


def _describe_next_loss(result: FleetForecast) -> str:
    for issuer, change_date in drops_without_end_of_support(result)[:1]:
        if not result.losses or change_date.day <= result.losses[0].day:
            return f"{describe_drop(issuer, change_date)}, affecting {many(change_date.falling)}."
    if not result.losses:
        nothing_ends = f"No known component of these systems reaches end of support by {day_in_words(result.until)}."
        return describe_no_release(result.report) or nothing_ends
    return f"{describe_loss_of_support(result.losses[0], result.answers)}."


def _list_forecast_caveats(result: FleetForecast) -> Iterator[str]:
    yield from result.report.omissions
    if result.answers is None and result.report.deployments:
        yield answered.STRICT_VERDICTS
    yield from answered.life_cycle_warnings(result.answers, result.first)


def drops_without_end_of_support(result: FleetForecast) -> list[tuple[str, ChangeDate]]:
    """Return the issuers and dates on which support drops although no release ends, for example because a new rule applies."""
    last_days = {loss.day for loss in result.losses}
    drops = []
    for issuer in result.issuers:
        for change_date in issuer.turns:
            # An end of support lowers the level on the day after its last day.
            if change_date.falling and add_days(change_date.day, -1) not in last_days:
                drops.append((issuer.issuer, change_date))
    return sorted(drops, key=lambda drop: (drop[1].day, drop[0]))


def describe_drop(issuer: str, change_date: ChangeDate) -> str:
    """Describe the date from which an issuer's requirement is no longer met."""
    return f"From {day_in_words(change_date.day)}: a requirement of {issuer_name(issuer)} is no longer met"


def describe_problem(problem: answered.ProblemCount) -> str:
    """Describe a problem, including the purchase that would resolve it."""
    return f"{problem.text.rstrip('.')}, unless {problem.unless}." if problem.unless else problem.text


def describe_fixes(problem: answered.ProblemCount, shown: int = _FIXES_SHOWN) -> list[str]:
    """Return the fix of a problem. Where that depends on the system, return the most common ones with their systems."""
    if len(problem.fixes) < 2:
        return [fix.text for fix in problem.fixes] or list(filter(None, [problem.fix]))
    sentences = [f"For {list_names(fix.keys, fix.deployments)}: {fix.text}" for fix in problem.fixes[:shown]]
    if others := sum(fix.deployments for fix in problem.fixes[shown:]):
        sentences.append(f"For {many(others, 'other system')}, `--answers FILE.xlsx` has the fix.")
    return sentences


def open_points(answers: answered.FleetAnswers) -> list[tuple[str, answered.NameCounts]]:
    """Return the non-empty lists of questions, uncovered parts and assumptions, each with its heading."""
    sections = (
        ("Open questions", answers.questions),
        ("Possible ends of support, not counted as known", answers.possible_ends),
        ("Not covered by any rule here", answers.not_covered),
        ("Assumptions behind the supported results", answers.assumed),
    )
    return [section for section in sections if section[1]]


def describe_loss_of_support(loss: answered.EndOfSupport, answers: answered.FleetAnswers | None = None) -> str:
    """Describe an end of support and whom it affects. `answers` shows whether the groups are customers.

    >>> describe_loss_of_support(answered.EndOfSupport("2027-01-12", "Windows Server 2016 reaches end of support", 5, ()))
    'Windows Server 2016 reaches end of support on 12 January 2027, affecting 5 systems'
    """
    if not loss.groups:
        customers = ""
    elif len(loss.groups) == 1:
        customers = f" of {loss.groups[0][0]}"
    elif answers is not None and answers.label.lower() != "customer":
        customers = f" of {describe_owners(loss.groups, 2)}"
    else:
        customers = f" of {many(len(loss.groups), 'customer')}"
    if customers and sum(count for _, count in loss.groups) < loss.deployments:
        customers += ", or without an owner"
    return f"{loss.text} on {day_in_words(loss.day)}, affecting {many(loss.deployments)}{customers}"


def describe_owners(groups: answered.NameCounts, shown: int = _GROUPS_SHOWN) -> str:
    """List the largest groups of a label.

    >>> describe_owners((("Contoso", 2), ("Fabrikam", 1)))
    'Contoso (2), Fabrikam'
    """
    listed = ", ".join(f"{name} ({number(count)})" if count > 1 else name for name, count in groups[:shown])
    return f"{listed}, and {many(len(groups) - shown, 'other')}" if len(groups) > shown else listed


def name_owners(owners: answered.NameCounts, systems: int) -> str:
    """Name the owner of all these systems, or else list the largest owners with their counts.

    >>> name_owners((("Contoso", 2),), 2), name_owners((("Contoso", 2),), 3)
    ('Contoso', 'Contoso (2)')
    """
    if owners:
        name, count = owners[0]
        if count == systems:
            return name
    return describe_owners(owners)


def describe_affected(affected: answered.EndOfSupport | answered.ProblemCount, owners_shown: int = _GROUPS_SHOWN) -> str:
    """Name the systems, and then their owners."""
    names = list_names(affected.keys, affected.deployments)
    noun = "owner" if len(affected.groups) == 1 else "owners"
    return f"{names}; {noun}: {describe_owners(affected.groups, owners_shown)}" if affected.groups else names


def describe_hosts(share: answered.SharedHostUpgrade) -> list[str]:
    """Return a sentence on the hypervisor hosts and virtual machines (guests) that share an upgrade, if there are guests."""
    return [f"One task for all hosts on {share.release}, with {many(share.guests, 'guest')}."] if share.guests else []


def describe_waiting(share: answered.SharedHostUpgrade) -> list[str]:
    """Return a sentence on the guests that wait for their hosts, if any do."""
    return [f"The upgrade of {many(share.waiting, 'guest')} must wait for it."] if share.waiting else []


def say_to_wait(waiting: answered.NameCounts, systems: int) -> Iterator[str]:
    """Yield a sentence for each release of the hosts that some of a task's systems wait for."""
    for release, count in waiting:
        opening = "The upgrade" if count == systems else f"For {number(count)} of them, the upgrade"
        yield f"{opening} must wait until the hosts have {release}."


def name_hosts_and_guests(share: answered.SharedHostUpgrade, owners: answered.NameCounts) -> str:
    """Name the first hosts with their owners, and the first guests."""
    guests = f"Guests: {list_names(share.guest_keys, share.guests)}"
    if not share.hosts:
        return guests
    owner_names = f" ({joined([owner for owner, _ in owners[:_GROUPS_SHOWN]])})" if owners else ""
    return f"Hosts: {list_names(share.host_keys[: answered.KEYS_MAX], share.hosts)}{owner_names}. {guests}"


def describe_skipped_rows(report: Any) -> str | None:
    """Describe how many rows were skipped and why, or return `None` if all were read."""
    if not report.rows_set_aside:
        return None
    reasons = "; ".join(f"{reason} ({number(count)})" if count > 1 else reason for reason, count in report.reasons[:_REASONS_SHOWN])
    more = "; and other reasons" if len(report.reasons) > _REASONS_SHOWN else ""
    return f"{number(report.rows_set_aside)} of {many(report.rows, 'row')} skipped: {reasons}{more}"


def describe_unapplied_terms(report: Any) -> Iterator[str]:
    """Yield a sentence for each reason why purchases, accepted risks or waivers changed nothing, with their lines."""
    lines: dict[tuple[str, str, str], dict[str, None]] = {}
    for key, term, reason in report.unapplied_terms:
        place = f"line {term.source.line} ({key})" if key else f"line {term.source.line}"
        lines.setdefault((term.source.file, term.words, reason), {})[place] = None
    for (file, words, reason), places in lines.items():
        where = f"`{words}` in {file}" if words else file
        yield f"Not applied: {where} {joined(shortened(list(places), _LINES_SHOWN))}: {reason.removesuffix('.')}."


def data_caveats(report: Any) -> Iterator[str]:
    """Yield caveats about the data: skipped rows, missing releases, unrecognised cells and machines without a cluster."""
    skipped = describe_skipped_rows(report)
    if skipped is not None:
        yield f"{skipped}."
    yield from describe_missing_releases(report)
    yield from describe_unapplied_terms(report)
    if report.configured_only:
        yield f"For {many(report.configured_only)}, the release comes only from the virtual machine's settings, which are often outdated."
    yield from report.assumptions
    for first in report.unknown_names[:1]:
        readings = explain_ambiguous_number(first.text)
        reason = f", which is ambiguous ({readings})" if readings else ""
        yield f"{many(report.unknown_cells, 'cell')} not recognised, such as `{first.text}` in `{first.column}`{reason}."
    yield from (f"{capitalised(GROUPING_NOTES[case])}." for case in (UNGROUPED, PARTLY_UNGROUPED) if case in report.grouping)
    yield from report.proposal


def list_headline_caveats(result: FleetCheck) -> Iterator[str]:
    """Yield the sentences that follow the headline: what its counts leave out."""
    yield from result.report.omissions
    yield from answered.life_cycle_warnings(result.answers, result.as_of)
    no_release_note = describe_no_release(result.report)
    if no_release_note is not None and _has_problems(result.answers):
        yield no_release_note
    if result.unanswered is not None:
        yield result.unanswered


def describe_next_end(result: FleetCheck) -> list[str]:
    """Return a sentence on the next end of support, if there is one."""
    return [f"Next: {describe_loss_of_support(loss, result.answers)}." for loss in result.losses[:1]]
