"""Says which product and release a whole name stands for, whether a pack or the table of programs has its dates.

>>> [(release.product.title, release.version) for release in map(find_release, ("Postgres 12", "tomcat 8.5"))]
[('PostgreSQL', '12'), ('Apache Tomcat', '8.5')]

The functions with `listed` in their names ask only the table of programs. It also lists the databases that distributions ship,
although a pack has their vendors' dates. Generated names, such as WordPress, count only with `is_software`, and for `is_appliance`.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from enum import Enum, auto
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from supportable.facts.catalogue import BUILT_IN, Scope, per_catalogue
from supportable.facts.fact import ABSENT
from supportable.facts.field_names import HYPERVISOR, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import family_of
from supportable.facts.instances import is_users_release
from supportable.facts.programs import Presence, Program
from supportable.facts.system_roles import match_role
from supportable.names import name_of
from supportable.names.host_versions import RELEASE_FIELDS
from supportable.names.named_values import Facts
from supportable.names.written import OTHER, read_value
from supportable.program_dates.own_lists import is_listed_product
from supportable.program_dates.records import Origin, ProgramMatch, ProgramProduct

if TYPE_CHECKING:
    from supportable.program_dates.table import ProgramTable


class Kind(Enum):
    """What a product is to a system. One product may be several of these."""

    APPLICATION = auto()
    OPERATING_SYSTEM = auto()
    HYPERVISOR = auto()
    APPLIANCE = auto()
    COMPONENT = auto()
    """A third party's software on the nodes, which the vendors' rules may be about."""
    ROLE = auto()
    """It ends with its operating system, as AD FS does."""
    PART = auto()
    """It ends with its application, as SSRS does."""


class Product(NamedTuple):
    """A product. With `has_rules`, a pack dates it; otherwise the table of programs does."""

    id: str
    title: str
    kinds: frozenset[Kind]
    has_rules: bool
    part_of: tuple[str, ...] = ()
    """For a role or a part, the ids of the products that include it. A role without any is one of every operating system."""


class Release(NamedTuple):
    """A product with a version."""

    product: Product
    version: str
    readings: tuple[Facts, ...] = ()
    """If a pack knows it, the facts of each release that the name may stand for: `AIX 7.2` has several."""
    entry: ProgramMatch | None = None
    """If the table of programs knows it, what that made of the name. Only `products/` reads this."""

    @property
    def name(self) -> str:
        """Its usual name, such as `Apache Tomcat 8.5`."""
        return self.entry.name if self.entry else f"{self.product.title} {self.version}"

    @property
    def origin(self) -> Origin:
        """Whose package its name says it is."""
        return self.entry.origin if self.entry else Origin.UNSTATED

    @property
    def is_system_tool(self) -> bool:
        """Whether a distribution has installed it for its own use."""
        is_distributions = self.origin in (Origin.DISTRIBUTION, Origin.UNMARKED)
        return self.entry is not None and self.entry.product.is_system_tool and is_distributions

    def with_origin(self, origin: Origin) -> Release:
        """Return it as somebody's package."""
        return self._replace(entry=self.entry._replace(origin=origin)) if self.entry else self

    def belongs_to(self, cycle: Release) -> bool:
        """Return whether it is a listed release or one of its updates. `PHP 7.4.33` is PHP 7.4, but `PHP 7` is several releases."""
        return self.product == cycle.product and f"{self.version}.0.".startswith(f"{cycle.version}.")

    def overlaps(self, other: Release) -> bool:
        """Return whether both are of one product, and one version includes the other, as 8.5 includes 8.5.100."""
        shorter, longer = sorted((f"{self.version}.", f"{other.version}."), key=len)
        return self.product == other.product and longer.startswith(shorter)


@partial(per_catalogue, maxsize=16384)
def find_release(name: str, *, is_software: bool = False) -> Release | None:
    """Return the release that a whole name stands for. Only where software is expected may it be an ordinary word: `Node 16`."""
    readings = _read_pack_name(name.rstrip())
    if readings and not (HYPERVISOR in readings[0] and is_appliance(name)):  # `vCenter 8` is also a name for a guest's platform.
        release = _make_pack_release(readings)
        role = find_role(name)  # `AD FS 2012 R2` has the dates of Windows, but runs like any application.
        return release._replace(product=role._replace(kinds=role.kinds | {Kind.APPLICATION})) if role else release
    listed = find_listed_release(name, is_software=is_software)
    return None if listed is None or listed.product.has_rules else listed


@partial(per_catalogue, maxsize=16384)
def find_listed_release(name: str, version: str = "", *, is_software: bool = False) -> Release | None:
    """Return the release in a name as people write it, as Windows lists it, or as a package. `version` is a column of its own."""
    match = load_table().match(name, version, is_software=is_software)
    if match is None and is_software:
        match = _match_generated(name, version)
    return make_listed_release(match)


def find_listed_program(program: Program) -> Release | None:
    """Return the release of a system's program. It is known to be software, so its name may be an ordinary word."""
    release = find_listed_release(program.name, program.version, is_software=True)
    is_only_named = release is not None and release.entry is not None and release.entry.product.is_only_named
    return None if is_only_named and program.presence is Presence.INSTALLED else release


def find_listed_package(name: str, version: str) -> Release | None:
    """Return the release in a line of a package list. Only packages count there: `postgresql` is a client."""
    return make_listed_release(load_table().match_package(name, version))


