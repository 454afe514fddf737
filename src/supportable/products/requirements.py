"""Says which runtime a release needs, and what to warn of on the way to it. `program_dates/data/requirements.yaml` has the facts.

>>> from supportable.products.catalogue import find_release
>>> need = find_runtime_need(find_release("Tomcat 10.1.40"))
>>> need.name, need.is_met_by(find_release("Temurin 1.8")), need.is_met_by(find_release("Temurin 17"))
('Java 11', False, True)
"""

from collections.abc import Iterator
from enum import IntEnum, auto
from functools import partial
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.formatting.words import joined
from supportable.products.catalogue import Release, find_listed_release, find_product, find_role
from supportable.products.ends import WINDOWS
from supportable.program_dates.loading import load_requirements
from supportable.program_dates.records import numbers_of, overlaps


class Category(IntEnum):
    """What a program is to the others on its machine. Programs are installed in this order."""

    RUNTIME = auto()
    DATABASE = auto()
    SERVER = auto()
    APPLICATION = auto()


@partial(per_catalogue, maxsize=16384)
def find_category(name: str) -> Category:
    """Return the category of a program. One that we do not know may use any other, so it is an application."""
    release = find_listed_release(name, is_software=True)
    product = release.product if release else find_product(name)
    for category, products in load_requirements()["categories"].items():
        if product and product.id in products:
            return Category[category.upper()]
    return Category.SERVER if find_role(name) else Category.APPLICATION


class RuntimeNeed(NamedTuple):
    """The lowest release of a runtime on which a server starts, and the address that says so."""

    runtime: str
    minimum: str
    source: str

    @property
    def name(self) -> str:
        """The runtime with that release."""
        return f"{self.runtime} {self.minimum}"

    def is_runtime(self, release: Release) -> bool:
        """Return whether a release is of any build of the runtime."""
        return release.product.id in load_requirements()["runtimes"][self.runtime]

    def is_met_by(self, release: Release) -> bool:
        """Return whether a release is of the runtime, and new enough."""
        return self.is_runtime(release) and numbers_of(release.version) >= numbers_of(self.minimum)


def find_runtime_need(server: Release) -> RuntimeNeed | None:
    """Return what a release of the table of programs needs, if we know."""
    entry = load_requirements()["needs"].get(server.product.id)
    if entry is None:
        return None
    reached = [start for start in entry["at_least"] if numbers_of(start) <= numbers_of(server.version)]
    return RuntimeNeed(entry["runtime"], entry["at_least"][max(reached, key=numbers_of)], entry["source"]) if reached else None


def runs_on(application: Release, runtime: Release) -> bool:
    """Return whether an application runs on a runtime that it supports only in some releases, as WordPress does on PHP."""
    return application.product.id in load_requirements()["runs_on"].get(runtime.product.id, ())


def is_installed_beside(release: Release, system: str | None) -> bool:
    """Return whether an operating system needs its own release of this product, which must therefore stay."""
    is_distribution = system is not None and not system.startswith(WINDOWS)
    return is_distribution and release.product.id in load_requirements()["installed_beside"]


def skips_unknown_path(old: Release, new: Release) -> bool:
    """Return whether a step skips a major release, and we do not know whether the vendor allows that. A runtime is simply replaced."""
    is_known = new.product.id in load_requirements()["paths"] or find_category(new.name) is Category.RUNTIME
    return not is_known and bool(old.version) and numbers_of(new.version)[0] > numbers_of(old.version)[0] + 1


def describe_stops(old: Release, new: Release) -> Iterator[str]:
    """Yield the vendor's path between two releases, if that leads through others, or may do so."""
    path = load_requirements()["paths"].get(new.product.id)
    start, end = numbers_of(old.version), numbers_of(new.version)
    if path is None or overlaps(start, end):
        return
    if "stops" not in path:
        yield f"{path['says']} See {path['source']}"
    # The added 0 makes release 5 the same as 5.0.
    elif stops := [stop for stop in path["stops"] if (*start, 0) < numbers_of(stop) < end]:
        covered = numbers_of(path["covers"])
        is_covered = end[: len(covered)] <= covered
        extent = "through {} first" if is_covered else "at least through {} first, and check the later releases' notes"
        yield f"Upgrade {extent.format(joined(stops))}: the data cannot skip a stop. {path['says']} See {path['source']}"


def list_warnings(old: Release, new: Release) -> Iterator[str]:
    """Yield the required stops and the changes between two releases of a product, each with its source."""
    yield from describe_stops(old, new)
    for warning in load_requirements()["warnings"].get(new.product.id, ()):
        if "release" not in warning or numbers_of(old.version) < numbers_of(warning["release"]) <= numbers_of(new.version):
            yield f"{warning['says']} See {warning['source']}"
