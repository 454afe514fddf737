"""Dates the main application by its distribution: Red Hat's PostgreSQL 13 keeps all its rules, but its life cycle is Red Hat's."""

from supportable.answer.evaluation.context import ContextFor, RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.life_cycle.dated_tables import release_field
from supportable.answer.problem import Problem
from supportable.answer.programs.dated import describe_ended_package, describe_lasting
from supportable.answer.programs.judged import ProgramDates
from supportable.facts.deployment import Deployment
from supportable.facts.field_names import DISTRIBUTION_PACKAGE, WORKLOAD_RELEASE
from supportable.facts.programs import Program
from supportable.names import name_of
from supportable.policy.engine.compile import CODE_FALSE
from supportable.products.catalogue import find_listed_release
from supportable.products.ends import Machine, find_package_support
from supportable.products.standings import Standing
from supportable.program_dates.records import Origin


def date_main_package(stated: Deployment, as_of: str) -> ProgramDates | None:
    """Return the distribution's dates for the main application, unless it is the vendor's package or the nodes differ."""
    machines = [Machine.from_facts(node.values) for node in stated.nodes]
    has_one_system = len({machine.system for machine in machines}) == 1
    if not as_of or not has_one_system or WORKLOAD_RELEASE not in stated.values or stated.nodes_by_release():
        return None
    name = name_of(WORKLOAD_RELEASE, stated.values[WORKLOAD_RELEASE])
    release = find_listed_release(name)
    if release is None or not release.product.has_rules:
        return None
    origin = _find_main_origin(stated, machines)
    support = find_package_support(release, machines[0], as_of)
    if support is None or origin is Origin.VENDOR:
        return None
    return ProgramDates(Program(name, stated.find_source(WORKLOAD_RELEASE)), release.with_origin(origin), support)


def _find_main_origin(stated: Deployment, machines: list[Machine]) -> Origin:
    is_distributions = stated.values.get(DISTRIBUTION_PACKAGE)
    if isinstance(is_distributions, bool):
        return Origin.DISTRIBUTION if is_distributions else Origin.VENDOR
    origins = {machine.find_origin(Origin.UNSTATED) for machine in machines}
    return origins.pop() if len(origins) == 1 else Origin.UNSTATED


def find_main_package(stated: Deployment, context_for: ContextFor) -> ProgramDates | None:
    """Return the distribution's dates for the main application, if they take the place of the vendor's.

    Where both have passed, the vendor's rule stays: it knows the upgrade path to a later release.
    """
    context = context_for(stated)
    dating = date_main_package(stated, context.as_of)
    if dating is None or dating.release.origin is not Origin.DISTRIBUTION:
        return None
    return None if dating.support.standing is Standing.ENDED and _list_vendors_ends(context) else dating


def _list_vendors_ends(context: RuleContext) -> list[ClauseOutcome]:
    failed = [rule for rule in context.run(context.known) if rule.code == CODE_FALSE]
    return [rule for rule in failed if rule.gives_end_date and release_field(rule) == WORKLOAD_RELEASE]


def without_vendors_end(context_for: ContextFor) -> ContextFor:
    """Return the contexts in which the vendor's end of the main application counts as not reached."""

    def make_context(deployment: Deployment) -> RuleContext:
        context = context_for(deployment)
        ended_rules = _list_vendors_ends(context)
        # What other systems have cached rests on the real outcomes.
        return context._replace(ignored=(*context.ignored, *ended_rules), cache=None) if ended_rules else context

    return make_context


def add_other_package(problem: Problem, stated: Deployment, as_of: str) -> Problem:
    """Add the distribution's date to the vendor's end of the main application, unless it is the vendor's package."""
    dating = date_main_package(stated, as_of)
    end = dating.support.end if dating else None
    if dating is None or end is None:
        return problem
    if dating.support.standing is Standing.ENDED:
        return problem._replace(fix=f"{problem.fix} {describe_ended_package(end)}")
    package = f"{end.maintainer}'s package"
    text = f"{problem.text.removesuffix('.')}, unless it is {package}."
    remark = f"{describe_lasting(dating.support.release, end)} If that is yours, write `(distribution's package)` after its name."
    return problem._replace(text=text, fix=f"{problem.fix} {remark}", other_package=package)
