"""The API through which the nodes of a cluster report. A *bundle* is the evidence that `supportable collect` gathers on one node.

A node either has a token for one deployment, or enrols with a shared token and gets its own.
The handlers' names and docstrings are published in the OpenAPI document.
"""

from starlette.responses import Response

from supportable.serve.api.replies import TENANT_PATH, reply
from supportable.serve.use_cases import deployments, enrolment, node_reports, report_refusals, system_sources
from supportable.serve.web.calls import API, Call, Route


def send_report(call: Call) -> Response:
    """Send a node's bundle from `supportable collect` as the body. The token selects the deployment. No answer is returned."""
    receipt = enrolment.report(call)
    return reply({"deployment": receipt.label, "node": receipt.node, "result": receipt.result})


def enrol_node(call: Call) -> Response:
    """Send a node's first bundle as the body, with an enrolment token. The server finds its cluster, and returns the node's own token."""
    receipt, token = enrolment.enrol(call)
    return reply({"deployment": receipt.label, "node": receipt.node, "result": receipt.result, "token": token})


def list_nodes(call: Call) -> Response:
    """List when each node was last heard from. The list is empty until the first report."""
    nodes = [source for source in system_sources.sources_of(call, deployments.load(call)) if source.kind == system_sources.REPORT]
    return reply({"nodes": [{"name": node.name, "heard_at": node.seen_at or None} for node in nodes]})


ROUTES = (
    Route(
        f"POST {API}/reports",
        send_report,
        (node_reports.BUNDLE,),
        needs="send",
        raw_body=node_reports.BUNDLE.name,
        body_max=node_reports.BUNDLE_MAX,
        response="Receipt",
        on_refusal=report_refusals.explain_and_record,
    ),
    Route(
        f"POST {API}/enrolments",
        enrol_node,
        (node_reports.BUNDLE,),
        needs="enrol",
        raw_body=node_reports.BUNDLE.name,
        body_max=node_reports.BUNDLE_MAX,
        response="Enrolment",
        on_refusal=enrolment.explain_refusal,
    ),
    Route(f"GET {TENANT_PATH}/deployments/{{deployment}}/nodes", list_nodes, response="NodeList"),
)
