"""The API for the sources of a system: where its facts come from, such as a row of an inventory export or the reports of its nodes.

One cluster can arrive from two sources, and then appears as two systems, which can be joined and split again.
The handlers' names and docstrings are published in the OpenAPI document.
"""

from typing import Any

from starlette.responses import Response

from supportable.serve.api.replies import SYSTEM_PATH, reply
from supportable.serve.storage import joined
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.readings import system_id_of
from supportable.serve.use_cases import deployments, node_reports, report_refusals, system_sources
from supportable.serve.use_cases.system_sources import MOVE_PREFIX, OTHER, SPLIT_OTHER, SystemSource
from supportable.serve.web.calls import Call, Route


def source_json(source: SystemSource) -> dict[str, Any]:
    """Return a source as the API describes it."""
    return {
        "kind": source.kind,
        "id": source.id or None,
        "name": source.name,
        "seen_at": source.seen_at or None,
        "outdated": source.outdated,
    }


def matches_json(call: Call, system: str) -> list[dict[str, Any]]:
    """Return the other systems that are probably the same cluster as `system`, each with the reason."""
    return [
        {"id": other.id, "name": other.name, "owner": None if other.owner == NO_OWNER else other.owner, "why": why}
        for other, why in system_sources.offers_for(call, system)
    ]


def _reply_with_sources(call: Call, requested: str) -> Response:
    """Return the sources of a system, the reports of its nodes that were refused, and its probable duplicates."""
    system = system_sources.find_visible_system(call, requested)
    if system.deployment:
        sources = system_sources.sources_of(call, deployments.load(call, system.deployment))
    else:
        sources = system_sources.sources_of_row(call, system)
    refusals = [
        {"id": MOVE_PREFIX + refused.node if refused.report else None, "node": refused.node, "at": refused.at, "reason": refused.reason}
        for refused in report_refusals.of_deployment(call, system.deployment)
    ]
    lost_at = joined.lost_at(call.database, system.deployment)
    about = {"system": system.id, "deployment": system.deployment or None, "refused": refusals, "lost_at": lost_at or None}
    cut_off = node_reports.list_cut_off(call, system.deployment) if system.deployment else []
    return reply({**about, "cut_off": cut_off, "sources": list(map(source_json, sources)), "matches": matches_json(call, system.id)})


def list_sources(call: Call) -> Response:
    """List where the facts of a system come from, and the other systems that are probably the same cluster."""
    return _reply_with_sources(call, call.part("system"))


def join_systems(call: Call) -> Response:
    """Make two systems one deployment with the sources of both. The ids of both keep working."""
    return _reply_with_sources(call, system_id_of(system_sources.join(call).id))


def split_system(call: Call) -> Response:
    """Make a source a system of its own again, or decline a match. The two are not joined or offered again."""
    return _reply_with_sources(call, system_sources.split(call).id)


ROUTES = (
    Route(f"GET {SYSTEM_PATH}/sources", list_sources, response="SourceList"),
    Route(f"POST {SYSTEM_PATH}/join", join_systems, (OTHER,), response="SourceList"),
    Route(f"POST {SYSTEM_PATH}/split", split_system, (SPLIT_OTHER,), response="SourceList"),
)
