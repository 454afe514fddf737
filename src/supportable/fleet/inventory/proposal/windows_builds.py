"""Propose releases for cells that give only a Windows version, such as `Windows 6.3.9600`.

Most versions belong to a desktop release too, so they are taken for Windows Server only in an inventory that lists servers alone.
"""

from __future__ import annotations

from collections.abc import Iterable

from supportable.evidence.names import name_of
from supportable.evidence.readers.naming.windows_releases import server_builds
from supportable.facts.field_names import SYSTEM
from supportable.facts.fields import family_of
from supportable.fleet.inventory.columns.value_roles import facts_in
from supportable.fleet.inventory.mapping.known_exports import desktop_named
from supportable.policy.tables.exports import exports


def server_releases(texts: Iterable[str]) -> dict[str, str]:
    """Return the release for each text that is only a version, provided that other texts name Windows Server and none a desktop."""
    release_by_text, names_a_server = {}, False
    server_families = {family_of(release) for _, release in server_builds().values()}
    names_by_version = {version: name for export in exports() for version, name in export.shared_versions.items()}
    for text in texts:
        if desktop_named(text):
            return {}
        if version_and_build := _version_in(text):
            version, build = version_and_build
            builds = {number: release for number, (full, release) in server_builds().items() if full.startswith(f"{version}.")}
            if len(builds) > 1 and build not in builds:
                # Several releases share the version, and no server has this build.
                return {}
            # If one release has the version, the build shows only its service pack.
            release = builds.get(build) or next(iter(builds.values()), None)
            release_by_text[text] = name_of(SYSTEM, release) if release else names_by_version.get(f"{version}.{build}")
        else:
            names_a_server |= family_of(facts_in("system", text).get(SYSTEM)) in server_families
    if not names_a_server:
        return {}
    return {text: name for text, name in release_by_text.items() if name}


def _version_in(text: str) -> tuple[str, int] | None:
    """Return the version and the build number if a text has nothing else: `("6.3", 9600)` for `Windows 6.3.9600`."""
    for export in exports():
        match = export.version_cells.fullmatch(text) if export.version_cells else None
        if match and (match[2] or "").isdecimal():
            return match[1], int(match[2])
    return None
