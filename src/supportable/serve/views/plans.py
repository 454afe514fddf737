"""The page with one plan of changes for many systems: a fleet, or any filter of the list, as in `/plan?owner=Contoso`.

The systems are first checked and then planned for, both in the background. Until then the page reloads itself.
"""

from collections.abc import Mapping
from typing import Any

from starlette.responses import Response

from supportable.serve.storage import selection
from supportable.serve.use_cases import plans, systems
from supportable.serve.views import overview
from supportable.serve.views.filters import describe_filters
from supportable.serve.views.frame import SAVE_FORMAT, show
from supportable.serve.views.systems import download_selection
from supportable.serve.web.calls import Call, Route


def plan_page(call: Call, filters: Mapping[str, Any], **about: Any) -> Response:
    """Return the plan for a filter, or a page that reloads while its systems are checked and planned for."""
    chosen = systems.make_selection(call, filters)
    values = overview.progress_values(call, filters.get("fleet", ""))
    is_checking = any(not work.problems for work in values["pending"])  # Work with problems has failed.
    has_systems = bool(selection.count_statuses(call.database, chosen))
    can_plan = has_systems and not is_checking
    lines = plans.plan_of(call, chosen) if can_plan else None
    is_planning = can_plan and lines is None
    values["working"] = is_checking or is_planning
    values["progress"] = plans.begin_plan(call, chosen) if is_planning else ""
    filter_labels = describe_filters(filters, values["fleet_names"])
    reply = show(call, "plan", lines=lines, filters=filters, filter_labels=filter_labels, **values, **about)
    if values["working"]:
        reply.status_code, reply.headers["refresh"] = 202, "1"
    return reply


def _plan(call: Call) -> Response:
    if call["save"]:
        return download_selection(call, kind="plan", file_format=call["save"])
    return plan_page(call, systems.filter_of(call), fleet=None)


ROUTES = (Route("GET /plan", _plan, (*systems.FILTER, SAVE_FORMAT._replace(choices={"xlsx": "xlsx"}))),)
