"""What the columns of PowerShell's tables can hold. With this, `printed_tables.py` splits rows whose spacing was lost.

>>> row_pattern(["Name", "QuorumResource"]).fullmatch(" sql1 File Share Witness").groups()
('sql1', 'File Share Witness')
"""

import re

MAY_BE_EMPTY = (
    "OperationalServers", "QuorumResource", "Organization", "RegisteredUser", "ServerRole", "LastInspectedLogTime", "SerialNumber",
    "CannotPoolReason", "EVCMode",
)  # fmt: skip
"""Columns that can be empty, for example without `-Status`, a witness or an owner, or for an active copy."""
RESOURCE_TYPES = (
    "Cloud Witness", "DHCP Service", "Distributed Network Name", "Distributed Transaction Coordinator", "File Server", "File Share Witness",
    "Generic Application", "Generic Script", "Generic Service", "Health Service", "IP Address", "IPv6 Address", "Network Name",
    "Physical Disk", "Print Spooler", "Scale Out File Server", "SDDC Management", "SQL Server", "SQL Server Agent",
    "SQL Server Availability Group", "Storage Pool", "Storage QoS Policy Manager", "Task Scheduler", "Virtual Machine",
    "Virtual Machine Cluster WMI", "Virtual Machine Configuration", "Virtual Machine Replication Broker", "Storage Replica",
    "ClusterAwareUpdatingResource", "DataKeeper Volume", "DFS Replicated Folder", "Distributed File System", "Network File System",
)  # fmt: skip
"""Common resource types, needed to separate the type from the preceding group name and to complete truncated types."""
RESOURCE_STATES = "Online|Offline|Failed"
NODE_STATES = ("Up", "Down", "Paused", "Joining")
_DISTINCTIVE = {
    "State": "|".join(NODE_STATES),
    "AdminDisplayVersion": r"Version [0-9.]{3,5} \(Build [0-9.]{3,12}\)",
    "FileVersion": r"[0-9]{1,2}(?:\.[0-9]{1,5}){3}",
    "QuorumResource": r"File Share Witness|Cloud Witness|Cluster Disk [0-9]{1,3}",
    "MemberServers": r"\{[^{}]{0,2000}\}",
    "CopyQueue": "[0-9]{1,20}",
    "ResourceType": "|".join(RESOURCE_TYPES),
    "ConnectionState": "Connected|Disconnected|Maintenance|NotResponding",
}
"""The patterns of the values that prose would not match."""
_FORMS = {
    **_DISTINCTIVE,
    **dict.fromkeys(("Name", "Cluster", "Site", "Type", "QuorumType", "ProductVersion"), r"\S{1,255}"),
    **dict.fromkeys(("Id", "ID", "NodeWeight", "DynamicWeight"), "[0-9]{1,3}"),
    "Edition": r"(?:Standard|Enterprise|Coexistence)\S{0,12}",
    "ServerRole": r"\S{1,40}(?:(?<=,) \S{1,40}){0,4}",
    "FileName": r"[A-Z]:\\.{1,260}",
    "OperationalServers": r"\{[^{}]{0,2000}\}",
    **dict.fromkeys(("Status", "ContentIndex", "PowerState"), "[A-Za-z]{1,40}"),
    **dict.fromkeys(("ReplayQueue", "NumCpu", "CpuUsageMhz", "CpuTotalMhz", "MemoryUsageGB", "MemoryTotalGB", "Build"), "[0-9.,]{1,20}"),
    "LastInspectedLogTime": r"[0-9][0-9./-]{5,10} [0-9:.]{4,8}(?: [AP]M)?",
    "Version": r"[0-9]{1,2}(?:\.[0-9]{1,2}){2}",
    "OwnerGroup": ".{1,100}?",
}
_FORMS_BESIDE = {
    "CopyQueue": {"Name": r"[^\\]{1,100}\\\S{1,255}"},
    "ResourceType": {"Name": ".{1,200}?", "State": RESOURCE_STATES},
}
"""Overrides for the value patterns in tables that have the given column."""
_OPTIONAL = ("ServerRole", "OperationalServers", "LastInspectedLogTime")
"""The columns whose cell a row may lack and still match its pattern."""


def row_pattern(names: list[str]) -> re.Pattern[str] | None:
    """Return the pattern of a row with one space before each cell, and a group for each.

    There is none unless there are several columns, all are known, and one has values that prose would not match.
    """
    are_all_known = len(_FORMS.keys() & names) == len(names)
    if len(names) < 2 or not are_all_known or _DISTINCTIVE.keys().isdisjoint(names):
        return None
    forms = dict(_FORMS)
    for name in names:
        forms.update(_FORMS_BESIDE.get(name, {}))
    pattern = ""
    for name in names:
        pattern += f"(?: ({forms[name]}))"
        if name in _OPTIONAL:
            pattern += "?"
    return re.compile(pattern)
