"""Propose the mapping's entries for columns that say whether extended support was bought.

An *offer* is a kind of extended support, such as Microsoft's ESU. Two kinds of column are recognised:

- The header says `Extended support`, and the cells name offers.
- The header names an offer, as in `ESU`, and the cells say yes or no.

A column is about both the operating system (the role `system`) and the application (`product`), unless its header names one of them,
as `DB ESU` does.
"""

import re
from collections import Counter
from collections.abc import Collection, Sequence

from supportable.facts.fact import ABSENT
from supportable.facts.field_names import APPLICATION_EXTENDED_SUPPORT, OS_EXTENDED_SUPPORT
from supportable.facts.fields import FIELDS
from supportable.files.yaml_text import quoted
from supportable.fleet.inventory.columns.field_columns import ColumnProfile
from supportable.fleet.inventory.columns.header_roles import header_words, is_about_other_thing
from supportable.fleet.inventory.mapping.cell_values import is_placeholder, read_cell, read_yes_or_no
from supportable.fleet.inventory.mapping.known_exports import export_pattern
from supportable.fleet.inventory.proposal.column_lines import ColumnLine

_FIELDS = {"system": OS_EXTENDED_SUPPORT, "product": APPLICATION_EXTENDED_SUPPORT}
_ABOUT_SUPPORT = re.compile(r"(?:ext|extended|erweiterter) ?support|support ?(?:extension|contract)")


def lines_of_purchases(profiles: Sequence[ColumnProfile], roles: Collection[str], row_kind: str) -> dict[str, ColumnLine]:
    """Return the line of each column that tells what was bought. `roles` holds `system` and `product` if they are read."""
    fields_by_column = {profile: _fields_of(profile.name, roles) for profile in profiles if _tells_purchases(profile)}
    # Beside `App Extended Support`, a plain `Extended Support` is about the operating system.
    named_fields = {field for profile, fields in fields_by_column.items() if _list_roles(profile.name) for field in fields}
    for profile, fields in fields_by_column.items():
        if not _list_roles(profile.name):
            fields_by_column[profile] = [field for field in fields if field not in named_fields] or fields
    columns_per_field = Counter(field for fields in fields_by_column.values() for field in fields)
    lines = {}
    for profile, fields in fields_by_column.items():
        if fields:
            is_shared = any(columns_per_field[field] > 1 for field in fields)
            lines[profile.name] = _write_line(profile, fields, row_kind, is_shared=is_shared)
    return lines


def _read_offer(text: str) -> object:
    """Return the offer that a text names, `ABSENT` for "no", or `None`."""
    return (read_cell(text, OS_EXTENDED_SUPPORT, (OS_EXTENDED_SUPPORT,)).whole or {}).get(OS_EXTENDED_SUPPORT)


def _offer_in_header(header: str) -> str | None:
    """Return the offer that a header such as `ESU` or `DB ESU` names."""
    words = [word for word in header_words(header) if _role_of(word) is None]
    offer = _read_offer(" ".join(words)) if words and not _is_about_support(header) else None
    return offer if isinstance(offer, str) else None


def _is_about_support(header: str) -> bool:
    return _ABOUT_SUPPORT.search(" ".join(header_words(header)).lower()) is not None


def _list_roles(header: str) -> list[str]:
    return list(filter(None, map(_role_of, header_words(header))))


def _role_of(word: str) -> str | None:
    fitting = [role for role in _FIELDS if re.fullmatch(export_pattern("parts", role), word.lower())]
    return fitting[0] if len(fitting) == 1 else None


def _tells_purchases(profile: ColumnProfile) -> bool:
    texts = [text for text, _ in profile.values]
    if is_about_other_thing(profile.name) or not texts:
        return False
    if _is_about_support(profile.name):
        return any(isinstance(_read_offer(text), str) for text in texts)
    is_yes_or_no = all(is_placeholder(text) or read_yes_or_no(text) is not None for text in texts)
    return is_yes_or_no and _offer_in_header(profile.name) is not None


def _fields_of(header: str, roles: Collection[str]) -> list[str]:
    """Return the fields that a column sets: that of the operating system, that of the application, or both."""
    roles_in_header = _list_roles(header)
    offer = _offer_in_header(header)
    fields = []
    for role, field in _FIELDS.items():
        fits_header = not roles_in_header or role in roles_in_header
        is_on_offer = offer is None or offer in FIELDS[field].values
        if role in roles and fits_header and is_on_offer:
            fields.append(field)
    return fields


def _write_line(profile: ColumnProfile, fields: Sequence[str], row_kind: str, *, is_shared: bool) -> ColumnLine:
    """Return a column's line. With `is_shared`, another column has the same fields, so "no" does not mean that nothing was bought."""
    parts = [f"field: {fields[0]}", *(f"also: {field}" for field in fields[1:])]
    header_offer = _offer_in_header(profile.name)
    bought, unknown, unrecognised = [], [], []
    for text, rows in profile.values:
        offer = _read_offer(text)
        is_bought = bool(header_offer and read_yes_or_no(text))
        is_unknown = is_shared if offer is ABSENT else is_placeholder(text)
        if is_bought:
            bought.append(f"{quoted(text)}: {header_offer}")
        if is_unknown:
            unknown.append(quoted(text))
        if offer is None and not is_bought and not is_unknown:
            unrecognised.append((text, rows))
    if bought:
        parts.append(f"values: {{{', '.join(bought)}}}")
    if unknown:
        parts.append(f"unknown: [{', '.join(unknown)}]")
    if row_kind == "deployment" and fields[0] == OS_EXTENDED_SUPPORT:
        parts.append("item: all")  # The row is a whole cluster, and the cell applies to all its nodes.
    return ColumnLine(f"{{{', '.join(parts)}}}", unrecognised=tuple(unrecognised))
