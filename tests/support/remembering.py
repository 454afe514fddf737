"""Remembers the results of functions that depend only on their arguments and on the catalogue of fields."""

from collections.abc import Callable, Hashable, Set
from functools import wraps

from supportable.facts.catalogue import per_catalogue


class _Same:
    """Equals only a wrapper of the same object. It keeps that alive, so that no other gets its address."""

    def __init__(self, value: object) -> None:
        self.value = value

    def __hash__(self) -> int:
        return id(self.value)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Same) and other.value is self.value


class _Call:
    """The arguments of a call, compared by their key."""

    def __init__(self, arguments: tuple[object, ...], key: Hashable) -> None:
        self.arguments, self.key = arguments, key

    def __hash__(self) -> int:
        return hash(self.key)

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Call) and other.key == self.key


def key_of(value: object) -> Hashable:
    """Compare texts and collections by content. Any other object, such as a pack, must be immutable, and counts only as itself."""
    if isinstance(value, str):
        return value
    if type(value) in (list, tuple):
        return tuple(map(key_of, value))
    if isinstance(value, Set):
        return frozenset(map(key_of, value))
    assert isinstance(value, Hashable), f"a {type(value).__name__} can change, so it is no key"
    return _Same(value)


def remember(make: Callable, *, size: int, key: Callable[[tuple], Hashable] = key_of) -> Callable:
    """Return `make` with a cache of its latest results. Errors are not cached."""
    cached = per_catalogue(lambda call: make(*call.arguments), maxsize=size)

    @wraps(make, updated=())
    def remembered(*arguments):
        return cached(_Call(arguments, key(arguments)))

    return remembered
