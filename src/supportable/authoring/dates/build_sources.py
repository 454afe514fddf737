"""Reads builds of SQL Server and Exchange from the lists of dbatools and Microsoft, and from endoflife.date's latest versions.

Microsoft's line `Exchange SE CU9 (2030H1),15.02.9000.004,1/2/2030,KB1` gives the build 15.2.9000.4 of `subscription-edition`, named
`CU9`, of 2030-01-02. In names, RTM is the original release, SP a service pack and CU a cumulative update.

Only numbers, names and release dates are taken. A malformed list raises `ValueError`.
"""

import csv
import json
import re
from collections.abc import Iterator, Mapping
from datetime import date
from itertools import pairwise
from typing import Any, NamedTuple

from supportable.facts.builds import ORIGINAL_BUILD, SERVICE_PACK, Build, build_numbers, release_of_build
from supportable.facts.dates import is_date
from supportable.files.parse_errors import describe_parse_error

SQL_SERVER, EXCHANGE = "sql-server", "exchange-server"
TITLES = {SQL_SERVER: "SQL Server", EXCHANGE: "Exchange Server"}
PATCH = " + patch"
"""Ends the name of a build whose source does not say whether it is a security update or a hotfix."""
FILES_IN_CLONES = ("bin/dbatools-buildref-index.json", "ExchangeBuildNumbers.csv")

_AT_ENDOFLIFE = {"mssqlserver": SQL_SERVER, "msexchange": EXCHANGE}
_EXCHANGE_HEADER = "Product Name,Build Number,Date"
_EXCHANGE_NAME = re.compile(r"Exchange (\w+) ([\w ()+.-]{1,60})", re.ASCII)
_EXCHANGE_RELEASES = {"SE": "subscription-edition"}
_LATEST_UPDATE = re.compile(r" (CU[0-9]{1,3})(?:\+([A-Z]{3}))?$")
"""The end of `16.0.4262.2 CU25+GDR`."""
_UPDATE_IN_LABEL = re.compile(r"\bCU[0-9]{1,3}(?: [SH]U[0-9]{1,3})?")


class SourceBuild(NamedTuple):
    """A build of a release, as a source has it."""

    product: str
    release: str
    build: Build


class BuildList(NamedTuple):
    """All builds of a product, the name of their source, and the day on which it was current."""

    builds: list[SourceBuild]
    name: str
    as_of: str


def read_build_list(text: str) -> BuildList | None:
    """Return the builds in a text, or `None` if it has neither format."""
    if text.startswith(_EXCHANGE_HEADER):
        builds = list(_exchange_builds(text))
        return BuildList(builds, "microsoft/Get-ExchangeBuildNumber", max(entry.build.released_on for entry in builds))
    if '"LastUpdated"' not in text[:200]:
        return None
    try:
        index = json.loads(text)
        return BuildList(list(_dbatools_builds(index["Data"])), "dbatools", _parse_day(index["LastUpdated"]))
    except (LookupError, TypeError, AttributeError, RecursionError) as error:
        raise ValueError(describe_parse_error(error)) from None


def latest_builds(product: str, cycle: Mapping[str, Any]) -> Iterator[SourceBuild]:
    """Yield the builds that a release at endoflife.date names, as in `16.0.4262.2 CU25+GDR`, if we have a table for them."""
    if product not in _AT_ENDOFLIFE:
        return
    latest = str(cycle.get("latest")), str(cycle.get("latestReleaseDate"))
    latest_security_only = str(cycle.get("latestGdr")), ""
    for version_text, release_day in (latest, latest_security_only):
        numbers = build_numbers(version_text)
        table = release_of_build(_AT_ENDOFLIFE[product], numbers)
        # For the old releases with service packs, its names contradict the full lists.
        if table is None or table.is_preview(numbers) or SERVICE_PACK in table.levels:
            continue
        update = _LATEST_UPDATE.search(version_text)
        name = " + ".join(filter(None, update.groups())) if update else ""
        # Exchange has its update in the label: `2019 CU15 SU5`. A patch of a listed update is named by its number.
        if table.find_listed(numbers) is None and (label_match := _UPDATE_IN_LABEL.search(str(cycle.get("releaseLabel")))):
            name = name or label_match[0]
        significant = numbers[:3] if table.product == SQL_SERVER else numbers
        yield SourceBuild(table.product, table.release, Build(significant, name, release_day if is_date(release_day) else ""))


def _dbatools_builds(rows: list[dict[str, Any]]) -> Iterator[SourceBuild]:
    """Yield the released builds. A row has the release, service pack and update of the rows above it, unless it names its own."""
    release = service_pack = update = ""
    for row, next_row in pairwise([*rows, {}]):
        if "Name" in row:
            release, service_pack = f"sql-server-{row['Name'].replace('R2', '-r2')}", ""
        if re.fullmatch(rf"{ORIGINAL_BUILD}|SP[0-9]", row.get("SP", "")):
            service_pack, update = row["SP"], ""
        if not service_pack:
            # A preview.
            continue
        numbers = _require_numbers(row["Version"])[:3]
        # An update that was withdrawn and released again has its name only on the second build.
        was_replaced = row.get("Retired") and build_numbers(next_row.get("Version")) == (*numbers[:2], numbers[2] + 1)
        own_update = row.get("CU") or (next_row.get("CU") if was_replaced else None)
        if own_update and not re.fullmatch("CU[0-9]{1,3}", own_update):
            raise ValueError(own_update)
        update = own_update or update
        name = update if update and service_pack == ORIGINAL_BUILD else f"{service_pack} {update}".strip()
        if not own_update and "SP" not in row:
            name += PATCH
        yield SourceBuild(SQL_SERVER, release, Build(numbers, name, _parse_day(row["ReleaseDate"]) if row.get("ReleaseDate") else ""))


def _exchange_builds(text: str) -> Iterator[SourceBuild]:
    try:
        rows = list(filter(None, csv.reader(text.splitlines()[1:])))
    except csv.Error as error:
        raise ValueError(error) from None
    for title, build, written_day, _article, *_ in rows:
        name_match = _EXCHANGE_NAME.fullmatch(title.strip())
        if name_match is None:
            raise ValueError(title)
        release = _EXCHANGE_RELEASES.get(name_match[1], name_match[1])
        # `CU9 (2030H1)` is `CU9`, and `SP1 RTM` is `SP1`.
        name = re.sub(rf" \(\w+\)|(?<=SP[0-9]) {ORIGINAL_BUILD}", "", name_match[2])
        if release == "2013":
            # Its only service pack is one of its cumulative updates.
            name = name.replace("SP1", "CU4")
        month, day, year = map(int, written_day.split("/"))
        if "Preview" not in name:
            yield SourceBuild(EXCHANGE, release, Build(_require_numbers(build.strip()), name, _parse_day(f"{year}-{month:02}-{day:02}")))


def _require_numbers(build: str) -> tuple[int, ...]:
    if not build_numbers(build):
        raise ValueError(build)
    return build_numbers(build)


def _parse_day(time: str) -> str:
    return date.fromisoformat(time[:10]).isoformat()
