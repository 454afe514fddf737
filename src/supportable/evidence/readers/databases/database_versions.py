"""Reads the version lines of MariaDB, MySQL, PostgreSQL, Oracle Database and SAP HANA.

`postgres (PostgreSQL) 14.5` gives the product `postgresql`, the version 14.5 and its release. `_VERSION_LINES` lists all forms.

No sample can be redistributed; the formats follow published examples. The client versions of `psql` and SQL*Plus are ignored. That of
`mariadb` gives only the release, and only if there is no server version. Startup messages in logs are ignored, because they include earlier
versions.
"""

import re
from collections.abc import Callable, Iterator, Sequence

from supportable.evidence.readers.databases.database_servers import DatabaseServer, product_facts, server_facts, server_of
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import Observation, Source, SourceKind

_THREE_NUMBERS = r"(?P<version>\d{1,2}\.\d{1,2}\.\d{1,3})"
_POSTGRESQL_NUMBER = r"(?P<version>\d{1,2}\.\d{1,2}(?:\.\d{1,2})?)"
_SERVER_PROGRAM = rf"\b(?:postgres|postmaster|pg_ctl) \(PostgreSQL\) {_POSTGRESQL_NUMBER}"
# "14.5 (Ubuntu 14.5-1)"
_PACKAGED = rf"{_POSTGRESQL_NUMBER}(?: \([^()\n]{{1,80}}\))?"
_FIVE_NUMBERS = r"\d{1,2}(?:\.\d{1,6}){4}"
# What stands before a value: the start of a line, a table's border, a quote, or the label "version".
_CELL_START = r"""(?:^[ ]{0,200}|[|│\t"'][ ]{0,200}|(?i:version)(?:\(\))?:?[ ]{1,200})"""
# "10.6.12-MariaDB" or "5.5.5-10.6.12-MariaDB"
_MARIADB = rf"(?:5\.5\.5-)?{_THREE_NUMBERS}(?:-\d{{1,3}})?-MariaDB"
_MYSQL_BANNER = rf"(?:Server version:\s{{1,9}}|mysqld {{1,2}}Ver ){_THREE_NUMBERS}[^\n]{{0,80}}?"
# The row `version`, with the row `version_comment` below it.
_MYSQL_VARIABLES = (
    rf"\bversion[ |\t]{{1,200}}{_THREE_NUMBERS}[^\n]{{0,200}}\n[| ]{{0,20}}version_comment[ |\t]{{1,200}}MySQL (?:Community|Enterprise)"
)
_MARIADB_CLIENT = re.compile(rf"\b(?:Distrib|(?:mariadb|mysql) from) {_MARIADB}")
_MARIADB_PROMPT = re.compile(r"^MariaDB \[[^\]\n]{1,80}\]>", re.MULTILINE)
# "PostgreSQL 14.5 on x86_64-pc-linux-gnu", but not a log's "starting PostgreSQL 14.5 on ...".
_POSTGRESQL = rf"(?<!starting )\bPostgreSQL {_PACKAGED}(?: on \w{{2,20}}-\w|, compiled by)"
# "Oracle Database 19c Enterprise Edition Release 19.0.0.0.0", perhaps followed by "Version 19.21.0.0.0".
_ORACLE = (
    r"Oracle (?:AI )?Database \d\d(?:[cg]|ai) (?P<edition>[\w ]{0,40}?)\s?Release\s(?P<base>" + _FIVE_NUMBERS + ")"
    rf"(?:[^\n]{{0,80}}?\s{{1,90}}Version (?P<version>{_FIVE_NUMBERS}))?"
)
# "35643107;Database Release Update : 19.21.0.0.231017"
_ORACLE_PATCH = (
    rf"^ {{0,20}}\d{{6,9}};Database (?:\w{{3,9}} \d{{4}} )?(?:Release|Patch Set) Update(?: Revision)? ?: (?P<version>{_FIVE_NUMBERS})"
)
_HANA = r"HDB version info:\s{1,40}version:\s{1,40}(?P<version>\d\.\d\d(?:\.\d{1,12}){2,3})"
_GRID_HOME = re.compile(r";(?:ACFS|TOMCAT|DBWLM) ")
_RAC = re.compile(r"With the [^\n]{0,80}Real Application Clusters")
_EDITIONS = {"Enterprise Edition": "enterprise", "EE": "enterprise", "Standard Edition": "standard", "Express Edition": "express"}
_Facts = Callable[[re.Match[str], Source], Iterator[Observation]]


def _make_version_reader(product: str) -> _Facts:
    return lambda match, source: product_facts(product, match["version"], source)


def _observe_percona(_: re.Match[str], source: Source) -> Iterator[Observation]:
    yield Observation(field="workload.product", value="other", source=source, written="Percona")


