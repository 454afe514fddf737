"""Parses conditions. An invalid one is reported and becomes `never`, so that parsing can continue."""

from collections.abc import Callable, Sequence
from functools import partial

from supportable.facts import conditions
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.fields import FIELDS, LISTINGS, TOPIC_PREFIX, TOPICS
from supportable.facts.scopes import topic_test
from supportable.facts.truth import FALSE, TRUE, UNKNOWN
from supportable.files.yaml_checks import Problems, typo_hint
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar, as_list

NEVER: conditions.Condition = conditions.Always(FALSE)
IF_EMPTY = {"holds": TRUE, "fails": FALSE, "unknown": UNKNOWN}


def parse_condition(node: YamlNode, problems: Problems) -> conditions.Condition:
    """Parse a condition. An invalid one is reported and becomes `never`."""
    if isinstance(node, YamlScalar):
        if node.text in ("always", "never"):
            return conditions.Always(TRUE if node.text == "always" else FALSE)
        problems.add(f"`{node.text}` is not a condition", node.place, "write `{field: value}`, `always` or `never`")
        return NEVER
    if isinstance(node, YamlList):
        problems.add("a list is not a condition", node.place, "write `all: [...]` or `any: [...]`")
        return NEVER
    if not node.pairs:
        problems.add("the condition is empty", node.place, "write `always` if that is intended")
        return NEVER
    return _join(conditions.All, [_parse_pair(key, value, problems) for key, value in node.pairs])


def _parse_pair(key: YamlScalar, node: YamlNode, problems: Problems) -> conditions.Condition:
    parse = _FORMS.get(key.text)
    if parse is not None:
        return parse(node, problems)
    if key.text in FIELDS:
        return parse_field_test(key.text, node, problems)
    hint = typo_hint(key.text, [*FIELDS, *_FORMS], "All fields: `supportable facts --fields`")
    problems.add(f"unknown field `{key.text}`", key.place, hint)
    return NEVER


def parse_field_test(field: str, node: YamlNode, problems: Problems) -> conditions.Condition:
    """Return the condition on one field: a value, a list of values, or a mapping of operators."""
    if isinstance(node, YamlScalar):
        return conditions.Is(field, _parse_values(field, [node], problems))
    if isinstance(node, YamlList):
        return conditions.Is(field, _parse_values(field, node.items, problems))
    parts: list[conditions.Condition] = []
    for key, value in node.pairs:
        if key.text in conditions.OPERATORS:
            bound = _parse_values(field, [value], problems)
            if bound and bound[0] is not ABSENT:
                parts.append(conditions.Order(field, key.text, bound[0]))
            elif bound:
                problems.add("`none` cannot be compared by order", value.place, "compare with a value")
        elif key.text in ("is", "one_of"):
            parts.append(conditions.Is(field, _parse_values(field, as_list(value), problems)))
        elif key.text in ("is_not", "none_of"):
            parts.append(conditions.Not(conditions.Is(field, _parse_values(field, as_list(value), problems))))
        elif key.text == "family":
            parts.append(_parse_families(field, value, problems))
        elif key.text == "present" and isinstance(value, YamlScalar) and value.text in ("true", "false"):
            parts.append(conditions.Present(field) if value.text == "true" else conditions.Not(conditions.Present(field)))
        else:
            hint = typo_hint(key.text, _OPERATOR_WORDS, f"operators: {', '.join(_OPERATOR_WORDS)}")
            problems.add(f"unknown operator `{key.text}`", key.place, hint)
    return _join(conditions.All, parts)


def _join(join: type[conditions.All | conditions.Any], parts: Sequence[conditions.Condition]) -> conditions.Condition:
    """Join the parts. If there are none, all were invalid."""
    if not parts:
        return NEVER
    return parts[0] if len(parts) == 1 else join(tuple(parts))


_OPERATOR_WORDS = ("is", "is_not", "one_of", "none_of", *conditions.OPERATORS, "present", "family")


def _parse_families(field: str, node: YamlNode, problems: Problems) -> conditions.Condition:
    """Return "is any release of one of these families"."""
    parts: list[conditions.Condition] = []
    known = FIELDS[field].family_names
    for name in as_list(node):
        text = name.text if isinstance(name, YamlScalar) else ""
        if FIELDS[field].family(text):
            parts.append(conditions.Order(field, "at_least", FIELDS[field].family(text)[0]))
        else:
            hint = typo_hint(text, known, f"families: {', '.join(known) or 'none'}")
            problems.add(f"`{text}` is not a family of `{field}`", name.place, hint)
    return _join(conditions.Any, parts)


def parse_scope(entry: YamlMapping, key: str, problems: Problems) -> conditions.Condition:
    """Return the condition under `key`, which is evaluated for one node at a time. Without the key, it always holds."""
    node = entry.get(key)
    return conditions.Always(TRUE) if node is None else parse_node_condition(node, key, problems)


def parse_node_condition(node: YamlNode, key: str, problems: Problems) -> conditions.Condition:
    """Return a condition that stands under `key`, and is evaluated for one node at a time."""
    condition = parse_condition(node, problems)
    if any(
        isinstance(part, (conditions.Every, conditions.Some, conditions.Same, conditions.Count, conditions.InMatrix))
        for part in conditions.walk(condition)
    ):
        problems.add(f"`{key}` is evaluated for one node at a time", node.place, "use the field directly: `{nodes.virtual: true}`")
    return condition


