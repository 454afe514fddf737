"""Writes arbitrary text, such as the column titles of a spreadsheet, as keys and values of a generated YAML file.

>>> print(keys_text(["host", "OS name", "no"]))
[host, "OS name", "no"]
"""

import re
from collections.abc import Sequence

_PLAIN_KEY = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]*")
YAML_WORDS = {"true", "false", "yes", "no", "on", "off", "null", "none", "y", "n"}
"""Words that are quoted, because YAML 1.1 or a deployment file would read them as a boolean or as no value."""


def keys_text(names: Sequence[str]) -> str:
    """Return one name, or a list of several."""
    return key_text(names[0]) if len(names) == 1 else f"[{', '.join(map(key_text, names))}]"


def key_text(text: str) -> str:
    """Return a name, in quotes only where YAML needs them."""
    return text if _PLAIN_KEY.fullmatch(text) and text.lower() not in YAML_WORDS else quoted(text)


def quoted(text: str) -> str:
    """Return a double-quoted YAML string with non-printable characters escaped."""
    return '"' + "".join(map(_escape, text)) + '"'


def _escape(character: str) -> str:
    if character in '"\\':
        return f"\\{character}"
    return character if character.isprintable() else f"\\U{ord(character):08X}"
