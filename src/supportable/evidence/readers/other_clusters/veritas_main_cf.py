"""Reads `main.cf` of Veritas Cluster Server (InfoScale Availability): the cluster service, name, included files and systems (its nodes).

    include "types.cf"
    cluster web ( )
    system n1 ( )
    group db ( SystemList = { n1 = 0 } )

No sample from a real Windows cluster was available; the format follows "About the main.cf file" in the Cluster Server Administrator's
Guide. Attributes are skipped, because they contain users and encrypted passwords. Resource types are not interpreted.

The system list is complete only if all included files are type definitions and the systems are between the cluster and a group. An excerpt
with only a group gives a partial list.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from supportable.errors import Place, UnreadableEvidence
from supportable.evidence.readers.naming.machines import machine_name, short_printable_text
from supportable.evidence.readers.parsing.completeness import LineChecker, observe_nodes
from supportable.evidence.readers.reader import Evidence, Reader
from supportable.facts.fact import NameList, Observation, Source

_INCLUDES = re.compile(r'(?:^|\n)[ \t]*include[ \t]+"[^"\n]{1,250}\.cf"')
_CLUSTER = re.compile(r"(?:^|\n)[ \t]*cluster[ \t]+[^\s(]{1,250}\s{0,80}\(")
_DEFINITION = re.compile(r"(?:^|\n)[ \t]*(?:cluster|system|group)[ \t]+[^\s(]")
_GROUP = re.compile(r"(?:^|\n)[ \t]*group[ \t]+[^\s(]{1,250}\s{0,80}\([^()]{0,4000}?\bSystemList[ \t]*=[ \t]*\{([^{}]{1,4000})\}")
"""A service group with its systems, which is the usual excerpt of this file."""
_TOKEN = re.compile(
    r"""(?P<gap>[^\S\n]+|//[^\n]*)|(?P<newline>\n)|(?P<text>"[^"\\]*(?:\\.[^"\\]*)*")|(?P<open>[({\[])|(?P<close>[)}\]])"""
    r"""|(?P<mark>[=,@:])|(?P<word>[^\s(){}\[\]=,@:"]+)|(?P<quote>")""",
    re.DOTALL,
)
# A keyword with its name. A keyword alone may be what is left of a wrapped line.
_COMPLETE_CLAUSE = re.compile(r"\S+ .+", re.DOTALL)
_OPENING_BRACKET = {")": "(", "}": "{", "]": "["}
_HINT = "collect `main.cf` again; `hacf -verify` reports any errors in it"


class _Clause(NamedTuple):
    keyword: str
    name: str
    line: int


def recognises(evidence: Evidence) -> bool:
    """Match text with an include of a `.cf` file or a `cluster NAME (`, and with definitions; a file of types has neither."""
    head = evidence.head
    if "SystemList" in head and _GROUP.search(head):
        return True
    if _CLUSTER.search(head):
        return len(_DEFINITION.findall(head)) > 1 or _INCLUDES.search(head) is not None
    return _INCLUDES.search(head) is not None and _DEFINITION.search(head) is not None


