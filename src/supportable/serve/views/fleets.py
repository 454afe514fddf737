"""The pages of a fleet, which is an inventory export with many systems: its upload, its answer, its forecast and its plan.

After `POST /fleets`, the user checks the *mapping*, which says what the export's columns mean. The systems are then checked in the
background. A newer export that looks wrong, for example because it is much smaller, is *held* until somebody confirms or discards it.

With `?save=FORMAT`, a tab returns the full report as a download. A form's hidden `state` says which version the user saw.
"""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from hashlib import sha256

from starlette.responses import Response

from supportable.errors import MappingError
from supportable.fleet.inventory.mapping.load import list_choices, read_mapping
from supportable.serve import clock, standing
from supportable.serve.refusals import Refusal, changed_meanwhile, with_problems
from supportable.serve.renewing.renewal import PendingCheck
from supportable.serve.storage import group_counts, saved_fleets, selection, sources
from supportable.serve.storage.held import HeldExport, HoldReason
from supportable.serve.storage.saved_fleets import Fleet
from supportable.serve.storage.summaries import QUESTION
from supportable.serve.use_cases import fleets, plans, systems, update_offers
from supportable.serve.use_cases.export_checks import SuspectExport
from supportable.serve.use_cases.fleets import CLUSTERS, CONFIRM, EXPORT, EXPORT_MAX, HELD_DECISION, MAPPING, NAME, SHEET, UNTIL
from supportable.serve.use_cases.plan_options import read_until
from supportable.serve.use_cases.update_offers import NEW_FLEET, UPDATE
from supportable.serve.views import overview
from supportable.serve.views.frame import CONFIRM_DELETION, SAVE_FORMAT, go_to, show, show_download
from supportable.serve.views.mapping_form import list_mapping_fields, preview_of, updated_mapping
from supportable.serve.views.plans import plan_page
from supportable.serve.web.calls import Call, Handler, Route, address
from supportable.serve.web.inputs import Input, check_inputs

_UPLOAD_INPUTS = (EXPORT._replace(required=True), NAME._replace(help="Leave it empty to use the file name."), SHEET)
_AGAIN = "Only if the message above asks for it."
_FILES_AGAIN = {file.name: file._replace(label=f"{file.label}, again", help=_AGAIN) for file in (EXPORT, CLUSTERS)}
_STATE = Input("state", "State")
_USE = Input("use", "Use", choices={UPDATE: UPDATE, NEW_FLEET: NEW_FLEET}, required=True)
_FORMATS = {"check": ("html", "json", "xlsx"), "forecast": ("html", "json", "ics"), "plan": ("html", "json", "xlsx"), "answers": ("csv",)}
"""The formats of each report, the default first."""


def _list_page(call: Call) -> Response:
    values = overview.progress_values(call, wait=False)
    counts = group_counts.by_fleet(call.database, systems.make_selection(call, {}))
    return show(call, "fleets", rows=saved_fleets.list_all(call.database), counts=counts, fields=_UPLOAD_INPUTS, **values)


def _create(call: Call) -> Response:
    if similar := update_offers.make_offer(call):
        return go_to("fleets", similar, "files")
    return go_to("fleets", fleets.create(call).id, "mapping")


def _fingerprint(fleet: Fleet) -> str:
    return sha256(ascii(fleet).encode()).hexdigest()[:16]


def _mapping_page(call: Call) -> Response:
    fleet = fleets.load(call)
    if call.sent.get("form") == "mapping" and call.sent.get("state") != _fingerprint(fleet):
        # The fields are numbered, so values entered for another mapping would end up in the wrong ones.
        call.sent = {}
    # A refused mapping may need words that were omitted from the stored files.
    files = [_FILES_AGAIN[role] for role in fleet.files if call.refused]
    if choices := list_choices(fleet.mapping):
        return show(call, "fleet_mapping_choice", fleet=fleet, choices=choices, state=_fingerprint(fleet), files=files)
    text = MAPPING._replace(default=fleet.mapping)
    settings, preview = list_mapping_fields(fleet), preview_of(fleet)
    return show(call, "fleet_mapping", fleet=fleet, settings=settings, preview=preview, state=_fingerprint(fleet), text=text, files=files)


