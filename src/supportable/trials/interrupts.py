"""Counts SIGINT, SIGTERM and SIGHUP instead of raising an exception.

An exception could interrupt a journal write or skip a tear-down. The count is checked only where stopping is safe.
"""

import signal
import threading
from typing import Any


class Interrupts:
    """Counts signals while it is entered; handlers can only be set in the main thread, elsewhere nothing is counted."""

    def __init__(self) -> None:
        self.names: list[str] = []
        self._previous_handlers: list[tuple[signal.Signals, Any]] = []

    def __enter__(self) -> Interrupts:
        if threading.current_thread() is threading.main_thread():
            for signum in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
                handler = signal.getsignal(signum)
                # Signals that are already ignored, as under `nohup` or in a script's background job, stay ignored.
                if handler is not signal.SIG_IGN:
                    self._previous_handlers.append((signum, handler))
                    signal.signal(signum, lambda number, _frame: self.names.append(signal.Signals(number).name))
        return self

    def __exit__(self, *_: object) -> None:
        for signum, handler in self._previous_handlers:
            signal.signal(signum, handler)

    @property
    def any(self) -> bool:
        """Whether a stop was requested."""
        return bool(self.names)

    def insists(self, since: int) -> bool:
        """Whether the user wants even a tear-down to stop: there were at least two signals, and more than the earlier count `since`."""
        return len(self.names) >= max(2, since + 1)
