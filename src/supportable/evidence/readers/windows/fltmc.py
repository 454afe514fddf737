"""Reads the file system filter drivers of Windows from `fltmc filters` and `fltmc instances`, for third-party software.

    Filter Name                     Num Instances    Altitude    Frame
    ------------------------------  -------------  ------------  -----
    acmefltr                                4       265000         0

This gives the loaded third-party driver `acmefltr`.

The format follows Microsoft's page on blocking legacy filter drivers, and published output.
"""

from collections.abc import Iterator

from supportable.evidence.readers.naming.signs import read_signs
from supportable.evidence.readers.naming.third_party import find_component, observe_loaded
from supportable.evidence.readers.parsing.listings import FILTER_ROW, ListKind, listings_in, stripped_lines
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.component_tables import NameKind
from supportable.facts.fact import Source

_COMMAND = "fltmc"
_LINE_MAX = 400


def recognises(evidence: Evidence) -> bool:
    """Match text with a list of filters near its start."""
    return bool(_list_line_indexes(evidence.name, stripped_lines(evidence.head)))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield a component for each filter that is not a part of Windows or of a hypervisor's guest tools."""
    lines = [line.strip() for line in lines_of(evidence, "run `fltmc filters` again as an administrator")]
    filters: dict[str, Source] = {}
    for index in _list_line_indexes(evidence.name, lines):
        if name := _filter_in(lines[index]):
            filters.setdefault(name, Source(evidence.name, index + 1, f"filter driver {name}"))
    yield from read_signs("driver", filters.items())
    for name, source in filters.items():
        if component := find_component(NameKind.DRIVER, name, foreign=True):
            yield from observe_loaded(component, source)


def _list_line_indexes(file: str, lines: list[str]) -> list[int]:
    """Return the indexes of the lines that belong to a list of filters.

    If none is recognised but the output is named after `fltmc`, every line that looks like a row counts.
    """
    indexes = [index for span in listings_in(lines, ListKind.FILTERS) for index in range(span.start, span.end)]
    if indexes or not file.rpartition("/")[2].casefold().startswith(_COMMAND):
        return indexes
    return [index for index, line in enumerate(lines) if _filter_in(line)]


def _filter_in(line: str) -> str | None:
    row = FILTER_ROW.fullmatch(line) if len(line) <= _LINE_MAX else None
    return row["name"] if row else None


READER = Reader(name="fltmc", reads="the filter drivers of Windows: `fltmc filters`", recognises=recognises, read=read)
