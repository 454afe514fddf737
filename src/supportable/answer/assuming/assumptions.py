"""Lists the assumptions that could still change the status, the most influential first.

For a RHEL cluster with Pacemaker, one is "the machines are physical". Each comes from a default in a pack, and is weighed by the
rules that would be undecided without it. A default that is "as required" has no usual value: any acceptable one is assumed.
"""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from enum import IntEnum

from supportable.answer.assuming.consistent_defaults import WithDefaults, apply_defaults, assumed_fields
from supportable.answer.assuming.defaults import derived_defaults
from supportable.answer.assuming.unreleased import assume_released
from supportable.answer.evaluation.context import RuleContext, are_hosts
from supportable.answer.evaluation.evaluator import Evaluator
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.parts import Assumption
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, Absence, Known, Value
from supportable.facts.field_names import EDITION, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.truth import FALSE
from supportable.policy.engine.clauses import Level
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE, CODE_UNKNOWN
from supportable.policy.tables.defaults import AS_REQUIRED, Default

ALWAYS_NAMED = ("workload.product", "nodes.virtual", "nodes.hypervisor")
"""These fields determine which vendors are involved, so an assumption about them is always listed."""

_ALL_NODES = Assumption(
    text="there are no other nodes, or they are configured like those listed",
    fields=("nodes",),
    value=None,
    ask=False,
    why="No other nodes were mentioned.",
)
FOR_OTHER_NODES = " (for the other nodes)"
_STANDARD = {EDITION: Known("standard")}
_ENTERPRISE = {EDITION: Known("enterprise")}


class Weight(IntEnum):
    """How directly an assumed fact affects the status; lower values are listed first."""

    LIFE_CYCLE = 0
    ENDS_SUPPORT = 1
    LIMITS_SUPPORT = 2
    DECIDES_WHICH_RULES_APPLY = 3
    READ_BY_NO_RULE = 4
    DERIVED = 5


def explain_defaults(
    context: RuleContext,
    with_defaults: WithDefaults,
    strict_outcomes: Sequence[ClauseOutcome],
    *,
    failed: Sequence[ClauseOutcome],
    answered: set[str],
) -> tuple[Assumption, ...]:
    """Return one assumption for each wording and value.

    `failed` are the rules that fail, and `answered` the fields that passing rules read.
    """
    derived_fields = derived_defaults(context.known)
    defaults_by_field = {**with_defaults.defaulted.defaults_by_field, **derived_fields}
    if EDITION in with_defaults.defaulted.defaults_by_field:
        defaults_by_field[EDITION] = name_needed_edition(context, with_defaults, strict_outcomes)
    weights = _weigh_fields(with_defaults, strict_outcomes) | dict.fromkeys(derived_fields, Weight.DERIVED)
    for field in ALWAYS_NAMED:
        if field in defaults_by_field:
            weights.setdefault(field, Weight.DECIDES_WHICH_RULES_APPLY)
    unlisted_fields = defaults_by_field.keys() - weights.keys()
    if not are_hosts(context.known):
        # No document would cover any other value of these fields.
        weights |= {
            field: Weight.READ_BY_NO_RULE
            for field in unlisted_fields - answered
            if defaults_by_field[field].values[field] is not AS_REQUIRED
        }
    # Assumptions that quote a `{field}` of the evidence come first, because the user expects it to have been read.
    weighed_fields = [field for field in defaults_by_field if field in weights]
    ordered_fields = sorted(weighed_fields, key=lambda field: ("{" not in defaults_by_field[field].says, weights[field]))
    failed_fields = {field for outcome in failed for field in outcome.fields}
    from_defaults = _make_assumptions(ordered_fields, defaults_by_field, context.known, failed_fields)
    about_nodes = [_ALL_NODES] if with_defaults.defaulted.assumes_all_nodes and "nodes" in weights else []
    return (*from_defaults, *about_nodes, *assume_released(strict_outcomes, unlisted_fields))


def _make_assumptions(
    fields: Sequence[str], defaults_by_field: Mapping[str, Default], known: Deployment, failed_fields: Collection[str]
) -> Iterator[Assumption]:
    """Yield the assumptions for these fields, in their order. Fields with the same wording and value share one."""
    groups: dict[tuple[str, object], tuple[Default, list[str]]] = {}
    for field in fields:
        default = defaults_by_field[field]
        if default.is_known_to_be_unmet(known.values):
            continue
        first_usual = next(iter(default.usual(field)), None)
        _, group_fields = groups.setdefault((default.says, first_usual), (default, []))
        group_fields.append(field)
    for (says, value), (default, group_fields) in groups.items():
        text = says
        if "{" in says:
            text = re.sub(r"\{([\w.]+)\}", lambda field: str(known.values.get(field[1], "unknown")), says)
        if _is_contradicted(default, known, failed_fields):
            text += " (except as stated)"
        condition = default.if_so
        if _is_stated_for_some_nodes(default, known):
            condition += FOR_OTHER_NODES
        is_asked = _is_asked(default, known)
        assumption = Assumption(text, tuple(group_fields), value, ask=is_asked, why=default.why, condition=condition)  # type: ignore[arg-type]
        yield assumption._replace(is_release_choice=is_asked and WORKLOAD_RELEASE in group_fields)


