"""Creates, updates and deletes saved *fleets*, and starts their reports.

A fleet is an inventory export, such as a spreadsheet with a row for each machine, and a *mapping* that says what its columns mean. A
second file may list the clusters. The *role* of a file is "export" or "clusters".

A new export that looks broken, for example because it has far fewer systems, does not replace the old one. It is *held* until
somebody confirms or discards it; `export_checks.py` decides.
"""

import json
import re
from collections.abc import Callable, Collection, Hashable, Mapping, Sequence
from functools import partial
from pathlib import PurePath
from secrets import token_hex
from typing import Any

from supportable.errors import ErrorDetail
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_nodes import YamlMapping, YamlScalar
from supportable.files.yaml_text import key_text
from supportable.fleet.inventory.formats.workbooks import WORKBOOK_SUFFIXES
from supportable.formatting.words import joined as join_words
from supportable.serve import clock
from supportable.serve.notify import removals
from supportable.serve.refusals import Refusal
from supportable.serve.standing import describe_overdue
from supportable.serve.storage import acceptances, audit, held, joined, saved_fleets
from supportable.serve.storage.fleet_secrets import hide_in_mapping, load_pseudonym_key
from supportable.serve.storage.held import HeldExport, HoldReason
from supportable.serve.storage.saved_fleets import Fleet
from supportable.serve.storage.selection import Selection
from supportable.serve.storage.sources import AnswerSource, StoredFleet
from supportable.serve.use_cases.export_checks import SuspectExport, check_export, suspect_if_refused
from supportable.serve.use_cases.plan_options import read_until
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import MB, Input, Upload
from supportable.serve.work import fleet_tasks
from supportable.serve.work.tasks import ReportTexts
from supportable.serve.work.workers import Progress

EXPORT_MAX = 64 * MB
FORECAST_DAYS = 3 * 365
NAME = Input("name", "Name of the fleet", maximum=120)
EXPORT = Input(
    "export",
    "Export",
    "file",
    help="An unmodified export from ServiceNow, RVTools, Configuration Manager, Lansweeper, GLPI or a spreadsheet, up to 64 MB. "
    "It is stored and backed up, without the columns whose header names a secret.",
)
CLUSTERS = Input(
    "clusters",
    "List of clusters",
    "file",
    help="Only needed if the export does not show each machine's cluster. Choose its columns in the mapping afterwards.",
)
SHEET = Input("sheet", "Sheet", maximum=120, help="For a workbook, or the list of a JSON file. Default: the sheet with the most releases.")
NEXT_SHEET = SHEET._replace(help="For a workbook. It replaces the sheet in the mapping. Without a file, it is that of the held export.")
MAPPING = Input("mapping", "Mapping (YAML)", "text", maximum=200_000)
CONFIRM, DISCARD = "confirm", "discard"
HELD_DECISION = Input(
    "held",
    "Held export",
    choices={CONFIRM: CONFIRM, DISCARD: DISCARD},
    help="What to do with an export that was held. With a file, `confirm` imports that file however little it holds.",
)
UNTIL = Input("until", "Forecast until", "day", help="Leave it empty for three years from today.")
_REDUCED_NOTES = {"export": "reduced notes", "clusters": "reduced notes of clusters"}
"""For each role of a file, the key in a fleet's profile that lists its columns of which only the releases are stored."""


def load(call: Call, fleet: str = "") -> Fleet:
    """Return the requested or the given fleet."""
    return saved_fleets.load(call.database, fleet or call.part("fleet"))


def prepare_uploads(call: Call, sheet: str | None, mapping: str) -> dict[str, Any]:
    """Remove the secrets from the uploaded files, and return their columns and the proposed mapping.

    That changes the files, so their digests in `call.given` are replaced too.
    """
    profile: dict[str, Any] = {}
    key = load_pseudonym_key(call.database)
    for role, upload in _uploads(call).items():
        is_export = role == "export"
        task = partial(fleet_tasks.prepare_upload, upload.path, sheet if is_export else None, mapping, key, is_export=is_export)
        digest, inspection, profile[_REDUCED_NOTES[role]] = call.console.readers.start(task).result()
        call.given = {**call.given, role: upload._replace(digest=digest)}
        if is_export:
            profile |= {**inspection, joined.FROM_FORM: not call.is_from_program}
        else:
            profile["clusters"] = list(inspection["columns"])
    return profile


