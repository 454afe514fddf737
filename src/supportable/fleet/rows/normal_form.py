"""The normal form of a fleet, into which every inventory is translated: one row for each deployment (a cluster or a machine).

This module names the columns, writes and reads the marks in the column `|doubts`, and converts a row to a `Deployment`:

>>> deployment = deployment_of_row({"key": "db1", "cluster.name": "moss"})
>>> deployment.name, deployment.values["cluster.name"]
('db1', 'moss')

The columns (names, texts, versions and ISO dates are strings; integers have 64 bits):

- `key`: the deployment's key, as text.
- One for each field of the deployment, by its full name (`workload.release`). NULL means unknown and nothing else.
- `FIELD|absent` (optional): true if the field is known to be absent; the value is then NULL.
- One for each listing (`nodes`): a list of structs with `name`, the listing's fields by full name, and their `|absent` columns.
- `LISTING|complete`: true if the list is known to be complete. A NULL list is entirely unknown.
- One for each topic, something that a system uses (`uses.vm-snapshots`). Here NULL means "not used", unless the topic is in `|doubts`.
- `|doubts` (optional): marks, separated by spaces, for what the inventory says but the other columns cannot hold.
- `|unchecked` (optional): the programs that change no answer, for the statement (`unchecked.py`).
- `|terms` (optional): paid support and accepted risks (`terms.py`).

The marks, in which the parts in capitals other than FIELD are percent-encoded:

- `FIELD`: its values conflicted or were not recognised.
- `FIELD?TEXT?CHOICES`: a cell that was not recognised and what it could mean.
- `FIELD!disputed:VALUE`: one of the releases on which rows of the inventory disagree.
- `nodes.os.release=WORD`: an operating system that no pack (a set of a vendor's rules) covers.
- `nodes.os.release!configured`: the operating system is only a setting of a virtual machine.
- `nodes.os.release!assumed:TEXT`: what was assumed to read a cell.
- `cluster.service!inferred`: the cluster software was inferred.
- `conflict:TEXT`: what the files of a joined fleet disagree on. The row has the worst of their values, and is never Fine.
- `program:NAME,VERSION,PRESENCE,NODE,COLUMN`: a program beside the row's application (`facts/programs.py`). One without dates has no NODE,
  and changes no other mark, so rows that differ only in such programs differ only in these marks.

Files of 0.8.0 and earlier have their programs as `workload.product?NAME?`, `workload.release!instance:FIELD:VALUE,...` and
`workload.release!mentioned:NAME,COLUMN[,alone]`.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import lru_cache, partial
from itertools import chain
from typing import Any
from urllib.parse import quote, unquote

from supportable.evidence.readers.written.deployment_inference import explain_inference
from supportable.facts.catalogue import per_catalogue
from supportable.facts.deployment import Deployment, Item, Listing, deployment_of, item_of
from supportable.facts.disputed_values import describe_dispute
from supportable.facts.fact import DISAGREE, Absent, Fact, Known, ParsedPhrase, Source, Unknown, Value
from supportable.facts.field_names import (
    CLOUD,
    CLUSTER_SOFTWARE,
    EDITION,
    HYPERVISOR,
    HYPERVISOR_VERSION,
    NODE_VERSION_FIELDS,
    OS_RELEASE,
    VIRTUAL,
    WORKLOAD_PRODUCT,
    WORKLOAD_RELEASE,
)
from supportable.facts.fields import FIELDS, LISTINGS, TOPICS, sort_field_names
from supportable.facts.identity import CLUSTER_NAME, DOMAIN, ClusterIdentity, make_identity
from supportable.facts.item_names import placeholder_name
from supportable.facts.namesakes import mark_namesakes
from supportable.facts.programs import Presence, Program
from supportable.fleet.rows.programs import UNRECOGNISED, with_row_programs
from supportable.fleet.rows.terms import TERMS, read_row_terms
from supportable.names import name_of
from supportable.names.named_values import Facts
from supportable.policy.engine.clauses import Pack, fields_in, fields_read
from supportable.products.applications import is_unknown_software, write_program
from supportable.products.main_application import read_program

KEY = "key"
DOUBTS = "|doubts"
LABEL_SUFFIX = "|label"
"""Ends the name of a column that is only passed on, such as the customer. The first such column is the owner."""
CONFIGURED_MARK = f"{OS_RELEASE}!configured"
INFERRED_MARK = f"{CLUSTER_SOFTWARE}!inferred"
_ASSUMED_PREFIX = f"{OS_RELEASE}!assumed:"
CONFLICT = "conflict:"
_PROGRAM_PREFIX = "program:"
_OLD_INSTANCE_PREFIX = f"{WORKLOAD_RELEASE}!instance:"
_OLD_MENTION_PREFIX = f"{WORKLOAD_RELEASE}!mentioned:"
INVENTORY = Source("inventory")
"""The source of what a row says, until its file and line are known."""
_PRESENCES = {presence.value: presence for presence in Presence}
INSTANCE_FIELDS = (WORKLOAD_PRODUCT, *NODE_VERSION_FIELDS, EDITION)
_PLATFORM_FIELDS = (VIRTUAL, HYPERVISOR, HYPERVISOR_VERSION, CLOUD)
_CONFIGURED_WARNING = "the release comes only from the virtual machine's settings"


def absent_column(field: str) -> str:
    """Return the name of the column that marks a field as absent."""
    return f"{field}|absent"


def complete_column(listing: str) -> str:
    """Return the name of the column that marks a listing as complete."""
    return f"{listing}|complete"


def uncovered_mark(system: str) -> str:
    """Return the `|doubts` entry for an operating system that no pack covers."""
    return f"{OS_RELEASE}={system.replace(' ', '_')}"


def unread_mark(field: str, text: str, choices: str = "") -> str:
    """Return the `|doubts` entry for a cell that was written for a field and not understood.

    >>> unread_mark("cluster.service", "Acme HA=2")
    'cluster.service?Acme%20HA%3D2?'
    """
    return f"{field}?{quote(text, safe='')}?{quote(choices, safe='')}"


def assumed_mark(assumption: str) -> str:
    """Return the `|doubts` entry for what was assumed to read the name of an operating system."""
    return _ASSUMED_PREFIX + quote(assumption, safe="")


def assumption_in(mark: str) -> str | None:
    """Return the assumption that a `|doubts` entry holds, if any."""
    return unquote(mark.removeprefix(_ASSUMED_PREFIX)) if mark.startswith(_ASSUMED_PREFIX) else None


def program_mark(name: str, presence: Presence = Presence.RUNNING, *, version: str = "", node: str = "", column: str = "") -> str:
    """Return the `|doubts` entry for a program.

    >>> program_mark("MySQL 8.0", Presence.MENTIONED, column="Role, use")
    'program:MySQL%208.0,,mentioned,,Role%2C%20use'
    """
    return _PROGRAM_PREFIX + ",".join(quote(part, safe="") for part in (name, version, presence.value, node, column))


def list_conflicts(row: Mapping[str, Any]) -> list[str]:
    """Return what the files of a row disagree on."""
    return [unquote(mark.removeprefix(CONFLICT)) for mark in (row.get(DOUBTS) or "").split() if mark.startswith(CONFLICT)]


def describe_conflicts(row: Mapping[str, Any]) -> str:
    """Return that as the reason why a row is not Fine; empty if they agree."""
    return "; ".join(f"The files disagree on the {text}" for text in list_conflicts(row)[:1])


def list_programs(doubts: str, source: Source = INVENTORY) -> list[Program]:
    """Return the programs that `|doubts` holds. `source` is the row."""
    programs = (_parse_program(mark) for mark in doubts.split())
    return [program._replace(source=source) for program in programs if program]


def needs_node_names(doubts: str | None) -> bool:
    """Whether a row has a program on only some nodes. It finds these by name, so they cannot get placeholders as in other rows."""
    return any(program.node for program in list_programs(doubts or ""))


@partial(per_catalogue, maxsize=1 << 16)
def _parse_program(mark: str) -> Program | None:
    """Return the program of a mark; `None` if the mark is of another kind."""
    if mark.startswith(_PROGRAM_PREFIX):
        # In a file that another tool wrote, a part may be missing or misspelt. The program then counts as running.
        name, version, presence, node, column, *_ = map(unquote, f"{mark.removeprefix(_PROGRAM_PREFIX)},,,,".split(","))
        return Program(name, INVENTORY, _PRESENCES.get(presence, Presence.RUNNING), version, node, column) if name else None
    if mark.startswith(_OLD_MENTION_PREFIX):
        name, column, alone, *_ = map(unquote, f"{mark.removeprefix(_OLD_MENTION_PREFIX)},,".split(","))
        return Program(name, INVENTORY, Presence.RUNNING if alone else Presence.MENTIONED, column=column)
    if mark.startswith(_OLD_INSTANCE_PREFIX):
        pairs = (pair.partition(":") for pair in mark.removeprefix(_OLD_INSTANCE_PREFIX).split(","))
        with suppress(ValueError, KeyError):  # A release of a pack that is no longer there stays in doubt.
            return write_program({field: FIELDS[field].parse(unquote(text)) for field, _, text in pairs}, INVENTORY)
    if mark.count("?") == 2 and mark.endswith("?"):
        field, name, _ = map(unquote, mark.split("?"))
        program = Program(name, INVENTORY)
        # A cell that gave the row's own release, and has other words too, is no further program.
        if field in (WORKLOAD_PRODUCT, WORKLOAD_RELEASE) and (
            read_program(program) or (field == WORKLOAD_PRODUCT and is_unknown_software(name))
        ):
            return program
    return None


def list_releases(doubts: str) -> list[Facts]:
    """Return the facts of each application's release that runs or is installed, according to `|doubts`."""
    release_facts = [read_program(program) for program in list_programs(doubts) if program.presence is not Presence.MENTIONED]
    return [facts for facts in release_facts if WORKLOAD_RELEASE in facts]


