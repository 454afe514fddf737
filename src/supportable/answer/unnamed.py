"""Applies facts that name no machine to all nodes.

A `crm report` has one `sysinfo.txt` for all its nodes, and a forum thread one `/etc/os-release`. The strict verdict cannot use such facts.
The answer assumes they hold for every node, unless anything shows that the nodes differ.
"""

from __future__ import annotations

from supportable.answer.parts import Assumed
from supportable.facts.deployment import Deployment, Item, fact_of, values_of


def with_unnamed(deployment: Deployment) -> tuple[Deployment, Assumed | None]:
    """Return the deployment with these facts and the assumption made; unchanged and `None` if there are none or they disagree."""
    loose, nodes = deployment.unattributed, deployment.listing("nodes")
    facts = {field: fact_of([one for one in loose if one.field == field]) for field in dict.fromkeys(one.field for one in loose)}
    values = values_of(facts)
    lacking = tuple(field for field in facts if any(field not in one.facts for one in nodes.items))
    differ = any(one.values.get(field) != value for one in nodes.items for field, value in values.items() if field in one.facts)
    if not lacking or differ or len(values) < len(facts):
        return deployment, None
    items = tuple(Item(one.name, {**facts, **one.facts}, values | one.values) for one in nodes.items)
    assumed = Assumed(
        text=f"every node is configured like the machine in {loose[0].source.file}",
        fields=("nodes", *lacking),
        value=None,
        ask=False,
        why="The file does not say which machine it describes.",
    )
    return deployment._replace(listings={**deployment.listings, "nodes": nodes._replace(items=items)}), assumed
