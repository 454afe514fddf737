"""Reads what a text says of single nodes: `one node is physical, the other is a VM`.

A *statement* (a run of tokens with its facts) normally holds for all nodes. Here, the two statements of the example become one that
says that the nodes differ. Where that is not possible, as in `one node has fencing`, the clause counts as unrecognised ("doubtful").
"""

import re
from collections.abc import Iterator, Sequence

from supportable.ask.context.clauses import CLAUSE_ENDS, JOINING
from supportable.ask.statements.extracting import TextReading
from supportable.evidence.phrases.choosing import Span, Statement, places_in
from supportable.evidence.phrases.denials import find_absence
from supportable.facts.field_names import CLOUD, HYPERVISOR, VIRTUAL

_ONE_NODE_SUBJECT = re.compile(
    r"(?i)\b(?:(?:one|another|other|first|second|third) (?:node|member)|the other(?: one)?)"
    r"(?= (?:with|without|is|has|runs|on|in|as)\b)"
)
_SOME_RUN = re.compile(r"(?i)\b(?:some|most|several|many|a few)(?= of (?:[\w-]+ ){0,4}(?:nodes|hosts|servers|members) (?:run|are on)\b)")
_IS_VIRTUAL = re.compile(r"(?i) (?:is|as|in|with) (?:a )?(VM|virtual(?: machine| server)?)$")
_MACHINE_FIELDS = (VIRTUAL, HYPERVISOR, CLOUD, "nodes.os.architecture", "nodes.domain_role")
"""The fields in which nodes are told apart here. Releases are not: two of them may also be an upgrade, which `conflicts` decides."""


def separate_nodes(reading: TextReading) -> TextReading:
    """Return the statements with the differences between nodes. A clause that may hide a further difference becomes doubtful."""
    if not any(statement.node_variants for statement in reading.statements):
        # What some of the nodes run says nothing of the others.
        shares = (reading.text.span(*match.span()) for match in _SOME_RUN.finditer(reading.words))
        reading = reading._replace(doubtful=(*reading.doubtful, *filter(None, shares)))
    clauses = list(_list_clauses(reading))
    if not clauses:
        return reading
    for field in _MACHINE_FIELDS:
        reading = _split_by_node(reading, clauses, field)
    unrecognised_spans = []
    for clause in clauses:
        inside = [statement for statement in reading.statements if _is_inside(statement, clause)]
        # That one node has a safeguard, such as fencing, says nothing of the others.
        # `one node has no fence device` also says that the cluster has one.
        has_safeguard = len(clauses) == 1 and any(find_absence(statement.fields) and all(statement.fields.values()) for statement in inside)
        has_denial = any(statement.denied for statement in inside)
        if has_safeguard or has_denial or _is_dropped(reading, clause):
            unrecognised_spans.append(clause)
    return reading._replace(doubtful=(*reading.doubtful, *unrecognised_spans))


def _list_clauses(reading: TextReading) -> Iterator[Span]:
    """Yield each clause that is about one node."""
    words = [token.text for token in reading.text.tokens]
    subjects = (reading.text.span(*match.span()) for match in _ONE_NODE_SUBJECT.finditer(reading.words))
    starts = [span[0] for span in subjects if span]
    for first in starts:
        last = first + 1
        while last < len(words) and last not in starts and words[last] not in CLAUSE_ENDS:
            last += 1
        if words[last - 1] in JOINING:
            last -= 1
        yield first, last


def _list_values(reading: TextReading, clause: Span, field: str) -> Iterator[Statement]:
    """Yield each value of a field that a clause names, even if a phrase took its words."""
    indexes = range(*clause)
    for name in reading.text.names:
        if name.first in indexes and field in name.meanings[-1]:
            yield Statement(name.first, name.last, {field: name.meanings[-1][field]})
    # "VM" and "virtual" are not among the known names, because they mostly describe something else than a node.
    if field == VIRTUAL and (virtual := _IS_VIRTUAL.search(reading.written(*clause))):
        yield Statement(clause[1] - len(virtual[1].split()), clause[1], {VIRTUAL: True})


def _split_by_node(reading: TextReading, clauses: Sequence[Span], field: str) -> TextReading:
    """Give each node its own value of a field, if every clause names one and they differ."""
    node_statements: list[Statement] = []
    for clause in clauses:
        values = list(_list_values(reading, clause, field))
        if len(values) != 1:
            return reading
        node_statements += values
    if all(statement.fields == node_statements[0].fields for statement in node_statements):
        return reading

    indexes = places_in(statement.span for statement in node_statements)
    overlapping = [statement for statement in reading.statements if not indexes.isdisjoint(range(*statement.span))]
    if any(statement.denied or statement.node_variants for statement in overlapping):
        return reading
    # A phrase that reaches over several of the clauses has read the difference itself.
    kept = []
    for statement in reading.statements:
        is_replaced = statement in overlapping and any(_is_inside(statement, clause) for clause in clauses)
        if not is_replaced:
            kept.append(statement)
    variants = tuple(statement.fields for statement in node_statements)
    difference = Statement(node_statements[0].first, node_statements[-1].last, {}, node_variants=variants)
    statements = sorted((*kept, difference), key=lambda statement: statement.first)
    subjects = {first for first, _ in clauses}
    return reading._replace(
        statements=tuple(statements),
        recognised=reading.recognised | indexes | subjects,
        doubtful=tuple(span for span in reading.doubtful if not indexes.issuperset(range(*span))),
    )


def _is_dropped(reading: TextReading, clause: Span) -> bool:
    """Return whether a node's kind of machine gave no fact."""
    with_facts = [statement for statement in reading.statements if statement.all_facts or statement.node_variants]
    fact_tokens = places_in(statement.span for statement in with_facts)
    node_statements = (statement for field in _MACHINE_FIELDS for statement in _list_values(reading, clause, field))
    return any(fact_tokens.isdisjoint(range(*statement.span)) for statement in node_statements)


def _is_inside(statement: Statement, clause: Span) -> bool:
    return clause[0] <= statement.first and statement.last <= clause[1]
