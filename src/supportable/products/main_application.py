"""Lets a program and the main application of a system change places.

The main application has the facts `workload.*` and the rules on its cluster. A program is only a name, so the former main application
keeps its release, updates and edition in that name:

>>> server = Deployment("db").with_facts({WORKLOAD_PRODUCT: fact_for("postgresql"), WORKLOAD_RELEASE: fact_for("postgresql-12")})
>>> changed = with_likeliest_main(server.with_programs([Program("SQL Server 2019", Source("db.yaml"))]))
>>> changed.values[WORKLOAD_RELEASE], [program.name for program in changed.programs]
('sql-server-2019', ['PostgreSQL 12'])
"""

from collections.abc import Mapping

from supportable.facts.builds import VERSION
from supportable.facts.deployment import Deployment, deployment_of, values_of
from supportable.facts.fact import ABSENT, Fact, ParsedPhrase, Source, fact_for
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODE_WORKLOAD_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.programs import Presence, Program
from supportable.facts.restating import list_details
from supportable.facts.system_roles import name_release_of_part
from supportable.facts.updating import derive_again
from supportable.names import name_of
from supportable.names.named_values import Facts
from supportable.names.written import OTHER
from supportable.products import applications
from supportable.products.cluster_software import is_service_open


def read_program(program: Program) -> Facts:
    """Return the facts that a program would have as the main application; none if no pack knows it."""
    facts = applications.read_application(program.full_name) or applications.read_undated_product(program.full_name)
    return facts if applications.can_run_beside(facts) else {}


def with_likeliest_main(deployment: Deployment) -> Deployment:
    """Return the deployment with the application that its design is for as the main one, or else the first in a fixed ranking."""
    on_all_nodes = [program for program in deployment.list_running_programs() if not program.node]
    candidates = [program for program in on_all_nodes if read_program(program) and not name_release_of_part(program.full_name)]
    # Where the nodes differ in their release, the cluster is evidently about that application.
    if not candidates or deployment.nodes_by_release():
        return deployment
    design = _read_design(deployment)
    likeliest = min(candidates, key=lambda program: applications.order_application(read_program(program), design))
    if WORKLOAD_PRODUCT not in deployment.facts and WORKLOAD_RELEASE not in deployment.facts:
        return make_main(deployment, likeliest)
    current = _read_main(deployment)
    if WORKLOAD_PRODUCT not in current or WORKLOAD_RELEASE not in current:
        return deployment
    is_likelier = applications.order_application(read_program(likeliest), design) < applications.order_application(current, design)
    return make_main(deployment, likeliest) if is_likelier else deployment


def make_main(deployment: Deployment, program: Program) -> Deployment:
    """Return the deployment with one of its programs, which `read_program` must know, as the main application."""
    design = _read_design(deployment)
    facts = {field: fact_for(value, program.source) for field, value in read_program(program).items() if field not in design}
    return _replace_main(deployment.with_programs(other for other in deployment.programs if other != program), facts)


def without_main(deployment: Deployment) -> Deployment:
    """Return the deployment with its main application, if it names one, as a program."""
    return _replace_main(deployment, {}) if _list_main_as_programs(deployment) else deployment


def prefer_as_main(deployment: Deployment, application: Facts) -> Deployment:
    """Return the deployment with this application as the main one if it has that release, or else with another of that product."""

    def rate(facts: Facts) -> int:
        if WORKLOAD_PRODUCT not in application or facts.get(WORKLOAD_PRODUCT) != application[WORKLOAD_PRODUCT]:
            return 0
        return 2 if facts.get(WORKLOAD_RELEASE) == application.get(WORKLOAD_RELEASE) else 1

    candidates = [program for program in deployment.programs if can_be_main(program, deployment)]
    closest = max(candidates, key=lambda program: rate(read_program(program)), default=None)
    if closest is None or rate(read_program(closest)) <= rate(_read_main(deployment)):
        return deployment
    return make_main(deployment, closest)


