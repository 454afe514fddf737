"""Generates the examples that test the rule of an imported catalogue: a vendor's list of supported hardware.

An example is a line of YAML with a system and a day, filed under the outcome that it must have. For the row "Array 2000, firmware 2.40
or later, from 2024-01-15", the array itself `holds` from that day. If the list is complete, it `fails` on the day before, with
firmware 0, or as "Array 2000 other".

The outcomes are worked out from the rows, so they show that the pack matches the catalogue, not that the catalogue is right.
"""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from supportable.authoring.coverage.deployment_files import nest_fields
from supportable.authoring.importing.catalogues import CatalogueEntry, CatalogueMapping, Column
from supportable.facts.dates import add_days, next_date
from supportable.facts.fields import FIELDS, LISTINGS

EXAMPLE_ROWS_MAX = 200
"""Only the first this many rows get examples."""
_NEEDS_NO_QUOTES = re.compile(r"[A-Za-z][A-Za-z0-9-]*")


class _Sample(NamedTuple):
    """One thing to look up in the catalogue, such as an array: its values by field, and the day."""

    texts: Mapping[str, str]
    day: str


def list_examples(mapping: CatalogueMapping, entries: Sequence[CatalogueEntry], retrieved: str) -> dict[str, list[str]]:
    """Return the examples by outcome. `retrieved` is the day of the import."""
    samples: dict[str, list[_Sample]] = {"holds": [], "fails": [], "unknown": [], "not-applicable": []}
    for entry in entries[:EXAMPLE_ROWS_MAX]:
        for sample in _boundary_samples(mapping, entry, retrieved):
            samples[_find_outcome(mapping, entries, sample)].append(sample)
    examples = {outcome: [_write_example(mapping, [sample]) for sample in samples[outcome]] for outcome in samples}

    # The other examples vary one sample, which is listed if any is.
    base = samples["holds"][0] if samples["holds"] else _sample_of_row(mapping, entries[0], retrieved)
    examples["unknown"].append(_write_example(mapping, [base._replace(texts={})]))
    if mapping.of:
        examples["unknown"].append(_write_example(mapping, [base], partial=True))
        # One item that fails is enough.
        failing = next((sample for sample in samples["fails"] if sample.day == base.day), None)
        if failing is not None:
            examples["fails"].append(_write_example(mapping, [base, failing]))
        # An item that the catalogue is not about changes nothing.
        for field, value in mapping.only:
            out_of_scope = _Sample({field: _other_value(field, value)}, base.day)
            examples[_find_outcome(mapping, entries, base)].append(_write_example(mapping, [out_of_scope, base]))
    for number, (field, value) in enumerate(mapping.applies):
        applies = list(mapping.applies)
        applies[number] = field, _other_value(field, value)
        examples["not-applicable"].append(_write_example(mapping._replace(applies=tuple(applies)), [base]))
    return examples


def _boundary_samples(mapping: CatalogueMapping, entry: CatalogueEntry, retrieved: str) -> Iterator[_Sample]:
    """Yield samples for a row: the row itself, both sides of each date, and each cell just across its boundary."""
    row = _sample_of_row(mapping, entry, retrieved)
    yield row
    dates = entry.dates
    for day in (dates.since, dates.published, dates.withdrawn):
        if day is not None:
            yield row._replace(day=add_days(day, -1))
            yield row._replace(day=add_days(day, 0))
    if dates.until is not None:
        yield row._replace(day=next_date(dates.until))
    for column, text in zip(mapping.columns, entry.cells, strict=True):
        if text is not None:
            for other in _neighbouring_values(column, text):
                yield row._replace(texts={**row.texts, column.field: other})


def _sample_of_row(mapping: CatalogueMapping, entry: CatalogueEntry, retrieved: str) -> _Sample:
    """Return exactly what a row lists: on its last day, or else on a day by which it has begun."""
    in_scope = dict(mapping.only) if mapping.of else {}
    cells = {column.field: text for column, text in zip(mapping.columns, entry.cells, strict=True) if text is not None}
    day = entry.dates.until or max(filter(None, (entry.dates.since, entry.dates.published, retrieved)))
    return _Sample(in_scope | cells, day)


