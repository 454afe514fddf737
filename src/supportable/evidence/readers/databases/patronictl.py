"""Reads `patronictl list` and `topology` (table, TSV, JSON), `patronictl version` and `patroni --version`.

    + Cluster: shop (7300000000000000000) --+
    | Member | Host     | Role    | State   |
    +--------+----------+---------+---------+
    | db1    | 10.0.0.1 | Leader  | running |
    | db2    | 10.0.0.2 | Replica | running |
    +--------+----------+---------+---------+

This gives PostgreSQL under Patroni with streaming replication, the name "shop", and the complete list of two nodes.

The formats follow patroni/ctl.py, and the tests run the real program. A member list is complete only if it has its closing border or
bracket, which TSV lacks, and does not show several Citus groups. A version alone shows that Patroni is installed, not that it runs.
"""

import json
import re
from collections.abc import Iterator

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.naming.signs import read_package_signs, read_setting_signs, release_for_version
from supportable.evidence.readers.parsing.completeness import LineChecker, observe_nodes
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Observation, Source

_AGAIN = "run `patronictl list` again and save its output"
_COLUMNS = {"Member", "Host", "Role", "State"}
# A list whose first object has the keys Cluster, Member and Host, in any order.
_JSON = re.compile(r'\A\s{0,80}\[\s{0,80}\{(?=[^{}]{0,600}"Cluster":)(?=[^{}]{0,600}"Member":)(?=[^{}]{0,600}"Host":)')
_TITLE = re.compile(r"\+ (?:Citus c|C)luster: (\S{1,120}) [(-].{0,400}\+")
_BORDER = re.compile(r"\+[-+]{5,1000}\+")
_NUMBERS = r"([0-9]{1,3}(?:\.[0-9]{1,3}){1,3})"
# "patroni 3.2.1" or "patronictl version 3.2.1"
_VERSION = re.compile(rf"patroni(?:ctl version)? {_NUMBERS}")
# "db1: Patroni 3.2.1 PostgreSQL 15.5"
_MEMBER_VERSIONS = re.compile(rf"([\w.-]{{1,255}}): Patroni {_NUMBERS}(?: PostgreSQL {_NUMBERS})?")

_Member = dict[str, object]


def recognises(evidence: Evidence) -> bool:
    """Match the columns of the list in one of its forms, or a line with the version."""
    head = evidence.head
    if _JSON.match(head):
        return True
    lines = (line.strip() for line in head.split("\n"))
    return any(_VERSION.fullmatch(line) or _COLUMNS.issubset(_split_cells(line)) for line in lines)


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts from the JSON, or else from the version lines, titles and tables in the text."""
    file = evidence.name
    lines = [line.strip() for line in lines_of(evidence, _AGAIN)]
    if _JSON.match(evidence.head):
        yield from _member_facts(_parse_json(lines, file), Source(file, 1, "patronictl list"), whole=True)
        return
    yield from _versions_and_titles(lines, file)
    checker = LineChecker(file, _AGAIN)
    headers = [index for index, line in enumerate(lines) if _COLUMNS.issubset(_split_cells(line))]
    for start, end in zip(headers, [*headers[1:], None], strict=False):
        yield from _table_facts(lines[start:end], Source(file, start + 1, "patronictl list"), checker)
    checker.raise_if_unrecognised()


def _versions_and_titles(lines: list[str], file: str) -> Iterator[ReaderOutput]:
    for number, line in enumerate(lines, 1):
        source = Source(file, number, "Patroni version")
        if version := _VERSION.fullmatch(line):
            yield from read_package_signs("patroni", version[1], source)
        elif member := _MEMBER_VERSIONS.fullmatch(line):
            yield from _member_versions(member, source)
        elif title := _TITLE.fullmatch(line):
            if name := short_printable_text(title[1]):
                yield Observation("cluster.name", name, Source(file, number, "Cluster"))


def _member_versions(line: re.Match[str], source: Source) -> Iterator[Observation]:
    member, patroni_version, postgresql_version = line.groups("")
    name = machine_name(member)
    if not name:
        return
    yield from observe_patroni(source)
    yield Observation("nodes", name, source, name)
    yield Observation("cluster.version", patroni_version, source)
    if release := release_for_version("postgresql-*", postgresql_version):
        yield Observation("workload.release", release, source)
        yield Observation("nodes.workload_release", release, source, name)


def observe_patroni(source: Source) -> Iterator[Observation]:
    """Yield that Patroni runs PostgreSQL."""
    yield Observation("cluster.service", "patroni", source)
    yield Observation("workload.product", "postgresql", source)


def _split_cells(line: str) -> list[str]:
    is_boxed = line.startswith("|") and line.endswith("|")
    cells = line[1:-1].split("|") if is_boxed else line.split("\t")
    return [cell.strip() for cell in cells]


def _table_facts(lines: list[str], source: Source, checker: LineChecker) -> Iterator[ReaderOutput]:
    """Read the table whose header is the first line, and tell `checker` of a line inside it that is no row."""
    columns = _split_cells(lines[0])
    # A row of TSV may lack its last cells.
    fewest_cells = len(columns) if lines[0].startswith("|") else len(_COLUMNS) + 1
    members: list[_Member] = []
    is_closed = False
    for number, line in enumerate(lines[1:], (source.line or 0) + 1):
        cells = _split_cells(line)
        if _BORDER.fullmatch(line):
            # More rows may follow: if members have tags, which span several lines, a border separates all members.
            is_closed = bool(members)
        elif fewest_cells <= len(cells) <= len(columns):
            members.append(dict(zip(columns, cells, strict=False)))
            is_closed = False
        elif is_closed and not line.startswith("|"):
            break
        elif line:
            is_closed = False
            checker.mark_unrecognised(number)
            break
    # With tags, text cut between two members also ends in a border and cannot be distinguished from a complete table.
    yield from _member_facts(members, source, whole=is_closed)


def _parse_json(lines: list[str], file: str) -> list[_Member]:
    try:
        return [member for member in json.loads("\n".join(lines)) if isinstance(member, dict)]
    except (ValueError, TypeError, RecursionError) as error:
        raise UnreadableEvidence("its JSON is damaged or truncated", Place(file, 1), _AGAIN) from error


def _member_facts(members: list[_Member], source: Source, *, whole: bool) -> Iterator[ReaderOutput]:
    def column(title: str) -> list[str]:
        return list(dict.fromkeys(str(member[title]) for member in members if member.get(title, "") != ""))

    yield from observe_patroni(source)
    yield from (Observation("cluster.name", name, source) for name in map(short_printable_text, column("Cluster")) if name)
    if any(role.endswith(("Replica", "Standby")) for role in column("Role")):
        yield Observation("workload.topology", "streaming-replication", source)
    # `patronictl topology` draws a tree before the names.
    names = [machine_name(name.removeprefix("+ ")) for name in column("Member")]
    is_one_whole_cluster = whole and len(column("Group")) < 2  # Citus has several groups.
    yield from observe_nodes(names, source, whole=is_one_whole_cluster)
    if is_one_whole_cluster:
        replicas = sum(not str(member.get("Role", "")).endswith("Leader") for member in members)
        yield from read_setting_signs("patroni-members", {"replicas": (str(replicas), source.line or 1)}, source.file)


READER = Reader(name="patronictl", reads="`patronictl list` and `version`, `patroni --version`", recognises=recognises, read=read)
