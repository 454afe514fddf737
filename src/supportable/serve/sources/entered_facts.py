"""Decides which value counts where a person entered a fact, and a report (the evidence collected on one machine) states it too.

The newer one wins: an answer given today replaces what last week's report shows, and tomorrow's report replaces that answer. But an
uploaded file or a description may be much older than its upload. If neither side is certainly newer and the values differ, that is a
`Dispute`, and the fact is unknown until a user chooses. `evidence/node_reports/precedence.py` says which is newer.
"""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.evidence.node_reports.precedence import EntryTime, is_newer
from supportable.facts.assembly import merge_observations
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, USER_INPUT, Fact, Known, NodeReport, Observation, Source, SourceKind, Unknown
from supportable.facts.updating import outdated_by
from supportable.serve import clock
from supportable.serve.identifying.citations import is_live
from supportable.serve.identifying.nodes import align_node_names
from supportable.serve.sources.combining import filter_facts, list_stated_facts, with_deployment, without_superseded_facts
from supportable.serve.sources.program_edits import drop_outdated_edits, with_chosen_main
from supportable.serve.storage.knowledge import Dispute, StoredEvidence, without_assumed

_FactKey = tuple[str, str, str]
"""A listing, the key of its item, and a field."""
EntryTimes = Mapping[tuple[str, Fact], EntryTime]
"""When each fact was entered, by field and fact, because nodes can be renamed."""


class WeighedFacts(NamedTuple):
    """The new (`sent`) and the `stored` facts. Where a report met an entered fact, both have the fact that counts."""

    sent: Deployment
    stored: Deployment
    disputes: tuple[Dispute, ...] = ()


def make_entry_time(moment: str, *, is_dated: bool) -> EntryTime:
    """Return when something was entered. `is_dated` says that it was true at that moment, as an answer is, but a file need not be."""
    return EntryTime(clock.day_of(moment), moment.removesuffix("Z"), is_dated)


def list_entered_facts(deployment: Deployment) -> set[tuple[str, Fact]]:
    """Return the fields and facts that people entered. Inferred facts and remarks are left out, because any evidence replaces them."""
    implied_sources = {words.source for words in deployment.parsed_phrases if words.implied}
    entered = set()
    for (_, _, field), fact in list_stated_facts(without_assumed(deployment)):
        for source in fact.sources:
            is_inferred_or_remark = source in implied_sources or source.kind in (SourceKind.LABELLED_LINE, SourceKind.REMARK)
            if not (is_inferred_or_remark or is_live(source) or _find_reports(source, deployment)):
                entered.add((field, fact))
    return entered


def _find_reports(source: Source, deployment: Deployment) -> list[NodeReport]:
    """Return the dated report that a source is part of, as a list of one or none."""
    if source.file == USER_INPUT:
        return []
    records = [record for record in deployment.collected if record.date and record.holds(source.file)]
    return records[-1:]  # The last upload of one name counts.


def weigh_by_date(sent: Deployment, stored: Deployment, times: EntryTimes) -> WeighedFacts:
    """Give both sides the fact that counts, wherever one has it from a report and the other from a person."""
    just_now = make_entry_time(clock.now(), is_dated=False)
    entered_in_sent, entered_in_stored = list_entered_facts(sent), list_entered_facts(stored)
    stored_facts = dict(list_stated_facts(stored))
    winners: dict[_FactKey, Fact] = {}
    disputes = []
    for fact_key, sent_fact in list_stated_facts(sent):
        _, _, field = fact_key
        stored_fact = stored_facts.get(fact_key)
        if stored_fact is None:
            continue
        if (field, sent_fact) not in entered_in_sent and (field, stored_fact) in entered_in_stored:
            # The stored fact is a person's, and the new one may be a report's.
            result = _choose_winner(field, stored_fact, times.get((field, stored_fact), just_now), reported=sent_fact, within=sent)
        elif (field, sent_fact) in entered_in_sent and not isinstance(stored_fact, Unknown):
            # The reverse: the new fact is a person's, and the stored one may be a report's.
            result = _choose_winner(field, sent_fact, times.get((field, sent_fact), just_now), reported=stored_fact, within=stored)
        else:
            continue
        if isinstance(result, Dispute):
            disputes.append(result)
            # Two observations with different values make an unknown fact.
            winners[fact_key] = merge_observations(result)
        elif result is not None and result != sent_fact:
            winners[fact_key] = result
    if not winners:
        return WeighedFacts(sent, stored)
    return WeighedFacts(_apply_winners(winners, sent), _apply_winners(winners, stored), tuple(disputes))


