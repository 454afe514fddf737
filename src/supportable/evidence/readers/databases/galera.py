"""Reads Galera settings in `my.cnf` or `galera.cnf`, and interprets Galera's status variables.

No sample can be redistributed; the formats follow published examples. MariaDB, MySQL and Percona all use Galera, so the product is not
inferred.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from supportable.evidence.readers.naming.machines import machine_name, plain_words
from supportable.evidence.readers.parsing.completeness import nodes_named
from supportable.evidence.readers.parsing.result_tables import Cell, Result, Row, title_of
from supportable.evidence.readers.parsing.texts import lines_of, plain
from supportable.evidence.readers.reader import Evidence, Found, OptionFile, Reader, ServerOption
from supportable.facts.fact import Listed, Observation, Source
from supportable.facts.patterns import lazy_pattern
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

_SETTING = lazy_pattern(r"""\s*(?:loose[-_])?([\w-]{1,60})(?:\s*(=)\s*(?:"([^"]*)"|'([^']*)'|([^#"']*)))?\s*(?:#.*)?""")
_OPENS = lazy_pattern(rb"^[ \t]{0,40}(?:loose[-_])?wsrep[-_](?:on|provider|cluster[-_](?:address|name))[ \t]{0,40}=", re.MULTILINE)
_SERVER_SECTION = lazy_pattern(r"\[(?:galera|server|mysqld|mariadbd?)(?:-[0-9.]{1,8})?\]")
_NO_ADDRESS = ("auto", "unspecified", "0.0.0.0")  # noqa: S104 - a value that is read, nothing is bound to it


def _hosts(addresses: Sequence[str]) -> list[str]:
    """Return the host of each address, or an empty string if it has none. Several servers on one host keep their ports."""
    hosts = [machine_name(address.partition(":")[0]) for address in addresses]
    hosts = ["" if host.lower() in _NO_ADDRESS else host for host in hosts]
    if len(set(hosts)) == len(hosts):
        return hosts
    return [
        address if host and re.fullmatch(r"[0-9.]{7,15}:[0-9]{1,5}", address) else host
        for host, address in zip(hosts, addresses, strict=True)
    ]


def _is_off(row: Row) -> bool:
    off = {"wsrepon": ("off", "0", "false"), "wsrepprovider": ("none",), "wsrepclustersize": ("0",)}
    return any(title in row and row[title].text.lower() in values for title, values in off.items())


def _cluster(row: Row, sign: Cell, file: str) -> Iterator[Observation]:
    yield Observation("workload.topology", "galera-cluster", Source(file, sign.line, "wsrep"))
    if "wsrepclustername" in row and (name := plain_words(row["wsrepclustername"].text)):
        yield Observation("cluster.name", name, Source(file, row["wsrepclustername"].line, "wsrep_cluster_name"))


def _configured_nodes(row: Row, file: str) -> Iterator[Observation | Listed]:
    """Yield the nodes in `gcomm://`, which may omit the local node.

    The list is treated as complete if it includes this node, or if it has at least three entries and this node's address is not set.
    """
    cell = row["wsrepclusteraddress"]
    hosts = _hosts([address.strip() for address in cell.text.removeprefix("gcomm://").partition("?")[0].split(",")])
    local_names = [row[title].text.partition(":")[0] for title in ("wsrepnodeaddress", "wsrepnodename") if title in row]
    among = any(host.partition(":")[0] in local_names for host in hosts)
    whole = len(set(hosts)) == len(hosts) > 1 and (among or ("wsrepnodeaddress" not in row and len(hosts) > 2))
    yield from nodes_named(hosts, Source(file, cell.line, "wsrep_cluster_address"), whole=whole)


def _members(row: Row, file: str, *, named: bool) -> Iterator[Observation | Listed]:
    """Yield the members that the status shows. An arbitrator's address is empty (percona/galera, pull request 230)."""
    cell = row["wsrepincomingaddresses"]
    source, addresses = Source(file, cell.line, "wsrep_incoming_addresses"), cell.text.split(",")
    hosts = _hosts([address for address in addresses if address])
    primary = "wsrepclusterstatus" not in row or row["wsrepclusterstatus"].text.lower() == "primary"
    whole = primary and ("wsrepclustersize" not in row or int(row["wsrepclustersize"].text) == len(addresses))
    if whole and ("wsrepclustersize" in row or "" in addresses[:-1]):
        yield Observation("cluster.quorum_devices", len(addresses) - len(hosts), source)
    if not named:
        yield from nodes_named(hosts, source, whole=whole and len(set(hosts)) == len(hosts))


