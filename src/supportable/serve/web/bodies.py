"""Reads the body of a request: JSON, a form, or one raw file.

The form `name=db&owner=Contoso` becomes `{"name": "db", "owner": "Contoso"}`. A field with files becomes a list of `Upload`s, which
lie in temporary folders below `scratch`. The caller removes them after the request, by closing the `ExitStack` that it passed as `until`.

Bytes are counted as they arrive. `Content-Length` can reject a body early, but is never trusted to accept one.
"""

import re
import tempfile
from contextlib import ExitStack
from hashlib import sha256
from pathlib import Path
from typing import Any

import anyio
from python_multipart.exceptions import FormParserError
from starlette.concurrency import run_in_threadpool
from starlette.datastructures import UploadFile
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.types import Message

from supportable.errors import UsageError
from supportable.serve.refusals import Refusal, with_problems
from supportable.serve.web.inputs import MB, Upload, parse_json_object

FILES_MAX, FIELDS_MAX = 500, 2_000
SILENCE_S = 60
"""How long to wait for the next piece of a body."""
DISCARD_S = 10
"""How long to go on reading a body that is too large: see `_discard_rest`."""
_TAIL_BYTES = 512
"""How much of a body's end is kept, to look for the closing boundary of a multipart form."""
_MULTIPART, _FORM = "multipart/form-data", "application/x-www-form-urlencoded"


async def read_body(request: Request, bytes_max: int, *, scratch: Path, until: ExitStack) -> dict[str, Any]:
    """Return the values of a body. Only a body with files may exceed 1 MB. Files are removed when `until` closes."""
    kind = request.headers.get("content-type", "").partition(";")[0].strip().lower()
    receiver = _LimitedReceiver(request, bytes_max if kind == _MULTIPART else min(bytes_max, MB))
    limited = Request(request.scope, receiver.receive)
    try:
        if kind in (_MULTIPART, _FORM):
            async with limited.form(max_files=FILES_MAX, max_fields=FIELDS_MAX) as form:
                if kind == _MULTIPART and not receiver.has_closing_boundary():
                    raise ClientDisconnect
                return await run_in_threadpool(_form_values, form.multi_items(), scratch, until)
        body = await limited.body()
        if body and kind != "application/json":
            raise Refusal(415, "unsupported content type", f"send application/json, or {_MULTIPART} for files")
        return parse_json_object(body) if body else {}
    except UsageError as error:
        raise with_problems(400, error.problems) from None
    except (HTTPException, FormParserError) as error:
        hint = f"a form accepts up to {FILES_MAX} files and 1 MB per text field; put more files into one zip archive"
        raise Refusal(400, f"the form cannot be read: {getattr(error, 'detail', error)}", hint) from None
    except ClientDisconnect, TimeoutError:
        raise _incomplete_request() from None


async def read_raw_body(request: Request, bytes_max: int, *, scratch: Path, until: ExitStack) -> Upload:
    """Return the whole body as a file, which is removed when `until` ends."""
    limited = Request(request.scope, _LimitedReceiver(request, bytes_max).receive)
    folder = until.enter_context(tempfile.TemporaryDirectory(dir=scratch))
    path = Path(folder) / "body"
    digest = sha256()
    try:
        async with await anyio.open_file(path, "wb") as file:
            async for chunk in limited.stream():
                digest.update(chunk)
                await file.write(chunk)
    except ClientDisconnect, TimeoutError:
        raise _incomplete_request() from None
    return Upload(path.name, path, digest.hexdigest())


def _incomplete_request() -> Refusal:
    return Refusal(400, "the request is incomplete, and nothing was saved", "send it again")


class _LimitedReceiver:
    """Stands in for the ASGI `receive` of a request, and refuses the body (413) as soon as it exceeds `bytes_max`."""

    def __init__(self, request: Request, bytes_max: int) -> None:
        self._request = request
        self._bytes_max = bytes_max
        self._bytes_received = 0
        self._tail = b""
        self._bytes_declared = int(request.headers.get("content-length", 0))
        # With `Expect: 100-continue`, a client sends nothing until we begin to read.
        self._is_sending = "expect" not in request.headers

    async def _discard_rest(self) -> None:
        """Read on if the reply will close the connection. Unread bytes would reset it, and a proxy would then report 502."""
        closes = self._request.scope.get("http_version") == "1.0" or "close" in self._request.headers.get("connection", "").lower()
        with anyio.move_on_after(DISCARD_S):
            while closes and self._is_sending:
                self._is_sending = (await self._request.receive()).get("more_body", False)

    async def _check_size(self, count: int) -> None:
        if count > self._bytes_max:
            await self._discard_rest()
            size = f"{self._bytes_max // MB} MB" if self._bytes_max >= MB else f"{self._bytes_max // 1000} KB"
            hint = "send less at once, or use the `supportable` command, which has higher limits"
            raise Refusal(413, f"the request is larger than {size}", hint)

    async def receive(self) -> Message:
        await self._check_size(self._bytes_declared)
        with anyio.fail_after(SILENCE_S):
            message = await self._request.receive()
        body = message.get("body", b"")
        self._bytes_received += len(body)
        self._tail = (self._tail + body[-_TAIL_BYTES:])[-_TAIL_BYTES:]
        self._is_sending = message.get("more_body", False)
        await self._check_size(self._bytes_received)
        return message

    def has_closing_boundary(self) -> bool:
        """Whether the closing boundary arrived (RFC 2046, 5.1.1). Without it the parser silently drops the last file."""
        # As in `multipart/form-data; boundary="xyz"`, whose body must end with `--xyz--`.
        boundary = re.search(r'(?i)boundary="?([^";]+)', self._request.headers["content-type"])
        return boundary is not None and f"--{boundary[1]}--".encode("latin-1") in self._tail


def _form_values(items: list[tuple[str, UploadFile | str]], scratch: Path, until: ExitStack) -> dict[str, Any]:
    """Return the texts and files of a form by field. Each file gets its own folder, so equal names do not collide."""
    files: dict[str, list[Upload]] = {}
    for name, value in items:
        # An empty file field arrives as a file without a name.
        if isinstance(value, UploadFile) and value.filename:
            folder = until.enter_context(tempfile.TemporaryDirectory(dir=scratch))
            files.setdefault(name, []).append(_save_upload(value, Path(folder)))
    texts = {name: value for name, value in items if isinstance(value, str)}
    return {**texts, **files}


def _save_upload(upload: UploadFile, folder: Path) -> Upload:
    name = (upload.filename or "").replace("\\", "/")
    path, digest = folder / file_name(name), sha256()
    with path.open("wb") as file:
        while chunk := upload.file.read(MB):
            digest.update(chunk)
            file.write(chunk)
    return Upload(name, path, digest.hexdigest())


def file_name(sent: str) -> str:
    """Return the base name, without characters that a file system or the inventory reader treats as a path, pattern or URL.

    >>> file_name("../../etc/Übersicht [2026].csv"), file_name("sqlite:a#b"), file_name("..")
    ('Übersicht _2026_.csv', 'sqlite_a_b', 'file')
    """
    return re.sub(r"[^\w .()-]", "_", sent.rpartition("/")[2])[-60:].strip(". _") or "file"
