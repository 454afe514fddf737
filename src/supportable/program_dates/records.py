"""The records of the table of programs. Names and dates are apart, so that dates can be renewed or replaced without the names."""

import re
from collections.abc import Iterable, Mapping
from enum import Enum, auto
from typing import NamedTuple

from supportable.facts.dates import NO_DATE

Numbers = tuple[int, ...]
"""The numbers of a version: 8.5.100 is `(8, 5, 100)`."""


class NoDay(Enum):
    """An end that is no day. The value is its word in the files."""

    OVER = "ended"
    """It has passed, and the source gives no day."""
    WITH_OS = "system"
    """The package is maintained for as long as its distribution."""
    NOT_ANNOUNCED = "open"


type End = str | NoDay
"""The last day of support, as YYYY-MM-DD, or why there is none."""

FRESH_DAYS = 90
"""For so many days, imported dates are taken at their word, and a build shows that its release is still maintained."""

OWN_VENDOR = "the application's vendor"
"""The vendor of a user's product. The files do not name it."""


class OwnFile(NamedTuple):
    """The user's file that gives a cycle, and the day on which it was current, if that is known."""

    name: str
    as_of: str | None = None
    is_table: bool = False
    """Whether the user wrote it. A file of endoflife.date has the vendor's dates, and says nothing about a distribution's packages."""


class Cycle(NamedTuple):
    """A release with all its updates, such as Tomcat 8.5. Its name has only numbers and dots."""

    name: str
    end: End = NoDay.NOT_ANNOUNCED
    extended: str | None = None
    """The last day of paid extended support."""
    is_long_term: bool = False
    label: str | None = None
    """What it is called, if that is more than its numbers: `4.9-lts`, `R2024`."""
    code_names: tuple[str, ...] = ()
    own_file: OwnFile | None = None
    """Its source, in place of that of its life cycle."""
    doubted_from: str | None = None
    """The first day on which it may have ended, although no end is announced (`cadence.py`)."""
    late_build: str | None = None
    """The day of its last build, if it is the product's newest release and that build came after its listed end."""
    active_end: End = NoDay.NOT_ANNOUNCED
    """The end of active support, if no later end is announced."""

    @property
    def is_open(self) -> bool:
        """Whether no end is announced."""
        return self.end is NoDay.NOT_ANNOUNCED

    @property
    def last_day(self) -> str:
        """Its end, to be compared with days."""
        return order_end(self.end)

    @property
    def labels(self) -> tuple[str, ...]:
        """Its names, apart from its numbers."""
        return (self.label, *self.code_names) if self.label else self.code_names

    @property
    def is_from_table(self) -> bool:
        """Whether the user wrote this date. It then also outranks that of a distribution."""
        return self.own_file is not None and self.own_file.is_table

    def is_doubted(self, day: str) -> bool:
        """Return whether it may have ended by a day, although no end is announced."""
        return self.doubted_from is not None and self.doubted_from <= day


class ProductCycles(NamedTuple):
    """The cycles of one product, the address or file that gives them, and the day on which that was current."""

    cycles: tuple[Cycle, ...]
    source: str
    as_of: str


class ProgramProduct(NamedTuple):
    """The names of a product. `data/products.yaml` explains each part."""

    id: str
    title: str
    vendor: str
    names: tuple[str, ...] = ()
    ordinary_names: tuple[str, ...] = ()
    vendor_words: tuple[str, ...] = ()
    editions: tuple[str, ...] = ()
    packages: tuple[str, ...] = ()
    vendor_packages: tuple[str, ...] = ()
    lowest: str = "0"
    builds: tuple[str, ...] = ()
    drops_leading_one: bool = False
    has_even_stable: bool = False
    is_system_tool: bool = False
    is_appliance: bool = False
    has_rules: bool = False
    updated_in_place: str | None = None
    included_in: tuple[tuple[str, str], ...] = ()
    is_own: bool = False
    """Whether only a user's pack has it. Less is known of it, so only its listed releases match, and an ordinary word needs the vendor."""
    is_generated: bool = False
    """Whether its names are generated (`generated.py`). The same limits apply."""
    is_only_named: bool = False

    @property
    def is_little_known(self) -> bool:
        """Whether its names come from a user or from the generator."""
        return self.is_own or self.is_generated

    def read_numbers(self, version: str) -> Numbers:
        """Return the numbers of one of its versions. Java's 1.8.0 is 8.0."""
        numbers = numbers_of(version)
        if self.drops_leading_one and len(numbers) > 1 and numbers[0] == 1:
            return numbers[1:]
        return numbers

    def is_plausible(self, version: str) -> bool:
        """Return whether the product can have had a version. There never was an Office 16."""
        return self.read_numbers(version) >= numbers_of(self.lowest)


