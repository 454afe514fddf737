"""The vocabulary table `system_roles`: software that ends with its product, as AD FS with Windows Server and SSRS with SQL Server."""

import re
from collections.abc import Sequence
from typing import NamedTuple

from supportable.facts.field_names import OS_RELEASE, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.vocabulary import table

_WITH_VERSION = re.compile(r"(?P<name>.+?)(?: v?(?P<version>[0-9][0-9.]*))?(?: [Rr]2)?")
_WITH_YEAR = re.compile(r"(?P<name>\D+) (?P<release>20\d\d\b.*)")


class SystemRole(NamedTuple):
    """A role: its names in lower case, its versions, and the families of its product. Without versions or families, any fit."""

    names: tuple[str, ...]
    versions: tuple[str, ...]
    families: tuple[str, ...] = ()

    @property
    def application(self) -> str | None:
        """The application that it is a part of; `None` for a role of an operating system."""
        return next((family for family in self.families if FIELDS[WORKLOAD_RELEASE].family(family)), None)

    @property
    def releases_by_year(self) -> dict[str, str]:
        """The releases of its product that are named after a year, such as `2012-r2`."""
        field = FIELDS[WORKLOAD_RELEASE if self.application else OS_RELEASE]
        releases = (release for family in self.families for release in field.family(family))
        return {year[0]: release for release in releases if (year := re.search(r"20\d\d.*", release))}

    def has_version(self, version: str) -> bool:
        """Return whether a version after its name still means this software. `SSRS 2016` is a release of its application."""
        return not self.application and (not self.versions or version in self.versions)


def match_role(text: str) -> SystemRole | None:
    """Return the role that a text names, with or without a version, if it names nothing else.

    >>> match_role("IIS 10.0").families, match_role("SSRS").application, match_role("IIS 10, MongoDB 4.4")
    (('windows', 'azure-local'), 'sql-server', None)
    """
    parts = _WITH_VERSION.fullmatch(text)
    if parts is None:
        return None
    roles: Sequence[SystemRole] = table("system_roles")
    # "PowerShell 5.1" is a whole name, since PowerShell alone may be another program.
    if whole := next((role for role in roles if text.casefold() in role.names), None):
        return whole
    named = (role for role in roles if parts["name"].casefold() in role.names)
    return next((role for role in named if parts["version"] is None or role.has_version(parts["version"])), None)


def name_release_of_part(text: str) -> str | None:
    """Return a name for the release of an application, if a text gives it by one of its parts.

    >>> name_release_of_part("SSRS 2016 SP3"), name_release_of_part("SSRS"), name_release_of_part("AD FS 2016")
    ('sql-server 2016 SP3', None, None)
    """
    parts = _WITH_YEAR.fullmatch(text)
    role = match_role(parts["name"]) if parts else None
    return f"{role.application} {parts['release']}" if parts and role and role.application else None


def find_system_of_role(text: str) -> str | None:
    """Return the release of the operating system whose year a role has in its name.

    >>> find_system_of_role("AD FS 2012 R2"), find_system_of_role("AD FS"), find_system_of_role("IIS 10")
    ('windows-server-2012-r2', None, None)
    """
    parts = _WITH_YEAR.fullmatch(text)
    role = match_role(text) if parts else None
    return role.releases_by_year.get(parts["release"].lower().replace(" ", "-")) if parts and role else None
