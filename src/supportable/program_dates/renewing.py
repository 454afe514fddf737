"""Turns the releases of endoflife.date into cycles, and reads and writes `data/cycles.yaml`.

>>> product = ProgramProduct("tomcat", "Apache Tomcat", "Apache")
>>> releases = [{"releaseCycle": "11.0", "eol": False}, {"releaseCycle": "8.5", "eol": "2024-03-31"}]
>>> [(cycle.name, _write_cycle(cycle)) for cycle in read_cycles(product, releases, as_of="2027-01-02")]
[('11.0', 'open'), ('8.5', '2024-03-31')]
"""

import re
from collections.abc import Iterable, Mapping

import yaml

from supportable.facts.dates import is_date
from supportable.program_dates.cadence import SourceRow, add_doubts
from supportable.program_dates.records import Cycle, End, NoDay, ProductCycles, ProgramProduct, is_catch_all, read_end, write_end

LOADER = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
"""It makes only text, lists and mappings, so 8.10 stays apart from 8.1."""

_HEAD = """\
# The release cycles of the programs in products.yaml and generated-products.yaml, from endoflife.date. `make dates` writes this file.
# Each cycle has its last day, or `open` or `ended` where the source gives none; then any last day of paid support, and `lts`.
# `doubted-from`, `late-build` and `active-end` are explained in cadence.py and records.py.
"""
_CYCLE_NAME = re.compile(r"([0-9]{1,9}(?:\.[0-9]{1,9})*)(?:-sp[0-9])?")
_LONG_TERM, _DOUBTED_FROM, _LATE_BUILD, _ACTIVE_END = "lts", "doubted-from", "late-build", "active-end"


def read_cycles(product: ProgramProduct, releases: Iterable[SourceRow], as_of: str) -> tuple[Cycle, ...]:
    """Return the cycles in the `releases` of a product's file, without variants such as `2011-for-mac`, and without catch-all rows."""
    rows: dict[Cycle, SourceRow] = {}
    for release in releases:
        name = _CYCLE_NAME.fullmatch(str(release.get("releaseCycle")))
        if name is None or not product.is_plausible(name[1]) or any(cycle.name == name[1] for cycle in rows):
            continue
        cycle = Cycle(name[1], _read_cell(release.get("eol")), is_long_term=_read_cell(release.get("lts")) is not NoDay.NOT_ANNOUNCED)
        extended = _read_cell(release.get("eoes"))
        if isinstance(extended, str) and extended > cycle.last_day:
            cycle = cycle._replace(extended=extended)
        rows[with_active_end(cycle, release.get("eoas"))] = release
    return add_doubts({cycle: row for cycle, row in rows.items() if not is_catch_all(cycle, rows)}, as_of)


def with_active_end(cycle: Cycle, cell: object) -> Cycle:
    """Return a cycle with the end of its active support, which the source has under `eoas`, unless it has a later end."""
    return cycle._replace(active_end=_read_cell(cell)) if cycle.is_open else cycle


def _read_cell(value: object) -> End:
    text = str(value)
    if is_date(text):
        return text
    return NoDay.OVER if text.lower() == "true" else NoDay.NOT_ANNOUNCED


def renew(old: ProductCycles, new: ProductCycles) -> ProductCycles:
    """Return the new dates, with the old cycles that they lack. A day that has passed stays where they only say "ended"."""
    old_cycles = {cycle.name: cycle for cycle in old.cycles}
    cycles = []
    for cycle in new.cycles:
        earlier = old_cycles.pop(cycle.name, cycle)
        loses_day = cycle.end is NoDay.OVER and earlier.last_day < new.as_of
        cycles.append(cycle._replace(end=earlier.end) if loses_day else cycle)
    return new._replace(cycles=(*cycles, *old_cycles.values()))


def write_life_cycles(life_cycles: Mapping[str, ProductCycles]) -> str:
    """Return the text of `cycles.yaml`."""
    products = {}
    for product, life_cycle in sorted(life_cycles.items()):
        cycles = {cycle.name: _write_cycle(cycle) for cycle in life_cycle.cycles}
        products[product] = {"source": life_cycle.source, "as_of": life_cycle.as_of, "cycles": cycles}
    return _HEAD + yaml.dump(products, Dumper=_PlainDumper, sort_keys=False)


def _write_cycle(cycle: Cycle) -> str:
    parts = [write_end(cycle.end), cycle.extended, _LONG_TERM if cycle.is_long_term else None]
    marks = {_DOUBTED_FROM: cycle.doubted_from, _LATE_BUILD: cycle.late_build}
    if cycle.active_end is not NoDay.NOT_ANNOUNCED:
        marks[_ACTIVE_END] = write_end(cycle.active_end)
    parts += [f"{mark}={day}" for mark, day in marks.items() if day]
    return " ".join(filter(None, parts))


class _PlainDumper(yaml.SafeDumper):
    """Writes numbers and dates without quotes, since `LOADER` reads everything as text."""

    yaml_implicit_resolvers = {}  # noqa: RUF012 - it overrides a class attribute of the library


def read_life_cycles(text: str) -> dict[str, ProductCycles]:
    """Return the dates in a text that `write_life_cycles` made."""
    life_cycles = {}
    for product, entry in yaml.load(text, LOADER).items():  # noqa: S506 - it makes only text, lists and mappings
        cycles = tuple(_parse_cycle(name, cycle_text) for name, cycle_text in entry["cycles"].items())
        life_cycles[product] = ProductCycles(cycles, entry["source"], entry["as_of"])
    return life_cycles


def _parse_cycle(name: str, cycle_text: str) -> Cycle:
    end, *others = cycle_text.split()
    extended = next(filter(is_date, others), None)
    marks = dict(word.split("=") for word in others if "=" in word)
    cycle = Cycle(name, read_end(end), extended, _LONG_TERM in others, active_end=read_end(marks.get(_ACTIVE_END, "open")))
    return cycle._replace(doubted_from=marks.get(_DOUBTED_FROM), late_build=marks.get(_LATE_BUILD))
