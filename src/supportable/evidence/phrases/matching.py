"""Matches templates against the tokens of a question and the names that were recognised in it.

A *template* is a pattern of words, such as `{number} nodes`; `language/templates.py` has the syntax. A *slot*, such as `{number}`, captures
a value, and a *gap* skips words. A *name* is a product or value, such as `RHEL 9`. A `place` is the index of a token.

>>> from supportable.evidence.phrases.idioms import text_of
>>> from supportable.language.templates import parse_template
>>> text_of("we have two nodes").matches(parse_template("{number} nodes", {}))
[Match(first=2, last=4, taken=(2, 3), slots=(2.0,))]

Matching backtracks: each `_match_...` method takes the match so far, and yields every way to extend it.
"""

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import pairwise
from typing import NamedTuple

from supportable.facts.fact import ABSENT, Absence, Value
from supportable.facts.field_names import HYPERVISOR
from supportable.facts.fields import FIELDS, family_of
from supportable.language import templates
from supportable.language.tokens import COMMA, STOP, Token
from supportable.language.words import word_list
from supportable.names.host_versions import is_host_version
from supportable.names.parsing import ParsedText

Fields = Mapping[str, Value | Absence]
Slot = Value | float | Absence

GAP_MAX = 10
"""The maximum number of tokens that a gap skips; a name counts as one."""
STEPS_MAX = 5_000
"""The maximum number of template parts tried from one token, which bounds templates with many gaps."""

_UNITS: Mapping[str, Mapping[str, float]] = {
    "gb": {"mb": 1 / 1024, "gb": 1, "gib": 1, "gig": 1, "gigabyt": 1, "tb": 1024, "tib": 1024, "terabyt": 1024,
           "pb": 1024**2, "petabyt": 1024**2},
    "ms": {"ms": 1, "millisecond": 1, "s": 1000, "sec": 1000, "second": 1000, "2th": 1000, "sekunden": 1000,
           "min": 60_000, "minut": 60_000},
    "days": {"hour": 1 / 24, "day": 1, "week": 7, "month": 30, "year": 365},
}  # fmt: skip
"""For each slot that takes a measure, the factor of each unit, by its stem."""
_DATED_VERSION = re.compile(r"[0-9]+\.([0-9]{4})\.[0-9]+\.[0-9]+")
"""A version of four parts, whose second is a year and a month."""
_AFTER_DECIMALS = frozenset({"g", "gbe", "gbit", "gbp", "gigabit", "k", "kb", "percent", "to", "1"}).union(*_UNITS.values())
"""A decimal counts nothing: it is a number only before a unit, or in a ratio."""


class TokenName(NamedTuple):
    """A recognised name: the tokens from `first` up to `last`, and its meanings. A family name means each of its releases."""

    first: int
    last: int
    meanings: tuple[Fields, ...]
    implied: Fields

    @property
    def has_release(self) -> bool:
        """Whether it gives one release or version."""
        return len(self.meanings) == 1 and any(field.endswith(("release", "version")) for field in self.meanings[0])


class Match(NamedTuple):
    """The tokens from `first` up to `last`, those that the template consumes (`taken`), and its slot values."""

    first: int
    last: int
    taken: tuple[int, ...] = ()
    slots: tuple[Slot, ...] = ()


