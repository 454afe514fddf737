"""Worker tasks that inspect, measure and report on a *fleet*: an uploaded inventory of many systems.

Its *export* is the uploaded table, and its *mapping* the YAML that says what each column means. A task runs in a process and a working
folder of its own (`workers.py`). The fleet's files are written into that folder under their plain names, and no other file is opened.
"""

import filecmp
import shutil
from collections.abc import Collection, Mapping
from contextlib import suppress
from functools import partial
from hashlib import sha256
from pathlib import Path
from secrets import token_hex
from typing import Any, NamedTuple

from supportable.errors import MappingError, SupportableError, UsageError
from supportable.facts.item_names import item_key
from supportable.fleet import judging
from supportable.fleet.answered import PLANS_MAX
from supportable.fleet.inventory.columns.shown_cells import ShowCell, hide_cell
from supportable.fleet.inventory.doubts import with_doubts
from supportable.fleet.inventory.formats.later_sheets import list_sheets_in_doubt
from supportable.fleet.inventory.formats.noted_secrets import ShownCells, list_naming_columns
from supportable.fleet.inventory.formats.opening import Inventory, open_mapped
from supportable.fleet.inventory.free_notes import list_missed_notes
from supportable.fleet.inventory.mapping.load import read_first_choice, read_mapping
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.normalise import MappedFleet
from supportable.fleet.inventory.proposal.preview import cluster_previews
from supportable.fleet.inventory.proposal.profiles import profile_columns, propose_mapping
from supportable.fleet.inventory.proposing import open_unmapped, refuse_untitled_columns
from supportable.fleet.inventory.rows.filled_cells import count_usable_values
from supportable.fleet.inventory.rows.mapped_rows import MappedRows
from supportable.fleet.inventory.secret_removal import remove_secrets
from supportable.fleet.inventory.stored_notes import NO_MAPPING
from supportable.fleet.rows.normal_form import KEY
from supportable.fleet.workbooks.system_names import list_machines
from supportable.policy.question import PolicyQuery
from supportable.serve.storage import names, saved_fleets, selection
from supportable.serve.storage.acceptances import AcceptedRisks
from supportable.serve.storage.database import open_database
from supportable.serve.storage.fleet_secrets import load_pseudonym_key
from supportable.serve.storage.selection import Selection
from supportable.serve.storage.sources import StoredFleet
from supportable.serve.storage.summaries import ACTION_STATUSES
from supportable.serve.work.worker import report_progress

MAPPING = "mapping.yaml"
SAMPLES = 3


class ExportSize(NamedTuple):
    """What a mapping finds in an export. `values` has the number of usable cells in each column that it reads."""

    systems: int
    rows: int
    values: Mapping[str, int]


class PreparedUpload(NamedTuple):
    """An upload without its secrets: its digest, what `inspect_export` says of it, and its columns of notes that lost words."""

    digest: str
    inspection: dict[str, Any]
    reduced_notes: list[str]


class SimilarFleet(NamedTuple):
    """A fleet that has `shared` of the `names` in a file."""

    fleet: str
    shared: int
    names: int


def find_similar_fleet(address: Path | str, upload: Path, sheet: str | None) -> SimilarFleet | None:
    """Return the fleet with which a file shares the most names, if these are more than half of those of either."""
    try:
        in_file = _read_names(upload, sheet)
    except SupportableError:
        return None  # Creating the fleet reports what is wrong.
    with open_database(address) as database:
        names_by_fleet = names.by_fleet(database)
    similar = []
    # Of fleets that share equally many, the smallest fits best.
    for fleet, in_fleet in sorted(names_by_fleet.items(), key=lambda entry: (len(entry[1]), entry[0])):
        shared = len(in_file & in_fleet)
        if shared > min(len(in_file), len(in_fleet)) / 2:
            similar.append(SimilarFleet(fleet, shared, len(in_file)))
    return max(similar, key=lambda candidate: candidate.shared, default=None)


