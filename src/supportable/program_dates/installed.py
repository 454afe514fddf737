"""The release cycles of common programs, such as Tomcat, that `supportable policy update --dates` has installed.

They arrive as a table of the base vocabulary. Those of a product count until a newer version of supportable ships later ones.
"""

from functools import cache

from supportable.facts import vocabulary
from supportable.facts.dates import add_days
from supportable.files.cache import cached, fingerprint
from supportable.program_dates.loading import load_generated_programs, load_shipped_programs
from supportable.program_dates.records import FRESH_DAYS, Cycle, ProductCycles


@cache
def list_renewed_programs(*, is_generated: bool = False) -> dict[str, ProductCycles]:
    """Return the life cycles that were installed when this process started: those of the hand-written products, or of the generated."""
    tables = vocabulary.tables_of_all_revisions(vocabulary.INSTALLED_PROGRAM_DATES)
    return read_renewed_programs(tables[0][0] if tables else None, is_generated=is_generated)


def read_renewed_programs(text: str | None, *, is_generated: bool = False) -> dict[str, ProductCycles]:
    """Return the life cycles in an installed `cycles.yaml`, by product, that take the place of the shipped ones."""
    if text is None:
        return {}
    name, load = ("renewed-generated", load_generated_programs) if is_generated else ("renewed-programs", load_shipped_programs)
    return cached(name, ("program_dates",), fingerprint(text), lambda: _renew_shipped(text, load().life_cycles))


def _renew_shipped(text: str, shipped: dict[str, ProductCycles]) -> dict[str, ProductCycles]:
    # Imported lazily for fast startup: it needs YAML.
    from supportable.program_dates.renewing import read_life_cycles, renew

    renewed = {}
    for product, life_cycle in read_life_cycles(text).items():
        if product in shipped and life_cycle.as_of >= shipped[product].as_of:
            cycles = tuple(_with_shipped_doubts(cycle, shipped[product], life_cycle.as_of) for cycle in life_cycle.cycles)
            renewed[product] = renew(shipped[product], life_cycle._replace(cycles=cycles))
    return renewed


def _with_shipped_doubts(cycle: Cycle, shipped: ProductCycles, as_of: str) -> Cycle:
    """Return a cycle with the doubts of the shipped one that has the same end. The dates that 0.9.0 installed have none."""
    same = next((other for other in shipped.cycles if (other.name, other.end) == (cycle.name, cycle.end)), None)
    if same is None or cycle.doubted_from or cycle.late_build:
        return cycle
    doubted_from = max(same.doubted_from, add_days(as_of, FRESH_DAYS)) if same.doubted_from and same.doubted_from > as_of else None
    return cycle._replace(doubted_from=doubted_from, late_build=same.late_build)
