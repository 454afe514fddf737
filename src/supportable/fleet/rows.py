"""The normal form of a fleet: one row a deployment, as every engine reads it.

In: a row as plain values. Out: the deployment it stands for, and back. The columns are

- `key`: the deployment's own key, a text;
- one column a field of the whole deployment, by its full name (`workload.release`); NULL is UNKNOWN and nothing else;
- `FIELD|absent`, true where the field is known not to be there (the value is NULL then); it may be missing when nothing is absent;
- one column a listing (`nodes`): a list of structs with `name`, the fields of the listing by full name, and their `|absent` columns;
- `LISTING|complete`, true where the list is known to be complete; a NULL list is a list of which nothing is known;
- one column a topic that the inventory tells of (`uses.vm-snapshots`); here NULL is "not used", unless the topic is in doubt;
- `|doubts`, which may be missing: the fields, with spaces between them, on which rows disagreed or said what nobody understood;
  `nodes.os.release=WORD` stands for a system that no pack covers.

Names, texts, versions and dates (ISO) are texts, integers 64-bit integers, Booleans Booleans.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache
from typing import Any

from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, values_of
from supportable.facts.fact import DISAGREE, Absent, Fact, Known, Source, Unknown, Value
from supportable.facts.fields import FIELDS, LISTINGS, TOPICS, in_order
from supportable.policy.clauses import Pack, fields_in, fields_read

KEY = "key"
DOUBTS = "|doubts"
SYSTEM = "nodes.os.release"


def absent_column(field: str) -> str:
    """Return the column that says where a field is known not to be there."""
    return f"{field}|absent"


def complete_column(listing: str) -> str:
    """Return the column that says where a listing is complete."""
    return f"{listing}|complete"


def uncovered_mark(system: str) -> str:
    """Return what stands among the doubts for an operating system that no pack covers."""
    return f"{SYSTEM}={system.replace(' ', '_')}"


def columns_read(packs: Iterable[Pack]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the fields, and the listings, that the clauses of these packs read, in the order of the catalogue of fields."""
    read = {name for pack in packs for clause in pack.clauses for name in fields_read(clause, pack.matrices)}
    fields = tuple(in_order(read))
    listings = tuple(name for name in LISTINGS if name in read or any(FIELDS[field].listing == name for field in fields))
    return fields, listings


def topics_among(columns: Iterable[str]) -> list[str]:
    """Return the topics that columns of the normal form are about, sorted."""
    return sorted({column.partition("|")[0] for column in columns} & TOPICS.keys())


def fields_bought(packs: Iterable[Pack]) -> set[str]:
    """Return the fields that say whether an offer was bought, which answers read and verdicts do not."""
    return {name for pack in packs for one in pack.clauses if one.offer is not None for name in fields_in(one.offer.bought, pack.matrices)}


def deployment_of_row(row: Mapping[str, Any], source: Source | None = None) -> Deployment:
    """Return the deployment that a row stands for; `source` is named as the source of each fact."""
    sources = (source,) if source is not None else ()
    listings = {}
    for name in LISTINGS:
        items, complete = row.get(name), row.get(complete_column(name)) is True
        if items is None and not complete:
            continue
        # Two items of one name are two items: a row says how many there are.
        made = tuple(_item(item, number, sources) for number, item in enumerate(items or ()))
        listings[name] = Listing(items=made, complete=True, reason="", sources=sources) if complete else Listing(made)
    facts = _facts(row, sources, of_item=False)
    return deployment_of(str(row[KEY]), facts, listings)


def doubted_deployment(row: Mapping[str, Any], source: Source | None = None) -> Deployment:
    """Return the deployment of a row for an answer: a field that is in doubt is one on which sources disagree."""
    deployment = deployment_of_row(row, source)
    doubts: dict[str | None, dict[str, Fact]] = {}
    for name in sorted({name for name in (row.get(DOUBTS) or "").split() if name in FIELDS}):
        doubts.setdefault(FIELDS[name].listing, {})[name] = Unknown(f"{DISAGREE}: rows of the inventory differ or were not recognised")
    if systems := [mark.partition("=")[2].replace("_", " ") for mark in (row.get(DOUBTS) or "").split() if "=" in mark]:
        doubts.setdefault("nodes", {})[SYSTEM] = Unknown(f"the inventory names {', '.join(systems)}", (source or Source("inventory"),))
    listings = {
        name: listing._replace(items=tuple(one._replace(facts={**doubts.get(name, {}), **one.facts}) for one in listing.items))
        for name, listing in deployment.listings.items()
    }
    return deployment_of(deployment.name, {**doubts.get(None, {}), **deployment.facts}, listings) if doubts else deployment


def _item(item: Mapping[str, Any], number: int, sources: tuple[Source, ...]) -> Item:
    facts = _facts(item, sources, of_item=True)
    return Item(str(item.get("name") or f"({number + 1})"), facts, values_of(facts))


@lru_cache(maxsize=64)
def _among(columns: tuple[str, ...], *, of_item: bool) -> list[tuple[str, str]]:
    """Return the fields that these columns are about, in the order of the catalogue, each with the column of its absence."""
    there = {name.partition("|")[0] for name in columns}
    return [(name, absent_column(name)) for name in in_order(there) if name in FIELDS and (FIELDS[name].listing is not None) == of_item]


def _facts(row: Mapping[str, Any], sources: tuple[Source, ...], *, of_item: bool) -> dict[str, Fact]:
    facts: dict[str, Fact] = {}
    for name, absent in _among(tuple(row), of_item=of_item):
        value: Value | None = row.get(name)
        if value is not None:
            facts[name] = Known(value, sources)
        elif row.get(absent) is True:
            facts[name] = Absent(sources)
    return facts


def row_of(deployment: Deployment) -> dict[str, Any]:
    """Return the row that stands for a deployment: only the columns it has something to say about.

    >>> row_of(deployment_of("a", {"cluster.service": Known("mscs"), "cluster.name": Absent()}))
    {'key': 'a', 'cluster.service': 'mscs', 'cluster.name|absent': True}
    """
    row: dict[str, Any] = {KEY: deployment.name, **_cells(deployment.facts)}
    for name, listing in deployment.listings.items():
        row[name] = [{"name": item.name, **_cells(item.facts)} for item in listing.items]
        row[complete_column(name)] = listing.complete
    return row


def _cells(facts: Mapping[str, Fact]) -> dict[str, Any]:
    cells: dict[str, Any] = {}
    for name, fact in facts.items():
        match fact:
            case Known(value):
                cells[name] = value
            case Absent():
                cells[absent_column(name)] = True
            case _:
                pass
    return cells
