"""Derive facts for a fleet a column at a time, by the same rules as for one deployment (`facts/derived.py`).

For example, rows whose `workload.topology` is `real-application-clusters` get the `workload.product` `oracle-database`, unless they state
another. Every engine thus sees the same facts as `check`. The resulting columns depend only on the batch's schema, never on its rows, so a
rule adds its column even if no row gets a value.

A *topic* is something that a system uses, such as `uses.vm-snapshots`. Functions that return a `bool` say whether they added anything; the
rules are repeated until none does.
"""

from collections.abc import Iterable
from functools import reduce
from itertools import groupby, islice
from typing import Any

import numpy as np
import pyarrow as pa
import pyarrow.compute as pc

from supportable.facts import derived
from supportable.facts.builds import NODE_BUILD, PREVIEW, VERSION, BuildLookup, build_numbers
from supportable.facts.conditions import Is, Present
from supportable.facts.field_names import NODE_LEVEL_FIELDS, NODES, ROLLING_UPGRADE, WORKLOAD_RELEASE
from supportable.facts.rolling_upgrades import FIELDS_OF_LAYER, UNSPECIFIC_UPGRADES, list_differing_layers, value_for_layers
from supportable.facts.scopes import fits
from supportable.facts.topic_fields import topic_definitions
from supportable.fleet.engines.codes import read_flags
from supportable.fleet.engines.columns import FactBatch, FactColumns, Flags, as_array, as_flags
from supportable.fleet.engines.topics import add_fields_of_topics, mark_unused
from supportable.fleet.rows.normal_form import absent_column, complete_column, topics_among

_UPGRADED = [field for fields in FIELDS_OF_LAYER.values() for field in fields]


def input_columns() -> set[str]:
    """Return the columns from which facts can be derived."""
    fields = {field for rule in derived.derivation_rules() for field, _ in rule.when}
    fields |= {derived.IS_HOST.field, *NODE_LEVEL_FIELDS, *NODE_LEVEL_FIELDS.values()}
    fields |= {ROLLING_UPGRADE, *_UPGRADED}
    for definition in topic_definitions().values():
        fields |= {definition.topic, *(setting.field for setting in definition.values_if_used)}
    return {name for field in fields for name in (field, absent_column(field))} | {complete_column(NODES)}


def with_derived(batch: Any, topics: Iterable[str] = ()) -> Any:
    """Add derived facts to a batch. Mark its topics, and these further ones, as not used where they are neither stated nor derived."""
    whole = FactColumns({name: batch.column(name) for name in batch.schema.names}, batch.num_rows)
    rows = _with_nodes(whole)
    add_fields_of_topics(rows)
    if rows.nodes is not None:
        _dispute_clashes(rows.nodes)
    _name_upgraded_layers(rows)
    _apply_rules(rows)
    # A release that was taken over from the nodes may meet the conditions of further rules.
    if _add_agreed_levels(rows):
        _apply_rules(rows)
    mark_unused(whole, topics)
    return _rebuild_batch(batch, rows)


def _with_nodes(whole: FactColumns) -> FactBatch:
    """Return the columns of the deployments together with those of their nodes, which are unpacked from the list column."""
    node_lists = whole.columns.get(NODES)
    if node_lists is None or pa.types.is_null(node_lists.type):
        return FactBatch(whole, None, np.zeros(whole.rows + 1, np.int64))
    node_counts = node_lists.value_lengths().fill_null(0).to_numpy(zero_copy_only=False)
    offsets = np.concatenate([[0], np.cumsum(node_counts)])
    structs = node_lists.flatten()
    names = [member.name for member in structs.type]
    return FactBatch(whole, FactColumns(dict(zip(names, structs.flatten(), strict=True)), len(structs)), offsets)


def _rebuild_batch(batch: Any, rows: FactBatch) -> Any:
    """Return a batch with the columns of `rows`, or the original one if none has changed."""
    whole, nodes, offsets = rows
    if nodes is not None and nodes.changed:
        structs = pa.StructArray.from_arrays([as_array(column) for column in nodes.columns.values()], names=list(nodes.columns))
        is_null = pa.array(~as_flags(batch.column(NODES).is_valid()))
        whole.columns[NODES] = pa.ListArray.from_arrays(pa.array(offsets, pa.int32()), structs, mask=is_null)
    elif not whole.changed:
        return batch
    return pa.RecordBatch.from_arrays([as_array(column) for column in whole.columns.values()], names=list(whole.columns))