def parse_topics(node: YamlNode | None, problems: Problems) -> tuple[str, ...]:
    """Return the fields for a topic name or a list of them."""
    topics = []
    for name in as_list(node):
        text = name.text if isinstance(name, YamlScalar) else ""
        if TOPIC_PREFIX + text in TOPICS:
            topics.append(TOPIC_PREFIX + text)
        else:
            known = (topic.removeprefix(TOPIC_PREFIX) for topic in TOPICS)
            problems.add(f"unknown topic `{text}`", name.place, typo_hint(text, known, "a vocabulary defines it under `topics:`"))
    return tuple(topics)


def _parse_values(field: str, nodes: list[YamlNode], problems: Problems) -> tuple[Value | Absence, ...]:
    values: list[Value | Absence] = []
    for node in nodes:
        if not isinstance(node, YamlScalar):
            problems.add(f"`{field}` must be compared with plain values", node.place)
            continue
        try:
            values.append(FIELDS[field].parse(node.text))
        except ValueError as error:
            choices = FIELDS[field].values
            hint = typo_hint(node.text, choices, f"values of `{field}`: {', '.join(choices) or FIELDS[field].kind}")
            problems.add(str(error), node.place, hint)
    return tuple(values)


def _parse_all_or_any(join: type[conditions.All | conditions.Any], node: YamlNode, problems: Problems) -> conditions.Condition:
    if not isinstance(node, YamlList) or not node.items:
        problems.add("`all` and `any` take a list of conditions", node.place, "write `all: [{field: value}, ...]`")
        return NEVER
    return join(tuple(parse_condition(part, problems) for part in node.items))


def _parse_every_or_some(node: YamlNode, problems: Problems, word: str) -> conditions.Condition:
    if_empty = UNKNOWN
    pairs = node.pairs if isinstance(node, YamlMapping) else []
    other_pairs = []
    for key, value in pairs:
        if key.text == "if_empty" and word == "every":
            if not isinstance(value, YamlScalar) or value.text not in IF_EMPTY:
                problems.add("`if_empty` must be `holds`, `fails` or `unknown`", value.place)
            else:
                if_empty = IF_EMPTY[value.text]
        else:
            other_pairs.append((key, value))
    if len(other_pairs) != 1 or other_pairs[0][0].text not in LISTINGS:
        hint = f"write `{word}: {{nodes: {{...}}}}`; listings: {', '.join(LISTINGS)}"
        problems.add(f"`{word}` takes one listing and a condition", node.place, hint)
        return NEVER
    listing, condition_node = other_pairs[0]
    condition = parse_condition(condition_node, problems)
    return conditions.Every(listing.text, condition, if_empty) if word == "every" else conditions.Some(listing.text, condition)


def _parse_same(node: YamlNode, problems: Problems) -> conditions.Condition:
    if not isinstance(node, YamlScalar) or node.text not in FIELDS or FIELDS[node.text].listing is None:
        text = node.text if isinstance(node, YamlScalar) else ""
        hint = typo_hint(text, [name for name in FIELDS if FIELDS[name].listing], "for example `same: nodes.os.release`")
        problems.add("`same` takes a field of a listing", node.place, hint)
        return NEVER
    return conditions.Same(node.text)


_COUNT_MESSAGE = "`count` takes a listing, an operator and a whole number"
_COUNT_HINT = (
    f"the operators are {', '.join(conditions.OPERATORS)}; for exactly two, write `count: {{nodes: {{at_least: 2, at_most: 2}}}}`; "
    "or write `count: {nodes: odd}`"
)


def _parse_count(node: YamlNode, problems: Problems) -> conditions.Condition:
    problems_before = len(problems)
    parts: list[conditions.Condition] = []
    for listing, test in node.pairs if isinstance(node, YamlMapping) else []:
        if listing.text in LISTINGS and isinstance(test, YamlScalar) and test.text in conditions.PARITIES:
            parts.append(conditions.Count(listing.text, test.text, 0))
        for operator, bound in test.pairs if isinstance(test, YamlMapping) else []:
            if (
                listing.text in LISTINGS
                and operator.text in conditions.OPERATORS
                and isinstance(bound, YamlScalar)
                and bound.text.isdigit()
            ):
                parts.append(conditions.Count(listing.text, operator.text, int(bound.text)))
            else:
                problems.add(_COUNT_MESSAGE, operator.place, _COUNT_HINT)
    if not parts and len(problems) == problems_before:
        problems.add(_COUNT_MESSAGE, node.place, _COUNT_HINT)
    return _join(conditions.All, parts)


def _parse_in_matrix(node: YamlNode, problems: Problems) -> conditions.Condition:
    if not isinstance(node, YamlScalar):
        problems.add("`in_matrix` takes the name of a matrix", node.place)
        return NEVER
    return conditions.InMatrix(node.text)


_FORMS: dict[str, Callable[[YamlNode, Problems], conditions.Condition]] = {
    "all": partial(_parse_all_or_any, conditions.All),
    "any": partial(_parse_all_or_any, conditions.Any),
    "not": lambda node, problems: conditions.Not(parse_condition(node, problems)),
    "every": partial(_parse_every_or_some, word="every"),
    "some": partial(_parse_every_or_some, word="some"),
    "same": _parse_same,
    "count": _parse_count,
    "in_matrix": _parse_in_matrix,
    "uses": lambda node, problems: _join(conditions.All, [topic_test(topic) for topic in parse_topics(node, problems)]),
}
