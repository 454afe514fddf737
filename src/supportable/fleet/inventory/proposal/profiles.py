"""Sample an inventory (a table of servers), to propose a mapping for it or to tell whether it names any releases.

A column's *profile* has its most frequent values with their row counts, such as `(("RHEL 8.6", 2), ("RHEL 7.9", 1))`. From these and the
header, `columns/` guesses the column's *role*: `machine`, `system` (the operating system), `product` (the application) and so on.
Only the first rows are sampled, so rare values can be missed.
"""

from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from itertools import chain, islice
from pathlib import Path

from supportable.errors import InventoryError, MappingError, Place
from supportable.files.yaml_text import key_text
from supportable.fleet.answered import rank_counts
from supportable.fleet.inventory.cells import count_texts, text_column
from supportable.fleet.inventory.columns import name_columns
from supportable.fleet.inventory.columns.field_columns import ColumnProfile
from supportable.fleet.inventory.columns.header_roles import ColumnsByRole, identify_export
from supportable.fleet.inventory.columns.key_columns import SampleRow
from supportable.fleet.inventory.columns.scanner_lists import ProgramColumn, find_program_column, mark_programs
from supportable.fleet.inventory.columns.secret_columns import describe_secret_columns
from supportable.fleet.inventory.columns.shown_cells import ShowCell, hide_cell
from supportable.fleet.inventory.columns.tool_lists import find_tool_list
from supportable.fleet.inventory.columns.value_roles import roles_from_profiles
from supportable.fleet.inventory.formats.noted_secrets import ShownCells
from supportable.fleet.inventory.formats.opening import Inventory
from supportable.fleet.inventory.formats.source import read_rows
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.mapping.load import CHOICE_SEPARATOR, read_mapping
from supportable.fleet.inventory.mapping.model import SheetJoin
from supportable.fleet.inventory.proposal.cluster_columns import possible_host_clusters
from supportable.fleet.inventory.proposal.writing import write_mapping
from supportable.fleet.inventory.report import InventoryTally

ROWS_SAMPLED = 200_000
ROWS_COMPARED = 50_000
_DIFFERENT_AT_MOST = 20_000
_VALUES_KEPT = 30


