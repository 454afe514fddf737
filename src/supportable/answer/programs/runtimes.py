"""Puts a system in doubt if a server needs a newer runtime than any that its machine is known to have: Tomcat 11 with only Java 8.

The answer asks and does not fail, because the server may use a runtime that the input leaves out. Without any, there is no doubt.
"""

from collections.abc import Iterable, Iterator, Sequence

from supportable.answer.programs.judged import ProgramDates
from supportable.answer.programs.sorting import list_releases_on
from supportable.facts.deployment import Deployment
from supportable.facts.fact import UnclearInput, UnclearReason
from supportable.facts.field_names import WORKLOAD_PRODUCT
from supportable.facts.programs import Program
from supportable.products.requirements import find_runtime_need
from supportable.program_dates.records import numbers_of


def doubt_runtimes(servers: Iterable[ProgramDates], programs: Sequence[Program], stated: Deployment) -> Iterator[UnclearInput]:
    """Yield one doubt for each release that lacks its runtime on a node. `programs` are all those of the system."""
    doubts: dict[str, UnclearInput] = {}
    for program, release, support in servers:
        need = find_runtime_need(release)
        if need is None:
            continue
        for node in [program.node] if program.node or not stated.nodes else [node.name for node in stated.nodes]:
            runtimes = list(filter(need.is_runtime, list_releases_on(node, programs)))
            if not runtimes or any(map(need.is_met_by, runtimes)):
                continue
            newest, name = max(runtimes, key=lambda runtime: numbers_of(runtime.version)), support.release
            reason = f"needs {need.name} or later, but only {newest.name} is known"
            remedy = f"Which {need.runtime} does {name} run on? Add it to the programs, or install one that is new enough: {need.source}"
            doubt = UnclearInput((WORKLOAD_PRODUCT,), reason, program.source, typed=name, remedy=remedy, obstacle=UnclearReason.MENTIONED)
            doubts.setdefault(name, doubt)
    yield from doubts.values()
