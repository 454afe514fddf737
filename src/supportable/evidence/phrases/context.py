"""The facts recognised in a question so far, which determine the phrases that apply to it.

A *phrase* is an entry in a vendor's vocabulary. It has templates for some words (`say`), and the facts that they state (`sets`). It applies
only if its condition (`when`) fits the facts, all its `near` words are in the text, and none of its `unless` words are.

This module also works out the facts of a phrase that matched. In "two nodes", the template's first *slot* holds 2, and the phrase sets the
number of nodes to the formula `$1`.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from math import ceil, prod

from supportable.evidence.phrases.matching import Fields, Match, Slot, TokenText
from supportable.facts.catalogue import per_catalogue
from supportable.facts.derived import add_derived_facts
from supportable.facts.fact import ABSENT, Absence, Fact, Known, Value, fact_for
from supportable.facts.fields import FIELDS
from supportable.facts.scopes import fits
from supportable.language.phrases import NODE_COUNTS, Formula, Phrase, Setting, Settings

VARIANTS_MAX = 8


class _NamedFacts(dict[str, Value | Absence]):
    """A mapping of facts in which every unnamed field is `none`."""

    def __contains__(self, field: object) -> bool:
        return True

    def __missing__(self, field: str) -> Absence:
        return ABSENT

    def get(self, field: str, _default: object = None, /) -> Value | Absence:
        return self[field]


class PhraseContext:
    """The named facts and those derived from them. If a field has several values, a phrase may match any of them."""

    def __init__(self, text: TokenText, named_facts: Iterable[Fields], *, clustered: bool) -> None:
        self.text, self.clustered = text, clustered
        all_pairs = (pair for fields in named_facts for pair in fields.items())
        pairs = list(dict.fromkeys(pair for pair in all_pairs if pair[0] not in NODE_COUNTS))
        # The first variant has the first value of each field. Each other variant differs from it in one value.
        first = dict(reversed(pairs))
        others = [{**first, field: value} for field, value in pairs if first[field] != value]
        self.variants = [_with_derived(tuple(variant.items())) for variant in (first, *others[:VARIANTS_MAX])]

    def knows(self, field: str) -> bool:
        """Return whether a field was named, or follows."""
        return field in self.variants[0].keys()  # noqa: SIM118 - `in` holds for every field

    def allows(self, phrase: Phrase) -> bool:
        """Return whether a phrase counts in this question."""
        return self._applies(phrase) and self._has_its_neighbours(phrase)

    def matches(self, phrase: Phrase) -> list[Match]:
        """Return the matches of a phrase, if it applies to this question."""
        if not self._applies(phrase):
            return []
        matches: list[Match] = []
        for template in phrase.say:
            matches += [match for match in self.text.matches(template) if match.taken]
        return matches if matches and self._has_its_neighbours(phrase) else []

    def _applies(self, phrase: Phrase) -> bool:
        return phrase.clustered in (None, self.clustered) and any(fits(phrase.when, variant) for variant in self.variants)

    def _has_its_neighbours(self, phrase: Phrase) -> bool:
        return all(map(self.text.matches, phrase.near)) and not any(map(self.text.matches, phrase.unless))

    def accounted_for(self, phrase: Phrase) -> set[int]:
        """Return the tokens that count as recognised when a phrase applies."""
        places: set[int] = set()
        for template in (*phrase.near, *phrase.also):
            for match in self.text.matches(template):
                places.update(match.taken)
        return places


@partial(per_catalogue, maxsize=64)
def _with_derived(named_facts: tuple[tuple[str, Value | Absence], ...]) -> _NamedFacts:
    """Add what follows from the named facts. Each pass over a text comes back to the same few sets of them."""
    facts: dict[str, Fact] = {field: fact_for(value) for field, value in named_facts}
    node_facts = {field: fact for field, fact in facts.items() if FIELDS[field].listing}
    cluster_facts = {field: fact for field, fact in facts.items() if field not in node_facts}
    add_derived_facts(cluster_facts, [node_facts], usual=True)
    values = {field: fact.value if isinstance(fact, Known) else ABSENT for field, fact in (cluster_facts | node_facts).items()}
    return _NamedFacts(values | dict(named_facts))


def facts_of(settings: Settings, match: Match | None = None, nodes: int | None = None) -> dict[str, Value | Absence]:
    """Return the facts that a phrase sets. A field is omitted if its slot is empty or has no valid value."""
    values = {field: value_of(field, setting, match.slots if match else (), nodes) for field, setting in settings}
    return {field: value for field, value in values.items() if value is not None}


def value_of(field: str, setting: Setting, slots: Sequence[Slot], nodes: int | None = None) -> Value | Absence | None:
    """Return the value of one setting, `None` where it has none. A formula is a sum of products of numbers, slots and `$nodes`."""
    if not isinstance(setting, Formula):
        return setting
    slot_values: dict[int | str, Slot | None] = {"$nodes": nodes, **{f"${number}": slot for number, slot in enumerate(slots, 1)}}
    terms = [_fill_in(term, slot_values) for term in setting.terms]
    factors = [factor for term in terms for factor in term]
    numbers = [_keep_numbers(term) for term in terms]
    is_arithmetic = numbers == terms
    if is_arithmetic and (field not in FIELDS or FIELDS[field].kind == "integer"):
        total = sum(map(prod, numbers))
        return FIELDS[field].round_fraction(total) if field in FIELDS else ceil(total)
    # Any other formula can only pass on one slot, such as a version.
    if len(factors) != 1 or factors[0] is None or field not in FIELDS:
        return None
    try:
        return FIELDS[field].parse(f"{factors[0]:g}" if isinstance(factors[0], float) else str(factors[0]))
    except ValueError:
        return None


def _fill_in(term: Iterable[int | str], slot_values: Mapping[int | str, Slot | None]) -> list[Slot | None]:
    return [factor if isinstance(factor, int) else slot_values.get(factor) for factor in term]


def _keep_numbers(factors: Iterable[Slot | None]) -> list[float]:
    return [factor for factor in factors if isinstance(factor, (int, float))]
