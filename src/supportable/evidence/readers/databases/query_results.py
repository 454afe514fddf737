"""Reads query results from SQL Server, MariaDB with Galera, PostgreSQL and Oracle, and any version lines between them.

     application_name |   state   | sync_state
    ------------------+-----------+------------
     db2              | streaming | async

This gives PostgreSQL with streaming replication. The columns of PostgreSQL and Oracle are interpreted here, the others in `galera` and
`sql_server_results`. Titles are compared in lower case and without underscores: `sync_state` is `syncstate`.

No sample can be redistributed; the layouts follow published client output. `result_tables` finds the rows.
"""

import re
from collections.abc import Iterator, Sequence

from supportable.evidence.readers.databases import (
    database_versions,
    galera,
    sql_server_groups,
    sql_server_modules,
    sql_server_results,
    sql_server_version,
)
from supportable.evidence.readers.databases.database_servers import DatabaseServer, product_facts, server_facts, server_of
from supportable.evidence.readers.naming.names import observe_by_name
from supportable.evidence.readers.parsing.completeness import LineChecker
from supportable.evidence.readers.parsing.result_tables import KnownColumns, QueryResult, Row, results_in
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import NameList, Observation, Source

_VALUE_PATTERNS = {
    **galera.COLUMNS,
    **sql_server_results.COLUMNS,
    "serverversion": r"[0-9]{1,2}\.[0-9]{1,2}(?:\.[0-9]{1,2})?(?: \(.{1,80}\))?",
    "serverversionnum": "[0-9]{5,6}",
    "applicationname": r"\S.{0,63}",
    "syncstate": "a?sync|potential|quorum",
    "state": "streaming|catchup|startup|backup|stopping",
    **dict.fromkeys(("sentlsn", "replaylsn", "latestendlsn"), "[0-9A-F]{1,8}/[0-9A-F]{1,8}"),
    "status": "streaming",
    "clientaddr": "[0-9a-f.:]{3,45}",
    "senderhost": r"[\w.:-]{1,255}",
    "versionfull": r"[0-9]{2}(?:\.[0-9]{1,2}){4}",
    "clusterdatabase": "(?i:true|false)",
}
_COLUMNS = KnownColumns({title: re.compile(form) for title, form in _VALUE_PATTERNS.items()}, sql_server_results.MULTI_WORD_VALUES)
# Programs that stream the log without being a standby, and typical subscription names.
_NO_STANDBY = re.compile(r"pg_(?:basebackup|receive|recvlogical)|barman|debezium|(?:.*_|my)?sub(?:scription)?(?:[_0-9]|$)", re.IGNORECASE)
# MySQL's `Server version:` normalises to the same title. A key of YAML or JSON, as LXD has it, is no result of a query.
_POSTGRESQL_SETTING = re.compile(r"""\bserver_version(?:_num|\b(?!["']?[ \t]*:))|\. row \*{3,40}\s+server_version:""")
_REPLICATION_COLUMNS = {"sentlsn", "replaylsn", "latestendlsn", "clientaddr", "senderhost"}
_NODE_LIST_COLUMNS = frozenset(("replicaservername", "membertypedesc", "nodeincomingaddress"))
_AGAIN = "run the query again and save its output"
_HEAD_LINES = 500
_LINES_MAX = 20_000
"""The maximum number of lines searched for results. Anything longer is a log or a dump."""


def _postgresql_version(row: Row, file: str) -> Iterator[Observation]:
    if cell := row.get("serverversion"):
        yield from product_facts("postgresql", cell.text.partition(" ")[0], Source(file, cell.line, "server_version"))
    elif cell := row.get("serverversionnum"):
        # 150005 is 15.5, and 90624 is 9.6.24.
        major, rest = divmod(int(cell.text), 10_000)
        version = f"{major}.{rest}" if major > 9 else f"{major}.{rest // 100}.{rest % 100}"
        yield from product_facts("postgresql", version, Source(file, cell.line, "server_version_num"))


