"""Opens an inventory (a table of machines in a file, folder, glob or database) and reads its columns as Arrow record batches.

`open_inventory("exports/*.csv")` gives an `Inventory` with one source for each file. `open_mapped` also applies a mapping: the user's
file that says what each column means, and which delimiter, encoding and sheet to use.

Batches come in source order and are not cached, so an inventory can be read repeatedly. A malformed line is skipped and counted in the
`InventoryTally` that the caller passes; a file that cannot be read at all is an error.
"""

import glob
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import AbstractContextManager
from functools import cached_property
from pathlib import Path
from typing import Any, NamedTuple

from supportable.errors import InventoryError, Place, UsageError
from supportable.files.yaml_checks import typo_hint
from supportable.fleet.inventory.columns.secret_columns import SecretCells, is_secret_column
from supportable.fleet.inventory.formats.csv_files import CsvFile
from supportable.fleet.inventory.formats.joins import JoinedSource
from supportable.fleet.inventory.formats.parquet_and_json import AS_TEXT, JsonLines, ParquetFile
from supportable.fleet.inventory.formats.source import RowSource
from supportable.fleet.inventory.formats.workbooks import WORKBOOK_SUFFIXES
from supportable.fleet.inventory.formats.workspace import Workspace
from supportable.fleet.inventory.lazy_libraries import pyarrow
from supportable.fleet.inventory.mapping.column_names import resolve_column
from supportable.fleet.inventory.mapping.model import ROW_NUMBER, InventoryMapping, SheetJoin
from supportable.fleet.inventory.report import InventoryTally
from supportable.fleet.left_out import ExportPage

SUFFIXES = {".parquet": "parquet", ".csv": "csv", ".tsv": "csv", ".jsonl": "json", ".ndjson": "json", ".json": "json"}
SUFFIXES |= dict.fromkeys((".txt", *WORKBOOK_SUFFIXES), "csv")
_COMPRESSED = (".csv.gz", ".tsv.gz", ".jsonl.gz", ".ndjson.gz", ".json.gz")
_WITH_SHEETS_OR_LISTS = (*WORKBOOK_SUFFIXES, ".json", ".json.gz")
_DATABASES = ("duckdb:", "sqlite:", "postgresql://", "postgres://")
_SUPPORTED_FORMATS = (
    ".parquet, .csv, .tsv, .txt, .jsonl, .ndjson and .json, text also with .gz, "
    f"workbooks ({', '.join(WORKBOOK_SUFFIXES)}) and Ansible facts"
)
INVENTORY_FORMS = (
    "a file, a folder or a glob, `FILE.xlsx#SHEET`, `duckdb:FILE#TABLE`, `sqlite:FILE#TABLE` or `postgresql://USER@HOST/DATABASE#TABLE`"
)


class RawBatch(NamedTuple):
    """Unprocessed rows, and the file or table that they come from."""

    columns: Any
    """A `pyarrow.RecordBatch` with exactly the columns asked for, in that order."""
    place: Place
    searched: Any = None
    """The same rows, with the columns that `choose` selected in `Inventory.batches`."""


ChooseColumns = Callable[[Sequence[str]], list[str]]