def _is_asked(default: Default, known: Deployment) -> bool:
    """Return whether a default has a question that the facts do not answer. The question is about the default's first field."""
    if not default.question:
        return False
    subject = default.subject
    fact_holders = known.nodes if subject in FIELDS and FIELDS[subject].listing else (known,)
    return not fact_holders or any(subject not in owner.values for owner in fact_holders)


def _is_contradicted(default: Default, known: Deployment, failed_fields: Collection[str]) -> bool:
    """Return whether a known fact differs from a default that is still assumed for other fields or other nodes.

    `failed_fields` are the fields that a failed rule reads; a stated value of one of them is not "as required".
    """
    if default.admits_exceptions:
        return False
    for values in (known.values, *(node.values for node in known.nodes)):
        for name in default.values:
            if name not in values:
                continue
            usual = default.usual(name)
            contradicts = _differs(values[name], usual) if usual else name in failed_fields
            if contradicts:
                return True
    return False


def _is_stated_for_some_nodes(default: Default, known: Deployment) -> bool:
    """Return whether a condition is "as required" for only some nodes. The others' values are judged, and may fail."""
    if not default.if_so or default.usual(default.subject):
        return False
    return {default.subject in node.values for node in known.nodes} == {True, False}


def _differs(value: Value | Absence, usual: Sequence[Value | Absence]) -> bool:
    # A single usual number is only an example: two fencing devices do not contradict "every node can be fenced".
    is_example = type(value) is int and len(usual) == 1
    return not is_example and value not in (ABSENT, *usual)


def _weigh_fields(with_defaults: WithDefaults, strict_outcomes: Sequence[ClauseOutcome]) -> dict[str, Weight]:
    """Return the weight of each assumed field that an otherwise undecided requirement depends on.

    If several assumed fields each stop a clause from applying, only one is listed, because none can change the result alone. A field that
    has a question is preferred.
    """
    defaults_by_field = with_defaults.defaulted.defaults_by_field
    weights: dict[str, Weight] = {}
    exclusions: list[frozenset[str]] = []
    for outcome in strict_outcomes:
        if outcome.code in (CODE_TRUE, CODE_FALSE) or not outcome.can_lower_status:
            continue
        weight, fields = with_defaults.evaluator.compute_cached(outcome, _weigh_clause)
        if weight is None:
            exclusions.append(fields)
        else:
            weights |= {name: min(weight, weights.get(name, weight)) for name in fields}
    for excluding_fields in exclusions:
        if excluding_fields and excluding_fields.isdisjoint(weights):
            with_question = [name for name in excluding_fields.intersection(defaults_by_field) if defaults_by_field[name].question]
            weights[min(with_question or excluding_fields)] = Weight.DECIDES_WHICH_RULES_APPLY
    return weights


def _weigh_clause(outcome: ClauseOutcome, evaluator: Evaluator) -> tuple[Weight | None, frozenset[str]]:
    """Return the weight and the assumed fields behind a clause's outcome; the weight is `None` if they stop it from applying."""
    applies, requires = evaluator.evaluate_clause(outcome)
    scope_fields = assumed_fields(applies.reads)
    fields = frozenset(scope_fields | assumed_fields(requires.reads))
    if applies.truth is FALSE:
        # If a node's fact already excludes the clause, the completeness of the node list is irrelevant.
        return None, fields.difference(LISTINGS) or fields
    if scope_fields.difference(LISTINGS):
        return Weight.DECIDES_WHICH_RULES_APPLY, fields
    if outcome.clause.life_cycle:
        return Weight.LIFE_CYCLE, fields
    if outcome.pack.tier(outcome.clause.caps or "").level is Level.UNSUPPORTED:
        return Weight.ENDS_SUPPORT, fields
    return Weight.LIMITS_SUPPORT, fields


def name_needed_edition(context: RuleContext, with_defaults: WithDefaults, strict_outcomes: Sequence[ClauseOutcome]) -> Default:
    """Return the default for the edition, as a visible condition if the stated design does not fit the Standard edition."""
    default = with_defaults.defaulted.defaults_by_field[EDITION]
    rules = [rule for rule in strict_outcomes if rule.code == CODE_UNKNOWN and EDITION in rule.fields and rule.can_lower_status]
    if default.if_so or not rules:
        return default
    run_codes, usual = context.make_runner(rules), with_defaults.defaulted.deployment
    if CODE_FALSE not in run_codes(usual.with_facts(_STANDARD)) or CODE_FALSE in run_codes(usual.with_facts(_ENTERPRISE)):
        return default
    # Standard edition has defaults of its own, which may meet these rules.
    standard = apply_defaults(context.with_deployment(context.known.with_facts(_STANDARD)))
    if CODE_FALSE not in run_codes(standard.deployment) and standard.unsolved <= with_defaults.unsolved:
        return default
    return default._replace(
        says="it is Enterprise edition",
        values={EDITION: ("enterprise",)},
        question="Which edition of the application is installed?",
        if_so="it is Enterprise edition",
        why="Standard edition does not allow this design.",
    )
