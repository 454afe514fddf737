"""Connects a topic with the fields that say the same, so that stating either one applies the rules about both.

A topic is a feature that a deployment lists under `uses`, such as BitLocker.
This module gives fields the values that a stated topic stands for. The other direction is a set of ordinary derived facts. A topic is
about the whole deployment: it is used if one node has the value, and it gives the value to the nodes that state none.
"""

from collections.abc import Mapping, Sequence
from enum import Enum
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition, Is, Order, Present
from supportable.facts.fact import ABSENT, DISAGREE, Absence, Absent, Fact, Known, Source, Unknown, Value, spell_value
from supportable.facts.fields import FIELDS, TOPIC_PREFIX
from supportable.facts.scopes import fits
from supportable.facts.shared_names import displaced_names
from supportable.facts.vocabulary import table

BY_TOPIC = "it follows from a topic that is used"
BY_UNUSED_TOPIC = "it follows from a topic that is not used"
BY_FIELD = "the topic stands for this"
"""The reasons recorded with the derived facts. Stored deployments are matched against them, so they must not change."""

UNSTATED = Known(False)
"""The fact of a topic that counts as unused because nobody stated it. Unlike a stated "no", it says nothing about a field."""


class TopicValue(Enum):
    """Stands for the value of a topic that has one, such as a number of instances."""

    VALUE = "$1"


Test = Is | Order | Present
Facts = dict[str, Fact]


class Setting(NamedTuple):
    """A field with one of its values."""

    field: str
    value: Value | Absence | TopicValue

    @property
    def test(self) -> Test:
        """The condition that the field has this value."""
        return Present(self.field) if isinstance(self.value, TopicValue) else Is(self.field, (self.value,))

    @property
    def contradiction(self) -> Test:
        """The condition that the field says the opposite. Another name or amount does not: a system can have two kinds of storage."""
        kind = FIELDS[self.field].kind
        if self.value is ABSENT:
            return Present(self.field)
        if kind == "boolean":
            return Is(self.field, (False, ABSENT) if self.value else (True,))
        if kind == "integer":
            return Order(self.field, "at_least", 1) if self.value == 0 else Is(self.field, (0, ABSENT))
        return Is(self.field, (ABSENT,))


Settings = tuple[Setting, ...]
"""Values that hold together. The last one is the subject; those before it limit the scope, such as the product."""


class TopicDefinition(NamedTuple):
    """How a topic relates to fields: it is the same as `means`, a special case of `sets`, and each of `includes` is a case of it.

    An `ordinary` topic needs no rule that allows it.
    """

    topic: str
    means: Settings = ()
    sets: Settings = ()
    includes: tuple[Settings, ...] = ()
    ordinary: bool = False

    @property
    def values_if_used(self) -> Settings:
        """The values that follow if the topic is used."""
        return (*self.means[-1:], *self.sets)

    @property
    def values_if_unused(self) -> Settings:
        """The values that follow if the topic is not used. Only a topic that is a yes/no field has any."""
        is_switch = len(self.means) == 1 and isinstance(self.means[0].value, bool)
        return (Setting(self.means[0].field, not self.means[0].value),) if is_switch else ()

    @property
    def cases(self) -> tuple[Settings, ...]:
        """The values from which it follows that the topic is used."""
        return (self.means, *self.includes) if self.means else self.includes

    @property
    def subjects(self) -> set[str]:
        """The fields that the topic is about, without those that only limit its scope."""
        return {setting.field for setting in self.sets} | {case[-1].field for case in self.cases}


@per_catalogue
def topic_definitions() -> Mapping[str, TopicDefinition]:
    """Return the definition of each topic that has one, in the order of the topics' names."""
    by_topic: dict[str, TopicDefinition] = {}
    for definition in sorted(table("topic_fields"), key=lambda entry: entry.topic):
        users_definition = by_topic.get(definition.topic)
        by_topic[definition.topic] = definition if users_definition is None else _join(users_definition, definition)
    return by_topic


def _join(users_definition: TopicDefinition, built_in: TopicDefinition) -> TopicDefinition:
    """Return the definition of a topic that a user's pack has too. It stands for the fields of both."""
    built_in_fields = {setting.field for setting in built_in.values_if_used}
    sets = [setting for setting in users_definition.values_if_used if setting.field not in built_in_fields]
    includes = [case for case in users_definition.cases if case not in built_in.cases]
    return built_in._replace(sets=(*built_in.sets, *sets), includes=(*built_in.includes, *includes))


