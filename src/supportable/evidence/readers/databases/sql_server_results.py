"""Interprets SQL Server query results: it knows their columns, and reads the server's properties (`SERVERPROPERTY`).

    ProductVersion | ProductLevel | Edition
    13.0.6300.2    | SP3          | Standard Edition (64-bit)

This gives one server with its version, service pack and edition. A `Row` holds its cells by title, in lower case and without
underscores. `sql_server_groups` reads the results that describe the cluster and its availability groups.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.databases.database_servers import DatabaseServer, product_facts, server_of
from supportable.evidence.readers.databases.sql_server_version import EDITION, machine_of_instance, observe_edition, update_facts
from supportable.evidence.readers.parsing.result_tables import Cell, KnownColumns, QueryResult, Row, filled_lines, separator_of, split_cells
from supportable.facts.fact import THIS_MACHINE, Observation, Source

_INSTANCE = r"[\w.-]{1,255}(?:\\[\w$#]{1,16})?(?:,[0-9]{1,5})?"
_NAME = r"\S.{0,127}"
_FLAG = "(?i:[01]|true|false)"
_EDITION = rf"{EDITION}(?:: Core-based Licensing| with Advanced Services)?(?: \(64-bit\))?"
# Azure SQL Database and Managed Instance. Their version numbers cannot be compared with those of SQL Server (Microsoft, SERVERPROPERTY).
_AZURE_EDITION = "SQL Azure"
_AZURE_ENGINES = ("5", "8")
_MANAGED_SERVICE = "this is Azure SQL, a managed service: its version is no release of SQL Server, and no rule here covers it"
_MACHINE_COLUMNS = ("computernamephysicalnetbios", "machinename", "servername")
# The columns that can identify an availability group, in order of preference.
GROUP_COLUMNS = ("groupid", "agname", "groupname", "availabilitygroup", "availabilitygroupname", "name")
GROUP_FLAGS = {
    "basicfeatures": "workload.basic_availability_group",
    "iscontained": "workload.contained_availability_group",
    "isdistributed": "workload.distributed_availability_group",
}
# Columns that can be identified by their values if their titles are missing or aliased.
_SELF_EVIDENT_COLUMNS = {
    "productversion": r"(?:9|1[0-9])\.[05]0?\.[0-9]{4}\.[0-9]{1,3}",
    "productlevel": "RTM|SP[1-4]",
    "productupdatelevel": "CU[0-9]{1,2}",
    "edition": f"{_EDITION}|{_AZURE_EDITION}",
    "availabilitymodedesc": "A?SYNCHRONOUS_COMMIT|CONFIGURATION_ONLY",
    "membertypedesc": "CLUSTER_NODE|(?:DISK|FILE_SHARE|CLOUD)_WITNESS",
}
COLUMNS = {
    **_SELF_EVIDENT_COLUMNS,
    **dict.fromkeys((*_MACHINE_COLUMNS, "replicaservername", "primaryreplica"), _INSTANCE),
    **dict.fromkeys((*GROUP_COLUMNS, "membername"), _NAME),
    **dict.fromkeys((*GROUP_FLAGS, "isclustered", "ishadrenabled"), _FLAG),
    "productupdatelevel": "CU[0-9]{1,2}|NULL",
    "availabilitymode": "[014]|A?SYNCHRONOUS_COMMIT|CONFIGURATION_ONLY",
    "engineedition": "[0-9]{1,2}",
    "clustertypedesc": "(?i:wsfc|external|none)",
    "synchronizationhealthdesc": "(?:NOT_|PARTIALLY_)?HEALTHY",
    "primaryrecoveryhealthdesc": "ONLINE(?:_IN_PROGRESS)?",
    "failovermodedesc": "AUTOMATIC|MANUAL|EXTERNAL",
    "secondaryroleallowconnectionsdesc": "NO|READ_ONLY|ALL",
    "roledesc": "PRIMARY|SECONDARY|RESOLVING",
}
"""The columns that are read, with the patterns of their values."""
MULTI_WORD_VALUES = (
    rf"{_EDITION}|{_AZURE_EDITION}|File Share Witness|Cloud Witness|Cluster Disk [0-9]{{1,3}}|[0-9]{{4}}-[0-9-]{{5}} [0-9:.]{{8,16}}"
)
"""The values that contain spaces."""

_PROPERTY_COLUMNS = {"productversion", "productlevel", "productupdatelevel", "edition", "isclustered", "ishadrenabled"}
# Values that can stand between a replica's name and its availability mode.
_KEYWORD = re.compile(r"PRIMARY|SECONDARY|RESOLVING|AUTOMATIC|MANUAL|EXTERNAL|(?:DIS)?CONNECTED|NULL|[0-9]+")
# A line without one of these is not searched for cells.
_DISTINCTIVE_VALUE = re.compile(r"RTM|SP[1-4]| Edition|SQL Azure|_COMMIT|_ONLY|_NODE|_WITNESS")


def identify_cells_by_value(lines: Sequence[str], columns: KnownColumns, results: Sequence[QueryResult]) -> list[QueryResult]:
    """Find cells whose title is missing or aliased: `SP3` can only be a `ProductLevel`.

    A cell on the line of a known row is added to that row, so this changes `results`. The other lines become the rows of one new,
    incomplete result. Return a list with that result, or an empty list.
    """
    known_rows = [row for result in results for row in result.rows]
    rows_by_line = {cell.line: row for row in known_rows for cell in row.values()}
    untitled_result = QueryResult([], whole=False)
    names_before_mode: dict[int, str] = {}
    for number, line in filled_lines(lines):
        if not _DISTINCTIVE_VALUE.search(line):
            continue
        separator = separator_of(line)
        texts = split_cells(line, separator) if separator else columns.words(line)
        cells: Row = {}
        for text in texts:
            for title, pattern in _SELF_EVIDENT_COLUMNS.items():
                if re.fullmatch(pattern, text):
                    cells[title] = Cell(text, number)
        if "availabilitymodedesc" in cells:
            mode_index = texts.index(cells["availabilitymodedesc"].text)
            names = [text for text in texts[:mode_index] if not _KEYWORD.fullmatch(text)]
            names_before_mode[number] = names[-1] if names else ""
        looks_like_row = len(cells) > 2 or (separator == "\t" and len(texts) > 1)
        if number in rows_by_line:
            # The cells that the row has by title win.
            rows_by_line[number] |= cells | rows_by_line[number]
        elif cells and looks_like_row:
            if "membertypedesc" in cells and texts[0] != cells["membertypedesc"].text:
                cells["membername"] = Cell(texts[0], number)
            untitled_result.rows.append(cells)
    _add_replica_names(untitled_result.rows, names_before_mode)
    return [untitled_result] if untitled_result.rows else []


def _add_replica_names(rows: list[Row], names_before_mode: dict[int, str]) -> None:
    """Take the name before each row's availability mode as its replica's name, provided that it differs in every line."""
    names = names_before_mode.values()
    all_differ = len(set(names)) == len(names) > 1
    if not all_differ or not all(re.fullmatch(_INSTANCE, name) for name in names):
        return
    for row in rows:
        if "availabilitymodedesc" in row:
            number = first_line(row)
            row["replicaservername"] = Cell(names_before_mode[number], number)


def is_flag_set(row: Row, title: str) -> bool:
    """Whether the row has this column, with the value 1 or true."""
    return title in row and row[title].text.lower() in ("1", "true")


def _machine_named_in(row: Row) -> str:
    # In a failover cluster instance, only the first column names the node. The others hold the instance's network name.
    titles = _MACHINE_COLUMNS[:1] if is_flag_set(row, "isclustered") else _MACHINE_COLUMNS
    for title in titles:
        if title in row and row[title].text != "NULL":
            return machine_of_instance(row[title].text)
    return THIS_MACHINE


def machines_by_line(results: Sequence[QueryResult]) -> dict[int, str]:
    """Return the machine that each row names, by the lines of the row."""
    machines: dict[int, str] = {}
    for result in results:
        for row in result.rows:
            if machine := _machine_named_in(row):
                for cell in row.values():
                    machines[cell.line] = machine
    return machines


def refuse_managed_service(results: Sequence[QueryResult], file: str) -> None:
    """Raise `UnreadableEvidence` if a result is from Azure SQL."""
    for row in (row for result in results for row in result.rows):
        for title, values in (("edition", (_AZURE_EDITION,)), ("engineedition", _AZURE_ENGINES)):
            if title in row and row[title].text in values:
                raise UnreadableEvidence(_MANAGED_SERVICE, Place(file, row[title].line), "provide the output of a server that you operate")


def property_servers(results: Sequence[QueryResult], file: str, *, queried: bool) -> Iterator[DatabaseServer]:
    """Yield a server for each row of properties.

    Files also have a `ProductVersion`, so on its own it counts only if the text mentions `SERVERPROPERTY` (`queried`).
    """
    for row in (row for result in results for row in result.rows):
        properties = row.keys() & _PROPERTY_COLUMNS
        has_main_property = "productversion" in row or "isclustered" in row
        is_about_server = queried or len(properties) > 1
        if "ishadrenabled" in row or (has_main_property and is_about_server):
            yield server_of(property_facts(row, file, "SERVERPROPERTY"), _machine_named_in(row))


def property_facts(row: Row, file: str, place: str) -> Iterator[Observation]:
    """Yield the facts from a row whose columns are named after the server's properties."""

    def source(title: str) -> Source:
        return Source(file, row[title].line, place)

    yield Observation("workload.product", "sql-server", source(next(iter(row))))
    if "productversion" in row:
        yield from product_facts("sql-server", row["productversion"].text, source("productversion"))
    if "productlevel" in row:
        yield from update_facts(row["productlevel"].text, source("productlevel"), "SP")
    # The property is NULL also in builds that are older than it.
    if "productupdatelevel" in row and row["productupdatelevel"].text != "NULL":
        yield from update_facts(row["productupdatelevel"].text, source("productupdatelevel"), "CU")
    if "edition" in row:
        yield from observe_edition(row["edition"].text, source("edition"))
    if is_flag_set(row, "isclustered"):
        yield Observation(field="workload.topology", value="failover-cluster-instance", source=source("isclustered"), written="IsClustered")


def first_line(row: Row) -> int:
    """Return the number of the line on which a row starts."""
    return min(cell.line for cell in row.values())
