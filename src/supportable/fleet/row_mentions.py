"""Adds to a deployment the releases that were found in cells which the inventory's mapping does not read, such as a column `Role`.

An operating system or a hypervisor that stands alone in such a cell becomes a fact, if the row has no other. Any other release, such as
"MySQL 8.0" within a sentence, stays a *mention*: words that the answer can quote. `inventory/rows/release_search.py` finds the releases.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from supportable.evidence.names.release_names import read_release_name
from supportable.evidence.names.written import Facts
from supportable.facts.deployment import Deployment, item_of
from supportable.facts.fact import Source, fact_for
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, SYSTEM, VIRTUAL
from supportable.facts.fields import FIELDS
from supportable.facts.programs import Presence, Program

_IS_HOST = "nodes.hypervisor_host"


class CellMention(NamedTuple):
    """The words for a release, their column, and whether a piece of the cell is nothing else."""

    name: str
    column: str
    is_alone: bool


def with_mentions(deployment: Deployment, mentions: Sequence[CellMention], source: Source) -> Deployment:
    """Return the deployment with each mention as facts or as words. `source` is the row."""
    for mention in mentions:
        facts = _read_for_machines(mention, deployment)
        if facts and not _has_rival(mention, facts, mentions, deployment):
            known = {field: fact_for(value, source) for field, value in facts.items()}
            nodes = deployment.nodes or [item_of(deployment.name, {})]
            deployment = deployment.with_nodes([node.with_facts({**known, **node.facts}) for node in nodes])
        else:
            program = Program(mention.name, source._replace(place=mention.column), Presence.MENTIONED, column=mention.column)
            deployment = deployment.with_programs((*deployment.programs, program))
    return deployment


def _has_rival(mention: CellMention, facts: Facts, mentions: Sequence[CellMention], deployment: Deployment) -> bool:
    """Whether another release would set one of the same fields, as when two cells name different operating systems."""
    others = (other for other in mentions if other.name != mention.name)
    return any(_read_for_machines(other, deployment).keys() & facts.keys() for other in others)


def _read_for_machines(mention: CellMention, deployment: Deployment) -> Facts:
    """Return the facts that a mention gives the nodes. There are none if a node has such a release already, or contradicts them."""
    releases = read_release_name(mention.name)
    if not mention.is_alone or len(releases) != 1:
        return {}
    facts = dict(releases[0])
    is_about_nodes = all(FIELDS[field].listing for field in facts)
    if not is_about_nodes:
        return {}
    if HYPERVISOR in facts and any(SYSTEM in node.facts for node in deployment.nodes):
        # A machine with an operating system is not the hypervisor, but a virtual machine on it.
        facts.pop(_IS_HOST, None)
        facts[VIRTUAL] = True
    for node in deployment.nodes:
        for field in facts.keys() & node.facts.keys():
            if field in (SYSTEM, HYPERVISOR_VERSION) or node.values.get(field) != facts[field]:
                return {}
    return facts
