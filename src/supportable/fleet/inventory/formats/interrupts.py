"""Make Ctrl-C raise `KeyboardInterrupt` immediately during a DuckDB query.

DuckDB 2.0 notices the signal, but waits for each thread's task unless the connection is also interrupted. It also converts the exception
into an error of its own.
"""

import signal
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any
from weakref import WeakSet

from supportable.fleet.inventory.lazy_libraries import duckdb

_CONNECTIONS: WeakSet[Any] = WeakSet()


def interruptible(connection: Any) -> Any:
    """Register a connection so that Ctrl-C cancels its query, and return it."""
    _CONNECTIONS.add(connection)
    return connection


@contextmanager
def cancel_queries_on_interrupt() -> Iterator[None]:
    """Cancel all queries on Ctrl-C, unless the calling program handles or ignores the signal itself."""
    is_main_thread = threading.current_thread() is threading.main_thread()
    may_handle_signal = is_main_thread and signal.getsignal(signal.SIGINT) is signal.default_int_handler
    if may_handle_signal:
        signal.signal(signal.SIGINT, _interrupt)
    try:
        yield
    except RuntimeError as error:
        if str(error) == "Query interrupted":
            raise KeyboardInterrupt from None
        raise
    finally:
        if may_handle_signal:
            signal.signal(signal.SIGINT, signal.default_int_handler)


def _interrupt(_number: int, _frame: object) -> None:
    for connection in list(_CONNECTIONS):
        with suppress(duckdb.ConnectionException):
            connection.interrupt()
    raise KeyboardInterrupt
