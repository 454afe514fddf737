"""The notes of an answer. Each is a function from the decision to text, and runs no rule.

`list_notes` gives the sentences below the headline, in their order. The other public functions word one subject each, for the headline,
the full answer or a system's row in a list.
"""

from collections.abc import Iterator, Sequence

from supportable.answer.caveats import (
    Caveats,
    End,
    EndedActiveSupport,
    EndedFixes,
    EndKind,
    LoneMachine,
    NonMemberServers,
    PossibleEdition,
    SupersededUpdate,
)
from supportable.answer.decision import Decision
from supportable.answer.output.evidence_words import describe_reports
from supportable.answer.output.fault_words import STATE_NOTES, describe_faults
from supportable.answer.output.mix_words import list_mix_notes
from supportable.answer.output.partial_words import describe_apart_from_end
from supportable.answer.stack_row import Layer, StackRow
from supportable.answer.status import NOT_COVERED, NOT_SUPPORTED, SUPPORTED
from supportable.facts.fact import ArchiveLoss, UnclearInput, UnclearReason
from supportable.facts.field_names import CLUSTER_SOFTWARE, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.formatting.words import capitalised, day_in_words, end_in_words, joined, printable, shortened
from supportable.names import issuer_name
from supportable.names.keys import label

NO_FENCE_DEVICE = "no fence device is listed"
FINISH_UPGRADE = "Finish the rolling upgrade."
_OUTSIDERS_MAX = 5
_UNDATED_MAX = 8
_LOSSES_MAX = 3
_PARTS_OF_A_MACHINE = {
    OS_RELEASE: "its operating system",
    WORKLOAD_PRODUCT: "its application",
    WORKLOAD_RELEASE: "the release of its application",
    CLUSTER_SOFTWARE: "its cluster software",
}


def list_notes(decision: Decision, headline_notes: Sequence[str]) -> Iterator[str]:
    """Yield the sentences below the headline, in their order. `headline_notes` are those that it has no room for."""
    yield from note_apart_from_end(decision)
    yield from describe_unknown_cluster(decision)
    if decision.caveats.faults:
        yield describe_faults(decision.caveats.faults)
    for line, field in decision.caveats.keys.guesses:
        yield printable(f"`{line}` was read as the {label(field)}.")
    yield from headline_notes
    yield from (STATE_NOTES[state] for state in decision.caveats.states)
    if upgrade := decision.caveats.unfinished_upgrade:
        yield from list_mix_notes(upgrade, is_in_headline=bool(upgrade.rows_meanwhile))
    for bought in decision.caveats.bought_ahead:
        yield printable(f"After {day_in_words(bought.regular_end)}, {bought.product} is supported only through {bought.offer}.")
    yield from describe_contracts(decision.stack)
    yield from describe_remedies(decision)
    for issuer, reference, reason in decision.caveats.invalid_waivers:
        yield printable(f"{issuer_name(issuer)}'s waiver ({reference}) does not count: {reason}.")
    yield from describe_reports(decision.evidence)
    yield from map(_describe_outsiders, decision.caveats.non_member_servers)
    if groups := decision.caveats.other_groups:
        yield f"Also listed, and not checked: {joined(shortened(groups, _OUTSIDERS_MAX))}. Check each group with the output of its members."
    if decision.waiting_rule:
        yield decision.waiting_rule


def describe_contracts(stack: Sequence[StackRow]) -> Iterator[str]:
    """Yield a sentence on each contract with a vendor that does not end with the vendor's programme."""
    for row in stack:
        paid = row.paid
        if paid is None or paid.has_lapsed or not paid.until or not paid.offered_until:
            continue
        until, offered_until = day_in_words(paid.until), day_in_words(paid.offered_until)
        if paid.until > paid.offered_until:
            yield printable(f"You have paid for {row.product} until {until}, but the vendor's programme ends on {offered_until}.")
        elif paid.needs_renewal:
            yield printable(f"{capitalised(paid.describe_end(row.product))} on {until}. You can renew until {offered_until}.")


def describe_unknown_cluster(decision: Decision) -> Iterator[str]:
    """Yield what holds if an unknown name is the cluster software, and how to say that it is."""
    note = decision.details.if_cluster_software
    if note is None:
        return
    name = note.component.product
    consequence = note.component._replace(maker="its vendor").fill(note.template)
    reply = "For that verdict, write `third-party cluster software` in its place."
    start = "Apart from that, if" if decision.status == NOT_SUPPORTED else "If"
    yield printable(f"{start} {name} is cluster software, {consequence} {reply} Source: {note.address}")


def note_apart_from_end(decision: Decision) -> tuple[str, ...]:
    """Return what the other rules say about an ended system, if anything."""
    text = describe_apart_from_end(decision.apart_from_end) if decision.apart_from_end else ""
    stop = "" if text.endswith(("?", ".")) else "."
    return (text + stop,) if text else ()


