"""Assembles the ASGI application from the routes of all pages and of the API. A new module with `ROUTES` is added here."""

from starlette.requests import Request
from starlette.responses import Response

from supportable.serve.api import assistants, metrics, openapi
from supportable.serve.api.replies import problem_reply
from supportable.serve.console import Console
from supportable.serve.refusals import Refusal
from supportable.serve.views import (
    access,
    administration,
    advice,
    api_reference,
    ask,
    cases,
    deployments,
    fleets,
    frame,
    overview,
    plans,
    policies,
    risks,
    sign_in,
    sources,
    systems,
)
from supportable.serve.web.calls import is_for_programs
from supportable.serve.web.dispatch import Dispatcher

_PAGES = (ask, frame, sign_in, access, administration, api_reference, systems, deployments, cases, advice, fleets, policies)
ROUTES = tuple(route for module in (*_PAGES, overview, plans, risks, sources, openapi, metrics, assistants) for route in module.ROUTES)


def application(console: Console) -> Dispatcher:
    """Return the application of a console."""

    def refuse(request: Request, refusal: Refusal) -> Response:
        if is_for_programs(request.scope["path"]):
            return problem_reply(refusal)
        return sign_in.show_refusal(console.settings, request, refusal)

    return Dispatcher(console, ROUTES, refuse=refuse)
