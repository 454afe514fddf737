"""The vocabulary tables `involved`, `questions`, `node_differences` and `not_covered`.

They define which issuer must answer what before a deployment is called supported. If no clause answers a question, the answer lists it:
silence is never support.
"""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition
from supportable.facts.fact import Absence, Value
from supportable.facts.vocabulary import ranked_table, table

UNRELEASED = "unreleased-update"
"""The value of `answers` for a statement about releases and updates that do not exist, or not yet."""


class Involvement(NamedTuple):
    """An issuer is involved where one of these conditions holds for known facts."""

    issuer: str
    alternatives: tuple[Condition, ...]


class RequiredQuestion(NamedTuple):
    """A question that must be answered where `when` holds. Of several with one id, the first that applies counts.

    A clause answers it if it applies, holds, and requires all of `requires` or one of `requires_any`, or reads all of `reads` or one of
    `reads_any`; or if it lists the question in `answers`. `life_cycle`: whether the clause must give end-of-support dates. `fine` is
    shown if the answer is yes, and `ends` with its end date. `system`: skipped if the operating system's vendor is not involved.
    `by_product`: documents answer it per product, so silence on the product is a separate gap. `confirmed_by` is a yes/no field,
    stated or assumed, that answers it where no clause does and no table is silent.
    """

    id: str
    question: str
    why: str
    when: Condition
    requires: tuple[str, ...]
    reads: tuple[str, ...]
    reads_any: tuple[str, ...]
    requires_any: tuple[str, ...]
    life_cycle: bool | None
    fine: str
    ends: str
    system: bool
    by_product: bool
    rank: int
    confirmed_by: str = ""


class FieldQuestion(NamedTuple):
    """A question about one field, and where it is asked."""

    field: str
    text: str
    when: Condition
    rank: int


class NotCovered(NamedTuple):
    """How to ask whether a value of a field is supported; without `value`, any value. `text` may contain `{value}`."""

    field: str
    value: Value | Absence | None
    text: str


@per_catalogue
def involved_issuers() -> Mapping[str, tuple[Condition, ...]]:
    """Return the condition under which each issuer is involved. By default, that is where one of its clauses definitely applies."""
    conditions: dict[str, tuple[Condition, ...]] = {}
    for entry in table("involved"):
        conditions[entry.issuer] = (*conditions.get(entry.issuer, ()), *entry.alternatives)
    return conditions


def required_questions() -> tuple[RequiredQuestion, ...]:
    """Return the questions in the order in which an answer lists them."""
    return ranked_table("questions")


def node_differences() -> tuple[FieldQuestion, ...]:
    """Return the fields in which nodes rarely differ. If they do, a requirement that compares them must apply."""
    return ranked_table("node_differences")


def not_covered_text(field: str, value: Value | Absence) -> str | None:
    """Return the question whether a value is supported, where a vocabulary has one."""
    entries: list[NotCovered] = [entry for entry in table("not_covered") if entry.field == field]
    return next((entry.text for wanted in (value, None) for entry in entries if entry.value == wanted), None)
