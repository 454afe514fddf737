"""Finds the releases at which an upgrade has to stop.

The packs list upgrade paths. Each says that some change cannot be made directly, and names the release to go `via`. A Pacemaker cluster on
SLES 15 SP3 stops at SP6 on its way to SP7, because at most two service packs may be skipped. A route is a list of such hops, still without
their procedures; `upgrade_paths.py` adds those.
"""

from supportable.facts.scopes import KnownValues, fits
from supportable.facts.short_term import short_term_releases
from supportable.policy.tables.procedures import UpgradePath, upgrade_paths
from supportable.upgrades.outdated import outdated_by_upgrade
from supportable.upgrades.parts import Hop
from supportable.upgrades.releases import is_later, releases_between


def find_route(
    node: KnownValues, change: KnownValues, goal: KnownValues, *, new_cluster: bool = False, followed: tuple[UpgradePath, ...] = ()
) -> list[Hop]:
    """Return the hops that lead a node to a change. `goal` has the other changes that are made at the same time.

    The paths that are being `followed` are not taken again, which prevents cycles.
    """
    field = changed_field(change)
    if node.get(field) == change[field]:
        # The release is reached; an update may remain.
        remaining = _values_ahead(change, node)
        return find_route(node, remaining, goal, followed=followed) if remaining else []
    detour = find_detour(node, change, goal, new_cluster=new_cluster, followed=followed)
    if detour is None:
        return [Hop(change)]
    path, via = detour
    *earlier_hops, stop = find_route(node, via, goal={}, followed=(*followed, path))
    for hop in (*earlier_hops, stop):
        node = view_after(node, hop.change)
    # A path that names its stop is done. One that names none leads through each next release, and so applies again from there.
    followed_next = (*followed, path) if path.via else followed
    later_hops = find_route(node, change, goal, new_cluster=new_cluster, followed=followed_next)
    return [*earlier_hops, stop._replace(path=path), *later_hops]


def find_detour(
    node: KnownValues, change: KnownValues, goal: KnownValues, *, new_cluster: bool, followed: tuple[UpgradePath, ...] = ()
) -> tuple[UpgradePath, KnownValues] | None:
    """Return the first upgrade path that rules out the direct change, and the facts to reach first."""
    field = changed_field(change)
    for path in upgrade_paths():
        if path.field != field or path in followed:
            continue
        if new_cluster and not path.beside:
            continue  # The path binds only an upgrade in place.
        if not fits(path.before, node) or not fits(path.after, {**node, **goal, **change}):
            continue
        via = path.via or _find_next_stop(path, node, change)
        if via and _is_intermediate(via, node, change):
            return path, via
    return None


def _find_next_stop(path: UpgradePath, node: KnownValues, change: KnownValues) -> KnownValues:
    """Return the first release that a path does not let a change skip. From a long-term release, the next long-term one comes first."""
    field = path.field
    skipped = releases_between(field, node, change[field])
    if path.short_term:
        short_term = short_term_releases(field)
        # Such a path applies only from a short-term release, or on the last stretch to one.
        applies = node.get(field) in short_term or (change[field] in short_term and not skipped)
        skipped = releases_between(field, node, change[field], with_short_term=True) if applies else []
    return {field: skipped[0]} if skipped else {}


def _is_intermediate(via: KnownValues, node: KnownValues, change: KnownValues) -> bool:
    """Return whether `via` lies between the present values and the target of the change."""
    field = changed_field(via)
    if field not in _values_ahead(via, node):
        return False
    if field != changed_field(change):
        return True
    remaining = _values_ahead(change, via)
    return bool(remaining) and changed_field(remaining) in via


def view_after(node: KnownValues, change: KnownValues) -> KnownValues:
    """Return the view of a node after a hop, without what belonged to the release that it replaces."""
    outdated = outdated_by_upgrade(node, [changed_field(change)])
    kept = {field: value for field, value in node.items() if field not in outdated}
    return {**kept, **change}


def _values_ahead(change: KnownValues, node: KnownValues) -> KnownValues:
    """Return the values of a change that are later than those of a node."""
    return {field: value for field, value in change.items() if is_later(field, node.get(field), value)}


def changed_field(change: KnownValues) -> str:
    """Return the field that a change is about: its first. The others come with it, as a service pack comes with a release."""
    return next(iter(change))
