"""Runs the examples of topic rules, and their mutants (copies of a rule with one small mistake, which an example should detect).

A topic is something that a system uses, such as BitLocker, and a topic rule says what one clause of a document means for it. The rules
of a clause form a group with one `example`, a deployment to which the clause applies. A rule without conditions of its own is tested on
that; the examples of another rule give only the facts that differ from it. Each example uses the rule's topics, and no others unless it
names them.
"""

from collections.abc import Iterable
from functools import partial

from supportable.authoring.testing.examples import ExampleRun, MutantDetector, ReadyExamples, example_deployment
from supportable.authoring.testing.topic_mutants import TopicMutant, distinguishing_witnesses, own_conditions, rule_mutants, scope_mutants
from supportable.facts.conditions import Condition
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Known, Value
from supportable.facts.fields import FIELDS, LISTINGS, topics_in
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode
from supportable.policy.engine.clauses import Clause, Example, Pack, TopicRule, fields_read
from supportable.policy.engine.topics import all_topic_clauses, with_unused

_SAMPLES: dict[str, Value] = {"boolean": True, "integer": 1, "date": "2000-01-01"}
"""By kind of field, a value that says that a topic is in use."""


def run_topic_examples(pack: Pack, run: ExampleRun, *, mutate: bool) -> None:
    """Run the examples of a pack's topic rules, and add the results to `run`."""
    _run_group_examples(pack, run, mutate=mutate)
    for rule, clause in zip(pack.topic_rules, all_topic_clauses(pack), strict=True):
        parsed_examples = run.check(clause, examples_of_rule(rule), pack.matrices, partial(rule_deployment, rule, clause, pack))
        # Examples that are made from a matrix would change with its cells, so they cannot detect a wrong one.
        if mutate and not rule.matrix:
            _count_mutants(clause, rule_mutants(rule, clause), parsed_examples, pack, run)
    # A mistake in the example of a group shows in each of its rules, but is reported once.
    run.problems[:] = dict.fromkeys(run.problems)


def _run_group_examples(pack: Pack, run: ExampleRun, *, mutate: bool) -> None:
    """Test the scope of each group: where its clause applies. Groups with the same scope pool their examples against its mutants."""
    parents = {clause.id: clause for clause in pack.clauses}
    groups = {rule.group.place: (rule.part_of, rule.group) for rule in pack.topic_rules if rule.group is not None}
    pools: dict[Condition, tuple[Clause, ReadyExamples]] = {}
    for parent_id, group in groups.values():
        scope = scope_of(parents[parent_id])
        examples = [group.example, *group.examples] if group.example else list(group.examples)
        _, parsed_examples = pools.setdefault(scope.applies, (scope, []))
        parsed_examples.extend(run.check(scope, examples, pack.matrices, example_deployment))
    if mutate:
        # The scope of a requirement is mutated against the requirement's own examples.
        tested_elsewhere = {clause.applies for clause in pack.clauses if clause.kind == "requirement"}
        for scope, parsed_examples in pools.values():
            if scope.applies not in tested_elsewhere:
                _count_mutants(scope, scope_mutants(scope), parsed_examples, pack, run)


def _count_mutants(clause: Clause, mutants: Iterable[TopicMutant], parsed_examples: ReadyExamples, pack: Pack, run: ExampleRun) -> None:
    """Count mutants, skipping those for which no distinguishing deployment is found: no example could detect them."""
    examples = MutantDetector(parsed_examples)
    for mutant in mutants:
        noticed = examples.notices(mutant.clause, pack.matrices)
        if noticed or any(True for _ in distinguishing_witnesses(clause, mutant, pack.matrices)):
            run.count(clause.id, mutant.change, mutant.hint, noticed=noticed)


def scope_of(clause: Clause) -> Clause:
    """Return a clause that holds wherever this one applies."""
    return clause._replace(kind="statement", requires=None, caps=None)


def examples_of_rule(rule: TopicRule) -> list[Example]:
    """Return the examples of a rule as whole deployments. For a rule without conditions, the group's example is one of them."""
    base = rule.group and rule.group.example
    if base is None:
        return list(rule.examples)
    generated = []
    if own_conditions(rule) == (None, None):
        generated.append(base._replace(kind="fails" if rule.caps else "holds", place=rule.place))
    return [*generated, *(with_base_example(base, example) for example in rule.examples)]


def with_base_example(base: Example, example: Example) -> Example:
    """Return an example, with missing facts and dates taken from `base`."""
    if not isinstance(base.deployment, YamlMapping) or not isinstance(example.deployment, YamlMapping):
        return example
    facts = _merge_yaml(base.deployment, example.deployment)
    return example._replace(deployment=facts, as_of=example.as_of or base.as_of, known=example.known or base.known)


def _merge_yaml(base: YamlNode | None, overrides: YamlNode, key: str = "") -> YamlNode:
    """Merge mappings key by key, and listings such as `nodes` item by item. The last item of `base` is reused for any further ones."""
    if isinstance(base, YamlMapping) and isinstance(overrides, YamlMapping):
        inherited = [(name, node) for name, node in base.pairs if overrides.get(name.text) is None]
        overridden = [(name, _merge_yaml(base.get(name.text), node, name.text)) for name, node in overrides.pairs]
        return overrides._replace(pairs=[*inherited, *overridden])
    if key not in LISTINGS:
        return overrides
    if isinstance(base, YamlList) and isinstance(overrides, YamlList) and base.items:
        last = len(base.items) - 1
        return overrides._replace(items=[_merge_yaml(base.items[min(number, last)], item) for number, item in enumerate(overrides.items)])
    return overrides


def rule_deployment(rule: TopicRule, clause: Clause, pack: Pack, example: Example) -> Deployment:
    """Return the deployment of a whole example, with the rule's topics stated."""
    example_facts = example_deployment(example)
    topic_facts = {}
    for topic in rule.required_topics:
        first_value = next(iter(FIELDS[topic].values), "1")
        topic_facts[topic] = Known(_SAMPLES.get(FIELDS[topic].kind, first_value))
    deployment = example_facts.with_own_facts({**topic_facts, **example_facts.facts})
    return with_unused(deployment, topics_in(fields_read(clause, pack.matrices)))
