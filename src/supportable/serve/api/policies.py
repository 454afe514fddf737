"""Policies, to be read."""

from __future__ import annotations

from starlette.responses import Response

from supportable.answer.json import plain_rule
from supportable.serve.api.replies import AT, PAGING, page, reply
from supportable.serve.asking import AS_OF, SEARCH
from supportable.serve.refusals import not_found
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Input


def list_policies(call: Call) -> Response:
    """List the policies that are applied."""
    packs = call.console.policies.packs
    return page(
        call, packs, items=lambda ids: ({name: packs[one][name] for name in ("id", "issuer", "subject", "revision")} for one in ids)
    )


def get_policy(call: Call) -> Response:
    """Get a policy: its documents, clauses and tables."""
    if call.part("pack") not in call.console.policies.packs:
        raise not_found("policy")
    return reply(call.console.policies.packs[call.part("pack")])


def get_clause(call: Call) -> Response:
    """Get a clause, by the id that a finding names."""
    policies, name = call.console.policies, call.part("clause")
    if name not in policies.pack_of:
        raise not_found("clause")
    return reply({**policies.clause(name), "pack": policies.pack_of[name]})


def search_rules(call: Call) -> Response:
    """Find the rules closest to any text, best first. Search never judges a system."""
    rules = call.console.advisor.search(call["words"], limit=call["limit"], as_of=call["as_of"] or None)
    return reply({"rules": [plain_rule(rule) for rule in rules]})


_SEARCH = (SEARCH, Input("limit", "At most so many rules", "number", default=10, most=100), AS_OF)
ROUTES = (
    Route(f"GET {AT}/rules", search_rules, _SEARCH, needs="judge", gives="Rules"),
    Route(f"GET {AT}/policies", list_policies, PAGING, needs="judge", gives="PolicyRow[]"),
    Route(f"GET {AT}/policies/{{pack}}", get_policy, needs="judge", gives="Policy"),
    Route(f"GET {AT}/clauses/{{clause}}", get_clause, needs="judge", gives="Clause"),
)
