"""Gives fields other names wherever a rule, a table or a text mentions them.

>>> rename_fields({"cluster.sbd": ("Set {cluster.sbd}.", "cluster.sbd_devices")}, {"cluster.sbd": "cluster.built_in.sbd"})
{'cluster.built_in.sbd': ('Set {cluster.built_in.sbd}.', 'cluster.sbd_devices')}
"""

import re
from collections.abc import Mapping
from pickle import dumps, loads
from typing import Any

_DOTTED_NAME = re.compile(r"[\w-]+(?:\.[\w-]+)+")


def rename_fields[Value](value: Value, new_names: Mapping[str, str]) -> Value:
    """Return a copy of nested records, collections and pickled tables, with `new_names` in place of the old ones."""

    def rename(part: Any) -> Any:
        if type(part) is str:
            return _DOTTED_NAME.sub(lambda name: new_names.get(name[0], name[0]), part) if "." in part else part
        if isinstance(part, bytes) and part:
            return dumps(rename(loads(part)))  # noqa: S301 - from our own cache
        if isinstance(part, dict):
            return {rename(key): rename(entry) for key, entry in part.items()}
        if isinstance(part, tuple) and hasattr(part, "_fields"):
            return type(part)(*map(rename, part))
        if isinstance(part, (tuple, list, set, frozenset)):
            return type(part)(map(rename, part))
        return part

    renamed: Value = rename(value) if new_names else value
    return renamed
