"""Reads SQL Server's names and builds as Windows lists them among the installed software."""

from __future__ import annotations

import re

from supportable.evidence.readers.databases.sql_server_objects import reported_version
from supportable.fleet.inventory.mapping.known_exports import known_exports

_BUILD = re.compile(r"\b1[0-3](?:\.[0-9]+){3}\b")
"""A build of SQL Server 2008 to 2016, such as `11.4.7001.0`. The installer puts the service pack in its second number."""


def name_engine(text: str) -> str:
    """Return a name as the server would give it, or "" for a driver or a tool. Other products are unchanged.

    >>> name_engine("SQL Server 2012 Database Engine Services 11.4.7001.0"), name_engine("SQL Server 2012 Native Client")
    ('SQL Server 2012 11.0.7001.0', '')
    """
    patterns = known_exports()["sql_server"]
    if not re.search(patterns["name"], text):
        return text
    if re.search(patterns["other_parts"], text):
        return ""
    name = re.sub(patterns["engine"], "", text)
    return _BUILD.sub(lambda build: reported_version(build[0]) or build[0], name)