def read(evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the cluster and its systems; raise `UnreadableEvidence` at a quote or bracket that is never closed."""
    if not _CLUSTER.search(evidence.text) and not _INCLUDES.search(evidence.text):
        yield from _facts_from_groups(evidence)
        return
    clauses: list[_Clause] = []
    try:
        clauses.extend(_parse_clauses(evidence))
    except UnreadableEvidence:
        # The clauses before the damage still count.
        if _select_clauses(clauses, "cluster", "system", "group"):
            yield from _read_definitions(clauses, evidence)
        raise
    yield from _read_definitions(clauses, evidence)


def _read_definitions(clauses: list[_Clause], evidence: Evidence) -> Iterator[Observation | NameList]:
    yield from _read_cluster(clauses, evidence)
    yield from _read_includes(clauses, evidence)
    yield from _read_nodes(clauses, evidence)


def _select_clauses(clauses: list[_Clause], *keywords: str) -> list[_Clause]:
    """Return the clauses that have one of these keywords and a name."""
    named_clauses = (clause for clause in clauses if clause.name)
    return [clause for clause in named_clauses if clause.keyword in keywords]


def _read_cluster(clauses: list[_Clause], evidence: Evidence) -> Iterator[Observation]:
    """Yield the cluster service and the cluster's name. Raise `UnreadableEvidence` if the file defines nothing."""
    definitions = _select_clauses(clauses, "cluster", "system", "group")
    if not definitions:
        raise UnreadableEvidence("it defines no cluster, system or group", Place(evidence.name, 1), _HINT)
    clusters = _select_clauses(clauses, "cluster")
    first = (clusters or definitions)[0]
    yield Observation("cluster.service", "veritas-cluster-server", Source(evidence.name, first.line, first.keyword))
    for cluster in clusters:
        name = short_printable_text(cluster.name)
        if name is not None:
            yield Observation("cluster.name", name, Source(evidence.name, cluster.line, "cluster"))


def _read_includes(clauses: list[_Clause], evidence: Evidence) -> Iterator[Observation]:
    """Yield the names of the included files, if all are readable."""
    includes = _select_clauses(clauses, "include")
    files = [_file_name(include) for include in includes]
    if files and all(files):
        file_names = ", ".join(dict.fromkeys(files))
        yield Observation("cluster.configuration_includes", file_names, Source(evidence.name, includes[0].line, "include"))


def _file_name(include: _Clause) -> str:
    """Return the name of an included file without its folder; empty if it is not plain text."""
    return short_printable_text(re.split(r"[/\\]", include.name)[-1]) or ""


def _read_nodes(clauses: list[_Clause], evidence: Evidence) -> Iterator[Observation | NameList]:
    """Yield the systems as nodes. Their list is complete if no other can be in an included file, cut off, or on a damaged line."""
    systems = _select_clauses(clauses, "system")
    if not systems:
        return
    includes_only_types = all(_file_name(include).casefold().endswith("types.cf") for include in _select_clauses(clauses, "include"))
    has_cluster = bool(_select_clauses(clauses, "cluster"))
    has_later_group = any(group.line > systems[-1].line for group in _select_clauses(clauses, "group"))
    checker = LineChecker(evidence.name, _HINT)
    lines = ((clause.line, f"{clause.keyword} {clause.name}") for clause in clauses)
    has_both_ends = has_cluster and has_later_group
    is_complete = includes_only_types and has_both_ends and checker.all_match(lines, _COMPLETE_CLAUSE)

    names = [machine_name(system.name) for system in systems]
    yield from observe_nodes(names, Source(evidence.name, systems[0].line, "system"), whole=is_complete)
    checker.raise_if_unrecognised()


def _facts_from_groups(evidence: Evidence) -> Iterator[Observation]:
    """Yield the cluster service and the systems from an excerpt that contains only service groups."""
    text = evidence.text
    for number, group in enumerate(_GROUP.finditer(text)):
        line = text.count("\n", 0, group.start(1)) + 1
        if number == 0:
            yield Observation("cluster.service", "veritas-cluster-server", Source(evidence.name, line, "SystemList"))
        systems = [system.partition("=")[0].strip().strip('"') for system in group[1].split(",")]
        for name in filter(None, map(machine_name, systems)):
            yield Observation("nodes", name, Source(evidence.name, line, "SystemList"), name)


def _parse_clauses(evidence: Evidence) -> Iterator[_Clause]:
    """Yield each top-level clause whose keyword starts a line. A keyword on its own has an empty name."""
    brackets: list[tuple[str, int]] = []  # The open ones, with their lines.
    line = 1
    is_line_start = True
    keyword = ""  # The previous token, if it was a word at the start of a top-level line.
    for match in _TOKEN.finditer(evidence.text):
        kind, token = match.lastgroup, match[0]
        if kind == "newline":
            if keyword:
                yield _Clause(keyword, "", line)
            line += 1
            is_line_start, keyword = True, ""
            continue
        if kind == "gap":
            continue
        if kind == "quote" or "\0" in token:
            reason = "a quoted string is not closed" if kind == "quote" else "it contains binary data"
            raise UnreadableEvidence(reason, Place(evidence.name, line), _HINT)
        if kind == "open":
            brackets.append((token, line))
        elif kind == "close":
            if not brackets or brackets.pop()[0] != _OPENING_BRACKET[token]:
                raise UnreadableEvidence(f"unmatched `{token}`", Place(evidence.name, line), _HINT)
        elif not brackets and keyword and kind in ("word", "text"):
            yield _Clause(keyword, token.strip('"'), line)
        is_keyword = is_line_start and not brackets and kind == "word"
        keyword = token if is_keyword else ""
        is_line_start = False
        line += token.count("\n")
    if brackets:
        bracket, bracket_line = brackets[-1]
        raise UnreadableEvidence(f"`{bracket}` is not closed", Place(evidence.name, bracket_line), _HINT)


READER = Reader(name="veritas-main-cf", reads="the configuration of Veritas Cluster Server (`main.cf`)", recognises=recognises, read=read)
