"""Finds the other spelling of a deployment's topics and fields, and removes it when the fact changes.

A topic (`uses.*`) and a field can say the same thing; `topic_fields.py` defines how. If newer input changes one of them, the old value of
the other would contradict it.
"""

from collections.abc import Collection

from supportable.facts import topic_fields
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Unknown
from supportable.facts.topic_fields import FactOwners, TopicDefinition, TopicValue, topic_definitions


def owners_of(deployment: Deployment) -> FactOwners:
    """Return copies of the facts of a deployment and of its nodes."""
    return FactOwners(dict(deployment.facts), [dict(node.facts) for node in deployment.nodes])


def fields_showing(topic: str, deployment: Deployment) -> list[str]:
    """Return the fields from whose values it follows that a deployment uses a topic."""
    owners = owners_of(deployment)
    cases = topic_definitions()[topic].cases if topic in topic_definitions() else ()
    return [case[-1].field for case in cases if owners.have(case)]


def fields_saying(topic: str, deployment: Deployment) -> list[str]:
    """Return the fields that have the value for which a topic stands."""
    definition, owners = topic_definitions().get(topic, TopicDefinition(topic)), owners_of(deployment)
    return [setting.field for setting in definition.values_if_used if owners.meeting(setting.test)]


def without_outdated(deployment: Deployment, *, newer: Collection[str], before: Deployment) -> Deployment:
    """Return a changed deployment without the topics that its `newer` fields replace, and the fields that its `newer` topics replace."""
    owners, earlier = owners_of(deployment), owners_of(before)
    for topic in sorted(topic_definitions().keys() & deployment.facts.keys()):
        definition = topic_definitions()[topic]
        if topic in newer:
            _drop_fields(definition, owners, newer)
        elif not definition.subjects.isdisjoint(newer) and _is_outdated(definition, owners, earlier, newer):
            del owners.whole[topic]
    return deployment.with_own_facts(owners.whole).with_node_facts(owners.nodes)


def _drop_fields(definition: TopicDefinition, owners: FactOwners, newer: Collection[str]) -> None:
    """Delete, from `owners`, the older facts that a newly stated topic contradicts, or that only copied its former value."""
    if isinstance(owners.whole[definition.topic], Unknown):
        return
    copies = [setting.test for setting in definition.values_if_used if isinstance(setting.value, TopicValue)]
    for test in (*topic_fields.contradictions(definition, owners), *copies):
        if test.field in newer:
            continue
        for facts in owners.meeting(test):
            del facts[test.field]
    # The newer topic also settles an earlier contradiction.
    for field in definition.subjects.difference(newer):
        for facts in owners.of(field):
            if isinstance(fact := facts.get(field), Unknown) and fact.disputed:
                del facts[field]


def _is_outdated(definition: TopicDefinition, owners: FactOwners, before: FactOwners, newer: Collection[str]) -> bool:
    """Return whether newer fields replace what was stated of a topic."""
    fact = owners.whole[definition.topic]
    if isinstance(fact, Unknown):
        return bool(definition.means) or owners.show(definition) or any(map(owners.contradict, definition.sets))
    if not topic_fields.is_used(fact):
        return owners.show(definition)
    changed = [setting for setting in definition.values_if_used if setting.field in newer]
    if any(isinstance(setting.value, TopicValue) for setting in changed):
        return True
    if owners.show(definition):
        return False
    if not definition.means:
        return before.show(definition) or any(map(owners.contradict, changed))
    # A node that does not state the field may still have the topic's value.
    stated = [facts.get(setting.field) for setting in changed for facts in owners.of(setting.field)]
    return not any(map(topic_fields.may_be_derived, stated)) and (before.show(definition) or any(map(owners.contradict, changed)))
