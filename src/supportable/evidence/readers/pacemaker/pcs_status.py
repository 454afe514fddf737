"""Reads `pcs status` (short or `--full`): cluster status, members, fencing devices and SBD.

Most of it is the output of `crm_mon`, which `cluster_status_facts` reads. `pcs` adds warnings, and these sections:

    PCSD Status:
      n1: Online
      n2: Offline
    Daemon Status:
      corosync: active/enabled
      sbd: active/enabled

The real samples are from Red Hat Insights. The PCSD section lists all configured nodes (pcs(8), "status pcsd").
The warning "stonith-enabled is not false" does not mean that it is set to true.
"""

import re
from collections.abc import Iterator
from itertools import takewhile

from supportable.evidence.fencing.records import FencingDetail
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_status import cluster_status_facts
from supportable.evidence.readers.pacemaker.status_fencing import read_listed_devices
from supportable.evidence.readers.parsing.completeness import Line, LineChecker, numbered, observe_nodes
from supportable.evidence.readers.parsing.texts import find_line, lines_of
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation, Evidence, Reader, ReaderOutput, head_has
from supportable.facts.fact import NameList, Observation, Source, SourceKind

_AGAIN = "run `pcs status` again and save its output"
# These two recognise text with the sections that `pcs` adds, or that starts with the cluster's name and the summary of `crm_mon`.
_SECTION = re.compile(r"(?:^|\n)(?:PCSD|Daemon) Status:\r?\n")
_TYPICAL_START = re.compile(r"\ACluster name: [^\n]{0,300}\n(?:[^\n]{0,300}\n){0,8}?(?:Stack: |Cluster Summary:|Last updated: |WARNINGS?:)")
# `pcs` itself, and since 0.12.2 the words of crm_verify that it passes on.
_NO_DEVICES_WARNING = re.compile(
    r"no stonith devices and stonith-enabled is not false|since no (?:stonith|fencing) resources have been defined", re.IGNORECASE
)
_PCSD_NODE = re.compile(r"(\S{1,255}): (?:Online|Offline|Unable to authenticate)\b")
_PCSD_LINE = re.compile(r"(?:\S{1,255}: (?:Online|Offline|Unable to authenticate)\s*)+")
_SERVICE = re.compile(r"([\w-]{1,40}): (?:in)?active/(?:en|dis)abled")
_SERVICES_WITHOUT_SBD = ["corosync", "pacemaker", "pcsd"]
_ONLINE = re.compile(r"(?:\* )?Online: \[ ")


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the facts. Raise `UnreadableEvidence` for binary data, or if an unrecognised line prevented a conclusion."""
    lines = lines_of(evidence, _AGAIN)
    checker = LineChecker(evidence.name, _AGAIN)
    status_facts = list(cluster_status_facts(lines, evidence.name))
    if not any(_is_about(fact, "cluster.service") for fact in status_facts):
        online_line = find_line(map(str.strip, lines), _ONLINE.match)
        if online_line is not None:
            yield Observation("cluster.service", "pacemaker", Source(evidence.name, online_line, "Online"))
    daemon_facts = list(_read_daemons(lines, evidence.name, checker, status_facts))
    if _has_complete_list(daemon_facts):
        # The complete list of PCSD replaces the single nodes of the status.
        status_facts = [fact for fact in status_facts if not _is_about(fact, "nodes")]
    yield from status_facts
    yield from _read_fencing(lines, evidence.name, checker)
    yield from daemon_facts
    yield from _infer_no_sbd(lines, evidence.name)
    checker.raise_if_unrecognised()


def _is_about(fact: ReaderOutput, field: str) -> bool:
    return isinstance(fact, Observation) and fact.field == field


def _has_complete_list(facts: list[ReaderOutput]) -> bool:
    return any(isinstance(fact, NameList) for fact in facts)


def _read_fencing(lines: list[str], file: str, checker: LineChecker) -> Iterator[ReaderOutput]:
    """Yield the fencing devices: none if `pcs` warns of that, or else those in the list of resources."""
    # `pcs` has overlooked devices inside groups, and warned all the same (ClusterLabs/pcs, pull request 370).
    lists_device = any("(stonith:" in line for line in lines)
    for number, line in enumerate(lines, 1):
        if not lists_device and _NO_DEVICES_WARNING.search(line):
            yield from fencing_facts([], Source(file, number, "pcs warning"), FencingDetail.STATUS)
            return
    yield from read_listed_devices(lines, file, checker)


def _read_daemons(lines: list[str], file: str, checker: LineChecker, status_facts: list[ReaderOutput]) -> Iterator[ReaderOutput]:
    """Yield that SBD runs if `Daemon Status` says so, and the nodes of `PCSD Status` unless the status has listed them all."""
    section = ""
    pcsd_heading_line = 0
    pcsd_lines: list[Line] = []
    names: list[str] = []
    for number, line in numbered(lines):
        if line == "PCSD Status:":
            section, pcsd_heading_line = line, number
        elif line == "Daemon Status:":
            section = line
        elif section == "PCSD Status:":
            pcsd_lines.append((number, line))
            names += [machine_name(name) for name in _PCSD_NODE.findall(line)]
        elif section == "Daemon Status:" and line.strip().startswith("sbd: active/"):
            yield Observation("cluster.sbd", True, Source(file, number, "Daemon Status, sbd"))
    if not names or _has_complete_list(status_facts):
        return
    observations = [fact for fact in status_facts if isinstance(fact, Observation)]
    status_names = {fact.item for fact in observations if fact.source.kind is SourceKind.NODE_LIST}
    # The list is complete only if another section follows or the same nodes appear above.
    has_end = section != "PCSD Status:" or set(names) == status_names
    is_complete = checker.all_match(pcsd_lines, _PCSD_LINE) and has_end
    yield from observe_nodes(names, Source(file, pcsd_heading_line, "PCSD Status"), whole=is_complete)


def _infer_no_sbd(lines: list[str], file: str) -> Iterator[ConditionalObservation]:
    """Yield that SBD is off if `Daemon Status` lacks it. This has the lowest rank, because a truncated text looks the same.

    `pcs` lists SBD whenever it is enabled or running (pcs/lib/commands/status.py, _get_local_services_status()). That was not confirmed
    for the versions whose output has no `Cluster Summary`.
    """
    stripped = [line.strip() for line in lines]
    if "Daemon Status:" not in stripped or "Cluster Summary:" not in stripped:
        return
    if any(line.startswith("sbd:") for line in stripped):
        return
    heading_line = stripped.index("Daemon Status:") + 1
    services = [_SERVICE.fullmatch(line) for line in takewhile(bool, stripped[heading_line:])]
    if [service and service[1] for service in services] == _SERVICES_WITHOUT_SBD:
        source = Source(file, heading_line, "Daemon Status, no sbd")
        yield ConditionalObservation("cluster.sbd", False, source, rank=INSTALLED, from_absence=True)


READER = Reader(
    name="pcs-status", reads="the output of `pcs status`, short or `--full`", recognises=head_has(_SECTION, _TYPICAL_START), read=read
)
