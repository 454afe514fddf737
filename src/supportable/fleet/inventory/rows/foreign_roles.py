"""Find server roles on an operating system that does not have them, such as `IIS 10` on RHEL, and mark them as not checked.

A role is part of its operating system, and normally needs no check of its own. But the role and the system may stand in different rows,
so the tally collects each role with the keys of its clusters, and they are compared only after the rows are merged.
"""

from __future__ import annotations

from typing import Any

from supportable.facts.field_names import NODES, SYSTEM
from supportable.facts.system_roles import is_foreign_role
from supportable.fleet.inventory.cells import is_among
from supportable.fleet.inventory.lazy_libraries import pc
from supportable.fleet.inventory.report import Tally
from supportable.fleet.rows import KEY, program_mark


def doubt_foreign_roles(batch: Any, tally: Tally) -> None:
    """Mark such roles in the tally. The batch has one row per cluster or machine, with its key and the list of its nodes."""
    if not tally.roles or NODES not in batch.schema.names:
        return
    nodes = batch.column(NODES)
    items = nodes.flatten()
    if items.type.get_field_index(SYSTEM) < 0:
        return
    systems = items.field(SYSTEM)
    keys = batch.column(KEY).take(pc.list_parent_indices(nodes))
    os_releases = systems.drop_null().unique().to_pylist()
    for role, keys_with_role in tally.roles.items():
        without_role = [system for system in os_releases if is_foreign_role(role, [system])]
        on_such_system = keys.filter(is_among(systems, without_role))
        tally.dispute(program_mark(role), keys_with_role.intersection(on_such_system.to_pylist()))
