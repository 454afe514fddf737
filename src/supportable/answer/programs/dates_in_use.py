"""The table of programs by which answers are judged: the shipped dates, then those of `policy update --dates`, then the user's own."""

from functools import cache

from supportable.answer.answer import LifeCycleAge, PolicyDataAge
from supportable.answer.programs.judged import PROGRAM_DATES
from supportable.facts.catalogue import per_catalogue
from supportable.policy.folders.installed_dates import installed_dates
from supportable.policy.folders.installed_programs import read_renewed_programs
from supportable.program_dates.own_dates import known_table, with_own_dates
from supportable.program_dates.records import ProductCycles, ProgramProduct
from supportable.program_dates.support import EndOfSupport
from supportable.program_dates.table import ProgramTable, shipped_table


@per_catalogue
def table_in_use() -> ProgramTable:
    """Return the table with all dates that count for the packs in use."""
    renewed = _find_renewed()
    return with_own_dates(shipped_table().with_dates(renewed)) if renewed else known_table()


def find_program_data_age(product: ProgramProduct, end: EndOfSupport) -> PolicyDataAge:
    """Return how old a program's end date is, and whether it is signed. Only the vendors' shipped dates can be renewed."""
    if end.own_file or end.system:
        name = product.title if end.own_file else f"{end.maintainer}'s packages"
        life_cycles = [LifeCycleAge(end.as_of, name, is_renewable=False)] if end.as_of else []
        return PolicyDataAge(life_cycles=frozenset(life_cycles))
    is_installed = not _find_renewed().keys().isdisjoint((product.id, *product.builds))
    unsigned = (PROGRAM_DATES,) if is_installed else ()
    life_cycle = LifeCycleAge(end.as_of, product.title, is_renewable=True)
    return PolicyDataAge(life_cycles=frozenset([life_cycle]), unsigned=unsigned, installed_dates=unsigned)


@cache
def _find_renewed() -> dict[str, ProductCycles]:
    """Return the life cycles that `policy update --dates` had installed when this process started."""
    return read_renewed_programs(installed_dates())
