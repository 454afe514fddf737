"""Write indented JSON quickly. In Python 3.11, `json.dumps` with `indent` takes half the run time of a large report."""

from __future__ import annotations

import json
from json.encoder import encode_basestring as quoted


def indented(value: object) -> str:
    """Return what `json.dumps(value, indent=2, ensure_ascii=False)` does, and a newline. Keys must be strings."""
    return _written(value, "\n") + "\n"


def _written(value: object, newline: str) -> str:
    if isinstance(value, str):
        return quoted(value)
    if value is None:
        return "null"
    inner = newline + "  "
    if isinstance(value, dict):
        members = [f"{quoted(key)}: {quoted(part) if type(part) is str else _written(part, inner)}" for key, part in value.items()]
        return f"{{{inner}{f',{inner}'.join(members)}{newline}}}" if members else "{}"
    if isinstance(value, (list, tuple)):
        return f"[{inner}{f',{inner}'.join([_written(part, inner) for part in value])}{newline}]" if value else "[]"
    return str(value) if type(value) is int else json.dumps(value)
