"""Parses the keys of a topic that relate it to fields: `means`, `ordinary`, `includes`, `sets` and `implies`.

A *topic* is something that a system uses. With this key, the topic `oracle-extended-cluster` follows from two fields:

    means: {workload.topology: real-application-clusters, cluster.geographically_dispersed: true}

A topic may have a number or version of its own. `FIELD: $1` gives a field that value, and is parsed as `TopicValue.VALUE`.
"""

from collections.abc import Iterator

from supportable.facts.conditions import Condition
from supportable.facts.derived import DerivationRule
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS, TOPIC_PREFIX, TOPICS
from supportable.facts.scopes import topic_test
from supportable.facts.topic_fields import BY_FIELD, BY_TOPIC, Setting, Settings, TopicDefinition, TopicValue
from supportable.files.yaml_checks import Problems, place_of
from supportable.files.yaml_nodes import YamlMapping, YamlNode, YamlScalar
from supportable.policy.parsing.parse_entries import is_field, pairs_of, value_of
from supportable.policy.parsing.parse_values import flag_of, mappings_of, tables_of

_ALLOWED_LISTINGS = (None, "nodes")
_LOWEST_PRIORITY = 10**9
"""The rank of the rules that every other rule overrides, such as those for what a topic only implies."""


def parse_definitions(file: YamlMapping, problems: Problems) -> list[TopicDefinition]:
    """Return the definition of each topic of a file that has `means`, `includes` or `sets`."""
    definitions = [_parse_definition(topic, entry, problems) for topic, entry in _list_topics(file)]
    return [definition for definition in definitions if definition.values_if_used or definition.includes]


def parse_rules_of_topics(file: YamlMapping) -> Iterator[DerivationRule]:
    """Yield the derived facts of a file's topics: a topic from its fields, the copy of its value, and what it implies."""
    for topic, entry in _list_topics(file):
        # Mistakes are reported with the definitions and the phrases.
        definition = _parse_definition(topic, entry, Problems())
        is_used: tuple[tuple[str, Condition], ...] = ((topic, topic_test(topic)),)
        for case in definition.cases:
            copied_field = next((setting.field for setting in case if isinstance(setting.value, TopicValue)), None)
            tests = tuple((setting.field, setting.test) for setting in case)
            yield DerivationRule(topic, True, tests, BY_FIELD, usual=False, value_of=copied_field, rank=_LOWEST_PRIORITY)
        for field, value in definition.values_if_used:
            if isinstance(value, TopicValue):
                yield DerivationRule(field, ABSENT, is_used, BY_TOPIC, usual=False, value_of=topic, rank=0)
        for field, value in values_from_topic(topic, entry, "implies"):
            if isinstance(value, TopicValue):
                yield DerivationRule(field, ABSENT, is_used, BY_TOPIC, usual=True, value_of=topic, rank=_LOWEST_PRIORITY)
            else:
                yield DerivationRule(field, value, is_used, BY_TOPIC, usual=True, value_of=None, rank=_LOWEST_PRIORITY)


def _list_topics(file: YamlMapping) -> Iterator[tuple[str, YamlMapping]]:
    topics = ((TOPIC_PREFIX + name.text, entry) for name, entry in mappings_of(file, "topics", Problems()))
    return ((topic, entry) for topic, entry in topics if topic in TOPICS)


def _parse_definition(topic: str, entry: YamlMapping, problems: Problems) -> TopicDefinition:
    has_meaning = entry.get("means") is not None
    means = _parse_case(topic, pairs_of(entry, "means", problems), problems) if has_meaning else ()
    includes = [_parse_case(topic, case.pairs, problems) for case in tables_of(entry, "includes", problems, optional=True)]
    sets = values_from_topic(topic, entry, "sets")
    if sets and (means or includes):
        hint = "put these values into `means`, or under `implies`"
        problems.add("a topic with `means` or `includes` cannot have `sets`", place_of(entry, "sets"), hint)
    ordinary = flag_of(entry, "ordinary", problems)
    if ordinary and not has_meaning:
        problems.add("only a topic with `means` can be `ordinary`", place_of(entry, "ordinary"), "write `means: {FIELD: VALUE}`")
    return TopicDefinition(topic, means, sets, tuple(case for case in includes if case), ordinary)


def _parse_case(topic: str, pairs: list[tuple[YamlScalar, YamlNode]], problems: Problems) -> Settings:
    """Return one combination of field values from which the topic follows. It is empty if one of the values is invalid."""
    problems_before = len(problems)
    settings = []
    for key, node in pairs:
        if not is_field(key.text, key.place, problems):
            continue
        if key.text in TOPICS or FIELDS[key.text].listing not in _ALLOWED_LISTINGS:
            problems.add(f"a topic cannot be defined by `{key.text}`", key.place, "use a field of the deployment or of its nodes")
        elif not _is_own_value(node):
            settings.append(Setting(key.text, value_of(key.text, node, problems)))
        elif _takes_value(key.text, topic) and FIELDS[key.text].listing is None:
            settings.append(Setting(key.text, TopicValue.VALUE))
        else:
            hint = "use a field of the deployment that is of the same kind as the topic"
            problems.add(f"`{key.text}` cannot have the value of this topic", node.place, hint)
    if len(problems) > problems_before:
        return ()
    has_value = any(isinstance(setting.value, TopicValue) for setting in settings)
    if pairs and TOPICS[topic].kind != "boolean" and not has_value:
        first_key, _ = pairs[0]
        problems.add("no field has the value of this topic", first_key.place, "write `FIELD: $1`")
        return ()
    return tuple(settings)


def values_from_topic(topic: str, entry: YamlMapping, key: str) -> Settings:
    """Return the values under `sets` or `implies` that follow from the topic alone, however it was stated.

    The others, such as a formula, need the words of the phrase that named the topic.
    """
    mapping = entry.get(key)
    if not isinstance(mapping, YamlMapping):
        return ()
    settings = []
    for name, node in mapping.pairs:
        field = name.text
        is_allowed_field = field in FIELDS and field not in TOPICS and FIELDS[field].listing in _ALLOWED_LISTINGS
        if not is_allowed_field or not isinstance(node, YamlScalar):
            continue
        if "$" not in node.text:
            settings.append(Setting(field, value_of(field, node, Problems())))
        elif _is_own_value(node) and _takes_value(field, topic):
            settings.append(Setting(field, TopicValue.VALUE))
    return tuple(settings)


def _is_own_value(node: YamlNode) -> bool:
    return isinstance(node, YamlScalar) and node.text == TopicValue.VALUE.value


def _takes_value(field: str, topic: str) -> bool:
    return TOPICS[topic].kind == FIELDS[field].kind and TOPICS[topic].kind in ("integer", "version")
