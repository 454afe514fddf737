"""Decides which missing files of a support archive are worth reporting, and what to call them.

An archive's layout lists many items (things to read, such as the package list), and most archives lack some. A missing `cib.xml`
matters only if the other files show that the machine may have Pacemaker. Items are told apart by their `ItemRole`.
"""

from __future__ import annotations

from collections.abc import Sequence

from supportable.evidence.layouts.layout import SECTION, Item, Role
from supportable.evidence.readers.reader import Found
from supportable.facts.fact import ABSENT, Observation, is_unknown_value

NAMES = {Role.PACKAGES: "the package list", Role.CIB: "cib.xml"}
"""The items whose files have different names from one system to the next."""


def expected_roles(records: Sequence[Found]) -> set[Role]:
    """Return the roles of the items that an archive should have, given what the readers found in it.

    An item is not expected if another file gave its main fact, as `pcs config` shows the CIB's setting for fencing.
    """
    # A field also counts as shown if its value is "absent", or is one that no policy knows.
    fields = {entry.field for entry in records if isinstance(entry, Observation) or is_unknown_value(entry)}
    values = {(entry.field, entry.value) for entry in records if type(entry) is Observation}
    present_fields = {field for field, value in values if value is not ABSENT}
    runs_corosync = ("cluster.stack", "corosync") in values
    has_pacemaker = "nodes.cluster_stack_version" in present_fields or ("cluster.service", "pacemaker") in values
    may_have_pacemaker = runs_corosync and "nodes.cluster_stack_version" not in fields
    roles = {Role.PACKAGES}
    if "nodes.os.release" not in fields:
        roles.add(Role.SYSTEM)
    if (has_pacemaker or may_have_pacemaker) and "cluster.fencing_enabled" not in fields:
        roles.add(Role.CIB)
    if runs_corosync or (has_pacemaker and "cluster.stack" not in fields):
        roles.add(Role.COROSYNC)
    return roles


def usual_file(item: Item) -> str:
    """Return the path under which a missing item is reported.

    >>> usual_file(Item("*/cib.xml", "cib.xml")), usual_file(Item("ha.txt#cibadmin -Q"))
    ('cib.xml', 'ha.txt')
    """
    files = [path.partition(SECTION)[0] for path in item.paths]
    return next((file for file in files if "*" not in file), files[0])


def short_name(item: Item) -> str:
    """Return what the answer calls an expected item."""
    return NAMES.get(item.role) or item.paths[0].rpartition("/")[2]