def disputed_mark(field: str, value: Value) -> str:
    """Return the `|doubts` entry for one of the releases on which rows disagree."""
    return f"{field}!disputed:{quote(str(value), safe='')}"


def mark_versions(by_machine: Iterable[Iterable[Mapping[str, Any]]], column: str) -> set[str]:
    """Return the `|doubts` entries for a deployment whose rows in the inventory name several releases.

    If every machine that has a product has the same releases of it, these are instances side by side. Otherwise the rows disagree.
    `column` is the one that has the applications.
    """
    machines = [[row for row in rows if row.get(WORKLOAD_RELEASE)] for rows in by_machine]
    every_row = list(chain.from_iterable(machines))
    for product in {row.get(WORKLOAD_PRODUCT) for row in every_row}:
        release_sets = set()
        for machine in machines:
            releases = frozenset(row[WORKLOAD_RELEASE] for row in machine if row.get(WORKLOAD_PRODUCT) == product)
            if releases:
                release_sets.add(releases)
        if len(release_sets) > 1:
            return {disputed_mark(WORKLOAD_RELEASE, row[WORKLOAD_RELEASE]) for row in every_row}
    instances = (write_program(row, INVENTORY) for row in every_row)
    return {program_mark(instance.name, version=instance.version, column=column) for instance in instances}