def _row_facts(row: Row, file: str) -> Iterator[Observation]:
    """Yield the facts from a row of `pg_stat_replication`, `pg_stat_wal_receiver` or `v$parameter`."""
    cell = row.get("syncstate")
    # Many results have a `state` or `status`, so these count only beside a column of the replication views.
    if cell is None and row.keys() & _REPLICATION_COLUMNS:
        cell = row.get("state") or row.get("status")
    if cell:
        source = Source(file, cell.line, "pg_stat_replication")
        yield Observation("workload.product", "postgresql", source)
        is_backup = "state" in row and row["state"].text == "backup"
        is_other_program = "applicationname" in row and _NO_STANDBY.match(row["applicationname"].text)
        if not is_backup and not is_other_program:
            yield Observation("workload.topology", "streaming-replication", source)
    if cell := row.get("clusterdatabase"):
        yield from observe_by_name("evidence/query-results", f"cluster_database {cell.text}", Source(file, cell.line, "v$parameter"), None)


def _row_servers(rows: Sequence[Row], file: str, *, postgresql: bool) -> Iterator[DatabaseServer]:
    for row in rows:
        if postgresql and (server := server_of(_postgresql_version(row, file))).facts:
            yield server
        if cell := row.get("versionfull"):
            yield server_of(database_versions.oracle_version_facts(cell.text, Source(file, cell.line, "version_full")))


def _read_results(lines: Sequence[str], file: str) -> tuple[list[DatabaseServer], list[Observation | NameList], list[QueryResult]]:
    """Return the servers, the other facts, and the parsed results."""
    results = results_in(lines[:_LINES_MAX], _COLUMNS)
    for result in results:
        result.whole = result.whole and len(lines) <= _LINES_MAX
    results += sql_server_results.identify_cells_by_value(lines[:_LINES_MAX], _COLUMNS, results)
    rows = [row for result in results for row in result.rows]
    text = "\n".join(lines[:_LINES_MAX])
    servers = list(_row_servers(rows, file, postgresql=_POSTGRESQL_SETTING.search(text) is not None))
    servers += sql_server_results.property_servers(results, file, queried="serverproperty" in text.lower())
    facts = [*galera.galera_facts(results, file), *sql_server_groups.cluster_facts(results, file)]
    return servers, facts + [fact for row in rows for fact in _row_facts(row, file)], results


def recognises(evidence: Evidence) -> bool:
    """Match text that starts with a result containing facts, or with server names next to their versions."""
    # The titles of `SELECT *` in sqlcmd, and their dashes, are longer than the usual head.
    lines = evidence.text[:65536].split("\n", _HEAD_LINES)[:_HEAD_LINES]
    servers, facts, results = _read_results(lines, evidence.name)
    if servers or facts or sql_server_modules.modules_in(lines, evidence.name):
        return True
    return bool(sql_server_results.machines_by_line(results)) and sql_server_version.READER.recognises(evidence)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts from the results and the version lines."""
    lines = lines_of(evidence, _AGAIN)
    servers, facts, results = _read_results(lines, evidence.name)
    sql_server_results.refuse_managed_service(results, evidence.name)
    servers += sql_server_version.servers_in(lines, evidence.name, sql_server_results.machines_by_line(results))
    servers += database_versions.servers_in(lines, evidence.name)
    yield from server_facts(servers, nodes_listed=any(isinstance(fact, NameList) or fact.field == "nodes" for fact in facts))
    yield from facts
    yield from sql_server_groups.replica_signs(results, evidence.name)
    yield from sql_server_version.system_signs(lines, evidence.name)
    yield from sql_server_modules.module_facts(lines[:_LINES_MAX], evidence.name)
    # A line that is no row may hide a node, so it is reported if its result lists nodes.
    checker = LineChecker(evidence.name, _AGAIN)
    for result in results:
        if result.stray_line and _NODE_LIST_COLUMNS.intersection(result.titles):
            checker.mark_unrecognised(result.stray_line)
    checker.raise_if_unrecognised()


READER = Reader(
    name="query-results",
    reads="results of queries against SQL Server, MariaDB with Galera, PostgreSQL and Oracle",
    recognises=recognises,
    read=read,
)
