"""Runs `fleet forecast` and `fleet diff`, which both compare a fleet's support *levels* ("full", "limited", ...) between moments.

A *moment* is the rules (*packs*) of one *issuer* (vendor) as they stand on a date. A forecast has one for each day on which a rule starts
or ends, and reports the days on which levels change. A diff has two sides, which may differ in inventory, packs and date. It evaluates
all eight combinations of these, to tell how much of each change is due to which.

An inventory is evaluated only once, however many moments there are: the packs of all moments are merged (`snapshots.py`), and rows with
the same outcome for every rule are counted together as a *pattern* (`mask_patterns.py`). The level at any moment follows from a pattern.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, Any

from supportable.answer.age import join_life_cycles
from supportable.answer.answer import Answer
from supportable.errors import UsageError, unknown_word
from supportable.facts.contracts import CONTRACTS
from supportable.facts.deployment import derive
from supportable.fleet import results
from supportable.fleet.comparing.answers_compared import compare_answers, compare_systems
from supportable.fleet.comparing.changes import COMBINATIONS
from supportable.fleet.comparing.forecast_findings import with_findings
from supportable.fleet.comparing.known_fields import lost_between
from supportable.fleet.comparing.level_changes import add_shares, count_levels, find_level_changes, rank_reasons
from supportable.fleet.comparing.mask_patterns import BatchObserver, collect_patterns, masks_of_side, pair_patterns, save_masks
from supportable.fleet.comparing.snapshots import join
from supportable.fleet.engines.answers import AnswerCollector
from supportable.fleet.engines.end_of_support import EndOfSupportCounter
from supportable.fleet.inventory.doubts import rows_in_effect
from supportable.fleet.inventory.formats.workspace import Workspace
from supportable.fleet.inventory.lazy_libraries import numpy
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.rows.normal_form import NormalFleet
from supportable.fleet.judging import FleetQuestion, Progress, make_answer_collector, opened_fleet, topics_of_fleet
from supportable.fleet.reports import diff_text, forecast_text, html, ics, json
from supportable.fleet.statement import name_skipped_ends
from supportable.fleet.support_levels import issuers_of_fleets
from supportable.formatting.levels import LEVELS
from supportable.policy.engine.clauses import Pack, PackSelector
from supportable.policy.engine.topics import with_topics
from supportable.policy.load import compiled_packs, load_all_packs, narrow_packs, prepare
from supportable.policy.pack_revisions import load_named_pack

if TYPE_CHECKING:
    from supportable.fleet.engines.snapshots import MomentTables

PacksByIssuer = dict[str, list[Pack]]
"""Packs by issuer, not filtered by date."""


def forecast_fleet(question: FleetQuestion, until: str, on_progress: Progress, cache: Path | None = None) -> results.FleetForecast:
    """Evaluate an inventory for each date from `question.as_of` to `until` on which a document, clause or table row starts or ends."""
    if until < question.as_of:
        raise UsageError(f"the forecast ends on {until}, which is before {question.as_of}", hint="choose a later date")
    topics = topics_of_fleet(question)
    every_pack = [with_topics(pack, topics) for pack in load_all_packs(question.packs, question.documents, cache)]
    issuers = _group_by_issuer(every_pack)
    tables, days = {}, {}
    for issuer, packs in issuers.items():
        tables[issuer], days[issuer] = _forecast_tables(issuer, packs, question, until)
    compiled = compiled_packs(question.question(cache))
    end_counter = EndOfSupportCounter(compiled, question.as_of, question.known)
    collector = make_answer_collector(question, compiled, list_each=False)
    with opened_fleet(question, cache) as (fleet, _):
        observers: list[BatchObserver] = [end_counter] if collector is None else [end_counter, collector]
        patterns = collect_patterns(tables, rows_in_effect(fleet, question.as_of), on_progress, observers)
        forecasts = tuple(_forecast_levels(issuer, tables[issuer], days[issuer], patterns[issuer]) for issuer in issuers)
        reasons: list[results.ClauseReason] = []
        for forecast in forecasts:
            for change_date in forecast.turns:
                reasons += (*change_date.falls_because, *change_date.others_because)
        answers = collector.summarise(on_progress) if collector is not None else None
        end_counter.count_paid_rows(collector)
        unread_fleet = MappedFleet(fleet.inventory, fleet.mapping) if isinstance(fleet, MappedFleet) else fleet
        return results.FleetForecast(
            where=question.title,
            report=collector.add_unapplied_terms(fleet.report()) if collector else fleet.report(),
            issuers=with_findings(forecasts, issuers, rows_in_effect(unread_fleet, question.as_of), question.known),
            says=_clause_texts(issuers.values(), reasons),
            first=question.as_of,
            until=until,
            known=question.known,
            answers=answers,
            losses=end_counter.list_coming_ends(collector.list_configurations() if collector is not None else (), until),
        )


def _group_by_issuer(packs: Sequence[Pack]) -> PacksByIssuer:
    level_issuers = issuers_of_fleets(packs)
    by_issuer: PacksByIssuer = {}
    for pack in packs:
        if pack.issuer in level_issuers:
            by_issuer.setdefault(pack.issuer, []).append(pack)
    return by_issuer


def _clause_texts(packs: Iterable[Iterable[Pack]], reasons: Iterable[results.ClauseReason]) -> dict[str, str]:
    clause_ids = {reason.clause for reason in reasons}
    texts: dict[str, str] = {}
    for pack in chain.from_iterable(packs):
        texts |= {clause.id: clause.says for clause in pack.clauses if clause.id in clause_ids}
    return texts


def _forecast_tables(issuer: str, packs: Sequence[Pack], question: FleetQuestion, until: str) -> tuple[MomentTables, tuple[str, ...]]:
    from supportable.fleet.engines.snapshots import compile_moments

    selectors = [PackSelector(pack) for pack in packs]
    change_days: set[str] = set()
    for pack in selectors:
        change_days.update(day for day in pack.calendar.as_of if question.as_of < day <= until)
    days = (question.as_of, *sorted(change_days))
    moments = [_packs_on(selectors, day, question.known) for day in days]
    return compile_moments(join(issuer, moments)), days


def _packs_on(selectors: Sequence[PackSelector], day: str, known: str) -> list[Pack]:
    return [pack.on(as_of=day, known=known) for pack in selectors]


def _forecast_levels(issuer: str, moment_tables: MomentTables, days: Sequence[str], table: Any) -> results.IssuerForecast:
    """Return the counts by level on the first day, and on each later one that changes a level. `table` has the patterns, or is `None`."""
    from supportable.fleet.engines.changes import ResponsibleClauses, side_of
    from supportable.fleet.engines.snapshots import masks_from

    if table is None:
        return results.IssuerForecast(issuer, ((days[0], dict.fromkeys(LEVELS, 0)),), ())
    masks = masks_from(table, moment_tables.tables.words)
    counts, keys = table.column("count").to_numpy(), table.column("key")
    responsible = ResponsibleClauses(moment_tables)
    sides = [side_of(moment_tables, number, masks) for number in range(len(days))]
    steps = [(days[0], count_levels(sides[0].states, counts))]
    change_dates = []
    for day, before, after in zip(days[1:], sides[:-1], sides[1:], strict=True):
        level_changes = find_level_changes(responsible, before, after, counts, keys)
        if not level_changes.moves:
            continue
        moves = tuple(move for move, _ in level_changes.moves)
        reasons_by_kind = dict(level_changes.reasons_by_kind)
        falls = reasons_by_kind.pop("falls", ())
        others = rank_reasons(chain.from_iterable(reasons_by_kind.values()))
        change_dates.append(results.ChangeDate(day=day, moves=moves, falls_because=falls, others_because=others))
        steps.append((day, count_levels(after.states, counts)))
    return results.IssuerForecast(issuer, tuple(steps), tuple(change_dates))


def _choose_packs(all_packs: Sequence[Pack], references: Sequence[str], documents: Sequence[str]) -> tuple[tuple[Pack, ...], str]:
    """Return the packs for one side of a comparison, and their description.

    Each named pack (`PACK@REVISION`) replaces the pack in `all_packs` that has the same id.
    """
    chosen_packs = [load_named_pack(reference) for reference in references]
    replaced_ids = {pack.id for pack in chosen_packs}
    kept_packs = [pack for pack in all_packs if pack.id not in replaced_ids]
    revisions = [f"{reference} (revision {pack.revision})" for reference, pack in zip(references, chosen_packs, strict=True)]
    return narrow_packs([*kept_packs, *chosen_packs], documents), ", ".join(revisions) or "the built-in packs"


ROWS_COMPARED = 1_000_000
"""The largest number of deployments whose answers are compared individually."""


def diff_fleets(
    before: FleetQuestion,
    after: FleetQuestion,
    named_before: Sequence[str],
    named_after: Sequence[str],
    on_progress: Progress,
    *,
    accept_risks: bool = False,
) -> results.FleetDiff:
    """Evaluate both sides, and return the changes with the responsible clauses and the share of each cause.

    The named packs (`PACK@REVISION`) replace the built-in ones on their side. With `accept_risks`, the gate honours accepted risks.
    """
    all_packs = load_all_packs(before.packs, ())
    chosen_before, description_before = _choose_packs(all_packs, named_before, before.documents)
    chosen_after, description_after = _choose_packs(all_packs, named_after, after.documents)
    topics = {*topics_of_fleet(before), *topics_of_fleet(after)}
    packs_before = [with_topics(pack, topics) for pack in chosen_before]
    packs_after = [with_topics(pack, topics) for pack in chosen_after]
    policies = [(packs_before, before.known), (packs_after, after.known)]
    issuers = sorted(issuers_of_fleets(packs_before + packs_after))
    issuer_tables = {issuer: _diff_tables(issuer, policies, (before.as_of, after.as_of)) for issuer in issuers}

    observers = (_answer_collector(before, chosen_before), _answer_collector(after, chosen_after))
    with opened_fleet(before) as (fleet, _):
        contracts_may_expire = before.as_of != after.as_of and CONTRACTS in fleet.schema.names
        if (before.inventory, before.mapping) == (after.inventory, after.mapping) and not contracts_may_expire:
            pairs = collect_patterns(issuer_tables, rows_in_effect(fleet, before.as_of), on_progress, observers)
            reports: tuple[Any, ...] = (fleet.report(),)
        else:
            pairs, reports = _pair_patterns_of_two(issuer_tables, fleet, before, after, on_progress, observers)

    differences = tuple(_compare_levels(issuer, issuer_tables[issuer], pairs.get(issuer)) for issuer in issuers)
    reasons: list[results.ClauseReason] = []
    for difference in differences:
        reasons += chain.from_iterable(difference.because.values())
    texts_by_clause = _clause_texts((packs_before, packs_after), reasons)
    earlier = results.DiffSide(before.inventory, packs=description_before, as_of=before.as_of, known=before.known)
    later = results.DiffSide(after.inventory, packs=description_after, as_of=after.as_of, known=after.known)
    result = results.FleetDiff(before=earlier, after=later, issuers=differences, reports=reports, says=texts_by_clause)
    result = _with_answers(result, *observers, on_progress, accept_risks=accept_risks)
    return result._replace(reports=(*reports[:-1], observers[1].add_unapplied_terms(reports[-1])))


def _answer_collector(side: FleetQuestion, chosen_packs: Sequence[Pack]) -> AnswerCollector:
    packs = prepare(chosen_packs, (), side.as_of, side.known)
    return AnswerCollector(packs, side.as_of, keys_max=ROWS_COMPARED, different_max=side.different_max, known=side.known)


def _with_answers(
    result: results.FleetDiff, before: AnswerCollector, after: AnswerCollector, on_progress: Progress, *, accept_risks: bool
) -> results.FleetDiff:
    """Add how the answers changed, unless a side has too many."""
    earlier, later = before.by_key(on_progress), after.by_key(on_progress)
    if earlier is None or later is None:
        return result
    earlier_indices = {key: index for key, _, index in before.list_systems()}
    later_indices = {key: index for key, _, index in after.list_systems()}

    @cache
    def lost(earlier_index: int, later_index: int) -> list[str]:
        return lost_between(derive(before.example(earlier_index)), derive(after.example(later_index)))

    def lost_by(key: str) -> list[str]:
        return lost(earlier_indices[key], later_indices[key])

    return result._replace(
        before=_count_groups(result.before, earlier),
        after=_count_groups(result.after, later)._replace(skipped_ends=name_skipped_ends(after.collect_unchecked())),
        changed=compare_answers(earlier, later, lost_by),
        systems=compare_systems(earlier, later, lost_by, accept_risks=accept_risks),
    )


def _count_groups(side: results.DiffSide, answers: Mapping[str, Answer]) -> results.DiffSide:
    side = side._replace(policy_data=join_life_cycles(answer.policy_data for answer in answers.values()))
    undated = sum(answer.certainty.is_unknown_only_for_software for answer in answers.values())
    return side._replace(urgency=Counter(answer.group for answer in answers.values()), unknown_only_for_software=undated)


def _diff_tables(issuer: str, policies: Sequence[tuple[Sequence[Pack], str]], days: Sequence[str]) -> MomentTables:
    """Return the tables for the four combinations of policy and date, with the date varying fastest."""
    from supportable.fleet.engines.snapshots import compile_moments

    moments = []
    for packs, known in policies:
        selectors = [PackSelector(pack) for pack in packs if pack.issuer == issuer]
        moments += [_packs_on(selectors, day, known) for day in days]
    return compile_moments(join(issuer, moments))


def _pair_patterns_of_two(
    issuer_tables: Mapping[str, MomentTables],
    first: MappedFleet | NormalFleet,
    before: FleetQuestion,
    after: FleetQuestion,
    on_progress: Progress,
    observers: Sequence[BatchObserver],
) -> tuple[dict[str, Any], tuple[Any, ...]]:
    """Return each issuer's patterns of row pairs matched by key; a side that lacks the row has NULLs."""
    reports = []
    tables: dict[str, list[str]] = {issuer: [] for issuer in issuer_tables}
    with opened_fleet(after) as (second, _), Workspace() as workspace:
        folder, connection = workspace.folder, workspace.connection
        for number, (fleet, side) in enumerate(((first, before), (second, after))):
            batches = rows_in_effect(fleet, side.as_of)
            for issuer, path in save_masks(issuer_tables, batches, folder, number, on_progress, observers[number]).items():
                tables[issuer].append(path)
            reports.append(fleet.report())
        return {issuer: pair_patterns(connection, issuer_tables[issuer], paths) for issuer, paths in tables.items()}, tuple(reports)


