"""The small vocabulary tables with product-specific data for answers, plans, cases and lint."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition
from supportable.facts.vocabulary import ranked_table, table


class CandidateValues(NamedTuple):
    """The values to try for an unknown field where `when` holds, to find the rules that fail for all of them."""

    field: str
    when: Condition
    values: tuple[str, ...]
    families: tuple[str, ...]
    rank: int


class ClusterService(NamedTuple):
    """A cluster service. `built_in`: it comes from the operating system's vendor. `kept_by_plans`: plans do not expect to replace it."""

    id: str
    built_in: bool = False
    kept_by_plans: bool = False


class OtherSystem(NamedTuple):
    """An operating system that no policy covers, and the words that identify it in evidence."""

    name: str
    words: tuple[str, ...]
    is_dated: bool = False
    """Whether a pack has the dates of its releases, so that only the release can be missing."""
    collect: str = ""
    """How to find that release."""


class ReleaseField(NamedTuple):
    """A further field that holds a release with a life cycle, and the name of the product."""

    field: str
    name: str


LAYERS = ("application", "cluster", "operating-system", "platform")


class LayerField(NamedTuple):
    """A field that holds a product of the stack, and the template for the product's `name`.

    `fields` are all that identify such a product, `field` first. `other` is the name for the value `other`; without one it has no row.
    """

    layer: str
    field: str
    name: str
    fields: tuple[str, ...]
    other: str


class Maker(NamedTuple):
    """Who makes the product in `field` where `when` holds: an issuer, or with `with_system` the vendor of the operating system."""

    field: str
    when: Condition
    issuer: str
    with_system: bool
    name: str
    """The product's name in the stack, where that is not the name of the field's value."""


class MinorReleases(NamedTuple):
    """Locates the end-of-fixes dates for the minor releases of an operating system family.

    The pack whose first document is `document` has a matrix named after `table`, and one for each of the `offers`. `editions` maps an
    edition to the offer that it includes.
    """

    family: str
    name: str
    document: str
    table: str
    offers: tuple[str, ...]
    editions: Mapping[str, str]
    rule: str = ""
    """The requirement that fails once all updates of a minor release have ended."""
    stream_rules: Mapping[str, str] = {}
    """For `table` and the offers, the requirement that fails once a node's own stream has ended while a longer one is sold."""


def candidates() -> tuple[CandidateValues, ...]:
    """Return the candidate values for unknown fields, in the order in which they are tried."""
    return ranked_table("candidates")


def cluster_service(value: object) -> ClusterService:
    """Return the properties of a value of `cluster.service`."""
    return next((entry for entry in table("cluster_services") if entry.id == value), ClusterService(str(value)))


def is_added_cluster_software(value: object) -> bool:
    """Whether a value of `cluster.service` is a third party's product, and not the usual cluster service of an operating system."""
    service = cluster_service(value)
    return isinstance(value, str) and not (service.built_in or service.kept_by_plans)


def systems_without_policy() -> tuple[OtherSystem, ...]:
    """Return the operating systems that no policy covers."""
    return tuple(system for system in table("other_systems") if not system.is_dated)


def list_dated_systems() -> tuple[OtherSystem, ...]:
    """Return the operating systems of which the packs have only the life cycle."""
    return tuple(system for system in table("other_systems") if system.is_dated)


def release_fields() -> tuple[ReleaseField, ...]:
    """Return the fields with a life cycle, besides the releases of hypervisor, system and workload."""
    return table("release_fields")


def layer_fields() -> list[LayerField]:
    """Return the fields that hold the products of the stack, from the top layer down."""
    return sorted(table("layers"), key=lambda entry: LAYERS.index(entry.layer))


def makers() -> tuple[Maker, ...]:
    """Return the makers of the products that are not listed as third-party products."""
    return table("makers")


@per_catalogue
def minor_release_rules() -> frozenset[str]:
    """Return the ids of the requirements that a minor release still gets updates.

    Installing the next minor release is routine. So in answers and plans such a rule counts only
    once it fails: it asks for no fact, and only a superseded minor release has a deadline.
    """
    return frozenset(rule for entry in table("minor_releases") for rule in (entry.rule, *entry.stream_rules.values()) if rule)


def all_minor_releases() -> tuple[MinorReleases, ...]:
    """Return the entries of all families."""
    return tuple(table("minor_releases"))


def minor_releases(family: str) -> MinorReleases | None:
    """Return the location of the dates of a family's minor releases."""
    return next((entry for entry in table("minor_releases") if entry.family == family), None)


def impossible_combinations() -> tuple[Condition, ...]:
    """Return the conditions that hold only for impossible systems."""
    return table("impossible")


class ExpiryPhrase(NamedTuple):
    """A phrase that follows "when" and describes the expiry of these clauses, with placeholders as in `failed`."""

    says: str
    clauses: tuple[str, ...]


def find_expiry_phrase(clause: str) -> str:
    """Return the phrase for a clause's expiry, if a pack has one."""
    return next((entry.says for entry in table("endings") if clause in entry.clauses), "")
