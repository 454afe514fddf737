"""The pieces of DuckDB's SQL from which queries are built.

Text from a pack or a user enters a query only through `literal` and `identifier`. Everything else is a generated number or written in
this file.
"""

import re

from supportable.facts.versions import VersionKey

_PLAIN = re.compile(r"[A-Za-z0-9 ._:/+|-]*")
_INTEGER_BITS, _SHIFT_BITS = 32, 62
_RUNS_MAX = 8


def literal(value: str) -> str:
    """Return a string literal. Anything but plain characters is hex-encoded, which prevents injection.

    >>> literal("mscs"), literal("it's")
    ("'mscs'", "decode(unhex('69742773'))")
    """
    if _PLAIN.fullmatch(value):
        return f"'{value}'"
    digits = value.encode("utf-8").hex().upper()
    return f"decode(unhex('{digits}'))"


def identifier(name: str) -> str:
    """Return a quoted name of a column, a table or a view."""
    return '"' + name.replace('"', '""') + '"'


def member(struct: str, name: str) -> str:
    """Return a field of a struct."""
    return f"struct_extract({struct}, {literal(name)})"


def size(items: str) -> str:
    """Return how many items a list has; NULL for no list."""
    return f"len({items})"


def map_items(items: str, variable: str, body: str) -> str:
    """Return the list of `body` evaluated for each item, bound to `variable`."""
    return f"list_transform({items}, lambda {variable}: {body})"


def smallest(items: str) -> str:
    """Return the least item of a list; NULL for none. NULL items do not count."""
    return f"list_min({items})"


def largest(items: str) -> str:
    """Return the greatest item of a list; NULL for none. NULL items do not count."""
    return f"list_max({items})"


def struct_of(members: dict[str, str]) -> str:
    """Return a struct; the names of its members are made here."""
    return "{" + ", ".join(f"'{name}': {value}" for name, value in members.items()) + "}"


def let(variable: str, value: str, body: str) -> str:
    """Return `body` with `variable` bound to `value`; SQL has no other way to name a value inside a list expression."""
    return f"list_extract({map_items(f'[{value}]', variable, body)}, 1)"


def lookup(table: tuple[int, ...], index: str) -> str:
    """Return an entry of a table of small numbers. `index` counts from 0, and must be in range and not NULL.

    A table that fits is packed into the bits of one integer; a longer one becomes a list.

    >>> lookup((1, 0, 2), "code")
    '((33 >> ((code) * 2)) & 3)'
    """
    if len(set(table)) == 1:
        return str(table[0])
    if index.isdigit():
        return str(table[int(index)])
    bits = max(table).bit_length()
    if bits * len(table) > _SHIFT_BITS:
        entries = ",".join(map(str, table))
        return f"list_extract(CAST('[{entries}]' AS INTEGER[]), {index} + 1)"
    packed_table = str(sum(entry << (bits * number) for number, entry in enumerate(table)))
    place = index if bits == 1 else f"({index}) * {bits}"
    if bits * len(table) < _INTEGER_BITS:
        return shifted(packed_table, place, (1 << bits) - 1)
    return f"CAST({shifted(f'CAST({packed_table} AS BIGINT)', place, (1 << bits) - 1)} AS INTEGER)"


def pick(table: tuple[int, ...], index: str) -> str:
    """Return an entry of a table. A long table with few runs of equal entries becomes comparisons with the ends of the runs."""
    starts = [place for place in range(1, len(table)) if table[place] != table[place - 1]]
    if index.isdigit() or max(table).bit_length() * len(table) <= _SHIFT_BITS or len(starts) > _RUNS_MAX:
        return lookup(table, index)
    cases = "".join(f" WHEN {index} < {start} THEN {table[start - 1]}" for start in starts)
    return f"CASE{cases} ELSE {table[-1]} END" if starts else str(table[0])


def shifted(value: str, count: str, mask: int) -> str:
    """Return some bits of a number."""
    return f"(({value} >> ({count})) & {mask})"


def version(text: str) -> str:
    """Return a text that orders as the version in `text` does (`version_text`); NULL where there is none."""
    # A part is a run of digits or of letters. In ASCII, `:` comes right after the digits.
    digits = "regexp_replace(part, '^0+', '')"
    part = (
        f"CASE WHEN part < ':' THEN concat('#', lpad(CAST(length({digits}) AS VARCHAR), 3, '0'), {digits}) "
        "ELSE concat('!', lower(part), ' ') END"
    )
    parts, has_digit = f"regexp_extract_all({text}, '[0-9]+|[A-Za-z]+')", f"regexp_matches({text}, '[0-9]')"
    joined = f"array_to_string({map_items(parts, 'part', part)}, '')"
    # `#000` is the number 0. Dropping it at the end makes 2.0 equal to 2.
    return f"CASE WHEN length({text}) <= 200 AND {has_digit} THEN regexp_replace({joined}, '(#000)+$', '') END"


def version_text(key: VersionKey) -> str:
    """Return the order key of a version as a text: compared as texts they order as the keys do.

    A number is `#`, how many digits it has, and the digits; letters are `!`, the letters and a space, which is before all letters.

    >>> version_text(((1, 15, ""), (0, 0, "rc"), (1, 1, "")))
    '#00215!rc #0011'
    """
    parts = []
    for is_number, number, letters in key:
        if is_number:
            digits = str(number) if number else ""
            parts.append(f"#{len(digits):03}{digits}")
        else:
            parts.append(f"!{letters} ")
    return "".join(parts)
