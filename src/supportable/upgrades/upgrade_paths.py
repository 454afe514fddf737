"""Finds the upgrade path from one release to another: through which releases, by which procedure, and with which prerequisites.

A Pacemaker cluster gets from SLES 15 SP3 to SP7 in two hops: to SP6 with the cluster stopped, then to SP7 node by node. `routes.py` finds
the stops; this module chooses between an upgrade in place and a new cluster ("beside" the old one), and describes each hop.

A node is given as its view: its own facts and those of its cluster, by field. A change maps fields to their new values.

Rules judge states, and two supported states need not have a direct upgrade between them. The path comes from the packs' tables of
procedures alone, so it needs neither an answer nor a planner.
"""

from collections.abc import Collection, Iterable, Sequence

from supportable.facts.fact import ABSENT
from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.scopes import KnownValues, fits
from supportable.facts.short_term import short_term_releases
from supportable.policy.tables.procedures import Procedure, procedures, upgrade_paths
from supportable.upgrades.parts import Hop, HopChain, Prerequisite, PrerequisiteState
from supportable.upgrades.prerequisites import UpgradeSituation, fit_procedure, prerequisites_of
from supportable.upgrades.releases import RELEASE_FIELD_OF, is_later, is_next, releases_between
from supportable.upgrades.routes import changed_field, find_detour, find_route, view_after


def find_upgrade_path(
    nodes: Sequence[KnownValues],
    change: KnownValues,
    *,
    goal: KnownValues | None = None,
    new_cluster: bool = False,
    node_count: int = 0,
    in_place: bool = False,
    assumed: Collection[str] = (),
    any_source: bool = False,
) -> HopChain:
    """Return the upgrade path for a change, whose first field is the one that changes; the others come with it.

    `nodes` are the views of the nodes that change. The first is the furthest behind, and prerequisites are checked on all.
    `goal` has the other changes that are made at the same time, and `new_cluster` says that one is built anyway.
    `node_count` is 0 if it is unknown. With `in_place`, it goes through further releases if that avoids new machines.
    The fields in `assumed` have only usual values, so an instruction that depends on them keeps its condition.
    A new cluster that the vendor documents is preferred to a way in place that we know only second-hand, unless `any_source` will do,
    as for an upgrade that has begun.
    """
    goal = goal or {}
    if not (new_cluster or in_place or any_source):
        new_cluster = _is_documented_only_on_new_cluster(nodes[0], change, goal)
    route = _route_for_all(nodes, change, goal, new_cluster=new_cluster)
    if in_place:
        route = _with_stops_in_place(route, nodes[0])
    if not new_cluster and _updates_only_for_a_way_in_place(route, nodes[0], goal):
        route = route[-1:]

    hops = []
    current_nodes = nodes
    for hop in route:
        if hop is route[-1]:
            hops.append(_describe_hop(hop, current_nodes, goal, new_cluster=new_cluster, node_count=node_count, assumed=assumed))
        else:
            # Intermediate releases are installed on the old cluster, before the other changes.
            hops.append(_describe_hop(hop, current_nodes, goal={}, new_cluster=False, node_count=node_count, assumed=assumed))
        current_nodes = [view_after(node, hop.change) for node in current_nodes]

    reasons = {hop.path.why for hop in hops if hop.path}
    if not reasons:
        return HopChain(tuple(hops))
    # A stop may be there to meet a prerequisite of the direct change. That is reported as not met today, and not as met after the stop.
    after, situation = {**nodes[0], **goal, **change}, UpgradeSituation(assumed)
    direct = prerequisites_of(changed_field(change), nodes, after, new_cluster=new_cluster, node_count=node_count, situation=situation)
    unmet = [prerequisite for prerequisite in direct if prerequisite.state is PrerequisiteState.CONTRADICTED]
    met_on_the_way = tuple(prerequisite for prerequisite in unmet if prerequisite.says in reasons)
    return HopChain(tuple(_without_met(hop, reasons) for hop in hops), met_on_the_way)