def find_product(name: str) -> Product | None:
    """Return the product that a whole name stands for, with or without a release. Of the packs' products, only applications need none.

    >>> [product and product.title for product in map(find_product, ("mariadb-11.4", "postgres", "Tomcat", "Acme 1"))]
    ['MariaDB', 'PostgreSQL', 'Apache Tomcat', None]
    """
    if release := find_release(name):
        return release.product
    value = read_value(name, WORKLOAD_PRODUCT)
    product_id = value.stated.get(WORKLOAD_PRODUCT, OTHER)
    if product_id in (OTHER, ABSENT) or value.unread:
        return find_listed_product(name)
    return Product(str(product_id), name_of(WORKLOAD_PRODUCT, product_id), frozenset({Kind.APPLICATION}), has_rules=True)


def find_listed_product(name: str, version: str = "") -> Product | None:
    """Return the product in a whole name, with or without a release."""
    match = load_table().match(name, version)
    return _make_listed_product(match.product) if match else None


def find_generated_product(name: str) -> Product | None:
    """Return the product with a generated name that is no ordinary word, for callers that know the name to be one of software."""
    from supportable.program_dates.generated import find_generated

    match = find_generated(name)
    return _make_listed_product(match.product) if match else None


def find_role(name: str) -> Product | None:
    """Return the role or the part that a whole name stands for. `SSRS 2016` is none, but a release of SQL Server."""
    role = match_role(name)
    if role is None:
        return None
    kind = Kind.PART if role.application else Kind.ROLE
    return Product(role.names[0], name.partition(" 20")[0], frozenset({kind}), has_rules=True, part_of=role.families)


def get_listed_product(product_id: str) -> Product:
    """Return the product with an id; raise `KeyError` if there is none."""
    return _make_listed_product(load_table_of(product_id).products[product_id])


def is_appliance(name: str) -> bool:
    """Return whether a name is that of an appliance's release."""
    release = find_listed_release(name) or make_listed_release(_match_generated(name))
    return release is not None and Kind.APPLIANCE in release.product.kinds


def find_hidden_release(release_id: object) -> str | None:
    """Return the id of the built-in release whose name a user's pack has given to a release of its own.

    A user's list of dates hides nothing: it outranks ours.
    """
    if not is_users_release(release_id) or is_listed_product(family_of(release_id, WORKLOAD_RELEASE)):
        return None
    readings = Scope(BUILT_IN).run(_read_pack_name, name_of(WORKLOAD_RELEASE, str(release_id)))
    built_in = readings[0].get(WORKLOAD_RELEASE) if len(readings) == 1 else None
    return built_in if isinstance(built_in, str) else None


def load_table() -> ProgramTable:
    """Return the table of programs, with the renewed dates and the user's own. It is only for the modules of `products/`."""
    # Imported lazily for fast startup: most systems have only products with rules.
    from supportable.program_dates.own_dates import table_in_use

    return table_in_use()


def load_table_of(product_id: str, *, is_generated: bool = False) -> ProgramTable:
    """Return the table that has a product. A user's product may have the id of a generated one, which `is_generated` chooses."""
    from supportable.program_dates.generated import generated_table

    return generated_table() if is_generated or product_id not in load_table().products else load_table()


def _match_generated(name: str, version: str = "") -> ProgramMatch | None:
    from supportable.program_dates.generated import find_generated

    return find_generated(name, version) if any(map(str.isdigit, name + version)) else None


def make_listed_release(match: ProgramMatch | None) -> Release | None:
    """Return the release for a match in the table of programs, if that has a version."""
    if match is None or not match.version:
        return None
    return Release(_make_listed_product(match.product), ".".join(map(str, match.numbers)), entry=match)


def repeats_facts(name: str, stated: Collection[tuple[str, object]]) -> bool:
    """Return whether a name only repeats one of these facts. That may be the system of a witness, or a more exact version."""
    repeats = [_is_stated(reading, stated) for reading in _read_pack_name(name)]
    # `AIX 7.2` is one of several releases, whereas `SQL Server 2022/2014` may be both.
    return bool(repeats) and (all(repeats) if "/" in name else any(repeats))


def _read_pack_name(name: str) -> tuple[Facts, ...]:
    # Imported lazily for fast startup: most files name their releases only under the usual keys.
    from supportable.products.matching.pack_releases import read_release_name

    return read_release_name(name)


def _make_listed_product(product: ProgramProduct) -> Product:
    kind = Kind.APPLIANCE if product.is_appliance else Kind.APPLICATION
    return Product(product.id, product.title, frozenset({kind}), product.has_rules)


def _make_pack_release(readings: tuple[Facts, ...]) -> Release:
    facts = readings[0]
    field = _find_release_field(facts)
    if field == WORKLOAD_RELEASE:
        product_id = str(family_of(facts[field], field) or facts.get(WORKLOAD_PRODUCT))
        title, kind = name_of(WORKLOAD_PRODUCT, product_id), Kind.APPLICATION
    elif field == OS_RELEASE:
        product_id = family_of(facts[field], field) or str(facts[field])
        title, kind = re.split(r" (?=\d)", name_of(field, facts[field]))[0], Kind.OPERATING_SYSTEM
    else:
        product_id = str(facts.get(HYPERVISOR))
        title, kind = name_of(HYPERVISOR, product_id), Kind.HYPERVISOR
    version = str(facts[field]).removeprefix(f"{product_id}-")
    return Release(Product(product_id, title, frozenset({kind}), has_rules=True), version, readings)


def _find_release_field(facts: Facts) -> str:
    return next(field for field in RELEASE_FIELDS if field in facts)


def _is_stated(reading: Facts, stated: Collection[tuple[str, object]]) -> bool:
    field = _find_release_field(reading)
    if field in (WORKLOAD_RELEASE, OS_RELEASE) and any(value == reading[field] for _, value in stated):
        return True
    return any(stated_field == field and f"{value}.".startswith(f"{reading[field]}.") for stated_field, value in stated)
