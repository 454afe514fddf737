"""The ASGI application, which takes every request through the same steps.

1. Refuse a foreign host or site, and find the route.
2. Identify the sender and check their rights, unless the route needs `nothing`, as for signing in. Only then is the body read.
3. If the request repeats a write (the same `Idempotency-Key`, or a form sent twice), return the first reply.
4. Validate the inputs, and run the route's handler, which is a plain function, in a thread.
5. Commit what the handler wrote, together with its audit entries, before the reply is sent. If it raises, nothing more is committed.

A `Refusal` is an error with an HTTP status. A *denial* is a refusal because of who asked, and goes into the audit log.
"""

import json
import logging
import time
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from functools import partial
from hashlib import sha256
from threading import Lock
from typing import Any
from weakref import WeakValueDictionary

import anyio
from starlette.concurrency import run_in_threadpool
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import compile_path
from starlette.types import Receive, Scope, Send

from supportable.errors import SupportableError
from supportable.formatting.words import printable
from supportable.serve.access.roles import Requester
from supportable.serve.access.visibility import HiddenFromSender
from supportable.serve.console import Console
from supportable.serve.refusals import Refusal, not_found, refusal_of
from supportable.serve.storage import audit, replies
from supportable.serve.storage.database import Database, open_database
from supportable.serve.storage.fleet_secrets import follow_moved_ids
from supportable.serve.web import guard, origins
from supportable.serve.web.bodies import read_body, read_raw_body
from supportable.serve.web.calls import Call, Route
from supportable.serve.web.inputs import Upload, check_inputs

KEY_MAX = 200
"""The longest `Idempotency-Key`."""
DIAGNOSIS_MAX = 10_000
"""The longest explanation of a refused sign-in that is logged: enough for the ids of 200 groups."""
REFUSALS_A_MINUTE = 60
_log = logging.getLogger("supportable.serve")


class Dispatcher:
    """Answers HTTP requests by routes. `refuse` turns a refusal into a page or a JSON reply."""

    def __init__(self, console: Console, routes: Sequence[Route], *, refuse: Callable[[Request, Refusal], Response]) -> None:
        self._console = console
        self._refuse = refuse
        self._routes = [(compile_path(route.path)[0], route) for route in routes]
        self._locks_by_key: WeakValueDictionary[str, anyio.Lock] = WeakValueDictionary()
        self._refusal_limit = _RefusalLimit()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        request = Request({**scope, "app": self, "state": {"who": guard.NOBODY}}, receive)
        try:
            reply = await self._reply(request)
        except (SupportableError, OSError) as error:
            if _is_denial(error):
                await run_in_threadpool(self._record_denial, request, refusal_of(error))
            reply = self._refuse(request, refusal_of(error))
        except Exception:
            _log.exception("%s %r failed", request.method, scope["path"])
            reply = self._refuse(request, Refusal(500, "the console has a defect here", "its log has the cause; please report it"))
        origins.protect(reply, self._console.settings)
        await reply(scope, receive, send)

    async def _reply(self, request: Request) -> Response:
        origins.check_origin(request, self._console.settings)
        routes_by_method = self._find_routes(request.scope["raw_path"].decode("latin-1"))
        method = "GET" if request.method == "HEAD" else request.method
        if not routes_by_method:
            raise not_found("address")
        if method not in routes_by_method:
            methods = ", ".join(routes_by_method)
            reply = self._refuse(request, Refusal(405, f"this address does not accept {method}", f"it accepts {methods}"))
            reply.headers["allow"] = methods
            return reply
        route, request.scope["path_params"] = routes_by_method[method]
        try:
            return await self._follow_route(request, route)
        except SupportableError as error:
            if route.on_refusal is None:
                raise
            raise await run_in_threadpool(self._pass_refusal, request, route.on_refusal, refusal_of(error)) from None

    def _find_routes(self, path: str) -> dict[str, tuple[Route, dict[str, str]]]:
        """Return, by method, each route at a path with its parameters. Both are still encoded: the id of a case may contain a slash."""
        routes_by_method = {}
        for pattern, route in self._routes:
            if match := pattern.match(path):
                routes_by_method[route.method] = (route, match.groupdict())
        return routes_by_method

    async def _follow_route(self, request: Request, route: Route) -> Response:
        who = guard.NOBODY if route.right == "nothing" else await run_in_threadpool(self._admit, request, route)
        with ExitStack() as until:  # Uploaded files are removed when it closes.
            sent: dict[str, Any] = dict(request.query_params)
            if route.raw_body:
                sent[route.raw_body] = [await read_raw_body(request, route.body_max, scratch=self._console.folder.scratch, until=until)]
            elif route.method != "GET":
                sent |= await read_body(request, route.body_max, scratch=self._console.folder.scratch, until=until)
            once = _idempotency_key(request, sent, who=who) if route.is_write else None
            handle = partial(self._handle, request, route, who=who, sent=sent, once=once)
            if once is None:
                return await run_in_threadpool(handle)
            # A repeat waits for the first request, and gets its reply.
            async with self._locks_by_key.setdefault(once.key, anyio.Lock()):
                return await run_in_threadpool(handle)

    def _pass_refusal(self, request: Request, on_refusal: Callable[[Call, Refusal], Refusal], refusal: Refusal) -> Refusal:
        with open_database(self._console.folder.database) as database:
            return on_refusal(Call(self._console, request, request.state.who, database, {}), refusal)

    def _admit(self, request: Request, route: Route) -> Requester:
        """Return the sender if they may use the route. They are noted in `request.state` first, so that a denial names them."""
        with open_database(self._console.folder.database) as database:
            request.state.who = guard.identify(database, self._console.settings, request, route)
            request.scope["path_params"] = follow_moved_ids(database, request.path_params)
            return guard.authorise(database, request.state.who, route, request.path_params)

    def _handle(
        self, request: Request, route: Route, *, who: Requester, sent: Mapping[str, Any], once: replies.IdempotencyKey | None
    ) -> Response:
        with open_database(self._console.folder.database) as database:
            call = Call(self._console, request, who, database, sent, once=once, allowed=partial(self._is_allowed, database, who))
            try:
                first_reply = replies.first_reply(database, once) if once is not None else None
                if first_reply is not None:
                    return first_reply
                reply = route.handler(_with_checked_inputs(call, route))
            except SupportableError as error:
                if route.show_again is None or _is_denial(error):
                    raise
                database.roll_back()
                return route.show_again(replace(call, refused=refusal_of(error)))
            # Of a page's replies only redirects are stored, because the page after "create a token" shows the token.
            if once is not None and (route.for_programs or reply.status_code == 303):
                replies.save_reply(database, once, reply=reply)
            for kind, detail in call.audit_entries:
                self._write_audit_entry(database, request, kind, detail)
            database.commit()
            return reply

    def _is_allowed(self, database: Database, who: Requester, method: str, path: str) -> bool:
        """Whether somebody may use a method and a path. Pages ask this before they offer a link or a form."""
        route, parts = self._find_routes(path.partition("?")[0])[method]
        if route.right == "nothing":
            return True
        try:
            guard.authorise(database, who, route, parts)
        except Refusal:
            return False
        return True

    def _write_audit_entry(self, database: Database, request: Request, kind: str, detail: str) -> None:
        action = f"{request.method} {request.scope['raw_path'].decode('latin-1')}"
        audit.record(database, request.state.who, kind, detail, action=action, client=origins.client_of(request, self._console.settings))

    def _record_denial(self, request: Request, refusal: Refusal) -> None:
        """Write a denial to the audit log, unless its sender has used up their entries for this minute."""
        entries_left = self._refusal_limit.count_refusal(request.state.who)
        if entries_left < 0:
            return
        detail = "Asked for something of another owner" if isinstance(refusal, HiddenFromSender) else f"Refused: {refusal.message}"
        if diagnosis := printable(refusal.diagnosis[:DIAGNOSIS_MAX]):
            _log.warning("the sign-in of %s was refused: %s", request.state.who.person or "somebody", diagnosis)
            detail += f": {diagnosis}"
        if entries_left == 0:
            detail += "; further refusals in this minute are left out"
        try:
            with open_database(self._console.folder.database) as database:
                self._write_audit_entry(database, request, audit.REFUSAL, detail)
                database.commit()
        except (SupportableError, OSError) as error:
            _log.warning("a refusal could not be recorded: %s", refusal_of(error).message)


