"""Add derived facts to the batches of a fleet, by running `facts/derived.py` once for each kind of row.

For example, rows whose `workload.topology` is `real-application-clusters` get the `workload.product` `oracle-database`, unless they state
another. Every engine thus sees the same facts as `check`. The resulting columns depend only on the batch's schema, never on its rows, so a
rule adds its column even if no row gets a value.

Rows, or nodes, are of one *kind* if deriving cannot tell their own facts apart. A *topic* is something that a system uses, such as
`uses.vm-snapshots`. One that is not stated, derived or in doubt counts as not used.
"""

from collections.abc import Hashable, Iterable, Sequence
from functools import partial
from itertools import pairwise
from typing import Any, NamedTuple

import pyarrow as pa

from supportable.facts import derived
from supportable.facts.fact import Absent, Known, Unknown, Value
from supportable.facts.field_names import NODES
from supportable.facts.fields import FIELDS, TOPICS, sort_field_names
from supportable.facts.scopes import fits
from supportable.facts.topic_fields import Facts
from supportable.fleet.engines.arrow import type_of_field
from supportable.fleet.engines.codes import Columns, columns_of, number_values
from supportable.fleet.engines.listings import ListingItems, unpack_items
from supportable.fleet.engines.row_codes import distinct_rows
from supportable.fleet.rows.normal_form import DOUBTS, INVENTORY, absent_column, complete_column, read_facts, topics_among

_IN_DOUBT = Unknown("the inventory leaves it in doubt", (INVENTORY,))
"""It has a source, so nothing is derived in its place."""


class _SharedFacts(NamedTuple):
    """The facts of some rows or nodes: those of each kind, and for each row or node the index of its kind."""

    by_kind: list[Facts]
    kinds: list[int]


def input_columns() -> set[str]:
    """Return the columns that deriving facts reads."""
    fields = derived.list_fields_used() | derived.list_tested_texts().keys()
    return {*fields, *map(absent_column, fields), NODES, complete_column(NODES)}


def with_derived(batch: Any, topics: Iterable[str] = ()) -> Any:
    """Add derived facts to a batch. Mark its topics, and these further ones, as not used where they are neither stated nor derived."""
    columns = columns_of(batch)
    nodes = unpack_items(columns, batch.num_rows, NODES)
    possible_fields = derived.fields_from(_fields_among([*columns, *nodes.columns]))
    fields = sort_field_names({*topics_among(topics), *filter(_is_rewritten, possible_fields)})
    if not fields:
        return batch
    of_rows = _read_kinds(columns, batch.num_rows, of_item=False)
    of_nodes = _read_kinds(nodes.columns, nodes.total, of_item=True)
    of_rows, of_nodes = _derive(of_rows, of_nodes, nodes)
    columns = _write_facts(columns, [field for field in fields if FIELDS[field].listing is None], of_rows)
    if nodes.columns:
        node_columns = _write_facts(nodes.columns, [field for field in fields if FIELDS[field].listing == NODES], of_nodes)
        structs = pa.StructArray.from_arrays(list(node_columns.values()), list(node_columns))
        columns[NODES] = pa.ListArray.from_arrays(pa.array(nodes.offsets, pa.int32()), structs, mask=columns[NODES].is_null())
    return pa.record_batch(columns)


def _fields_among(names: Iterable[str]) -> set[str]:
    """Return the fields that these columns describe."""
    return {field for name in names if (field := name.removesuffix(absent_column(""))) in FIELDS}


def _is_rewritten(field: str) -> bool:
    return field in TOPICS or field in derived.list_fields_used()


def _read_kinds(columns: Columns, count: int, *, of_item: bool) -> _SharedFacts:
    """Return the stated facts of `count` rows or nodes, as far as deriving reads them."""
    fields = _fields_among(columns)
    texts = fields & derived.list_tested_texts().keys()
    # Each cluster has a name of its own, and many have doubts of their own, so only what deriving sees of those may count.
    seen = [pa.array(number_values(columns, field, count, partial(_test_text, field))) for field in texts]
    seen.append(pa.array(number_values(columns, DOUBTS, count, _list_doubted_topics)))
    exact = [name for field in filter(_is_rewritten, fields) for name in (field, absent_column(field)) if name in columns]
    kinds, first_rows = distinct_rows([*seen, *(columns[name] for name in exact)], count)

    names = {*exact, *texts, *map(absent_column, texts), DOUBTS}
    cells = {name: column.take(first_rows).to_pylist() for name, column in columns.items() if name in names and column.null_count < count}
    by_kind = []
    for kind in range(len(first_rows)):
        row = {name: values[kind] for name, values in cells.items()}
        facts = read_facts(row, (), of_item=of_item)
        doubted = [topic for topic in _list_doubted_topics(row.get(DOUBTS) or "") if row.get(topic) is None]
        by_kind.append(facts | dict.fromkeys(doubted, _IN_DOUBT))
    return _SharedFacts(by_kind, kinds.tolist())


