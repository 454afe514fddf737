"""Reads and makes several changes, one after the other."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from supportable.change.applying import changed
from supportable.change.checker import Checker
from supportable.change.parts import Change
from supportable.change.platforms import left_behind
from supportable.change.programs import change_programs
from supportable.change.reading import read_change
from supportable.change.upgrade import Upgrade, upgrades_of
from supportable.errors import UsageError
from supportable.facts.deployment import Deployment
from supportable.facts.fields import FIELDS
from supportable.policy.tables.moves import fields_reset_by
from supportable.policy.tables.platform_values import PlatformValue


class ChangesMade(NamedTuple):
    """The changed deployment, the changes as they were read, the upgrades among them, and what stayed on an old platform."""

    deployment: Deployment
    changes: list[Change]
    upgrades: list[Upgrade]
    left_behind: list[PlatformValue]


def make_changes(deployment: Deployment, texts: Sequence[str], checker: Checker) -> ChangesMade:
    """Make the changes in order; raise `UsageError` for one that is not understood."""
    if not texts:
        raise UsageError("no change was given", None, "give a product and its release, or FIELD=VALUE")
    changes, upgrades, all_left = [], [], []
    for words in texts:
        change = read_change(words, deployment, checker)
        if change.program:
            deployment, of_programs = change_programs(deployment, change)
            upgrades += of_programs
            change = change._replace(facts={field: value for field, value in change.facts.items() if FIELDS[field].listing})
        before = deployment
        for left in left_behind(before, change):
            change = change._replace(dropped=(*change.dropped, left.field, *fields_reset_by(left.field)))
            all_left.append(left)
        deployment = changed(before, change)
        changes.append(change)
        upgrades += upgrades_of(before, deployment, change)
    return ChangesMade(deployment, changes, upgrades, all_left)
