"""Splits a list of programs, as people write it in a cell or a line, into its pieces. They need not be known.

>>> split_list("Backup & Replication 12; MySQL 5.7 and Tomcat (blue, green), Visual C++")
['Backup & Replication 12', 'MySQL 5.7', 'Tomcat (blue, green)', 'Visual C++']
>>> split_list("php 8.2.7-1+deb12u1+b2, IIS+MySQL 5.7"), split_list("1. Tomcat 8.5 2. .NET 6"), split_list("• CRM")
(['php 8.2.7-1+deb12u1+b2', 'IIS', 'MySQL 5.7'], ['Tomcat 8.5', '.NET 6'], ['CRM'])
"""

import re
from collections.abc import Iterable

from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.files.decoding import without_invisible

_MARKER = r"[•·▪◦‣]|(?:^|(?<=\n))[ \t]*(?:[-*–]|\d\d?[.)]|\(\d\d?\)|[a-z]\)) "
"""What begins an item of a numbered or bulleted list."""
LINE_BREAK = r"\n|<br>"
"""GLPI 10 writes the tag in its CSV files too."""
_SEPARATOR = rf"[;|]|{LINE_BREAK}|,(?!\d)|(?<!\d),|(?<!\+)\+(?!\+)"
"""The `+` of `C++` and the comma of `9,6` separate nothing."""
_BETWEEN_PIECES = f"{_MARKER}|{_SEPARATOR}"
_BETWEEN_NUMBERED_PIECES = rf"{_BETWEEN_PIECES}|(?<= )\d\d?[.)] "
"""A numbered list may have lost its line breaks."""
_UNBROKEN = re.compile(
    r"\((?!\d\d?\) )[^()\n]*\)|(?<!^)\[[^\[\]\n]*\]"  # A remark: `SQL Server 2019 (SSRS, SSIS)`. A `[` at the start opens a list.
    r"|\d\.\d[\w.]{0,20}-\d[\w.]{0,20}(?:\+[\w.~]{1,20})+"  # The version of a package: `8.2.7-1+deb12u1`
)
_WEAK_SEPARATORS = re.compile(r"&| and | / (?=\D)")
"""These separate only beside a release: `Veeam Backup & Replication` is one name."""


def split_list(text: str) -> list[str]:
    """Return the pieces of a list, with single spaces."""
    text = without_invisible(text)  # A colour code may have a semicolon.
    return [" ".join(text[start:end].split()) for start, end in locate_pieces(text)]


def is_itemised(text: str) -> bool:
    """Return whether a text begins as a numbered or bulleted list."""
    return re.match(_MARKER, text) is not None


def join_items(text: str) -> str:
    """Return a text with commas in place of the numbers and bullets of its lists.

    >>> join_items("It also runs:\\n- PHP 8\\n- Tomcat 9"), join_items("1. PHP 8 2. Tomcat 9")
    ('It also runs: PHP 8, Tomcat 9', 'PHP 8, Tomcat 9')
    """
    if re.search(r"(?:^|: )1[.)] .* 2[.)] ", text):
        # The list has lost its line breaks. Only the next number begins an item: any other is a version at the end of a sentence.
        number = 1
        while marker := re.search(rf"(?:^| ){number}[.)] ", text):
            text, number = f"{text[: marker.start()]}•{text[marker.end() :]}", number + 1
    first, *items = (item.strip() for item in re.split(_MARKER, text))
    for item in items:
        first += f" {item}" if first[-1:] in ":.?!,;" else f", {item}"
    return first.strip()


def locate_pieces(text: str) -> list[tuple[int, int]]:
    """Return the start and end of each piece of a list."""
    separator = re.compile(_BETWEEN_NUMBERED_PIECES if text.startswith(("1. ", "1) ")) else _BETWEEN_PIECES)
    pieces = []
    for start, end in _split_outside_brackets(text, separator):
        parts = _split_beside_release(text[start:end]) if _WEAK_SEPARATORS.search(text, start, end) else [(0, end - start)]
        pieces += [(start + part_start, start + part_end) for part_start, part_end in parts]
    return pieces


def _split_beside_release(text: str) -> list[tuple[int, int]]:
    """Split a text at its weak separators, if one of the parts is then nothing but the release of an application."""
    # Imported lazily for fast startup: few names have such a separator.
    from supportable.products.matching.listed_releases import locate_listed_releases
    from supportable.products.matching.pack_releases import read_release_name

    listed_names = [text[start:end] for start, end in locate_listed_releases(text)]
    parts = _split_outside_brackets(text, _WEAK_SEPARATORS, whole_names=listed_names)
    names = [text[start:end] for start, end in parts]
    has_release = any(name in listed_names or any(WORKLOAD_RELEASE in facts for facts in read_release_name(name)) for name in names)
    return parts if has_release else [(0, len(text))]


def _split_outside_brackets(text: str, separator: re.Pattern[str], whole_names: Iterable[str] = ()) -> list[tuple[int, int]]:
    """Return the start and end of each piece that is not empty, without the spaces around it."""
    masked = text
    for name in whole_names:
        masked = masked.replace(name, "_" * len(name))
    masked = _UNBROKEN.sub(lambda part: "_" * len(part[0]), masked)
    masked = separator.sub(lambda sign: "\n" * len(sign[0]), masked)
    return [piece.span() for piece in re.finditer(r"\S(?:[^\n]*\S)?", masked)]
