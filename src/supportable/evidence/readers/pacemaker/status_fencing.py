"""Finds the fencing devices among the resources that `pcs status`, `crm status` and `crm_mon` print.

    Full List of Resources:
      * fence1 (stonith:fence_xvm): Started n1
      * Clone Set: db-clone [db] (promotable):
        * Promoted: [ n1 ]

Resources in clones and bundles are shown without their class. So a list shows all devices only if each clone shows its agent or is
promotable, which a fencing device never is. The name of a clone proves nothing.
"""

import re
from collections.abc import Iterator

from supportable.evidence.fencing.records import FencingDetail
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_resources import Resource, hidden_resource, parse_status_resource
from supportable.evidence.readers.parsing.completeness import Line, LineChecker
from supportable.evidence.readers.parsing.texts import find_line
from supportable.evidence.readers.reader import ReaderOutput
from supportable.facts.fact import Source

_LIST_HEADING = re.compile(r"(?:Full list of|Active) resources:", re.IGNORECASE)
_CLONE = re.compile(r"(?:\* )?(?:Clone|Master/Slave) Set: \S{1,200} \[(\S{1,200})\].*")
_PROMOTABLE = re.compile(r"Master/Slave Set|\(promotable\b")
_INSTANCES = re.compile(r"(?:\* )?(?:Started|Stopped|Masters|Slaves|Promoted|Unpromoted)(?: \([a-z ]{1,40}\))?: \[ .* \]")
_BUNDLE = re.compile(r"(?:\* )?(?:Container bundle|Bundle)\b")
_RESOURCE = re.compile(r"(?:\* )?(?:\S{1,200}[ \t]*\([\w.-]{1,40}:[\w.:@/\\-]{1,120}\):?.*|Resource Group: .*|[Nn]o (?:active )?resources)")
_HEADING = re.compile(r"[A-Z][A-Za-z ]{2,60}:")
_NONE_CONFIGURED = re.compile(r"(?:\* |[0-9]{1,6} nodes? and )?0 [Rr]esources?(?: instances?)? configured\.?")
_RESOURCE_COUNT = re.compile(r"\b([0-9]{1,6}) resources?(?: instances?)? configured")


def read_listed_devices(lines: list[str], file: str, checker: LineChecker) -> Iterator[ReaderOutput]:
    """Yield the fencing devices of a status: as a complete list if none can be hidden or cut off, and otherwise as an excerpt."""
    # Word processors turn the asterisks into bullets.
    lines = [line.replace("\u2022", "*") for line in lines]
    resources: list[Resource] = []
    for number, line in enumerate(lines, 1):
        if resource := parse_status_resource(" ".join(line.split()), Source(file, number)):
            resources.append(resource)
    heading_line = find_line(map(str.strip, lines), _LIST_HEADING.fullmatch)
    first_line: int | None
    if heading_line:
        first_line = heading_line
    elif resources:
        first_line = resources[0].source.line
    else:
        first_line = find_line(map(str.strip, lines), _CLONE.fullmatch)
    if not first_line:
        if zero_count_line := find_line(map(str.strip, lines), _NONE_CONFIGURED.fullmatch):
            yield from fencing_facts([], Source(file, zero_count_line, "no resources"), FencingDetail.STATUS)
        return
    source = Source(file, first_line, "resources of class stonith")
    if heading_line and _is_whole(lines, heading_line, checker):
        yield from fencing_facts(resources, source, FencingDetail.STATUS)
    else:
        yield from fencing_facts([*resources, hidden_resource(source)], source, FencingDetail.EXCERPT)


def _is_whole(lines: list[str], heading_line: int, checker: LineChecker) -> bool:
    """Return whether the list below this heading hides no agent and is not cut off.

    It is not cut off if it is a `Full list` that another section follows, or has as many instances as the summary counts.
    """
    is_full = "full" in lines[heading_line - 1].lower()
    list_lines: list[Line] = []
    for number, line in enumerate(lines[heading_line:], heading_line + 1):
        stripped_line = line.strip()
        if line[:1].isalpha() and _HEADING.fullmatch(stripped_line):
            if is_full:
                return checker.all_match(list_lines, _RESOURCE, _CLONE, _INSTANCES)
            break
        if _BUNDLE.match(stripped_line):
            return False
        clone = _CLONE.fullmatch(stripped_line)
        if clone and not _PROMOTABLE.search(stripped_line) and not _shows_its_agent(clone[1], below=lines[number : number + 1]):
            return False
        list_lines.append((number, line))
    count_match = _RESOURCE_COUNT.search("\n".join(lines[:heading_line]))
    primitives = sum(parse_status_resource(line.strip(), Source("")) is not None for _, line in list_lines)
    # A clone has an instance for each node in lines such as `Started: [ a b ]`.
    node_lists = [line.partition("[")[2].partition("]")[0] for _, line in list_lines if _INSTANCES.fullmatch(line.strip())]
    clone_instances = len(" ".join(node_lists).split())
    return count_match is not None and int(count_match[1]) == primitives + clone_instances


def _shows_its_agent(resource: str, below: list[str]) -> bool:
    """Return whether the line below a clone is an instance of its resource, or of its group."""
    name = rf"{re.escape(resource)}(?::[0-9]+)?"
    return any(re.match(rf"\s*(?:\* )?(?:{name}\s+\(|Resource Group: {name}:?\s*$)", line) for line in below)
