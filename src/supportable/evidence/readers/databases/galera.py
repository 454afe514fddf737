"""Reads a Galera cluster's name and nodes from `my.cnf` or `galera.cnf` (`read`), and from query results (`galera_facts`).

    [galera]
    wsrep_cluster_name = shop
    wsrep_cluster_address = gcomm://db1,db2,db3

This gives the topology `galera-cluster`, the name "shop" and three nodes. Both inputs become a `Row`, whose keys have no
underscores: `wsrep_on` is `wsrepon`. Other server options are passed on if a *sign* reads them: that is an entry in the packs'
data which says what a setting shows.

No sample can be redistributed; the formats follow published examples. MariaDB, MySQL and Percona all use Galera, so the product is not
inferred.
"""

import re
from collections.abc import Iterable, Iterator, Sequence

from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.completeness import observe_nodes
from supportable.evidence.readers.parsing.result_tables import Cell, QueryResult, Row, normalise_title
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, OptionFile, Reader, ReaderOutput, ServerOption
from supportable.facts.fact import NameList, Observation, Source
from supportable.facts.signs import signs_named

COLUMNS = {
    "wsrepon": "(?i:on|off|[01])",
    "wsrepclustername": r"[^|\t]{1,80}",
    "wsrepclusteraddress": r"gcomm://\S{0,4000}",
    "wsrepclustersize": r"[0-9]{1,3}",
    "wsrepclusterstatus": "(?i:primary|non[-_]primary|disconnected)",
    "wsrepincomingaddresses": r"[\w.:,\[\]-]{1,4000}",
    "wsrepnodeaddress": r"[\w.:\[\]-]{1,255}",
    "nodename": r"[\w.-]{1,255}",
    "nodeincomingaddress": r"[\w.:\[\]-]{1,255}",
}
"""The status variables and the columns of `mysql.wsrep_cluster_members` that are read, with the patterns of their values."""

_CLUSTER_VARIABLES = ("wsrepclustersize", "wsrepincomingaddresses", "wsrepon", "wsrepclusteraddress", "wsrepclusterstatus")
"""Any of these shows a cluster, unless it is `Disconnected` or the server has one of `_OFF_VALUES`. The first is cited."""
_OFF_VALUES = {"wsrepon": ("off", "0", "false"), "wsrepprovider": ("none",), "wsrepclustersize": ("0",)}

# `wsrep_on`, `wsrep_on = ON` or `loose-wsrep-cluster-name = "shop"  # a comment`
_OPTION = re.compile(
    r"\s*(?:loose[-_])?(?P<name>[\w-]{1,60})"
    r"""(?:\s*(?P<equals>=)\s*(?:"(?P<double_quoted>[^"]*)"|'(?P<single_quoted>[^']*)'|(?P<bare>[^#"']*)))?\s*(?:#.*)?"""
)
_GALERA_OPTION = re.compile(r"^[ \t]{0,40}(?:loose[-_])?wsrep[-_](?:on|provider|cluster[-_](?:address|name))[ \t]{0,40}=", re.MULTILINE)
_SERVER_SECTION = re.compile(r"\[(?:galera|server|mysqld|mariadbd?)(?:-[0-9.]{1,8})?\]")
_NO_ADDRESS = ("auto", "unspecified", "0.0.0.0")  # noqa: S104 - a value that is read, nothing is bound to it


def _hosts_of(addresses: Sequence[str]) -> list[str]:
    """Return the host of each address, or an empty string if it has none. If hosts repeat, IPv4 addresses keep their ports.

    >>> _hosts_of(["db1:3306", "AUTO"]), _hosts_of(["10.0.0.1:3306", "10.0.0.1:3307"])
    (['db1', ''], ['10.0.0.1:3306', '10.0.0.1:3307'])
    """
    hosts = [machine_name(address.partition(":")[0]) for address in addresses]
    hosts = ["" if host.lower() in _NO_ADDRESS else host for host in hosts]
    if len(set(hosts)) == len(hosts):
        return hosts
    for index, address in enumerate(addresses):
        if hosts[index] and re.fullmatch(r"[0-9.]{7,15}:[0-9]{1,5}", address):
            hosts[index] = address
    return hosts


def _is_off(row: Row) -> bool:
    return any(title in row and row[title].text.lower() in values for title, values in _OFF_VALUES.items())


def _cluster_facts(row: Row, cited_cell: Cell, file: str) -> Iterator[Observation]:
    yield Observation("workload.topology", "galera-cluster", Source(file, cited_cell.line, "wsrep"))
    if "wsrepclustername" in row and (name := short_printable_text(row["wsrepclustername"].text)):
        yield Observation("cluster.name", name, Source(file, row["wsrepclustername"].line, "wsrep_cluster_name"))


def _configured_nodes(row: Row, file: str) -> Iterator[Observation | NameList]:
    """Yield the nodes in `gcomm://`, which may omit the local node.

    The list is treated as complete if it includes this node, or if it has at least three entries and this node's address is not set.
    """
    cell = row["wsrepclusteraddress"]
    hosts = _hosts_of([address.strip() for address in cell.text.removeprefix("gcomm://").partition("?")[0].split(",")])
    local_names = [row[title].text.partition(":")[0] for title in ("wsrepnodeaddress", "wsrepnodename") if title in row]
    has_this_node = any(host.partition(":")[0] in local_names for host in hosts)
    probably_has_this_node = "wsrepnodeaddress" not in row and len(hosts) > 2
    whole = len(set(hosts)) == len(hosts) > 1 and (has_this_node or probably_has_this_node)
    yield from observe_nodes(hosts, Source(file, cell.line, "wsrep_cluster_address"), whole=whole)