def _save_mapping(call: Call) -> Response:
    call.database.begin()
    fleet = fleets.load(call)
    if call["state"] != _fingerprint(fleet):
        raise changed_meanwhile("fleet")
    # A cleared text field must stay empty, and not fall back to its previous value.
    inputs = [setting.input if setting.input.choices else setting.input._replace(default="") for setting in list_mapping_fields(fleet)]
    if "mapping" in call.sent:  # The page has a second form, with the mapping as YAML.
        mapping = call["mapping"]
    else:
        entered = check_inputs(call.sent, inputs, strict=False)
        mapping = updated_mapping(fleet, entered)
        _check_form(mapping)
    if call["export"] or call["clusters"]:
        call.database.roll_back()  # Reading a file is slow, and must not keep other writers out.
    return go_to("fleets", fleets.update(call, mapping).id)


def _check_form(mapping: str) -> None:
    """Refuse a mapping that was made from the form, without pointing to lines of a text that the user has not seen."""
    try:
        read_mapping(mapping, "")
    except MappingError as error:
        raise with_problems(422, [problem._replace(place=None) for problem in error.problems]) from None


def _files_page(call: Call) -> Response:
    fleet = fleets.load(call)
    fields = (
        EXPORT._replace(label="A newer export"),
        SHEET._replace(help="For a workbook. Leave it empty for the same sheet as before."),
        CLUSTERS,
    )
    return show(call, "fleet_files", fleet=fleet, held=fleets.held_export(call, fleet.id), fields=fields, sure=CONFIRM_DELETION)


def _replace_files(call: Call) -> Response:
    try:
        fleet = update_offers.update_fleet(call, "")
    except SuspectExport:  # The export is held.
        return go_to("fleets", call.part("fleet"), "files")
    if call["clusters"]:  # The mapping must name the columns of a list of clusters.
        return go_to("fleets", fleet.id, "mapping")
    return go_to("fleets", fleet.id)


def _load_held_export(call: Call) -> HeldExport:
    """Return the held export that the form was about, and keep other writers out."""
    call.database.begin()
    export = fleets.held_export(call, fleets.load(call).id)
    if export is None or export.id != call["state"]:
        raise changed_meanwhile("held export")
    return export


def _take_offer(call: Call) -> Response:
    export, as_new_fleet = _load_held_export(call), call["use"] == NEW_FLEET
    if export.reason not in (HoldReason.OFFERED, HoldReason.WHICH_SHEET):
        raise changed_meanwhile("held export")
    try:
        fleet = update_offers.take_offer(call, export, as_new_fleet=as_new_fleet)
    except SuspectExport:  # It is held again, for another reason.
        return go_to("fleets", export.fleet, "files")
    return go_to("fleets", fleet.id, "mapping") if as_new_fleet else go_to("fleets", fleet.id)


def _decide_on_held_export(call: Call) -> Response:
    export = _load_held_export(call)
    needs_mapping = call["held"] == CONFIRM and export.reason == HoldReason.UNREADABLE
    fleet = fleets.update(call, "")
    return go_to("fleets", fleet.id, "mapping") if needs_mapping else go_to("fleets", fleet.id)


def _delete(call: Call) -> Response:
    fleets.delete(call)
    return go_to("fleets")


def _reload_while_checking(reply: Response, pending: Sequence[PendingCheck]) -> Response:
    """Make a page reload while its fleet is being checked, without JavaScript."""
    is_checking = any(not work.problems for work in pending)  # Work with problems has failed.
    if is_checking:
        reply.status_code = 202
        reply.headers["refresh"] = "2"
    return reply


def _answer_tab(call: Call) -> Response:
    if call.sent.get("save"):
        return _full_report(call, kind="check")
    fleet = fleets.load(call)
    values = overview.progress_values(call, fleet.id) | overview.status_summary(call, {"fleet": fleet.id}, ends=5)
    chosen, database = systems.make_selection(call, values["filters"]), call.database
    values["notes"] = sources.notes_of(database, fleet.id).notes
    values["problems"] = overview.problems(call, chosen)
    values["owners"] = group_counts.by_owner(database, chosen)
    values["standing"] = standing.groups_of(database, chosen)
    has_current_answers = values["counts"] and not values["pending"]
    if has_current_answers and clock.day_of(fleet.at) == clock.today():
        # The plan is the slowest tab, so start it right after an upload. If the workers are busy, it starts when it is opened.
        with suppress(Refusal):
            plans.begin_plan(call, chosen)
    reply = show(call, "fleet", fleet=fleet, questions=selection.by_term(database, chosen, QUESTION), **values)
    return _reload_while_checking(reply, values["pending"])


