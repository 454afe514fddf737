"""The Model Context Protocol server, through which an AI assistant calls our tools.

It runs on standard input and output, or answers single HTTP requests for the web console. A call, such as `check` with some `facts`, is
validated against the tool's schema in `tools.yaml`, and passed to the method of `Tools` with the same name. Every error becomes a reply
with `problems`, so that the assistant can correct its call.
"""

import json
import logging
from collections.abc import Callable, Iterator, Mapping
from contextvars import ContextVar
from importlib.metadata import version
from pathlib import Path
from typing import Any

import anyio
import yaml
from jsonschema import Draft202012Validator
from mcp.server import MCPServer
from mcp.server.streamable_http_manager import StreamableHTTPSessionManager
from mcp.types import CallToolResult, TextContent, Tool, ToolAnnotations

from supportable.advisor import Advisor
from supportable.errors import SupportableError, UsageError, unknown_word
from supportable.files.parse_errors import TOO_DEEP
from supportable.mcp.replies import Reply, as_text
from supportable.mcp.tools import Tools

_READ_ONLY = ToolAnnotations(read_only_hint=True, destructive_hint=False, idempotent_hint=True, open_world_hint=False)
_SCHEMA_PROBLEMS = {
    "type": "has the wrong type; expected {}",
    "minLength": "is empty",
    "minItems": "is empty",
    "maxLength": "is longer than {} characters",
    "maxItems": "has more than {} items",
    "minimum": "is below {}",
    "maximum": "is above {}",
}
MoreTools = Mapping[str, tuple[Mapping[str, Any], Callable[..., Reply]]]
"""Further tools by name: an entry in the form of `tools.yaml`, and the function."""
_REQUEST_TOOLS: ContextVar[MoreTools | None] = ContextVar("more_tools", default=None)
"""The further tools of the HTTP request that is being answered."""


class Server(MCPServer[None]):
    """Offers the tools of `tools.yaml`. They are not registered as functions, which would ignore a misspelt argument."""

    def __init__(self, advisor: Advisor) -> None:
        definitions = yaml.safe_load(Path(__file__).with_name("tools.yaml").read_text(encoding="utf-8"))
        super().__init__("supportable", instructions=definitions["instructions"], version=version("supportable"), log_level="WARNING")
        self._tools = Tools(advisor)
        self._built_in_tools = {name: _make_tool(name, entry) for name, entry in definitions["tools"].items()}
        # The work is pure Python, so more threads would gain nothing. With one, no two calls fill a cache at once.
        self._worker = anyio.CapacityLimiter(1)

        @self.resource("supportable://schema/facts", name="facts", mime_type="application/schema+json")
        def facts() -> str:
            """The JSON Schema of facts: every field, with its meaning and values."""
            return as_text(advisor.facts_schema())

    async def list_tools(self) -> list[Tool]:
        """Return the tools."""
        return list(self._offered_tools().values())

    async def answer_request(self, scope: Any, receive: Any, send: Any, *, more_tools: MoreTools) -> None:
        """Answer one ASGI request, which the caller has authorised. Nothing outlives it, so any server can take the next one."""
        manager = StreamableHTTPSessionManager(self._lowlevel_server, stateless=True, json_response=True)
        previous = _REQUEST_TOOLS.set(more_tools)
        try:
            async with manager.run():
                await manager.handle_request(scope, receive, send)
        finally:
            _REQUEST_TOOLS.reset(previous)

    def _offered_tools(self) -> dict[str, Tool]:
        return self._built_in_tools | {name: _make_tool(name, entry) for name, (entry, _) in (_REQUEST_TOOLS.get() or {}).items()}

    async def call_tool(self, name: str, arguments: dict[str, Any], context: Any = None) -> CallToolResult:  # noqa: ARG002
        """Run a tool in a worker thread, so that the protocol's event loop stays responsive."""
        reply, is_error = await anyio.to_thread.run_sync(self._reply, name, arguments, limiter=self._worker)
        return CallToolResult(content=[TextContent(type="text", text=as_text(reply))], structured_content=reply, is_error=is_error)

    def _reply(self, name: str, arguments: Mapping[str, Any]) -> tuple[Reply, bool]:
        """Return a tool's reply, and whether it is an error."""
        try:
            offered_tools = self._offered_tools()
            if name not in offered_tools:
                raise unknown_word(name[:80], offered_tools, "tool")
            schema = offered_tools[name].input_schema
            clean_arguments = dict(_clean_arguments(arguments, schema))
            _validate(clean_arguments, schema)
            if "with" in clean_arguments:
                clean_arguments["with_"] = clean_arguments.pop("with")  # `with` is a keyword of Python.
            if name in self._built_in_tools:
                run = getattr(self._tools, name)
            else:
                _, run = (_REQUEST_TOOLS.get() or {})[name]
            reply = run(**clean_arguments)
            return reply, "problems" in reply
        except SupportableError as error:
            return self._tools.refusal(error), True
        except Exception as error:
            # The SDK would send the message, which may quote evidence.
            logging.getLogger(__name__).exception("%s failed", name)
            return {"problems": [{"error": f"the tool failed ({type(error).__name__})", "hint": "please report this as a defect"}]}, True


def _make_tool(name: str, entry: Mapping[str, Any]) -> Tool:
    schema = {"type": "object", "properties": entry["properties"], "required": entry.get("required", []), "additionalProperties": False}
    return Tool(name=name, description=entry["description"], input_schema=schema, annotations=_READ_ONLY)


def _validate(arguments: dict[str, Any], schema: Mapping[str, Any]) -> None:
    """Raise `UsageError` for the first argument that breaks the schema. The validator's own message would repeat a value, however large."""
    for error in Draft202012Validator(schema).iter_errors(arguments):
        problem = _SCHEMA_PROBLEMS[str(error.validator)].format(error.validator_value).replace("'", "")
        description = schema["properties"][error.path[0]]["description"]
        path = "/".join(str(part)[:80] for part in error.path)
        raise UsageError(f"`{path}` {problem}", hint=description)


def _clean_arguments(arguments: Mapping[str, Any], schema: Mapping[str, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the arguments that are not null. Some clients send an object or a list as a string of JSON."""
    for key, value in arguments.items():
        if key not in schema["properties"]:
            raise unknown_word(key[:80], schema["properties"], "argument")
        if isinstance(value, str) and key in ("facts", "ids", "focus") and value.startswith(("{", "[")):
            try:
                value = json.loads(value)
            except (ValueError, RecursionError) as error:
                fault = TOO_DEEP if isinstance(error, RecursionError) else "not valid JSON"
                raise UsageError(f"`{key}` is {fault}", hint=schema["properties"][key]["description"]) from None
        if key == "limit" and isinstance(value, float) and value.is_integer():
            value = int(value)
        if value is not None:
            yield key, value
    for key in schema["required"]:
        if arguments.get(key) is None:
            raise UsageError(f"`{key}` is missing", hint=schema["properties"][key]["description"])
