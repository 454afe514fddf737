"""Turns the names and builds that SQL Server's Setup records into those that the server reports."""

import re

PATCH_LEVEL = re.compile(r"(?P<major>[0-9]{1,2})\.(?P<r2>5?)(?P<service_pack>[0-9])\.(?P<build>[0-9]{1,5}\.[0-9]{1,5})")
_NAME = re.compile(r"(?i)sql[ _]?server|\bms ?sql")
_SERVICES = re.compile(r"(?i) (database engine|reporting|analysis|integration) services")
"""Windows lists the servers with these words. They all have one life cycle."""
_SETUP_BUILD = re.compile(r"\b1[0-3](?:\.[0-9]+){3}\b")
"""A build of SQL Server 2008 to 2016, which has the service pack in its second number."""


def reported_version(patch_level: str) -> str | None:
    """Return the version that a server reports, for one that Setup recorded.

    >>> reported_version("13.3.6300.2"), reported_version("10.53.6000.34")
    ('13.0.6300.2', '10.50.6000.34')
    """
    level = PATCH_LEVEL.fullmatch(patch_level)
    if level is None:
        return None
    minor = "50" if level["r2"] else "0"
    return f"{level['major']}.{minor}.{level['build']}"


def name_engine(text: str) -> str:
    """Return the name in a list of installed software as the server would give it. Only those of SQL Server change.

    >>> name_engine("SQL Server 2012 Database Engine Services 11.4.7001.0")
    'SQL Server 2012 11.0.7001.0'
    """
    if not _NAME.search(text):
        return text
    return _SETUP_BUILD.sub(lambda build: reported_version(build[0]) or build[0], _SERVICES.sub("", text))
