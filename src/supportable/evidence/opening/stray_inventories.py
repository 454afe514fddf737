"""Recognises an inventory (a table of many machines) that was given as evidence of one system.

It is not read here. For `servers.csv`, the user is told to run `supportable fleet check servers.csv` instead.
"""

import re

from supportable.facts.catalogue import per_catalogue
from supportable.facts.fact import UnreadFile
from supportable.facts.vocabulary import table
from supportable.files.installation import shell_word

# A workbook is a zip, so its parts have names such as `a.xlsx/xl/workbook.xml`. The group is the workbook's own name.
_WORKBOOK = re.compile(r"(?i)(.*?\.(?:xls[xmb]?|ods|parquet))(?:/|$)")
_BETWEEN_CELLS = re.compile(r"[,;\t|]")
_HEADER_LINES = 5
"""A report can have a title above its header."""


def is_inventory(name: str, head: str) -> bool:
    """Whether a file is a workbook, or begins like a table of machines with what they run.

    >>> is_inventory("a.csv", "Host name;OS\\nweb1;RHEL 9"), is_inventory("a.csv", "Name,State\\nweb1,Up")
    (True, False)
    """
    if _WORKBOOK.match(name):
        return True
    name_headers, software_headers = _headers()
    # A header has a row below it, so the last line is none.
    for line in head.strip().splitlines()[:-1][:_HEADER_LINES]:
        cells = set(map(_letters_of, _BETWEEN_CELLS.split(line)))
        if cells & name_headers and (cells - name_headers) & software_headers:
            return True
    return False


def as_inventory(name: str) -> UnreadFile:
    """Return why an inventory was not read, with the command that checks it. A part of a workbook is reported as the workbook."""
    workbook = _WORKBOOK.match(name)
    file = workbook[1] if workbook else name
    return UnreadFile(file, f"it is an inventory of many systems: {how_to_check(file)}")


def how_to_check(file: str) -> str:
    """Return the ways to check an inventory. Pasted text has to be saved first."""
    command = f"run `{fleet_command(file)}`" if "." in file else f"save it as a file and run `{fleet_command('FILE.csv')}`"
    return f"{command}, or upload it under Fleets in the console"


def fleet_command(path: str) -> str:
    """Return the command that checks an inventory."""
    return f"supportable fleet check {shell_word(path)}"


def _letters_of(header: str) -> str:
    return re.sub(r"[\W\d_]", "", header.casefold())


@per_catalogue
def _headers() -> tuple[set[str], set[str]]:
    """Return the headers of columns that name a system, and of those that say what it runs."""

    def of_roles(*roles: str) -> set[str]:
        return {_letters_of(header) for export in table("exports") for role in roles for header in export.headers.get(role, ())}

    return of_roles("machine", "cluster"), of_roles("system", "system version", "product", "service")