def profile_columns(inventory: Inventory, rows_at_most: int = ROWS_SAMPLED) -> tuple[ColumnProfile, ...]:
    """Profile each column from the first rows of each file."""
    types = inventory.columns()
    value_counts: dict[str, Counter[str]] = {name: Counter() for name in types}
    filled = dict.fromkeys(types, 0)
    rows = 0
    rows_per_file = max(rows_at_most // max(len(inventory.sources), 1), 1000)
    for source in inventory.sources:
        names = [name for name in source.columns() if name in types]
        if not names:
            continue
        source_rows = 0
        for batch in source.batches(names, {}, InventoryTally()):
            for name, column in zip(names, batch.columns, strict=True):
                try:
                    texts = text_column(column)
                except pyarrow.ArrowException:
                    # The column holds no text, but lists, say. Its cells are only counted.
                    filled[name] += len(column) - column.null_count
                    continue
                filled[name] += len(texts) - texts.null_count
                if len(value_counts[name]) < _DIFFERENT_AT_MOST:
                    value_counts[name].update(count_texts(texts))
            source_rows += batch.num_rows
            if source_rows >= rows_per_file:
                break
        rows += source_rows
    profiles = []
    for name, kind in types.items():
        frequent = rank_counts(value_counts[name])[:_VALUES_KEPT]
        profiles.append(ColumnProfile(name, kind, frequent, distinct_count=len(value_counts[name]), filled=filled[name], rows=rows))
    return tuple(profiles)


def read_first_rows(inventory: Inventory, names: Sequence[str], rows_at_most: int = ROWS_COMPARED) -> list[dict[str, str | None]]:
    """Return the first rows of these columns, which are needed to see how rows group together."""
    return list(islice(chain.from_iterable(read_rows(source, names) for source in inventory.sources), rows_at_most))


def propose_mapping(inventory: Inventory, *, shows_cells: bool = True) -> str:
    """Generate a starter mapping, as YAML with comments. If a column may hold programs or machines, it is two mappings to choose from.

    A mapping that nobody will read is quicker to make without `shows_cells`.
    """
    profiles = profile_columns(inventory)
    if not any(profile.filled for profile in profiles):
        raise _explain_missing_rows(inventory)
    choose = partial(_choose_shown, inventory) if shows_cells else lambda _: hide_cell
    if programs := _find_programs_of_tool(inventory, profiles):
        return _propose_for_programs(inventory, profiles, programs, (), choose)
    roles = roles_from_profiles(profiles)
    rows = _sample_rows(inventory, profiles, roles)
    programs = find_program_column(roles, rows)
    if programs is None:
        return _write_proposal(inventory, profiles, rows, choose)
    as_programs = _propose_for_programs(inventory, profiles, programs, rows, choose)
    if programs.is_certain:
        return as_programs
    name, host = key_text(programs.name), key_text(programs.host)
    as_machines = _write_proposal(inventory, profiles, rows, choose)
    first_choice = f"# `{name}` has the programs on each `{host}`\n{as_programs}"
    return f"{first_choice}{CHOICE_SEPARATOR}# `{name}` has the names of machines\n{as_machines}"


def _find_programs_of_tool(inventory: Inventory, profiles: Sequence[ColumnProfile]) -> ProgramColumn | None:
    """Return the column of programs if the headers are those of a known tool's list, which must name its machines."""
    tool_list = find_tool_list([profile.name for profile in profiles])
    if tool_list is None:
        return None
    if tool_list.machine is None or not any(profile.values for profile in profiles if profile.name == tool_list.machine):
        hint = "export it with the names of the machines, or add them in a column `hostname`"
        raise InventoryError(
            f"`{tool_list.program}` has installed programs, but no column names their machines", Place(inventory.where), hint
        )
    return ProgramColumn(tool_list.program, tool_list.machine, is_certain=True)


def _propose_for_programs(
    inventory: Inventory,
    profiles: Sequence[ColumnProfile],
    programs: ProgramColumn,
    rows: Sequence[SampleRow],
    choose_shown: Callable[[str], ShowCell],
) -> str:
    filled = [profile.name for profile in profiles if profile.values]
    if not rows or not rows[0].keys() >= set(filled):
        rows = read_first_rows(inventory, filled)
    return _write_proposal(inventory, mark_programs(profiles, programs, rows), rows, choose_shown)


def _write_proposal(
    inventory: Inventory, profiles: Sequence[ColumnProfile], rows: Sequence[SampleRow], choose_shown: Callable[[str], ShowCell]
) -> str:
    table_or_file = inventory.where.rpartition("#")[2] or inventory.where
    name = Path(table_or_file).name.split(".")[0] or "inventory"
    proposal = write_mapping(name, profiles, rows, _find_hosts_sheet(inventory), inventory.sheet, choose_shown)
    if inventory.missing_headers:
        proposal += "# The inventory has no header, so columns are named by position. Map each one that describes the systems.\n"
    if secrets := inventory.secret_columns():
        proposal += f"# {describe_secret_columns(secrets)}\n"
    return proposal


def _choose_shown(inventory: Inventory, proposal: str) -> ShowCell:
    """Return the function that says what may be shown of an inventory's cells, given its proposed mapping as YAML."""
    try:
        return ShownCells(inventory, read_mapping(proposal, "")).show_anywhere
    except MappingError:
        return hide_cell  # The user must complete the mapping, so no row is understood yet.


def _explain_missing_rows(inventory: Inventory) -> InventoryError:
    """Return the error for an inventory that has no rows, or only rows that are skipped."""
    tally = InventoryTally()
    for source in inventory.sources:
        # Reading any column fills the tally.
        first_column = list(source.columns())[:1]
        list(source.batches(first_column, {}, tally))
    if skipped := tally.skipped_rows:
        first = skipped[0]
        return InventoryError(f"no row could be read; the first problem is: {first.reason}", first.place, "export it again")
    return InventoryError("the inventory has no rows", Place(inventory.where), "export it again with its rows")


def count_machines_with_releases(inventory: Inventory) -> tuple[int, int]:
    """Count the sampled machines for which a proposed mapping would find a release, and the rows that only repeat one of them."""
    profiles = profile_columns(inventory)
    roles = roles_from_profiles(profiles)
    rows = _sample_rows(inventory, profiles, roles)
    distinct_rows = rows
    if roles.get("machine"):
        # A sheet of disks or network cards has several rows for a machine. Its instances and applications each count.
        columns = [column for role in ("machine", "instance", "product") for column in roles.get(role, ())]
        distinct_rows = list({tuple(row[column] for column in columns): row for row in rows}.values())
    strategies = name_columns.choose_strategies(roles, distinct_rows, [profile.name for profile in profiles])
    return max((strategy.release_rows for strategy in strategies.values()), default=0), len(rows) - len(distinct_rows)


def lists_programs(inventory: Inventory) -> bool:
    """Whether an inventory certainly has a row for each machine and installed program."""
    profiles = profile_columns(inventory)
    roles = roles_from_profiles(profiles)
    programs = find_program_column(roles, _sample_rows(inventory, profiles, roles))
    return bool(find_tool_list(list(inventory.columns())) or (programs and programs.is_certain))


def _sample_rows(inventory: Inventory, profiles: Sequence[ColumnProfile], roles: ColumnsByRole) -> Sequence[SampleRow]:
    """Return the first rows of the columns that may have a role or hold versions."""
    column_names = [column for columns in roles.values() for column in columns]
    filled = [profile.name for profile in profiles if profile.values]
    column_names += name_columns.version_columns(filled)
    if roles.get("machine") == roles.get("program"):
        column_names += filled  # The machines may stand under a header that is not known.
    for major, minor in name_columns.major_and_minor_columns(filled):
        column_names += [major, minor]
    column_names += possible_host_clusters([profile.name for profile in profiles])
    return read_first_rows(inventory, list(dict.fromkeys(column_names)))


def _find_hosts_sheet(inventory: Inventory) -> tuple[SheetJoin, str] | None:
    """Return the join to the sheet of hosts and its version column, if the export has them."""
    columns = inventory.columns()
    for sheet, column, matches, version in identify_export(list(columns)).hosts:
        join = SheetJoin(sheet, resolve_column(column, columns), matches)
        with suppress(InventoryError):
            of_both = inventory.joined(join).columns() if join.column in columns else {}
            if (name := resolve_column(f"{sheet}.{version}", of_both)) in of_both:
                return join, name
    return None


def likely_release_column(inventory: Inventory) -> str | None:
    """Return the column that appears to contain releases, judging by its values or else by its header."""
    profiles = profile_columns(inventory, 0)
    roles = roles_from_profiles(profiles)
    values = {profile.name: profile.values for profile in profiles if profile.values}
    releases: dict[str, int] = {}
    versions: list[str] = []
    for role in name_columns.RELEASE_FIELD_BY_ROLE:
        for name in roles.get(role, ()):
            releases[name] = sum(count for text, count in values[name] if name_columns.names_release(role, text, whole=False))
        versions += roles.get(f"{role} version", ())
    if any(releases.values()):
        return max(releases, key=lambda name: releases[name])
    # The version of something else is only a guess, for an inventory that names no system and no application.
    guesses = [*versions, *releases, *name_columns.version_columns(list(values))]
    return guesses[0] if guesses else None
