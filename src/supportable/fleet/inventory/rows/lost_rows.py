"""Name the rows of an inventory that could not be used by their position, such as `line 3`, so that each can be counted as unknown.

The tally has them in two forms: `malformed` rows could not be parsed, and have a file and a line. `unusable` ones have only their index
among the rows, so their file is read again to find the line. A cell that is not shown is named by its line in the same way.
"""

from __future__ import annotations

import os.path
from collections.abc import Collection, Iterator, Sequence
from pathlib import Path

from supportable.fleet.inventory.cells import list_texts, text_column
from supportable.fleet.inventory.formats.csv_files import CsvFile
from supportable.fleet.inventory.formats.joins import Joined
from supportable.fleet.inventory.formats.noted_secrets import list_fact_columns, read_columns
from supportable.fleet.inventory.formats.parquet_and_json import JsonLines
from supportable.fleet.inventory.formats.source import Source
from supportable.fleet.inventory.mapping.model import InventoryMapping
from supportable.fleet.inventory.report import Tally


def name_lost_rows(sources: Sequence[Source], tally: Tally) -> Iterator[str]:
    """Yield a name for each lost row, with its file if there are several."""
    # A file of Ansible facts is named after its host.
    yield from (Path(place.file).name.removesuffix(".json") for place in tally.malformed if not place.line)
    for source, suffix in _name_files(sources):
        for position in _list_positions(source.source if isinstance(source, Joined) else source, tally):
            yield position + suffix


def locate_cells(sources: Sequence[Source], mapping: InventoryMapping, cells: Collection[tuple[str, str]]) -> dict[tuple[str, str], str]:
    """Return the first position of each cell, which is given by its column and its text."""
    places: dict[tuple[str, str], str] = {}
    for source, suffix in _name_files(sources) if cells else ():
        tally = Tally()
        indices = _find_first_rows(source, mapping, cells, tally)
        positions = {index: f"row {index + 1}" for index in indices.values()}
        file = source.source if isinstance(source, Joined) else source
        if isinstance(file, CsvFile | JsonLines):
            positions |= {index: f"{file.unit} {line}" for index, line in enumerate(file.number_rows(tally)) if index in positions}
        for cell, index in indices.items():
            places.setdefault(cell, positions[index] + suffix)
    return places


def _find_first_rows(
    source: Source, mapping: InventoryMapping, cells: Collection[tuple[str, str]], tally: Tally
) -> dict[tuple[str, str], int]:
    import pyarrow
    import pyarrow.compute as pc

    indices: dict[tuple[str, str], int] = {}
    rows_before = 0
    for table in read_columns(source, list(mapping.columns_read()), tally):
        for column in list_fact_columns(table, mapping):
            wanted = [(name, text) for name, text in cells if name == column.name]
            texts = pyarrow.array([text.strip() for _, text in wanted], pyarrow.string())
            first_rows = pc.index_in(texts, text_column(list_texts(column, table))).to_pylist()
            for cell, row in zip(wanted, first_rows, strict=True):
                if row is not None:
                    indices.setdefault(cell, rows_before + row)
        rows_before += table.num_rows
    return indices


def _name_files(sources: Sequence[Source]) -> Iterator[tuple[Source, str]]:
    """Yield each source with the words that follow a position in it, such as ` of a.csv`; none if it is the only one."""
    folder = os.path.commonpath([source.place.file for source in sources]) or "."
    for source in sources:
        yield source, f" of {os.path.relpath(source.place.file, folder)}" if len(sources) > 1 else ""


def _list_positions(source: Source, tally: Tally) -> list[str]:
    indices = set(tally.unusable.get(source.place, ()))
    if not isinstance(source, CsvFile | JsonLines):
        return [f"row {index + 1}" for index in sorted(indices)]
    malformed = [place for place in tally.malformed if place.file == source.place.file]
    lines = [place.line for place in malformed if place.line]
    if indices:
        lines += [line for index, line in enumerate(source.number_rows(tally)) if index in indices]
    return [f"{source.unit} {line}" for line in sorted(lines)]
