"""The error statuses that a route can return, each with its reason, for the OpenAPI document."""

from __future__ import annotations

from collections.abc import Mapping

from supportable.serve.web.calls import MB, Route

_REPEATED = "The console stopped while processing a request with this `Idempotency-Key`."


def refusals_of(route: Route, own: Mapping[int, str]) -> dict[int, str]:
    """Return the reasons that follow from the route's rights and inputs, merged with its `own`."""
    has_body = route.method != "GET" and bool(route.inputs)
    limit = f"{route.body_max // MB} MB" if route.body_max >= MB else f"{route.body_max // 1000} KB"
    general = {
        400: "The request is malformed, incomplete, or for an unknown host.",
        401: "The token is missing, unknown, revoked or expired.",
        403: f"The token or the role of its person lacks the right `{route.right}`, or the request comes from another site.",
        404: "The tenant or the resource does not exist, or belongs to an owner that the token may not see.",
        409: route.is_write and _REPEATED,
        413: has_body and f"The body is larger than {limit}, or its content exceeds a limit.",
        415: has_body and not route.raw_body and "The body is neither JSON nor a form.",
        422: "A value is missing, unknown or invalid. `errors` lists each with a JSON pointer, or with file and line.",
        503: "The data folder cannot be used, or the console is busy. Try again after `Retry-After`.",
    }
    reasons = {status: " Or: ".join(filter(None, (own.get(status), general.get(status) or None))) for status in sorted({*general, *own})}
    return {status: reason for status, reason in reasons.items() if reason}
