"""Reads a name that fits several releases of an application, if all of them have ended: `Oracle 11g` is 11.1 or 11.2.

It does not matter then which one runs, so the newest stands for them. `MySQL 8` stays open, because 8.4 is in support.
"""

from __future__ import annotations

import re
from collections.abc import Callable

from supportable.evidence.names import name_of
from supportable.evidence.names.index import index
from supportable.evidence.names.table import SERIES
from supportable.evidence.names.written import WrittenValue, read_value
from supportable.facts.builds import VERSION
from supportable.facts.field_names import PRODUCT, RELEASE, SYSTEM
from supportable.facts.vocabulary import release_date_tables


def read_ended_series(text: str, value: WrittenValue, read: Callable[[str], WrittenValue]) -> WrittenValue | None:
    """Return the value of a text with its release. `value` has only its product and major version, and `read` reads another text."""
    major = str(value.stated[VERSION])
    # The banner `Oracle Database 12c Release 12.1.0.2.0` gives the number in full later on.
    full = re.search(rf" {major}\.\d[\d.]*", text)
    number = full[0] if full else _find_newest_ended(str(value.facts[PRODUCT]), major)
    if number is None:
        return None
    rest = text.replace(full[0], "") if full else text
    name, *endings = re.split(rf"(?<![\d.]){major}(?:\.?[a-zA-Z])?(?![\w.])", rest, maxsplit=1)
    spelled_out = read(" ".join([name, number, *endings]))
    if not endings or RELEASE not in spelled_out.stated:
        return None
    if full:
        return spelled_out
    if SYSTEM in read_value(f"{name} Linux {major}", SYSTEM).stated and rest.endswith(major):
        return None  # `Oracle 9` may be Oracle Linux 9.
    newest = name_of(RELEASE, spelled_out.stated[RELEASE])
    assumption = f"`{text}` means {newest}, the newest release of that name; all of them have ended"
    return spelled_out._replace(stated={**spelled_out.stated, VERSION: major}, assumption=assumption)


def _find_newest_ended(product: str, major: str) -> str | None:
    """Return the number of the newest release in a major version, if none of them is still supported."""
    series = (RELEASE, f"{product}-{SERIES}")
    earlier, listed = index().earlier.get(series, {}), index().releases.get(series, {})
    numbers = [number for number in (*earlier, *listed) if re.fullmatch(rf"{major}\.\d+", number)]
    if not all(number in earlier or _has_ended(listed[number]) for number in numbers):
        return None
    return max(numbers, key=lambda number: int(number.partition(".")[2]), default=None)


def _has_ended(release: str) -> bool:
    """Whether all support for a release, extensions too, had ended when its dates were last updated."""
    entries = [entry for entries in release_date_tables() for entry in entries if entry.value == release]
    ends = [(history[-1].until, entry.as_of) for entry in entries for history in entry.ends.values()]
    return bool(ends) and all(until is not None and until < as_of for until, as_of in ends)
