"""Reads the name of a program as a list of installed software has it, among drivers and tools that are named after servers."""

from __future__ import annotations

import re

from supportable.evidence.names.applications import is_made_for_product
from supportable.evidence.names.product_parts import begins_with_part, is_only_part
from supportable.evidence.names.release_names import locate_releases
from supportable.evidence.names.written import WrittenValue
from supportable.evidence.readers.databases.sql_server_objects import reported_version
from supportable.fleet.inventory.mapping.known_exports import known_exports

_BUILD = re.compile(r"\b1[0-3](?:\.[0-9]+){3}\b")
"""A build of SQL Server 2008 to 2016, such as `11.4.7001.0`. The installer puts the service pack in its second number."""


def name_engine(text: str) -> str:
    """Return a name as the server would give it. Only those of SQL Server change.

    >>> name_engine("SQL Server 2012 Database Engine Services 11.4.7001.0")
    'SQL Server 2012 11.0.7001.0'
    """
    patterns = known_exports()["sql_server"]
    if not re.search(patterns["name"], text):
        return text
    name = re.sub(patterns["engine"], "", text)
    return _BUILD.sub(lambda build: reported_version(build[0]) or build[0], name)


def names_only_parts(text: str) -> bool:
    """Whether a text is the name of a client, a driver, a tool or an update, and of no server.

    >>> [names_only_parts(text) for text in ("MySQL 5.7 client", "ODBC Driver 17 for SQL Server", "MySQL 5.7 with client")]
    [True, True, False]
    """
    # The parts of SQL Server often have no release: `SQL Server Management Studio 19.3`.
    places = list(locate_releases(text)) or [name.span() for name in re.finditer(known_exports()["sql_server"]["name"], text)]
    return bool(places) and all(is_only_part(text[:start], text[end:]) for start, end in places)


def may_be_other_program(text: str, value: WrittenValue) -> bool:
    """Whether a partly read name may be that of another program than the product or release that was read from it.

    >>> from supportable.evidence.names.written import read_value
    >>> names = ("HR on MySQL 5.7", "Acme Sync for MySQL 5.7", "Acme 19c", "SQL Server 2014 client hub")
    >>> [may_be_other_program(name, read_value(name, "workload.product")) for name in names]
    [False, True, True, True]
    """
    if not value.unread:
        return False
    if is_made_for_product(text):
        return True
    places = list(locate_releases(text))
    if places and re.search(known_exports()["sql_server"]["name"], text):
        # SQL Server has more parts than we list, and all have its name and year.
        return all(begins_with_part(text[end:]) for _, end in places)
    # Without the name of a release, a number after an unknown word is that word's version.
    unknown_words = [re.escape(part.words) for part in value.unread if part.words[:1].isalpha()]
    has_foreign_number = any(re.search(rf"{words} *\d", text) for words in unknown_words)
    return not places and has_foreign_number
