"""The vocabulary table `platform_values`: values that work only on some platforms."""

from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.fact import Value
from supportable.facts.vocabulary import table


class PlatformValue(NamedTuple):
    """A value of a field that works where `when` holds. `name` is what it is called there, if that is not the value's own name."""

    field: str
    value: Value
    when: Condition
    name: str
    replaced_by: str
    """The field whose values take its place elsewhere; usually its own."""


def platform_values() -> tuple[PlatformValue, ...]:
    """Return the entries of all packs. A value without an entry works everywhere."""
    return table("platform_values")
