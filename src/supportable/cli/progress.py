"""A progress line on standard error. It appears after one second, is redrawn in place, and is erased before any other output."""

import sys
import threading
import time
from collections.abc import Callable

BAR_WIDTH = 16


def draw_bar(done: int, total: int) -> str:
    """Return a progress bar, in characters that every terminal has.

    >>> draw_bar(1, 4)
    '[####------------]'
    """
    return f"[{'#' * (BAR_WIDTH * done // total):-<{BAR_WIDTH}}]"


class ProgressLine:
    """The progress line of one run; `width` returns its maximum length."""

    def __init__(self, text: str, width: Callable[[], int]) -> None:
        self._text = text
        self._width = width
        self._start_time = time.monotonic()
        self._has_ended = threading.Event()
        self._lock = threading.Lock()
        threading.Thread(target=self._tick, daemon=True).start()

    def show(self, text: str) -> None:
        """Replace the text of the line."""
        with self._lock:
            self._text = text
            self._draw()

    def print_line(self, sentence: str) -> None:
        """Print a permanent line above the progress line."""
        with self._lock:
            self._erase()
            sys.stderr.write(f"{sentence}\n")
            self._draw()

    def end(self) -> None:
        """Erase the line and stop drawing it."""
        with self._lock:
            if not self._has_ended.is_set():
                self._has_ended.set()
                self._erase()

    def _tick(self) -> None:
        while not self._has_ended.wait(1):
            with self._lock:
                self._draw()

    def _draw(self) -> None:
        seconds = int(time.monotonic() - self._start_time)
        if seconds and not self._has_ended.is_set():
            line, room = f"{self._text}, {seconds} s", self._width() - 1
            sys.stderr.write(f"\r{line[:room]:<{room}}")
            sys.stderr.flush()

    def _erase(self) -> None:
        if time.monotonic() - self._start_time >= 1:
            sys.stderr.write(f"\r{'':<{self._width() - 1}}\r")
            sys.stderr.flush()
