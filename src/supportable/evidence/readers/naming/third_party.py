"""Finds third-party software by the names of its packages, kernel modules and drivers, for every reader that lists them.

The policy packs list products with such names, their traces: the module `drbd` is a trace of DRBD. A product that was found is a
component of the system (`ResolvedComponent`). A loaded module shows that it is in use. A package shows only that it is installed, so it
gives hints, which other evidence overrides.
"""

from collections.abc import Iterator

from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.facts.component_tables import NameKind, kind_named, product_by_trace
from supportable.facts.fact import THIS_MACHINE, Observation, Source
from supportable.facts.named_components import LOADED, ResolvedComponent, of_kind, of_product
from supportable.facts.signs import signs_named

_IN_KERNEL = "nodes.third_party_kernel_module"
_UNKNOWN_KIND = "kernel-module"


def find_component(trace: NameKind, name: str, *, foreign: bool = False) -> ResolvedComponent | None:
    """Return the component that has this package, module or driver.

    `foreign` says that the name may come from outside the operating system. If no product has it, it is then a component of its own,
    unless a pack lists the name as ordinary (by a sign that shows nothing).
    """
    if product := product_by_trace(trace, name):
        return of_product(product)
    is_ordinary = foreign and any(not sign.shows for sign in signs_named(trace, name))
    kind = kind_named(_UNKNOWN_KIND) if foreign and not is_ordinary else None
    return of_kind(kind, name) if kind else None


def hint_at_package(package: str, source: Source) -> Iterator[ConditionalObservation]:
    """Yield the product that a package belongs to. `evidence/concluding/machine_conflicts.py` decides whether it is only installed."""
    if component := find_component(NameKind.PACKAGE, package):
        yield from hint_at_installed(component, source._replace(place=f"package {package}"))


def hint_at_installed(component: ResolvedComponent, source: Source) -> Iterator[ConditionalObservation]:
    """Yield a component that this line does not show to be in use."""
    for observation in (*component.observations(source), Observation(LOADED, False, source, component.item)):
        yield ConditionalObservation(*observation[:6], rank=INSTALLED)


def observe_loaded(component: ResolvedComponent, source: Source) -> Iterator[Observation]:
    """Yield a component whose module or driver is loaded."""
    yield from component.observations(source)
    yield Observation(LOADED, True, source, component.item)
    if _is_from_outside(component):
        yield Observation(_IN_KERNEL, True, source, THIS_MACHINE)


def _is_from_outside(component: ResolvedComponent) -> bool:
    """Return whether no distribution ships a component. For one that some do, the packs derive where it is third-party."""
    return component.product is None or not component.product.shipped_by


def may_be_from_outside(component: ResolvedComponent, module: str) -> bool:
    """Return whether a component's module is third-party on every system, or on those that a sign names."""
    return _is_from_outside(component) or any((_IN_KERNEL, True) in sign.shows for sign in signs_named(NameKind.MODULE, module))
