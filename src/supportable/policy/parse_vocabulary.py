"""The vocabulary files of packs -> their vocabularies, or `PackError` with every problem.

One pack may use the fields, values and topics of another, so all packs are read together, one kind of entry after the other.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pickle import dumps
from typing import NamedTuple

from supportable.errors import PackError, Place
from supportable.facts.fields import FIELDS, TOPICS, Field
from supportable.facts.vocabulary import Family, Name, Vocabulary, extend_catalogue, owner_of
from supportable.files.strict_yaml import read_marked
from supportable.files.yaml_checks import Problems, known_keys
from supportable.files.yaml_nodes import Scalar, Table
from supportable.policy.pack_files import Files, is_vocabulary
from supportable.policy.parse_fields import check_product, mappings_of, parse_field, parse_issuer, parse_topic, parse_values
from supportable.policy.parse_values import optional_text

TABLES: Mapping[str, Callable[[Table, Problems], Sequence[object]]] = {}
"""By its key in a vocabulary file, the parser of each table. It takes the whole file; `facts.vocabulary.table` gives the entries back."""

KEYS = ("issuer", "fields", "values", "topics", *TABLES)


class _Written(NamedTuple):
    pack: str
    issuer: str
    files: list[Table]


def parse_vocabularies(packs: Sequence[Files]) -> list[Vocabulary]:
    """Return the vocabulary of each pack. The catalogue is left as it was."""
    problems = Problems()
    written = [_written(files, problems) for files in packs]
    owners: dict[tuple[str, str | None], Place] = {}
    with _restored_catalogue():
        found = [Vocabulary(one.pack, fields=tuple(_fields(one, "fields", parse_field, owners, problems))) for one in written]
        extend_catalogue(found)
        values = [list(_values(one, owners, problems)) for one in written]
        found = [
            vocabulary._replace(
                families=tuple(family for family, _, _ in own),
                names=(*(name for file in one.files for name in parse_issuer(file, one.issuer, problems)), *(name for _, name, _ in own)),
                topics=tuple(_fields(one, "topics", parse_topic, owners, problems)),
            )
            for vocabulary, one, own in zip(found, written, values, strict=True)
        ]
        extend_catalogue(found)
        for family, _, entry in (value for own in values for value in own):
            check_product(family, entry, problems)
        found = [vocabulary._replace(tables=tuple(_tables(one, problems))) for vocabulary, one in zip(found, written, strict=True)]
    if problems:
        raise PackError(problems)
    return found


@contextmanager
def _restored_catalogue() -> Iterator[None]:
    before = [(catalogue, dict(catalogue)) for catalogue in (FIELDS, TOPICS)]
    try:
        yield
    finally:
        # Other threads read the catalogue meanwhile, so it is never emptied.
        for catalogue, entries in before:
            catalogue.update(entries)
            for name in catalogue.keys() - entries.keys():
                del catalogue[name]


def _written(files: Files, problems: Problems) -> _Written:
    pack, issuer, tables = files[0][0].partition("/")[0], "", []
    for name, data in files:
        if name.partition("/")[2] == "pack.yaml" and isinstance(head := read_marked(data, name)[0], Table):
            pack, issuer = optional_text(head, "pack") or pack, optional_text(head, "issuer") or ""
        elif is_vocabulary(name):
            tree, found = read_marked(data, name)
            problems.extend(found)
            if isinstance(tree, Table):
                known_keys(tree, KEYS, problems)
                tables.append(tree)
            elif tree is not None:
                problems.say("a vocabulary is a mapping", tree.place, "start with `values:` or `fields:`")
    return _Written(pack, issuer, tables)


_Owners = dict[tuple[str, str | None], Place]
"""Where each field, topic and value of the packs that are being read is defined."""


def _fields(
    pack: _Written, key: str, parse: Callable[[Scalar, Table, Problems], Field], owners: _Owners, problems: Problems
) -> Iterator[Field]:
    for name, entry in (pair for file in pack.files for pair in mappings_of(file, key, problems)):
        field = parse(name, entry, problems)
        is_group = key == "fields" and any(other.startswith(f"{field.name}.") or field.name.startswith(f"{other}.") for other in FIELDS)
        if (field.name, None) in owners or (field.name in FIELDS and owner_of(field.name) != pack.pack) or is_group:
            first = f"it is defined at {owners[field.name, None]}; " if (field.name, None) in owners else ""
            hint = f"{first}use it without defining it again, or choose another name"
            problems.say(f"the {key.removesuffix('s')} `{name.text}` exists already", name.place, hint)
        else:
            owners.update({(field.name, value): name.place for value in (None, *field.values)})
            yield field


def _values(pack: _Written, owners: _Owners, problems: Problems) -> Iterator[tuple[Family, Name, Table]]:
    for family, name, entry in (found for file in pack.files for found in parse_values(file, problems)):
        for value in family.values:
            if (family.field, value) in owners or (value in FIELDS[family.field].values and owner_of(family.field, value) != pack.pack):
                problems.say(
                    f"`{value}` is a value of `{family.field}` already", entry.place, "use it in clauses without defining it again"
                )
            owners[family.field, value] = entry.place
        yield family, name, entry


def _tables(pack: _Written, problems: Problems) -> Iterator[tuple[str, bytes]]:
    for key, parse in TABLES.items():
        if entries := [entry for file in pack.files for entry in parse(file, problems)]:
            yield key, dumps(entries)
