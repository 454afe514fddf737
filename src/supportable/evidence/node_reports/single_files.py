"""Recognises the loose files that show one machine at one time: Proxmox's `pvereport`, and SQL Server's error log.

Such a file gets a `NodeReport` record with its machine and time, as an archive does. So of two logs of one instance, the newer can replace
the older, where two undated files would disagree.
"""

import re

from supportable.evidence.layouts.times import add_time
from supportable.evidence.reader_calls import FileResult
from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.reader import Evidence
from supportable.facts.fact import THIS_MACHINE, CollectedBy, NodeReport, Observation, Source

# proxmox/pve-manager, PVE/Report.pm. Older reports have no `date`, but `pvecm status` prints one.
_PVE_HOST = r"(?m)^==== general system info ====\s{1,20}# hostname\s{1,20}(\S{1,255})"
_PVE_DATE = r"(?m)^(?:# date -R|Quorum information\s{1,20}-{5,80}\s{1,20}Date:)\s{1,20}(.{1,80})"
# A log's first line: `2026-03-01 10:00:00.12 Server      Microsoft SQL Server 2019 ...`
_LOG_START = r"(?m)^([0-9-]{10} [0-9:.]{8,12}) \w{1,20} {1,20}Microsoft SQL Server "
_INSTANCE = r"Server name is '([^'\n]{1,255})'"


def describe_file(evidence: Evidence, result: FileResult) -> NodeReport | None:
    """Return the record of a file that is a report by itself."""
    record = NodeReport(THIS_MACHINE, Source(f"{evidence.name}/"))
    if "pveversion" in result.reader_names:
        return _describe_pvereport(record, evidence.text)
    if result.reader_names == ("sql-server-version",):
        return _describe_log(record, evidence.text, result)
    return None


def _describe_pvereport(record: NodeReport, text: str) -> NodeReport | None:
    hosts = re.findall(_PVE_HOST, text)
    if len(hosts) != 1:
        return None
    host = machine_name(hosts[0])
    record = record._replace(machine=host, host=host, kind=CollectedBy.PVEREPORT)
    return add_time(record, re.findall(_PVE_DATE, text))


def _describe_log(record: NodeReport, text: str, result: FileResult) -> NodeReport | None:
    """Return a record with the instance as its `host`, and with the time at which the log begins."""
    starts = re.findall(_LOG_START, text)
    if len(starts) != 1:
        return None
    instance = re.search(_INSTANCE, text)
    observations = (entry for entry in result.records if type(entry) is Observation)
    machine = next((entry.item for entry in observations if entry.item), THIS_MACHINE)
    record = record._replace(machine=machine, host=instance[1] if instance else "", kind=CollectedBy.LOG)
    return add_time(record, starts)
