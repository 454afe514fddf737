"""Finds the members of a Pacemaker cluster that may execute a fence device, and the fencing levels that are tried for a member.

A location constraint (`LocationScore`) gives a device a score on a node, and a negative sum of scores bans it there:

>>> setup = FencingSetup(devices=(), placements=(LocationScore("ipmi", -INFINITY, "n1"),))
>>> find_executors(Device("ipmi", "fence_ipmilan"), ["n1", "n2"], setup)
{'n1': False, 'n2': True}

`None` means that the evidence does not show the answer, as with a ban whose node could not be evaluated.

See register_if_fencing_device() in daemons/fenced/fenced_scheduler.c, and find_topology_for_host() in fenced_remote.c.
"""

import re
from collections.abc import Sequence

from supportable.evidence.fencing.records import INFINITY, Device, FencingSetup, Level, LocationScore, TargetKind

# What POSIX and Python read alike. A group is never repeated.
_PLAIN_PATTERN = re.compile(r"(?:(?:[\w.-]|\\[.-]|\[\^?(?:[\w.]-?){1,20}\])[*+?]?|[()|^$]){0,80}")
_CHOICES_MAX = 4
_NAME_MAX = 100


def find_executors(device: Device, members: Sequence[str], setup: FencingSetup) -> dict[str, bool | None]:
    """Return for each member whether it may execute the device. Any negative score forbids that, and not only -INFINITY."""
    placements = []
    for placement in setup.placements:
        applies = _applies(placement, device)
        if applies is None:
            # It may not be about this device, so its score is only possible, and on any node.
            placements.append(placement._replace(node=None))
        elif applies:
            placements.append(placement)
    return {member: _may_execute(member, placements, is_opt_in=setup.is_opt_in) for member in members}


def _applies(placement: LocationScore, device: Device) -> bool | None:
    names = (device.name, *device.parents)
    if not placement.is_pattern:
        return placement.resource in names
    # A pattern is compared with the outermost resource, and `!` inverts it.
    is_found = search_safely(placement.resource.removeprefix("!"), names[-1])
    return None if is_found is None else is_found != placement.resource.startswith("!")


def _may_execute(member: str, placements: Sequence[LocationScore], *, is_opt_in: bool) -> bool | None:
    """Add up a member's scores in the worst case and in the best. Return `None` if the two disagree."""
    certain_scores: list[int] = []
    possible_scores: list[int] = []
    for placement in placements:
        if placement.node is not None:
            names_member = placement.node.lower() == member.lower()
            is_for_member = not names_member if placement.on_other_nodes else names_member
            if not is_for_member:
                continue
        if placement.score is None:
            possible_scores += [-INFINITY, INFINITY]
        elif placement.node is None:
            possible_scores.append(placement.score)
        else:
            certain_scores.append(placement.score)
    at_worst = _is_allowed([*certain_scores, *(score for score in possible_scores if score < 0)], is_opt_in=is_opt_in)
    at_best = _is_allowed([*certain_scores, *(score for score in possible_scores if score >= 0)], is_opt_in=is_opt_in)
    return at_best if at_best == at_worst else None


def _is_allowed(scores: Sequence[int], *, is_opt_in: bool) -> bool:
    if not scores:
        return not is_opt_in
    return -INFINITY not in scores and sum(scores) >= 0


def list_topologies(member: str, setup: FencingSetup) -> list[list[Level]]:
    """Return each list of levels that Pacemaker may choose for a member. An empty one means that it may use any device.

    Levels with the member's exact name outrank all others. Which of several other matching targets counts is not defined.
    """
    by_target: dict[str, list[Level]] = {}
    for level in setup.levels:
        by_target.setdefault(level.target, []).append(level)
    if member in by_target:
        return [by_target[member]]
    topologies = []
    is_selected = False
    for levels in by_target.values():
        selects = _selects(levels[0], member, setup)
        if selects is not False:
            topologies.append(levels)
        is_selected |= selects is True
    return topologies if is_selected else [*topologies, []]


def _selects(level: Level, member: str, setup: FencingSetup) -> bool | None:
    if level.kind is TargetKind.PATTERN:
        return search_safely(level.target, member)
    if level.kind is TargetKind.ATTRIBUTE:
        # Some versions of `pcs config` print no attributes.
        return (member, level.target) in setup.attributes if setup.attributes else None
    return level.target.lower() == member.lower()


def search_safely(pattern: str, name: str) -> bool | None:
    """Return whether a regular expression from evidence matches, or `None` if it is not simple enough to be quick.

    >>> search_safely("^db[0-9]+", "db12"), search_safely(".*web.*", "db1"), search_safely("(a+)+$", "aaa")
    (True, False, None)
    """
    pattern = pattern.removeprefix(".*").removesuffix(".*")
    repetitions = pattern.count("*") + pattern.count("+")
    choices = pattern.count("|") + pattern.count("?")
    may_be_slow = repetitions > 1 or choices > _CHOICES_MAX or len(name) > _NAME_MAX
    if may_be_slow or not _PLAIN_PATTERN.fullmatch(pattern):
        return None
    try:
        return re.search(pattern, name) is not None
    except re.error:
        return None