def _read_names(upload: Path, sheet: str | None) -> set[str]:
    """Return the names in a file under its proposed mapping, spelled as in `names.by_fleet`."""
    shutil.copyfile(upload, upload.name)
    with open_unmapped(upload.name, sheet) as inventory:
        mapping = read_first_choice(propose_mapping(inventory))
    in_file: set[str] = set()
    with open_mapped(upload.name, mapping) as inventory:
        for batch in MappedFleet(inventory, mapping):
            for key, machines in zip(batch.column(KEY).to_pylist(), list_machines(batch), strict=True):
                in_file.update([item_key("nodes", machine) for machine in machines] or [key.casefold()])
    return in_file


def check_mapping(mapping: str, files: Collection[str]) -> None:
    """Raise an error for a mapping that has mistakes, or that names a file which was not uploaded with it."""
    cluster_list = read_mapping(mapping, MAPPING).members
    if cluster_list is not None and cluster_list.file not in files:
        hint = "upload the list of clusters with the export, and write its name without a folder"
        raise UsageError("`clusters` names a file that was not uploaded for this fleet", None, hint)


def prepare_upload(upload: Path, sheet: str | None, mapping: str, pseudonym_key: str, *, is_export: bool) -> PreparedUpload:
    """Remove the secrets from an uploaded file that its mapping does not read."""
    inspection = inspect_export(upload, sheet, will_use_proposal=is_export and not mapping)
    copy = Path(upload.name)
    reduced_notes = remove_secrets(copy, _read_usable_mapping(mapping) or NO_MAPPING._replace(sheet=sheet), pseudonym_key)
    if not filecmp.cmp(copy, upload, shallow=False):
        shutil.copyfile(copy, upload)
        # With cells emptied, another row may look like the header. The mapping must fit the file that is stored.
        inspection = inspect_export(upload, sheet)
    inspection["previews"] = [preview for preview in inspection["previews"] if set(preview["key"]).isdisjoint(reduced_notes)]
    return PreparedUpload(sha256(upload.read_bytes()).hexdigest(), inspection, reduced_notes)


def find_missed_notes(reduced: Collection[str], old_mapping: str, new_mapping: str) -> list[str]:
    """Return the columns of notes of which a new mapping needs more than the stored file has."""
    return list_missed_notes(reduced, _read_usable_mapping(old_mapping) or NO_MAPPING, _read_usable_mapping(new_mapping) or NO_MAPPING)


def find_sheets_in_doubt(fleet: StoredFleet, question: PolicyQuery, upload: Path) -> list[str]:
    """Return the sheets of a newer export that the user must choose from."""
    mapping = _read_usable_mapping(fleet.mapping)
    if mapping is None:
        return []
    write_fleet_files(fleet, question, {})
    return list_sheets_in_doubt(Path(fleet.export), upload, mapping)


def _read_usable_mapping(text: str) -> InventoryMapping | None:
    try:
        return read_first_choice(text)
    except MappingError:
        return None  # The text is empty, or `check_mapping` reports its mistakes.


def inspect_export(upload: Path, sheet: str | None = None, *, will_use_proposal: bool = False) -> dict[str, Any]:
    """Return the proposed mapping for an export, the most frequent values of each column, and a preview of its clusters."""
    shutil.copyfile(upload, upload.name)
    with open_unmapped(upload.name, sheet) as inventory:
        proposed = propose_mapping(inventory)
        if will_use_proposal and inventory.missing_headers:
            refuse_untitled_columns(inventory, read_mapping(proposed, MAPPING))
        return {"proposed": proposed, "columns": _list_samples(inventory, proposed), "previews": cluster_previews(inventory, proposed)}


def _list_samples(inventory: Inventory, proposed: str) -> dict[str, list[str]]:
    """Return what may be shown of the most frequent values of each column. Of an unused column, that is only its releases."""
    show_by_column: dict[str, ShowCell] = {}
    with suppress(MappingError):
        mapping = read_first_choice(proposed)
        shown = ShownCells(inventory, mapping)
        show_by_column = dict.fromkeys(mapping.columns_read(), shown.show)
        show_by_column |= {name: partial(shown.show_name, name) for name in list_naming_columns(mapping)}
    samples = {}
    for column in profile_columns(inventory):
        show = show_by_column.get(column.name, hide_cell)
        samples[column.name] = list(dict.fromkeys(show(text)[:60] for text, _ in column.values[:SAMPLES]))
    return samples