def _dispute_clashes(nodes: FactColumns) -> None:
    """Make facts unknown that contradict each other, such as "not virtual" and a hypervisor, unless the node is a hypervisor's host."""
    for clash, other in derived.CLASHES:
        if nodes.has(clash.field) and nodes.has(other.field):
            both = nodes.test(clash.field, clash) & nodes.test(other.field, other)
            nodes.dispute((clash.field, other.field), both & ~nodes.test(derived.IS_HOST.field, derived.IS_HOST))


def _apply_rules(rows: FactBatch) -> None:
    tested_fields = {field for rule in derived.derivation_rules() for field, _ in rule.when}
    present_fields = set()
    for field in tested_fields:
        columns = rows.of(field)
        if columns is not None and columns.has(field):
            present_fields.add(field)
    derived.to_fixed_point(lambda rule: _apply_rule(rule, rows), present_fields)


def _name_upgraded_layers(rows: FactBatch) -> None:
    """Where a row states a rolling upgrade but not of what, name the layer in which its nodes differ, such as the operating system."""
    if ROLLING_UPGRADE not in rows.deployments.columns:
        return
    names_no_layer = rows.deployments.test(ROLLING_UPGRADE, Is(ROLLING_UPGRADE, UNSPECIFIC_UPGRADES))
    deployment_values = rows.deployments.list_values(NODE_LEVEL_FIELDS, names_no_layer)
    node_values = iter(rows.nodes.list_values(_UPGRADED, rows.spread(NODE_BUILD, names_no_layer)) if rows.nodes else ())
    node_counts = np.diff(rows.offsets)[names_no_layer]
    # One list for each row that names no layer. `node_values` has the nodes of these rows end to end, and each row takes its own.
    layers: list[list[object]] = []
    for values, count in zip(deployment_values, node_counts, strict=True):
        layers.append([*list_differing_layers(values, list(islice(node_values, count)))])
    for rule in derived.list_signs_of_layers():
        conditions_met = [rows.some(field, test) for field, test in rule.when if field != ROLLING_UPGRADE]
        matching_rows = reduce(np.logical_and, conditions_met, names_no_layer)
        for row in np.flatnonzero(matching_rows[names_no_layer]):
            layers[row].append(rule.value)
    rows.deployments.replace(ROLLING_UPGRADE, list(map(value_for_layers, layers)), names_no_layer)


def _add_agreed_levels(rows: FactBatch) -> bool:
    """Give each row with a complete list of nodes the application's release and updates that all its nodes name.

    The release comes first. Where the nodes do not all agree on a field that one of them states, the later fields are not taken over.

    Two nodes with SQL Server 2019 and cumulative update 5 give the row both facts. If one has 2017 instead, it gets neither.
    """
    complete = read_flags(rows.deployments.columns, complete_column(NODES), rows.deployments.rows)
    if rows.nodes is None or not complete.any():
        return False
    has_added, agree_so_far = False, complete
    for field, node_field in NODE_LEVEL_FIELDS.items():
        column = rows.nodes.columns.get(node_field)
        if column is None or (column.null_count == len(column) and field in rows.deployments.columns):
            continue
        agreed_values = pa.nulls(rows.deployments.rows, pa.string() if field == WORKLOAD_RELEASE else pa.int64())
        for value in column.unique().drop_null().to_pylist():
            agreed_values = pc.if_else(pa.array(rows.every(node_field, Is(node_field, (value,)))), value, agreed_values)
        nodes_agree = as_flags(agreed_values.is_valid())
        has_added |= rows.deployments.add(field, agreed_values, agree_so_far & nodes_agree)
        agree_so_far = agree_so_far & (nodes_agree | ~rows.some(node_field, Present(node_field)))
    return has_added


