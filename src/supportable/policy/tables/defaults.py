"""The vocabulary tables `defaults`, `ordinary_topics`, `traps` and `fewest_nodes`: what the answer takes as usual."""

from collections.abc import Iterable, Mapping
from enum import Enum
from typing import NamedTuple

from supportable.errors import Place
from supportable.facts.catalogue import per_catalogue
from supportable.facts.conditions import Condition
from supportable.facts.fact import Absence, Value
from supportable.facts.scopes import KnownValues, fits
from supportable.facts.shared_names import displaced_names
from supportable.facts.vocabulary import ranked_table, table
from supportable.policy.engine.fixes import Fix
from supportable.policy.tables.choices import Choice


class AsRequired(Enum):
    """The type of `AS_REQUIRED`."""

    AS_REQUIRED = "as-required"


AS_REQUIRED = AsRequired.AS_REQUIRED
"""Whatever value the clauses accept, because the product's setup insists on it."""

UsualValues = AsRequired | tuple[Value | Absence, ...]
"""The usual values of a field. The first is assumed."""


class Default(NamedTuple):
    """Values that are assumed where `when` holds.

    With a `question`, the assumption is often wrong and affects support: it is asked, and the headline states it, as a
    requirement ("Supported, if `if_so`") or, without `if_so`, as a situation ("Supported, assuming `says`").
    `admits_exceptions`: `says` remains true if one of the fields has another stated value. `ask_for`: fields that no default may assume
    where `when` holds, because other facts contradict the usual value. With `builds`, that applies only if one of those fields has a
    build that `current_builds` does not list as current. `list_if_derived`: the assumption is also listed where a value was derived,
    because a deployment can depart from the design that the value follows from. `by_design`: its values are usual even where
    another default that applies lacks them.
    """

    says: str
    values: Mapping[str, UsualValues]
    when: Condition
    why: str
    source: str
    question: str
    if_so: str
    admits_exceptions: bool
    rank: int
    place: Place
    ask_for: tuple[str, ...] = ()
    builds: tuple[str, ...] = ()
    list_if_derived: bool = False
    by_design: bool = False
    warning: Fix | None = None
    """If set, another value gets a warning with this fix where no vendor of the system has a rule."""

    @property
    def subject(self) -> str:
        """The field that `question` and `if_so` are about."""
        return next(iter(self.values))

    def is_known_to_be_unmet(self, known: KnownValues) -> bool:
        """Whether this is a condition of support, and a fact says the opposite: "fencing is enabled", where it is off."""
        value, usual = known.get(self.subject), self.usual(self.subject)
        return bool(self.if_so and usual) and isinstance(value, bool) and value not in usual

    def usual(self, field: str) -> tuple[Value | Absence, ...]:
        """Return the usual values of a field; none where any value will do that the clauses accept."""
        values = self.values[field]
        return () if isinstance(values, AsRequired) else values


TRAPS_MAX = 8
"""The most traps that count for one design."""


class Trap(NamedTuple):
    """A common mistake that ends support where `when` holds. `says` is the good case, assumed until all of `settled_by` are known."""

    says: str
    when: Condition
    nodes: int
    """The only size of cluster that it concerns; 0 for any."""
    settled_by: tuple[str, ...]
    rank: int
    fault: Choice | None
    """The bad case, for an interview to offer. Its first fact is the fault itself, and any others are its circumstances."""
    place: Place


class OrdinaryTopics(NamedTuple):
    """Topics that are in everyday use where `when` holds. A rule may still forbid them."""

    topics: tuple[str, ...]
    when: Condition


class FewestNodes(NamedTuple):
    """Where `when` holds there are at least `nodes` nodes; with `one_for_each`, as many as that field says, up to `nodes`."""

    when: Condition
    nodes: int
    one_for_each: str


@per_catalogue
def defaults() -> tuple[Default, ...]:
    """Return the defaults in the order in which they are applied.

    Nothing is assumed for a built-in field whose name a user's pack has taken, because both fields may be about the same thing.
    """
    displaced = set(displaced_names().values())
    in_use = []
    for default in ranked_table("defaults"):
        if displaced.isdisjoint(default.values):
            in_use.append(default)
        elif kept_values := {field: usual for field, usual in default.values.items() if field not in displaced}:
            # Its question was about the first field.
            question, if_so = ("", "") if default.subject in displaced else (default.question, default.if_so)
            in_use.append(default._replace(values=kept_values, question=question, if_so=if_so))
    return tuple(in_use)


def traps() -> tuple[Trap, ...]:
    """Return the traps, the likeliest first."""
    return ranked_table("traps")


def defaults_of(fields: Iterable[str]) -> list[Default]:
    """Return the defaults that give a value to one of these fields, in their usual order."""
    indexes = {index for field in fields for index in _indexes_by_field().get(field, ())}
    entries = defaults()
    return [entries[index] for index in sorted(indexes)]


@per_catalogue
def _indexes_by_field() -> dict[str, list[int]]:
    by_field: dict[str, list[int]] = {}
    for index, entry in enumerate(defaults()):
        for field in entry.values:
            by_field.setdefault(field, []).append(index)
    return by_field


def is_part_of_the_design(field: str, values: KnownValues) -> bool:
    """Return whether a default for this design lists a value, whatever the general defaults say."""
    designs = (entry for entry in defaults_of([field]) if entry.by_design)
    return any(values.get(field) in entry.usual(field) and fits(entry.when, values) for entry in designs)


def is_ordinary(topic: str, values: KnownValues) -> bool:
    """Return whether a topic needs no rule in a system."""
    return any(topic in entry.topics and fits(entry.when, values) for entry in table("ordinary_topics"))


def list_ordinary_topics() -> set[str]:
    """Return the topics that need no rule in some scope."""
    return {topic for entry in table("ordinary_topics") for topic in entry.topics}


def fewest_nodes(known: KnownValues) -> int:
    """Return the number of nodes assumed for a cluster whose node list is incomplete."""
    counts = [1]
    for entry in table("fewest_nodes"):
        count = known.get(entry.one_for_each, 0) if entry.one_for_each else entry.nodes
        if isinstance(count, int) and fits(entry.when, known):
            counts.append(min(count, entry.nodes))
    return max(counts)


def is_one_for_each_node(field: str) -> bool:
    """Return whether a field counts something of which each needs its own node, such as replicas."""
    return any(entry.one_for_each == field for entry in table("fewest_nodes"))


def normalise_wording(words: str) -> str:
    """Return the form in which the sentence of a default or a trap is compared with other text."""
    return " ".join(words.casefold().replace("\u2019", "'").split())
