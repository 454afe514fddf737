"""Marks the problems that are an end of support of the hosts. While the hosts have limited support, their guests' problems come first."""

from collections.abc import Iterable, Sequence

from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import HYPERVISOR_VERSION, VIRTUAL


def mark_ends_of_hosts(problems: Sequence[Problem], failures: Iterable[Failure], known: Deployment) -> tuple[Problem, ...]:
    """Return the problems, with `is_end_of_hosts` set. In a cluster of hosts, such as vSAN, their release is the system's own."""
    life_cycles = [failure.outcome for failure in failures if failure.outcome.clause.life_cycle]
    host_clauses = {rule.clause.id for rule in life_cycles if release_field(rule) == HYPERVISOR_VERSION}
    if not host_clauses or not any(node.values.get(VIRTUAL) is True for node in known.nodes):
        return tuple(problems)
    return tuple(problem._replace(is_end_of_hosts=problem.clause in host_clauses) for problem in problems)
