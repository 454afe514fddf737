"""Gives the table of the programs that have only end dates."""

from supportable.program_dates.table import ProgramTable, shipped_table


def table_in_use() -> ProgramTable:
    """Return the table by which programs are judged."""
    return shipped_table()
