"""Merge normalised rows that describe the same deployment.

A fact on which rows disagree is unknown. A listing on which they disagree, including on whether it is complete, is unknown as a whole.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from supportable.facts.fields import FIELDS, LISTINGS
from supportable.facts.versions import version_key
from supportable.fleet.rows import KEY, absent_column, complete_column

_ABSENT, _COMPLETE = absent_column(""), complete_column("")


def merge_rows(rows: Sequence[Mapping[str, Any]]) -> tuple[dict[str, Any], tuple[str, ...]]:
    """Return the merged row, and the columns on which the rows disagree.

    >>> one, other = {"key": "a", "cluster.name": "x"}, {"key": "a", "cluster.name": "y", "cluster.failback": True}
    >>> merge_rows([one, other])
    ({'key': 'a', 'cluster.failback': True}, ('cluster.name',))
    """
    merged: dict[str, Any] = {KEY: rows[0][KEY]}
    disagreements = []
    # An absent field may have only its `|absent` column.
    names = dict.fromkeys(name.removesuffix(_ABSENT).removesuffix(_COMPLETE) for row in rows for name in row if name != KEY)
    for name in names:
        stating = [row for row in rows if row.get(name) is not None or row.get(absent_column(name)) is True]
        if name in LISTINGS:
            known = [row for row in rows if row.get(name) is not None or row.get(complete_column(name)) is True]
            if not known:
                continue
            if all(_same_items(row, known[0], name) for row in known):
                merged[name] = known[0].get(name)
                merged[complete_column(name)] = known[0].get(complete_column(name)) is True
            else:
                disagreements.append(name)
                merged[complete_column(name)] = False
        elif stating and len({_comparable(name, row.get(name)) for row in stating}) == 1:
            if stating[0].get(name) is None:
                merged[absent_column(name)] = True
            else:
                merged[name] = stating[0][name]
        elif stating:
            disagreements.append(name.partition("|")[0])
    return merged, tuple(disagreements)


def _same_items(first_row: Mapping[str, Any], other: Mapping[str, Any], name: str) -> bool:
    complete = complete_column(name)
    return first_row.get(name) == other.get(name) and (first_row.get(complete) is True) == (other.get(complete) is True)


def _comparable(name: str, value: Any) -> object:
    if name in FIELDS and FIELDS[name].kind == "version" and isinstance(value, str):
        return version_key(value) or value
    return value
