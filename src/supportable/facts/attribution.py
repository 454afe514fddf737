"""Decides which node an observation is about.

A file without a host name is assigned to the machine on which its folder was collected, if a manifest records that. Otherwise it is
assigned to the only machine named nearest to it, by a file or by a folder with a listed node's name (as in a `crm report`). If several
machines are equally near, its observations are reported as unattributed.
"""

from collections.abc import Mapping, Sequence
from typing import cast

from supportable.facts.fact import THIS_MACHINE, NameList, NodeReport, Observation, UnclearInput
from supportable.facts.field_names import FROM_ANY_MEMBER
from supportable.facts.item_names import UNNAMED_MACHINE, item_key

_Machines = dict[str, str]
"""The names of machines, by `item_key`."""


def attribute_to_nodes[Entry: Observation | UnclearInput](
    observations: list[Entry], name_lists: list[NameList], collected: Sequence[NodeReport]
) -> tuple[list[Entry], list[Entry]]:
    """Assign `THIS_MACHINE` observations to a node; return the assigned observations, in order, and the remaining ones.

    The node is the one that collected the folder, or else the only one named nearest to the file, or else the only one listed. A folder
    with a listed node's name identifies that node, unless a file in it names another.
    """
    if all(observation.item != THIS_MACHINE for observation in observations):
        return observations, []
    members = {item_key("nodes", name): name for entry in name_lists if entry.listing == "nodes" for name in entry.names}
    machines_by_path = _find_machines_near(observations, members)
    collectors: dict[str, _Machines] = {}
    for bundle in collected:
        if bundle.machine != THIS_MACHINE:
            collectors.setdefault(bundle.folder, {}).setdefault(item_key("nodes", bundle.machine), bundle.machine)
    assigned, unassigned = [], []
    for observation in observations:
        if observation.item != THIS_MACHINE:
            assigned.append(observation)
            continue
        file = observation.source.file
        candidates = _look_up_nearest(file, collectors) or _look_up_nearest(file, machines_by_path) or members
        if len(candidates) > 1:
            unassigned.append(observation)
        else:
            machine = next(iter(candidates.values()), UNNAMED_MACHINE)
            assigned.append(cast("Entry", observation._replace(item=machine)))
    return assigned, unassigned


def _look_up_nearest(file: str, machines_by_path: Mapping[str, _Machines]) -> _Machines:
    """Return the machines of a file, or else those of the nearest folder above it that has any."""
    for path in list_path_and_parents(file):
        if path in machines_by_path:
            return machines_by_path[path]
    return {}


def _find_machines_near[Entry: Observation | UnclearInput](
    observations: Sequence[Entry], members: Mapping[str, str]
) -> dict[str, _Machines]:
    """Return the machines that each file and folder may be from, by key."""
    in_file: dict[str, _Machines] = {}
    for observation in observations:
        if observation.item and observation.field.startswith("nodes") and observation.field not in FROM_ANY_MEMBER:
            in_file.setdefault(observation.source.file, {}).setdefault(item_key("nodes", observation.item), observation.item)
    mentioned: dict[str, _Machines] = {}
    identified: dict[str, _Machines] = {}
    for file, machines in in_file.items():
        for folder in list_path_and_parents(file):
            for key, name in machines.items():
                mentioned.setdefault(folder, {}).setdefault(key, name)
                # A file that names several machines, such as a cluster's status, is the same on each of them.
                if len(machines) == 1:
                    identified.setdefault(folder, {}).setdefault(key, name)
    # A folder that is called like a node is from that node, unless a file in it identifies another.
    files = {observation.source.file for observation in observations if observation.item == THIS_MACHINE}
    for folder in {folder for file in files for folder in list_path_and_parents(file)[1:]}:
        key = item_key("nodes", folder.rpartition("/")[2])
        if member := members.get(key) or mentioned.get(folder, {}).get(key):
            identified.setdefault(folder, {key: member})
    return mentioned | identified


def with_node_name[Entry: Observation | UnclearInput](entry: Entry, bundle: NodeReport) -> Entry:
    """Replace a bundle's host name with its node name in an observation, so that the machine is not counted twice."""
    if not entry.item or not entry.field.startswith("nodes"):
        return entry
    is_host = item_key("nodes", entry.item) == item_key("nodes", bundle.host)
    if is_host and bundle.folder in list_path_and_parents(entry.source.file):
        return cast("Entry", entry._replace(item=bundle.machine))
    return entry


def list_path_and_parents(file: str) -> list[str]:
    """Return the file's path and those of all its parent folders, nearest first.

    >>> list_path_and_parents("a/b/cib.xml")
    ['a/b/cib.xml', 'a/b', 'a', '']
    """
    parts = file.split("/")
    return ["/".join(parts[:count]) for count in range(len(parts), -1, -1)]
