"""The record of the vocabulary table `system_roles`."""

from typing import NamedTuple


class SystemRole(NamedTuple):
    """Software that ends with its operating system: its names in lower case, and the versions that it can have (empty: any)."""

    names: tuple[str, ...]
    versions: tuple[str, ...]

    def is_named(self, name: str, version: str) -> bool:
        """Return whether a name and a version, which may be empty, mean this software."""
        return name.casefold() in self.names and (not version or not self.versions or version in self.versions)
