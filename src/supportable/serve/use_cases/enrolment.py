"""Enrols the nodes that send their own evidence (a *bundle*, from `supportable collect`), and accepts their later bundles.

All machines of an owner can be given the same enrolment token. With its first bundle, a node exchanges that for a token of its own,
with which it can report only as itself. While it goes on reporting, its token does not expire, and no other machine can enrol under
its name.
"""

from datetime import timedelta

from supportable.serve import clock
from supportable.serve.refusals import Refusal
from supportable.serve.sources import matching
from supportable.serve.storage import audit, events, keys
from supportable.serve.storage.names import NamedSystem
from supportable.serve.use_cases import node_reports
from supportable.serve.use_cases.node_reports import BUNDLE, ReportReceipt
from supportable.serve.use_cases.report_refusals import NEW_TOKEN_HINT
from supportable.serve.web.calls import Call

RESERVED_FOR = timedelta(days=3)
"""For how long after a node's last report no other machine can take its name."""


def enrol(call: Call) -> tuple[ReportReceipt, str]:
    """Add a node's first bundle, and return the receipt and the node's token."""
    receipt = node_reports.receive(call)
    scope = keys.TokenScope(deployment=receipt.deployment, node=receipt.node, bundle=call[BUNDLE.name].digest)
    for earlier in keys.tokens_of_node(call.database, scope):
        # Each report renews the token, so its end tells when the node last reported.
        is_in_use = earlier.ends_at > clock.now(keys.NODE_TOKEN_LASTS - RESERVED_FOR)
        # The same bundle again means that the reply was lost.
        if is_in_use and earlier.scope.bundle != scope.bundle:
            hint = (
                f"if this machine replaces it, revoke that node's token on the Account page, or wait until it has not reported for"
                f" {RESERVED_FOR.days} days; another cluster with the same names needs a token that may `send` for a deployment of its own"
            )
            raise Refusal(409, f"a node named {receipt.node} is already enrolled in the deployment {receipt.label}", hint)
        keys.revoke(call.database, earlier)
    name = f"{receipt.node} of {receipt.deployment}"
    token = keys.make_token(call.database, call.who._replace(may="send"), name=name, days=keys.NODE_TOKEN_LASTS.days, scope=scope)
    call.audit(audit.TOKEN, f"Enrolled the node {name}")
    if call.console.settings.notifications:
        copies = matching.list_copies(call.database, receipt.deployment, receipt.node)
        events.record(call.database, [_make_copy_event(receipt.node, system, offer.system) for system, offer in copies])
    return receipt, token


def _make_copy_event(node: str, system: NamedSystem, other: NamedSystem) -> events.Event:
    """Return the event for a node that is known under another owner. It has none itself, so that neither learns of the other."""
    return events.Event(
        kind=events.NODE_DUPLICATED,
        name=other.name,
        owner="",
        summary=f"its node {node} is now listed under two owners",
        lines=(
            f"{node} enrolled in “{system.name}” (owner {system.owner}), but is also a node of “{other.name}” (owner {other.owner}).",
            "If they are one cluster, give both the same owner and join them. Otherwise keep them apart.",
        ),
        path="/duplicates",
        details={"node": node},
    )


def explain_refusal(_call: Call, refusal: Refusal) -> Refusal:
    """Return the refusal of an enrolment in the words for a node, whose collector sends the token by itself."""
    if refusal.status == 401:
        return Refusal(401, refusal.message, f"enrol this node with a new token: {NEW_TOKEN_HINT}")
    return refusal


def report(call: Call) -> ReportReceipt:
    """Add a node's bundle, and renew its token if it got that by enrolling."""
    receipt = node_reports.receive(call)
    token = keys.token_with_id(call.database, call.who.token)
    if token is not None and token.scope.node:
        keys.renew(call.database, token)
    return receipt