class FactOwners(NamedTuple):
    """The facts of a deployment and those of each of its nodes."""

    whole: Facts
    nodes: Sequence[Facts]

    def of(self, field: str) -> Sequence[Facts]:
        """Return the facts of each node for a node's field, and otherwise the deployment's own."""
        return self.nodes if FIELDS[field].listing else (self.whole,)

    def meeting(self, test: Test) -> list[Facts]:
        """Return the facts in which a condition on one field holds."""
        return [facts for facts in self.of(test.field) if meets(facts, test.field, test)]

    def have(self, settings: Settings) -> bool:
        """Return whether each value is the deployment's or some node's."""
        return all(self.meeting(setting.test) for setting in settings)

    def show(self, definition: TopicDefinition) -> bool:
        """Return whether the fields say that a topic is used."""
        return any(map(self.have, definition.cases))

    def contradict(self, setting: Setting) -> bool:
        """Return whether the deployment, or every node, says the opposite of a value."""
        return 0 < len(self.meeting(setting.contradiction)) == len(self.of(setting.field))


def add_fields_of_topics(owners: FactOwners, *, dispute: bool) -> bool:
    """Add the values that the stated topics stand for, in place, and return whether anything changed.

    With `dispute`, a topic and a field that contradict each other both become unknown, as when two sources disagree.
    """
    changed = _doubt_displaced_topics(owners.whole)
    for topic in sorted(topic_definitions().keys() & owners.whole.keys()):
        definition, fact = topic_definitions()[topic], owners.whole[topic]
        if isinstance(fact, Unknown) or fact is UNSTATED:
            continue
        if contradicting := contradictions(definition, owners):
            if dispute:
                _dispute(topic, contradicting, owners)
                changed = True
        elif not is_used(fact):
            for setting in definition.values_if_unused:
                changed |= _add(setting, with_reason(fact.sources, BY_UNUSED_TOPIC), owners)
        elif not owners.show(definition):
            for setting in definition.values_if_used:
                if not owners.meeting(setting.test):
                    changed |= _add(setting, with_reason(fact.sources, BY_TOPIC), owners)
    return changed


def _doubt_displaced_topics(facts: Facts) -> bool:
    """Make a built-in topic unknown if a user's topic took its name and is used. Otherwise it would count as unused."""
    changed = False
    for name, displaced in displaced_names().items():
        if name.startswith(TOPIC_PREFIX) and name in facts and is_used(facts[name]) and displaced not in facts:
            facts[displaced] = Unknown(f"your own pack gives `{name}` another kind", facts[name].sources)
            changed = True
    return changed


def contradictions(definition: TopicDefinition, owners: FactOwners) -> list[Test]:
    """Return the conditions on fields that hold and contradict what is stated of a topic."""
    if not is_used(owners.whole[definition.topic]):
        return [case[-1].test for case in definition.cases if owners.have(case)]
    if owners.show(definition):
        return []
    return [setting.contradiction for setting in definition.values_if_used if owners.contradict(setting)]


def _add(setting: Setting, sources: tuple[Source, ...], owners: FactOwners) -> bool:
    if isinstance(setting.value, TopicValue):
        # A derived fact copies the value.
        return False
    lacking = [facts for facts in owners.of(setting.field) if may_be_derived(facts.get(setting.field))]
    for facts in lacking:
        facts[setting.field] = Absent(sources) if isinstance(setting.value, Absence) else Known(setting.value, sources)
    return bool(lacking)


def _dispute(topic: str, contradicting: Sequence[Test], owners: FactOwners) -> None:
    places = [(owners.whole, topic), *((facts, test.field) for test in contradicting for facts in owners.meeting(test))]
    details = dict.fromkeys(describe_stated_fact(field, facts[field]) for facts, field in places)
    sources = dict.fromkeys(source for facts, field in places for source in facts[field].sources)
    unknown = Unknown(f"{DISAGREE}: {'; '.join(details)}", tuple(sources))
    for facts, field in places:
        facts[field] = unknown


def is_used(fact: Fact) -> bool:
    """Return whether a fact says that its topic is used."""
    return isinstance(fact, Known) and fact.value is not False


def meets(facts: Mapping[str, Fact], field: str, test: Condition) -> bool:
    """Return whether a condition on one field is known to hold."""
    fact = facts.get(field)
    return isinstance(fact, (Known, Absent)) and fits(test, {field: fact.value if isinstance(fact, Known) else ABSENT})


def may_be_derived(fact: Fact | None) -> bool:
    """Return whether a derived value may take the place of a fact. It never overrides a conflict between sources."""
    return fact is None or (isinstance(fact, Unknown) and not fact.sources and not fact.disputed)


def with_reason(sources: Sequence[Source], why: str) -> tuple[Source, ...]:
    """Return the sources of a fact that was derived, for this reason, from one with these sources."""
    return tuple(source._replace(place=f"{source.place}: {why}" if source.place else why) for source in sources)


def describe_stated_fact(field: str, fact: Fact) -> str:
    """Describe one side of a contradiction, with the place where it is stated."""
    value = spell_value(fact.value) if isinstance(fact, Known) else "none"
    where = f" in {fact.sources[0]}" if fact.sources else ""
    return f"`{field if field.startswith(TOPIC_PREFIX) else field.partition('.')[2]}: {value}`{where}"
