r"""Extracts the availability group, its members and the number of database copies from `Get-MailboxDatabaseCopyStatus`.

    Name     Status   CopyQueueLength
    ----     ------   ---------------
    DB1\EX1  Mounted  0
    DB1\EX2  Healthy  0

This gives a database availability group with the nodes EX1 and EX2.

Each object is one copy. Without arguments or with `-Server`, the command shows one server, and with a name it shows one database; neither
gives the maximum number of copies. With `*` it shows the organisation, which can have several groups.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from supportable.evidence.readers.naming.machines import machine_name
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.reader import ExchangeGroupRecord
from supportable.facts.fact import Observation

_COMMAND = "Get-MailboxDatabaseCopyStatus"
_ACTIVE = ("Mounted", "Dismounted", "Mounting", "Dismounting")
_PASSIVE = ("Healthy", "Suspended", "FailedAndSuspended", "Seeding", "Resynchronizing", "DisconnectedAndHealthy")
_MOUNTED = ("Mounted", "Healthy")
"""The states that count as mounted: active copies, and passive copies that are replaying."""
_ALL_DATABASES = (f"{_COMMAND}_*", f"{_COMMAND}.xml")
"""The names of outputs that are known to cover every database: from a prompt, and in a bundle."""


class _Copy(NamedTuple):
    database: str
    server: str
    status: str
    seen: PowerShellObject


def database_copy_facts(ps_objects: Sequence[PowerShellObject]) -> Iterator[Observation | ExchangeGroupRecord]:
    """Yield the facts from the copies of one output."""
    parsed_copies = [_parse_copy(ps_object) for ps_object in ps_objects]
    # If a copy is listed twice, its last state counts.
    copies = list({(copy.database, copy.server.casefold()): copy for copy in parsed_copies if copy is not None}.values())
    if not copies:
        return
    first_copy = copies[0].seen
    yield observe_at("workload.product", "exchange-server", first_copy, _COMMAND)
    has_several_databases = len({copy.database for copy in copies}) > 1
    asked_for_all = first_copy.file.rpartition("/")[2].startswith(_ALL_DATABASES)
    has_all_databases = None not in parsed_copies and (has_several_databases or asked_for_all)
    groups = _split_groups(copies)
    if len(groups) == 1:
        yield from _observe_group(copies, has_all_databases=has_all_databases)
        return
    # A later step picks the user's group by its members. This output does not show the groups' names.
    for group in groups:
        members = tuple(dict.fromkeys(copy.server for copy in group))
        for entry in _observe_group(group, has_all_databases=has_all_databases):
            yield ExchangeGroupRecord("", members, entry, entry.source)


def _observe_group(copies: Sequence[_Copy], *, has_all_databases: bool) -> Iterator[Observation]:
    first_copy = copies[0].seen
    counts = Counter(copy.database for copy in copies)
    # Single, active copies also exist on a server that is in no group.
    if max(counts.values()) == 1 and not any(copy.status in _PASSIVE for copy in copies):
        return
    yield observe_at("workload.topology", "database-availability-group", first_copy, _COMMAND)
    servers: dict[str, list[_Copy]] = {}
    for copy in copies:
        servers.setdefault(copy.server.casefold(), []).append(copy)
    for first, *_ in servers.values():
        yield observe_at("nodes", first.server, first.seen, _COMMAND, first.server)
    if not has_all_databases:
        return
    # A database without its active copy shows that some servers were left out.
    with_active_copy = {copy.database for copy in copies if copy.status in _ACTIVE}
    if len(servers) > 1 and with_active_copy == counts.keys():
        yield observe_at("workload.database_copies", max(counts.values()), first_copy, _COMMAND)
        yield observe_at("workload.fewest_database_copies", min(counts.values()), first_copy, _COMMAND)
    for server_copies in servers.values():
        if all(copy.status in (*_MOUNTED, "Dismounted") for copy in server_copies):
            mounted = sum(copy.status in _MOUNTED for copy in server_copies)
            yield observe_at("nodes.mounted_databases", mounted, server_copies[0].seen, _COMMAND, server_copies[0].server)


def _parse_copy(ps_object: PowerShellObject) -> _Copy | None:
    database, _, server = (ps_object.word("Name") or ps_object.word("Identity")).rpartition("\\")
    return _Copy(database.casefold(), server, ps_object.word("Status"), ps_object) if database and machine_name(server) else None


def _split_groups(copies: Sequence[_Copy]) -> list[list[_Copy]]:
    """Return the copies on each set of servers that shared databases connect: copies of one database never leave its group."""
    neighbours: dict[tuple[str, str], list[tuple[str, str]]] = {}
    for copy in copies:
        database, server = ("database", copy.database), ("server", copy.server.casefold())
        neighbours.setdefault(database, []).append(server)
        neighbours.setdefault(server, []).append(database)
    # Search this graph from each database. A group is named after the first database from which it was reached.
    group_of: dict[tuple[str, str], str] = {}
    groups: dict[str, list[_Copy]] = {}
    for copy in copies:
        pending = [("database", copy.database)]
        while pending:
            vertex = pending.pop()
            group_of.setdefault(vertex, copy.database)
            pending += neighbours.pop(vertex, [])
        groups.setdefault(group_of["database", copy.database], []).append(copy)
    return list(groups.values())
