"""A bounded pool of PostgreSQL connections that survives a restart or a switchover, and fails quickly while it is down."""

import logging
import selectors
import time
from collections.abc import Callable
from typing import Any

from psycopg import Connection, connect, errors
from psycopg_pool import ConnectionPool, PoolTimeout

from supportable.files.postgresql import is_read_only

_RETRY_S = 0.25


class Pool:
    """At most `size` connections made with `arguments` and prepared by `configure`; any thread may use it."""

    def __init__(self, arguments: dict[str, Any], configure: Callable[[Connection[Any]], None], *, size: int, wait_s: float) -> None:
        self._arguments, self._configure, self._wait_s = arguments, configure, wait_s
        self._unreachable = False  # Whether the last attempt to connect failed. The pool's background threads set it.
        # psycopg's warnings repeat libpq's messages unfiltered; `take` raises the same errors to callers, who filter them.
        logging.getLogger("psycopg.pool").setLevel(logging.ERROR)
        # Without reconnect_timeout=0 the pool retries with growing pauses, and finds a restarted server minutes late.
        self._pool: ConnectionPool[Any] = ConnectionPool(
            kwargs=arguments,
            configure=self._on_connect,
            reconnect_failed=self._on_failure,
            reconnect_timeout=0,
            min_size=0,
            max_size=size,
            open=True,
        )

    def take(self) -> Connection[Any]:
        """Return a connection, which must be given back; raises psycopg's errors."""
        deadline = time.monotonic() + self._wait_s
        while time.monotonic() < deadline:
            try:
                connection: Connection[Any] = self._pool.getconn(_RETRY_S)
            except PoolTimeout:
                if self._unreachable:
                    # The pool connects in the background and does not report why it failed. Connecting here raises that error.
                    with connect(**self._arguments) as probe:
                        self._configure(probe)
                continue
            if not _was_dropped(connection):
                return connection
            connection.close()
            self._pool.putconn(connection)
        raise errors.TooManyConnections(f"no connection became free within {self._wait_s:g} s")

    def release_connection(self, connection: Connection[Any]) -> None:
        """Return a connection to the pool; a closed one is replaced, and so is one whose server was made read-only."""
        if is_read_only(connection):
            connection.close()
        self._pool.putconn(connection)

    def close(self) -> None:
        """Close the idle connections now, and the others when they are given back."""
        self._pool.close()

    def _on_connect(self, connection: Connection[Any]) -> None:
        self._configure(connection)
        self._unreachable = False

    def _on_failure(self, _pool: object) -> None:
        self._unreachable = True


def _was_dropped(connection: Connection[Any]) -> bool:
    """Whether the server ended an idle connection, which leaves its socket readable. This needs no round trip."""
    with selectors.DefaultSelector() as selector:
        selector.register(connection.fileno(), selectors.EVENT_READ)
        return bool(selector.select(0))
