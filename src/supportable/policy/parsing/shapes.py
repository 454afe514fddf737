"""Describes the mappings in pack files: their keys, which of them are required, and the plain shape of each value.

A description stands beside its parser, which refuses any other key. `authoring/showing/schemas.py` makes the JSON Schema from the
descriptions. They validate no value: the parser reads each one, and reports what is missing or wrong in its own words.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from supportable.facts.schema import SCALAR, WORD, Schema, closed_object, list_of


class Shape(NamedTuple):
    """What a key holds, as a JSON Schema, and whether its mapping must have it. An empty schema allows any value."""

    schema: Schema
    is_required: bool = False


Keys = Mapping[str, Shape]
"""The keys of one kind of mapping, in the order in which a hint lists them."""


def required(shape: Shape) -> Shape:
    """Return the shape for a key that must be present."""
    return shape._replace(is_required=True)


def described(shape: Shape, description: str) -> Shape:
    """Return the shape with the text that an editor shows for its key."""
    return shape._replace(schema={**shape.schema, "description": description})


def choice(words: Iterable[str]) -> Shape:
    """Return the shape of one of these words."""
    return Shape({"enum": list(words)})


def either(*shapes: Shape) -> Shape:
    """Return the shape of a value that has any of these shapes."""
    return Shape({"anyOf": [shape.schema for shape in shapes]})


def several(shape: Shape) -> Shape:
    """Return the shape of a list."""
    return Shape(list_of(shape.schema))


def one_or_several(shape: Shape) -> Shape:
    """Return the shape of a list whose single item may stand alone."""
    return either(shape, several(shape))


def by_name(shape: Shape) -> Shape:
    """Return the shape of a mapping whose keys the author chooses."""
    return Shape({"type": "object", "additionalProperties": shape.schema})


def mapping(keys: Keys, **keywords: object) -> Shape:
    """Return the shape of a mapping that has only these keys. `keywords` of JSON Schema say which keys go together."""
    properties = {key: shape.schema or True for key, shape in keys.items()}
    needed = tuple(key for key, shape in keys.items() if shape.is_required)
    return Shape(closed_object(properties, needed, **keywords))


def entries(keys: Keys) -> Shape:
    """Return the shape of a list of mappings."""
    return several(mapping(keys))


TEXT = Shape(WORD)
TEXTS = one_or_several(TEXT)
ANY_TEXT = Shape(SCALAR)
"""A text that may be empty."""
ANY_TEXTS = one_or_several(ANY_TEXT)
FLAG = Shape({"type": "boolean"})
NUMBER = Shape({"type": "integer", "minimum": 0})
DAY = Shape({"type": "string", "pattern": "^([0-9]{4}-[0-9]{2}-[0-9]{2}|@[^/]+/[^/]+/[^/]+)$"})
ANY_MAPPING = Shape({"type": "object"})
PAIRS = Shape({"type": "object", "minProperties": 1})
"""A mapping that is not empty, usually from fields to values."""
ANYTHING = Shape({})

# These depend on the fields of the loaded packs, so `authoring/showing/schemas.py` defines them.
CONDITION = Shape({"$ref": "#/$defs/condition"})
EXAMPLE = Shape({"$ref": "#/$defs/example"})