def has_instances(doubts: str) -> bool:
    """Return whether `|doubts` has several releases side by side, and none on which rows disagree."""
    return len(list_releases(doubts)) > 1 and disputed_mark(WORKLOAD_RELEASE, "") not in doubts


def columns_read(packs: Iterable[Pack]) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the fields, and the listings, that the clauses of these packs read, in the order of the catalogue of fields."""
    names: set[str] = set()
    for pack in packs:
        for clause in pack.clauses:
            names.update(fields_read(clause, pack.matrices))
    fields = tuple(sort_field_names(names))
    listings_of_fields = {FIELDS[field].listing for field in fields}
    needed = listings_of_fields | names
    listings = tuple(name for name in LISTINGS if name in needed)
    return fields, listings


def topics_among(columns: Iterable[str]) -> list[str]:
    """Return the sorted topics that these columns describe."""
    return sorted({column.partition("|")[0] for column in columns} & TOPICS.keys())


def fields_bought(packs: Iterable[Pack]) -> set[str]:
    """Return the fields that record whether extended support was bought. Answers read them; the vendors' strict verdicts do not."""
    fields: set[str] = set()
    for pack in packs:
        for clause in pack.clauses:
            if clause.offer is not None:
                fields.update(fields_in(clause.offer.bought, pack.matrices))
    return fields


