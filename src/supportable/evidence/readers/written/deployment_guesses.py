"""Tells a deployment file that has only guessed keys from other programs' YAML and JSON, which also have a `name` and a `version`.

A guessed key is one that users try without reading the documentation, such as `database: PostgreSQL 16` for `workload.product`.
"""

import re

from supportable.errors import Place
from supportable.evidence.readers.reader import Evidence
from supportable.evidence.readers.written.deployment_details import KeyLine
from supportable.evidence.readers.written.deployment_keys import NOTE_KEYS
from supportable.evidence.readers.written.deployment_lines import read_lines, read_lines_of_nodes
from supportable.facts.field_names import CLUSTER_SOFTWARE, NODES, OS_RELEASE
from supportable.files.strict_yaml import parse_yaml_tree
from supportable.files.yaml_nodes import YamlMapping, YamlScalar
from supportable.names.aliases import PRODUCT_KINDS, choose_field, closest_alias
from supportable.products.catalogue import is_appliance

_CLUSTER_KEYS = ("nodes", "hosts", "cluster")
_JSON_PAIR = re.compile(r'"(\w[\w .-]{0,40})" ?: ?"?([^"{}\[,\n]{0,300})')
_YAML_PAIR = re.compile(r"""(?m)^[ \t"'-]*+(\w[\w .-]{0,40})["']?:([^#\n]{0,300})""")


def is_guessed_file(evidence: Evidence, *, has_data_suffix: bool) -> bool:
    """Whether a mapping names a product, and at least half of its keys are known.

    Unless the file `has_data_suffix` (it ends in `.yaml`, `.yml` or `.json`), it must also have a key for the cluster or its nodes, or a
    near miss of one.
    """
    tree, _ = parse_yaml_tree(evidence.text, evidence.name)
    is_broken_json = tree is None and evidence.name.lower().endswith(".json")
    if tree is None and has_data_suffix:
        # Otherwise `--each` would skip a file with a typo.
        tree = _read_loosely(evidence, is_json=is_broken_json)
    if not isinstance(tree, YamlMapping):
        return False
    lines = read_lines(tree.pairs, "")
    unknown_lines = [line for line in lines if not (line.field or line.detail) and line.key.text.casefold() not in NOTE_KEYS]
    near_misses = set(filter(None, (closest_alias(line.key.text) for line in unknown_lines)))
    node_lines = read_lines_of_nodes(lines)
    # A person mistypes one key. Several similar ones are another program's.
    foreign_count = len(unknown_lines) - 1 if near_misses else len(unknown_lines)
    if 2 * foreign_count > len(lines) or not any(map(_names_a_product, (*lines, *node_lines))):
        return False
    if is_broken_json:
        # That is often a program's damaged output, so its name counts only beside several keys that are all known.
        has_data_suffix = len(lines) > 1 and not unknown_lines
    has_cluster_key = any(line.field in (NODES, CLUSTER_SOFTWARE) for line in lines)
    return has_data_suffix or has_cluster_key or not near_misses.isdisjoint(_CLUSTER_KEYS)


def _read_loosely(evidence: Evidence, *, is_json: bool) -> YamlMapping:
    """Return the keys and values of text that cannot be parsed, however they are nested."""
    place = Place(evidence.name)
    pattern = _JSON_PAIR if is_json else _YAML_PAIR
    pairs = pattern.findall(evidence.text)
    return YamlMapping([(YamlScalar(key, place), YamlScalar(value.strip(" \t\r\"'[],"), place)) for key, value in pairs], place)


def _names_a_product(line: KeyLine) -> bool:
    """Whether a line has a product with a number in it. Settings of other programs say `os: windows`, or have a section `postgresql`."""
    if line.field not in PRODUCT_KINDS or not any(map(str.isdigit, line.text)):
        return False
    return choose_field(line.text, PRODUCT_KINDS) is not None or (line.field == OS_RELEASE and is_appliance(line.text))
