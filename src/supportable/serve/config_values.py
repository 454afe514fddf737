"""Reads single values from the YAML of the console's configuration file, and checks them.

No function raises an error. A wrong value is added to `problems` with its place in the file, and reading goes on, so that one run
reports all mistakes. The caller must not use the values if there are problems.
"""

import re
from collections.abc import Iterable
from pathlib import Path

from supportable.errors import reason_of
from supportable.files.addresses import address_problem
from supportable.files.decoding import secret_text
from supportable.files.yaml_checks import Problems, check_keys, place_of, required_scalar
from supportable.files.yaml_nodes import YamlMapping, YamlNode, YamlScalar, as_list


def table(node: YamlNode, keys: Iterable[str], problems: Problems) -> YamlMapping:
    """Return a mapping that has only these keys."""
    if not isinstance(node, YamlMapping):
        problems.add("a mapping is expected here", node.place, f"its keys are {', '.join(keys)}")
        return YamlMapping([], node.place)
    check_keys(node, keys, problems)
    return node


def text(parent: YamlMapping, key: str, problems: Problems, default: str | None = None) -> str:
    """Return the text of a key, which is required unless there is a default."""
    if default is not None and parent.get(key) is None:
        return default
    scalar = required_scalar(parent, key, problems)
    return scalar.text.strip() if scalar else ""


def texts(parent: YamlMapping, key: str, problems: Problems) -> tuple[str, ...] | None:
    """Return the texts of a list, or `None` if the key is absent. An empty list is a problem: it could be read as "all" or as "none"."""
    if (node := parent.get(key)) is None:
        return None
    values = tuple(" ".join(item.text.split()) if isinstance(item, YamlScalar) else "" for item in as_list(node))
    if not values or not all(values):
        problems.add(f"`{key}` is empty or has an item that is not text", node.place, f"write `{key}: [first, second]`, or remove the key")
    return values


def url(parent: YamlMapping, key: str, problems: Problems) -> str:
    """Return a URL that is safe to send secrets to: HTTPS, or HTTP on this machine."""
    address = text(parent, key, problems)
    if address and (why := address_problem(address)):
        problems.add(f"`{key}` {why}", place_of(parent, key), "write a URL such as https://host.example.com")
    return address


def secret(parent: YamlMapping, key: str, problems: Problems, *, shortest: int = 1) -> str:
    """Return the one line of the file that a key names, relative to the configuration file."""
    name, place = text(parent, key, problems), place_of(parent, key)
    if not name:
        return ""
    try:
        content = secret_text((Path(place.file).parent / name).read_bytes())
    except (OSError, ValueError) as error:
        why = reason_of(error) if isinstance(error, OSError) else "its name is not valid"
        problems.add(f"the file of `{key}` cannot be read: {why}", place, "give the path of a file that holds only the secret")
        return ""
    has_control_or_undecodable = re.search(r"[\0-\x1f\ufffd]", content)
    if len(content) < shortest or has_control_or_undecodable:
        expectation = f"one line of at least {shortest} characters" if shortest > 1 else "one line of text"
        problems.add(f"the file of `{key}` must hold {expectation}", place, "put only the secret into it")
    return content