def describe_caveats(decision: Decision) -> tuple[str, ...]:
    """Return the qualifications that no further fact can remove, each as it would follow "Supported, but"."""
    caveats = decision.caveats
    texts = []
    if caveats.lacks_fence_device and decision.status == SUPPORTED:
        texts.append(NO_FENCE_DEVICE)
    if caveats.superseded_update:
        texts.append(_describe_superseded(caveats.superseded_update))
    if caveats.has_failed_items:
        texts.append("some evidence could not be collected")
    if scope := caveats.offer_scope.rstrip("."):
        texts.append(f"{caveats.bought[0]}: {scope[0].lower()}{scope[1:]}")
    if caveats.is_only_announced:
        texts.append("that update was announced, and no known document confirms its release")
    if caveats.is_about_hosts:
        exception = ", except the lack of a witness" if caveats.is_missing_witness_unchecked else ""
        texts.append(f"only the release and the stated features of the hosts were checked{exception}")
    if decision.status == SUPPORTED:
        texts += _describe_ended_phases(caveats)
    return tuple(dict.fromkeys(texts))


def list_row_warnings(decision: Decision) -> tuple[str, ...]:
    """Return the warnings in and below the headline, as short clauses."""
    caveats = decision.caveats
    texts = [f"supported only through {joined(caveats.bought)}"] if caveats.bought else []
    texts += _describe_ended_phases(caveats)
    # What an offer covers is too long for a row.
    texts += describe_caveats(decision._replace(caveats=caveats._replace(offer_scope="")))
    texts += decision.typed_words.warnings
    for outsiders in caveats.non_member_servers:
        on_servers = f" on {joined(shortened(outsiders.servers, _OUTSIDERS_MAX))}" if outsiders.servers else ""
        texts.append(f"support has ended for {outsiders.release}{on_servers}")
    if unread_items := decision.evidence.without_facts:
        texts.append(f"not read: {joined(shortened(unread_items, _LOSSES_MAX))}")
    return tuple(dict.fromkeys(texts))


def describe_remedies(decision: Decision) -> tuple[str, ...]:
    """Return what to do or to find out about the releases."""
    caveats = decision.caveats
    sentences = [advise_on_fixes(minor_release) for minor_release in caveats.ended_fixes]
    sentences += [f"{phase.name} still provides free fixes, for {phase.covers}." for phase in caveats.free_phases]
    sentences += [printable(record.remedy) for record in decision.doubts if record.obstacle is UnclearReason.MENTIONED]
    if update := caveats.superseded_update:
        source = f"{update.document.title}, {update.document.address}"
        sentences.append(f"Install {update.newest}: only the latest two cumulative updates get security updates ({source}).")
    for edition in caveats.editions:
        # One that would lift a problem is named with that problem.
        if not edition.lifts:
            sentences.append(f"The edition is not known. {_describe_edition(edition)}")
    if decision.status != NOT_COVERED:
        sentences += describe_newer_releases(decision)
    for release in caveats.open_releases:
        if release.ended and not release.in_support:
            sentences.append(f"`{release.words}` includes {joined(release.ended)}, for which regular support has ended.")
    return tuple(dict.fromkeys((*sentences, *describe_possible_ends(decision))))


def describe_possible_ends(decision: Decision) -> tuple[str, ...]:
    """Return when support may end, or may have ended, for words that name several releases. No count includes such an end."""
    sentences = []
    for release in decision.caveats.open_releases:
        words, end = release.words, release.next_end
        if release.in_support:
            current, ended = (_list_levels(names, words) for names in (release.in_support, release.ended))
            have = "has" if len(ended) == 1 else "have"
            states = f"is in support if it is {joined(current, 'or')}; {joined(ended)} {have} ended"
            sentences.append(f"`{words}` {states}. To find out, {release.collect}.")
        elif end is not None:
            sentences.append(f"`{words}` may reach end of support on {day_in_words(end.day)}, as {end.product} does.")
    return tuple(sentences)


def _list_levels(names: Sequence[str], words: str) -> list[str]:
    """Return names without the words that precede them in the sentence.

    >>> _list_levels(["AIX 7.2 TL5"], "aix 7.2")
    ['TL5']
    """
    prefix = f"{words.casefold()} "
    return [name[len(prefix) :] if name.casefold().startswith(prefix) else name for name in names]


def describe_newer_releases(decision: Decision) -> tuple[str, ...]:
    """Return the sentences on each release that is newer than the packs."""
    return tuple(release.sentence for release in decision.newer)


