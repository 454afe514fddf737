"""The catalogue of fields as text, JSON and the page `docs/fields.md`: what each means, the names people use, and how to get it.

In: words to look for, or none. Out: the fields that have them in their name, meaning, values or names.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence

from supportable.errors import UsageError
from supportable.evidence.names import name_of
from supportable.evidence.names.atoms import joined
from supportable.evidence.names.index import ways_to_write
from supportable.evidence.names.keys import label
from supportable.facts.fields import FIELDS, LISTINGS, Field
from supportable.pages.words import filled

_NAMES_SHOWN = 3


def fields_with(words: Sequence[str]) -> list[Field]:
    """Return the fields that have all these words somewhere, every field for no words; raise `UsageError` where none has."""
    wanted = [joined(word) for word in words]
    found = [field for field in FIELDS.values() if all(word in _text_of(field) for word in wanted)] if wanted else list(FIELDS.values())
    if not found:
        raise UsageError(f"no field has `{' '.join(words)}` in its name, meaning or values", None, "`supportable facts --fields` lists all")
    return found


def _text_of(field: Field) -> str:
    values = (name for value in field.values for name in (value, *ways_to_write(field.name, value)))
    return joined(";".join((field.name, field.meaning, label(field.name), *field.keys, *values)))


def render_fields(words: Sequence[str], width: int) -> str:
    """Return fields as text."""
    lines = []
    for name, kind in LISTINGS.items() if not words else ():
        lines += filled(f"{name}: a list; {kind.meaning}", width, 0, 4)
    for field in fields_with(words):
        ordered = ", in this order" if field.ordered else ""
        lines += ["", field.name]
        for text in (f"{field.meaning} ({field.kind}{ordered})", *_values(field), f"found: {field.collect}"):
            lines += filled(text, width, 4, 4)
    return "\n".join(lines).lstrip("\n") + "\n"


def _values(field: Field) -> Iterator[str]:
    if field.values:
        yield "values: " + ", ".join(
            f"{value} ({name})" if (name := name_of(field.name, value)) != value else value for value in field.values
        )


def render_fields_json(words: Sequence[str]) -> str:
    """Return fields as JSON."""
    fields = [
        {
            "name": one.name,
            "kind": one.kind,
            "ordered": one.ordered,
            "values": list(one.values),
            "meaning": one.meaning,
            "collect": one.collect,
            "names": {value: name_of(one.name, value) for value in one.values},
        }
        for one in fields_with(words)
    ]
    listings = {name: kind.meaning for name, kind in LISTINGS.items()}
    return json.dumps({"schema": "supportable/fields/1", "listings": listings, "fields": fields}, indent=2, ensure_ascii=False) + "\n"


def render_fields_page() -> str:
    """Return the page `docs/fields.md`."""
    lines = [
        "# Fields",
        "",
        "What a deployment file may say. Write a value, or a name that people use for it: letter case, blanks and hyphens do not count,",
        "and a text such as `SQL Server 2022 Enterprise CU14` fills every field that it names. `supportable facts --fields fencing` finds",
        "fields by a word.",
        "This page is made by `supportable facts --fields --format markdown`.",
    ]
    group = ""
    for field in FIELDS.values():
        head = field.name.partition(".")[0]
        if head != group:
            group = head
            lines += ["", f"## {head}", "", "| field | meaning | values, and names for them |", "| --- | --- | --- |"]
        lines.append(f"| `{field.name}` | {_cell(field.meaning)} | {_cell('; '.join(_named(field)) or field.kind)} |")
    return "\n".join(lines) + "\n"


def _named(field: Field) -> Iterator[str]:
    for value in field.values:
        names = [name for name in ways_to_write(field.name, value) if joined(name) != joined(value)][:_NAMES_SHOWN]
        yield f"`{value}`" + (f" ({', '.join(names)})" if names else "")


def _cell(text: str) -> str:
    return text.replace("|", "\\|").replace("*", "\\*")
