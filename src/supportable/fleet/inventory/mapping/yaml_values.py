"""Read scalars, lists and pairs from the YAML tree of a mapping, recording a problem for any other shape."""

from supportable.files.yaml_checks import Problems, one_of, place_of, required_scalar
from supportable.files.yaml_nodes import YamlList, YamlMapping, YamlNode, YamlScalar, as_list


def words_at(table: YamlMapping, key: str, problems: Problems) -> tuple[str, ...]:
    """Return the scalar, or list of scalars, under a key."""
    nodes = as_list(table.get(key))
    if not all(isinstance(item, YamlScalar) for item in nodes):
        problems.add(f"`{key}` must be a list of words", place_of(table, key), f'write `{key}: ["-", "n/a"]`')
    return tuple(item.text for item in nodes if isinstance(item, YamlScalar))


def parse_labels(table: YamlMapping, problems: Problems) -> dict[str, str]:
    """Return the column of each label. In a plain list, each column is its own label."""
    node = table.get("labels")
    if isinstance(node, YamlScalar | YamlList):
        return {word: word for word in words_at(table, "labels", problems)}
    column_by_label = {}
    for name, value in pairs_at(table, "labels", problems):
        if isinstance(value, YamlScalar) and value.text:
            column_by_label[name.text] = value.text
        else:
            problems.add(f"the label `{name.text}` is not a column", value.place, f"write `labels: {{{name.text}: COLUMN}}`")
    return column_by_label


def pairs_at(table: YamlMapping, key: str, problems: Problems) -> list[tuple[YamlScalar, YamlNode]]:
    """Return the key-value pairs under a key; empty if the key is missing."""
    node = table.get(key)
    if node is None or (isinstance(node, YamlScalar) and not node.text):
        return []
    if not isinstance(node, YamlMapping):
        problems.add(f"`{key}` must be a mapping", node.place, f"write `{key}: {{NAME: value}}`")
        return []
    return node.pairs


def word_at(table: YamlMapping, key: str, problems: Problems, choices: tuple[str, ...] = ()) -> str:
    """Return the required scalar under a key. `choices` has the allowed words, if there is a fixed choice."""
    node = required_scalar(table, key, problems, f"write `{key}: {choices[0]}`" if choices else None)
    text = node.text if node is not None else ""
    return one_of(text, choices, table, key, problems) if choices else text


def optional_word_at(table: YamlMapping, key: str, problems: Problems, choices: tuple[str, ...] = ()) -> str | None:
    """Return the scalar under a key, or `None` if the key is missing."""
    return word_at(table, key, problems, choices) if table.get(key) is not None else None
