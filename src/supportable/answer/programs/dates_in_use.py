"""The table of programs by which answers are judged: the shipped dates, then those of `policy update --dates`, then the user's own."""

from functools import cache

from supportable.answer.answer import PolicyDataAge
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
        return PolicyDataAge(dates_as_of=end.as_of)
    is_installed = not _find_renewed().keys().isdisjoint((product.id, *product.builds))
    unsigned = (PROGRAM_DATES,) if is_installed else ()
    return PolicyDataAge(dates_as_of=end.as_of, renewable_as_of=end.as_of, unsigned=unsigned, installed_dates=unsigned)


@cache
def _find_renewed() -> dict[str, ProductCycles]:
    """Return the life cycles that `policy update --dates` had installed when this process started."""
    return read_renewed_programs(installed_dates())