def _apply_rule(rule: derived.DerivationRule, rows: FactBatch) -> bool:
    """Apply a rule to all rows that meet its conditions."""
    target = rows.of(rule.field)
    if target is None:
        return False
    conditions_met = []
    for field, test in rule.when:
        if rows.of(field) is target:
            conditions_met.append(target.test(field, test))
        else:
            # One field is the deployment's and the other a node's. A condition on nodes needs only one of them.
            conditions_met.append(rows.spread(rule.field, rows.some(field, test)))
    selected = reduce(np.logical_and, conditions_met)
    if rule.lookup is not None:
        return _add_value_of_build(rule, rule.lookup, rows, selected)
    if rule.length is not None:
        return _add_name_length(rule, rule.length, rows, selected)
    if rule.quotient is not None:
        return _add_quotient(rule, rule.quotient, rows, selected)
    value = rule.value
    if rule.value_of is not None:
        copied = rows.deployments.columns.get(rule.value_of, pa.nulls(rows.deployments.rows))
        value = as_array(copied).take(rows.spread(rule.field, np.arange(rows.deployments.rows)))
    return target.add(rule.field, value, selected)


def _add_name_length(rule: derived.DerivationRule, name_length: derived.NameLength, rows: FactBatch, selected_rows: Flags) -> bool:
    """Give each selected row the length of the name in `name_length.field`, if that is above the rule's limit."""
    # The column must exist even if no row gets a value.
    has_added = rows.deployments.add(rule.field, 0, np.zeros_like(selected_rows))
    if not selected_rows.any():
        return has_added
    names = rows.deployments.columns[name_length.field].filter(pa.array(selected_rows)).to_pylist()
    lengths = np.zeros(len(selected_rows), np.int64)
    lengths[selected_rows] = [name_length.of(name) or 0 for name in names]
    for length in np.unique(lengths[lengths > 0]):
        has_added |= rows.deployments.add(rule.field, int(length), lengths == length)
    return has_added


def _add_quotient(rule: derived.DerivationRule, fields: derived.Quotient, rows: FactBatch, selected_rows: Flags) -> bool:
    """Give each selected row the quotient of its two numbers, if they have one."""
    unknown = pa.nulls(rows.deployments.rows, pa.int64())
    mask = pa.array(selected_rows)
    dividends, divisors = (rows.deployments.columns.get(field, unknown).filter(mask).cast("int64").to_pylist() for field in fields)
    quotients = pa.array(map(fields.of, dividends, divisors, strict=False), pa.int64())
    column = pc.replace_with_mask(unknown, mask, quotients)
    return rows.deployments.add(rule.field, column, as_flags(column.is_valid()))


def _add_value_of_build(rule: derived.DerivationRule, lookup: BuildLookup, rows: FactBatch, selected_rows: Flags) -> bool:
    """Give each selected row the value, such as the service pack, that a table of builds has for the row's oldest build.

    Builds are visited oldest first, and a row is settled by the first that it has. A node's build does not count if the application's
    own version is an older one of the same release: such a row gets no value.

    Nodes with the builds 15.0.4043.16 (cumulative update 5) and 15.0.4073.23 of SQL Server give the row the update 5.
    """
    # The column must exist even if no row gets a value.
    has_added = rows.deployments.add(rule.field, True if rule.field == PREVIEW else 0, np.zeros_like(selected_rows))
    build_columns = rows.of(lookup.field)
    if build_columns is None or not selected_rows.any():
        return has_added
    _, in_range = rule.when[-1]
    distinct_builds = build_columns.columns[lookup.field].unique().drop_null().to_pylist()
    builds = sorted((build for build in distinct_builds if fits(in_range, {lookup.field: build})), key=build_numbers)
    versions = rows.deployments.columns.get(VERSION, pa.nulls(0)).unique().drop_null().to_pylist() if lookup.field == NODE_BUILD else []

    def value_and_older_versions(build: str) -> tuple[int | None, tuple[str, ...]]:
        return lookup.value(rule.field, build), tuple(version for version in versions if lookup.gives_way(build, version))

    # Neighbouring builds with the same outcome are tested together.
    for (value, older_versions), similar_builds in groupby(builds, key=value_and_older_versions):
        has_build = rows.some(lookup.field, Is(lookup.field, tuple(similar_builds)))
        if older_versions:
            selected_rows = selected_rows & ~rows.some(VERSION, Is(VERSION, older_versions))
        if value is not None:
            has_added |= rows.deployments.add(rule.field, value, selected_rows & has_build)
        selected_rows = selected_rows & ~has_build
    return has_added


def derived_schema(schema: Any) -> Any:
    """Return the schema of a batch after derived facts have been added."""
    return with_derived(pa.RecordBatch.from_pylist([], schema)).schema


def possible_topics(schema: Any) -> list[str]:
    """Return the topics that the rows of a table may state, or that may follow from their fields."""
    return topics_among(derived_schema(schema).names)
