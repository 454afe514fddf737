"""The small tables of the vocabularies that tell the answer, plans, cases and lint about single products."""

from __future__ import annotations

from collections.abc import Mapping

from supportable.facts.conditions import Condition
from supportable.facts.tuples import NamedTuple
from supportable.facts.vocabulary import ranked, table


class Candidates(NamedTuple):
    """The values that are tried for an unknown field where `when` holds, to find what fails with each of them."""

    field: str
    when: Condition
    values: tuple[str, ...]
    families: tuple[str, ...]
    rank: int


class ClusterService(NamedTuple):
    """`built_in`: it has no vendor apart from the system's. `kept_by_plans`: plans do not expect to replace it."""

    id: str
    built_in: bool = False
    kept_by_plans: bool = False


class OtherSystem(NamedTuple):
    """An operating system that no policy speaks of, and the words by which evidence names it."""

    name: str
    words: tuple[str, ...]


class ReleaseField(NamedTuple):
    """A further field that holds a release with a life cycle, and the name of the product."""

    field: str
    name: str


class MinorReleases(NamedTuple):
    """Where the last days of fixes for the minor releases of a family of systems are.

    The pack whose first document is `document` has a matrix named after `table`, and one for each of the `offers` that can be bought.
    `editions` has the offer that an edition includes.
    """

    family: str
    name: str
    document: str
    table: str
    offers: tuple[str, ...]
    editions: Mapping[str, str]


def candidates() -> tuple[Candidates, ...]:
    """Return what is tried for unknown fields, in that order."""
    return ranked("candidates")


def cluster_service(value: object) -> ClusterService:
    """Return what is known of a value of `cluster.service`."""
    return next((entry for entry in table("cluster_services") if entry.id == value), ClusterService(str(value)))


def systems_without_policy() -> tuple[OtherSystem, ...]:
    """Return the operating systems that no policy speaks of."""
    return table("other_systems")


def release_fields() -> tuple[ReleaseField, ...]:
    """Return the fields with a life cycle, besides the releases of hypervisor, system and workload."""
    return table("release_fields")


def minor_releases(family: str) -> MinorReleases | None:
    """Return where the days of a family's minor releases are."""
    return next((entry for entry in table("minor_releases") if entry.family == family), None)


def impossible_combinations() -> tuple[Condition, ...]:
    """Return the conditions that hold only for systems that nobody could build."""
    return table("impossible")
