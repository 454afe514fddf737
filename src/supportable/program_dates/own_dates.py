"""Lays the dates in a user's packs over a table of programs.

An own cycle takes the place of ours for its releases. Ours stay for all others: a row for Tomcat 9 does not hide the end of Tomcat 8.5.
"""

from collections.abc import Sequence

from supportable.facts import vocabulary
from supportable.facts.catalogue import per_catalogue
from supportable.program_dates.generated import generated_table, has_generated_name
from supportable.program_dates.installed import list_renewed_programs
from supportable.program_dates.records import Cycle, OwnDates, ProductCycles, ProgramProduct, begins_with, is_catch_all
from supportable.program_dates.table import ProgramTable, shipped_table


@per_catalogue
def table_in_use() -> ProgramTable:
    """Return the table with all dates that count: the shipped ones, then those of `policy update --dates`, then the user's own."""
    renewed = list_renewed_programs()
    return _with_own_dates(shipped_table().with_dates(renewed) if renewed else shipped_table())


def _with_own_dates(table: ProgramTable) -> ProgramTable:
    """Return a table with the dates of the packs in use. A user's table outranks a file of endoflife.date, and a later pack an earlier."""
    entries: list[OwnDates] = [_with_generated_names(entry) for entry in vocabulary.table("programs") if entry.cycles]
    from_files = [entry for entry in entries if not entry.cycles[0].is_from_table]
    from_tables = [entry for entry in entries if entry.cycles[0].is_from_table]
    return _add_own_dates(_add_own_dates(table, from_files), from_tables)


def _with_generated_names(entry: OwnDates) -> OwnDates:
    """Return an entry that is found wherever the generated product of its title is, so that a row for `IBM i` also dates `OS/400`."""
    own = entry.product
    generated = generated_table().find_product(own.title) if has_generated_name(own.title) else None
    if generated is None:
        return entry
    product = own._replace(
        names=(*own.names, generated.title, *generated.names),
        ordinary_names=(*own.ordinary_names, *generated.ordinary_names),
        vendor_words=(*own.vendor_words, *generated.vendor_words),
        editions=generated.editions,
        is_appliance=own.is_appliance or generated.is_appliance,
    )
    return entry._replace(product=product)


def _add_own_dates(table: ProgramTable, entries: Sequence[OwnDates]) -> ProgramTable:
    if not entries:
        return table
    products = []
    life_cycles = dict(table.life_cycles)
    for entry in entries:
        for product, cycles in _group_by_product(entry, table).items():
            products.append(entry.product._replace(id=product.id, is_own=True))
            life_cycles[product.id] = _lay_over(life_cycles.get(product.id), cycles, product)
    return table.with_dates(life_cycles, products)


def _group_by_product(entry: OwnDates, table: ProgramTable) -> dict[ProgramProduct, list[Cycle]]:
    """Return the cycles by the product that they are about. A file of endoflife.date has its id, and a user's table only a name."""
    own_product = entry.product
    if own_product.id in table.products and not entry.cycles[0].is_from_table:
        return {table.products[own_product.id]: list(entry.cycles)}
    known_product = table.find_product(own_product.title)
    if known_product is None:
        # An ordinary word, such as Nexus, may be the name of an in-house application. Its dates are not those of our `nexus`.
        free_id = f"own-{own_product.id}" if own_product.id in table.products else own_product.id
        return {own_product._replace(id=free_id): list(entry.cycles)}
    groups: dict[ProgramProduct, list[Cycle]] = {}
    for cycle in entry.cycles:
        # Of a user's `.NET`, 4.8 is the Framework, and 8 is not.
        match = table.match(f"{own_product.title} {cycle.name}")
        groups.setdefault(match.product if match else known_product, []).append(cycle)
    return groups


def _lay_over(earlier: ProductCycles | None, cycles: Sequence[Cycle], product: ProgramProduct) -> ProductCycles:
    """Return these cycles, and the earlier ones that they do not include."""
    if earlier is None:
        return ProductCycles(tuple(cycles), "", "")
    own_cycles = [cycle for cycle in cycles if cycle.is_from_table or not is_catch_all(cycle, cycles)]
    kept_cycles = [old for old in earlier.cycles if not any(_includes(own, old, product) for own in own_cycles)]
    return earlier._replace(cycles=(*own_cycles, *kept_cycles))


def _includes(cycle: Cycle, other: Cycle, product: ProgramProduct) -> bool:
    if cycle.label:
        return other.label is not None and cycle.label.casefold() == other.label.casefold()
    return begins_with(product.read_numbers(other.name), product.read_numbers(cycle.name))
