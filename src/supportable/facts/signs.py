"""The vocabulary table `signs`, which maps resource agents, resource types, packages and similar names to facts."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.fact import Absence, Value
from supportable.facts.patterns import matches_wildcard
from supportable.facts.vocabulary import table

KINDS = (
    "agent",
    "resource_type",
    "property",
    "package",
    "kernel",
    "build",
    "module",
    "driver",
    "service",
    "feature",
    "company",
    "file",
    "settings",
)
"""The kinds of names. Each is a key of a table entry."""


class Sign(NamedTuple):
    """Any of `names` (lower case, with shell wildcards) indicates one of the `applications` and the facts in `shows`.

    A `secondary` application counts only if no other runs. For a package, `version` limits the matching versions, `version_in` is the field
    that receives the version, and `release` is a release id with `*` for the leading version numbers.

    A resource must have each of `parameters`, with a value that matches one of its patterns. The sign holds only if each field in `when`
    has one of its values. `numbers` pairs a field with the parameter whose whole number it receives.
    """

    kind: str
    names: tuple[str, ...]
    applications: tuple[str, ...]
    shows: tuple[tuple[str, Value | Absence], ...]
    secondary: bool
    version: str
    version_in: str
    release: str
    source: str
    parameters: tuple[tuple[str, tuple[str, ...]], ...] = ()
    when: tuple[tuple[str, tuple[Value | Absence, ...]], ...] = ()
    numbers: tuple[tuple[str, str], ...] = ()

    def list_parameters(self) -> list[str]:
        return [*(name for _, name in self.numbers), *(name for name, _ in self.parameters)]

    def accepts(self, parameters: Mapping[str, str]) -> bool:
        """Return whether a resource with these parameters has the sign."""
        return all(
            name in parameters and any(matches_wildcard(parameters[name].casefold(), pattern) for pattern in patterns)
            for name, patterns in self.parameters
        )


def signs_named(kind: str, name: str) -> list[Sign]:
    """Return the entries that match this name, ignoring case.

    >>> [sign.applications for sign in signs_named("agent", "ocf:mssql:ag")]
    [('sql-server',)]
    """
    exact, patterns = _index(kind)
    name = name.casefold()
    likely = ((pattern, sign) for parts, pattern, sign in patterns if all(map(name.__contains__, parts)))
    return [*exact.get(name, ()), *(sign for pattern, sign in likely if matches_wildcard(name, pattern))]


@per_catalogue
def _index(kind: str) -> tuple[dict[str, list[Sign]], list[tuple[list[str], str, Sign]]]:
    """Return the signs of a kind by exact name, and those with a pattern, each after the literal parts of that pattern."""
    exact: dict[str, list[Sign]] = {}
    patterns = []
    signs = [sign for sign in table("signs") if sign.kind == kind]
    for sign, name in ((entry, name) for entry in signs for name in entry.names):
        # Checking the literal parts first avoids compiling the pattern for most names.
        parts = name.partition("[")[0].replace("?", "*").split("*")
        if parts == [name]:
            exact.setdefault(name, []).append(sign)
        else:
            patterns.append((parts, name, sign))
    return exact, patterns