def _find_sheet_name(mapping: str) -> str | None:
    tree, _ = parse_yaml_tree(mapping, "")
    sheet = tree.get("sheet") if isinstance(tree, YamlMapping) else None
    return sheet.text if isinstance(sheet, YamlScalar) else None


def _with_named_sheet(call: Call, mapping: str) -> str:
    """Return a mapping that reads the sheet which the request names. Its comments stay."""
    sheet = call.given.get("sheet")
    if not (sheet and mapping) or _find_sheet_name(mapping) == sheet:
        return mapping
    without_sheet = re.sub(r"(?m)^sheet:.*\n?", "", mapping)
    with_sheet, keys = re.subn(r"(?m)^(?=key:)", lambda _: f"sheet: {key_text(sheet)}\n", without_sheet)
    if not keys:
        raise Refusal(422, "the sheet cannot be added to a mapping in this layout", "send a mapping that has it under `sheet`")
    return with_sheet


def create(call: Call) -> Fleet:
    """Save a readable export with the mapping that was sent, or with a proposed one."""
    mapping = _with_named_sheet(call, call.given.get("mapping", ""))
    inspection = prepare_uploads(call, call["sheet"] or _find_sheet_name(mapping), mapping)
    name = call["name"] or PurePath(call["export"].path.name).stem
    new = saved_fleets.create(call.database, name, person=call.who.person, mapping=inspection["proposed"], profile=inspection)
    _store_uploads(call, new)
    return _finish_change(call, new, mapping=mapping, roles=list(_uploads(call)), inspection={})


def held_export(call: Call, fleet: str) -> HeldExport | None:
    """Return the export of a fleet that waits for confirmation."""
    return held.by_fleet(call.database).get(fleet)


def update(call: Call, mapping: str) -> Fleet:
    """Replace the export, cluster list or mapping of the requested fleet. Parts that are not sent stay unchanged.

    Files that are suspect are held, and the request fails, unless it confirms them.
    """
    fleet, decision, uploads = load(call), call.given.get("held"), _uploads(call)
    if not (mapping or uploads or decision):
        raise Refusal(422, "nothing new was sent", "send a file or a mapping")
    if call.given.get("sheet"):
        mapping = _with_named_sheet(call, mapping or fleet.mapping)
    if mapping:
        _check_stored_notes(fleet, mapping, sent_roles=uploads)
    if decision == CONFIRM and not uploads:
        return _confirm(call, fleet, mapping)
    inspection = _inspect_or_hold(call, fleet, mapping) if uploads else {}
    call.database.begin()
    if decision == DISCARD and (export := held_export(call, fleet.id)):
        call.audit(audit.CHANGE, f"Fleet “{fleet.name}”: discarded the held export {export.name}")
    if decision == DISCARD or "export" in uploads:
        held.discard(call.database, fleet.id)
    _store_uploads(call, fleet.id)
    if not (mapping or uploads):
        return fleet
    return _finish_change(call, fleet.id, mapping=mapping, roles=list(uploads), inspection=inspection)


def _check_stored_notes(fleet: Fleet, mapping: str, *, sent_roles: Collection[str]) -> None:
    """Refuse a mapping that reads words which were omitted from a stored file, unless that file is sent again."""
    for role, (name, _) in fleet.files.items():
        missed = fleet_tasks.find_missed_notes(fleet.profile.get(_REDUCED_NOTES[role], ()), fleet.mapping, mapping)
        if missed and role not in sent_roles:
            message = f"this mapping needs more of `{missed[0]}` than its releases, and only those were stored"
            raise Refusal(422, message, f"send {name} again, together with the mapping")


def _uploads(call: Call) -> dict[str, Upload]:
    return {role: call[role] for role in ("export", "clusters") if call.given.get(role)}


