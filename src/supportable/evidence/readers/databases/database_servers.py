"""Combines what one text says about database servers into facts about the application and about each machine.

A reader makes a `DatabaseServer` of each version line or result row, and passes them all to `server_facts`. The same version line twice
is one server. Two different versions without host names are two machines, which get the placeholder names "server 1" and "server 2".

If servers differ, `evidence/concluding/node_versions.py` gives each its own version. The mapping from version numbers to releases and
service packs is pack data (`builds` and `derived`).
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.facts.build_levels import find_levels
from supportable.facts.builds import VERSION
from supportable.facts.fact import THIS_MACHINE, Observation, Source
from supportable.facts.field_names import NODE_FIELD_OF, WORKLOAD_RELEASE
from supportable.facts.item_names import placeholder_name

_SERVERS_MAX = 500


class DatabaseServer(NamedTuple):
    """The facts of one server by field, and its machine if the text names it."""

    facts: dict[str, Observation]
    machine: str = THIS_MACHINE


def server_of(observations: Iterable[Observation], machine: str = THIS_MACHINE) -> DatabaseServer:
    """Return the server that these observations are about."""
    return DatabaseServer({observation.field: observation for observation in observations}, machine)


def product_facts(product: str, version: str, source: Source, *, exact: bool = True) -> Iterator[Observation]:
    """Yield a product, the release that a version number belongs to if the packs know it, and the version if it is `exact`."""
    yield Observation("workload.product", product, source)
    if exact:
        yield Observation("workload.version", version, source)
    if release := find_levels(product, version).get(WORKLOAD_RELEASE):
        yield Observation(field="workload.release", value=release, source=source, written=version)


def server_facts(servers: Sequence[DatabaseServer], *, nodes_listed: bool = False) -> Iterator[Observation]:
    """Yield the facts of the application, then those of each machine.

    `nodes_listed` means that the text names the cluster's nodes elsewhere, so that unnamed servers must not add further nodes.
    """
    distinct_servers = _merge_duplicates(servers)
    yield from _application_facts(distinct_servers)
    for number, server in enumerate(distinct_servers, 1):
        machine = server.machine
        if not machine and len(distinct_servers) > 1:
            if nodes_listed:
                continue
            machine = placeholder_name(f"server {number}")
        for field, observation in server.facts.items():
            if field.startswith("nodes."):
                yield observation._replace(item=machine)
            elif machine and field in (WORKLOAD_RELEASE, VERSION):
                yield observation._replace(field=NODE_FIELD_OF[field], item=machine)


def _application_facts(servers: Sequence[DatabaseServer]) -> Iterator[Observation]:
    """Yield the fields that every server reports, and those on which servers differ.

    An edition that only one of two servers shows is left out, because the other server may have another.
    """
    for field in dict.fromkeys(field for server in servers for field in server.facts):
        if field.startswith("nodes."):
            continue
        observations = [server.facts[field] for server in servers if field in server.facts]
        values = {observation.value for observation in observations}
        if len(observations) == len(servers) or len(values) > 1:
            yield from observations


def _merge_duplicates(servers: Sequence[DatabaseServer]) -> list[DatabaseServer]:
    """Merge entries that can describe the same server, because a text often repeats the version or has the edition in another result."""
    distinct_servers: list[DatabaseServer] = []
    # Named servers come first, so that an unnamed entry can join one. An entry that fits several servers is dropped.
    for server in sorted(servers[:_SERVERS_MAX], key=lambda server: not server.machine):
        matching_servers = [other for other in distinct_servers if _can_be_one(server, other)]
        if not matching_servers:
            distinct_servers.append(DatabaseServer(dict(server.facts), server.machine))
        elif len(matching_servers) == 1:
            matching_servers[0].facts.update(server.facts | matching_servers[0].facts)
    if len(servers) > _SERVERS_MAX:
        # An empty server stands for those not read, so that no fact is assumed to apply to all.
        distinct_servers.append(DatabaseServer({}))
    return distinct_servers


def _can_be_one(server: DatabaseServer, other: DatabaseServer) -> bool:
    """Whether `server` is unnamed or has the name of `other`, and the two agree on every field that both have."""
    if server.machine and server.machine.casefold() != other.machine.casefold():
        return False
    return all(other.facts[field].value == observation.value for field, observation in server.facts.items() if field in other.facts)
