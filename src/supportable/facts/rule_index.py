"""Finds the rules of `derived.py` that may apply to some facts, without testing each rule.

Each distinct condition of any rule gets one bit. The conditions that facts satisfy are then one integer, their mask, and a rule may apply
if the mask has all its bits. The same values and masks recur, so both steps are cached.
"""

from bisect import bisect_right
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import lru_cache

from supportable.facts.conditions import Condition
from supportable.facts.fact import ABSENT, Absence, Fact, Known, Unknown, Value
from supportable.facts.scopes import fits

_FieldCondition = tuple[str, Condition]


class RuleIndex[Rule]:
    """An index of rules, each given with its conditions. A rule's place is its position among them.

    `is_in_use(rule, usual)` says whether a rule counts when usual values are wanted, or when they are not.
    """

    def __init__(self, rules: Sequence[tuple[Rule, Sequence[_FieldCondition]]], is_in_use: Callable[[Rule, bool], bool]) -> None:
        self._is_in_use = is_in_use
        self._rules = [rule for rule, _ in rules]
        self._bits_of_rules: list[list[int]] = []
        # Each rule's place and mask, under the bit of its newest condition, which few other rules have. Without conditions, under 0.
        self._rules_by_bit: dict[int, list[tuple[int, int]]] = {}
        bit_by_condition: dict[_FieldCondition, int] = {}
        for place, (_, conditions) in enumerate(rules):
            bits = [bit_by_condition.setdefault(condition, 1 << len(bit_by_condition)) for condition in conditions]
            self._bits_of_rules.append(bits)
            self._rules_by_bit.setdefault(max(bits, default=0), []).append((place, sum(set(bits))))

        self._conditions_by_field: dict[str, list[tuple[Condition, int]]] = {}
        for (field, condition), bit in bit_by_condition.items():
            self._conditions_by_field.setdefault(field, []).append((condition, bit))
        self._cached_mask_of_value = lru_cache(maxsize=4096)(self._mask_of_value)
        self._cached_places = lru_cache(maxsize=4096)(self._list_places)

    def mask_of(self, facts: Mapping[str, Fact]) -> int:
        """Return the bit mask of the conditions that these facts satisfy."""
        mask = 0
        for field in self._conditions_by_field.keys() & facts.keys():
            fact = facts[field]
            if not isinstance(fact, Unknown):
                mask |= self._cached_mask_of_value(field, fact.value if isinstance(fact, Known) else ABSENT)
        return mask

    def find_next(self, mask: int, *, after: int, usual: bool) -> tuple[int, Rule, list[int]] | None:
        """Return the first rule after a place whose conditions are all in the mask: its place, itself, and the bit of each condition."""
        places = self._cached_places(mask, usual)
        following = bisect_right(places, after)
        if following == len(places):
            return None
        place = places[following]
        return place, self._rules[place], self._bits_of_rules[place]

    def _mask_of_value(self, field: str, value: Value | Absence) -> int:
        return sum(bit for condition, bit in self._conditions_by_field[field] if fits(condition, {field: value}))

    def _list_places(self, mask: int, usual: bool) -> list[int]:
        """Return the places of the rules in use whose conditions are all in the mask."""
        places = []
        for bit in (0, *_split_into_bits(mask)):
            for place, needed in self._rules_by_bit.get(bit, ()):
                if needed & mask == needed and self._is_in_use(self._rules[place], usual):
                    places.append(place)
        return sorted(places)


def _split_into_bits(mask: int) -> Iterator[int]:
    while mask:
        lowest = mask & -mask
        yield lowest
        mask ^= lowest
