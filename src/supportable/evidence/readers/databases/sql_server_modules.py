r"""Finds the files that SQL Server has loaded in a result of `sys.dm_os_loaded_modules`, for third-party software.

    name                        | company
    C:\Program Files\Acme\a.dll | Acme Inc.

Each row becomes a `SoftwareEntry` with its path and company. `windows_software` decides which product it belongs to.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.parsing.result_tables import KnownColumns, filled_lines, results_in
from supportable.evidence.readers.reader import ConditionalObservation
from supportable.evidence.readers.windows.windows_software import SoftwareEntry, make_library_entry, software_in
from supportable.facts.fact import Observation, Source

_PATH = r"\b[A-Za-z]:\\[^\t\"|:*?<>]{0,260}?\.(?i:dll|exe|rll)\b"
_COLUMNS = KnownColumns({"name": re.compile(_PATH), "company": re.compile(r"\S.{0,255}"), "description": re.compile(r"\S.{0,255}")}, _PATH)
_VIEW = "dm_os_loaded_modules"


def modules_in(lines: Sequence[str], file: str) -> list[SoftwareEntry]:
    """Return the files in a text that names the view, or that has its columns `name` and `company`."""
    paths: dict[int, str] = {}
    for number, line in filled_lines(lines):
        if match := _COLUMNS.forms["name"].search(line):
            paths[number] = match[0]
    if not paths:
        return []
    results = [result for result in results_in(lines, _COLUMNS) if {"name", "company"} <= set(result.titles)]
    all_rows = [row for result in results for row in result.rows]
    rows = [row for row in all_rows if "name" in row]
    if not rows and not _names_view(lines):
        return []
    # A wrapped line may have lost its company, or a part of it. Its file can then only be looked up by name.
    is_damaged = len(rows) < len(all_rows) or any(result.stray_line for result in results)
    companies = {row["name"].line: row["company"].text for row in rows if "company" in row}
    entries = []
    for number, path in paths.items():
        company = companies.get(number, "")
        if company == "NULL":
            company = ""
        entry = make_library_entry(path, company, Source(file, number))
        if is_damaged or not rows:
            entry = entry._replace(company="", path="")
        entries.append(entry)
    return entries


def module_facts(lines: Sequence[str], file: str) -> Iterator[Observation | ConditionalObservation]:
    """Yield the third-party software among the files, and the product SQL Server if the text names the view.

    The files alone do not show the cluster's application, because our collector lists those of any instance.
    """
    entries = modules_in(lines, file)
    if entries and _names_view(lines):
        yield Observation("workload.product", "sql-server", entries[0].source._replace(place=_VIEW))
    yield from software_in(entries)


def _names_view(lines: Sequence[str]) -> bool:
    return any(_VIEW in line.casefold() for line in lines)
