"""The worker task that judges a fleet: an uploaded inventory, with one system a row.

The stored export goes in, and the answer of each system goes into the database. The worker stores the answers itself, so that they do not
pass through the server's memory. Rows are read in batches (Arrow tables). Rows with the same answer share its number, and only the first
of them is summarised.
"""

import json
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

from supportable.answer.endings import Ending
from supportable.facts.contracts import CONTRACTS, list_expiry_days
from supportable.facts.dates import add_days
from supportable.facts.deployment import Deployment, derive
from supportable.facts.programs import Presence
from supportable.fleet import judging
from supportable.fleet.engines.end_of_support import EndOfSupportCounter
from supportable.fleet.inventory.columns.secret_columns import PSEUDONYM
from supportable.fleet.inventory.doubts import with_doubts
from supportable.fleet.inventory.rows.mapped_rows import MappedRows
from supportable.fleet.reports.headline import data_caveats, describe_no_release
from supportable.fleet.rows.normal_form import DOUBTS, KEY, LABEL_SUFFIX, deployment_of_row, identity_of_row, list_programs
from supportable.fleet.rows.programs import is_about_machine
from supportable.fleet.rows.terms import TERMS, read_row_terms
from supportable.fleet.statement import name_skipped_ends
from supportable.formatting.numbers import many
from supportable.policy.load import compiled_packs
from supportable.policy.question import PolicyQuery
from supportable.products.installer_names import find_possible
from supportable.serve.storage import joined, sources
from supportable.serve.storage.answers import JudgedSystem, StoreOptions, store_answers
from supportable.serve.storage.database import open_database
from supportable.serve.storage.fleet_secrets import hide_keys
from supportable.serve.storage.summaries import find_due_of_routes, list_due_days, summary_of
from supportable.serve.work.fleet_tasks import write_fleet_files
from supportable.serve.work.worker import report_progress

_ROWS_AT_ONCE = 1_000


class _Example(NamedTuple):
    """The first system that has an answer, and the coming ends of support of its releases."""

    deployment: Deployment
    endings: list[Ending]


def renew_fleet(fleet: sources.StoredFleet, question: PolicyQuery, policy: str, how: StoreOptions) -> None:
    """Judge a fleet as `fleet check` does. Nothing is stored if the fleet was changed or deleted in the meantime."""
    from supportable.fleet.engines.contracts import drop_expired_contracts
    from supportable.fleet.engines.derived import with_derived

    fleet_question, packs = write_fleet_files(fleet, question), compiled_packs(question)
    answering = judging.make_answer_collector(fleet_question, packs, list_each=True, names_releases=True)
    endings = EndOfSupportCounter(packs, question.as_of, question.known)
    assert answering is not None
    systems: list[JudgedSystem] = []
    examples: dict[int, _Example] = {}
    with judging.opened_fleet(fleet_question) as (opened, _):
        for batch in with_doubts(opened):
            # Rows are stored with their expired contracts, and judged without them.
            in_effect = drop_expired_contracts(batch, question.as_of)
            answer_numbers = answering.take(in_effect).tolist()
            new_examples: dict[int, _Example] = {}  # By their place in the batch.
            for place, (row, number) in enumerate(zip(_read_rows(batch), answer_numbers, strict=True)):
                systems.append(_system_of_row(row, number, batch.schema.names))
                how = _renew_at_expiry(how, row, question.as_of)
                if number not in examples:
                    examples[number] = new_examples[place] = _Example(derive(deployment_of_row(row)), [])
            if new_examples:
                example_rows = with_derived(batch.take(list(new_examples)))
                _add_endings(list(new_examples.values()), example_rows, endings)
            report_progress(len(systems))
        secret_keys = _restore_keys(systems, opened) if isinstance(opened, MappedRows) else {}
        report = opened.report()
        remarks = [*filter(None, [describe_no_release(report)]), *report.omissions, *data_caveats(report)]
        notes = sources.FleetNotes(remarks, is_partial=bool(report.left_out))
    summaries = [summary_of(answer, *examples[number]) for number, answer in enumerate(answering.answers(report_progress))]
    unchecked = answering.collect_unchecked()
    notes = notes._replace(skipped_ends=name_skipped_ends(unchecked))
    after_ends = [add_days(entry.day, 1) for entry in unchecked if entry.day >= question.as_of]
    how = how._replace(due=min(how.due, find_due_of_routes(answering.answers(), question.as_of), *after_ends))
    report_progress(f"saving the answers of {many(len(systems), 'system')}")
    with open_database(fleet.database) as database:
        database.buffer_large_write()
        database.begin()
        if fleet in sources.load_fleets(database, fleet.database):
            hide_keys(database, fleet.source, secret_keys, fleet_question.pseudonym_key)
            store_answers(database, fleet.source, fleet.basis(question.as_of, policy), summaries, systems, notes, how)
            joined.record_export(database, fleet.id)
            database.commit()


