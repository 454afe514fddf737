"""A thread-safe cache of limited size."""

from collections import OrderedDict
from collections.abc import Callable, Hashable
from threading import Lock
from typing import Any


class LruCache[Value]:
    """A cache that evicts the least recently used value."""

    def __init__(self, maximum: int) -> None:
        self._maximum, self._lock = maximum, Lock()
        self._values: OrderedDict[Hashable, Value] = OrderedDict()

    def get(self, key: Hashable, make: Callable[[], Value]) -> Value:
        """Return the cached value of a key, computing it once if it is missing."""
        with self._lock:
            if key not in self._values:
                self._values[key] = make()
                if len(self._values) > self._maximum:
                    self._values.popitem(last=False)
            self._values.move_to_end(key)
            return self._values[key]

    def take(self, fits: Callable[[Any], bool]) -> list[Value]:
        """Remove and return the values whose keys match."""
        with self._lock:
            return [self._values.pop(key) for key in list(self._values) if fits(key)]

    def forget(self, key: Hashable) -> None:
        with self._lock:
            self._values.pop(key, None)