class Inventory(AbstractContextManager["Inventory"]):
    """All sources of one inventory; use it in a `with` block."""

    def __init__(
        self, where: str, sources: Sequence[RowSource], ignored: Sequence[str], workspace: Workspace, *, names_sheet: bool = False
    ) -> None:
        self.where = where
        self.names_sheet = names_sheet
        """Whether it was given as `FILE#SHEET`, or `FILE#LIST` for a JSON document."""
        self.pages: tuple[ExportPage, ...] = ()
        self.sources = tuple(sources)
        self.ignored = tuple(ignored)
        self.workspace = workspace
        self.sheet: str | None = None
        """The sheet that was chosen among several, which a proposed mapping must name."""
        self.secret_cells: SecretCells | None = None
        """Replaces passwords among the names. It is set with the mapping, which says which columns give names."""

    def columns(self) -> dict[str, str]:
        """Return the columns that may be proposed, sampled and shown: all but those of secrets."""
        return {name: kind for name, kind in self.all_columns().items() if not is_secret_column(name)}

    def secret_columns(self) -> list[str]:
        return [name for name in self.all_columns() if is_secret_column(name)]

    def all_columns(self) -> dict[str, str]:
        """Return the columns of all files with their types, in the order they are first met."""
        column_types: dict[str, str] = {}
        for source in self.sources:
            for name, kind in source.columns().items():
                column_types.setdefault(name, kind)
        return column_types

    def batches(
        self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally, choose: ChooseColumns | None = None
    ) -> Iterator[RawBatch]:
        """Yield the rows of these columns; raises `InventoryError` where a file does not have one of them.

        `lists` names the keys to read in the columns that hold lists of objects. `choose` selects more among the columns of each file,
        which become `RawBatch.searched`. Every inventory can be asked for `ROW_NUMBER`, whose cells are `row 1`, `row 2` and so on.
        """
        if ROW_NUMBER not in names or ROW_NUMBER in self.columns():
            yield from self._source_batches(names, lists, tally, choose)
            return
        others = [name for name in names if name != ROW_NUMBER]
        rows_before = 0
        for raw in self._source_batches(others or list(self.columns())[:1], lists, tally, choose):
            numbers = pyarrow.array([f"row {rows_before + number + 1}" for number in range(raw.columns.num_rows)], pyarrow.string())
            rows_before += len(numbers)
            yield raw._replace(columns=raw.columns.append_column(ROW_NUMBER, numbers).select(list(names)))

    def _source_batches(
        self, names: Sequence[str], lists: dict[str, tuple[str, ...]], tally: InventoryTally, choose: ChooseColumns | None
    ) -> Iterator[RawBatch]:
        for source in self.sources:
            columns = source.columns()
            spelled_names = [resolve_column(name, columns) for name in names]  # As this file spells them.
            missing = [name for name in spelled_names if name not in columns]
            if missing and source.has_all_columns:
                raise missing_column_error(missing[0], columns, source.place, self.missing_headers.get(source.place))
            parts = {spelled_names[names.index(name)]: members for name, members in lists.items()}
            chosen_names = _choose_columns(source, choose, parts) if choose else []
            extra_names = [name for name in chosen_names if name not in spelled_names]
            for batch in source.batches([*spelled_names, *extra_names], parts, tally):
                # Of JSON Lines, only the first lines were sampled, so a missing column may still turn up.
                missing = [name for name in missing if batch.column(name).null_count == batch.num_rows]
                requested = batch.select(range(len(names))).rename_columns(list(names))
                if self.secret_cells:
                    requested = self.secret_cells.hide(requested)
                chosen_places = [batch.schema.names.index(name) for name in chosen_names]
                yield RawBatch(requested, source.place, batch.select(chosen_places))
            if missing:
                raise missing_column_error(missing[0], columns, source.place)

    def expect_mapping(self, mapping: InventoryMapping) -> None:
        """Tell the sources which columns a mapping reads, and which of them decide an answer. Call it before `batches`."""
        joining = [mapping.join.column] if mapping.join else []
        # An extra column is only searched for releases. It does not count, because in a row with too few or too many cells,
        # a release there may have slipped out of its own column.
        main_columns = tuple(column for column in mapping.columns if not column.is_extra)
        deciding = [*mapping._replace(labels=(), columns=main_columns).columns_read(), *joining]
        if mapping.without_key == "above":
            deciding += self.all_columns()  # An uneven row is read last, and would join the wrong cluster.
        for source in self.sources:
            source.expect_columns([*mapping.columns_read(), *joining], deciding)

    @cached_property
    def missing_headers(self) -> dict[Place, str]:
        """The CSV files and sheets that have no header, each with the words for that."""
        return {source.place: words for source in self.sources if (words := source.describe_missing_header())}

    def joined(self, join: SheetJoin, mapped: Collection[str] = ()) -> Inventory:
        """Return the inventory with the columns of a second sheet; closing either closes both."""
        sources = [JoinedSource(source, join, self.workspace, mapped) for source in self.sources]
        return Inventory(self.where, sources, self.ignored, self.workspace, names_sheet=self.names_sheet)

    def close(self) -> None:
        for source in self.sources:
            source.close()
        self.workspace.close()

    def __exit__(self, *_: object) -> None:
        self.close()