def identity_of_row(row: Mapping[str, Any]) -> ClusterIdentity:
    """Return the names in a row of a fleet."""
    row_nodes = row.get("nodes") or ()
    nodes = [(str(node.get("name") or ""), node.get(DOMAIN)) for node in row_nodes]
    return make_identity(row.get(CLUSTER_NAME), nodes, complete=row.get(complete_column("nodes")) is True, configured=False)


def deployment_of_row(row: Mapping[str, Any], source: Source | None = None) -> Deployment:
    """Convert a row to a deployment, with `source` as the source of each fact."""
    sources = (source,) if source is not None else ()
    listings = {}
    for name in LISTINGS:
        items, complete = row.get(name), row.get(complete_column(name)) is True
        if items is None and not complete:
            continue
        # Items with the same name stay separate, because the row determines how many there are.
        row_items = tuple(_read_item(item, number, sources) for number, item in enumerate(items or ()))
        listings[name] = Listing(items=row_items, complete=True, reason="", sources=sources) if complete else Listing(row_items)
    facts = read_facts(row, sources, of_item=False)
    return mark_namesakes(deployment_of(str(row[KEY]), facts, listings))


def deployment_with_doubts(row: Mapping[str, Any], source: Source | None = None) -> Deployment:
    """Convert a row to a deployment, including its `|doubts`. A field in doubt becomes `Unknown`, so that no default stands in for it."""
    deployment = deployment_of_row(row, source)._replace(terms=read_row_terms(row.get(TERMS)))
    doubts = row.get(DOUBTS) or ""
    origin = source or INVENTORY
    marks = [mark for mark in doubts.split() if not _parse_program(mark)]
    deployment = _with_unknown_facts(deployment, marks, origin)
    deployment = deployment.with_phrases(_list_interpretations(marks, deployment, origin))
    return with_row_programs(deployment, list_programs(doubts, origin))


def _with_unknown_facts(deployment: Deployment, marks: Sequence[str], origin: Source) -> Deployment:
    """Add an `Unknown` with its reason for each field in doubt, wherever the deployment or an item has no fact for it."""
    # By listing. `None` stands for the deployment itself.
    unknowns: dict[str | None, dict[str, Fact]] = {}
    for field in sorted(mark for mark in marks if mark in FIELDS):
        unknowns.setdefault(FIELDS[field].listing, {})[field] = Unknown(_reason_for_doubt(field, marks, origin), (origin,))
    if WORKLOAD_RELEASE in deployment.values and any(mark.startswith(f"{WORKLOAD_PRODUCT}?") for mark in marks):
        # The release shows the product, whatever name stands beside it.
        unknowns.get(None, {}).pop(WORKLOAD_PRODUCT, None)
    uncovered_systems = [mark.partition("=")[2].replace("_", " ") for mark in marks if "=" in mark]
    if uncovered_systems:
        unknowns.setdefault("nodes", {})[OS_RELEASE] = Unknown(f"the inventory names {', '.join(uncovered_systems)}", (origin,))
    if not unknowns:
        return deployment

    listings = {}
    for name, listing in deployment.listings.items():
        items = tuple(item._replace(facts={**unknowns.get(name, {}), **item.facts}) for item in listing.items)
        listings[name] = listing._replace(items=items)
    return deployment.with_own_facts({**unknowns.get(None, {}), **deployment.facts})._replace(listings=listings)


