"""Reads what a text says of single nodes: `one node is physical, the other is a VM`.

A *statement* (a run of tokens with its facts) normally holds for all nodes. Here, the two statements of the example become one that
says that the nodes differ. Where that is not possible, as in `one node has fencing`, the clause counts as unrecognised ("doubtful").
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from supportable.ask.context.clauses import CLAUSE_ENDS, JOINING
from supportable.ask.statements.extracting import Statements
from supportable.evidence.phrases.choosing import Span, Statement, places_in
from supportable.evidence.phrases.denials import find_absence
from supportable.facts.field_names import CLOUD, HYPERVISOR, VIRTUAL

_OF_ONE_NODE = re.compile(
    r"(?i)\b(?:(?:one|another|other|first|second|third) (?:node|member)|the other(?: one)?)"
    r"(?= (?:with|without|is|has|runs|on|in|as)\b)"
)
_SOME_RUN = re.compile(r"(?i)\b(?:some|most|several|many|a few)(?= of (?:[\w-]+ ){0,4}(?:nodes|hosts|servers|members) (?:run|are on)\b)")
_IS_VIRTUAL = re.compile(r"(?i) (?:is|as|in|with) (?:a )?(VM|virtual(?: machine| server)?)$")
_KINDS_OF_MACHINE = (VIRTUAL, HYPERVISOR, CLOUD, "nodes.os.architecture", "nodes.domain_role")
"""The fields in which nodes are told apart here. Releases are not: two of them may also be an upgrade, which `conflicts` decides."""


def separate_nodes(read: Statements) -> Statements:
    """Return the statements with the differences between nodes. A clause that may hide a further difference becomes doubtful."""
    if not any(statement.differ for statement in read.found):
        # What some of the nodes run says nothing of the others.
        shares = (read.text.span(*match.span()) for match in _SOME_RUN.finditer(read.words))
        read = read._replace(doubtful=(*read.doubtful, *filter(None, shares)))
    clauses = list(_list_clauses(read))
    if not clauses:
        return read
    for field in _KINDS_OF_MACHINE:
        read = _split_by_node(read, clauses, field)
    doubtful = []
    for clause in clauses:
        inside = [statement for statement in read.found if _is_inside(statement, clause)]
        # That one node has a safeguard, such as fencing, says nothing of the others.
        has_safeguard = len(clauses) == 1 and any(map(_states_a_safeguard, inside))
        has_denial = any(statement.denied for statement in inside)
        if has_safeguard or has_denial or _is_dropped(read, clause):
            doubtful.append(clause)
    return read._replace(doubtful=(*read.doubtful, *doubtful))


def _list_clauses(read: Statements) -> Iterator[Span]:
    """Yield each clause that is about one node."""
    words = [token.text for token in read.text.tokens]
    subjects = (read.text.span(*match.span()) for match in _OF_ONE_NODE.finditer(read.words))
    starts = [span[0] for span in subjects if span]
    for first in starts:
        last = first + 1
        while last < len(words) and last not in starts and words[last] not in CLAUSE_ENDS:
            last += 1
        if words[last - 1] in JOINING:
            last -= 1
        yield first, last


def _list_values(read: Statements, clause: Span, field: str) -> Iterator[Statement]:
    """Yield each value of a field that a clause names, even if a phrase took its words."""
    places = range(*clause)
    for name in read.text.names:
        if name.first in places and field in name.meanings[-1]:
            yield Statement(name.first, name.last, {field: name.meanings[-1][field]})
    # "VM" and "virtual" are not among the known names, because they mostly describe something else than a node.
    if field == VIRTUAL and (virtual := _IS_VIRTUAL.search(read.written(*clause))):
        yield Statement(clause[1] - len(virtual[1].split()), clause[1], {VIRTUAL: True})


def _split_by_node(read: Statements, clauses: Sequence[Span], field: str) -> Statements:
    """Give each node its own value of a field, if every clause names one and they differ."""
    named: list[Statement] = []
    for clause in clauses:
        values = list(_list_values(read, clause, field))
        if len(values) != 1:
            return read
        named += values
    if all(statement.fields == named[0].fields for statement in named):
        return read

    places = places_in(statement.span for statement in named)
    overlapping = [statement for statement in read.found if not places.isdisjoint(range(*statement.span))]
    if any(statement.denied or statement.differ for statement in overlapping):
        return read
    # A phrase that reaches over several of the clauses has read the difference itself.
    kept = []
    for statement in read.found:
        is_replaced = statement in overlapping and any(_is_inside(statement, clause) for clause in clauses)
        if not is_replaced:
            kept.append(statement)
    difference = Statement(named[0].first, named[-1].last, {}, differ=tuple(statement.fields for statement in named))
    found = sorted((*kept, difference), key=lambda statement: statement.first)
    subjects = {first for first, _ in clauses}
    return read._replace(
        found=tuple(found),
        accounted=read.accounted | places | subjects,
        doubtful=tuple(span for span in read.doubtful if not places.issuperset(range(*span))),
    )


def _states_a_safeguard(statement: Statement) -> bool:
    # `one node has no fence device` also says that the cluster has one.
    return bool(find_absence(statement.fields)) and all(statement.fields.values())


def _is_dropped(read: Statements, clause: Span) -> bool:
    """Return whether a node's kind of machine gave no fact."""
    with_facts = [statement for statement in read.found if statement.all_facts or statement.differ]
    stating = places_in(statement.span for statement in with_facts)
    named = (statement for field in _KINDS_OF_MACHINE for statement in _list_values(read, clause, field))
    return any(stating.isdisjoint(range(*statement.span)) for statement in named)


def _is_inside(statement: Statement, clause: Span) -> bool:
    return clause[0] <= statement.first and statement.last <= clause[1]
