"""Fits reports that arrive later (bundles or archives, each of one machine) to the nodes of a stored deployment.

The stored deployment may call a node `web1`, and the new report `web1-hb`. The new node then gets the earlier name, so that it updates
that node instead of adding one. The files are no longer at hand, so this uses the *record* (`NodeReport`) that each side keeps of its
reports. Names are compared by *key*: in lower case, without the domain.
"""

from collections.abc import Collection, Iterator, Sequence

from supportable.evidence.node_reports.members import find_by_suffix, find_node, find_unlisted, match_stand_ins, node_key, rename_record
from supportable.evidence.node_reports.non_members import mark_outside, may_belong
from supportable.facts.deployment import Deployment
from supportable.facts.fact import NodeReport


def place_reports(new: Deployment, old: Deployment, *, files: Sequence[str], reporting: Collection[str]) -> Deployment:
    """Return new evidence with the nodes' earlier names, or without its facts if it is all from non-members.

    `files` are those that it was read from. `reporting` are the nodes that have a report without a record in `old`.
    """
    if not _list_current(new):
        return new
    names = _match_names(new, old)
    new = new.map_nodes(lambda node: node._replace(name=names.get(node_key(node.name), node.name)))
    new = new._replace(collected=tuple(rename_record(record, names) for record in new.collected))

    has_only_reports = all(any(record.holds(file) for record in new.collected) for file in files)
    if has_only_reports and _are_outside(_list_current(new), old, reporting):
        return Deployment(new.name, collected=tuple(map(mark_outside, new.collected)))
    return new


def _list_current(deployment: Deployment) -> list[NodeReport]:
    """Return the record of the newest report of each named member."""
    current = [record for record in deployment.collected if record.use.is_current]
    return [record for record in current if record.machine]


def _match_names(new: Deployment, old: Deployment) -> dict[str, str]:
    """Return the earlier name of each new node that had another, by the key of its own."""
    # `sos clean` numbers the hosts anew in each report: the new `host0` may be the earlier `host1`. Then the node ids decide.
    for old_report in _list_current(old):
        if stand_ins := match_stand_ins(_list_current(new)[0], old_report):
            return stand_ins
    old_nodes, new_nodes = ({node_key(node.name): node.name for node in side.nodes} for side in (old, new))
    only_in_old = {key: name for key, name in old_nodes.items() if key not in new_nodes}
    only_in_new = new_nodes.keys() - old_nodes.keys()
    # Candidates as (later name, earlier name). The first that fits a node counts.
    pairs = list(_pair_names(new, old))
    pairs += [(later, earlier) for earlier, later in _pair_names(old, new)]
    if new.node_list.complete:
        pairs += [(find_by_suffix(name, list(new_nodes.values())), name) for name in only_in_old.values()]

    names = {}
    for later, earlier in pairs:
        if node_key(later) in only_in_new and node_key(earlier) in only_in_old:
            only_in_new.remove(node_key(later))
            names[node_key(later)] = only_in_old.pop(node_key(earlier))
    return names


def _pair_names(one: Deployment, other: Deployment) -> Iterator[tuple[str, str]]:
    """Yield the node of each report in one deployment, with each name that it may have in the other."""
    for record in _list_current(one):
        yield record.machine, record.host
        yield record.machine, find_node(record, _list_current(other))


def _are_outside(records: Sequence[NodeReport], old: Deployment, reporting: Collection[str]) -> bool:
    """Return whether all these reports are certainly of machines that are no members of the stored cluster."""
    if not old.node_list.complete:
        return False
    members = {node_key(node.name) for node in old.nodes}
    reported = {*map(node_key, reporting), *(node_key(record.machine) for record in _list_current(old))}
    unlisted = find_unlisted([*reported, *(record.machine for record in records)], members)
    return all(record.machine in unlisted and not may_belong(record, members - reported) for record in records)
