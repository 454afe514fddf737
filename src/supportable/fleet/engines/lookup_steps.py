"""The compiled form of conditions, which `lookup.py` makes and `run_tables.py` runs.

Each *step* computes one *input*: an array with a small number, a *code*, for each row. Later steps and tables refer to an input by the
index of its step. A truth is 0 (false), 1 (unknown) or 2 (true). A *listing* is a list in a deployment, such as its nodes.
"""

from typing import Any, NamedTuple

import numpy as np
from numpy.typing import NDArray


class FieldCodes(NamedTuple):
    """The class of a field's value."""

    field: str


class DeploymentCodes(NamedTuple):
    """An input of the whole deployment, for each item of a listing."""

    input: int


class SizeCodes(NamedTuple):
    """The size of a listing: twice the position of its item count among `bounds`, plus one if the listing is complete.

    With the bounds (2, 3), the codes 0 and 1 mean fewer than 2 items, 2 and 3 exactly 2, and 4 and 5 at least 3.
    """

    listing: str
    bounds: tuple[int, ...]


class OddCodes(NamedTuple):
    """The truth of "the listing has an odd number of items"."""

    listing: str


class SameCodes(NamedTuple):
    """The truth of the condition `same`: all items of a listing have the same value in this field."""

    field: str


class ItemTestCodes(NamedTuple):
    """The truth of one condition on the items of a listing, computed in the listing's own layer."""

    listing: str
    slot: int


class TableCodes(NamedTuple):
    """The table entry at the index given by the sum of each input's code times its stride."""

    inputs: tuple[int, ...]
    strides: tuple[int, ...]
    table: NDArray[Any]


class JoinCodes(NamedTuple):
    """The least (or the greatest) of several truths."""

    inputs: tuple[int, ...]
    least: bool


LookupStep = FieldCodes | DeploymentCodes | SizeCodes | OddCodes | SameCodes | ItemTestCodes | TableCodes | JoinCodes


class GroupTable(NamedTuple):
    """A table with one row of words per combination of input codes: first the formulas that are not false, then those that are true."""

    inputs: tuple[int, ...]
    strides: tuple[int, ...]
    table: NDArray[np.uint64]


class LookupLayer(NamedTuple):
    """All that evaluates the conditions on the deployment, or those on the items of one listing.

    `steps` compute the inputs, in order. `words` 64-bit words hold one bit for each formula.
    `constant` is like a row of a group's table, for the parts that read no input.
    """

    steps: tuple[LookupStep, ...]
    groups: tuple[GroupTable, ...]
    words: int
    constant: NDArray[np.uint64]
