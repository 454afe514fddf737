"""The tables of names that ship (`names/values.yaml`, `names/words.yaml`) -> what each value of a field is called.

In: nothing but the files. Out: the names of each value, and raw lines for whoever looks words up. What one would get wrong: the files are
YAML of the plainest kind and are read line by line, because a YAML parser would take a good part of the time of a run; a test holds both
readings against each other.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path

from supportable.facts.fields import FIELDS
from supportable.facts.tuples import NamedTuple
from supportable.facts.vocabulary import ADDED, ON_ADDITION, SHIPPED

FOLDER = Path(__file__).parents[2] / "names"
SERIES = "*"
"""Ends the identifier, and stands in the names, of all releases of a series (`sles-*`)."""


class Names(NamedTuple):
    """What one value is called: the short name that people read, and the full one."""

    short: str
    full: str


def lines(file: str) -> Iterator[tuple[str, str, str]]:
    """Yield group, key and value of each line of a table in which groups hold plain lines."""
    return (one[:3] for one in _numbered(_text(file)))


def lines_joined(file: str) -> Iterator[tuple[str, str, str, str]]:
    """Yield the same, and the value once more with its names written together: made of the whole file at once, which is much quicker."""
    # Imported here because names that are only printed are compared with nothing, and the command must start fast.
    from supportable.evidence.names.atoms import joined

    text = _text(file)
    together = joined(text).split("\n")
    for group, key, value, number in _numbered(text):
        yield group, key, value, together[number].partition(":")[2] if key else ""


def _text(file: str) -> str:
    """Return a table; that of values with the lines that packs added."""
    added = [name for vocabulary in (*SHIPPED, *ADDED) for name in vocabulary.names] if file == "values.yaml" else []
    return (FOLDER / file).read_text("utf-8") + "".join(f"\n{name.field}:\n  {name.value}: {name.line}" for name in added)


def _numbered(text: str) -> Iterator[tuple[str, str, str, int]]:
    group = ""
    for number, line in enumerate(text.split("\n")):
        if line.startswith("  "):
            key, _, value = line[2:].partition(": ")
            yield group, key.strip('"'), value, number
        elif line and line[0] != "#":
            group, _, value = line.partition(":")
            if value:
                yield group, "", value.strip(), number


@lru_cache(maxsize=1)
def table() -> Mapping[str, Mapping[str, str]]:
    """Return the lines of `values.yaml`, by field and value; a field that has the names of another has its lines.

    >>> table()["nodes.os.release"]["ubuntu-*"].partition(" | ")[0]
    'Ubuntu *'
    """
    found: dict[str, dict[str, str]] = {}
    for field, key, value in lines("values.yaml"):
        if key:
            found.setdefault(field, {}).setdefault(key, value)
        else:
            found[field] = found[value.removeprefix("= ")]
    return found


@lru_cache(maxsize=1024)
def names_of(field: str, value: str) -> Names:
    """Return what a value is called: its own line, that of its series, or the identifier without hyphens.

    >>> names_of("nodes.os.release", "rhel-9").full
    'Red Hat Enterprise Linux 9'
    """
    own = table().get(field, {})
    if value in own:
        return _named(own[value], "")
    for key, line in own.items():
        if key.endswith(SERIES) and value.startswith(key[:-1]):
            return _named(line, value[len(key) - 1 :].replace("-", " ").replace("r2", "R2"))
    plain = value.replace("-", " ") if field in FIELDS and FIELDS[field].kind == "name" else value
    return Names(plain, plain)


ON_ADDITION.extend((table.cache_clear, names_of.cache_clear))


def _named(line: str, release: str) -> Names:
    short, _, rest = line.replace(SERIES, release).partition(" | ")
    return Names(short.strip(), rest.partition("|")[0].strip() or short.strip())
