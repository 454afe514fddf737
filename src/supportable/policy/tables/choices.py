"""The tables `choices`, `ask_first` and `ask_last` of the vocabularies: what an interview asks, and which answers it offers."""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.conditions import Condition
from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.vocabulary import ranked_table
from supportable.policy.tables.required_questions import FieldQuestion


class Choice(NamedTuple):
    """An option's text and the facts that it states. `none` means known to be absent."""

    text: str
    facts: Mapping[str, Value]

    def as_values(self) -> dict[str, Value | Absence]:
        """Return the facts as a deployment holds them."""
        return {field: ABSENT if value == "none" else value for field, value in self.facts.items()}


class FieldChoices(NamedTuple):
    """The options for `field` where `when` holds: explicit `options`, `values`, or the values of `families`.

    Without any of these, every value of the field is offered. `none` is the text for "absent".
    """

    field: str
    when: Condition
    options: tuple[Choice, ...]
    values: tuple[str, ...]
    families: tuple[str, ...]
    none: str
    rank: int


def choices_of(field: str) -> list[FieldChoices]:
    """Return the entries about a field; the first that fits counts."""
    return [entry for entry in ranked_table("choices") if entry.field == field]


def first_questions() -> tuple[FieldQuestion, ...]:
    """Return the questions asked before the operating system and cluster software, because they narrow those down."""
    return ranked_table("ask_first")


def last_questions() -> tuple[FieldQuestion, ...]:
    """Return the questions asked before answering "supported", because they decide which common mistakes are listed."""
    return ranked_table("ask_last")