def _choose_columns(source: RowSource, choose: ChooseColumns, lists: Collection[str]) -> list[str]:
    if not isinstance(source, JsonLines):
        return choose(list(source.columns()))
    # Of a mapped list, only the mapped members are read, so it is needed once more.
    return [AS_TEXT + name if name in lists else name for name in choose(source.list_all_keys())]


def open_inventory(
    where: str, delimiter: str | None = None, encoding: str | None = None, sheet: str | None = None, key_columns: Collection[str] = ()
) -> Inventory:
    """Open an inventory; raise `UsageError` or `InventoryError` if it cannot be read.

    `key_columns` are a mapping's, and show a JSON document's rows.
    """
    workspace = Workspace()
    try:
        if where.startswith(_DATABASES):
            from supportable.fleet.inventory.formats.databases import table_source

            shown, _, _ = where.partition("://")  # The rest of a URL may contain a password.
            return Inventory(shown, [table_source(where, workspace)], (), workspace)
        from supportable.fleet.inventory.formats.ansible_facts import AnsibleFacts, are_ansible_facts

        file, mark, named_part = where.rpartition("#")
        names_sheet = bool(mark) and file.lower().endswith(_WITH_SHEETS_OR_LISTS) and not Path(where).exists()
        if names_sheet:
            where, sheet = file, named_part
        files = _find_files(where)
        if are_ansible_facts(files):
            return Inventory(where, [AnsibleFacts(where, files)], (), workspace)
        paths, ignored = _split_off_ignored(where, files)
        sources: list[RowSource] = []
        for path in paths:
            if format_of_file(path) == "parquet":
                sources.append(ParquetFile(path))
            elif format_of_file(path) == "csv":
                tab = "\t" if ".tsv" in path.suffixes else None
                sources.append(CsvFile(path, workspace, delimiter or tab, encoding, sheet))
            else:
                sources.append(JsonLines(path, workspace, sheet, key_columns))
        inventory = Inventory(where, sources, ignored, workspace, names_sheet=names_sheet)
        _record_pages(inventory, sheet if names_sheet else None)
        for source in inventory.sources:
            source.columns()  # This raises now if a file cannot be read.
        return inventory
    except BaseException:
        workspace.close()
        raise


def _record_pages(inventory: Inventory, named_part: str | None) -> None:
    """Record the JSON documents of an inventory. The last page of an export may be empty, and is then no source of rows."""
    json_files = [source for source in inventory.sources if isinstance(source, JsonLines)]
    pages = {source: source.page for source in json_files if source.page}
    inventory.pages = tuple(pages.values())
    for source, page in pages.items():
        if named_part is not None and page.key != named_part:
            hint = f"available lists: {', '.join((page.key, *page.other_keys))}"
            raise InventoryError(f"list `{named_part}` not found", source.place, hint)
    lists_with_rows = {page.key for page in inventory.pages if page.rows}
    empty = [source for source, page in pages.items() if not page.rows and page.key in lists_with_rows]
    inventory.sources = tuple(source for source in inventory.sources if source not in empty)


def is_within_reach(where: str) -> bool:
    """Whether an inventory is a database table, or files on this machine."""
    return where.startswith(_DATABASES) or Path(where.partition("#")[0]).exists() or bool(glob.glob(where, recursive=True))  # noqa: PTH207


