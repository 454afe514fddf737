"""The record of the vocabulary table `system_roles`, and the look-ups in it."""

import re
from collections.abc import Collection, Sequence
from typing import NamedTuple

from supportable.facts.field_names import OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.vocabulary import table

_WITH_VERSION = re.compile(r"(.+?) v?([0-9][0-9.]*)")


class SystemRole(NamedTuple):
    """Software that ends with its operating system: its names in lower case, its versions, and the families of that system.

    Without versions or families, any fit.
    """

    names: tuple[str, ...]
    versions: tuple[str, ...]
    families: tuple[str, ...] = ()

    def is_named(self, name: str, version: str) -> bool:
        """Return whether a name and a version, which may be empty, mean this software."""
        return name.casefold() in self.names and (not version or not self.versions or version in self.versions)

    def is_part_of(self, system: object) -> bool:
        """Return whether a release of an operating system includes this software."""
        return not self.families or any(system in FIELDS[OS_RELEASE].family(family) for family in self.families)


def find_roles(text: str) -> list[SystemRole]:
    """Return the roles that a text names, with or without a version, if it names nothing else."""
    versioned = _WITH_VERSION.fullmatch(text.removesuffix(" R2"))
    name, version = versioned.groups() if versioned else (text, "")
    roles: Sequence[SystemRole] = table("system_roles")
    return [role for role in roles if role.is_named(name, version)]


def is_foreign_role(text: str, systems: Collection[object]) -> bool:
    """Return whether a text names a role that one of these operating systems does not include. It is then some other software.

    >>> is_foreign_role("RDS", ["rhel-9"]), is_foreign_role("RDS", ["windows-server-2022"]), is_foreign_role("nginx", ["rhel-9"])
    (True, False, False)
    """
    roles = find_roles(text)
    if not roles:
        return False
    return not all(any(role.is_part_of(system) for role in roles) for system in systems)