def galera_facts(results: Sequence[Result], file: str) -> Iterator[Observation | Listed]:
    """Yield the facts from the results of `SHOW STATUS`, `SHOW VARIABLES` and `mysql.wsrep_cluster_members`."""
    tables = [result for result in results if {"nodename", "nodeincomingaddress"} <= {*result.titles}]
    for result in tables:
        source = Source(file, min(cell.line for cell in result.rows[0].values()), "wsrep_cluster_members")
        yield Observation("workload.topology", "galera-cluster", source)
        names = [machine_name(row["nodename"].text) if "nodename" in row else "" for row in result.rows if "nodeincomingaddress" in row]
        yield from nodes_named(names, source, whole=result.whole and len(set(names)) == len(names))
    # One server's variables can span several results. A repeated variable belongs to another server or another time.
    servers: list[Row] = [{}]
    for row in (row for result in results for row in result.rows):
        variables = {title: cell for title, cell in row.items() if title.startswith("wsrep")}
        if variables.keys() & servers[-1].keys():
            servers.append({})
        servers[-1] |= variables
    live = any("wsrepincomingaddresses" in row for row in servers)
    for row in servers:
        signs = ("wsrepclustersize", "wsrepincomingaddresses", "wsrepon", "wsrepclusteraddress", "wsrepclusterstatus")
        sign = next((row[title] for title in signs if title in row and row[title].text.lower() != "disconnected"), None)
        if sign is None or _is_off(row):
            continue
        yield from _cluster(row, sign, file)
        if "wsrepincomingaddresses" in row:
            yield from _members(row, file, named=bool(tables))
        elif "wsrepclusteraddress" in row and not (live or tables):
            yield from _configured_nodes(row, file)


def recognises(evidence: Evidence) -> bool:
    """Match text that sets one of Galera's main options, or in a server's section one that a sign reads."""
    head = plain(evidence.head)
    if _OPENS.search(head):
        return True
    options = _read_options(head.decode("utf-8", "replace").split("\n"), for_server=False)
    return bool(_select_for_signs(options))


def _read_options(lines: Iterable[str], *, for_server: bool) -> list[ServerOption]:
    """Return the last value of each option in the server's sections. With `for_server`, the lines above any section count too."""
    options = {}
    is_below_include = False
    for offset, line in enumerate(lines):
        if line.lstrip().startswith("["):
            for_server = _SERVER_SECTION.match(line.strip().lower()) is not None
        elif _includes_folder(line):
            is_below_include = True
        elif for_server and (setting := _SETTING.fullmatch(" ".join(line[:5000].split()))):
            name = setting[1].replace("-", "_").lower()
            # An option without a value is switched on.
            text = (setting[3] or setting[4] or setting[5] or "") if setting[2] else "ON"
            options[name] = ServerOption(name, text.strip(), offset, is_below_include)
    return list(options.values())


def _includes_folder(line: str) -> bool:
    return line.lstrip().startswith(("!includedir", "?includedir"))


def _select_for_signs(options: Sequence[ServerOption]) -> tuple[ServerOption, ...]:
    names = {name for sign in signs_named("settings", "mysqld") for name in sign.list_parameters()}
    return tuple(option for option in options if option.name in names)


def read(evidence: Evidence) -> Iterator[Found]:
    """Yield the cluster that the server's sections configure, and the options that signs read."""
    lines = list(lines_of(evidence, "copy the file from the server again"))
    options = _read_options(lines, for_server=True)
    row: Row = {title_of(option.name): Cell(option.value, option.offset + 1) for option in options}
    if _is_off(row):
        return
    address = row.get("wsrepclusteraddress")
    if address is not None and address.text.startswith("gcomm://"):
        yield from _cluster(row, address, evidence.name)
        yield from _configured_nodes(row, evidence.name)
    for_signs = _select_for_signs(options)
    if for_signs or address:
        is_main = evidence.name.rpartition("/")[2] == "my.cnf" or any(map(_includes_folder, lines))
        yield OptionFile(for_signs, Source(evidence.name, 1), has_galera=address is not None, is_main=is_main)


READER = Reader(name="galera-cnf", reads="Galera's settings in `my.cnf` or `galera.cnf`", recognises=recognises, read=read)
