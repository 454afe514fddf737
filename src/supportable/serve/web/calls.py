"""`Route` describes an endpoint. `Call` is one request to it, with its sender and its input.

With `Route("GET /cases/{case}", handler, (Input("recorded", "Entry", "number"),))`, a request for `/cases/c1?recorded=3` reaches
`handler` as a call in which `call.part("case")` is `"c1"` and `call["recorded"]` is `3`.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from urllib.parse import quote, unquote, urlencode

from starlette.requests import Request
from starlette.responses import Response

from supportable.case.stores.store import CaseStore
from supportable.errors import SupportableError
from supportable.serve.access.roles import Requester
from supportable.serve.console import Console
from supportable.serve.refusals import Refusal
from supportable.serve.storage import replies
from supportable.serve.storage.database import Database
from supportable.serve.storage.serving import open_cases
from supportable.serve.web.inputs import MB, Input

API, METRICS, MCP = "/api/v1", "/metrics", "/mcp"
MEDIA = {"html": "text/html", "json": "application/json", "ics": "text/calendar", "csv": "text/csv", "zip": "application/zip"}
MEDIA["xlsx"] = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"


@dataclass
class Call:
    """One request, as its handler sees it. `console` holds what all requests share, and `who` is the sender."""

    console: Console
    request: Request
    who: Requester
    database: Database
    sent: Mapping[str, Any]
    """The values of the query and the body, not validated."""
    given: Mapping[str, Any] = field(default_factory=dict)
    """The validated value of each input of the route. It is empty when a form is shown again after an error."""
    once: replies.IdempotencyKey | None = None
    """The key by which a repeat of this request is recognised."""
    refused: Refusal | None = None
    """The error after which a form is shown again."""
    allowed: Callable[[str, str], bool] = lambda _method, _path: False
    """Whether the sender may use another method and path, for pages that offer it."""
    audit_entries: list[tuple[str, str]] = field(default_factory=list)
    """The kind and the text of each entry that `audit` has queued."""

    def __getitem__(self, name: str) -> Any:
        return self.given[name]

    @property
    def is_from_program(self) -> bool:
        """Whether the request came through the API instead of a page."""
        return is_for_programs(self.request.url.path)

    def part(self, name: str) -> str:
        """Return a path parameter."""
        return decode_segment(self.request.path_params[name])

    def audit(self, kind: str, detail: str) -> None:
        """Queue an audit log entry, which is written if the request succeeds."""
        self.audit_entries.append((kind, detail))

    def cases(self) -> closing[CaseStore]:
        return closing(open_cases(self.console.folder.cases))

    @contextmanager
    def at_most_once(self) -> Iterator[None]:
        """Keep a repeated request from repeating a write outside the database, such as to a case.

        No transaction covers such a write, so the request's key is marked as used first. If the write is refused, the key is free again.
        """
        if self.once is None:
            yield
            return
        replies.save_reply(self.database, self.once, reply=None)
        self.database.commit()
        try:
            yield
        except SupportableError:
            replies.release_key(self.database, self.once)
            self.database.commit()
            raise


Handler = Callable[[Call], Response]


class Route(NamedTuple):
    """A handler with its `endpoint`: a method and a path, such as `GET /cases/{case}`."""

    endpoint: str
    handler: Handler
    inputs: tuple[Input, ...] = ()
    kinds: Mapping[str, tuple[Input, ...]] = {}
    """Further inputs for each value of the input `kind`."""
    needs: str = ""
    """A right of `roles.ROLES`, or `nothing`. By default `read` for GET, else `write`."""
    body_max: int = MB
    show_again: Handler | None = None
    """Shows a form's page again after an error."""
    response: str = ""
    """For OpenAPI: the schema or media type of the response."""
    status: int = 200
    """For OpenAPI: the status of a success."""
    may_wait: bool = False
    """For OpenAPI: whether the response can be 202, while a report is being computed."""
    files: tuple[str, ...] = ()
    """For OpenAPI: other media types that can be requested."""
    all_owners: bool = False
    """Whether to refuse senders who are limited to the systems of some owners (customers or teams)."""
    raw_body: str = ""
    """The name of the input that receives the whole body as a file."""
    only_once: bool = False
    """Whether a form that is sent twice counts once, although the route does not need the right to write."""
    on_refusal: Callable[[Call, Refusal], Refusal] | None = None
    """Learns of every refusal, also of one before the handler runs, and returns the one to send."""

    @property
    def method(self) -> str:
        return self.endpoint.split()[0]

    @property
    def path(self) -> str:
        return self.endpoint.split()[1]

    @property
    def right(self) -> str:
        return self.needs or ("read" if self.method == "GET" else "write")

    @property
    def for_programs(self) -> bool:
        return is_for_programs(self.path)

    @property
    def is_write(self) -> bool:
        """Whether the route writes data, and therefore accepts an idempotency key."""
        return self.only_once or (self.right == "write" and self.method != "GET")


def is_for_programs(path: str) -> bool:
    """Whether a path takes a token and answers in JSON, unlike the pages."""
    return path.startswith("/api/") or path in (METRICS, MCP)


def decode_segment(part: str) -> str:
    """Decode a path segment into text that the database can store."""
    return unquote(part).replace("\0", "\ufffd")


def address(*parts: object, **query: object) -> str:
    """Return the URL for some path segments, with the non-empty query values.

    >>> address("cases", "a/b 1", after="", late=True)
    '/cases/a%2Fb%201?late=True'
    """
    query_string = urlencode({name: value for name, value in query.items() if value})
    path = "/" + "/".join(quote(str(part), safe="") for part in parts)
    return f"{path}?{query_string}" if query_string else path


def download(content: str | bytes, name: str) -> Response:
    """Return a file as an attachment, so that browsers never display it."""
    headers = {"content-disposition": f"attachment; filename*=UTF-8''{quote(name, safe='')}"}
    return Response(content, headers=headers, media_type=MEDIA.get(name.rpartition(".")[2], "application/octet-stream"))
