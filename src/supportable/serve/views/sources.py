"""The forms that join and split systems, and the page of possible duplicates.

One cluster can arrive from two sources, such as an inventory export and its nodes' reports. Joining makes one deployment of both.
`saved` in a redirect is the number of the step that this added to the deployment's history.
"""

from itertools import islice

from starlette.responses import Response

from supportable.serve.use_cases import deployments, system_sources, systems
from supportable.serve.use_cases.system_sources import DUPLICATES_MAX, OTHER, SPLIT_OTHER
from supportable.serve.views.frame import go_to, show
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Input

_BACK = Input("back", "Page", choices={"duplicates": "duplicates"})


def _duplicates(call: Call) -> Response:
    is_checking = any(not work.problems for work in systems.list_pending(call))
    pairs = list(islice(system_sources.duplicates(call), DUPLICATES_MAX + 1))
    return show(call, "duplicates", pairs=pairs[:DUPLICATES_MAX], has_more=len(pairs) > DUPLICATES_MAX, is_checking=is_checking)


def _join(call: Call) -> Response:
    stored = system_sources.join(call)
    return go_to("duplicates") if call["back"] else go_to("deployments", stored.id, saved=stored.number)


def _split(call: Call) -> Response:
    before = system_sources.find_visible_system(call, call.part("system"))
    step_before = deployments.load(call, before.deployment).number if before.deployment else 0
    system = system_sources.split(call)
    if call["back"]:
        return go_to("duplicates")
    if not system.deployment:
        return go_to("systems", system.id)
    step = deployments.load(call, system.deployment).number
    return go_to("deployments", system.deployment, saved=step if step > step_before else "")


ROUTES = (
    Route("GET /duplicates", _duplicates),
    Route("POST /systems/{system}/join", _join, (OTHER, _BACK)),
    Route("POST /systems/{system}/split", _split, (SPLIT_OTHER, _BACK)),
)
