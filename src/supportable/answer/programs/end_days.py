"""Lists the end dates of a system's programs. Callers use them to compute answers only for the days on which these can change."""

from supportable.answer.programs.main_program import with_named_programs
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import WORKLOAD_RELEASE
from supportable.names import name_of
from supportable.products.catalogue import find_listed_program, find_listed_release
from supportable.products.ends import Machine, list_turning_days
from supportable.products.installer_names import find_possible


def list_end_days(deployment: Deployment) -> set[str]:
    """Return the ends that may concern the programs of a system, or the distribution's package of its main application."""
    releases = [find_listed_program(find_possible(program) or program) for program in with_named_programs(deployment).programs]
    if isinstance(main_release := deployment.values.get(WORKLOAD_RELEASE), str):
        releases.append(find_listed_release(name_of(WORKLOAD_RELEASE, main_release)))
    machines = {Machine.from_facts(node.values) for node in deployment.nodes}
    return {day for release in releases if release for day in list_turning_days(release, machines)}
