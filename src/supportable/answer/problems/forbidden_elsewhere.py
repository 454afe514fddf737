"""Finds the settings that a pack marks as dangerous, where this system's vendors have no rule.

Fencing that is switched off on Debian is one. The answer warns of it, and its status stays. Other
vendors' rules only show why it matters: their fixes are for their own products, and are left out.
"""

from collections.abc import Mapping, Sequence
from functools import partial

from supportable.answer.evaluation.context import RuleContext, context_for_packs
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.problem import Problem
from supportable.answer.problems.failures import Failure, problem_of
from supportable.facts.catalogue import per_catalogue
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Fact
from supportable.facts.field_names import FENCING_OBSTACLE, OS_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import KnownValues, fits
from supportable.policy.engine.clauses import Clause
from supportable.policy.engine.compile import CODE_FALSE, Compiled
from supportable.policy.engine.fixes import Fix
from supportable.policy.tables.causes import find_cause, shows_cause
from supportable.policy.tables.defaults import Default, defaults


def try_settings_elsewhere(
    stated: Deployment, context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]
) -> tuple[tuple[Problem, ...], ...]:
    """Return, for each dangerous setting, the problems that it would be on other vendors' operating systems."""
    # Other systems are tried only for a marked setting, because that loads their packs.
    warnings = find_dangerous_settings(context.known)
    if not warnings:
        return ()
    settings = _choose_settings(warnings, context, strict_outcomes)
    if not settings:
        return ()
    by_setting: dict[str, dict[str, Problem]] = {}
    for failure in _try_on_other_systems(settings, stated, context):
        assert failure.fails_in is not None
        setting = next(field for field in settings if field in failure.outcome.required)
        problem = problem_of(failure, Evaluator(failure.fails_in))
        problem = problem.with_fix(_find_fix_of_cause(failure.outcome.clause, context.known) or warnings[setting])
        # A vendor of this system that forbids the setting only on another of its products has chosen not to forbid it here.
        if problem.issuer not in context.involved:
            by_setting.setdefault(setting, {}).setdefault(problem.issuer, problem)
    return tuple(tuple(by_setting[field].values()) for field in settings if field in by_setting)


def _try_on_other_systems(settings: Sequence[str], stated: Deployment, context: RuleContext) -> list[Failure]:
    """Return the rules on these settings that the same cluster would fail on the families of operating system that no node has."""
    # Imported lazily for fast startup: few systems get this far.
    from supportable.answer.problems.every_system import find_failures_on_families

    os_releases = {node.values.get(OS_RELEASE) for node in stated.nodes}
    families = [family for family in FIELDS[OS_RELEASE].families if os_releases.isdisjoint(family)]
    context_for = partial(_context_with_loaded_packs, packs=context.available)
    # If the nodes show the cause, each family is tried alone. A rule that passes has then merely ignored the cause, and must not outweigh
    # another vendor's rule.
    groups = [[family] for family in families] if any(map(shows_cause, context.known.node_views())) else [families]
    cluster = stated.filter_facts(_describes_the_cluster)
    failures: list[Failure] = []
    for group in groups:
        failures += find_failures_on_families(cluster, group, set(settings), context_for, until_allowed=True)
    return failures


def _find_fix_of_cause(clause: Clause, known: Deployment) -> Fix | None:
    """Return the fix for the cause, if this system shows why the rule would fail. Such a fix holds for any vendor."""
    for node in known.node_views():
        if cause := find_cause(clause, node):
            return cause.reword(clause).choose_fix([node])
    return None


def _choose_settings(warnings: Mapping[str, Fix], context: RuleContext, strict_outcomes: Sequence[ClauseOutcome]) -> list[str]:
    """Return one setting for each warning, among those on which this system's vendors have no rule, not even a waived one."""
    fields_with_a_rule: set[str] = set()
    reported_warnings: set[Fix] = set()
    for outcome in strict_outcomes:
        is_waived = outcome.clause.id in context.waived
        if outcome.can_lower_status or is_waived:
            fields_with_a_rule.update(outcome.required)
            if is_waived or outcome.code == CODE_FALSE:
                reported_warnings.update(warnings[field] for field in outcome.required if field in warnings)
    settings = []
    for field, warning in warnings.items():
        # Settings with the same warning are one fault, such as no fencing device at all and a node without one.
        if field not in fields_with_a_rule and warning not in reported_warnings:
            settings.append(field)
            reported_warnings.add(warning)
    return settings


def find_dangerous_settings(known: Deployment) -> dict[str, Fix]:
    """Return the settings that contradict a default with a `warning`, each with its fix."""
    fixes_by_field: dict[str, Fix] = {}
    nodes = known.node_views()
    for default in _defaults_with_warning():
        for field in default.values:
            if default.warning and any(_is_unusual(field, default, values) for values in nodes):
                fixes_by_field.setdefault(field, default.warning)
    return fixes_by_field


def list_safeguards(known: Deployment) -> set[str]:
    """Return the fields of which an unusual value would bring this system a warning."""
    fitting_defaults = [default for default in _defaults_with_warning() if any(fits(default.when, values) for values in known.node_views())]
    return {field for default in fitting_defaults for field in default.values}


@per_catalogue
def _defaults_with_warning() -> list[Default]:
    return [default for default in defaults() if default.warning]


def _is_unusual(field: str, default: Default, values: KnownValues) -> bool:
    if values.get(field, ABSENT) is ABSENT or values[field] in default.usual(field):
        return False
    if FIELDS[field].kind == "integer" and values[field] != 0 and field != default.subject:
        return False  # More of a safeguard is no danger.
    # Where fencing is off, a missing fencing device is no second fault.
    if field != default.subject and default.is_known_to_be_unmet(values):
        return False
    return fits(default.when, values)


def _describes_the_cluster(field: str, _fact: Fact) -> bool:
    """Whether a fact would be the same on another system. Releases and versions would not, and could fail there by themselves."""
    if FIELDS[field].listing:
        return FIELDS[field].kind == "boolean" or field == FENCING_OBSTACLE
    return field.startswith("cluster.") and FIELDS[field].kind != "version"


def _context_with_loaded_packs(deployment: Deployment, packs: Sequence[Compiled]) -> RuleContext:
    """Return the context on another system, whose vendor's packs may have been skipped for the real one."""
    involved = context_for_packs(deployment, packs, applying=()).involved
    loaded_packs = [pack.skipped.open() if pack.skipped else pack for pack in packs if pack.pack.issuer in involved]
    return context_for_packs(deployment, loaded_packs, applying=())
