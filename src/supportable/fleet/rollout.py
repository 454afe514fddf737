"""Checks what a planned change, such as an upgrade of the operating system, would do to every system of an inventory.

The changes are the user's own words. Each system is checked before and after them, and the result lists the systems' keys by `Outcome`.
Systems that differ only in their key and the names of their nodes are checked once. A different `cluster.name` counts as a difference.
"""

from collections.abc import Mapping, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from supportable.change.checker import PacksFor, StateChecker
from supportable.change.make import compare_change
from supportable.change.parts import Effect
from supportable.change.purchases import NotOffered
from supportable.change.sequence import make_changes
from supportable.change.words import objections
from supportable.errors import UsageError
from supportable.evidence.read import Reading
from supportable.facts.deployment import derive
from supportable.facts.fact import Source
from supportable.facts.single_server import assume_single_server
from supportable.fleet.inventory.doubts import with_doubts
from supportable.fleet.judging import FleetQuestion, Progress, opened_fleet
from supportable.fleet.rows.normal_form import KEY, deployment_with_doubts
from supportable.fleet.rows.terms import TERMS, read_row_waivers
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery

_SINGLE_SERVERS = "A machine of which no cluster is known was checked as a single server."


class Outcome(NamedTuple):
    """The effect on a system, or `None` if the rollout does not concern it. `reasons` are its new problems and forbidden steps."""

    effect: Effect | None
    headline: str = ""
    reasons: tuple[str, ...] = ()


class Rollout(NamedTuple):
    """The keys of the systems, by their outcome."""

    changes: tuple[str, ...]
    as_of: str
    systems: Mapping[Outcome, Sequence[str]]
    rows_skipped: int
    notes: tuple[str, ...] = ()

    def number_with(self, effect: Effect | None) -> int:
        return sum(len(keys) for outcome, keys in self.systems.items() if outcome.effect is effect)


def check_rollout(question: FleetQuestion, changes: Sequence[str], on_progress: Progress, cache: Path | None) -> Rollout:
    """Return the outcome for each system; raise `UsageError` if the changes can be read for none of them."""
    outcomes: dict[str, Outcome] = {}
    systems: dict[Outcome, list[str]] = {}
    errors: list[UsageError] = []
    notes: list[str] = []
    query = question.question(cache)
    with opened_fleet(question, cache) as (fleet, _):
        packs_on = lru_cache(compiled_packs)
        rows = (row for batch in with_doubts(fleet) for row in batch.to_pylist())
        for number, row in enumerate(rows):
            row_signature = _signature_without_names(row)
            if row_signature not in outcomes:
                on_progress(number)
                stated_deployment = derive(deployment_with_doubts(row, Source(question.inventory)))
                deployment = assume_single_server(stated_deployment)
                if deployment is not stated_deployment:
                    notes = [_SINGLE_SERVERS]
                reading = Reading(deployment, read=(), unread=(), waivers=read_row_waivers(row.get(TERMS)))
                try:
                    outcomes[row_signature] = _check_system(reading, changes, query, lambda query, _: packs_on(query))
                except UsageError as error:
                    errors.append(error)
                    outcomes[row_signature] = Outcome(Effect.UNKNOWN, f"Unknown: {error.message}")
            systems.setdefault(outcomes[row_signature], []).append(str(row[KEY]))
        if errors and len(errors) == len(outcomes):
            raise errors[0]
        report = fleet.report()
        return Rollout(tuple(changes), question.as_of, systems, report.rows_set_aside, (*report.omissions, *notes))


def _signature_without_names(row: Mapping[str, Any]) -> str:
    """Return a text that is equal for rows that differ only in their key and the names of their nodes."""
    nodes = [{**node, "name": None} for node in row.get("nodes") or ()]
    return repr({**row, KEY: None, "nodes": nodes})


def _check_system(reading: Reading, changes: Sequence[str], question: PolicyQuery, packs_for: PacksFor) -> Outcome:
    """Return the outcome of the changes that concern a system: a rollout neither replaces a product nor goes back to an earlier release."""
    applicable: list[str] = []
    current = reading.deployment
    for change_text in changes:
        try:
            after, _, upgrades, _ = make_changes(current, [change_text], StateChecker(reading, question, packs_for))
        except NotOffered:
            continue
        if any(upgrade.field == upgrade.part.product and upgrade.has_unknown_start for upgrade in upgrades):
            return Outcome(Effect.UNKNOWN, "Unknown: the inventory does not say whether this product runs here")
        has_real_upgrade = any(not upgrade.replaces_product and not upgrade.goes_back for upgrade in upgrades)
        if has_real_upgrade or not upgrades:
            current = after
            applicable.append(change_text)
    if not applicable:
        return Outcome(effect=None)
    change_check = compare_change(reading, applicable, question, packs_for, with_plan=False)
    return Outcome(change_check.effect, change_check.headline, objections(change_check.comparison))
