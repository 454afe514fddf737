"""Finds the hosts for which Pacemaker would use a fence device.

They are in the device's `pcmk_host_list` (`n1 n2`) or `pcmk_host_map` (`n1:1;n2:2,3`, each host with its ports). Its `pcmk_host_check`
says whether Pacemaker goes by those lists, asks the device, or uses it for all hosts. Names must be equal apart from their case: a short
name does not stand for one with a domain.

It follows can_fence_host_with_device() and build_port_aliases() in daemons/fenced/fenced_commands.c, in 2.1.5 and after 3.0.2.
"""

import re
from typing import NamedTuple

from supportable.evidence.fencing.records import Device

_STATIC, _DYNAMIC, _STATUS, _NO_CHECK = _CHECKS = ("static-list", "dynamic-list", "status", "none")
_WORD = re.compile(r"[\w.-]+")
# One entry of a map, such as `n2:2,3`, and the sign between its host and its ports. A backslash escapes the next character.
_MAPPING = re.compile(r"(?:\\.|[^\s;])+")
_ASSIGNMENT = re.compile(r"(?<!\\)[:=]")
# What people, templates and `sos clean` put in place of a name.
_MASK = re.compile(r"[^\w.,:=-]|\.\.|xxx|redacted|removed|masked|hidden|obfuscated", re.IGNORECASE)


class Hosts(NamedTuple):
    """The hosts of a device, in lower case."""

    listed: frozenset[str] = frozenset()
    ports: frozenset[str] = frozenset()
    """The right sides of a map, which Pacemaker accepts as names too."""
    uncertain: frozenset[str] = frozenset()
    """The names that some versions find in a malformed map."""
    others: bool | None = False
    """Whether it is used for all other hosts, or `None` if the device decides that."""

    def include(self, node: str) -> bool | None:
        """Return whether the device is used for a node, or `None` if that is not shown."""
        name = node.lower()
        if name in self.uncertain:
            return None
        return name in self.listed or name in self.ports or self.others


def find_hosts(device: Device) -> Hosts:
    """Return the hosts of a device.

    >>> hosts = find_hosts(Device("d", "fence_apc", host_map="N1:1;n2:2,3"))
    >>> hosts.include("n1"), hosts.include("n2.example.org")
    (True, False)
    """
    has_list = device.host_list is not None or device.host_map is not None
    usual_check = _STATIC if has_list else _DYNAMIC
    check = (device.host_check or usual_check).lower()
    if check == _NO_CHECK:
        return Hosts(others=True)
    if check == _STATIC or (has_list and has_invalid_check(device)):
        return _read_lists(device.host_list or "", device.host_map or "")
    if check == _DYNAMIC and device.own_hosts and device.host_map is None:
        return _read_lists(device.own_hosts, "")
    return Hosts(others=None)


def has_invalid_check(device: Device) -> bool:
    """Return whether Pacemaker rejects the device's `pcmk_host_check`, and so uses it for no host."""
    check = device.host_check or _STATIC
    return check.lower() not in _CHECKS and not is_masked(check)


def is_masked(name: str) -> bool:
    """Return whether a word stands in for a name that was hidden.

    >>> is_masked("<node1>"), is_masked("db1.XXXX.com"), is_masked("db1")
    (True, True, False)
    """
    return _MASK.search(name) is not None


def _read_lists(host_list: str, host_map: str) -> Hosts:
    listed, ports, uncertain = set(), set(), set()
    for entry in re.findall(r"[^\s,;]+", host_list.lower()):
        # An entry ends at the first character that no name has, as in `node:domain`.
        word = _WORD.match(entry)
        listed.add(word[0] if word and not is_masked(entry) else entry)
    for mapping in _MAPPING.findall(host_map.lower()):
        *names, port = _ASSIGNMENT.split(mapping)
        if len(names) == 1 and port:
            listed.add(names[0])
            ports.add(port)
        elif names:
            # In `a:1,b:2`, older versions take `1,b` for the name, and newer ones `a`.
            listed.update(names)
            uncertain.update(names)
        elif is_masked(mapping):
            listed.add(mapping)
    return Hosts(frozenset(listed), frozenset(ports), frozenset(uncertain))
