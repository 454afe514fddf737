"""Extracts facts about the domain controllers and the witness server from the objects that our Windows collector exports.

Controllers with `OperatingSystem` "Windows Server 2016 Standard" and "Windows Server 2022 Standard" give these as the directory's
oldest and newest release. A hint of the rank `INSTALLED` is a weak observation, which a stronger source for its field overrules.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

from supportable.evidence.readers.naming.windows_releases import windows_release_in
from supportable.evidence.readers.parsing.clixml_objects import PowerShellObject, observe_at
from supportable.evidence.readers.reader import INSTALLED, ConditionalObservation
from supportable.facts.fact import Observation, Source
from supportable.facts.fields import FIELDS

_OLDEST, _NEWEST = "directory.oldest_server_release", "directory.newest_server_release"
_WITNESS_OS = "cluster.witness.os.release"
_WRITABLE = "cluster.writable_domain_controller"
_ON_DFS = "cluster.witness.on_dfs"
_CLIENT = re.compile(r"Windows (7|8\.1|10|11) ")


def directory_facts(objects: Mapping[str, Sequence[PowerShellObject]]) -> Iterator[Observation | ConditionalObservation]:
    """Yield the facts from the objects of one output."""
    yield from _controller_releases([controller for controller in objects["domain-controller"] if controller.word("IsReadOnly") != "true"])
    for search in objects["writable-controller"]:
        yield from _writable_controller(search)
    for share in objects["witness-share"]:
        # A path that begins with the domain's name is on DFS. One that begins with a server's name may be too, in a stand-alone namespace.
        server = share.word("Server").casefold()
        if "." in server and server == share.word("NodeDomain").casefold():
            yield observe_at(_ON_DFS, True, share, "SharePath begins with the name of the domain")
    for namespace in objects["witness-namespace"]:
        yield from _dfs_facts(namespace)
    for computer in objects["witness-server"]:
        yield from _witness_server(computer)


def _dfs_facts(server: PowerShellObject) -> Iterator[Observation | ConditionalObservation]:
    """Yield what the witness server says of DFS. If it has either DFS service, a share that is no root may still be replicated."""
    if server.word("IsRoot") == "true":
        yield observe_at(_ON_DFS, True, server, "Win32_DfsNode of the witness server")
    elif server.word("Services").casefold() == "lanmanserver":
        source = Source(server.file, server.line, "no DFS service on the witness server")
        yield ConditionalObservation(_ON_DFS, False, source, rank=INSTALLED, from_absence=True)


def _writable_controller(search: PowerShellObject) -> Iterator[Observation | ConditionalObservation]:
    """Yield whether the node found a writable controller. Every node must, so "yes" is only a hint, which another node's "no" overrules."""
    source = Source(search.file, search.line, "Get-ADDomainController -Discover -Writable")
    if search.word("Found") == "true":
        yield ConditionalObservation(_WRITABLE, True, source, rank=INSTALLED)
    elif search.word("Found") == "false":
        yield Observation(_WRITABLE, False, source)


def _controller_releases(controllers: Sequence[PowerShellObject]) -> Iterator[Observation]:
    """Yield the oldest and the newest release, if the list covers the forest and every release in it is known."""
    if not controllers or not controllers[0].is_collected_as("Get-ADDomainController"):
        return
    by_release = {windows_release_in(controller.word("OperatingSystem")): controller for controller in controllers}
    ordered_releases = [release for release in FIELDS[_OLDEST].values if release in by_release]
    if len(ordered_releases) == len(by_release):
        for field, release in ((_OLDEST, ordered_releases[0]), (_NEWEST, ordered_releases[-1])):
            yield observe_at(field, release, by_release[release], "Get-ADDomainController OperatingSystem")._replace(from_absence=True)


def _witness_server(computer: PowerShellObject) -> Iterator[Observation]:
    """Yield the facts of a witness server that has an account in the node's own domain."""
    yield observe_at("cluster.witness.in_domain", True, computer, "Get-ADComputer")
    yield observe_at("cluster.witness.same_forest", True, computer, "Get-ADComputer")
    os_name = computer.word("OperatingSystem")
    client = _CLIENT.match(os_name)
    release = f"windows-{client[1]}" if client else windows_release_in(os_name)
    if release is not None and release in FIELDS[_WITNESS_OS].values:
        yield observe_at(_WITNESS_OS, release, computer, "Get-ADComputer OperatingSystem")
