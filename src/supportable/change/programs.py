"""Aims a change at the programs whose product it names: beside a PostgreSQL cluster, "MariaDB 11.4" replaces MariaDB 10.11."""

from __future__ import annotations

from supportable.answer.programs.main_program import with_named_programs
from supportable.answer.programs.placing import place_applications
from supportable.change.applying import changed, node_views
from supportable.change.parts import Change
from supportable.change.upgrade import Upgrade, upgrades_of
from supportable.evidence.names.applications import OF_A_RELEASE, name_application, read_application
from supportable.facts.deployment import Deployment
from supportable.facts.single_server import assume_single_server
from supportable.plan.model.program_limits import find_named_programs


def change_programs(deployment: Deployment, change: Change) -> tuple[Deployment, list[Upgrade]]:
    """Return the deployment with the new release of the programs that a change names, and the upgrades of those that have rules."""
    deployment = with_named_programs(deployment)
    programs = find_named_programs(change.program, deployment)
    own = change._replace(facts={field: value for field, value in change.facts.items() if field in OF_A_RELEASE})
    names = dict.fromkeys(programs, change.program)
    upgrades = []
    for program in programs:
        if read_application(program.full_name):
            before = assume_single_server(next(place_applications([program], deployment.without(OF_A_RELEASE))).alone)
            after = changed(before, own)
            names[program] = name_application(node_views(after)[0])
            upgrades += upgrades_of(before, after, own)
    renamed = (program._replace(name=names[program], version="") if program in names else program for program in deployment.programs)
    return deployment.with_programs(renamed), upgrades