def _live_nodes(row: Row, file: str, *, has_member_table: bool) -> Iterator[Observation | NameList]:
    """Yield the number of arbitrators, and the nodes in `wsrep_incoming_addresses` unless the table of members names them.

    An arbitrator's address is empty (percona/galera, pull request 230), so `db1:3306,,db2:3306` is two nodes and an arbitrator.
    """
    cell = row["wsrepincomingaddresses"]
    source = Source(file, cell.line, "wsrep_incoming_addresses")
    addresses = cell.text.split(",")
    hosts = _hosts_of([address for address in addresses if address])
    is_primary = "wsrepclusterstatus" not in row or row["wsrepclusterstatus"].text.lower() == "primary"
    has_size = "wsrepclustersize" in row
    whole = is_primary and (not has_size or int(row["wsrepclustersize"].text) == len(addresses))
    if whole and (has_size or "" in addresses[:-1]):
        yield Observation("cluster.quorum_devices", len(addresses) - len(hosts), source)
    if not has_member_table:
        yield from observe_nodes(hosts, source, whole=whole and len(set(hosts)) == len(hosts))


def galera_facts(results: Sequence[QueryResult], file: str) -> Iterator[Observation | NameList]:
    """Yield the facts from the results of `SHOW STATUS`, `SHOW VARIABLES` and `mysql.wsrep_cluster_members`.

    The nodes come from the first of these that the text has: the table of members, the live addresses, the configured addresses.
    """
    member_tables = [result for result in results if {"nodename", "nodeincomingaddress"} <= {*result.titles}]
    for table in member_tables:
        yield from _member_table_facts(table, file)
    servers = _variables_by_server(results)
    has_live_addresses = any("wsrepincomingaddresses" in row for row in servers)
    for row in servers:
        cells = [row[title] for title in _CLUSTER_VARIABLES if title in row]
        cited_cell = next((cell for cell in cells if cell.text.lower() != "disconnected"), None)
        if cited_cell is None or _is_off(row):
            continue
        yield from _cluster_facts(row, cited_cell, file)
        if "wsrepincomingaddresses" in row:
            yield from _live_nodes(row, file, has_member_table=bool(member_tables))
        elif "wsrepclusteraddress" in row and not (has_live_addresses or member_tables):
            yield from _configured_nodes(row, file)


def _member_table_facts(table: QueryResult, file: str) -> Iterator[Observation | NameList]:
    source = Source(file, min(cell.line for cell in table.rows[0].values()), "wsrep_cluster_members")
    yield Observation("workload.topology", "galera-cluster", source)
    members = [row for row in table.rows if "nodeincomingaddress" in row]
    names = [machine_name(row["nodename"].text) if "nodename" in row else "" for row in members]
    yield from observe_nodes(names, source, whole=table.whole and len(set(names)) == len(names))


def _variables_by_server(results: Sequence[QueryResult]) -> list[Row]:
    """Gather each server's variables, which can span several results. A repeated one belongs to another server or another time."""
    servers: list[Row] = [{}]
    for result in results:
        for row in result.rows:
            variables = {title: cell for title, cell in row.items() if title.startswith("wsrep")}
            if variables.keys() & servers[-1].keys():
                servers.append({})
            servers[-1] |= variables
    return servers


def recognises(evidence: Evidence) -> bool:
    """Match text that sets one of Galera's main options, or whose server section has an option that a sign reads."""
    head = evidence.head
    if _GALERA_OPTION.search(head):
        return True
    options = _read_options(head.split("\n"), starts_in_server_section=False)
    return bool(_select_for_signs(options))


def _read_options(lines: Iterable[str], *, starts_in_server_section: bool) -> list[ServerOption]:
    """Return the last value of each option in the server's sections, such as `[mysqld]`."""
    options = {}
    in_server_section = starts_in_server_section
    is_below_include = False
    for offset, line in enumerate(lines):
        if line.lstrip().startswith("["):
            in_server_section = _SERVER_SECTION.match(line.strip().lower()) is not None
        elif _includes_folder(line):
            is_below_include = True
        elif in_server_section and (option := _OPTION.fullmatch(" ".join(line[:5000].split()))):
            name = option["name"].replace("-", "_").lower()
            if option["equals"]:
                value = option["double_quoted"] or option["single_quoted"] or option["bare"]
            else:
                value = "ON"  # An option without a value is switched on.
            options[name] = ServerOption(name, (value or "").strip(), offset, is_below_include)
    return list(options.values())


def _includes_folder(line: str) -> bool:
    return line.lstrip().startswith(("!includedir", "?includedir"))


def _select_for_signs(options: Sequence[ServerOption]) -> tuple[ServerOption, ...]:
    names = {name for sign in signs_named("settings", "mysqld") for name in sign.list_parameters()}
    return tuple(option for option in options if option.name in names)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the cluster that the server's sections configure, and the options that signs read."""
    lines = list(lines_of(evidence, "copy the file from the server again"))
    options = _read_options(lines, starts_in_server_section=True)
    row: Row = {normalise_title(option.name): Cell(option.value, option.offset + 1) for option in options}
    if _is_off(row):
        return
    address = row.get("wsrepclusteraddress")
    if address is not None and address.text.startswith("gcomm://"):
        yield from _cluster_facts(row, address, evidence.name)
        yield from _configured_nodes(row, evidence.name)
    sign_options = _select_for_signs(options)
    if sign_options or address:
        is_main = evidence.name.rpartition("/")[2] == "my.cnf" or any(map(_includes_folder, lines))
        yield OptionFile(sign_options, Source(evidence.name, 1), has_galera=address is not None, is_main=is_main)


READER = Reader(name="galera-cnf", reads="Galera's settings in `my.cnf` or `galera.cnf`", recognises=recognises, read=read)
