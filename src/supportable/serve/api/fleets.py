"""The API for fleets. A fleet is an inventory export with many systems, plus a *mapping* that says what its columns mean.

A newer export that looks wrong is *held*: stored, but not used until somebody confirms it. Reports answer 202 until they are computed.
The handlers' names and docstrings are published in the OpenAPI document.
"""

from typing import Any

from starlette.responses import Response

from supportable.serve.api.replies import PAGING, TENANT_PATH, location, page_of_keys, reply, reply_when_ready
from supportable.serve.storage import saved_fleets
from supportable.serve.storage.saved_fleets import Fleet
from supportable.serve.use_cases import fleets, update_offers
from supportable.serve.use_cases.fleets import CLUSTERS, EXPORT, EXPORT_MAX, HELD_DECISION, MAPPING, NAME, NEXT_SHEET, SHEET, UNTIL
from supportable.serve.web.calls import MEDIA, Call, Route


def _fleet_json(call: Call, fleet: Fleet) -> dict[str, Any]:
    files = {role: {"name": name, "sha256": digest} for role, (name, digest) in fleet.files.items()}
    export = fleets.held_export(call, fleet.id)
    held = None
    if export:
        held = {"name": export.name, "at": export.at, "person": export.person, "reason": export.reason, "detail": export.message}
    return {"id": fleet.id, "name": fleet.name, "at": fleet.at, "mapping": fleet.mapping, "files": files, "held": held}


def list_fleets(call: Call) -> Response:
    """List the fleets."""
    rows = {fleet.id: fleet._asdict() for fleet in saved_fleets.list_all(call.database)}
    return page_of_keys(call, rows, items=lambda ids: map(rows.get, ids))


def create_fleet(call: Call) -> Response:
    """Upload an inventory export. If no mapping is sent, one is proposed."""
    fleet = fleets.create(call)
    return reply(_fleet_json(call, fleet), 201, headers=location("fleets", fleet.id))


def get_fleet(call: Call) -> Response:
    """Get a fleet with its mapping."""
    return reply(_fleet_json(call, fleets.load(call)))


def update_fleet(call: Call) -> Response:
    """Replace the export, the list of clusters or the mapping. An export that is empty, much smaller or unreadable is held."""
    return reply(_fleet_json(call, update_offers.update_fleet(call, call["mapping"])))


def delete_fleet(call: Call) -> Response:
    """Delete a fleet with its files."""
    fleets.delete(call)
    return Response(status_code=204)


def check_fleet(call: Call) -> Response:
    """Get how many clusters are supported, and why the others are not."""
    return reply_when_ready(fleets.report(call, fleets.load(call), kind="summary"))


def fleet_answers(call: Call) -> Response:
    """Get the answers as CSV, with one row per cluster."""
    return reply_when_ready(fleets.report(call, fleets.load(call), kind="answers"), "csv")


def forecast_fleet(call: Call) -> Response:
    """Get which clusters lose support, and when."""
    return reply_when_ready(fleets.report(call, fleets.load(call), kind="forecast"))


def plan_fleet(call: Call) -> Response:
    """Get the plan for a fleet: the changes that help the most clusters."""
    return reply_when_ready(fleets.report(call, fleets.load(call), kind="plan"))


_FLEET_PATH = TENANT_PATH + "/fleets/{fleet}"
ROUTES = (
    Route(f"GET {TENANT_PATH}/fleets", list_fleets, PAGING, response="FleetRow[]", all_owners=True),
    Route(
        f"POST {TENANT_PATH}/fleets",
        create_fleet,
        (EXPORT._replace(required=True), NAME, SHEET, CLUSTERS, MAPPING),
        body_max=EXPORT_MAX,
        response="Fleet",
        status=201,
        all_owners=True,
    ),
    Route(f"GET {_FLEET_PATH}", get_fleet, response="Fleet"),
    Route(
        f"PATCH {_FLEET_PATH}", update_fleet, (EXPORT, NEXT_SHEET, CLUSTERS, MAPPING, HELD_DECISION), body_max=EXPORT_MAX, response="Fleet"
    ),
    Route(f"DELETE {_FLEET_PATH}", delete_fleet, status=204),
    Route(f"GET {_FLEET_PATH}/check", check_fleet, response="FleetReport", may_wait=True),
    Route(f"GET {_FLEET_PATH}/answers.csv", fleet_answers, response=MEDIA["csv"], may_wait=True),
    Route(f"GET {_FLEET_PATH}/forecast", forecast_fleet, (UNTIL,), response="FleetReport", may_wait=True),
    Route(f"GET {_FLEET_PATH}/plan", plan_fleet, response="FleetPlan", may_wait=True),
)