def _files_after(call: Call, fleet: Fleet) -> dict[str, tuple[str, str]]:
    """Return the name and digest of each file that the fleet would have after this request, by role."""
    uploaded = {role: (upload.path.name, upload.digest) for role, upload in _uploads(call).items()}
    return {**fleet.files, **uploaded}


def _inspect_or_hold(call: Call, fleet: Fleet, mapping: str) -> dict[str, Any]:
    """Inspect the uploaded files. If they are suspect, hold them, commit, and raise."""
    inspection: dict[str, Any] = {}
    _check_files(_files_after(call, fleet), mapping)
    candidate = fleet._replace(mapping=mapping or fleet.mapping)
    try:
        with suspect_if_refused(HoldReason.NO_ROWS):
            sheets = [] if _find_sheet_name(mapping) else _find_sheets_in_doubt(call, candidate)
            inspection = prepare_uploads(call, sheets[0] if sheets else _find_sheet_name(candidate.mapping), candidate.mapping)
        if sheets:
            inspection = {"sheets": sheets}
            names = join_words([f"`{sheet}`" for sheet in sheets])
            raise SuspectExport(HoldReason.WHICH_SHEET, [ErrorDetail(f"the workbook has a new sheet, and the mapping fits {names}")])
        if call.given.get("held") != CONFIRM:
            candidate = candidate._replace(files=_files_after(call, fleet))
            paths = {upload.digest: upload.path for upload in _uploads(call).values()}
            check_export(call, _describe_for_worker(call, candidate), paths, current=_describe_for_worker(call, fleet))
    except SuspectExport as suspect:
        _hold(call, fleet, suspect, mapping=hide_in_mapping(mapping), inspection=inspection)
        raise
    return inspection


def _find_sheets_in_doubt(call: Call, fleet: Fleet) -> list[str]:
    export = call.given.get("export")
    if not export or not export.path.name.lower().endswith(WORKBOOK_SUFFIXES):
        return []
    task = partial(fleet_tasks.find_sheets_in_doubt, _describe_for_worker(call, fleet), call.console.question(), export.path)
    return call.console.readers.start(task).result()


def _hold(call: Call, fleet: Fleet, suspect: SuspectExport, *, mapping: str, inspection: Mapping[str, Any]) -> None:
    """Store a suspect export for a later decision, and add to `suspect` what to do next. This commits, because the request then fails."""
    uploads, person = _uploads(call), call.who.person
    name = " and ".join(upload.path.name for upload in uploads.values())
    found = json.dumps(inspection)
    export = HeldExport(fleet.id, token_hex(8), clock.now(), person, name, suspect.reason, suspect.explanation, mapping, found)
    files = [(role, upload.path, upload.digest) for role, upload in uploads.items()] if export.reason != HoldReason.NO_ROWS else []
    call.database.begin()
    load(call)  # it may have been deleted meanwhile
    held.store(call.database, export, files)
    action = f"{call.request.method} {call.request.url.path}"
    audit.record(call.database, call.who, audit.CHANGE, f"Fleet “{fleet.name}”: held {name}: {export.message}", action=action)
    call.database.commit()
    call.console.notifier.wake()
    hint = "confirm it with `held=confirm`, or send another" if export.can_be_confirmed else "send another"
    if export.sheets:
        hint = "name the one to read with `sheet=NAME`"
    suspect.problems += (ErrorDetail("the export was not imported, and the fleet is unchanged", None, hint),)


def _confirm(call: Call, fleet: Fleet, mapping: str) -> Fleet:
    call.database.begin()
    export = held_export(call, fleet.id)
    if export is None or not export.can_be_confirmed:
        raise Refusal(409, "this fleet has no held export that could be imported", "send the export")
    roles = held.release(call.database, fleet.id)
    call.audit(audit.CHANGE, f"Fleet “{fleet.name}”: confirmed the held export {export.name}: {export.message}")
    return _finish_change(call, fleet.id, mapping=mapping or export.mapping, roles=roles, inspection=json.loads(export.inspection))


def _store_uploads(call: Call, fleet: str) -> None:
    for role, upload in _uploads(call).items():
        saved_fleets.replace_file(call.database, fleet, role, upload.path, upload.digest)