def _with_checked_inputs(call: Call, route: Route) -> Call:
    """Return the call with its validated inputs, or refuse it."""
    kind = str(call.sent.get("kind")).strip()
    inputs = (*route.inputs, *route.kinds.get(kind, ()))
    given = check_inputs(call.sent, inputs, strict=route.for_programs)
    # Pages fill their forms from `sent`, so secrets must leave that too.
    sent = dict(call.sent)
    for field in inputs:
        if field.is_redacted and field.name in sent:
            sent[field.name] = given[field.name]
    return replace(call, given=given, sent=sent)


def _is_denial(error: SupportableError | OSError) -> bool:
    """Whether a request was refused for who sent it, not for what it asked."""
    if isinstance(error, HiddenFromSender):  # It named something of another owner.
        return True
    return isinstance(error, Refusal) and error.status in (401, 403) and not isinstance(error, guard.NotSignedIn)


def _idempotency_key(request: Request, sent: Mapping[str, Any], *, who: Requester) -> replies.IdempotencyKey | None:
    """Return the key by which a repeat of this request is recognised, if it asks for that.

    A program sends the header `Idempotency-Key`. A form has the hidden field `once`, but may be sent again with other values, so its
    key is the digest of all its values.
    """
    key = request.headers.get("idempotency-key", "")
    if not key and "once" not in sent:
        return None
    if len(key) > KEY_MAX:
        raise Refusal(400, f"the Idempotency-Key is longer than {KEY_MAX} characters", "use a UUID")
    json_values = dict(sent)
    for name, value in sent.items():
        if isinstance(value, list):
            json_values[name] = [(item.name, item.digest) if isinstance(item, Upload) else item for item in value]
    request_digest = sha256(json.dumps([request.method, request.scope["path"], json_values], sort_keys=True).encode()).hexdigest()
    # The prefix keeps anybody from getting a reply that was made for another person, or for other owners.
    # A key cannot imitate it, because no header can contain the line break.
    prefix = f"{json.dumps([who.account, who.owners])}\n" if who.account or who.owners is not None else ""
    return replies.IdempotencyKey(prefix + (key or request_digest), request_digest)


class _RefusalLimit:
    """Limits the refusals that are recorded, so that nobody can fill the database. All unidentified senders share one allowance."""

    def __init__(self) -> None:
        self._lock, self._minute, self._counts = Lock(), 0, Counter[str]()

    def count_refusal(self, who: Requester) -> int:
        """Count a refusal, and return how many more will be recorded in this minute; a negative number if this one is not."""
        with self._lock:
            if (minute := int(time.monotonic() // 60)) != self._minute:
                self._minute, self._counts = minute, Counter()
            self._counts[who.person] += 1
            return REFUSALS_A_MINUTE - self._counts[who.person]
