"""Finds the servers that only a list of packages shows, beside the application that is judged.

For example, `sqlplus` connects to Oracle Database, and `rpm -qa` lists `postgresql12-server`. That does not show that PostgreSQL 12
runs, so it is no fact. An answer names it if it has ended (`answer/asides.py`).
"""

from __future__ import annotations

from collections.abc import Collection

from supportable.evidence.concluding.machines import Machines
from supportable.evidence.findings import Findings
from supportable.evidence.names import name_of
from supportable.evidence.readers.reader import INSTALLED, Hint
from supportable.facts.field_names import PRODUCT, RELEASE
from supportable.facts.programs import Presence, Program


def list_installed_servers(found: Findings, resolved: Findings, written: Collection[str]) -> list[Program]:
    """Return them as installed programs, with the machine if it is known.

    In `found`, each package is still a `Hint`: a value that may not count. `resolved` has what did count.
    `written` are the deployment files.
    """
    products = resolved.values_of(PRODUCT)
    installed = [hint for hint in found.about(RELEASE, Hint) if hint.rank == INSTALLED]
    packages = [hint for hint in installed if hint.applications]
    # An upgrade often leaves the application's own old packages behind.
    of_others = [package for package in packages if products != set(package.applications)]
    judged_releases = resolved.values_of(RELEASE)
    only_installed = [package for package in of_others if package.value not in judged_releases]
    if not only_installed:
        return []
    machines = Machines(found, written)
    servers = []
    for package in only_installed:
        name = name_of(RELEASE, package.value)
        servers.append(Program(name, package.source, Presence.INSTALLED, node=machines.name(package) or ""))
    return servers
