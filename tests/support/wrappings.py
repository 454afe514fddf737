"""Applies typical pasting changes to each text format and tabulates the facts that survive, for `test_wrappings.py`."""

import re
from collections import Counter
from collections.abc import Callable
from textwrap import wrap

from evidence_samples import SAMPLES
from supportable.evidence.concluding.server_options import with_option_facts
from supportable.evidence.concluding.validations import with_last_validation
from supportable.evidence.dispatch import read_file
from supportable.evidence.file_text import as_evidence
from supportable.evidence.readers import open_reader
from supportable.evidence.readers.reader import FencingEvidence, LinkAddresses, NetworkInterface, NodeIdentity, UsableFenceDevices
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NameList, Observation, UnclearInput

# What people write is reported with its mistakes; a manifest names files, not facts.
WRITTEN = ("deployment_file", "waiver_file", "collected_manifest")
Lines = list[str]


def _each(change: Callable[[str], str]) -> Callable[[Lines], Lines]:
    return lambda lines: [change(line) for line in lines]


def _mailed(lines: Lines) -> Lines:
    return [part for line in lines for part in (wrap(line, 76, drop_whitespace=False, break_long_words=False) or [""])]


def _typeset(line: str) -> str:
    for typed, shown in (("---", "\u2014"), ("--", "\u2013"), (" - ", " \u2013 "), ('"', "\u201d"), ("'", "\u2019")):
        line = line.replace(typed, shown)
    return line


def _filled(lines: Lines) -> list[int]:
    return [number for number, line in enumerate(lines, 1) if line.strip()]


CUTS = {"first line missing": 0, "last line missing": -1}
WRAPPINGS: dict[str, Callable[[Lines], Lines]] = {
    "UTF-16, as written by `>` in Windows PowerShell": lambda lines: lines,
    "UTF-16 without a byte-order mark": lambda lines: lines,
    "trailing NUL bytes": lambda lines: lines,
    "a byte-order mark": lambda lines: ["\ufeff" + lines[0], *lines[1:]],
    "non-breaking spaces": _each(lambda line: line.replace(" ", "\xa0")),
    "terminal colour codes": _each(lambda line: re.sub(r"(\w+)", "\x1b[1;32m\\1\x1b[0m", line, count=1)),
    "Windows line endings": _each(lambda line: line + "\r"),
    "trailing spaces": _each(lambda line: line + "   "),
    "quoted in an email": lambda lines: ["On Monday Ann wrote:", *(f"> {line}".rstrip() for line in lines)],
    "indented by four spaces": _each(lambda line: f"    {line}" if line else ""),
    "line numbers": lambda lines: [f"{number:4d}  {line}".rstrip() for number, line in enumerate(lines, 1)],
    "a timestamp on each line": lambda lines: [f"2026-05-01T10:00:{number % 60:02d}.123Z {line}" for number, line in enumerate(lines)],
    "a syslog prefix on each line": _each(lambda line: f"May  1 10:00:01 n1 job[77]: {line}"),
    "typographic dashes and quotes, double spacing": lambda lines: [part for line in lines for part in (_typeset(line), "")],
    "after 150 log lines": lambda lines: [
        *(f"May  1 10:00:01 n1 cron[{number}]: the session of a user was closed" for number in range(150)),
        *lines,
    ],
    "in a Markdown code block": lambda lines: ["The output is:", "", "```", *lines, "```", "What is wrong?"],
    "after a prompt": lambda lines: lines,
    "wrapped at 76 columns": _mailed,
    "indentation removed": _each(str.lstrip),
    "first line missing": lambda lines: lines[_filled(lines)[0] :],
    "last line missing": lambda lines: lines[: _filled(lines)[-1] - 1],
}
"""What happened to a text -> the same lines after it."""


def texts(*, documents: bool = False) -> list[tuple[str, str, str]]:
    """Return the reader, file name and text of each plain-text sample, or of each XML or JSON sample with `documents`."""
    found = []
    for module, samples in SAMPLES.items():
        for name, data in samples:
            if module not in WRITTEN and data.startswith((b"<", b"{", b"[{")) == documents and not data.startswith(b"\xff\xfe"):
                text = data.decode("cp932" if b"SJIS" in data else "utf-8", "replace")
                found.append((open_reader(module).READER.name, name, text))
    return found


