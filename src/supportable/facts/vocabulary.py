"""The vocabularies of the packs: the fields, values and topics that they add to the catalogue, and their other tables.

A process has one catalogue, and it only grows: whatever was read or compiled before an addition stays valid.
"""

from __future__ import annotations

from _pickle import loads  # the same function as in `pickle`, whose import is a twentieth of a check
from _thread import RLock
from collections.abc import Callable, Iterable
from functools import cache
from typing import Any, TypeVar

from supportable.facts.fields import FIELDS, TOPICS, Field
from supportable.facts.tuples import NamedTuple

_Made = TypeVar("_Made")


class Name(NamedTuple):
    """What a value is called, as a line of `names/values.yaml`: the field (or `issuer`), the value or series, and the cells."""

    field: str
    value: str
    line: str


class Family(NamedTuple):
    """Values that a pack adds to a field; those of an ordered field have a name and stand oldest first."""

    field: str
    name: str
    values: tuple[str, ...]


class Vocabulary(NamedTuple):
    """What one pack adds. `digest` is that of its files.

    `tables` are its defaults, phrases and the like by their key in the file. They are pickled, because a run needs only a few of them.
    """

    pack: str
    digest: str = ""
    fields: tuple[Field, ...] = ()
    families: tuple[Family, ...] = ()
    names: tuple[Name, ...] = ()
    topics: tuple[Field, ...] = ()
    tables: tuple[tuple[str, bytes], ...] = ()


SHIPPED: list[Vocabulary] = []
"""Those of the packs that ship, the base pack first."""
ADDED: list[Vocabulary] = []
"""Those of other packs, in the order in which they were added."""
ON_ADDITION: list[Callable[[], None]] = []
"""Whoever keeps something that is made from the catalogue puts here how to forget it."""

LOCK = RLock()


def per_catalogue(make: Callable[..., _Made]) -> Callable[..., _Made]:
    """Decorate a function whose results are kept until a vocabulary is added."""
    kept = cache(make)
    ON_ADDITION.append(kept.cache_clear)
    return kept


def add(vocabularies: Iterable[Vocabulary], into: list[Vocabulary] = ADDED) -> None:
    """Add vocabularies to the catalogue. One that was added before counts as the latest again."""
    with LOCK:
        new = [vocabulary for vocabulary in vocabularies if vocabulary != latest(vocabulary.pack)]
        if new:
            extend_catalogue(new)
            into[:] = [*(vocabulary for vocabulary in into if vocabulary not in new), *new]
            forget()


def forget() -> None:
    """Drop everything that was made from the catalogue."""
    for drop in ON_ADDITION:
        drop()


def extend_catalogue(vocabularies: list[Vocabulary]) -> None:
    """Add the fields, values and topics that the catalogue lacks. A longer family replaces that of an earlier revision of the pack."""
    for field in (field for vocabulary in vocabularies for field in vocabulary.fields):
        known = FIELDS.get(field.name)
        FIELDS[field.name] = field if known is None else _with_families(field, _families_of(known))
    for family in (family for vocabulary in vocabularies for family in vocabulary.families):
        FIELDS[family.field] = _with_families(FIELDS[family.field], (family,))
    TOPICS.update((topic.name, topic) for vocabulary in vocabularies for topic in vocabulary.topics)
    # A topic that holds a release has the values of its field, whichever pack adds them.
    for topic in [topic for topic in TOPICS.values() if topic.like]:
        like = FIELDS[topic.like]
        TOPICS[topic.name] = topic._replace(kind=like.kind, families=like.families, family_names=like.family_names, ordered=like.ordered)


def _families_of(field: Field) -> list[Family]:
    names = field.family_names or ("",) * len(field.families)
    return [Family(field.name, name, values) for name, values in zip(names, field.families, strict=True)]


def _with_families(field: Field, families: Iterable[Family]) -> Field:
    merged = _families_of(field)
    for family in families:
        same = (place for place, known in enumerate(merged) if not set(known.values).isdisjoint(family.values) or known.name == family.name)
        place = next(same, None)
        if place is None:
            merged.append(family)
        elif field.ordered and not set(merged[place].values).isdisjoint(family.values):
            longer, shorter = sorted((merged[place].values, family.values), key=len, reverse=True)
            merged[place] = merged[place]._replace(values=(*(value for value in shorter if value not in longer), *longer))
        else:
            merged[place] = merged[place]._replace(values=tuple(dict.fromkeys((*merged[place].values, *family.values))))
    names = tuple(family.name for family in merged) if field.ordered else ()
    return field._replace(families=tuple(family.values for family in merged), family_names=names)


def latest(pack: str) -> Vocabulary | None:
    """Return the vocabulary of a pack that counts now."""
    return next((vocabulary for vocabulary in reversed((*SHIPPED, *ADDED)) if vocabulary.pack == pack), None)


@per_catalogue
def table(key: str) -> tuple[Any, ...]:
    """Return the entries under one key of all vocabularies: those of a user's packs first, those of the base pack last."""
    counting = {vocabulary.pack: vocabulary for vocabulary in (*SHIPPED, *ADDED)}
    shipped = [vocabulary.pack for vocabulary in (*SHIPPED[1:], *SHIPPED[:1])]
    packs = [*(pack for pack in counting if pack not in shipped), *shipped]
    return tuple(entry for pack in packs for name, data in counting[pack].tables if name == key for entry in loads(data))


def owner_of(field: str, value: str | None = None) -> str | None:
    """Return the pack that defines a field or topic, or a value of a field."""
    for vocabulary in (*SHIPPED, *ADDED):
        own = [own for own in (*vocabulary.fields, *vocabulary.topics) if own.name == field]
        if (own and (value is None or value in own[0].values)) or any(
            family.field == field and value in family.values for family in vocabulary.families
        ):
            return vocabulary.pack
    return None
