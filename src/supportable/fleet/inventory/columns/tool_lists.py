"""Recognises the list of installed software of a known tool by its headers, which `names/exports.yaml` has under `software_lists`.

>>> find_tool_list(["agent.name", "package.name", "package.version", "package.path"])
ToolList(program='package.name', machine='agent.name', details=['package.version'], ignored=['package.path'])
"""

import re
from collections.abc import Sequence
from typing import NamedTuple

from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.mapping.known_exports import known_exports

VERSION_AFTER_DASH = r" - (?P<version>\d\S*)$"
"""Ends a line of GLPI's list of versions: `Node.js - 18.20.4`."""


class ToolList(NamedTuple):
    """The columns of a list with one row for each machine and program."""

    program: str
    machine: str | None
    details: list[str]
    """The version, release and publisher of the program."""
    ignored: list[str]
    """Those that only seem to describe the machine, such as a program's folder, or the cluster of the tool itself."""


def find_tool_list(headers: Sequence[str]) -> ToolList | None:
    """Return the columns of the first known list whose program and signs are among the headers."""

    def select(*patterns: str) -> list[str]:
        return [header for pattern in patterns for header in headers if re.fullmatch(pattern, header, re.IGNORECASE)]

    for tool in known_exports()["software_lists"].values():
        if not all(map(select, (tool["program"], *tool["signs"]))):
            continue
        program, details = select(tool["program"])[0], select(*tool["details"])
        ignored = [header for header in select(*tool["ignored"]) if header not in (program, *details)]
        others = [header for header in headers if header not in (program, *details, *ignored)]
        machines = [*select(*tool.get("machine", ())), *guess_roles(others).get("machine", ())]
        return ToolList(program, next(iter(machines), None), details, ignored)
    return None