def _test_text(field: str, text: str) -> Hashable:
    """Return all that the rules see of a text: which of their conditions it meets, and the lengths that they take from it."""
    rules = derived.list_tested_texts()[field]
    are_met = [fits(test, {field: text}) for rule in rules for tested_field, test in rule.when if tested_field == field]
    lengths = [rule.length.of(text) for rule in rules if rule.length is not None]
    return (*are_met, *lengths)


def _list_doubted_topics(doubts: str) -> frozenset[str]:
    return frozenset(TOPICS.keys() & doubts.split())


def _derive(of_rows: _SharedFacts, of_nodes: _SharedFacts, nodes: ListingItems) -> tuple[_SharedFacts, _SharedFacts]:
    """Return the facts of the rows and of the nodes with the derived ones. Neither the order of nodes nor their number changes those."""
    new_rows, new_nodes = _SharedFacts([], []), _SharedFacts([], [])
    # For each case so far: the row's new kind, and the new kind for each old kind of its nodes.
    new_kinds: dict[Hashable, tuple[int, dict[int, int]]] = {}
    for row_kind, (start, end), is_complete in zip(of_rows.kinds, pairwise(nodes.offsets.tolist()), nodes.complete.tolist(), strict=True):
        node_kinds = of_nodes.kinds[start:end]
        case = (row_kind, frozenset(node_kinds), is_complete)
        if case not in new_kinds:
            whole = dict(of_rows.by_kind[row_kind])
            members = {kind: dict(of_nodes.by_kind[kind]) for kind in node_kinds}
            derived.add_derived_facts(whole, list(members.values()), are_all_nodes=is_complete)
            new_kinds[case] = len(new_rows.by_kind), {old: new for new, old in enumerate(members, len(new_nodes.by_kind))}
            new_rows.by_kind.append(whole)
            new_nodes.by_kind.extend(members.values())
        new_row_kind, new_node_kinds = new_kinds[case]
        new_rows.kinds.append(new_row_kind)
        new_nodes.kinds.extend(map(new_node_kinds.__getitem__, node_kinds))
    return new_rows, new_nodes


def _write_facts(columns: Columns, fields: Sequence[str], shared: _SharedFacts) -> dict[str, Any]:
    """Return the columns with new ones for these fields."""
    # Most cells have no fact, so each column starts with what that means.
    count = len(shared.by_kind)
    values: dict[str, list[Value | None]] = {field: [False if _is_switch(field) else None] * count for field in fields}
    absent: dict[str, list[bool | None]] = {field: [field in TOPICS or None] * count for field in fields}
    for kind, facts in enumerate(shared.by_kind):
        for field in facts.keys() & values.keys():
            fact = facts[field]
            if isinstance(fact, Absent):
                absent[field][kind] = True
            else:
                values[field][kind] = fact.value if isinstance(fact, Known) else None
                absent[field][kind] = None

    written, kinds = dict(columns), pa.array(shared.kinds, pa.int64())
    for field in fields:
        # No signed type holds all values of such a column.
        is_unsigned = field in columns and columns[field].type == pa.uint64()
        written[field] = pa.array(values[field], pa.uint64() if is_unsigned else type_of_field(field)).take(kinds)
        if _is_switch(field):
            written.pop(absent_column(field), None)
        else:
            written[absent_column(field)] = pa.array(absent[field], pa.bool_()).take(kinds)
    return written


def _is_switch(field: str) -> bool:
    """Return whether a field is a yes/no topic. The engines read that from one column, in which "absent" is "no"."""
    return field in TOPICS and FIELDS[field].kind == "boolean"


def derived_schema(schema: Any) -> Any:
    """Return the schema of a batch after derived facts have been added."""
    return with_derived(pa.RecordBatch.from_pylist([], schema)).schema


def possible_topics(schema: Any) -> list[str]:
    """Return the topics that the rows of a table may state, or that may follow from their fields."""
    return topics_among(derived_schema(schema).names)