def can_be_main(program: Program, deployment: Deployment) -> bool:
    """Return whether a pack knows a program, and it runs on all nodes."""
    is_on_all_nodes = not program.node or [node.name for node in deployment.nodes] == [program.node]
    return program.presence is Presence.RUNNING and is_on_all_nodes and bool(read_program(program))


def is_main(program: Program, deployment: Deployment) -> bool:
    """Return whether a program only names the main application once more."""
    facts = {field: value for field, value in read_program(program).items() if field in applications.PROGRAM_FIELDS}
    return bool(facts) and facts.items() <= deployment.values.items()


def list_names_of_other(deployment: Deployment) -> list[ParsedPhrase]:
    """Return the words that name the main application, if that is `other` because no pack has rules on it: `Tomcat 8.5`."""
    if deployment.values.get(WORKLOAD_PRODUCT) != OTHER:
        return []
    return [phrase for phrase in deployment.parsed_phrases if phrase.field == WORKLOAD_PRODUCT and phrase.is_unread]


def _replace_main(deployment: Deployment, facts: Mapping[str, Fact]) -> Deployment:
    former_programs = _list_main_as_programs(deployment)
    lacked_release = WORKLOAD_RELEASE not in deployment.values and not deployment.nodes_by_release()
    if lacked_release and WORKLOAD_PRODUCT in facts and values_of(facts)[WORKLOAD_PRODUCT] == deployment.values.get(WORKLOAD_PRODUCT):
        # The new one only adds the release to the same product.
        former_programs = []
    programs = (*deployment.programs, *former_programs)
    design = _read_design(deployment)
    details = [field for field in (WORKLOAD_PRODUCT, *applications.PROGRAM_FIELDS, *list_details(WORKLOAD_PRODUCT)) if field not in design]
    # The record of the words that named the former application would state it again.
    naming_fields = (WORKLOAD_PRODUCT, WORKLOAD_RELEASE)
    phrases = [phrase for phrase in deployment.parsed_phrases if dict(phrase.values).keys().isdisjoint(naming_fields)]
    phrases = [phrase for phrase in phrases if phrase not in list_names_of_other(deployment)]
    changed = deployment.without(details).with_facts(facts).with_phrases(phrases).with_programs(programs)
    return derive_again(changed, newer=facts, before=deployment)


def _list_main_as_programs(deployment: Deployment) -> list[Program]:
    """Return the main application as a program, or as one for each node if the nodes name their own releases."""
    if deployment.nodes_by_release():
        programs = []
        for node, view in zip(deployment.nodes, deployment.member_views(), strict=True):
            if WORKLOAD_RELEASE in view:
                source = _find_source(deployment_of("", {**deployment.facts, **node.facts}))
                programs.append(applications.write_program(view, source)._replace(node=node.name))
        return programs
    main = _read_main(deployment)
    if WORKLOAD_RELEASE in main:
        return [applications.write_program(main, _find_source(deployment))]
    if main.get(WORKLOAD_PRODUCT, OTHER) in (OTHER, ABSENT):
        return [Program(phrase.typed, phrase.source, version=str(main.get(VERSION, ""))) for phrase in list_names_of_other(deployment)]
    return [Program(name_of(WORKLOAD_PRODUCT, main[WORKLOAD_PRODUCT]), _find_source(deployment))]


def _find_source(deployment: Deployment) -> Source:
    sources = [source for field in (NODE_WORKLOAD_RELEASE, WORKLOAD_RELEASE, WORKLOAD_PRODUCT) for source in deployment.fact(field).sources]
    return sources[0] if sources else Source(deployment.name)


def _read_main(deployment: Deployment) -> Facts:
    return {field: deployment.values[field] for field in applications.PROGRAM_FIELDS if field in deployment.values}


def _read_design(deployment: Deployment) -> dict[str, str]:
    """Return the topology and the cluster software, unless that was only inferred from the application."""
    design = {field: str(deployment.values[field]) for field in applications.DESIGN_FIELDS if isinstance(deployment.values.get(field), str)}
    if is_service_open(deployment):
        design.pop(CLUSTER_SOFTWARE, None)
    return design
