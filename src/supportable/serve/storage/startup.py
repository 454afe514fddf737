"""What a starting server checks of PostgreSQL: that it answers, and that each connection keeps its own server process."""

import time
from collections.abc import Callable

from psycopg import pq
from psycopg.conninfo import make_conninfo

from supportable.errors import StoreError
from supportable.files.postgresql import describe_server, parameters_of_url
from supportable.serve.storage.postgresql import open_postgresql

WAIT_S: float = 30
"""Long enough that systemd's default limit, five starts in ten seconds, never stops a unit for good."""
_PAUSE_S = 0.5


def wait_for_server(url: str, print_note: Callable[[str], None]) -> None:
    """Wait while PostgreSQL is down or starting. A wrong password or database name is no reason to wait."""
    parameters = parameters_of_url(url, "the database")
    address = make_conninfo(**{"connect_timeout": 2, **parameters}).encode()

    def is_down() -> bool:
        return pq.PGconn.ping(address) in (pq.Ping.NO_RESPONSE, pq.Ping.REJECT)

    if not is_down():
        return
    print_note(f"{describe_server(parameters)} does not accept connections. Waiting up to {WAIT_S:g} seconds.")
    deadline = time.monotonic() + WAIT_S
    while is_down() and time.monotonic() < deadline:
        time.sleep(_PAUSE_S)


def require_sessions(url: str, busy_s: float) -> None:
    """Refuse a pooler in transaction or statement mode, which loses the console's locks and settings.

    Each of two open connections must stay with one server process, and not share it with the other.
    """
    with open_postgresql(url, busy_s) as first, open_postgresql(url, busy_s) as second:
        process_ids = [session.rows("SELECT pg_backend_pid() AS pid")[0]["pid"] for session in (first, second, second, first)]
    first_id, second_id, second_id_again, first_id_again = process_ids
    keeps_processes = first_id == first_id_again and second_id == second_id_again
    if not keeps_processes or first_id == second_id:
        hint = "use the pooler's session mode (PgBouncer: `pool_mode = session`), or connect to PostgreSQL directly"
        raise StoreError(f"{first.shown} is a connection pooler in transaction or statement mode, which the console cannot use", None, hint)