class TokenText:
    """The tokens of a question with the names among them."""

    def __init__(self, tokens: Sequence[Token], parsed: ParsedText) -> None:
        self.tokens = tokens
        self.stems, self._words = frozenset(token.stem for token in tokens), frozenset(token.text for token in tokens)
        mentions: list[tuple[int, int, tuple[Fields, ...], Fields]]
        mentions = [(part.start, part.end, (part.fields,), part.implied) for part in parsed.mentions]
        mentions += [(part.start, part.end, part.meanings, {}) for part in parsed.ambiguities]
        self.names: list[TokenName] = []
        for start, end, meanings, implied in mentions:
            if span := self.span(start, end):
                self.names.append(TokenName(*span, meanings, implied))
        self.name_at = {place: name for name in self.names for place in range(name.first, name.last)}
        self._matches_by_template: dict[templates.Template, list[Match]] = {}
        self._steps = 0  # The parts tried since the current start token.

    def span(self, start: int, end: int) -> tuple[int, int] | None:
        """Return the tokens that lie in a part of the text."""
        first = bisect_right(self.tokens, start, key=lambda token: token.end)
        last = bisect_left(self.tokens, end, key=lambda token: token.start)
        return (first, last) if first < last else None

    def places(self, start: int, end: int) -> range:
        """Return the places of the tokens that lie in a part of the text."""
        return range(*(self.span(start, end) or (0, 0)))

    def offsets(self, first: int, last: int) -> tuple[int, int]:
        """Return where some tokens begin and end in the text."""
        return self.tokens[first].start, self.tokens[last - 1].end

    def list_offsets(self, places: Iterable[int]) -> list[tuple[int, int]]:
        """Return where each of some tokens begins and ends in the text."""
        return [(self.tokens[place].start, self.tokens[place].end) for place in places]

    def in_one_sentence(self, one: int, other: int) -> bool:
        return all(token.stem != STOP for token in self.tokens[min(one, other) : max(one, other)])

    @cached_property
    def _towns(self) -> dict[int, tuple[str, ...]]:
        """The words of each town, by the token at which it begins."""
        words, towns = [token.text for token in self.tokens], word_list("towns")
        runs = ((place, tuple(words[place : place + length])) for place in range(len(words)) for length in (1, 2, 3))
        return {place: run for place, run in runs if "_".join(run) in towns}

    @cached_property
    def _slot_starts(self) -> set[int]:
        """The tokens at which a slot may begin: numbers, domains, and the first of a name or town."""
        values = set()
        for place, token in enumerate(self.tokens):
            if token.stem[0].isdigit() or token.is_domain:
                values.add(place)
        return values.union(self._towns, (name.first for name in self.names))

    def matches(self, template: templates.Template) -> list[Match]:
        """For each start token, return the match that consumes the most tokens, and among those the shortest."""
        matches = self._matches_by_template.get(template)
        if matches is None:
            matches = self._find(template) if self._has_words_for(template) else []
            self._matches_by_template[template] = matches
        return matches

    def _find(self, template: templates.Template) -> list[Match]:
        matches = []
        for place in self._list_starts(template):
            self._steps = 0
            candidates = self._match_sequence(template, 0, Match(place, place))
            best = min(candidates, key=lambda match: (-len(match.taken), match.last), default=None)
            if best is not None and best.last > best.first:
                matches.append(best)
        return matches

    def _has_words_for(self, template: templates.Template) -> bool:
        """Return whether the text has the words that a template needs, in any order. Most templates end here."""
        for kind, content in template:
            if kind in (templates.WORD, templates.EXACT):
                if content not in (self.stems if kind == templates.WORD else self._words):
                    return False
            elif kind in (templates.CHOICE, templates.BESIDE):
                options = content if kind == templates.CHOICE else (content,)
                if not any(map(self._has_words_for, options)):
                    return False
        return True

    def _list_starts(self, template: templates.Template) -> Sequence[int]:
        possible_first_words = templates.first_words(template)
        if possible_first_words is None:
            return range(len(self.tokens))
        slots = self._slot_starts if templates.ANY_SLOT in possible_first_words else ()
        starts = []
        for place, token in enumerate(self.tokens):
            if token.stem in possible_first_words or token.text in possible_first_words or place in slots:
                starts.append(place)
        return starts

    def _match_sequence(self, template: templates.Template, index: int, match: Match) -> Iterator[Match]:
        self._steps += 1
        if index == len(template):
            yield match
        elif self._steps < STEPS_MAX:
            for longer in self._match_part(template[index], match):
                yield from self._match_sequence(template, index + 1, longer)

    def _match_part(self, part: templates.Part, match: Match) -> Iterator[Match]:
        place, (kind, content) = match.last, part
        if kind in (templates.WORD, templates.EXACT):
            if place >= len(self.tokens):
                return
            word = self.tokens[place].text if kind == templates.EXACT else self.tokens[place].stem
            if word == content:
                yield Match(match.first, place + 1, (*match.taken, place), match.slots)
        elif isinstance(content, str):
            yield from self._match_gap(content, match) if kind == templates.GAP else self._match_slot(content, match)
        elif kind == templates.CHOICE:
            yield from (longer for option in content for longer in self._match_sequence(option, 0, match))
        elif kind == templates.BESIDE:
            yield from (longer._replace(taken=match.taken) for longer in self._match_sequence(content, 0, match))
        elif kind == templates.NOT_BEFORE and next(self._match_sequence(content, 0, match), None) is None:
            yield match

    def _match_gap(self, kind: str, match: Match) -> Iterator[Match]:
        """Skip from 0 to `GAP_MAX` tokens, within the sentence. Every gap skips names, and its `kind` says what else."""
        yield match
        place, small_words = match.last, word_list("small")
        for _ in range(GAP_MAX):
            if place >= len(self.tokens) or self.tokens[place].stem == STOP:
                return
            name, word = self.name_at.get(place), self.tokens[place].text
            is_small_word = word in small_words or word == COMMA
            may_skip_word = kind == templates.ANY_WORDS or (kind != templates.NAMES and is_small_word)
            if name is None and not may_skip_word:
                return
            # A template may continue inside a name: `group` of `availability group`.
            yield from (match._replace(last=inner) for inner in range(place + 1, name.last if name else 0))
            place = name.last if name else place + 1
            yield match._replace(last=place)

    def _match_slot(self, slot: str, match: Match) -> Iterator[Match]:
        place = match.last
        if slot in ("town", "other-town"):
            town = self._towns.get(place)
            if town and (slot == "town" or town != next(iter(self._towns.values()))):
                yield match._replace(last=place + len(town), taken=(*match.taken, *range(place, place + len(town))))
        elif slot == "word":
            if place < len(self.tokens) and self.tokens[place].stem not in (COMMA, STOP):
                yield match._replace(last=place + 1, taken=(*match.taken, place))
        elif place < len(self.tokens):
            is_field = "." in slot
            filled = self._read_name(slot, place) if is_field else self._read_amount(slot, place)
            if filled:
                value, last = filled
                yield Match(match.first, last, (*match.taken, *range(place, last)), (*match.slots, value))

    def _read_name(self, slot: str, place: int) -> tuple[Slot, int] | None:
        """Fill a slot `{field}` or `{field=wanted}` from the name that begins here. Return its value, and where it ends."""
        name = self.name_at.get(place)
        if name is None or name.first != place:
            return None
        field, _, required_value = slot.partition("=")
        for meaning in (name.implied, *reversed(name.meanings)):
            value = meaning.get(field, ABSENT)
            if value is ABSENT:
                continue
            if not required_value or required_value == value:
                return value, name.last
            if FIELDS[field].ordered and FIELDS[field].family_called(required_value) == family_of(value, field):
                return value, name.last
        return None

    def _read_amount(self, slot: str, place: int) -> tuple[Slot, int] | None:
        """Fill any other slot from the token here. Return its value, and where it ends."""
        token = self.tokens[place]
        if slot == "ordinal":
            return None if token.ordinal is None else (token.ordinal, place + 1)
        if slot == "version-month":
            dated = _DATED_VERSION.fullmatch(token.text)
            return (int(dated[1]), place + 1) if dated else None
        if slot in ("version", "domain"):
            fills_slot = token.is_domain if slot == "domain" else token.text.replace(".", "").isdecimal()
            return (token.text, place + 1) if fills_slot else None
        if token.number is None:
            return None
        if slot == "year":
            is_year = len(token.text) == 4 and 1995 < token.number < 2040
            return (token.number, place + 1) if is_year else None

        following = self.tokens[place + 1].stem if place + 1 < len(self.tokens) else ""
        if slot == "number" and "." in token.text and following not in _AFTER_DECIMALS:
            return None
        if name := self.name_at.get(place):
            if name.first < place and not self._may_leave_name(slot, place):
                return None
            # Neither a year nor the number in `64-bit` is a count.
            begins_longer_name = name.first == place and name.last > place + 1
            if slot == "number" and (len(token.text) == 4 or begins_longer_name):
                return None
        if slot not in _UNITS:
            return token.number, place + 1
        unit = _UNITS[slot].get(following)
        return None if unit is None else (token.number * unit, place + 2)

    def _may_leave_name(self, slot: str, place: int) -> bool:
        """Return whether a number that was read as a product's version may be an amount instead. That in `x64` may not."""
        meaning, number = self.name_at[place].meanings[0], self.tokens[place].text
        following = self.tokens[place + 1].text if place + 1 < len(self.tokens) else ""
        if following in ("host", "hosts") or not any(field.endswith("version") for field in meaning):
            return False
        if slot != "number":
            return True
        # The last number of `7 Update 3` is not the whole version.
        versions = (str(value) for field, value in meaning.items() if field.endswith("version"))
        is_version = "." in number or any("." in version for version in versions)
        if is_version or is_host_version(str(meaning.get(HYPERVISOR)), number, following):
            return False
        # If the nodes were counted earlier in the text, this number is the version.
        earlier = pairwise(self.tokens[:place])
        return not any(left.number and right.text in ("node", "host") for left, right in earlier)
