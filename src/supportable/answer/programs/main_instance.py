"""Chooses the main one among the instances that an inventory lists for one machine.

The most urgent stands for the system, with all its rules. The others become programs.
"""

from collections.abc import Sequence

from supportable.answer.evaluation.context import ContextFor
from supportable.answer.life_cycle.alone import life_cycles_alone
from supportable.answer.life_cycle.end_dates import end_dates_of
from supportable.answer.problems.fails_for_all import surely_failing
from supportable.answer.problems.trying import supposing, try_deployment
from supportable.evidence.names.applications import DESIGN, find_product, name_application, order_application, rate_as_main
from supportable.evidence.names.written import Facts
from supportable.facts.builds import SERVICE_PACK
from supportable.facts.dates import NO_DATE
from supportable.facts.deployment import Deployment, derive
from supportable.facts.fact import Interpretation
from supportable.facts.field_names import PRODUCT, RELEASE
from supportable.facts.instances import INSTANCE, OWN_FIELDS
from supportable.facts.programs import Program
from supportable.pages.words import joined
from supportable.policy.engine.clauses import Level


def with_most_urgent_instance(deployment: Deployment, context_for: ContextFor) -> Deployment:
    """Return the deployment with the facts of one instance, and the names of the others. A release from another source stays."""
    instances = [words for words in deployment.words if words.source.place == INSTANCE]
    if not instances:
        return deployment
    deployment = deployment.with_words(words for words in deployment.words if words not in instances)
    if not deployment.is_disputed(RELEASE) and not deployment.is_disputed(SERVICE_PACK):
        product = deployment.values.get(PRODUCT)
        return _with_further(deployment, [words for words in instances if _read(words)[PRODUCT] != product])

    main, with_main = _choose_main(deployment, instances, context_for)
    warning = main._replace(source=main.source._replace(place=None), warning=_explain_choice(main, instances))
    with_main = with_main.with_words((*with_main.words, warning))
    return _with_further(with_main, [words for words in instances if words != main])


def _read(instance: Interpretation) -> Facts:
    facts = dict(instance.fields)
    return {PRODUCT: find_product(facts[RELEASE]), **facts}


def _explain_choice(main: Interpretation, instances: Sequence[Interpretation]) -> str:
    names = {words: words.text for words in instances}
    if len(set(names.values())) == 1:
        # They differ only in their service pack.
        names = {words: name_application(_read(words)) for words in instances}
    return f"it has {joined(list(dict.fromkeys(names.values())))}, and {names[main]} is the most urgent"


def _with_further(deployment: Deployment, instances: Sequence[Interpretation]) -> Deployment:
    programs = [Program(name_application(_read(words)), words.source._replace(place=None)) for words in instances]
    return deployment.with_programs((*deployment.programs, *programs))


def _choose_main(deployment: Deployment, instances: Sequence[Interpretation], context_for: ContextFor) -> tuple[Interpretation, Deployment]:
    """Return the most urgent instance that the cluster may be about, and the deployment with its facts."""
    design = {field: deployment.values[field] for field in DESIGN if field in deployment.values}
    ordered = sorted(instances, key=lambda words: order_application(_read(words), design))
    best = rate_as_main(_read(ordered[0]), design)
    candidates = [words for words in ordered if rate_as_main(_read(words), design) == best]

    rest = deployment.without(OWN_FIELDS)
    tried = {words: derive(supposing(rest, _read(words), source=words.source)) for words in candidates}
    main = min(tried, key=lambda words: _rank(tried[words], context_for))
    return main, tried[main]


def _rank(deployment: Deployment, context_for: ContextFor) -> tuple[Level, bool, str]:
    """Return the level that remains, whether a purchase may raise it, and the end of the application's support."""
    tried = try_deployment(deployment, context_for)
    failures = surely_failing(tried.context, tried.strict)
    unlifted = [failure for failure in failures if not failure.bought]
    level, may_be_lifted = min(((failure.level, not failure.is_certain) for failure in unlifted), default=(Level.FULL, True))
    ends = end_dates_of(tried.context, life_cycles_alone(tried.context), failures)
    has_ended = any(failure.judged.gives_end_date and failure.judged.reads_version for failure in unlifted)
    if has_ended:
        return level, may_be_lifted, ""  # This sorts before every date.
    last_day = min((end.day for end in ends if end.field == RELEASE), default=NO_DATE)
    return level, may_be_lifted, last_day