def _forecast_tab(call: Call) -> Response:
    if call.sent.get("save") and not call.refused:
        return _full_report(call, kind="forecast")
    fleet = fleets.load(call)
    values = overview.progress_values(call, fleet.id)
    filters = {"fleet": fleet.id}
    until = read_until(call.given, "forecast")
    days = ("", until) if until else None
    chart = overview.chart(call, systems.make_selection(call, filters)._replace(days=days))
    values["standing"] = standing.groups_of(call.database, systems.make_selection(call, filters))
    field = UNTIL._replace(help="If it is empty, this page shows all dates, and a saved report covers three years.")
    reply = show(call, "fleet_forecast", fleet=fleet, chart=chart, filters=filters, until=field, **values)
    return _reload_while_checking(reply, values["pending"])


def _plan_tab(call: Call) -> Response:
    if call.sent.get("save"):
        return _full_report(call, kind="plan")
    fleet = fleets.load(call)
    return plan_page(call, {"fleet": fleet.id}, fleet=fleet, notes=sources.notes_of(call.database, fleet.id).notes)


def _full_report(call: Call, *, kind: str) -> Response:
    fleet = fleets.load(call)
    if call.refused:
        return show(call, "fleet_frame", fleet=fleet)
    file_format = call["save"] if call["save"] in _FORMATS[kind] else _FORMATS[kind][0]
    name, packed_plans = f"{fleet.id}-{kind}.{file_format}", None
    # While a new export is being checked, the page's plans are those of the old one.
    if kind == "plan" and file_format != "xlsx" and not overview.progress_values(call, fleet.id)["pending"]:
        chosen = systems.make_selection(call, {"fleet": fleet.id})
        packed_plans = plans.find_packed_plans(call, chosen)
        if packed_plans is None:
            return show_download(call, None, name, progress=plans.begin_plan(call, chosen))
    report = fleets.report(call, fleet, kind=kind, packed_plans=packed_plans)
    progress = "" if report else fleets.begin_report(call, fleet, kind=kind).text
    back = address("fleets", fleet.id) if kind == "answers" else ""
    return show_download(call, report[file_format] if report else None, name, progress=progress, back=back)


_FLEET_PATH = "/fleets/{fleet}"
_REPORTS: dict[str, Handler] = {
    "": _answer_tab,
    "/forecast": _forecast_tab,
    "/plan": _plan_tab,
    "/answers.csv": partial(_full_report, kind="answers"),
}
ROUTES = (
    Route("GET /fleets", _list_page, all_owners=True),
    Route("POST /fleets", _create, _UPLOAD_INPUTS, body_max=EXPORT_MAX, show_again=_list_page, all_owners=True),
    Route(f"GET {_FLEET_PATH}/mapping", _mapping_page),
    Route(f"POST {_FLEET_PATH}/mapping", _save_mapping, (MAPPING, _STATE, EXPORT, CLUSTERS), body_max=EXPORT_MAX, show_again=_mapping_page),
    Route(f"GET {_FLEET_PATH}/files", _files_page),
    Route(f"POST {_FLEET_PATH}/files", _replace_files, (EXPORT, SHEET, CLUSTERS), body_max=EXPORT_MAX, show_again=_files_page),
    Route(f"POST {_FLEET_PATH}/held", _decide_on_held_export, (HELD_DECISION._replace(required=True), _STATE), show_again=_files_page),
    Route(f"POST {_FLEET_PATH}/offer", _take_offer, (_USE, _STATE, SHEET), show_again=_files_page),
    Route(f"POST {_FLEET_PATH}/delete", _delete, (CONFIRM_DELETION,), show_again=_files_page),
    *(Route(f"GET {_FLEET_PATH}{path}", page, (SAVE_FORMAT, UNTIL), show_again=page) for path, page in _REPORTS.items()),
)
