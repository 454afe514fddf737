"""Gives facts new values in a deployment file, however the file spells them.

Free text is expanded where it changes: `os: RHEL 9.4` becomes `os: {release: rhel-9, minor_release: 6}`. A value that the file states once
for all nodes stays there, unless the nodes differ afterwards.

A statement is one written value, which may state several facts. The statements of the changed facts are rewritten first, then the values
that are still missing are added. If the result does not read back as intended, the file is refused.
"""

from collections import Counter
from collections.abc import Mapping, Sequence

from supportable.facts.fact import ABSENT, THIS_MACHINE, Absence, Value
from supportable.facts.field_names import NODES
from supportable.facts.fields import FIELDS
from supportable.facts.item_names import item_key
from supportable.plan.model.chosen_values import FactValue
from supportable.plan.rewrite.deployment import LocatedFile, full_name, parse_located, tables_of
from supportable.plan.rewrite.edits import insert_pair, replace_scalar
from supportable.plan.rewrite.offsets import TextEdit, find_comments
from supportable.plan.rewrite.rewriting import BY_HAND, FieldEdit, rewrite_text
from supportable.plan.rewrite.statements import Contents, Statement, contents_of, statements_of
from supportable.plan.rewrite.values import format_scalar, in_flow
from supportable.verdict.deciding import FactRef

Values = Mapping[FactRef, FactValue]


def with_values(text: str, file: str, new: Values) -> str:
    """Return the text of a deployment file with new values, where `None` is unknown. Every other fact stays.

    >>> print(with_values("{os: RHEL 9.4, nodes: [a]}", "d.yaml", {("nodes.os.minor_release", "a"): 6}))
    {os: {release: rhel-9, minor_release: 6}, nodes: [a]}
    """
    original = parse_located(text, file)
    before = contents_of(original)
    old = before.values
    changed = {fact_ref: value for fact_ref, value in _as_named_in(before, new).items() if value != old.get(fact_ref)}
    wanted = {**old, **changed}

    located = original if original.has_short_nodes else with_node_mappings(original)
    edits: list[TextEdit] = []
    for statement in statements_of(located, before):
        if any(_affects(fact_ref, statement) for fact_ref in changed):
            edits += _rewrite_statement(located, statement, wanted)
    located = _with_missing_values(located.with_edits(edits), wanted)

    after = contents_of(located)
    has_wanted_values = _has_values(after.values, wanted, changed)
    lost_comments = Counter(find_comments(text)) - Counter(find_comments(located.text))
    if not has_wanted_values or lost_comments or not _keeps_unrecognised_words(before, after, changed):
        original.refuse(BY_HAND, span=None, hint="make the changes by hand")
    return located.text


def _has_values(actual: Values, wanted: Values, changed: Values) -> bool:
    """Whether every fact has its wanted value. An unchanged fact that was `none` is not compared."""
    for fact_ref, value in wanted.items():
        is_compared = fact_ref in changed or value is not ABSENT
        if is_compared and actual.get(fact_ref) != value:
            return False
    return True


def _keeps_unrecognised_words(before: Contents, after: Contents, changed: Values) -> bool:
    """Whether the words that the reader does not recognise are the same as before, except those that a new value has replaced."""
    old = before.values
    filled_fields = {field for field, owner in changed if (field, owner) not in old}
    to_keep = {typed for typed, field in before.unrecognised.items() if field not in filled_fields}
    return to_keep <= after.unrecognised.keys() <= before.unrecognised.keys()


def _as_named_in(contents: Contents, new: Values) -> Values:
    """Return the values with the file's names for the nodes. A file without a list of nodes describes one unnamed machine."""
    names = {item_key(NODES, name): name for name in contents.nodes}
    is_one_machine = any(observation.item == THIS_MACHINE for observation in contents.observations)
    renamed: dict[FactRef, FactValue] = {}
    for (field, owner), value in new.items():
        name = owner
        if owner is not None and FIELDS[field].listing == NODES:
            name = THIS_MACHINE if is_one_machine else names.get(item_key(NODES, owner), owner)
        renamed[field, name] = value
    return renamed


