"""Finds the column of programs in a scanner's list, which has one row for each machine and installed program.

Under `Host,Name,OS`, `Name` may hold the programs on each host, or its guests. A guest has one host and its own operating system.
A program is on several hosts, and has a version, a publisher or the name of a release.
"""

import re
from collections import Counter
from collections.abc import Sequence
from operator import itemgetter
from typing import NamedTuple

from supportable.facts.programs import Program
from supportable.fleet.inventory.columns.field_columns import ColumnProfile
from supportable.fleet.inventory.columns.header_roles import ColumnsByRole, guess_roles, header_spellings, is_known_header, subject_of
from supportable.fleet.inventory.columns.key_columns import SampleRow
from supportable.fleet.inventory.columns.name_columns import NameStrategy, names_release, version_columns
from supportable.fleet.inventory.columns.tool_lists import find_tool_list
from supportable.fleet.inventory.mapping.installed_software import has_dates
from supportable.fleet.rows.normal_form import INVENTORY
from supportable.program_dates.packages import find_package

_ROWS_PER_NAME_MIN = 1.1
"""With fewer rows for each name, a repeated one is an accident, such as a guest that has a replica."""
_DIFFERING_SHARE_MAX = 0.2
_HOST_NAME = re.compile(r"(?=.*[A-Za-z])[\w.-]+")
_NAMES_TRIED = 500


class ProgramColumn(NamedTuple):
    """A column of programs, and that of their machines. Unless it `is_certain`, it may name machines itself."""

    name: str
    host: str
    is_certain: bool


def find_program_column(roles: ColumnsByRole, rows: Sequence[SampleRow]) -> ProgramColumn | None:
    """Return the column that may list installed programs. `roles` has the columns by what their headers and values suggest."""
    candidates = [*roles.get("program", ()), *roles.get("product", ())]
    # Of `Name` and `DisplayName`, the one with more different cells has the programs.
    for name in sorted(dict.fromkeys(candidates), key=lambda name: -len({row[name] for row in rows})):
        host = next((column for column in roles.get("machine", ()) if column != name), None)
        program_column = _guess_host_column(name, roles, rows) if host is None else _test_program_column(name, host, roles, rows)
        if program_column:
            return program_column
    return None


def _guess_host_column(name: str, roles: ColumnsByRole, rows: Sequence[SampleRow]) -> ProgramColumn | None:
    """Return the column `name` if its cells repeat, and may be the programs of a column of single words under an unknown header."""
    if len(rows) <= _ROWS_PER_NAME_MIN * len({row[name] for row in rows}):
        return None
    # Hosts such as `db2` can make their column look like one of products.
    with_role = {column for role, columns in roles.items() if role != "product" for column in columns}
    for host in rows[0]:
        if host not in with_role and all(_HOST_NAME.fullmatch(row[host] or "") for row in rows):
            program_column = _test_program_column(name, host, roles, rows)
            return program_column and program_column._replace(is_certain=False)
    return None