def facts(name: str, data: bytes, without_line: int = 0) -> set[tuple[object, ...]]:
    """Return all reported facts, including the names in a complete list, except those that cite `without_line`."""
    result, _ = read_file(as_evidence(name, data)).split_names()
    found = [
        entry for entry in with_last_validation(with_option_facts(EvidenceRecords(result.records))) if entry.source.line != without_line
    ]
    reported = {
        (observation.field, observation.value)
        for observation in found
        if isinstance(observation, Observation) and observation.field != "nodes"
    }
    reported |= {("an address", entry.address) for entry in found if isinstance(entry, NetworkInterface)}
    reported |= {("devices", entry.target, entry.devices) for entry in found if isinstance(entry, UsableFenceDevices)}
    found = [
        entry
        for entry in found
        if not isinstance(entry, UsableFenceDevices | NetworkInterface | LinkAddresses | NodeIdentity | FencingEvidence | UnclearInput)
    ]
    nodes = {
        name
        for entry in found
        for name in (entry.names if isinstance(entry, NameList) else [entry.value] if entry.field == "nodes" else [])
    }
    return (
        reported
        | {("a node", name) for name in nodes}
        | {("all nodes", tuple(sorted(entry.names))) for entry in found if isinstance(entry, NameList)}
    )


def changed(wrapping: str, name: str, text: str) -> tuple[str, bytes]:
    """Return the name and bytes of the file after a wrapping is applied."""
    lines = "\n".join(WRAPPINGS[wrapping](text.splitlines())) + "\n"
    if wrapping == "after a prompt":
        return "terminal.txt", f"[root@n1 ~]# cat {name}\n{lines}".encode()
    if wrapping == "UTF-16 without a byte-order mark":
        return name, lines.encode("utf-16-le")
    if wrapping == "trailing NUL bytes":
        return name, lines.encode() + bytes(101)
    return name, lines.encode("utf-16" if wrapping.startswith("UTF-16") else "utf-8")


def outcomes(*, documents: bool = False) -> dict[str, dict[str, str]]:
    """Return the worst outcome by change and format: `same`, `rest` (only the missing line's facts lost), `fewer`, `none` or `false`."""
    order = ("same", "rest", "fewer", "none", "false")
    made: dict[str, dict[str, str]] = {}
    for wrapping in WRAPPINGS:
        row = made[wrapping] = {}
        for reader, name, text in texts(documents=documents):
            whole, left = facts(name, text.encode()), facts(*changed(wrapping, name, text))
            state = "same" if left == whole else "false" if left - whole else "fewer" if left else "none"
            if wrapping in CUTS and state in ("fewer", "none"):
                state = "rest" if facts(name, text.encode(), _filled(text.splitlines())[CUTS[wrapping]]) <= left else state
            row[reader] = max(row.get(reader, "same"), state, key=order.index)
    return made


def table(found: dict[str, dict[str, str]], others: str = "") -> str:
    """Return a Markdown table with a row for each wrapping that loses facts, and one that lists the rest or calls them `others`."""
    lines = ["| change | same facts | only the missing line's facts lost | fewer facts | no facts |", "| --- | --- | --- | --- | --- |"]
    harmless = [wrapping for wrapping, row in found.items() if set(row.values()) == {"same"}]
    lines.append(f"| {others or '; '.join(harmless)} | all |  |  |  |")
    for wrapping, row in found.items():
        if wrapping in harmless:
            continue
        named = {state: ", ".join(f"`{name}`" for name, outcome in row.items() if outcome == state) for state in ("fewer", "none")}
        count = Counter(row.values())
        lines.append(f"| {wrapping} | {count['same']} of {len(row)} | {count['rest'] or ''} | {named['fewer']} | {named['none']} |")
    count = Counter(state for row in found.values() for state in row.values())
    shares = [f"{count[state]} ({100 * count[state] / count.total():.1f} %)" for state in ("same", "rest", "fewer", "none")]
    lines.append(f"| **all {count.total()}** | {' | '.join(shares)} |")
    return "\n".join(lines)
