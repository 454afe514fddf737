"""Finds the release that some nodes of a cluster have reached, and that the others can reach without new machines.

If one node has SLES 15 SP7 and the other SP6, the second catches up by installing SP7. A node is given as its view: its own facts and those
of its cluster, by field. The "levels" of a release are the release itself and its updates, such as the service pack.
"""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT
from supportable.facts.item_names import is_placeholder_name
from supportable.facts.scopes import KnownValues
from supportable.formatting.words import joined
from supportable.upgrades.parts import Hop, HopChain, Method
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, is_update, release_name, releases_for
from supportable.upgrades.successors import SERVICE_PACK_OF, Successor, successors_of

_NAMES_MAX = 4


class CatchUp(NamedTuple):
    """The `change` that leads to the newest node's release and updates, and the names of the nodes that are `behind` it or `done`."""

    change: KnownValues
    behind: tuple[str, ...]
    done: tuple[str, ...]
    hops: tuple[Hop, ...]
    """The upgrade path of the node that is furthest behind."""
    target: Successor | None
    """The release with its dates; `None` for an update that has none of its own."""

    @property
    def is_in_place(self) -> bool:
        """Whether it is made on the present machines, node by node or with the cluster stopped."""
        return all(hop.is_in_place for hop in self.hops)


def describe_replacing(behind: Iterable[str]) -> str:
    """Say what to do instead of an upgrade if the nodes that are behind are to leave. They need not have names.

    >>> describe_replacing(["a"])
    'If a is being replaced, move its roles, remove it from the cluster and the file, and plan again.'
    """
    names = [name for name in behind if not is_placeholder_name(name)]
    if len(names) == 1:
        return f"If {names[0]} is being replaced, move its roles, remove it from the cluster and the file, and plan again."
    nodes = joined(names) if 0 < len(names) <= _NAMES_MAX else "the nodes that are behind"
    return f"If {nodes} are being replaced, move their roles, remove them from the cluster and the file, and plan again."


def list_levels(field: str) -> tuple[str, ...]:
    """Return the field of a release and those of its updates, the coarsest first."""
    return (field, *(update for update, release in RELEASE_FIELD_OF.items() if release == field))


def find_lag(node: KnownValues, other: KnownValues, field: str) -> str:
    """Return the field of the release or update in which a node is behind another; empty if it is not known to be."""
    for level in list_levels(field):
        value, other_value = node.get(level, ABSENT), other.get(level, ABSENT)
        if value == other_value:
            continue
        if value is ABSENT:
            return ""
        # Several products may have their versions in one field, and those cannot be compared.
        product = releases_for(level, node)
        if product != releases_for(level, other):
            return ""
        if product and is_update(product, value, other_value):
            return ""  # 8.0.2 and 8.0.3 are the same release.
        return level if is_later(level, value, other_value) else ""
    return ""


def is_behind(node: KnownValues, other: KnownValues, field: str) -> bool:
    """Return whether a node has an earlier release than another, or the same with an earlier service pack."""
    return find_lag(node, other, field) in (field, SERVICE_PACK_OF.get(field))


def list_members(deployment: Deployment) -> dict[str, KnownValues]:
    """Return the view of each node, by its name."""
    return dict(zip((node.name for node in deployment.nodes), deployment.member_views(), strict=False))


def find_catch_up(field: str, deployment: Deployment) -> CatchUp | None:
    """Return what finishes an upgrade of the release in a field; `None` if none has begun, or if the vendor has no way in place."""
    return find_catch_up_among(field, list_members(deployment))


def find_catch_up_among(field: str, members: Mapping[str, KnownValues], *, in_place: bool = False) -> CatchUp | None:
    """Return what finishes an upgrade among these nodes. With `in_place`, it passes further releases if that avoids new machines."""
    newest = oldest = next((view for view in members.values() if field in view), {})
    for view in members.values():
        if find_lag(newest, view, field):
            newest = view
        if find_lag(view, oldest, field):
            oldest = view
    lag = find_lag(oldest, newest, field)
    if not lag:
        return None
    # Imported lazily for fast startup: few clusters are being upgraded.
    from supportable.upgrades.upgrade_paths import find_upgrade_path

    levels = list_levels(field)
    levels_to_change = levels[levels.index(lag) :]
    change = {level: newest[level] for level in levels_to_change if newest.get(level, ABSENT) is not ABSENT}
    hops = find_upgrade_path([oldest], change, in_place=in_place, any_source=True).hops
    if any(hop.method is Method.NEW_CLUSTER for hop in hops):
        return None
    behind = tuple(name for name, view in members.items() if find_lag(view, newest, field))
    with_release = [name for name, view in members.items() if field in view]
    done = tuple(name for name in with_release if name not in behind)
    return CatchUp(change, behind, done, hops, _find_successor(field, oldest, newest))


def has_rolling_procedure(field: str, deployment: Deployment) -> bool:
    """Return whether the nodes have two releases or updates in a field, and the vendor upgrades one to the other node by node."""
    members = list_members(deployment)
    catch_up = find_catch_up_among(RELEASE_FIELD_OF.get(field, field), members)
    if catch_up is None or next(iter(catch_up.change)) != field:
        return False
    values = {view[field] for view in members.values() if field in view}
    if len(values) != 2:
        return False
    # Imported lazily for fast startup: few clusters are being upgraded.
    from supportable.upgrades.upgrade_paths import is_path_confirmed

    path = HopChain(catch_up.hops)
    return not path.through and path.method is Method.ROLLING and is_path_confirmed(members[catch_up.behind[0]], path)


def _find_successor(field: str, oldest: KnownValues, newest: KnownValues) -> Successor | None:
    """Return the successor of the oldest node's release that the newest node has."""
    numbered, version = releases_for(field, newest), newest[field]
    for successor in successors_of(field, oldest):
        if numbered and isinstance(version, str) and is_update(numbered, version, dict(successor.facts)[field]):
            # The newest node has an update of this successor: keep the dates, but name the exact version.
            return successor._replace(name=release_name(field, newest) or successor.name, facts=((field, version),))
        reached = {field: oldest[field], **dict(successor.facts)}
        if all(newest.get(level, value) == value for level, value in reached.items()):
            return successor
    return None