def describe_gaps(decision: Decision) -> tuple[str, ...]:
    """Return the questions that no rule answers, first those about whole products."""
    if decision.newer and decision.status == NOT_COVERED:
        # What the rules leave open may only follow from the missing release.
        return describe_newer_releases(decision)
    return (*map(_ask_about_product, decision.unchecked), *decision.gaps)


def _ask_about_product(row: StackRow) -> str:
    if row.layer is Layer.OPERATING_SYSTEM:
        return f"Does any vendor support this on {row.product}?"
    return f"Does {row.vendor or 'its vendor'} support {row.product} on this system?"


def _describe_superseded(update: SupersededUpdate) -> str:
    return f"{update.installed} gets no more security updates"


def _describe_ended_phases(caveats: Caveats) -> list[str]:
    """Return what has ended for the releases that are still in support."""
    regular_ends = [f"regular support for {phase.release} ended on {day_in_words(phase.regular_end)}" for phase in caveats.free_phases]
    return [*map(_describe_ended_fixes, caveats.ended_fixes), *regular_ends, *map(_describe_active_end, caveats.ended_active_support)]


def _describe_active_end(ended: EndedActiveSupport) -> str:
    when = f"ended on {day_in_words(ended.day)}" if ended.day else "has ended"
    return f"active support for {ended.release} {when}"


def _describe_ended_fixes(minor_release: EndedFixes) -> str:
    kind = (minor_release.bought or "standard") if minor_release.offers else "all"
    day = end_in_words(minor_release.day, is_planned=minor_release.is_planned)
    return f"{kind} updates for {minor_release.product} {minor_release.number} ended on {day}"


def advise_on_fixes(minor_release: EndedFixes) -> str:
    """Say how a minor release gets fixes again."""
    if minor_release.current_fits:
        advice = f"update to {minor_release.product} {minor_release.current}"
    elif minor_release.current:
        advice = "update to a minor release that the other products support"
    else:
        advice = "move to a release that still receives them"
    if minor_release.offers:
        one_per_day = {day: name for name, day in minor_release.offers}
        offers = [f"{name} (until {day_in_words(day)})" for day, name in one_per_day.items()]
        advice += f", or stay on {minor_release.number} with {joined(offers, 'or')}"
    if minor_release.offers and minor_release.is_in_doubt:
        advice += f". If you have that, add its name after {minor_release.product} {minor_release.number}"
    return f"To get security and bug fixes, {advice}."


def _describe_edition(edition: PossibleEdition) -> str:
    if edition.ended:
        return edition.ended
    text = f"{edition.name} is supported until {day_in_words(edition.until)}"
    if edition.plain_until:
        text += f", plain {edition.plain_name} until {day_in_words(edition.plain_until)}"
    return f"{text}."


def _describe_outsiders(outsiders: NonMemberServers) -> str:
    servers, release, problem, are_outside = outsiders
    names = joined(shortened(servers, _OUTSIDERS_MAX))
    runs = "runs" if len(servers) == 1 else "run"
    where = "Outside this cluster" if are_outside else "According to the evidence"
    return f"{where}, {names} {runs} {release}. {problem.text_with_unless}."


def describe_disputed_systems(decision: Decision) -> str:
    """Return the operating systems that sources give for the same machine, as a short clause; empty if they agree."""
    systems = decision.caveats.disputed_systems
    return f"sources disagree on the operating system: {joined(systems, 'or')}" if systems else ""


def describe_machine(decision: Decision) -> str:
    """Return the life cycles of a machine that is not known to be in a cluster, and what is unknown; otherwise nothing."""
    machine = decision.machine
    if machine is None:
        return ""
    if machine.releases:
        first, *others = machine.releases
        text = f"{first.product} is in support until {_describe_day(first, machine)}"
        for release in others:
            text += f", {release.product} until {_describe_day(release, machine)}"
        if machine.without_end:
            text += f", and no end is announced for {joined(machine.without_end)}"
    else:
        text = f"{joined(machine.without_end)} {'is' if len(machine.without_end) == 1 else 'are'} in support, and no end is announced"
    limits = _describe_ended_phases(decision.caveats)
    if (expiry := decision.expiry) and expiry.kind in (EndKind.STREAM, EndKind.CONTRACT) and expiry not in machine.releases:
        limits.append(f"on {day_in_words(expiry.day)} {expiry.text}")
    if limits:
        text += f", but {', and '.join(limits)}"
    # An application that no pack knows was given, and so is no missing fact.
    applications = decision.typed_words.undated_software if WORKLOAD_PRODUCT in machine.unknown else ()
    unknown = [_PARTS_OF_A_MACHINE[field] for field in machine.unknown if not (field == WORKLOAD_PRODUCT and applications)]
    if undated := list(applications) or list_undated_programs(decision):
        text += f"; {describe_undated(shortened(undated, _LOSSES_MAX))}"
    if machine.may_be_clustered:
        unknown.append("whether it is in a cluster")
    return f"{text}; {_say_not_known(unknown)}" if unknown else text


