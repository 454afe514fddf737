"""Reads the releases that are not only numbers, such as `R2024` or `4.9-lts`, and code names, such as the `2015` of Visual Studio 14.0.

Only a user's own dates have them. A *label* is either kind of name.

>>> cycle = make_cycle("4.9-lts", "2028-02-29")
>>> cycle.name, cycle.label
('4.9', '4.9-lts')
>>> list(Labels({"mule": [cycle]}).find("Mule Runtime 4.9.16 LTS (x64)"))
[Labelled(product='mule', label='4.9-lts', version='4.9', rest='Mule Runtime  (x64)')]
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from supportable.program_dates.packages import LONGEST_NAME
from supportable.program_dates.records import Cycle, End, Numbers, begins_with, numbers_of

_NUMBER = re.compile(r"[0-9]{1,9}(?:\.[0-9]{1,9}){0,5}")
_TOKEN = re.compile(rf"{_NUMBER.pattern}|[^\W\d_]+")
_MOST_TOKENS = 6
_WITHOUT_NUMBER = "0"


class Labelled(NamedTuple):
    """A label of a product in a text, the numbers that its cycles share, and the `rest` of the text, which must name the product."""

    product: str
    label: str
    version: str
    rest: str = ""


def make_cycle(release_text: str, end: End) -> Cycle:
    """Return the cycle of a release as a user's file calls it. It is ordered by its first number."""
    number = _NUMBER.search(release_text)
    name = number[0] if number else _WITHOUT_NUMBER
    return Cycle(name, end, label=None if release_text == name else release_text)


class Labels:
    """The labels of the cycles of all products."""

    def __init__(self, cycles_by_product: Mapping[str, Iterable[Cycle]]) -> None:
        self._by_words: dict[tuple[str, ...], list[tuple[Numbers, Labelled]]] = {}
        for product, cycles in cycles_by_product.items():
            for label, version in _map_versions(cycles).items():
                words, numbers = _split(_TOKEN.findall(label))
                if version and words:
                    self._by_words.setdefault(words, []).append((numbers, Labelled(product, label, version)))

    def find(self, text: str) -> Iterator[Labelled]:
        """Yield the labels that follow the first word of a text, the longest first. Their last number may go on, as in an update."""
        tokens = list(_TOKEN.finditer(text)) if self._by_words and len(text) <= LONGEST_NAME else []
        for length in range(min(_MOST_TOKENS, len(tokens)), 0, -1):
            for start in range(1, len(tokens) - length + 1):
                window = tokens[start : start + length]
                words, numbers = _split(token[0] for token in window)
                for label_numbers, label_match in self._by_words.get(words, ()):
                    if begins_with(numbers, label_numbers):
                        yield label_match._replace(rest=text[: window[0].start()] + text[window[-1].end() :])


def _map_versions(cycles: Iterable[Cycle]) -> dict[str, str]:
    """Return the numbers that the cycles of each label share: Visual Studio 2022 is 17.0 to 17.14."""
    versions: dict[str, str] = {}
    for cycle in cycles:
        for label in cycle.labels:
            shared_version = versions.get(label, cycle.name)
            while not begins_with(numbers_of(cycle.name), numbers_of(shared_version)):
                shared_version = shared_version.rpartition(".")[0]
            versions[label] = shared_version
    return versions


def _split(tokens: Iterable[str]) -> tuple[tuple[str, ...], Numbers]:
    """Return the words, with `#` in place of each version, and all numbers."""
    words: list[str] = []
    numbers: list[int] = []
    for token in tokens:
        if _NUMBER.fullmatch(token):
            words.append("#")
            numbers += numbers_of(token)
        else:
            words.append(token.casefold())
    return tuple(words), tuple(numbers)
