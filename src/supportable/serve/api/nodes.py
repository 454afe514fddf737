"""Reports from nodes."""

from __future__ import annotations

from starlette.responses import Response

from supportable.serve import deployments, node_reports
from supportable.serve.api.replies import AT, reply
from supportable.serve.web.calls import API, Call, Route


def send_report(call: Call) -> Response:
    """Send a node's bundle from `supportable collect` as the body. The token selects the deployment. No answer is returned."""
    return reply(node_reports.receive(call)._asdict())


def list_nodes(call: Call) -> Response:
    """List when each node was last heard from. The list is empty until the first report."""
    heard = node_reports.last_heard(call, deployments.load(call))
    return reply({"nodes": [{"name": node, "heard_at": at or None} for node, at in heard.items()]})


ROUTES = (
    Route(
        f"POST {API}/reports",
        send_report,
        (node_reports.BUNDLE,),
        needs="send",
        raw_body=node_reports.BUNDLE.name,
        body_max=node_reports.BUNDLE_MAX,
        response="Receipt",
    ),
    Route(f"GET {AT}/deployments/{{deployment}}/nodes", list_nodes, response="NodeList"),
)
