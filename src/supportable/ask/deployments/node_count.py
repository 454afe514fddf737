"""Counts the nodes of the system that a question describes: 3 for "3 node RHEL 9 cluster".

The input is the question's statements, each a run of words with the facts that it gives. The count is the last number that is given
for the final size, or else the first number for the present size plus all nodes that are added.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from supportable.evidence.phrases.choosing import Span, Statement
from supportable.facts.field_names import NODES
from supportable.language.phrases import NODES_ADDED, NODES_IN_THE_END

NODES_MAX = 200
"""Three times any vendor's limit. A larger number is not read as a node count, because every release tried would copy the nodes."""


class NodeCount(NamedTuple):
    """The number of nodes and the statement that gives it. `unused` are the places of counts that contradict it or cannot be used."""

    number: int | None = None
    statement: Statement | None = None
    unused: Sequence[Span] = ()


def count_nodes(found: Sequence[Statement]) -> NodeCount:
    """Count the nodes that the system has after any additions."""
    now = _find_numbers(_outside_mixes(found), NODES)
    added = _find_numbers(found, NODES_ADDED)
    final = _find_numbers(found, NODES_IN_THE_END)
    unused = []
    if final:
        total, statement = final[-1]
    elif now:
        present, statement = now[0]
        total = present + sum(number for number, _ in added)
        unused = [other.span for number, other in now if number not in (present, total)]
    else:
        return NodeCount(unused=[other.span for number, other in added if number > 1])
    if not 0 < total <= NODES_MAX:
        return NodeCount(unused=[statement.span])
    return NodeCount(total, statement, unused)


def _outside_mixes(found: Sequence[Statement]) -> list[Statement]:
    """Leave out the statements between two kinds of node. In "one node A, two nodes B", the "two" does not count all nodes."""
    mixes = [statement for statement in found if statement.differ and statement.phrase is None]
    outside = []
    for statement in found:
        if not any(mix.first < statement.first < mix.last for mix in mixes):
            outside.append(statement)
    return outside


def _find_numbers(found: Sequence[Statement], key: str) -> list[tuple[int, Statement]]:
    """Return the numbers that are stated for a key, or else the first that is implied."""
    stated, implied = [], []
    for statement in found:
        if isinstance(number := statement.fields.get(key), int):
            stated.append((number, statement))
        if isinstance(number := statement.implied.get(key), int):
            implied.append((number, statement))
    return stated or implied[:1]