def _neighbouring_values(column: Column, text: str) -> list[str]:
    if column.match == "exactly":
        return [_other_value(column.field, text)]
    # A later version and an earlier one.
    return [f"{text}.1", "0"] if FIELDS[column.field].kind == "version" else []


def _other_value(field_name: str, text: str) -> str:
    field = FIELDS[field_name]
    if field.kind == "name":
        return next(value for value in field.values if value != text)
    if field.kind == "boolean":
        return "false" if text == "true" else "true"
    if field.kind == "date":
        return next_date(text)
    if field.kind == "integer":
        return str(int(text) + 1)
    return f"{text}.1" if field.kind == "version" else f"{text} other"


def _find_outcome(mapping: CatalogueMapping, entries: Sequence[CatalogueEntry], sample: _Sample) -> str:
    """Return the outcome of the rule. In a complete list an expired row only stops counting; in another, it rules out what it listed."""
    is_complete = mapping.unlisted == "fails"
    if not is_complete and _has_row(mapping, entries, sample, expired=True):
        return "fails"
    return "holds" if _has_row(mapping, entries, sample, expired=False) else mapping.unlisted


def _has_row(mapping: CatalogueMapping, entries: Sequence[CatalogueEntry], sample: _Sample, *, expired: bool) -> bool:
    """Whether a sample matches a row that is current on its day or, with `expired`, one that has ended."""
    for entry in entries:
        has_begun = entry.dates.known_on(sample.day) and entry.dates.begun_by(sample.day)
        if not has_begun or entry.dates.over_by(sample.day) is not expired:
            continue
        cells = zip(mapping.columns, entry.cells, strict=True)
        if all(_matches(column, cell, sample.texts.get(column.field)) for column, cell in cells):
            return True
    return False


def _matches(column: Column, cell: str | None, value: str | None) -> bool:
    """Whether a sample's value fits a cell. An empty cell takes any value."""
    if cell is None:
        return True
    if value is None:
        return False
    field = FIELDS[column.field]
    cell_key = field.order_key(cell) if field.comparable else None
    value_key = field.order_key(value) if field.comparable else None
    are_ordered = cell_key is not None and value_key is not None
    if column.match == "exactly":
        return cell_key == value_key if are_ordered and field.kind == "version" else cell == value
    return are_ordered and value_key >= cell_key  # type: ignore[operator]


def _write_example(mapping: CatalogueMapping, samples: Sequence[_Sample], partial: bool = False) -> str:
    """Return a system with the samples as its items A, B and so on. With `partial`, it may have further items."""
    system_values = dict(mapping.applies)
    items = []
    for number, sample in enumerate(samples):
        item = [f"name: {chr(ord('A') + number)}"]
        for field, text in sample.texts.items():
            if FIELDS[field].listing is None:
                system_values[field] = text
            else:
                # Within an item, `components.model` is `model`.
                item.append(_write_pair(field.partition(".")[2], text))
        items.append(f"{{{', '.join(item)}}}")
    parts = [f'as_of: "{samples[0].day}"']
    # The fields of a group go under one key, because a mapping cannot repeat a key.
    parts += [_write_pair(key, value) for key, value in nest_fields(system_values.items()).items()]
    if mapping.of and mapping.of in LISTINGS:
        listed = f"[{', '.join(items)}]"
        parts.append(f"{mapping.of}: {{partial: true, items: {listed}}}" if partial else f"{mapping.of}: {listed}")
    return f"{{{', '.join(parts)}}}"


def _write_pair(name: str, value: object) -> str:
    """Return a key and its value as YAML on one line.

    >>> _write_pair("os.release", "rhel-9")
    'os: {release: rhel-9}'
    """
    if isinstance(value, Mapping):
        pairs = [_write_pair(key, nested) for key, nested in value.items()]
        return f"{name}: {{{', '.join(pairs)}}}"
    group, dot, rest = name.partition(".")
    return f"{group}: {{{_write_pair(rest, value)}}}" if dot else f"{name}: {write_value(str(value))}"


def write_value(text: str) -> str:
    """Format a value as YAML: names and `none` unquoted, everything else quoted."""
    return text if _NEEDS_NO_QUOTES.fullmatch(text) else json.dumps(text, ensure_ascii=False)