def _add_endings(examples: list[_Example], rows: Any, counter: EndOfSupportCounter) -> None:
    """Fill in the `endings` of the examples. `rows` is a batch with one row for each of them, in the same order."""
    for ending, places in counter.rows_by_end(rows).items():
        # An end that has passed is a `Problem` instead.
        if isinstance(ending, Ending):
            for place in places:
                examples[place].endings.append(ending)


def _renew_at_expiry(how: StoreOptions, row: dict[str, Any], as_of: str) -> StoreOptions:
    """Return the options with an earlier date for the next judging, if this row needs one: its contract may expire first."""
    # An operating system among the programs is only a mention where the row has another.
    programs = list_programs(row.get(DOUBTS, ""))
    if any(program.presence is Presence.MENTIONED or is_about_machine(program) or find_possible(program) for program in programs):
        # An answer has no date for a release that is only mentioned or possible, but changes when that is about to end.
        how = how._replace(due=min(how.due, add_days(as_of, 1)))
    days = list(list_due_days(day for term in read_row_terms(row.get(TERMS)) for day in term.last_days))
    if row.get(CONTRACTS):
        days += list_expiry_days(deployment_of_row(row))
    return how._replace(due=min([how.due, *(day for day in days if day > as_of)]))


def _restore_keys(systems: list[JudgedSystem], fleet: MappedRows) -> dict[str, str]:
    """Return the keys that contain a pseudonym, by the same key with the secret cell in its place.

    Earlier versions stored systems under the key with the secret, and `hide_keys` renames those.
    """
    cells = fleet.inventory.secret_cells
    if cells is None or not cells.originals:
        return {}

    def restore(pseudonym: re.Match[str]) -> str:
        cell = cells.originals.get(pseudonym[0], pseudonym[0])
        # A key of several columns joins them with `/`, which is therefore escaped in each.
        return cell.replace("%", "%25").replace("/", "%2F") if len(fleet.mapping.key) > 1 else cell

    return {PSEUDONYM.sub(restore, system.key): system.key for system in systems if PSEUDONYM.search(system.key)}


def _read_rows(batch: Any) -> Iterator[dict[str, Any]]:
    """Yield the rows of a batch without their empty cells."""
    filled = batch.select([name for name, column in zip(batch.schema.names, batch.columns, strict=True) if column.null_count < len(column)])
    for start in range(0, filled.num_rows, _ROWS_AT_ONCE):
        yield from map(_without_empty, filled.slice(start, _ROWS_AT_ONCE).to_pylist())


def _without_empty(row: dict[str, Any]) -> dict[str, Any]:
    """Drop the empty cells and the `|absent` flags that are not set, also in the items of a list such as the nodes."""
    filled = {}
    for name, value in row.items():
        if value is None or (value is False and name.endswith("|absent")):
            continue
        if isinstance(value, list):
            value = [_without_empty(item) for item in value]
        filled[name] = value
    return filled


def _system_of_row(row: dict[str, Any], answer_number: int, columns: list[str]) -> JudgedSystem:
    """Return a row as it is stored; its owner is the first label of the mapping."""
    key = str(row[KEY])
    label = next((name for name in columns if name.endswith(LABEL_SUFFIX)), "")
    facts = json.dumps(row, separators=(",", ":"))
    return JudgedSystem(key=key, name=key, owner=str(row.get(label, "")), answer=answer_number, facts=facts, identity=identity_of_row(row))