def list_files(where: str) -> list[Path]:
    """Return the files on this machine that an inventory is read from."""
    from supportable.fleet.inventory.formats.ansible_facts import are_ansible_facts

    location = where.partition(":")[2] if where.startswith(_DATABASES) else where
    if "#" in location and not _find_files(location):
        location = location.rpartition("#")[0]
    files = _find_files(location)
    if Path(location).is_file():
        return files
    if are_ansible_facts(files):
        return [file for file in files if are_ansible_facts([file])]
    return _tables_among(files)


def open_mapped(where: str, mapping: InventoryMapping) -> Inventory:
    """Open an inventory with the format options of its mapping."""
    inventory = open_inventory(where, mapping.delimiter, mapping.encoding, sheet=mapping.sheet, key_columns=mapping.key)
    try:
        mapped = mapping.columns_read().keys() - {ROW_NUMBER}
        sources = inventory.sources
        inventory.sources = tuple(source.prefer_visible_sheet(mapped) if isinstance(source, CsvFile) else source for source in sources)
        if mapping.join is not None:
            inventory.expect_mapping(mapping)  # The join looks for its column at once.
            inventory = inventory.joined(mapping.join, mapping.columns_read())
    except BaseException:
        inventory.close()
        raise
    return inventory


def missing_column_error(name: str, columns: dict[str, str], place: Place, missing_header: str | None = None) -> InventoryError:
    """Return the error for a column that the mapping names and a file does not have."""
    if missing_header:
        hint = "add a first line with the titles, or call the columns `column 1`, `column 2` and so on in the mapping"
        return InventoryError(f"the mapping refers to the column `{name}`, but {missing_header}", place, hint)
    if f"{name} (1)" in columns:
        return InventoryError(f"the column `{name}` appears twice in the header", place, f"write `{name} (1)` for the first of them")
    more = ", ..." if len(columns) > 20 else ""
    hint = typo_hint(name, columns, f"available columns: {', '.join(list(columns)[:20])}{more}")
    return InventoryError(f"the mapping refers to the column `{name}`, which does not exist", place, hint)


def _find_files(where: str) -> list[Path]:
    path = Path(where)
    if path.is_dir():
        files = [entry for entry in path.rglob("*") if entry.is_file()]
        # Hidden files, markers such as `_SUCCESS`, and the lock files of Office are no part of an inventory.
        return sorted(file for file in files if not file.name.startswith((".", "_", "~$")))
    if path.exists():
        return [path]
    return sorted(Path(name) for name in glob.glob(where, recursive=True) if Path(name).is_file())  # noqa: PTH207 - may be absolute


def _split_off_ignored(where: str, files: list[Path]) -> tuple[list[Path], list[str]]:
    """Return the inventory files among those that were found, and the files that are ignored."""
    path = Path(where)
    if path.exists() and not path.is_dir():
        if not format_of_file(path):
            raise UsageError(f"`{path.name}` is not in a supported format", Place(where), f"supported formats: {_SUPPORTED_FORMATS}")
        return files, []
    table_files = _tables_among(files)
    if not table_files and path.is_dir():
        raise UsageError("this folder contains no inventory files", Place(where), f"supported formats: {_SUPPORTED_FORMATS}")
    if not table_files:
        raise UsageError(f"inventory `{where}` not found", hint=f"specify {INVENTORY_FORMS}")
    return table_files, list(map(str, sorted({*files} - {*table_files})))


def _tables_among(files: Sequence[Path]) -> list[Path]:
    """Select the inventory files: skip `.txt` notes, and keep only the list of machines from an RVTools export."""
    supported = filter(format_of_file, files)
    tables = [file for file in supported if file.suffix.lower() != ".txt"]
    rvtools_machines = [table for table in tables if table.stem.endswith("_tabvInfo")]
    return rvtools_machines or tables


def format_of_file(path: Path) -> str | None:
    """Return the format of a file by its name: `parquet`, `json`, or `csv`, which includes workbooks."""
    name = path.name.lower()
    if name.endswith(_COMPRESSED):
        name = name.removesuffix(".gz")
    return SUFFIXES.get(Path(name).suffix)
