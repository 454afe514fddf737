"""The other products of endoflife.date, whose names `make dates` generates. Nobody has tried these names on real lists.

So they have a table of their own, which is asked last, and only where software is expected. Only listed releases match.

>>> find_generated("FreeBSD 13.2-RELEASE-p4").name
'FreeBSD 13.2'
>>> [find_generated(name) for name in ("Spring 5.3", "Cisco IOS 12.4", "WordPress 99.1")]
[None, None, None]
"""

from functools import cache

from supportable.files.cache import cached
from supportable.files.decoding import without_invisible
from supportable.program_dates.installed import list_renewed_programs
from supportable.program_dates.loading import load_generated_programs, load_shipped_programs
from supportable.program_dates.names import parse_name
from supportable.program_dates.records import ProgramMatch
from supportable.program_dates.table import ProgramTable, Words


def find_generated(name: str, version: str = "") -> ProgramMatch | None:
    """Return what a whole name stands for. `version` is a column of its own."""
    return generated_table().match(name, version, is_software=True) if has_generated_name(name) else None


@cache
def generated_table() -> ProgramTable:
    """Return the generated products, with the dates of `policy update --dates`."""
    products, life_cycles, _ = load_generated_programs()
    return ProgramTable(products, life_cycles | list_renewed_programs(is_generated=True), distributions={})


@cache
def whole_table() -> ProgramTable:
    """Return the hand-written and the generated products with their shipped dates, in order to renew those."""
    written, generated = load_shipped_programs(), load_generated_programs()
    return ProgramTable(written.products + generated.products, written.life_cycles | generated.life_cycles, written.distributions)


def has_generated_name(text: str) -> bool:
    """Return whether a text has the name of a generated product. This spares all other texts the loading of the table."""
    words, names = parse_name(without_invisible(text)).words, _load_names()
    return any(words[start:end] in names for start in range(len(words)) for end in range(start + 1, len(words) + 1))


@cache
def _load_names() -> frozenset[Words]:
    return cached("generated-names", ("program_dates",), None, _list_names)


def _list_names() -> frozenset[Words]:
    products = load_generated_programs().products
    return frozenset(parse_name(name).words for product in products for name in (product.title, *product.names, *product.ordinary_names))
