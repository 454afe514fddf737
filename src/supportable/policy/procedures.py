"""The tables `procedures` and `new_system_settings` of the vocabularies: how vendors want a change carried out."""

from __future__ import annotations

from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.vocabulary import ranked, table


class Procedure(NamedTuple):
    """How `field` is changed where `before` and `after` hold, and who says so.

    `title` has `{value}` and `{nodes}`. `beside`: it is done on a new cluster; others do not fit where one is built anyway. `next_only`:
    it leads to the next release alone. It takes `times` the `work` of the model, or the field's own. `order` is said in place of a path.
    """

    field: str
    before: Condition
    after: Condition
    how: str
    source: str
    title: str
    beside: bool
    next_only: bool
    work: str
    times: int
    order: str
    rank: int


class Setting(NamedTuple):
    """A setting of each node with which a new system does not come, and that is made while it is set up."""

    after: Condition
    field: str
    value: bool
    how: str
    source: str


def procedures() -> tuple[Procedure, ...]:
    """Return the procedures; the first that fits a change counts."""
    return ranked("procedures")


def new_system_settings() -> tuple[Setting, ...]:
    """Return the settings that go with a change of the operating system."""
    return table("new_system_settings")