def _compare_levels(issuer: str, moment_tables: MomentTables, table: Any) -> results.IssuerDiff:
    """Return how one issuer's levels changed, and why. `table` has the patterns, whose columns begin with `b` (before) or `a` (after)."""
    from supportable.fleet.engines.changes import ResponsibleClauses, side_of

    if table is None or not table.num_rows:
        return results.IssuerDiff(issuer=issuer, before=dict.fromkeys(LEVELS, 0), after=dict.fromkeys(LEVELS, 0), changes=(), because={})
    counts, keys = table.column("count").to_numpy(), table.column("key")
    inventories = [masks_of_side(table, side, moment_tables) for side in ("b", "a")]
    sides = {}
    # Each of the three is 0 as it was before, and 1 as it is after.
    for inventory, policy, day in COMBINATIONS:
        masks, is_listed = inventories[inventory]
        sides[inventory, policy, day] = side_of(moment_tables, 2 * policy + day, masks, is_listed)
    first, last = sides[0, 0, 0], sides[1, 1, 1]
    level_changes = find_level_changes(ResponsibleClauses(moment_tables), first, last, counts, keys)
    # A line for each pattern, and a column for each combination.
    states = numpy.stack([sides[combination].states for combination in COMBINATIONS], axis=1)
    changes = [results.AttributedChange(move, add_shares(states[rows], counts[rows])) for move, rows in level_changes.moves]
    return results.IssuerDiff(
        issuer=issuer,
        before=count_levels(first.states, counts),
        after=count_levels(last.states, counts),
        changes=tuple(changes),
        because=level_changes.reasons_by_kind,
    )


def render_forecast(result: results.FleetForecast, form: str, width: int, full: bool = False) -> str:
    """Return a forecast as text, JSON, HTML or iCalendar."""
    if form == "text":
        return forecast_text.render_forecast(result, width, full)
    if form == "json":
        return json.render_forecast(result)
    if form == "html":
        return html.render_forecast(result)
    if form == "ics":
        return ics.render_forecast(result)
    raise unknown_word(form, ("text", "json", "html", "ics"), "format")


def render_diff(result: results.FleetDiff, form: str, width: int, full: bool = False, *, colour: bool = False) -> str:
    """Return a comparison as text, JSON or HTML."""
    if form == "text":
        return diff_text.render_diff(result, width, full, colour=colour)
    if form == "json":
        return json.render_diff(result)
    if form == "html":
        return html.render_diff(result)
    raise unknown_word(form, ("text", "json", "html"), "format")