def measure_export(fleet: StoredFleet, question: PolicyQuery, uploads: Mapping[str, Path]) -> ExportSize:
    """Return how much the mapping finds in the files of a fleet. `uploads` has those that are not stored yet, by digest."""
    with judging.opened_fleet(write_fleet_files(fleet, question, uploads)) as (opened, _):
        systems = sum(batch.num_rows for batch in with_doubts(opened))
        return ExportSize(systems, opened.report().rows, count_usable_values(opened) if isinstance(opened, MappedRows) else {})


def write_report(
    fleet: StoredFleet, question: PolicyQuery, *, kind: str, until: str, overdue: str, packed_plans: bytes | None = None
) -> Mapping[str, Any]:
    """Return a report's text, or a workbook's bytes, by format.

    `kind` is `forecast` (up to `until`), `plan`, `plan workbook`, `answers`, `summary`, `check` or `check workbook`.
    `packed_plans` are those of the fleet's page.
    """
    accepted, cache = _load_accepted(fleet, question.as_of), question.cache
    fleet_question = write_fleet_files(fleet, question)._replace(overdue=overdue, find_accepted=lambda key, _: accepted.get(key, {}))
    book = Path("+report.xlsx") if kind.endswith("workbook") else None  # no upload can have this name
    if kind == "forecast":
        from supportable.fleet.comparing import over_time

        coming = over_time.forecast_fleet(fleet_question, until, report_progress, cache)
        return {form: over_time.render_forecast(coming, form, 80) for form in ("html", "json", "ics")}
    if kind.startswith("plan"):
        from supportable.fleet.planning import make
        from supportable.plan.stages.request import Request
        from supportable.serve.work.selection_plan import unpack_row_plans

        ready = unpack_row_plans(packed_plans, fleet.database, fleet.id) if packed_plans and not book else None
        planned = make.plan_fleet(fleet_question, Request(), book, report_progress, cache, ready)
        return {"xlsx": book.read_bytes()} if book else {form: make.render(planned, form, 80) for form in ("html", "json")}
    if book:
        judging.check_fleet(fleet_question, None, report_progress, cache, answers=book)
        return {"xlsx": book.read_bytes()}
    if kind == "answers":
        rows = Path("+answers.csv")  # no upload can have this name
        judging.check_fleet(fleet_question, None, report_progress, cache, answers=f"spreadsheet:{rows}")
        return {"csv": rows.read_bytes().decode()}
    if kind == "summary":
        # JSON shows neither plans nor fixes.
        checked = judging.check_fleet(fleet_question._replace(names_releases=False), None, report_progress, cache)
        return {"json": judging.render(checked, "json", 80)}
    checked = judging.check_fleet(fleet_question._replace(plans_max=PLANS_MAX), None, report_progress, cache)
    return {form: judging.render(checked, form, 80) for form in ("html", "json")}


def _load_accepted(fleet: StoredFleet, day: str) -> dict[str, dict[str, str]]:
    """Return the notes on accepted risks by the name of each row that needs action."""
    with open_database(fleet.database) as database:
        risks = AcceptedRisks(database, day)
        systems = selection.list_systems(database, Selection(fleet=fleet.id, statuses=ACTION_STATUSES))
        return {system.name: risks.describe(system.id, system.owner, system.summary.problems) for system in systems}


def write_fleet_files(fleet: StoredFleet, question: PolicyQuery, uploads: Mapping[str, Path] | None = None) -> judging.FleetQuestion:
    """Write the files of a fleet into the working folder, and return the question for judging them."""
    with open_database(fleet.database) as database:
        for name, digest in fleet.files:
            if uploads and digest in uploads:
                shutil.copyfile(uploads[digest], name)
            else:
                Path(name).write_bytes(saved_fleets.read_file(database, digest))
        check_mapping(fleet.mapping, dict(fleet.files))
        # Secret cells are shown as pseudonyms, made with a stored key. Loading it may write, which `measure_export` (the caller with
        # `uploads`) must not do while its request waits. It shows no names, so a random key will do.
        key = load_pseudonym_key(database) if uploads is None else token_hex()
    Path(MAPPING).write_text(fleet.mapping, encoding="utf-8")
    return judging.FleetQuestion(
        inventory=fleet.export,
        mapping=Path(MAPPING),
        packs=question.packs,
        as_of=question.as_of,
        known=question.known,
        searches=0,
        alone=False,
        pseudonym_key=key,
    )
