"""Says how to judge the applications that run beside the main one, such as the SQL Server Express of a backup tool on an Exchange server.

Each is assessed alone on the system's machines, without the cluster. Of that assessment, only the application's own end dates count, and
the rules on its operating system: all else is the main application's business.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from supportable.answer.evaluation.judged import ClauseOutcome
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.problems.trying import supposing
from supportable.evidence.names.applications import OF_A_RELEASE, order_application, read_application
from supportable.evidence.names.written import Facts
from supportable.facts.deployment import Deployment, derive
from supportable.facts.field_names import APPLICATION_EXTENDED_SUPPORT, CLOUD, HYPERVISOR, NODES, OF_THE_SYSTEM, RELEASE
from supportable.facts.programs import Program

_OF_PURCHASES = (APPLICATION_EXTENDED_SUPPORT, CLOUD, HYPERVISOR)
"""Extended support may be stated, or come with the platform, as Extended Security Updates do in Azure."""


def place_each_alone(programs: Sequence[Program], stated: Deployment) -> Iterator[tuple[Program, Deployment]]:
    """Yield each program once, with a deployment that has no other. The order does not depend on the input's."""
    by_facts: dict[frozenset[object], tuple[Facts, Program]] = {}
    for program in programs:
        facts = {field: value for field, value in read_application(program.name).items() if field in OF_A_RELEASE}
        is_the_main_one = facts.items() <= stated.values.items()
        if not is_the_main_one:
            by_facts.setdefault(frozenset(facts.items()), (facts, program))

    machines = _without_cluster(stated)
    for application, program in sorted(by_facts.values(), key=lambda pair: order_application(pair[0], design={})):
        yield program, derive(supposing(machines, application, source=program.source))


def _without_cluster(stated: Deployment) -> Deployment:
    """Return one machine for each operating system of a deployment, with the purchases and without an application."""
    bare = stated.keeping(lambda field, _: field.startswith(OF_THE_SYSTEM) or field in _OF_PURCHASES)
    distinct = {frozenset(node.values.items()): node for node in reversed(bare.nodes)}
    machines = Deployment(stated.name, bare.facts, values=bare.values)
    if not distinct:
        return machines
    return machines.with_all_nodes(reversed(distinct.values()))


def is_own_rule(rule: ClauseOutcome) -> bool:
    """Return whether a rule dates the application, or says on which operating systems it runs."""
    if rule.clause.life_cycle:
        return release_field(rule) == RELEASE
    names_the_application = not set(OF_A_RELEASE).isdisjoint(rule.fields)
    requires_nothing_else = all(field in (NODES, *OF_A_RELEASE) or field.startswith(OF_THE_SYSTEM) for field in rule.required)
    return names_the_application and requires_nothing_else
