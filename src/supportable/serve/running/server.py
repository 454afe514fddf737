"""Starts the HTTP server of `supportable serve` (the console), and runs it until it is stopped.

When the vendors' policies change, `policy_watch` starts the same command twice more: as a trial, which only loads them, and then in
place of this process, from which it inherits the listening socket.
"""

import gc
import socket
import tempfile
from collections.abc import Callable

import uvicorn

from supportable.errors import SupportableError
from supportable.policy.question import PolicyQuery
from supportable.serve.config import Settings
from supportable.serve.console import Console
from supportable.serve.running.application import application
from supportable.serve.running.policy_watch import PolicyWatch, run_trial
from supportable.serve.storage.database import open_database
from supportable.serve.storage.folder import Folder, locked_folder
from supportable.serve.storage.serving import serving

CONNECTIONS_MAX = 500
# httpx reuses a connection that was idle for up to 5 seconds. At uvicorn's default, also 5, a request can meet the closing of it.
IDLE_CONNECTION_S = 15


def run_server(
    folder: Folder,
    question: PolicyQuery,
    settings: Settings,
    *,
    host: str,
    port: int,
    print_note: Callable[[str], None],
    ready: Callable[[int], None],
) -> None:
    """Upgrade the data, listen, call `ready` with the port, and answer until SIGINT or SIGTERM. New policies restart the process."""
    if run_trial(question):
        return
    with (
        PolicyWatch(question.packs) as watch,
        locked_folder(folder),
        watch.inherited or _listen(host, port) as listener,
        serving(folder, print_note),
    ):
        actual_port = listener.getsockname()[1]  # `--port 0` picks a free one.
        loopback = "[::1]" if host == "::1" else "127.0.0.1"
        with open_database(folder.database) as database:
            database.set_setting("origin", settings.url or f"http://{loopback}:{actual_port}")
            database.set_setting("url", settings.url)
            database.commit()
        # Uploads are spooled to the disk of the data, not to a folder that may be memory.
        tempfile.tempdir = str(folder.scratch)
        console = Console(folder, question, settings)
        # Load the policies now, so that an invalid pack fails at startup and the first question is fast.
        console.advisor.ask("SQL Server 2022 on Windows Server 2022")
        # Everything loaded so far is permanent. The command's thresholds suit short runs, and would cause rare but long pauses.
        gc.freeze()
        gc.set_threshold(10_000, 10, 10)
        server = uvicorn.Server(_uvicorn_config(console))
        watch.start(listener, server)
        console.renewal.start()
        console.notifier.start()
        if watch.inherited is None:
            ready(actual_port)
        try:
            server.run([listener])
        finally:
            console.stop()


def _uvicorn_config(console: Console) -> uvicorn.Config:
    return uvicorn.Config(
        application(console),
        http="h11",
        ws="none",
        lifespan="off",
        log_level="warning",
        access_log=False,  # URLs contain questions, and the secrets of links and calendars
        proxy_headers=False,
        server_header=False,
        limit_concurrency=CONNECTIONS_MAX,
        timeout_keep_alive=IDLE_CONNECTION_S,
    )


def _listen(host: str, port: int) -> socket.socket:
    try:
        listener = socket.create_server((host, port), family=socket.AF_INET6 if ":" in host else socket.AF_INET)
    except OSError as error:
        why = (error.strerror or "").partition(" (")[0].lower()
        hint = "specify another with `--port`; 0 picks a free one"
        raise SupportableError(f"port {port} of {host} cannot be used: {why}", hint=hint) from None
    # Without this option, each reply waits 40 ms for an acknowledgement. asyncio sets it only on sockets that it made itself.
    # Connections inherit it from the listener.
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return listener