def _reason_for_doubt(field: str, marks: Sequence[str], origin: Source) -> str:
    unread = {mark.partition("?")[0] for mark in marks if "?" in mark}
    # One cell gives all fields of the platform.
    if field in unread or (field in _PLATFORM_FIELDS and not unread.isdisjoint(_PLATFORM_FIELDS)):
        return UNRECOGNISED
    prefix = disputed_mark(field, "")
    releases = [unquote(mark.removeprefix(prefix)) for mark in marks if mark.startswith(prefix)]
    if releases:
        return describe_dispute((release, origin) for release in releases)
    return f"{DISAGREE}: rows of the inventory differ or were not recognised"


def marks_of_release_sets(doubts: str) -> list[str]:
    """Return the marks of the cells that can mean several operating systems: `nodes.os.release?TEXT?CHOICES`, with some CHOICES."""
    marks = []
    for mark in doubts.split():
        is_unread_system = mark.startswith(f"{OS_RELEASE}?") and mark.count("?") == 2
        if is_unread_system and not mark.endswith("?"):
            marks.append(mark)
    return marks


def list_unread_systems(doubts: str) -> list[str]:
    """Return the cells that name no operating system of the packs. An appliance's is among them."""
    marks = (mark.split("?") for mark in doubts.split() if mark.startswith(f"{OS_RELEASE}?"))
    return [unquote(parts[1]) for parts in marks if parts[2:] == [""]]


def _list_interpretations(marks: Sequence[str], deployment: Deployment, source: Source) -> Iterator[ParsedPhrase]:
    """Yield what an answer quotes beside the facts: the cells that were not understood, and warnings."""
    for mark in marks:
        if mark.count("?") == 2:
            field, text, choices = map(unquote, mark.split("?"))
            yield ParsedPhrase(text, choices, (), source, field=field)
        elif mark == CONFIGURED_MARK:
            yield from _warn_of_releases(deployment, _CONFIGURED_WARNING, source)
        elif assumption := assumption_in(mark):
            yield from _warn_of_releases(deployment, f"assumed: {assumption}", source)
        elif mark == INFERRED_MARK and CLUSTER_SOFTWARE in deployment.values:
            yield explain_inference("a cluster in the inventory", {CLUSTER_SOFTWARE: deployment.values[CLUSTER_SOFTWARE]}, source)


def _warn_of_releases(deployment: Deployment, warning: str, source: Source) -> Iterator[ParsedPhrase]:
    for release in dict.fromkeys(node.values[OS_RELEASE] for node in deployment.nodes if OS_RELEASE in node.values):
        name = name_of(OS_RELEASE, release)
        yield ParsedPhrase(name, name, ((OS_RELEASE, release),), source, field=OS_RELEASE, warning=warning)


def _read_item(item: Mapping[str, Any], number: int, sources: tuple[Source, ...]) -> Item:
    facts = read_facts(item, sources, of_item=True)
    return item_of(str(item.get("name") or placeholder_name(number + 1)), facts)


@lru_cache(maxsize=64)
def _list_fields_in(columns: tuple[str, ...], *, of_item: bool) -> list[tuple[str, str]]:
    """Return the fields that these columns describe, in catalogue order, each with its `|absent` column."""
    names = {column.partition("|")[0] for column in columns}
    fields = [name for name in sort_field_names(names) if name in FIELDS]
    return [(field, absent_column(field)) for field in fields if (FIELDS[field].listing is not None) == of_item]


def read_facts(row: Mapping[str, Any], sources: tuple[Source, ...], *, of_item: bool) -> dict[str, Fact]:
    """Return the facts in the cells of a row, or of one of its items."""
    facts: dict[str, Fact] = {}
    for name, absent in _list_fields_in(tuple(row), of_item=of_item):
        value: Value | None = row.get(name)
        if value is not None:
            facts[name] = Known(value, sources)
        elif row.get(absent) is True:
            facts[name] = Absent(sources)
    return facts