def give_way_to_report(evidence: StoredEvidence, reported: Deployment, times: EntryTimes) -> StoredEvidence:
    """Return what people added, without what a node's report replaces."""
    reported = with_chosen_main(reported, evidence)
    evidence = drop_outdated_edits(evidence, reported.programs)
    weighed = weigh_by_date(reported, align_node_names(evidence.reading.deployment, reported, fewer=True), times)
    # Where an entered fact won, `weigh_by_date` has copied it to the report's side. It must not replace itself.
    entered_winners = list_entered_facts(weighed.sent) - list_entered_facts(reported)

    def without_entered_winners(facts: Mapping[str, Fact], *_: str) -> Mapping[str, Fact]:
        return {field: fact for field, fact in facts.items() if (field, fact) not in entered_winners}

    evidence = evidence._replace(disputes=evidence.disputes + weighed.disputes)
    return without_superseded_facts(with_deployment(evidence, weighed.stored), filter_facts(weighed.sent, without_entered_winners))


def _choose_winner(field: str, entered: Fact, time: EntryTime, *, reported: Fact, within: Deployment) -> Fact | Dispute | None:
    """Return the fact that counts, or a dispute; `None` if no report is among the sources of `reported`.

    `time` is when `entered` was entered, and `within` is the deployment that has the records of the reports.
    """
    reports = {source: record for source in reported.sources for record in _find_reports(source, within)}
    if not reports:
        return None
    if any(is_newer(report, time) for report in reports.values()):
        return reported
    if all(is_newer(time, report) for report in reports.values()):
        return entered

    # Neither is certainly newer: for example, a file was uploaded today, and the report is from last week.
    if isinstance(entered, Unknown):
        # The report fills a gap, but does not settle a disagreement.
        return entered if entered.disputed else reported
    if isinstance(reported, Unknown):
        return reported
    by_people, by_reports = _list_observations(field, entered), _list_observations(field, reported._replace(sources=tuple(reports)))
    merged_fact = merge_observations([*by_people, *by_reports])
    if isinstance(merged_fact, Unknown):
        # The file says RHEL 8, and the report RHEL 9.
        return Dispute(by_people[0], by_reports[0])
    # The values agree, so the fact can cite both sources. But a report that a node sent itself (a *live* one) is stored separately, and
    # counts again if the entered fact goes. If it adds nothing, the entered fact stays as it is.
    is_confirmed = merged_fact == entered._replace(sources=merged_fact.sources)
    return entered if is_confirmed and any(map(is_live, reports)) else merged_fact


def _list_observations(field: str, fact: Fact) -> list[Observation]:
    value = fact.value if isinstance(fact, Known) else ABSENT
    return [Observation(field, value, source) for source in fact.sources]


def _apply_winners(winners: Mapping[_FactKey, Fact], deployment: Deployment) -> Deployment:
    """Return a deployment with the results, and without the facts that depend on a value that they replace."""

    def choose(facts: Mapping[str, Fact], listing: str, item: str) -> Mapping[str, Fact]:
        chosen = {field: winners[listing, item, field] for field in facts if (listing, item, field) in winners}
        outdated = outdated_by(facts, chosen)
        return {field: fact for field, fact in facts.items() if field not in outdated} | chosen

    return filter_facts(deployment, choose)
