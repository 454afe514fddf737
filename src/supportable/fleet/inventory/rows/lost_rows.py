"""Name the rows of an inventory that could not be used by their position, such as `line 3`, so that each can be counted as unknown.

The tally has them in two forms: `malformed` rows could not be parsed, and have a file and a line. `unusable` ones have only their index
among the rows, so their file is read again to find the line.
"""

from __future__ import annotations

import os.path
from collections.abc import Iterator, Sequence
from pathlib import Path

from supportable.fleet.inventory.formats.csv_files import CsvFile
from supportable.fleet.inventory.formats.joins import Joined
from supportable.fleet.inventory.formats.parquet_and_json import JsonLines
from supportable.fleet.inventory.formats.source import Source
from supportable.fleet.inventory.report import Tally


def name_lost_rows(sources: Sequence[Source], tally: Tally) -> Iterator[str]:
    """Yield a name for each lost row, with its file if there are several."""
    # A file of Ansible facts is named after its host.
    yield from (Path(place.file).name.removesuffix(".json") for place in tally.malformed if not place.line)
    folder = os.path.commonpath([source.place.file for source in sources]) or "."
    for source in sources:
        suffix = f" of {os.path.relpath(source.place.file, folder)}" if len(sources) > 1 else ""
        for position in _list_positions(source.source if isinstance(source, Joined) else source, tally):
            yield position + suffix


def _list_positions(source: Source, tally: Tally) -> list[str]:
    indices = set(tally.unusable.get(source.place, ()))
    if not isinstance(source, CsvFile | JsonLines):
        return [f"row {index + 1}" for index in sorted(indices)]
    malformed = [place for place in tally.malformed if place.file == source.place.file]
    lines = [place.line for place in malformed if place.line]
    if indices:
        lines += [line for index, line in enumerate(source.number_rows(tally)) if index in indices]
    return [f"{source.unit} {line}" for line in sorted(lines)]
