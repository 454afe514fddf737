"""Empties the passwords of a further table on the same sheet.

Below a list of servers, someone may have added a table headed `Login,Password`. Its passwords stand in a column of the main table, such
as `OS`, and would be reported as unrecognised operating systems. So that header and the passwords below it are emptied.
"""

import re
from collections.abc import Sequence
from itertools import filterfalse
from pathlib import Path
from typing import Any

from supportable.files.decoding import Encoding
from supportable.files.text_lines import cells_of, join_cells, open_text
from supportable.fleet.inventory.columns.header_roles import guess_roles
from supportable.fleet.inventory.columns.secret_columns import is_secret_column
from supportable.fleet.inventory.formats.header import Header
from supportable.fleet.inventory.formats.secret_labels import has_secret_word

_NUMBERED_HEADER = re.compile(r"(?i)(?<=\bip)v[46]\b|(?<=\bip) ?\d$|(?<=passwor[dt]) \d$")
"""The digits that a header may have: those of `IPv4`, `IP 2` and `Password 2`."""
_NUMBER = re.compile(r"\d\.?\d")
"""No header has two such digits, and nearly every row of a long list does."""
_BLOCK_CHARACTERS = 1 << 20
_ACCOUNT_HEADERS = {"ip", "ip address", "address", "url", "login", "user", "username", "user name", "account", "benutzer"}


class LaterTables:
    """Cleans the rows of a sheet, which it must be given in order. `header` is that of the main table.

    Each header that it meets sets `secret`, the indices of the cells to empty in the rows that follow.
    """

    def __init__(self, header: Header) -> None:
        self._headers = dict(enumerate(header.names))
        self._width = 0
        self.secret: set[int] = set()

    def clean_row(self, row: Sequence[Any]) -> list[Any]:
        """Return a row without the secrets that the last further header names."""
        texts = [str(cell).strip() for cell in row]
        # A further header starts a new table. The main header, if it is repeated, has no new titles and so ends the emptying.
        if texts == list(self._headers.values()) or _is_header_with_secret(texts):
            places_of_new_titles = [index for index, text in enumerate(texts) if text != self._headers.get(index)]
            self.secret = {index for index in places_of_new_titles if is_secret_column(texts[index])}
            self._width = len(row)
            # The further header would be read as a system.
            return [""] * len(row) if self.secret else list(row)
        # An unquoted delimiter moves a secret, or a part of it, to the right, and a lost one moves it to the left.
        # Below `Login,Password`, the row `bob,s3,cr` becomes `bob,,`, and the row `s3` is emptied.
        surplus = len(row) - self._width
        shifts = range(min(surplus, 0), max(surplus, 0) + 1)
        hidden = {index + shift for index in self.secret for shift in shifts}
        return ["" if index in hidden else cell for index, cell in enumerate(row)]

    def clean_line(self, text: str, delimiter: str) -> str:
        if not self.secret and not has_secret_word(text):
            return text
        cells = cells_of(text, delimiter)
        cleaned = self.clean_row(cells)
        return text if cleaned == cells else join_cells(cleaned, delimiter)


def has_later_secrets(path: Path, encoding: Encoding, header: Header) -> bool:
    """Whether a file has a further header that names a secret."""
    later_tables = LaterTables(header)
    with open_text(path, encoding) as file:
        for _ in range(header.last_line):
            file.readline()
        while block := file.read(_BLOCK_CHARACTERS) + file.readline():
            for line in filterfalse(_NUMBER.search, block.splitlines()) if has_secret_word(block) else ():
                if later_tables.clean_line(line, header.delimiter) != line:
                    return True
    return False


def _is_header_with_secret(texts: Sequence[str]) -> bool:
    """Whether a row has the title of a secret beside that of an account or a system.

    `Login,Password` and `Server,Password` are such headers. `db1,Password` and `Reset,Password` are not.
    """
    if not has_secret_word(" ".join(texts)):
        return False
    # A row of data may say `Password` too, but has a release, an address or a numbered name.
    texts = [_NUMBERED_HEADER.sub("", text) for text in texts]
    if any(map(str.isdigit, "".join(texts))) or not any(map(is_secret_column, texts)):
        return False
    others = [text for text in filter(None, texts) if not is_secret_column(text)]
    if any(text.lower() in _ACCOUNT_HEADERS for text in others):
        return True
    return not guess_roles(others).keys().isdisjoint({"machine", "cluster", "system"})
