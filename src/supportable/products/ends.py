"""Says when a release of the table of programs ends on a machine. The date is that of whoever maintains it: vendor or distribution.

>>> from supportable.products.catalogue import find_release
>>> def find(name, system):
...     support = find_support(find_release(name), Machine(system), "2027-01-05")
...     return support.standing.value, support.end.day
>>> find("PHP 7.4.33", "windows-server-2022")
('ended', '2022-11-28')
>>> find("PHP 7.4.33 (Red Hat's package)", "rhel-8")
('supported', '2029-05-31')
>>> find("PHP 7.4.33", "rhel-8")
('whose-package', '2022-11-28')

A product with rules gets its vendor's dates from the life-cycle clauses of its pack, and only a distribution's from here.
"""

from collections.abc import Iterable
from functools import lru_cache
from typing import NamedTuple, Self

from supportable.facts.dates import NO_DATE, add_days
from supportable.facts.field_names import DISTRIBUTION_PACKAGES, OS_RELEASE
from supportable.facts.scopes import KnownValues
from supportable.products.catalogue import Product, Release, load_table, load_table_of
from supportable.products.standings import EndOfSupport, ProgramSupport, Standing
from supportable.products.vendor_ends import find_vendors_support, judge_cycles
from supportable.program_dates.cycles import find_cycles
from supportable.program_dates.installed import list_renewed_programs
from supportable.program_dates.records import (
    FRESH_DAYS,
    Cycle,
    End,
    NoDay,
    Origin,
    ProductCycles,
    ProgramMatch,
    numbers_of,
    overlaps,
)
from supportable.program_dates.table import ProgramTable

WINDOWS = "windows"
"""How the id of each of its releases begins. It also stands for an unknown one."""


class Machine(NamedTuple):
    """What decides whose date counts."""

    system: str | None = None
    """The release of its operating system, such as `rhel-9`."""
    has_distribution_packages: bool | None = None
    """What the user says about all its packages."""

    @classmethod
    def from_facts(cls, node: KnownValues) -> Self:
        system, stated = node.get(OS_RELEASE), node.get(DISTRIBUTION_PACKAGES)
        return cls(system if isinstance(system, str) else None, stated if isinstance(stated, bool) else None)

    def find_origin(self, named: Origin) -> Origin:
        """Return whose package a program is here. What its name says outranks what is stated for the machine."""
        if named in (Origin.VENDOR, Origin.DISTRIBUTION) or self.has_distribution_packages is None:
            return named
        return Origin.DISTRIBUTION if self.has_distribution_packages else Origin.VENDOR


def find_support(release: Release, machine: Machine, day: str, *, is_installed: bool = False) -> ProgramSupport:
    """Return the standing of a release on a machine. `is_installed` says that it is only known from a list of installed software."""
    match = _get_entry(release)._replace(origin=machine.find_origin(release.origin))
    is_windows = machine.system is not None and machine.system.startswith(WINDOWS)
    if is_installed and match.product.is_generated and not is_windows:
        # Elsewhere it is nearly always the distribution's package, whatever the list calls it.
        return ProgramSupport(Standing.UNDATED, match.name)
    return judge_match(_load_its_table(release), match, machine.system, day, is_installed=is_installed)


def find_package_support(release: Release, machine: Machine, day: str) -> ProgramSupport | None:
    """Return the standing of the distribution's own package of a release, if we have a date for it."""
    return _find_distro_support(load_table(), _get_entry(release), machine.system, day)


def list_cycles(product: Product, day: str, *, within: Release | None = None) -> list[ProgramSupport]:
    """Return the vendors' standing of each cycle of a product and its builds, the newest first, or only of those `within` a release."""
    table, supports = _load_its_table(within) if within else load_table_of(product.id), []
    for build in filter(table.life_cycles.__contains__, (product.id, *table.products[product.id].builds)):
        dates = table.life_cycles[build]
        matches = {cycle: ProgramMatch(table.products[build], cycle.name) for cycle in dates.cycles}
        for cycle, match in sorted(matches.items(), key=lambda pair: pair[1].numbers, reverse=True):
            if within is None or overlaps(match.numbers, _get_entry(within).numbers):
                supports.append(judge_cycles(match, [cycle], dates, match.product.vendor, day))
    return supports


