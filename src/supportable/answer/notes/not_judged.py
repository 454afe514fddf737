"""Finds the facts that were stated and recognised, and that no rule for this system reads.

The answer names them, so that its silence is not taken for approval: "Windows Server 2022 cluster 2 nodes no witness with bitlocker"
gets "Unchecked  BitLocker."

A rule (clause) also counts as reading the facts from which its own were derived. A topic is a named feature, such as `uses.vm-snapshots`.
"""

from collections.abc import Sequence

from supportable.answer.assuming.oldest_node import has_own_version
from supportable.answer.evaluation.context import RuleContext
from supportable.answer.evaluation.outcomes import ClauseOutcome
from supportable.answer.evaluation.required_questions import IDENTIFYING_FIELDS, questions_for
from supportable.facts import derived
from supportable.facts.deployment import Deployment, Values
from supportable.facts.fact import ABSENT, Fact, Unknown
from supportable.facts.field_names import CLUSTER_FIELD_OF, DISTRIBUTION_PACKAGE, DISTRIBUTION_PACKAGES, ROLLING_UPGRADE
from supportable.facts.fields import FIELDS, TOPICS, sort_field_names
from supportable.facts.scopes import atoms_of, fits
from supportable.facts.topic_spellings import fields_saying, fields_showing
from supportable.policy.engine.compile import CODE_FALSE, CODE_TRUE
from supportable.policy.engine.topics import topics_of
from supportable.policy.tables.defaults import defaults, defaults_of
from supportable.upgrades.unfinished import is_upgrade_shown

FieldsByRule = list[tuple[ClauseOutcome, set[str]]]
"""Clauses, each with the fields that it counts as reading."""
_PARTS_OF_A_NAME = (*IDENTIFYING_FIELDS, "workload.version", "nodes.hypervisor_host")
"""Facts that come with the name of a product, which has a row in the stack."""


def list_fields_by_rule(context: RuleContext, outcomes: Sequence[ClauseOutcome]) -> FieldsByRule:
    """Return the clauses that may apply, each with the fields it reads and the fields those are derived from."""
    inputs = _find_inputs(context.known)
    reads = []
    for outcome in outcomes:
        fields = set(outcome.judged_fields)
        if outcome.clause.offer is not None:
            fields.update(test.field for test in atoms_of(outcome.clause.offer.bought))
        # An input may be derived in turn.
        added_fields = fields
        while not added_fields.isdisjoint(inputs):
            added_fields = {name for field in added_fields & inputs.keys() for name in inputs[field]} - fields
            fields |= added_fields
        reads.append((outcome, fields))
    return reads


def _find_inputs(known: Deployment) -> dict[str, set[str]]:
    """Return for each field the others that are judged along with it."""
    inputs: dict[str, set[str]] = {}
    known_facts = _facts_of(known)
    for field, fact in known_facts.items():
        if not derived.is_derived(field, fact):
            continue
        for rule in derived.rules_by_field().get(field, ()):
            if all(name in known_facts for name, _ in rule.when):
                inputs.setdefault(field, set()).update(name for name, _ in rule.when)
    for topic in topics_of(known):
        # A rule that reads the field for which a topic stands has judged the topic.
        for field in set(fields_saying(topic, known)).intersection(fields_showing(topic, known)):
            inputs.setdefault(field, set()).add(topic)
            inputs.setdefault(topic, set()).add(field)
    return inputs


def list_read_fields(reads: FieldsByRule) -> set[str]:
    """Return the fields that count as judged: those of the clauses that are decided, or that can lower the status."""
    read_fields: set[str] = set()
    for outcome, fields in reads:
        if outcome.code in (CODE_TRUE, CODE_FALSE) or outcome.can_lower_status:
            read_fields |= fields
    return read_fields


def list_unjudged_fields(deployment: Deployment, reads: FieldsByRule) -> tuple[str, ...]:
    """Return the stated fields and topics that no rule for this system reads, except those that identify the system."""
    value_maps = (deployment.values, *(node.values for node in deployment.nodes))
    judged_fields = list_read_fields(reads) | _list_judged_without_a_rule(deployment)
    fields = {field for field in _list_fields_with_a_value(value_maps) - judged_fields if not _is_unused_feature(field, value_maps)}
    topics = topics_of(deployment) - judged_fields
    return tuple(sort_field_names(_keep_stated(fields | topics, deployment)))


def _list_judged_without_a_rule(deployment: Deployment) -> set[str]:
    """Return the fields that the answer deals with, although no rule may read them."""
    fields = {*_PARTS_OF_A_NAME, DISTRIBUTION_PACKAGE, DISTRIBUTION_PACKAGES}
    if any(has_own_version(node, deployment) for node in deployment.nodes):
        # Each kind of node was judged with its own version of the application, in place of the cluster's.
        fields.update(CLUSTER_FIELD_OF)
    if is_upgrade_shown(deployment):
        fields.add(ROLLING_UPGRADE)
    return fields


def _list_fields_with_a_value(value_maps: Sequence[Values]) -> set[str]:
    """Return the fields that the deployment or a node has a value for, other than topics and free text."""
    fields = set()
    for values in value_maps:
        for field, value in values.items():
            if value is not ABSENT and field not in TOPICS and FIELDS[field].kind != "text":
                fields.add(field)
    return fields


def _is_unused_feature(field: str, value_maps: Sequence[Values]) -> bool:
    """Return whether a feature is stated to be off, and that is usual. A safeguard that is off is still worth naming."""
    is_denied = all(values.get(field, False) is False for values in value_maps)
    return is_denied and any(False in default.usual(field) for default in defaults_of({field}))


def _keep_stated(fields: set[str], deployment: Deployment) -> set[str]:
    """Leave out the fields that were derived from other facts, or inferred from the words of a question."""
    facts = _facts_of(deployment)
    derived_fields = {field for field in fields & facts.keys() if derived.is_derived(field, facts[field])}
    implied_phrases = [phrase for phrase in deployment.parsed_phrases if phrase.implied]
    inferred_fields = {field for phrase in implied_phrases for field, _ in phrase.values}
    return fields - derived_fields - inferred_fields


def find_confirmations(known: Deployment) -> set[str]:
    """Return the fields that confirm a required question or a condition. They count, although no rule reads them."""
    fields = {question.confirmed_by for question in questions_for(known)}
    node = known.node_views()[0]
    for default in defaults():
        if not default.if_so or not fits(default.when, node):
            continue
        for field, usual in default.values.items():
            if isinstance(usual, tuple) and node.get(field) in usual:
                fields.add(field)
    return fields


def keep_user_written(fields: Sequence[str], deployment: Deployment, collected: set[str]) -> tuple[str, ...]:
    """Return the fields that do not come from collected files alone. Such files hold many facts that nobody meant to ask about."""
    if not collected:
        return tuple(fields)
    facts = _facts_of(deployment)
    user_fields = []
    for field in fields:
        if field not in facts:
            continue  # It comes from a collected file that belongs to no known node.
        if any(source.file not in collected for source in facts[field].sources):
            user_fields.append(field)
    return tuple(user_fields)


def _facts_of(deployment: Deployment) -> dict[str, Fact]:
    """Return one fact for each field that is known: that of the deployment, or else of the first node that has one."""
    value_maps = (deployment.facts, *(node.facts for node in deployment.nodes))
    facts_by_field: dict[str, Fact] = {}
    for facts in reversed(value_maps):
        facts_by_field.update({field: fact for field, fact in facts.items() if not isinstance(fact, Unknown)})
    return facts_by_field
