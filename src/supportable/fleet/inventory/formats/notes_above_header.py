"""Tells a note such as `Root password,hunter2` at the top of a sheet from its header, where the secret would name a column."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import takewhile

from supportable.fleet.inventory.columns.header_roles import roles_of
from supportable.fleet.inventory.columns.name_columns import has_release
from supportable.fleet.inventory.formats.secret_labels import is_certain_label, looks_like_secret, may_be_label


def count_notes_above_header(rows: Sequence[Sequence[str]]) -> int:
    """Return how many of a sheet's first rows note a secret.

    >>> count_notes_above_header([["Root PW", "abc"], ["Server", "OS"]]), count_notes_above_header([["Root PW", "Rack"], ["abc1", "7"]])
    (1, 0)
    """
    labelled = list(takewhile(_has_label, rows))
    if labelled and len(labelled) < len(rows):
        titles_below = _count_known_titles(rows[len(labelled)])
        if titles_below > max(1, *map(_count_known_titles, labelled)):
            return len(labelled)
    # No certain header follows, as on a sheet of notes. So only the shape of the cells can tell.
    return len(list(takewhile(_is_shaped_like_note, labelled)))


def _has_label(row: Sequence[str]) -> bool:
    cells = list(filter(None, row))
    return any(map(may_be_label, cells[:-1]))


def _is_shaped_like_note(row: Sequence[str]) -> bool:
    """Whether a row with a label is neither a header nor a machine.

    >>> [_is_shaped_like_note(row) for row in (["Root PW", "hunter2"], ["Root PW:", "abc"], ["Root PW", "Rack"], ["token", "CentOS7"])]
    [True, True, False, False]
    """
    label, value, *remarks = filter(None, row)
    if not may_be_label(label) or len(remarks) > 1 or _count_known_titles(row):
        return False
    if label.endswith(":"):
        return not value.endswith(":")
    if not is_certain_label(label) and has_release(" ".join([value, *remarks])):
        return False
    return looks_like_secret(value)


def _count_known_titles(row: Sequence[str]) -> int:
    """Count the titles such as `Server` and `OS`. A cell with a digit, such as `server01`, is data."""
    words = [cell for cell in row if not any(map(str.isdigit, cell))]
    return len({title for titles in roles_of(words).values() for title in titles})