def may_skip_too_much(node: KnownValues, change: KnownValues, procedure: Procedure | None) -> bool:
    """Return whether a change skips releases, and neither its procedure allows that nor does the vendor name it as the next stop."""
    field = changed_field(change)
    if procedure is not None and procedure.may_skip:
        return False
    if field in RELEASE_FIELD_OF or not releases_between(field, node, change[field]):
        return False
    for path in upgrade_paths():
        is_vendors_path = path.field == field and path.source.vendor and fits(path.before, node)
        if is_vendors_path and path.via == {field: change[field]}:
            return False
    return True


def is_path_confirmed(node: KnownValues, upgrade_path: HopChain) -> bool:
    """Return whether the vendor's own procedure allows each hop of an upgrade path."""
    for hop in upgrade_path.hops:
        if hop.procedure is None or not hop.procedure.source.vendor or may_skip_too_much(node, hop.change, hop.procedure):
            return False
        node = view_after(node, hop.change)
    return True


def can_skip_short_term(stop: KnownValues, nodes: Iterable[KnownValues], target: KnownValues) -> bool:
    """Return whether a stop is a short-term release, although all nodes can reach a target without one."""
    field = changed_field(stop)
    short_term = short_term_releases(field)
    hops = (hop for node in nodes for hop in find_route(node, target, goal={}))
    return stop[field] in short_term and not any(hop.change.get(field) in short_term for hop in hops)


def _is_documented_only_on_new_cluster(node: KnownValues, change: KnownValues, goal: KnownValues) -> bool:
    """Return whether we have the vendor's document on a new cluster with another operating system, but not that on the upgrade."""
    if changed_field(change) != OS_RELEASE:
        return False
    after = {**node, **goal, **change}
    usual = _find_procedure(OS_RELEASE, node, after, new_cluster=False)
    if usual is None or usual.source.vendor:
        return False
    beside = _find_procedure(OS_RELEASE, node, after, new_cluster=True)
    return beside is not None and beside.source.vendor


def _without_met(hop: Hop, reasons: Collection[str]) -> Hop:
    """Drop the prerequisites that are met only because of the stops that were made for these reasons."""
    met = [prerequisite for prerequisite in hop.prerequisites if prerequisite.state is PrerequisiteState.MET]
    met_by_stops = [prerequisite for prerequisite in met if prerequisite.says in reasons]
    return hop._replace(prerequisites=tuple(prerequisite for prerequisite in hop.prerequisites if prerequisite not in met_by_stops))


def _route_for_all(nodes: Sequence[KnownValues], change: KnownValues, goal: KnownValues, *, new_cluster: bool) -> list[Hop]:
    """Return the route of the first node, which is furthest behind.

    Another node may have a later release of the application, which needs an update before it can go on. All nodes then meet at that
    update, provided that the first can reach it in place.
    """
    first = nodes[0]
    others = nodes[1:] if changed_field(change) == WORKLOAD_RELEASE else ()
    for node in others:
        release = node.get(WORKLOAD_RELEASE, ABSENT)
        is_ahead = is_later(WORKLOAD_RELEASE, first.get(WORKLOAD_RELEASE), release)
        if not is_ahead or not is_later(WORKLOAD_RELEASE, release, change[WORKLOAD_RELEASE]):
            continue
        next_hop, *later_hops = find_route(node, change, goal, new_cluster=new_cluster)
        begins_with_update = later_hops and RELEASE_FIELD_OF.get(changed_field(next_hop.change)) == WORKLOAD_RELEASE
        if begins_with_update:
            *earlier_hops, meeting = find_route(first, {WORKLOAD_RELEASE: release, **next_hop.change}, goal={})
            if _describe_hop(meeting, [first], goal={}, new_cluster=False, node_count=0).is_in_place:
                return [*earlier_hops, meeting._replace(path=next_hop.path), *later_hops]
    return find_route(first, change, goal, new_cluster=new_cluster)