def is_undated_package(release: Release, machine: Machine, day: str) -> bool:
    """Return whether a distribution may ship a release, and we do not know for how long."""
    match = _get_entry(release)
    is_vendors = not _may_be_distro_package(match, machine.system) or _is_only_vendors(load_table(), match, machine.system, day)
    return not is_vendors and find_package_support(release, machine, day) is None


def has_shipped_date(release: Release) -> bool:
    """Return whether a release is of one of our products, and has a date."""
    return not _get_entry(release).product.is_own and find_support(release, Machine(), NO_DATE).standing is not Standing.UNDATED


def find_newest_in_place(release: Release, beside: Iterable[Release]) -> Release:
    """Return the release that has replaced this one on a machine, or else this one: .NET Framework 4.8 for 4.0, if it has both."""
    if not _get_entry(release).is_updated_in_place:
        return release
    others = [other for other in beside if other.product == release.product and _get_entry(other).is_updated_in_place]
    return max([release, *others], key=lambda other: _get_entry(other).numbers)


def describe_source(product_id: str, system: str | None) -> EndOfSupport:
    """Return who dates a product, or a distribution's package of it, as an end without a day."""
    table = load_table_of(product_id)
    dates = table.distributions[system] if system else table.life_cycles[product_id]
    maintainer = table.distributions[system].maintainer if system else table.products[product_id].vendor
    return EndOfSupport(NoDay.NOT_ANNOUNCED, maintainer, dates.source, dates.as_of, product_id, system=system)


def is_renewed(product: Product) -> bool:
    """Return whether `policy update --dates` has installed the dates of a product, or of one of its builds."""
    listed = load_table_of(product.id).products[product.id]
    return not list_renewed_programs(is_generated=listed.is_generated).keys().isdisjoint((product.id, *listed.builds))


def list_turning_days(release: Release, machines: Iterable[Machine]) -> set[str]:
    """Return the days after which the standing of a release may change."""
    table, match = _load_its_table(release), _get_entry(release)
    product = match.product
    cycles = table.list_cycles(product)
    for system in table.distributions.keys() & {machine.system for machine in machines if machine.system}:
        cycles += table.distributions[system].ships.get(product.id, ())
    own_cycles = [cycle for cycle in cycles if overlaps(match.numbers, product.read_numbers(cycle.name))]
    if own_cycles and not match.is_updated_in_place:
        return _list_days(own_cycles)
    # An unlisted release ends with the others of its series, and one that is updated in place may count as a later one.
    return _list_days(cycle for cycle in cycles if product.read_numbers(cycle.name)[:1] == match.numbers[:1])


def list_all_turning_days() -> set[str]:
    """Return the days after which the standing of any release may change."""
    from supportable.program_dates.generated import generated_table

    table = load_table()
    cycles = [cycle for dates in (*table.life_cycles.values(), *generated_table().life_cycles.values()) for cycle in dates.cycles]
    for distribution in table.distributions.values():
        cycles += [cycle for shipped in distribution.ships.values() for cycle in shipped]
    return _list_days(cycles)


def _list_days(cycles: Iterable[Cycle]) -> set[str]:
    days: set[End | None] = set()
    for cycle in cycles:
        days.update((cycle.end, cycle.extended, cycle.active_end))
        if cycle.late_build:
            days.add(add_days(cycle.late_build, FRESH_DAYS - 1))
        if cycle.doubted_from:
            days.add(add_days(cycle.doubted_from, -1))
    return {day for day in days if isinstance(day, str)}


def _load_its_table(release: Release) -> ProgramTable:
    return load_table_of(release.product.id, is_generated=_get_entry(release).product.is_generated)


def _get_entry(release: Release) -> ProgramMatch:
    assert release.entry is not None, "only a release from the table of programs has its dates here"
    return release.entry


