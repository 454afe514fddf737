"""Reads the fencing devices from `pcs stonith status` and `pcs stonith config`; only the latter shows their hosts.

`status` prints lines such as `* fence1 (stonith:fence_xvm): Started n1`, and `config` prints:

    Resource: fence1 (class=stonith type=fence_xvm)
      Attributes: pcmk_host_list=n1

No sample can be redistributed; the formats are those of the same lines in `pcs status` and `pcs config`. Neither has an end marker. Status
lines can be an excerpt, so they are counted only if the file or prompt names the command.
"""

import re
from collections.abc import Iterator

from supportable.evidence.fencing.records import FencingDetail
from supportable.evidence.readers.pacemaker.fencing_levels import pcs_levels
from supportable.evidence.readers.pacemaker.pacemaker_fencing import fencing_facts
from supportable.evidence.readers.pacemaker.pacemaker_resources import parse_status_resource, resource_facts
from supportable.evidence.readers.pacemaker.pcs_resources import FENCING_DEVICE, SETTING_LINE, pcs_resources
from supportable.evidence.readers.parsing.completeness import LineChecker, numbered
from supportable.evidence.readers.parsing.texts import lines_of
from supportable.evidence.readers.reader import Evidence, Reader, ReaderOutput
from supportable.facts.fact import Observation, Source

_AGAIN = "run `pcs stonith config` again and save its output"
_STATUS = re.compile(r"(?:\* )?\S{1,200}[ \t]{1,80}\(stonith:([\w/-]{1,80})\):?.*")
_NO_DEVICES = re.compile(r"NO stonith devices configured")
_LEVEL = re.compile(r"Fencing Levels:|(?:Target|Node)(?: \(\w{1,20}\))?: .*|Level [0-9]{1,2}\b.*")


def recognises(evidence: Evidence) -> bool:
    """Match text that begins with a fencing device, or says that there is none."""
    first_line = evidence.head.lstrip().partition("\n")[0].strip()
    return any(form.fullmatch(first_line) for form in (FENCING_DEVICE, _STATUS, _NO_DEVICES))


def read(evidence: Evidence) -> Iterator[ReaderOutput]:
    """Yield the cluster service, the fence agent, and the count and hosts where every line was recognised."""
    indented_lines = numbered(lines_of(evidence, _AGAIN))
    lines = [(number, line.strip()) for number, line in indented_lines if line.strip()]
    if not lines:
        return
    first_number, first_text = lines[0]
    source = Source(evidence.name, first_number, "pcs stonith")
    yield Observation("cluster.service", "pacemaker", source)

    checker = LineChecker(evidence.name, _AGAIN)
    if FENCING_DEVICE.fullmatch(first_text):
        devices = pcs_resources(indented_lines, evidence.name)
        detail = FencingDetail.DEVICES
        is_whole = checker.all_match(lines, FENCING_DEVICE, SETTING_LINE, _LEVEL)
    else:
        resources = (parse_status_resource(line, Source(evidence.name, number)) for number, line in lines)
        devices = [resource for resource in resources if resource]
        detail = FencingDetail.STATUS
        may_be_excerpt = bool(devices) and "stonith" not in evidence.name.rpartition("/")[2]
        is_whole = not may_be_excerpt and checker.all_match(lines, _STATUS, _NO_DEVICES, _LEVEL)
    yield from resource_facts(devices)
    yield from fencing_facts(devices, source, detail if is_whole else FencingDetail.EXCERPT, levels=pcs_levels(lines))
    checker.raise_if_unrecognised()


READER = Reader(name="pcs-stonith", reads="the output of `pcs stonith status` or `config`", recognises=recognises, read=read)