def _updates_only_for_a_way_in_place(route: Sequence[Hop], node: KnownValues, goal: KnownValues) -> bool:
    """Return whether a route ends on a new cluster, and its stops are updates that only an upgrade in place would need."""
    stops = route[:-1]
    updates = [stop for stop in stops if stop.path is not None and not stop.path.beside and changed_field(stop.change) in RELEASE_FIELD_OF]
    if not stops or len(updates) < len(stops):
        return False
    for hop in stops:
        node = view_after(node, hop.change)
    change = route[-1].change
    procedure = _find_procedure(changed_field(change), node, {**node, **goal, **change}, new_cluster=False)
    return procedure is not None and procedure.beside


def _with_stops_in_place(route: Sequence[Hop], node: KnownValues) -> list[Hop]:
    """Return a route with further stops at the releases that could be skipped only on new machines."""
    hops = []
    for hop in route:
        while stop := _find_stop_in_place(node, hop.change):
            hops.append(Hop(stop))
            node = view_after(node, stop)
        hops.append(hop)
        node = view_after(node, hop.change)
    return hops


def _find_stop_in_place(node: KnownValues, change: KnownValues) -> KnownValues | None:
    """Return the latest release that a procedure reaches in place, if it falls short of a change."""
    field = changed_field(change)
    earlier = [{field: release} for release in reversed(releases_between(field, node, change[field]))]
    for stop in (change, *earlier):
        procedure = _find_procedure(field, node, {**node, **stop}, new_cluster=False)
        if procedure is not None and not procedure.beside:
            return None if stop is change else stop
    return None


def _describe_hop(
    hop: Hop, nodes: Sequence[KnownValues], goal: KnownValues, *, new_cluster: bool, node_count: int, assumed: Collection[str] = ()
) -> Hop:
    """Return a hop with its procedure and prerequisites."""
    field = changed_field(hop.change)
    after = {**nodes[0], **goal, **hop.change}
    procedure = _find_procedure(field, nodes[0], after, new_cluster=new_cluster)
    new_cluster = new_cluster or (procedure is not None and procedure.beside)
    updates = _list_updates_to_check(nodes[0], hop.change, new_cluster=new_cluster)
    situation = UpgradeSituation(assumed, _is_resumed(hop, nodes, node_count))
    from_notes = prerequisites_of(field, nodes, after, new_cluster=new_cluster, node_count=node_count, situation=situation)
    fitted = fit_procedure(procedure, nodes, situation) if procedure else None
    return hop._replace(procedure=fitted, prerequisites=(*updates, *from_notes))


def _is_resumed(hop: Hop, nodes: Sequence[KnownValues], node_count: int) -> bool:
    """Return whether only some nodes of the cluster still have to make a hop."""
    field = changed_field(hop.change)
    behind = sum(node.get(field) != hop.change[field] for node in nodes)
    return behind < max(len(nodes), node_count)


def _find_procedure(field: str, before: KnownValues, after: KnownValues, *, new_cluster: bool) -> Procedure | None:
    for procedure in procedures():
        if procedure.field != field or (new_cluster and not procedure.beside):
            continue
        if procedure.next_only and not is_next(field, before, after[field]):
            continue
        if fits(procedure.before, before) and fits(procedure.after, after):
            return procedure
    return None


def _list_updates_to_check(node: KnownValues, change: KnownValues, *, new_cluster: bool) -> list[Prerequisite]:
    """Return, as a prerequisite to check, an update that is needed first and that the node is not known to have.

    SQL Server 2016 needs SP3 on the way to 2022. If its service pack is not stated, that is no stop, but such a prerequisite.
    """
    without_updates = {**dict.fromkeys(RELEASE_FIELD_OF, 0), **node}
    detour = find_detour(without_updates, change, goal={}, new_cluster=new_cluster)
    if detour is None:
        return []
    path, _ = detour
    return [] if fits(path.before, node) else [Prerequisite(path.why, path.source)]
