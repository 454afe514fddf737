"""Provides the names of field values from the pack vocabularies, and reads the bundled word lists.

A pack holds one vendor's rules and names. A *series* names all releases of a product at once: `ubuntu-*` is `Ubuntu *`.

The word lists are simple YAML and are read line by line. Compared with importing PyYAML and using its
C parser, that saves 7 % of the instructions of `ask`. A test compares the result with PyYAML's.
"""

from collections.abc import Iterator, Mapping
from functools import partial
from pathlib import Path
from typing import NamedTuple

from supportable.facts.fields import FIELDS
from supportable.facts.vocabulary import ISSUER, Name, all_names, per_catalogue
from supportable.facts.vocabulary import SERIES as SERIES

PACKAGE = Path(__file__).parents[2]


class Names(NamedTuple):
    """The short and full display names of a value."""

    short: str
    full: str


def list_text(file: str) -> str:
    """Return the text of a word list; `file` is its path in the package."""
    return (PACKAGE / file).read_text("utf-8")


def lines(file: str) -> Iterator[tuple[str, str, str]]:
    """Yield group, key and value of each line of a word list."""
    return (line[:3] for line in _parse_lines(list_text(file)))


def lines_joined(file: str) -> Iterator[tuple[str, str, str, str]]:
    """Like `lines`, but also yield the normalised value. The whole file is normalised at once, which is much faster."""
    # Imported lazily for fast startup: names that are only printed are compared with nothing.
    from supportable.evidence.names.atoms import joined

    text = list_text(file)
    together = joined(text).split("\n")
    for group, key, value, number in _parse_lines(text):
        yield group, key, value, together[number].partition(":")[2]


def _parse_lines(text: str) -> Iterator[tuple[str, str, str, int]]:
    group = ""
    for number, line in enumerate(text.split("\n")):
        if line.lstrip().startswith("#"):
            continue
        if line.startswith("  "):
            key, _, value = line[2:].partition(": ")
            yield group, key.strip('"'), value, number
        elif line:
            group = line.partition(":")[0]


@per_catalogue
def table() -> Mapping[str, Mapping[str, Name]]:
    """Return the names by field (or `issuer`) and by value or series. Another revision of a pack adds to the aliases.

    >>> table()["nodes.os.release"]["ubuntu-*"].short
    'Ubuntu *'
    """
    by_field: dict[str, dict[str, Name]] = {ISSUER: {}}
    for name in all_names():
        by_value = by_field.setdefault(name.field, {})
        first = by_value.setdefault(name.value, name)
        if first is not name:
            by_value[name.value] = first._replace(aliases=tuple(dict.fromkeys((*first.aliases, *name.aliases))))
    return by_field


def names_in(field: str) -> Mapping[str, Name]:
    """Return the names of a field's values, including those of its `like` field."""
    like = FIELDS[field].like if field in FIELDS else ""
    return {**table().get(like, {}), **table().get(field, {})} if like else table().get(field, {})


@partial(per_catalogue, maxsize=1024)
def names_of(field: str, value: str) -> Names:
    """Return a value's names: its own, those built from its series, or else its identifier without hyphens.

    >>> names_of("nodes.os.release", "rhel-9").full
    'Red Hat Enterprise Linux 9'
    """
    by_value = names_in(field)
    if value in by_value:
        return Names(by_value[value].short, by_value[value].full)
    all_series = (key for key in by_value if key.endswith(SERIES))
    series = [key for key in all_series if value.startswith(key.removesuffix(SERIES))]
    if series:
        return Names(*by_value[max(series, key=len)].of_release(value))
    plain = value.replace("-", " ") if field in FIELDS and FIELDS[field].kind == "name" else value
    return Names(plain, plain)
