"""The record of a fix: the instruction, the values that it sets, its impact, and what comes first."""

from enum import StrEnum
from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.fact import Absence, Value


class Impact(StrEnum):
    """What a change does to a healthy, running cluster, the mildest first."""

    NONE = "none"
    FAILOVER = "failover"
    NODE_RESTART = "node-restart"
    CLUSTER_STOP = "cluster-stop"
    IRREVERSIBLE = "irreversible"

    @property
    def label(self) -> str:
        """The name that people read."""
        return self.replace("-", " ")


class Effects(NamedTuple):
    """What a pack states about a fix besides its instruction."""

    sets: tuple[tuple[str, tuple[Value | Absence, ...]], ...] = ()
    """The fields that it changes, each with the values that it offers, the preferred one first."""
    impact: Impact | None = None
    first: str = ""
    """The precautions, as sentences."""

    @property
    def needs_healthy_cluster(self) -> bool:
        """Whether the fix interrupts something, or does so without its precautions."""
        return bool(self.first) or self.impact not in (None, Impact.NONE)

    def describe_impact(self) -> str:
        """Return the words that follow "Impact:"."""
        if self.impact is None:
            return "not stated"
        if self.impact is Impact.NONE and self.first:
            return "none, if you do the first step"
        return self.impact.label


NOT_STATED = Effects()


class Fix(NamedTuple):
    """An instruction and its effects."""

    text: str
    effects: Effects = NOT_STATED

    def begin_with(self, words: str) -> Fix:
        """Return the fix with some words before all that it says."""
        if self.effects.first:
            return self._replace(effects=self.effects._replace(first=f"{words} {self.effects.first}"))
        return self._replace(text=f"{words} {self.text}")

    def describe(self) -> str:
        """Return the whole fix as one text, so that no format shows a command without its warning.

        >>> Fix("Test it.", Effects(impact=Impact.NODE_RESTART, first="First back up.")).describe()
        'First back up. Test it. Impact: node restart.'
        """
        steps = f"{self.effects.first} {self.text}".strip()
        if self.effects.impact is None:
            return steps
        return f"{steps} Impact: {self.effects.describe_impact()}."


FixesFor = tuple[tuple[Condition, Fix], ...]
"""Fixes for certain systems, each with the condition that selects it."""