@lru_cache(maxsize=4096)  # Many machines of a fleet have the same release on the same system.
def judge_match(table: ProgramTable, match: ProgramMatch, system: str | None, day: str, *, is_installed: bool = False) -> ProgramSupport:
    """Return the standing of a program on an operating system, such as `rhel-9`. Tests give it tables of their own."""
    product = match.product
    vendor_support = find_vendors_support(table, _raise_to_included(match, system), day)
    own_file = vendor_support.end.own_file if vendor_support.end else None
    if (own_file and own_file.is_table) or not _may_be_distro_package(match, system):
        return vendor_support
    if is_installed and product.is_system_tool:
        return ProgramSupport(Standing.UNDATED, vendor_support.release)
    if _is_only_vendors(table, match, system, day):
        return vendor_support

    distro_support = _find_distro_support(table, match, system, day)
    is_package = is_installed or (match.origin is Origin.UNMARKED and system is not None)
    # Only a distribution calls its build of Java plainly "OpenJDK".
    is_distributions = match.origin is Origin.DISTRIBUTION or is_package or bool(product.builds and distro_support)
    if vendor_support.standing is Standing.MAY_HAVE_ENDED and (is_distributions or distro_support):
        # The vendor's cadence says nothing of a distribution's package.
        vendor_support = vendor_support._replace(standing=Standing.SUPPORTED)
    if not is_distributions:
        return _combine(vendor_support, distro_support)
    if distro_support:
        return distro_support
    if vendor_support.standing is Standing.SUPPORTED and not is_installed:
        return vendor_support
    return ProgramSupport(Standing.UNDATED, vendor_support.release)


def _raise_to_included(match: ProgramMatch, system: str | None) -> ProgramMatch:
    """Return the release that an operating system comes with, in place of an older one. Scanners report the keys that those leave."""
    included = dict(match.product.included_in).get(system) if system else None
    # A bare `4` is not older: it may be any of them.
    if included and match.is_updated_in_place and len(match.numbers) > 1 and match.numbers < numbers_of(included):
        return match._replace(version=included)
    return match


def _may_be_distro_package(match: ProgramMatch, system: str | None) -> bool:
    """Return whether a program can be a distribution's package at all."""
    is_windows = system is not None and system.startswith(WINDOWS)
    return bool(match.product.packages) and match.origin is not Origin.VENDOR and not is_windows


def _is_only_vendors(table: ProgramTable, match: ProgramMatch, system: str | None, day: str) -> bool:
    """Return whether the distribution is known not to ship this release, or this package of it. Without a system, that is any."""
    if system is None:
        return _is_older_than_all_packages(table, match, day)
    distribution = table.distributions.get(system)
    if distribution and distribution.marks_all and match.origin is Origin.UNMARKED:
        return True
    if distribution is None or match.product.id not in distribution.ships:
        return False
    return not any(overlaps(match.numbers, numbers_of(cycle.name)) for cycle in distribution.ships[match.product.id])


def _is_older_than_all_packages(table: ProgramTable, match: ProgramMatch, day: str) -> bool:
    """Return whether a release is too old for any distribution to maintain it. One between two may be SLES's, which has no table."""
    cycles = [cycle for distribution in table.distributions.values() for cycle in distribution.ships.get(match.product.id, ())]
    oldest = min((numbers_of(cycle.name) for cycle in cycles if cycle.last_day >= day), default=None)
    return oldest is not None and match.numbers < oldest and not overlaps(match.numbers, oldest)


def _find_distro_support(table: ProgramTable, match: ProgramMatch, system: str | None, day: str) -> ProgramSupport | None:
    """Return the standing of the distribution's own package of this release, if we have a date for it."""
    distribution = table.distributions.get(system) if system else None
    if distribution is None or not match.version:
        return None
    promised_cycles = [cycle for cycle in distribution.ships.get(match.product.id, ()) if not cycle.is_open]
    dates = ProductCycles(tuple(promised_cycles), distribution.source, distribution.as_of)
    support = judge_cycles(match, find_cycles(match, promised_cycles, day), dates, distribution.maintainer, day)
    return support._replace(end=support.end._replace(system=system)) if support.end else None


def _combine(vendor_support: ProgramSupport, distro_support: ProgramSupport | None) -> ProgramSupport:
    """Return the standing of a program that may be either's package."""
    if vendor_support.end is None:
        return vendor_support
    if distro_support is None:
        return vendor_support._replace(standing=Standing.WHOSE_PACKAGE) if vendor_support.standing is Standing.ENDED else vendor_support
    if vendor_support.standing is distro_support.standing:
        return vendor_support._replace(other_end=distro_support.end)
    if vendor_support.standing is Standing.ENDED:
        return vendor_support._replace(standing=Standing.WHOSE_PACKAGE, other_end=distro_support.end)
    return distro_support._replace(standing=Standing.WHOSE_PACKAGE, other_end=vendor_support.end)
