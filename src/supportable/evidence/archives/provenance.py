"""Finds out on which machine and at what time a support archive was collected.

Both come from the archive's files, such as the output of `hostname` and `date`. Failing that, they come from the name of its top folder:
`sosreport-db1-2024-03-05-abcdefg` gives the machine `db1` and 5 March 2024.
"""

import re
from collections.abc import Iterator

from supportable.evidence.archives.contents import MachineFiles
from supportable.evidence.archives.survey import SupportArchive
from supportable.evidence.layouts.times import add_time
from supportable.evidence.node_reports.members import find_member, identify_node
from supportable.evidence.pasted.unwrapping import unwrap_text
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.records import EvidenceRecords
from supportable.facts.fact import NodeReport


def add_provenance(report: NodeReport, archive: SupportArchive, contents: MachineFiles, records: EvidenceRecords) -> NodeReport:
    """Return the record with its node and time. File times are not used, because copying changes them."""
    report = identify_node(add_time(report, _list_dated_lines(archive, contents)), records)
    host_in_name = machine_name(_in_folder_name(archive, "host").partition(".")[0])
    members = records.members()
    # A folder's name may include a label, so it never adds a node to a cluster.
    if not report.machine and (not members or find_member([host_in_name], members)):
        report = report._replace(machine=host_in_name)
    return report._replace(host=report.host or report.machine)


def _list_dated_lines(archive: SupportArchive, contents: MachineFiles) -> Iterator[str]:
    """Yield the lines that may begin with the time of collection, and last the day in the folder's name."""
    for path in archive.layout.dates:
        for file in contents.at(path):
            yield from unwrap_text(Evidence(file.name, file.text[:2048])).text.splitlines()
    # The name has 2024-03-05, 20240305 or 240305. Without a date, the line is `20--`, which is not read as a day.
    digits = _in_folder_name(archive, "date").replace("-", "")
    yield f"20{digits[-6:-4]}-{digits[-4:-2]}-{digits[-2:]}"


def _in_folder_name(archive: SupportArchive, group: str) -> str:
    """Return the `host` or the `date` in the name of the archive's top folder, or an empty string."""
    match = re.fullmatch(archive.layout.folder_name, archive.root.rpartition("/")[2]) if archive.layout.folder_name else None
    return match[group] if match else ""