def _check_files(files: Mapping[str, tuple[str, str]], mapping: str) -> None:
    if len({name.casefold() for name, _ in files.values()}) < len(files):
        raise Refusal(422, "the export and the list of clusters have the same name", "rename one of the files")
    if mapping:
        fleet_tasks.check_mapping(mapping, dict(files.values()))


def _finish_change(call: Call, fleet: str, *, mapping: str, roles: Sequence[str], inspection: Mapping[str, Any]) -> Fleet:
    """Complete a change whose new files, those of `roles`, are stored."""
    saved = load(call, fleet)
    mapping = hide_in_mapping(mapping)
    _check_files(saved.files, mapping)
    if "export" in roles:
        saved_fleets.record_sender(call.database, fleet, call.who.person)
    has_new_mapping = bool(mapping) and mapping != saved.mapping
    if roles or has_new_mapping:
        saved_fleets.set_mapping(call.database, fleet, mapping or saved.mapping, {**saved.profile, **inspection})
        _recheck(call, fleet)
    sent = [*roles, "mapping"] if mapping else roles
    call.audit(audit.CHANGE, f"Fleet “{saved.name}”: saved its {' and '.join(sent)}")
    return load(call, fleet)


def delete(call: Call) -> None:
    """Delete the requested fleet with its files."""
    call.database.begin()
    if call.console.settings.notifications:
        removals.record_deletion(call.database, AnswerSource(fleet=call.part("fleet")), f"{call.who.person} deleted its fleet")
    saved_fleets.delete(call.database, call.part("fleet"))
    call.audit(audit.DELETION, f"Deleted the fleet {call.part('fleet')} with its files")
    _recheck(call, call.part("fleet"))


def _recheck(call: Call, fleet: str) -> None:
    """Cancel the reports on the previous state of a fleet, and schedule a new check."""
    source = AnswerSource(fleet=fleet)
    # `about` is the key of a report. Its second element is what the report is on: a fleet, or a selection of systems.
    call.console.end_reports(lambda about: isinstance(about[1], StoredFleet) and about[1].source == source)
    call.console.end_reports(lambda about: isinstance(about[1], Selection) and about[1].fleet == source.fleet)
    call.console.renewal.wake()


def report(call: Call, fleet: Fleet, *, kind: str, packed_plans: bytes | None = None) -> ReportTexts | None:
    """Return the `check`, `summary` (only its JSON), `answers`, `forecast` or `plan` of a fleet; `None` while it is being computed."""
    return call.console.report(*_build_report_task(call, fleet, kind, packed_plans))


def begin_report(call: Call, fleet: Fleet, *, kind: str) -> Progress:
    """Start computing a report unless that has already started, and return its progress."""
    return call.console.begin_report(*_build_report_task(call, fleet, kind, None))[1]


def _build_report_task(
    call: Call, fleet: Fleet, kind: str, packed_plans: bytes | None = None
) -> tuple[Hashable, Callable[[], ReportTexts]]:
    """Return the key under which a report is cached, and the function that computes it."""
    until = read_until(call.given, "forecast") or clock.add_days(clock.today(), FORECAST_DAYS)
    overdue = describe_overdue(call.database, call.console.settings, AnswerSource(fleet=fleet.id))
    if kind == "check" and call.given.get("save") == "json":
        kind = "summary"
    elif kind in ("check", "plan") and call.given.get("save") == "xlsx":
        kind = f"{kind} workbook"
    stored = _describe_for_worker(call, fleet)
    question = call.console.question()
    task = partial(fleet_tasks.write_report, stored, question, kind=kind, until=until, overdue=overdue, packed_plans=packed_plans)
    return (kind, stored, until, overdue, tuple(acceptances.list_all(call.database))), task


def _describe_for_worker(call: Call, fleet: Fleet) -> StoredFleet:
    return StoredFleet(
        database=call.console.folder.database,
        id=fleet.id,
        export=fleet.files["export"][0],
        files=tuple(file for _, file in sorted(fleet.files.items())),
        mapping=fleet.mapping,
    )
