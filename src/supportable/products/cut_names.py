"""Says whether a name that a table has cut short may be that of a product with end dates."""

from functools import lru_cache
from itertools import dropwhile

from supportable.products.catalogue import find_product, load_table
from supportable.products.matching.pack_releases import locate_releases
from supportable.program_dates.names import parse_name
from supportable.program_dates.table import ProgramTable, Words

_NAME_WORDS_MAX = 6


def may_begin_dated_name(name: str) -> bool:
    """Return whether it names a pack's release, or its whole words begin a product's name, or begin with one.

    >>> [may_begin_dated_name(name) for name in ("Microsoft SQL Server 2012 N...", "Eclipse Tem…", "Microsoft Visual C++ 2015 x...")]
    [True, True, False]
    """
    whole_words = name.split()[:-1] if name.endswith(("...", "…")) else name.split()
    if any(locate_releases(name)) or any(find_product(" ".join(whole_words[:count])) for count in range(1, _NAME_WORDS_MAX)):
        return True
    words = parse_name(" ".join(whole_words[:_NAME_WORDS_MAX])).words
    return any(_may_begin(words, *names) for names in _list_names(load_table()))


def _may_begin(words: Words, vendor_words: Words, name: Words) -> bool:
    """Return whether the words and a name agree as far as both go, with or without the vendor's words before it."""
    beginnings = words, tuple(dropwhile(vendor_words.__contains__, words))
    return any(start[: len(name)] == name[: len(start)] for start in beginnings)


@lru_cache(1)
def _list_names(table: ProgramTable) -> list[tuple[Words, Words]]:
    """Return each name in the table, after the words of its vendor."""
    names = []
    for product in table.products.values():
        vendor_words = parse_name(" ".join(product.vendor_words)).words
        names += [(vendor_words, parse_name(name).words) for name in (product.title, *product.names, *product.ordinary_names)]
    return names