def oracle_version_facts(version: str, source: Source) -> Iterator[Observation]:
    """Yield the facts from a version of Oracle Database. Since 18c, `19.0.0.0.0` names the release whatever update is installed."""
    numbers = [int(number) for number in version.split(".")]
    if numbers[-1] > 99:
        # A patch has a date as its last number, where the server prints 0.
        version = f"{version.rpartition('.')[0]}.0"
    major, update = numbers[:2]
    yield from product_facts("oracle-database", version, source, exact=major < 18 or update > 0)
    if 18 <= major <= 21 and update:
        yield Observation(field="workload.cumulative_update", value=update, source=source, written=version)


def _read_oracle_banner(match: re.Match[str], source: Source) -> Iterator[Observation]:
    yield from oracle_version_facts(match["version"] or match["base"], source)
    for name, edition in _EDITIONS.items():
        if match["edition"].startswith(name):
            yield Observation(field="workload.edition", value=edition, source=source, written=match["edition"])
    if _RAC.search(match.string, match.end(), match.end() + 200):
        yield Observation("workload.topology", "real-application-clusters", source)


def _read_oracle_patch(match: re.Match[str], source: Source) -> Iterator[Observation]:
    # The home of Grid Infrastructure has the database's update too, and may be newer than any database.
    if _GRID_HOME.search(match.string, max(0, match.start() - 2000), match.end() + 2000):
        return iter([Observation("cluster.service", "oracle-clusterware", source)])
    return oracle_version_facts(match["version"], source)


# Each entry: a required substring, the pattern, the source label, and the function that yields the facts.
_VERSION_LINES: tuple[tuple[str, str, str, _Facts], ...] = (
    ("-MariaDB", rf"(?:{_CELL_START}|d {{1,2}}Ver )(?<!Version: '){_MARIADB}", "server version", _make_version_reader("mariadb")),
    ("MySQL ", rf"{_MYSQL_BANNER}MySQL (?:Community|Enterprise) Server", "server version", _make_version_reader("mysql")),
    ("MySQL ", _MYSQL_VARIABLES, "SHOW VARIABLES", _make_version_reader("mysql")),
    ("Percona ", rf"(?:{_MYSQL_BANNER}|version_comment[ |\t]{{1,200}})Percona (?:Server|XtraDB)", "server version", _observe_percona),
    ("PostgreSQL ", _POSTGRESQL, "version()", _make_version_reader("postgresql")),
    ("(PostgreSQL)", _SERVER_PROGRAM, SourceKind.PROGRAM_ON_PATH.value, _make_version_reader("postgresql")),
    ("psql (", rf"^psql \([^\n]{{1,80}}?, server {_POSTGRESQL_NUMBER}", "psql banner", _make_version_reader("postgresql")),
    ("psql (", rf'^psql \({_PACKAGED}\)\n(?:SSL [^\n]{{1,200}}\n)?Type "help"', "psql banner", _make_version_reader("postgresql")),
    ("Database ", _ORACLE, "v$version", _read_oracle_banner),
    (";Database ", _ORACLE_PATCH, "opatch lspatches", _read_oracle_patch),
    ("HDB version info", _HANA, "HDB version", _make_version_reader("sap-hana")),
)  # fmt: skip


def servers_in(lines: Sequence[str], file: str) -> list[DatabaseServer]:
    """Return a server for each version line. If there is none, MariaDB's client or its prompt stands in for one."""
    text = "\n".join(lines)
    servers = []
    for substring, pattern, place, facts_of in _VERSION_LINES:
        if substring not in text:
            continue
        line, counted_to = 1, 0
        for match in re.finditer(pattern, text, re.MULTILINE):
            line += text.count("\n", counted_to, match.start())
            counted_to = match.start()
            servers.append(server_of(facts_of(match, Source(file, line, place))))
    if servers:
        return servers
    client = _MARIADB_CLIENT.search(text) or _MARIADB_PROMPT.search(text)
    if client is None:
        return []
    source = Source(file, text.count("\n", 0, client.start()) + 1, SourceKind.CLIENT_PROGRAM.value)
    return [server_of(product_facts("mariadb", client.groupdict().get("version", ""), source, exact=False))]


def recognises(evidence: Evidence) -> bool:
    """Match text with one of the lines in its beginning."""
    return bool(servers_in(evidence.head.splitlines(), evidence.name))


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the facts about each server."""
    yield from server_facts(servers_in(lines_of(evidence, "run the command again and save its output"), evidence.name))


READER = Reader(
    name="database-version",
    reads="the version lines of MariaDB, MySQL, PostgreSQL, Oracle Database and SAP HANA",
    recognises=recognises,
    read=read,
)
