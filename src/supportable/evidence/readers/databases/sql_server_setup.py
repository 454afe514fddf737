"""Reads `Summary.txt` of SQL Server Setup: the machine, its system, and the release and edition of its instances.

The file has lines such as `Requested action: RunDiscovery`, and a table of features, whose last two columns are Clustered and Configured:

    SQL Server 2016  A  MSSQL13.A  Database Engine Services  1033  Standard Edition  13.3.6300.2  Yes  Yes

The format follows Microsoft's pages and published logs in English. The table of features shows the state before the action, so only a
discovery gives a build. Older versions of Setup do not know later releases of Windows; the system counts only with its build number.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from itertools import dropwhile, islice

from supportable.evidence.readers.databases.database_servers import product_facts, server_facts, server_of
from supportable.evidence.readers.databases.sql_server_version import observe_edition
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.naming.windows_releases import observe_caption
from supportable.evidence.readers.parsing.completeness import Line, rejoin_rows
from supportable.evidence.readers.parsing.result_tables import filled_lines
from supportable.evidence.readers.parsing.texts import SourcedText, lines_of
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import Observation, Source
from supportable.facts.fields import FIELDS
from supportable.products.sql_server_names import reported_version

_PAIR = re.compile(r"([A-Z][A-Za-z ]{1,30}): {1,40}(\S.{0,199})")
_ENGINE = re.compile(
    r"SQL Server 20[0-9]{2} .{1,120} Database Engine Services .{1,160}? (?P<version>[0-9.]{8,20}) {1,20}(?P<clustered>Yes|No)\b"
)
_OS_VERSION = re.compile(r"OS version: (?:Microsoft )?(Windows Server [^(:]{1,60}) \([0-9.]{5,12}\)")
_PACKAGE = re.compile(r"SQL Server (20[0-9]{2})( R2)?")
_TABLE, _AFTER_TABLE = "Product features discovered:", "Package properties:"
_ROW_START = re.compile(r"\s{0,20}SQL Server 20[0-9]{2} ")
_ROW_MAX = 400
_PLACE = "Setup summary"
_DISCOVERY = "RunDiscovery"
_ACTIONS_THAT_KEEP = (_DISCOVERY, "Patch", "RemovePatch", "Repair")
"""The actions after which the instances have the same release and edition as before."""
_ACTIONS_THAT_CLUSTER = ("InstallFailoverCluster", "CompleteFailoverCluster", "AddNode")


def recognises(evidence: Evidence) -> bool:
    """Match text with the first two headings of the summary."""
    head = evidence.head
    return "Overall summary:" in head and "Machine Properties:" in head


def read(evidence: Evidence) -> Iterator[Observation]:
    """Yield the facts of the machine, and of the instances that exist after the action."""
    values: dict[str, SourcedText] = {}
    lines = list(filled_lines(lines_of(evidence, "run `setup.exe /q /action=RunDiscovery`, and use the `Summary.txt` that it writes")))
    for number, line in lines:
        if pair := _PAIR.fullmatch(line.strip()):
            values.setdefault(pair[1], SourcedText(pair[2], Source(evidence.name, number, _PLACE)))
    texts = {label: value.text for label, value in values.items()}
    machine, action = machine_name(texts.get("Machine name")), texts.get("Requested action")
    if "OS version" in values and (os_match := _OS_VERSION.match(_unwrap_os_version(lines))):
        yield from (fact._replace(item=machine) for fact in observe_caption(os_match[1], values["OS version"].source, machine))
    if texts.get("OS clustered") == "Yes":
        yield Observation("cluster.service", "mscs", values["OS clustered"].source)
    if action in _ACTIONS_THAT_KEEP:
        exact = action == _DISCOVERY
        engines = _find_engine_rows(lines)
        instances = (_instance_facts(engine, Source(evidence.name, number, _PLACE), exact=exact) for engine, number in engines)
        yield from server_facts([server_of(facts, machine) for facts in instances])
    elif action in ("Install", "Upgrade", *_ACTIONS_THAT_CLUSTER) and texts.get("Final result", "").startswith("Passed"):
        yield from server_facts([server_of(_package_facts(values), machine)])


def _unwrap_os_version(lines: Sequence[Line]) -> str:
    """Return the line `OS version:` joined with the next. It has the only value that is long enough to be wrapped."""
    from_there = dropwhile(lambda line: not line.lstrip().startswith("OS version:"), (line for _, line in lines))
    two_lines = " ".join(islice(from_there, 2))
    return " ".join(two_lines.split())


def _find_engine_rows(lines: Sequence[Line]) -> list[tuple[re.Match[str], int]]:
    """Return the clustered instances in the table of features, because others may only serve a backup tool.

    If there are none, return all instances, provided that the table has its end and every row was understood.
    """
    texts = [line.strip() for _, line in lines]
    if _TABLE not in texts:
        return []
    has_end = _AFTER_TABLE in texts
    table = lines[texts.index(_TABLE) : texts.index(_AFTER_TABLE) if has_end else None]
    rows = rejoin_rows(table, _ROW_START.match, longest=_ROW_MAX)
    engines = []
    for number, row in rows:
        if engine := _ENGINE.match(row):
            engines.append((engine, number))
    clustered = [(engine, number) for engine, number in engines if engine["clustered"] == "Yes"]
    if clustered:
        return clustered
    is_whole = has_end and all(row.endswith((" Yes", " No")) for _, row in rows)
    return engines if is_whole else []


def _instance_facts(engine: re.Match[str], source: Source, *, exact: bool) -> Iterator[Observation]:
    if version := reported_version(engine["version"]):
        yield from product_facts("sql-server", version, source, exact=exact)
    yield from observe_edition(engine[0], source)
    if engine["clustered"] == "Yes":
        yield Observation("workload.topology", "failover-cluster-instance", source)


def _package_facts(values: Mapping[str, SourcedText]) -> Iterator[Observation]:
    """Yield the release and edition that a successful installation or upgrade has put on the machine."""
    name = values.get("ProductName")
    package = _PACKAGE.fullmatch(name.text) if name else None
    if name is None or package is None:
        return
    yield Observation("workload.product", "sql-server", name.source)
    release = f"sql-server-{package[1]}{'-r2' if package[2] else ''}"
    if release in FIELDS["workload.release"].values:
        yield Observation("workload.release", release, name.source)
    if edition := values.get("Installation edition"):
        yield from observe_edition(edition.text if " Edition" in edition.text else f"{edition.text} Edition", edition.source)
    if values["Requested action"].text in _ACTIONS_THAT_CLUSTER:
        yield Observation("workload.topology", "failover-cluster-instance", values["Requested action"].source)


READER = Reader(name="sql-server-setup", reads="`Summary.txt` of SQL Server Setup", recognises=recognises, read=read, by_beginning=True)
