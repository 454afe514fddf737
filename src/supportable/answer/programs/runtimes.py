"""Puts a system in doubt if a server needs a newer runtime than any that its machine is known to have: Tomcat 11 with only Java 8.

The answer asks and does not fail, because the server may use a runtime that the input leaves out. Without any, there is no doubt.
"""

from collections.abc import Iterable, Iterator

from supportable.answer.programs.judged import ProgramDates
from supportable.answer.programs.sorting import list_releases_on
from supportable.facts.deployment import Deployment
from supportable.facts.fact import UnclearInput, UnclearReason
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.programs import Program
from supportable.products.catalogue import Release
from supportable.products.requirements import RuntimeNeed, find_runtime_need
from supportable.program_dates.records import numbers_of


def list_old_runtimes(need: RuntimeNeed, server: Program, system: Deployment) -> Iterator[Release]:
    """Yield the newest runtime of each of the server's nodes, if even that is too old."""
    nodes = [server.node] if server.node or not system.nodes else [node.name for node in system.nodes]
    for node in nodes:
        runtimes = list(filter(need.is_runtime, list_releases_on(node, system.programs)))
        if runtimes and not any(map(need.is_met_by, runtimes)):
            yield max(runtimes, key=lambda runtime: numbers_of(runtime.version))


def doubt_runtimes(servers: Iterable[ProgramDates], system: Deployment) -> tuple[UnclearInput, ...]:
    """Return one doubt for each release that lacks its runtime on a node."""
    doubts: dict[str, UnclearInput] = {}
    for program, release, support in servers:
        need, name = find_runtime_need(release), support.release
        if need and (old := next(list_old_runtimes(need, program, system), None)):
            reason = f"needs {need.name} or later, but only {old.name} is known"
            remedy = f"Which {need.runtime} does {name} run on? Add it to the programs, or install one that is new enough: {need.source}"
            doubt = UnclearInput((WORKLOAD_PRODUCT,), reason, program.source, typed=name, remedy=remedy, obstacle=UnclearReason.MENTIONED)
            doubts.setdefault(name, doubt)
    return tuple(doubts.values())
