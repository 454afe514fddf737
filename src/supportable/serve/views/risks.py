"""The pages of accepted risks: the list, and the form that accepts one.

To accept a risk is to decide to live with a problem until a date. Its *scope* is one system, all systems of one owner (a customer or
team), or all systems.
"""

from starlette.responses import Response

from supportable.formatting.numbers import number
from supportable.serve.storage import selection
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.selection import AnsweredSystem
from supportable.serve.storage.summaries import to_filter_term
from supportable.serve.use_cases import risks, systems
from supportable.serve.use_cases.risks import DECISION_INPUTS, OWNER, PROBLEM, SYSTEM_ID
from supportable.serve.views.frame import PAGE, go_to, show
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Input

_SCOPE = Input("scope", "Applies to", required=True, help="“All systems” includes those that get this problem later.")
_THIS_SYSTEM, _ALL, _OF_OWNER = "system", "all", "owner "
"""The values of `scope`; the last is followed by the owner's name."""


def _list_page(call: Call) -> Response:
    active_first = sorted(risks.list_visible(call), key=lambda risk: risk.has_ended)
    return show(call, "risks", risks=active_first, page=call.given.get("page", 1))


def _form_page(call: Call) -> Response:
    problem, system_id, owner = (to_filter_term(str(call.sent.get(name, ""))) for name in ("problem", "system", "owner"))
    system = risks.find_system(call, system_id) if system_id else None
    finding = risks.find_problem(call, problem, system=system)
    problem = finding.risk if finding else ""
    scopes = _scopes(call, problem, system) if problem else {}
    if system:
        scope_choice = _THIS_SYSTEM
    elif owner:
        scope_choice = _OF_OWNER + owner
    else:
        scope_choice = _ALL
    chosen = scope_choice if scope_choice in scopes else next(iter(scopes), "")
    # The links "Change" and "Accept again" pass the earlier reason and ticket.
    filled = (field._replace(default=str(call.sent.get(field.name, ""))) for field in DECISION_INPUTS)
    fields = (_SCOPE._replace(choices=scopes, default=chosen), *filled)
    return show(call, "risk_new", problem=problem, system=system, fields=fields if scopes else ())


def _scopes(call: Call, problem: str, system: AnsweredSystem | None) -> dict[str, str]:
    """Return the choices of `scope` with their labels, the narrowest first."""
    writer = call.who.acting("write")
    affected_by_owner = selection.by_owner(call.database, systems.make_selection(call, {"risk": problem}))
    scopes = {_THIS_SYSTEM: f"Only the system “{system.name}”"} if system else {}
    for tally in affected_by_owner:
        owner = tally.text
        is_relevant = system is None or owner == system.owner
        may_write = writer.owners is None or owner in writer.owners
        if is_relevant and may_write:
            whose = "without an owner" if owner == NO_OWNER else f"of {owner}"
            scopes[_OF_OWNER + owner] = f"All systems {whose} ({number(tally.total)} now)"
    if affected_by_owner and writer.owners is None:
        scopes[_ALL] = f"All systems of all owners ({number(sum(tally.total for tally in affected_by_owner))} now)"
    return scopes


def _accept(call: Call) -> Response:
    scope = call["scope"]
    system = risks.find_system(call, call["system"]) if call["system"] or scope == _THIS_SYSTEM else None
    only_system = system.id if system and scope == _THIS_SYSTEM else ""
    only_owner = "" if scope in (_THIS_SYSTEM, _ALL) else scope.removeprefix(_OF_OWNER)
    risks.accept(call, problem=call["problem"], system=only_system, owner=only_owner)
    return go_to("systems", system.id) if system else go_to("risks")


def _withdraw(call: Call) -> Response:
    risks.withdraw(call)
    return go_to("risks")


ROUTES = (
    Route("GET /risks", _list_page, (PAGE,)),
    Route("GET /risks/new", _form_page, (PROBLEM._replace(required=False), SYSTEM_ID, OWNER)),
    Route("POST /risks/new", _accept, (PROBLEM, SYSTEM_ID, _SCOPE, *DECISION_INPUTS), show_again=_form_page),
    Route("POST /risks/{risk}/withdraw", _withdraw),
)
