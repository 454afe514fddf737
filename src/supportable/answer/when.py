"""Small conditions on what is known of one node and of the whole deployment, for the tables of the answer.

In: a `When` and values. Out: whether each of its lines surely holds. What one would get wrong: an unknown fact holds for nothing, also not
for "anything but"; these tables choose sentences and ordinary values, never a verdict.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from supportable.facts.conditions import Order, holds
from supportable.facts.fact import ABSENT, Value, _Absent
from supportable.facts.truth import Truth

KNOWN = "*"
"""Any value but none."""

FAMILY = "nodes.os"
"""The family of an operating system (`windows`, `rhel`, `sles`), in place of its release."""

Test = Value | Sequence[str]
When = Mapping[str, Test]
Known = Mapping[str, Value | _Absent]


def family_of(release: Value | _Absent | None) -> str:
    """Return the family of an operating system's release.

    >>> family_of("windows-server-2022"), family_of("rhel-9"), family_of("oracle-linux-8"), family_of(None)
    ('windows', 'rhel', 'oracle-linux', '')
    """
    text = release if isinstance(release, str) else ""
    return "windows" if text.startswith("windows") else text.rpartition("-")[0]


def fits(when: When, known: Known) -> bool:
    """Return whether every line holds for known facts; `>=` and `<=` before a value compare within its family.

    >>> fits({"nodes.os.release": ">=windows-server-2012"}, {"nodes.os.release": "windows-server-2022"})
    True
    >>> fits({"nodes.os": "rhel", "nodes.virtual": True}, {"nodes.os.release": "rhel-9"})
    False
    """
    for field, test in when.items():  # noqa: SIM110 - a generator would double the cost of several hundred calls an answer
        if not _holds(field, test, known):
            return False
    return True


def _holds(field: str, test: Test, known: Known) -> bool:
    value = family_of(known.get("nodes.os.release")) if field == FAMILY else known.get(field)
    if value is None or value == "":
        return False
    if not isinstance(test, str):
        return (type(value) is type(test) and value == test) if isinstance(test, int) else value in test
    if test.startswith((">=", "<=")):
        return holds(Order(field, "at_least" if test[0] == ">" else "at_most", test[2:]), value) is Truth.TRUE
    return value is not ABSENT if test == KNOWN else value == test
