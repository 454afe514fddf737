"""Finds the product that a whole name stands for. Names are looked up in dictionaries, so unused products cost nothing.

Apart from versions, a name must be entirely: words of the vendor, a listed name, and edition words of that product.

>>> shipped_table().match("Microsoft .NET Runtime - 6.0.36 (x64)", "48.144.23141").name
'.NET 6.0.36'
>>> shipped_table().match("Veeam Explorer for PostgreSQL", "12.3.2.3617") is None
True
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import cache, cached_property, lru_cache
from typing import NamedTuple

from supportable.files.decoding import without_invisible
from supportable.program_dates.labels import Labels
from supportable.program_dates.loading import load_shipped_programs
from supportable.program_dates.names import parse_name
from supportable.program_dates.packages import Package, find_origin, find_package, parse_package, read_version
from supportable.program_dates.records import (
    Cycle,
    Distribution,
    Origin,
    ProductCycles,
    ProgramMatch,
    ProgramProduct,
    begins_with,
    overlaps,
)

_MOST_WORDS = 16
_MOST_NODES = (3,)
"""Up to this number, `Node 2` is a machine even in a list of software."""
_MOST_REMEMBERED = 2**16

Words = tuple[str, ...]


class _ProductName(NamedTuple):
    """A product that has a listed name, and the words that may stand before and after it."""

    product: ProgramProduct
    before: frozenset[str]
    after: frozenset[str]
    is_ordinary: bool
    numbers: tuple[str, ...]
    """Those within the name, such as the 4 of Neo4j."""


class ProgramTable:
    """Products by their id, their dates by the same id, and distributions by their release, such as `rhel-9`. It never changes."""

    def __init__(
        self, products: Iterable[ProgramProduct], life_cycles: Mapping[str, ProductCycles], distributions: Mapping[str, Distribution]
    ):
        self.products = {product.id: product for product in products}
        self.life_cycles = life_cycles
        self.distributions = distributions
        # The packages of a generated product only say that distributions ship it.
        packaged = [product for product in self.products.values() if not product.is_generated]
        self._packages = {name: product for product in packaged for name in (*product.packages, *product.vendor_packages)}
        self._cached_match = lru_cache(_MOST_REMEMBERED)(self._match)

    def match(self, name: str, version: str = "", *, is_software: bool = False) -> ProgramMatch | None:
        """Return what a name stands for: as people write it, as Windows lists it, or as a package. `version` is a column of its own.

        Where only software is expected, the name may be an ordinary word, if its release is a listed one: `Node 16`.
        """
        return self._cached_match(without_invisible(name).strip(), without_invisible(version).strip(), is_software)

    def match_package(self, name: str, version: str) -> ProgramMatch | None:
        """Return what a line of a package list stands for. Only packages count there: `postgresql` is a client."""
        return self._match_package(parse_package(name, version))

    def find_product(self, name: str) -> ProgramProduct | None:
        """Return the product that has this name, without a version."""
        product_names = self._find_product_names(parse_name(name).words)
        return next((product_name.product for product_name, is_ordinary in product_names if not is_ordinary), None)

    def has_name(self, name: str) -> bool:
        """Return whether any product has this name, if only as an ordinary word."""
        return any(self._find_product_names(parse_name(name).words))

    def list_cycles(self, product: ProgramProduct) -> list[Cycle]:
        """Return the cycles of a product, and those of its builds."""
        return [cycle for build in (product.id, *product.builds) if build in self.life_cycles for cycle in self.life_cycles[build].cycles]

    @cached_property
    def last_words(self) -> frozenset[str]:
        """The words with which a name can end before its version: its own last, or that of an edition."""
        editions = (word for names in self._products_by_name.values() for name in names for word in name.after)
        return frozenset({*editions, *(words[-1] for words in self._products_by_name if words)})

    def map_addresses(self) -> dict[str, ProgramProduct]:
        """Return the products by their names at endoflife.date, with which the addresses of their pages end."""
        return {life_cycle.source.rpartition("/")[2]: self.products[product] for product, life_cycle in self.life_cycles.items()}

    def with_dates(self, life_cycles: Mapping[str, ProductCycles], products: Iterable[ProgramProduct] = ()) -> ProgramTable:
        """Return a table in which these dates replace ours. A new product's names outrank ours; a known one gains the further names."""
        products_by_id = dict(self.products)
        added = {}
        for product in products:
            if known_product := products_by_id.get(product.id):
                products_by_id[product.id] = known_product._replace(names=(*known_product.names, product.title, *product.names))
            else:
                added[product.id] = product
        return ProgramTable([*added.values(), *products_by_id.values()], {**self.life_cycles, **life_cycles}, self.distributions)

    @cached_property
    def _products_by_name(self) -> dict[Words, list[_ProductName]]:
        """The products by the words of each name. A list of packages does not need it."""
        product_names: dict[Words, list[_ProductName]] = {}
        for product in self.products.values():
            before = frozenset(word for text in product.vendor_words for word in _split(text))
            after = frozenset(word for text in product.editions for word in _split(text))
            for name in dict.fromkeys((product.title, *product.names, *product.ordinary_names)):
                words, numbers, _ = parse_name(name)
                product_names.setdefault(words, []).append(_ProductName(product, before, after, name in product.ordinary_names, numbers))
        return product_names

    @cached_property
    def _labels(self) -> Labels:
        return Labels({product: life_cycle.cycles for product, life_cycle in self.life_cycles.items()})

    def _match(self, name: str, version: str, is_software: bool) -> ProgramMatch | None:
        if package := find_package(name, version):
            match = self._match_package(package)
            # Windows' installers may have such a version too: `Grafana` with `10.2.3-1`. Packages begin in lower case: `python3-PyYAML`.
            if match or (version and name[0].islower()):
                return match
        if labelled := self._match_label(name, version):
            return labelled
        matches = list(self._list_matches(name, version, is_software))
        matches = [match for match in matches if not match.product.is_little_known or self._has_cycle(match)]
        if matches:
            # ".NET 4.8" is the Framework, since .NET has no such release.
            return next(filter(self._has_cycle, matches), matches[0])
        # Some scanners give a package's version without its release.
        return self.match_package(name, version) if version else None

    def _list_matches(self, name: str, version: str, is_software: bool = False) -> Iterator[ProgramMatch]:
        parsed = parse_name(name)
        origin = find_origin(version) if parsed.origin is Origin.UNSTATED else parsed.origin
        for product_name, is_ordinary in self._find_product_names(parsed.words):
            count = len(product_name.numbers)
            if parsed.versions[:count] != product_name.numbers:
                continue
            versions, column = parsed.versions[count:], read_version(version)
            chosen_version = _choose_version(product_name.product, versions, column)
            if chosen_version is None and (versions or column):
                continue
            match = ProgramMatch(product_name.product, chosen_version, origin)
            # Elsewhere, "Node 4", "Node 18.197.1.2" and "Vault 1" are machines and a room.
            dots = chosen_version.count(".") if chosen_version else 0
            is_release = dots in (1, 2) or (is_software and not dots and match.numbers > _MOST_NODES and self._has_cycle(match))
            if not is_ordinary or (is_release and not product_name.product.is_little_known):
                yield match

    def _match_label(self, name: str, version: str) -> ProgramMatch | None:
        """Match a name with a code name, or a release that is more than numbers. A version beside it counts if it is a listed one."""
        for label_match in self._labels.find(f"{name} {version}"):
            for match in self._list_matches(label_match.rest, ""):
                if match.product.id == label_match.product:
                    numbers = match.version if match.version and self._has_cycle(match) else label_match.version
                    return match._replace(version=numbers, label=label_match.label)
        return None

    def _match_package(self, package: Package) -> ProgramMatch | None:
        product = self._packages.get(package.name)
        if product is None or not package.version or not product.is_plausible(package.version):
            return None
        origin = Origin.VENDOR if package.name in product.vendor_packages else package.origin
        if origin is Origin.UNMARKED and product.has_rules:
            origin = Origin.DISTRIBUTION  # The vendors of these databases mark or name their own.
        match = ProgramMatch(product, package.version, origin)
        return match if not product.is_own or self._has_cycle(match) else None

    def _find_product_names(self, words: Words) -> Iterator[tuple[_ProductName, bool]]:
        """Yield the products that explain all the words, the longest name first, and whether only an ordinary word names them."""
        if len(words) > _MOST_WORDS:
            return
        for length in range(len(words), 0, -1):
            for start in range(len(words) - length + 1):
                for product_name in self._products_by_name.get(words[start : start + length], ()):
                    if product_name.before.issuperset(words[:start]) and product_name.after.issuperset(words[start + length :]):
                        yield product_name, product_name.is_ordinary and start == 0

    def _has_cycle(self, match: ProgramMatch) -> bool:
        life_cycle = self.life_cycles.get(match.product.id)
        cycles = life_cycle.cycles if life_cycle else ()
        return any(overlaps(match.numbers, match.product.read_numbers(cycle.name)) for cycle in cycles)


@cache
def shipped_table() -> ProgramTable:
    """Return the table that comes with the program."""
    return ProgramTable(*load_shipped_programs())


@cache
def _split(name: str) -> Words:
    return parse_name(name).words


def _choose_version(product: ProgramProduct, in_name: Iterable[str], column: str | None) -> str | None:
    """Return the version; `None` if none is given that the product can have, or if the name has two releases."""
    # The 2 of "Zabbix Agent 2" is no version.
    plausible_versions = [version for version in in_name if product.is_plausible(version)]
    if column and not product.is_plausible(column):
        column = None
    if not plausible_versions:
        return column
    longest = max(plausible_versions, key=lambda version: len(product.read_numbers(version)))
    numbers = product.read_numbers(longest)
    if not all(begins_with(numbers, product.read_numbers(version)) for version in plausible_versions):
        return None
    # Installers have numbers of their own, such as 48.144 for .NET 6. So the column counts only if it continues the name.
    if column and begins_with(product.read_numbers(column), numbers):
        return column
    return longest
