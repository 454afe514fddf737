"""Reads `SAPHanaSR-showAttr`: the nodes, their SAP HANA versions, and the topology and mode of the replication.

The command shows Pacemaker's attributes as tables, or with `--format=script` one a line (`Hosts/hana1/srmode="sync"`):

    Hosts clone_state node_state srmode version
    ---------------------------------------------------------
    hana1 PROMOTED    online     sync   2.00.059.00.1636704142
    hana2 DEMOTED     online     sync   2.00.059.00.1636704142

No sample can be redistributed; the format follows published examples.
"""

import re
from collections.abc import Iterator

from supportable.evidence.readers.databases.database_servers import product_facts, server_facts, server_of
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker.pacemaker_attributes import HANA_VERSION, TIMINGS, Attribute, replication_timing
from supportable.evidence.readers.parsing.completeness import LineChecker, observe_nodes
from supportable.evidence.readers.parsing.result_tables import filled_lines
from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Observation, Source

_TITLES = re.compile(r"^[ \t]{0,40}Hosts?[ \t]{1,255}clone_state\b", re.MULTILINE)
_STATE = r"PROMOTED|DEMOTED|UNDEFINED|WAITING\w{0,20}"
# The start of a host's row: `hana1 PROMOTED`, or `hana3 online` if it has no clone state.
_HOST = re.compile(rf"(?!(?:{_STATE}|[0-9]+) )([\w.-]{{1,255}}) (?:({_STATE})|(?:[0-9]{{1,12}} )?(?:online|offline))(?: |$)")
_TABLE = re.compile(r"\s*(Global|Resource|Site|Host)s?\s")
# `Hosts/hana1/srmode="sync"`: the table, row, column and value.
_PATH = re.compile(r'^(?:.{0,40} )?(Global|Site|Host)s?/([\w.-]{1,255})/([\w-]{1,80})="?([^"\r\n]{0,200})"?\s*$', re.MULTILINE)
# Part of the `roles` of a host that is only a worker or a standby, as in `slave:slave:worker:slave`.
_WORKER = re.compile(r"\bslave:\w{0,10}:(?:worker|standby):")
_AGAIN = "run `SAPHanaSR-showAttr` again and save its output"


def recognises(evidence: Evidence) -> bool:
    """Match text with the headers of the table of hosts, or with a host's state as `--format=script` prints it."""
    text = evidence.head
    return _TITLES.search(text) is not None or any(path[3] == "clone_state" for path in _PATH.finditer(text))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the hosts, their versions, the topology and the mode of the replication."""
    lines = lines_of(evidence, _AGAIN)
    titles_line = find_line(lines, _TITLES.match)
    if titles_line is None:
        yield from _read_script_format(lines, evidence.name)
    else:
        yield from _read_tables(lines, titles_line, evidence.name)


def _read_tables(lines: list[str], titles_line: int, file: str) -> Iterator[ReaderOutput]:
    """Yield the facts from the tables, given the number of the line with the titles of the hosts."""
    source = Source(file, titles_line, "SAPHanaSR-showAttr")
    yield Observation("workload.product", "sap-hana", source)
    yield Observation("cluster.service", "pacemaker", source)
    checker = LineChecker(file, _AGAIN)
    is_complete = True
    clone_states: dict[str, str] = {}
    servers = []
    for number, line in filled_lines(lines):
        if number <= titles_line or _TITLES.match(line) or not line.strip("- "):
            continue
        if host := _HOST.match(" ".join(line.split())):
            name = machine_name(host[1])
            clone_states[name] = host[2] or ""
            if version := HANA_VERSION.search(line):
                servers.append(server_of(product_facts("sap-hana", version[0], source._replace(line=number)), name))
        elif clone_states and not lines[number - 2].strip():
            break  # Other text after an empty line: the table has ended.
        else:
            checker.mark_unrecognised(number)
            is_complete = False
    yield from server_facts(servers)
    # Replication needs two hosts, so a table with one is truncated.
    yield from observe_nodes(clone_states.keys(), source, whole=is_complete and len(clone_states) > 1)
    # Scale-out has worker-only hosts, and scale-up has exactly two hosts.
    if any(_WORKER.search(line) for line in lines[titles_line:]):
        yield Observation("workload.topology", "scale-out-system-replication", source)
    elif is_complete and len(clone_states) == 2 and all(clone_states.values()):
        yield Observation("workload.topology", "scale-up-system-replication", source)
    yield from replication_timing([list(_read_cells(lines, file))])
    checker.raise_if_unrecognised()


def _read_script_format(lines: list[str], file: str) -> Iterator[ReaderOutput]:
    """Yield the facts from lines such as `Hosts/a/srmode="sync"`. This form is made for filtering, so hosts may be missing."""
    attributes = []
    for number, line in enumerate(lines, 1):
        if path := _PATH.match(line):
            attributes.append(_make_attribute((path[1], path[2], path[3]), path[4], Source(file, number)))
    if not attributes:
        return
    source = attributes[0].source._replace(place="SAPHanaSR-showAttr")
    yield Observation("workload.product", "sap-hana", source)
    yield Observation("cluster.service", "pacemaker", source)
    yield from observe_nodes([machine_name(attribute.node) for attribute in attributes], source, whole=False)
    versions = [entry for entry in attributes if entry.name == "version" and HANA_VERSION.fullmatch(entry.value)]
    yield from server_facts([server_of(product_facts("sap-hana", entry.value, entry.source), entry.node) for entry in versions])
    yield from replication_timing([attributes])


def _read_cells(lines: list[str], file: str) -> Iterator[Attribute]:
    """Yield the cells of the tables as the attributes that they show."""
    table = ""
    titles: dict[int, str] = {}
    for number, line in filled_lines(lines):
        words = {word.start(): word[0] for word in re.finditer(r"\S+", line)}
        if heading := _TABLE.match(line):
            table, titles = heading[1], words
        elif table:
            for title, text in _split_row(titles, words).items():
                yield _make_attribute((table, line.split()[0], title), text, Source(file, number))


def _split_row(titles: dict[int, str], words: dict[int, str]) -> dict[str, str]:
    """Return the cells of a row, given the column in which each title and each word begins. A cell may be empty or have several words."""
    if words.keys() <= titles.keys():
        return {titles[column]: word for column, word in words.items()}
    cells = dict(zip(titles.values(), words.values(), strict=True)) if len(words) == len(titles) else {}
    # A mode is known by its word, even if the spacing was lost.
    for title in titles.values():
        if title.casefold() == "srmode":
            cells[title] = next((word for word in words.values() if word.casefold() in TIMINGS), "")
    return cells


def _make_attribute(cell: tuple[str, str, str], text: str, source: Source) -> Attribute:
    """Return the attribute for the table, row and column of a cell, with the name that it has in the CIB after `hana_SID_`."""
    table, row, column = cell
    source = source._replace(place=f"SAPHanaSR-showAttr {column}")
    if table == "Site":
        return Attribute(f"site_{column}_{row}", text, source)
    if table == "Global":
        return Attribute(f"glob_{column}", text, source)
    return Attribute(column, text, source, row)


READER = Reader(name="hana-attributes", reads="`SAPHanaSR-showAttr`", recognises=recognises, read=read)