class OwnDates(NamedTuple):
    """A product with its cycles, as a user's pack has it."""

    product: ProgramProduct
    cycles: tuple[Cycle, ...]


class Distribution(NamedTuple):
    """What one release of a Linux distribution ships."""

    maintainer: str
    source: str
    as_of: str
    ships: Mapping[str, tuple[Cycle, ...]]
    """All its cycles of a product; none if it lacks the product. For a product that is not here, we do not know."""
    marks_all: bool = False
    """Whether each of its packages has a mark in its release."""


class Origin(Enum):
    """Whose package a program is."""

    UNSTATED = auto()
    VENDOR = auto()
    """The vendor's or a third party's, which ends with the vendor's release."""
    DISTRIBUTION = auto()
    UNMARKED = auto()
    """A package whose release has nobody's mark, such as `1.8.10-1`. That is usual on Debian, but never so on RHEL."""


class ProgramMatch(NamedTuple):
    """What a name stands for. `version` has only numbers and dots, if the name has one."""

    product: ProgramProduct
    version: str | None
    origin: Origin = Origin.UNSTATED
    label: str | None = None
    """One of the `labels` of a cycle, if the name has it."""

    @property
    def numbers(self) -> Numbers:
        """The version, as it is compared with cycles."""
        return self.product.read_numbers(self.version) if self.version else ()

    @property
    def is_updated_in_place(self) -> bool:
        """Whether a later release of its series replaces it, so that a machine has only one: .NET Framework 4.5, but not 3.5."""
        return self.version is not None and self.version.partition(".")[0] == self.product.updated_in_place

    @property
    def name(self) -> str:
        """The product's usual name, with the version."""
        return " ".join(filter(None, (self.product.title, self.label or self.version)))


def order_end(end: End) -> str:
    """Return a day that stands for an end in comparisons."""
    if isinstance(end, str):
        return end
    return "0001-01-01" if end is NoDay.OVER else NO_DATE


def read_end(text: str) -> End:
    """Return the end for a day or a word in one of our files."""
    return text if text[:1].isdigit() else NoDay(text)


def write_end(end: End) -> str:
    """Return the day or the word for an end."""
    return end if isinstance(end, str) else end.value


def numbers_of(version: str) -> Numbers:
    """Return the numbers of a version that has only numbers and dots.

    >>> numbers_of("19.03"), numbers_of("")
    ((19, 3), ())
    """
    return tuple(map(int, version.split("."))) if version else ()


def begins_with(numbers: Numbers, start: Numbers) -> bool:
    """Return whether a version is, or is an update of, a shorter one."""
    return numbers[: len(start)] == start


def overlaps(first: Numbers, second: Numbers) -> bool:
    """Return whether one version includes the other, as 7 includes 7.4."""
    return begins_with(first, second) or begins_with(second, first)


def is_catch_all(cycle: Cycle, cycles: Iterable[Cycle]) -> bool:
    """Return whether a row without an end covers ended ones. Jenkins's `2` stands for the newest weekly release, not for 2.100."""
    numbers = numbers_of(cycle.name)
    # .NET Framework 4.7 is a release of its own, beside 4.7.1.
    return (
        cycle.is_open and len(numbers) == 1 and any(begins_with(numbers_of(other.name), numbers) for other in cycles if not other.is_open)
    )


def make_vendor_id(name: str) -> str:
    """Return an identifier for a vendor that has no pack.

    >>> make_vendor_id("the Node.js project")
    'node-js-project'
    """
    return "-".join(re.findall(r"\w+", name.casefold().removeprefix("the ")))