def _affects(fact_ref: FactRef, statement: Statement) -> bool:
    """Whether a statement has a fact, or is free text in the place of the fact's group."""
    field, owner = fact_ref
    return fact_ref in statement.fact_refs or (field.startswith(f"{statement.name}.") and statement.node in (None, owner))


def _rewrite_statement(located: LocatedFile, statement: Statement, wanted: Values) -> list[TextEdit]:
    """Return the edits after which a statement has the wanted values of its own field or group, and says nothing else."""
    name, span = statement.name, statement.value
    own_values: dict[str, Value | Absence] = {}
    for field in dict.fromkeys(field for field, _ in statement.fact_refs):
        value = _common_value([(field, owner) for other, owner in statement.fact_refs if other == field], wanted)
        if value is not None and (field == name or field.startswith(f"{name}.")):
            own_values[field] = value
    if name in own_values and span.kind == "scalar":
        return replace_scalar(located, span, own_values[name])
    if name in FIELDS:
        return [TextEdit(span.start, span.end, format_scalar(own_values[name], json=located.json) if name in own_values else "null")]
    group = {field.removeprefix(f"{name}."): format_scalar(value, json=located.json) for field, value in own_values.items()}
    return [TextEdit(span.start, span.end, in_flow(group, located.json))]


def _common_value(fact_refs: Sequence[FactRef], wanted: Values) -> FactValue:
    """Return the value that all these facts are to have; `None` if they differ."""
    values = {wanted.get(fact_ref) for fact_ref in fact_refs}
    return values.pop() if len(values) == 1 else None


def _with_missing_values(located: LocatedFile, wanted: Values) -> LocatedFile:
    """Add the wanted values that the file does not state: once for all nodes if it has no entries for them, or else for each."""
    contents = contents_of(located)
    stated = contents.values
    missing = []
    for fact_ref, value in wanted.items():
        if value is not None and stated.get(fact_ref) != value:
            missing.append(FieldEdit(*fact_ref, value))
    nodes = contents.nodes or [THIS_MACHINE]
    if located.has_short_nodes or not contents.nodes:
        for field in dict.fromkeys(change.field for change in missing):
            fact_refs = [(field, node) for node in nodes]
            value = _common_value(fact_refs, wanted)
            if value is not None:
                located = located.with_edits(_state_for_all_nodes(located, field, value))
                missing = [change for change in missing if (change.field, change.item) not in fact_refs]
    if any(FIELDS[change.field].listing == NODES for change in missing):
        located = with_node_mappings(located)
    return parse_located(rewrite_text(located.text, located.file, missing), located.file)


def _state_for_all_nodes(located: LocatedFile, field: str, value: Value | Absence) -> list[TextEdit]:
    """Return the edits that state a node field outside the list: in its group if the file has that, or else by its shortest key."""
    text = format_scalar(value, json=located.json)
    for prefix, table in tables_of(located.root, ""):
        for key, span in table.pairs:
            if full_name(prefix, key.text) == field and span.text == "null":
                return replace_scalar(located, span, value)
        if prefix and field.startswith(prefix):
            return insert_pair(located, table, field.removeprefix(prefix), text)
    short_key = field.removeprefix(f"{NODES}.")
    return insert_pair(located, located.root, short_key if full_name("", short_key) == field else field, text)


def with_node_mappings(located: LocatedFile) -> LocatedFile:
    """Return the file with a mapping, which can take fields, for each node that it only counts or names."""

    def mapping(name: str) -> str:
        return in_flow({"name": format_scalar(name, json=located.json)}, located.json)

    nodes = located.written_nodes
    if nodes is None:
        return located
    if nodes.text.isdigit():
        entries = [mapping(name) for name in contents_of(located).nodes]
        return located.with_edits([TextEdit(nodes.start, nodes.end, in_flow(entries, located.json))])
    return located.with_edits([TextEdit(node.start, node.end, mapping(node.text)) for node in nodes.children if node.kind == "scalar"])
