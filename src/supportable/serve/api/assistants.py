"""`POST /mcp`: the tools that AI assistants call through the Model Context Protocol.

The general tools come from `supportable.mcp`. This module adds two for the stored systems that the token may see, `find_systems` and
`get_system`, which `system_tools.yaml` describes to the assistant. Replies are cut to a size limit, unless the caller asks for more.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import cache, partial
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import yaml
from starlette.responses import Response
from starlette.types import Receive, Scope, Send

from supportable.mcp.answers import answer_reply
from supportable.mcp.replies import REPLY_BYTES_MAX, Reply, truncate_to_fit
from supportable.serve.refusals import Refusal, missing_package
from supportable.serve.storage import names, selection
from supportable.serve.storage.database import open_database
from supportable.serve.storage.selection import AnsweredSystem
from supportable.serve.use_cases import deployments, systems
from supportable.serve.web.calls import MCP, Call, Route
from supportable.serve.web.inputs import Input, check_inputs
from supportable.serve.web.origins import own_origin

SYSTEMS_SHOWN = 8
_MESSAGE = Input("message", "Message", "file", required=True)


def _summarise(call: Call, system: AnsweredSystem) -> Reply:
    ending = next(iter(system.summary.endings), None)
    return {
        "id": system.id,
        "name": system.name,
        "owner": system.owner,
        "status": system.summary.status,
        "headline": system.summary.headline,
        "next_end": f"{ending.day}: {ending.text}" if ending else None,
        "page": own_origin(call.request, call.console.settings) + systems.path_of(system),
    }


def find_systems(call: Call, limit: int = 0, **filters: str) -> Reply:
    """Return the count by status of the systems that match, and the worst of them."""
    # The filter matches the beginning of a name; with `*`, any part of it.
    name_pattern = f"*{filters['name']}" if filters.get("name") else None
    inputs = check_inputs({**filters, "name": name_pattern}, systems.FILTER, strict=False)
    chosen = systems.make_selection(call, inputs)
    statuses = selection.count_statuses(call.database, chosen)
    briefs = [_summarise(call, system) for system in selection.list_systems(call.database, chosen, limit=limit or SYSTEMS_SHOWN)]
    note = "Answers are being updated; these may be out of date." if systems.list_pending(call, wait=False) else ""
    reply = {"count": sum(statuses.values()), "statuses": statuses, "note": note, "systems": briefs}
    return truncate_to_fit(reply, room=None if limit else REPLY_BYTES_MAX, how="pass limit")


def get_system(call: Call, system: str, full: bool = False) -> Reply:
    """Return today's answer for a system, which is given by its id or its name."""
    by_id = systems.make_selection(call, {})._replace(ids=(system,), every_row=True)
    rows = list(selection.list_systems(call.database, by_id, limit=1))
    row = rows[0] if rows else _system_named(call, system)
    advice = deployments.advice_for(call, systems.load_evidence(call, row))
    reply = {**_summarise(call, row), **answer_reply(advice, full=full)}
    return truncate_to_fit(reply, first=("findings",), room=None if full else REPLY_BYTES_MAX)


def _system_named(call: Call, name: str) -> AnsweredSystem:
    ids = tuple(system.id for system in names.with_name(call.database, name))
    visible = list(selection.list_systems(call.database, systems.make_selection(call, {})._replace(ids=ids), limit=2)) if ids else []
    if len(visible) != 1:
        raise Refusal(404, "several systems have this name" if visible else "system not found", "pass an id from find_systems")
    return visible[0]


_TOOLS: Mapping[str, Callable[..., Reply]] = {"find_systems": find_systems, "get_system": get_system}


@cache
def _descriptions() -> Mapping[str, Any]:
    descriptions: Mapping[str, Any] = yaml.safe_load(Path(__file__).with_name("system_tools.yaml").read_text(encoding="utf-8"))
    return descriptions


def _run_tool(call: Call, tool: Callable[..., Reply], /, **arguments: Any) -> Reply:
    """Tools run after the handler has returned, so they open the database themselves."""
    with open_database(call.console.folder.database) as database:
        return tool(replace(call, database=database, who=call.who.acting("read")), **arguments)


class _McpResponse(Response):
    """A response that lets the MCP library answer the request.

    The dispatcher has read the body already, so it is replayed to the library. It also sets its protective headers on this object, so
    they are added to what the library sends.
    """

    def __init__(self, call: Call) -> None:
        super().__init__()
        del self.headers["content-length"]
        self._server = call.console.assistant_tools
        self._message = call[_MESSAGE.name].path.read_bytes()
        offered = _TOOLS if call.who.can("read") else {}
        self._tools = {name: (_descriptions()[name], partial(_run_tool, call, tool)) for name, tool in offered.items()}

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        unread = [{"type": "http.request", "body": self._message}]

        async def replay() -> Any:
            return unread.pop() if unread else await receive()

        async def send_with_headers(message: Any) -> None:
            if "headers" in message:
                message = {**message, "headers": [*message["headers"], *self.raw_headers]}
            await send(message)

        await self._server.answer_request(scope, replay, send_with_headers, more_tools=self._tools)


def _mcp(call: Call) -> Response:
    if find_spec("mcp") is None or find_spec("mcp_types") is None:
        raise missing_package("mcp")
    return _McpResponse(call)


ROUTES = (Route(f"POST {MCP}", _mcp, (_MESSAGE,), needs="judge", raw_body=_MESSAGE.name),)
