"""The parts of a text that `parsing.py` recognises. `start` and `end` are offsets in the text."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from supportable.facts.fact import Absence, Value


class NameMention(NamedTuple):
    """A recognised part of a text: its offsets, the field values it states, and those it implies."""

    start: int
    end: int
    fields: Mapping[str, Value | Absence]
    implied: Mapping[str, Value | Absence] = {}


class Question(NamedTuple):
    """An ambiguous part of a text, with the facts of each thing that it may mean."""

    start: int
    end: int
    meanings: tuple[Mapping[str, Value | Absence], ...]


def find_last_value(mentions: Sequence[NameMention], field: str) -> str:
    """Return the value that the latest mention of a field states; empty if there is none."""
    return next((str(mention.fields[field]) for mention in reversed(mentions) if field in mention.fields), "")
