"""`Route`: what is offered at an address. `Call`: one request to it, from somebody known, with what it sent."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from typing import Any, NamedTuple
from urllib.parse import quote, unquote, urlencode

from starlette.requests import Request
from starlette.responses import Response

from supportable.case.stores.store import CaseStore
from supportable.errors import SupportableError
from supportable.serve.console import Console
from supportable.serve.kept import replies
from supportable.serve.kept.database import Database
from supportable.serve.kept.keys import Who
from supportable.serve.kept.serving import open_cases
from supportable.serve.refusals import Refusal
from supportable.serve.web.inputs import Input

API = "/api/v1"
MB = 1_000_000
MEDIA = {"html": "text/html", "json": "application/json", "ics": "text/calendar", "csv": "text/csv", "zip": "application/zip"}


@dataclass
class Call:
    """`sent` is what came, `given` the same after the check; `refused` is why a page is shown again with what was typed."""

    console: Console
    request: Request
    who: Who
    database: Database
    sent: Mapping[str, Any]
    given: Mapping[str, Any] = field(default_factory=dict)
    once: replies.Once | None = None
    refused: Refusal | None = None

    def __getitem__(self, name: str) -> Any:
        return self.given[name]

    def part(self, name: str) -> str:
        """Return a part of the address."""
        return unquote(self.request.path_params[name]).replace("\0", "\ufffd")

    @contextmanager
    def cases(self) -> Iterator[CaseStore]:
        """Open the cases of the tenant."""
        with closing(open_cases(self.console.folder.cases_of(self.who.tenant))) as store:
            yield store

    @contextmanager
    def at_most_once(self) -> Iterator[None]:
        """Guard a write outside the database: see `kept/replies`."""
        if self.once is None:
            yield
            return
        replies.keep_reply(self.database, self.once, reply=None)
        self.database.commit()
        try:
            yield
        except SupportableError:
            replies.unmark(self.database, self.once)
            self.database.commit()
            raise


Handler = Callable[[Call], Response]


class Route(NamedTuple):
    """`at` is method and path; `needs` a right of `keys.RIGHTS`, or `nothing`: by default `read` for GET, else `write`.

    `kinds` has further inputs by the value of `kind`. `back` shows the page of a form again where it is refused. For OpenAPI: `gives` names
    the schema or media type of the reply, `files` other media types that can be asked for, `status` its status, and `may_wait` says that
    it can be 202.
    """

    at: str
    handler: Handler
    takes: tuple[Input, ...] = ()
    kinds: Mapping[str, tuple[Input, ...]] = {}
    needs: str = ""
    body_max: int = MB
    back: Handler | None = None
    gives: str = ""
    status: int = 200
    may_wait: bool = False
    files: tuple[str, ...] = ()

    @property
    def method(self) -> str:
        return self.at.split()[0]

    @property
    def path(self) -> str:
        return self.at.split()[1]

    @property
    def right(self) -> str:
        return self.needs or ("read" if self.method == "GET" else "write")

    @property
    def keeps(self) -> bool:
        """Whether it writes, and so takes a key against repetition."""
        return self.right == "write" and self.method != "GET"


def address(*parts: object, **query: object) -> str:
    """Return the address of these parts, with the values of the query that say something.

    >>> address("cases", "a/b 1", after="", late=True)
    '/cases/a%2Fb%201?late=True'
    """
    asked = urlencode({name: value for name, value in query.items() if value})
    return "/" + "/".join(quote(str(one), safe="") for one in parts) + (f"?{asked}" if asked else "")


def download(content: str | bytes, name: str) -> Response:
    """Return a file to be saved, never shown."""
    headers = {"content-disposition": f"attachment; filename*=UTF-8''{quote(name, safe='')}"}
    return Response(content, headers=headers, media_type=MEDIA.get(name.rpartition(".")[2], "application/octet-stream"))