def describe_machine_gap(decision: Decision) -> str:
    """Return what the life cycles of a machine leave open about its products."""
    if decision.machine is None:
        return ""
    unread_items, software = decision.typed_words.other_unread, decision.typed_words.undated_software
    if WORKLOAD_PRODUCT in decision.machine.unknown and unread_items:
        return f"not checked: {joined(unread_items)}"
    # An application that no pack knows was given, and so is no missing fact.
    unknown = [field for field in decision.machine.unknown if not (field == WORKLOAD_PRODUCT and software)]
    if unknown:
        return _say_not_known([_PARTS_OF_A_MACHINE[field] for field in unknown])
    if unread_items:
        is_vague = set(unread_items) <= set(decision.typed_words.ambiguous)
        return f"{'not specific enough' if is_vague else 'not recognised'}: {joined(unread_items)}"
    if unchecked := [row.product for row in decision.unchecked if row.product not in software]:
        return f"no rule covers {joined(unchecked)}"
    if update := decision.caveats.superseded_update:
        return _describe_superseded(update)
    if decision.caveats.may_lack_fixes:
        return _say_not_known(["whether its minor release still gets fixes"])
    return describe_undated(software)


def list_undated_programs(decision: Decision) -> list[str]:
    """Return the names of the programs that have no dates, and were not accepted."""
    return [row.product for row in decision.stack if row.program and row.product in decision.typed_words.undated_software]


def describe_undated(software: Sequence[str]) -> str:
    """Name the applications that no pack knows, if there are any.

    >>> describe_undated(["Docker", "Tomcat 9"])
    'no dates for Docker and Tomcat 9'
    """
    return f"no dates for {joined(shortened(software, _UNDATED_MAX))}" if software else ""


def _say_not_known(parts: Sequence[str]) -> str:
    return f"{joined(parts)} {'is' if len(parts) == 1 else 'are'} not known"


def _describe_day(end: End, machine: LoneMachine) -> str:
    day = day_in_words(end.day)
    if end.bought and end.bought.provider:
        day += f" under {end.bought.offer}"
    elif end.kind in (EndKind.OFFER, EndKind.CONTRACT):
        day += " with extended support"
    elif end.kind is EndKind.WAIVER:
        day += " by waiver"
    if end.product == machine.to_keep_updated:
        day += " if you keep updating"
    if not end.assumed:
        return day
    return f"{day} (depending on the {joined([label(field) for field in end.assumed])})"


def describe_losses(decision: Decision) -> tuple[str, ...]:
    """Return what evidence was lost and how to get it, once for each remedy."""
    by_remedy: dict[str, list[ArchiveLoss]] = {}
    for loss in decision.missing_evidence:
        by_remedy.setdefault(loss.remedy, []).append(loss)
    sentences = []
    for remedy, (first, *others) in by_remedy.items():
        text = f"`{first.what}` {first.reason}. {remedy}"
        if others:
            text += f" The same holds for {joined(shortened([f'`{loss.what}`' for loss in others], _LOSSES_MAX))}."
        sentences.append(printable(text))
    return tuple(sentences)


def describe_doubts(decision: Decision) -> tuple[str, ...]:
    """Return what input left a point open. Each remedy is given once."""
    remedy_by_text: dict[str, str] = {}
    for record in decision.doubts:
        if record.obstacle is UnclearReason.MENTIONED:
            # The headline is the cause in a fleet's row, so it stays short, and `describe_remedies` gives this remedy.
            remedy_by_text[_describe_doubt(record)] = ""
            continue
        is_remedy_given = record.remedy in remedy_by_text.values()
        if not is_remedy_given:
            remedy_by_text.setdefault(_describe_doubt(record), record.remedy)
        elif record.obstacle is not UnclearReason.LOST:
            remedy_by_text.setdefault(_describe_doubt(record), "")
    sentences = [printable(f"{text}. {remedy}".rstrip()) for text, remedy in remedy_by_text.items()]
    if len(sentences) > _LOSSES_MAX + 1:
        sentences[_LOSSES_MAX:] = ["Further parts of the input were not fully read either."]
    return tuple(sentences)


def describe_doubted_ends(decision: Decision) -> tuple[str, ...]:
    """Return a sentence for each release that may have ended, depending on whether it runs or whose package it is."""
    return tuple(printable(f"{_describe_doubt(record)}.") for record in decision.doubts if record.obstacle is UnclearReason.MENTIONED)


def _describe_doubt(record: UnclearInput) -> str:
    file, line, _ = record.source
    place = f" ({file}:{line})" if line else ""
    if record.typed:
        return f"`{record.typed}`{place} {record.reason}"
    return capitalised(record.reason) + place
