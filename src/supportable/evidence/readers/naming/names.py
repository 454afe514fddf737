"""Maps names in evidence to field values, using the bundled tables in `names/`, whose entries cite their sources.

In the table `evidence/virtualisation`, for example, `vmware` stands for a virtual machine with that hypervisor.

Case and extra white space are ignored, and unknown names are never guessed. Tables are loaded on first use. Those in `names/evidence` hold
words that are meaningful only in specific command output (`none`, `oracle`), so they are not used for inventories.
"""

from collections.abc import Iterator, Mapping
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from supportable.facts.fact import Observation, Source, Value
from supportable.facts.fields import FIELDS, fold_name

_FOLDER = Path(__file__).parents[3] / "names"
_OWN_KEYS = ("name", "source", "place")
"""Every other key of an entry is a field, with the value that the name stands for."""


class Name(NamedTuple):
    """The field values for a name, and the citation for that mapping."""

    values: Mapping[str, Value]
    source: str


def observe_by_name(table: str, text: str, source: Source, item: str | None) -> Iterator[Observation]:
    """Yield the observations for a name. `item` is ignored for deployment-level fields."""
    entry = _load_table(table).get(fold_name(text))
    if entry is None:
        return
    for field, value in entry.values.items():
        owner = item if FIELDS[field].listing else None
        yield Observation(field, value, source, owner, written=" ".join(text.split()), named_by=entry.source)


@lru_cache(maxsize=8)
def _load_table(table: str) -> dict[str, Name]:
    # Imported lazily for fast startup: most evidence needs no table.
    from supportable.evidence.readers.parsing.json_files import node_at, objects_in, text_at
    from supportable.files.strict_yaml import parse_yaml_tree

    tree, _ = parse_yaml_tree((_FOLDER / f"{table}.yaml").read_text("utf-8"), f"names/{table}.yaml")
    names: dict[str, Name] = {}
    for entry in objects_in(node_at(tree, "entries")):
        values = {key.text: _value(key.text, text_at(entry, key.text)) for key, _ in entry.pairs if key.text not in _OWN_KEYS}
        title = text_at(tree, "sources", text_at(entry, "source"), "title")
        names[fold_name(text_at(entry, "name"))] = Name(values, f"names/{table}.yaml: {title}, {text_at(entry, 'place')}")
    return names


def _value(field: str, text: str) -> Value:
    value = FIELDS[field].parse(text)
    assert isinstance(value, (str, int, bool)), f"`{text}` in a name table is not a value of `{field}`"
    return value