def _test_program_column(name: str, host: str, roles: ColumnsByRole, rows: Sequence[SampleRow]) -> ProgramColumn | None:
    """Return the column `name` if it may have the programs of the machines in `host`. The first sign that fits decides."""
    pairs = {(row[host], row[name]) for row in rows if row[host] and row[name]}
    machines = {machine for machine, _ in pairs}
    programs = {str(program) for _, program in pairs}
    is_shared = len(pairs) > _ROWS_PER_NAME_MIN * len(programs)
    has_several = len(pairs) > _ROWS_PER_NAME_MIN * len(machines)
    if _has_several_systems(name, host, roles, rows):
        return None
    # Unlike `Name`, a header such as `DisplayName` needs no program on two machines. Under `Software`, one row for each says what runs.
    is_program_header = name in roles.get("program", ()) and not is_known_header(name, "machine")
    if is_program_header and (has_several or not guess_roles([name]).get("product")):
        has_own_version = header_spellings(name)[0].removesuffix("name") in [subject_of(column, "version") for column in rows[0]]
        phrases = sorted(text for text in programs if " " in text)[:_NAMES_TRIED]
        if has_own_version or (has_several and phrases) or any(has_dates(Program(text, INVENTORY), is_software=False) for text in phrases):
            return ProgramColumn(name, host, is_certain=True)
    if not (is_shared or has_several):
        return None

    versions = version_columns(list(rows[0]))
    if has_several:
        # That of the operating system is the same in all rows of a machine.
        versions = [column for column in versions if differs_on_machines(column, host, rows)]
    has_publishers = any(differs_on_machines(column, host, rows) for column in roles.get("publisher", ()))
    # All packages of a machine may have the same publisher. Nobody types their versions.
    if versions and sum(bool(find_package(row[name] or "", row[versions[0]] or "")) for row in rows) > len(rows) / 2:
        return ProgramColumn(name, host, is_certain=True)
    if name not in roles.get("program", ()):
        # People write `Server,Application` too, and list only what runs.
        return ProgramColumn(name, host, is_certain=True) if has_publishers and versions else None
    if has_publishers:
        return ProgramColumn(name, host, is_certain=True)
    if _names_release(name, versions, rows):
        return ProgramColumn(name, host, is_certain=is_shared)
    if not (is_shared and has_several):
        return None
    if versions and any(" " in program for program in programs):
        return ProgramColumn(name, host, is_certain=True)
    # Packages, or guests with replicas. Only a column with more names than the hosts have would be taken for the machines.
    return ProgramColumn(name, host, is_certain=False) if len(programs) > len(machines) else None


def _has_several_systems(name: str, host: str, roles: ColumnsByRole, rows: Sequence[SampleRow]) -> bool:
    """Whether the rows of one host have different operating systems, as its guests do."""
    for column in roles.get("system", ()):
        # These only seem to name operating systems: the vendor `CentOS`, and a `Caption` that repeats the program's name.
        repeats_name = all(row[column] == row[name] for row in rows)
        if not repeats_name and column not in roles.get("publisher", ()):
            return differs_on_machines(column, host, rows)
    return False


def mark_programs(profiles: Sequence[ColumnProfile], programs: ProgramColumn, rows: Sequence[SampleRow]) -> list[ColumnProfile]:
    """Return the profiles with the column of programs marked, and those that describe a program."""
    tool_list = find_tool_list([profile.name for profile in profiles])
    details = tool_list.details if tool_list else ()
    marked = []
    for profile in profiles:
        may_differ = profile.distinct_count > 1 and profile.name != programs.host
        describes_programs = profile.name in details or (may_differ and differs_on_machines(profile.name, programs.host, rows))
        profile = profile._replace(lists_installed=profile.name == programs.name, has_programs=profile.name == programs.host)
        marked.append(profile._replace(describes_programs=describes_programs))
    return marked


def differs_on_machines(column: str, host: str, rows: Sequence[SampleRow]) -> bool:
    """Whether a column has different cells in the rows of one machine, and not only for a few machines, such as one that was upgraded."""
    filled = list(filter(itemgetter(column), rows))
    rows_by_machine = Counter(map(itemgetter(host), filled))
    cells_by_machine = Counter(map(itemgetter(0), set(map(itemgetter(host, column), filled))))
    repeated = sum(count > 1 for count in rows_by_machine.values())
    return sum(count > 1 for count in cells_by_machine.values()) > _DIFFERING_SHARE_MAX * repeated


def _names_release(name: str, versions: Sequence[str], rows: Sequence[SampleRow]) -> bool:
    """Whether a cell, alone or with its version, names the release of an application. A single word such as `sql2014` is a machine."""
    texts = [row[name] or "" for row in rows]
    if versions:
        texts += [NameStrategy(name, {"with": versions[0]}).text(row) or "" for row in rows]
    several_words = [text for text in dict.fromkeys(texts) if " " in text]
    return any(names_release("product", text) for text in several_words[:_NAMES_TRIED])
