"""The error statuses that a route can return, each with its reason, for the OpenAPI document."""

from __future__ import annotations

from collections.abc import Mapping

from supportable.serve.web.calls import MB, Route

_REPEATED = "The console stopped while processing a request with this `Idempotency-Key`."


def refusals_of(route: Route, own: Mapping[int, str]) -> dict[int, str]:
    """Return the reasons by status: those that follow from the route's rights and inputs, and its `own` from `operations.yaml`."""
    reasons = {
        400: "The request is malformed, incomplete, or for an unknown host.",
        401: "The token is missing, unknown, revoked or expired.",
        403: f"The token or the role of its person lacks the right `{route.right}`, or the request comes from another site.",
        404: "The tenant or the resource does not exist, or belongs to an owner that the token may not see.",
        422: "A value is missing, unknown or invalid. `errors` lists each with a JSON pointer, or with file and line.",
        503: "The data folder cannot be used, or the console is busy. Try again after `Retry-After`.",
    }
    if route.is_write:
        reasons[409] = _REPEATED
    if route.method != "GET" and route.inputs:
        limit = f"{route.body_max // MB} MB" if route.body_max >= MB else f"{route.body_max // 1000} KB"
        reasons[413] = f"The body is larger than {limit}, or its content exceeds a limit."
        if not route.raw_body:
            reasons[415] = "The body is neither JSON nor a form."
    for status, reason in own.items():
        if reason:
            reasons[status] = f"{reason} Or: {reasons[status]}" if status in reasons else reason
    return dict(sorted(reasons.items()))
