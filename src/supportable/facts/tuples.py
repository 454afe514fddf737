"""A faster replacement for `typing.NamedTuple`, for modules that every run imports.

`typing` compiles each annotation and a constructor per class, which took a sixth of the time of a `check`. Here annotations stay strings,
and classes with the same number of fields share one compiled constructor. Type checkers see the original, and a test compares every class
with it. Modules that use this need `from __future__ import annotations`. Generic tuples must use the original.
"""

from __future__ import annotations

from collections import namedtuple
from functools import cache
from types import FunctionType
from typing import TYPE_CHECKING, Any

_WITHOUT_NAMES = ("__slots__", "_make", "_asdict", "__getnewargs__")
"""The members that all named tuples of the same length can share."""


@cache
def _pattern(length: int) -> type:
    # Cache the class itself: its members are cleared when it is garbage-collected.
    return namedtuple("Pattern", [f"f{number}" for number in range(length)])


def _replace(self: Any, /, **changes: object) -> Any:
    made = tuple.__new__(type(self), map(changes.pop, self._fields, self))
    if changes:
        raise ValueError(f"Got unexpected field names: {list(changes)!r}")
    return made


def _repr(self: Any) -> str:
    return f"{type(self).__name__}({', '.join([f'{name}={value!r}' for name, value in zip(self._fields, self, strict=True)])})"


def _defined(name: str, body: dict[str, Any]) -> type:
    """Build a named tuple class from a class body."""
    fields = tuple(body["__annotations__"])
    defaults = {field: body.pop(field) for field in fields if field in body}
    if tuple(defaults) != fields[len(fields) - len(defaults) :]:
        raise TypeError(f"in {name} a field without a default follows one that has one")
    pattern = vars(_pattern(len(fields)))
    shared = pattern["__new__"].__func__
    code = shared.__code__.replace(co_varnames=("_cls", *fields), co_qualname=f"{name}.__new__")
    new = FunctionType(code, shared.__globals__, "__new__", tuple(defaults.values()))
    new.__annotations__ = body["__annotations__"]
    members = {
        **{member: pattern[member] for member in _WITHOUT_NAMES},
        **{field: pattern[place] for field, place in zip(fields, pattern["_fields"], strict=True)},
        "__new__": new,
        "__repr__": _repr,
        "__replace__": _replace,
        "_replace": _replace,
        "__match_args__": fields,
        "_fields": fields,
        "_field_defaults": defaults,
    }
    return type(name, (tuple,), members | body)


if TYPE_CHECKING:
    from typing import NamedTuple as NamedTuple
else:

    class _NamedTupleMeta(type):
        def __new__(cls, name: str, bases: tuple[type, ...], body: dict[str, Any]) -> type:
            return _defined(name, body) if bases else super().__new__(cls, name, bases, body)

    class NamedTuple(metaclass=_NamedTupleMeta):
        """The base class for defining a named tuple."""
