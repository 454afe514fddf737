"""Splits a text into the tokens that phrases are matched against.

Letter case, hyphens, articles, word endings and British or American spelling are ignored, and numbers match in digits or words.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

COMMA, STOP = ",", "."
NUMBERS = {
    "zero": 0, "one": 1, "two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7, "eight": 8, "nine": 9, "ten": 10, "eleven": 11,
    "twelve": 12, "thirteen": 13, "fourteen": 14, "fifteen": 15, "sixteen": 16, "seventeen": 17, "eighteen": 18, "nineteen": 19,
    "twenty": 20, "thirty": 30, "forty": 40, "fifty": 50, "sixty": 60, "dozen": 12, "hundred": 100,
    "zwei": 2, "drei": 3, "vier": 4, "fünf": 5, "sechs": 6, "acht": 8,
}  # fmt: skip
_ORDINALS = {
    "first": 1, "second": 2, "third": 3, "fourth": 4, "fifth": 5, "sixth": 6, "seventh": 7, "eighth": 8, "ninth": 9, "tenth": 10,
    "seventeenth": 17,
}  # fmt: skip
_NUMBER_LENGTH_MAX = 12
_TENS = range(20, 61, 10)
_ARTICLES = frozenset({"a", "an", "the", "our", "my", "its", "their", "your", "der", "die", "den", "dem", "ein", "eine", "einem", "einer"})
_SIGNS = {"->": "to", "→": "to", "&": "and", "+": "and", ";": COMMA, "?": STOP, "!": STOP}
_IRREGULAR_NEGATIONS = {"can't": "can", "cannot": "can", "won't": "will"}
_NO_ENDING = frozenset({"has", "was", "his", "this", "yes", "does", "thing", "string", "spring", "during", "need", "speed", "seed", "plus"})
"""Words that only seem to have an ending."""
_AMERICAN = (("isation", "ization"), ("ise", "ize"), ("ising", "izing"), ("centre", "center"), ("fibre", "fiber"), ("licence", "license"))
_DOMAIN = r"(?<![\w./@-])(?:[A-Za-z][\w-]{0,62}\.){1,6}(?i:com|net|org|local|lan|corp|int|internal|example|de)(?![\w-]|[/.]\w)"
_TOKEN = re.compile(
    rf"{_DOMAIN}|"
    r"\d{1,3}(?:,\d{3})+(?!\d)|"  # 1,024
    r"\d{1,3}(?:st|nd|rd|th)\b|"  # 3rd
    r"\d+(?:\.\d+)*|"  # 2019, 15.0.4
    r"[^\W\d_]+(?:'[a-z]{1,2}\b)?|"  # node, aren't
    r"->|[→&+,;]|"
    r"[.?!](?=\s|$)|"  # the end of a sentence
    r"(?<= )-(?= )"  # a dash, which counts as a comma
)


class Token(NamedTuple):
    """A word, number or sign: its stem, its lower-case text, and its offsets."""

    stem: str
    text: str
    start: int
    end: int

    @property
    def number(self) -> float | None:
        """Its numeric value, if any."""
        if not self.stem[0].isdigit() or len(self.stem) > _NUMBER_LENGTH_MAX:
            return None
        # A version such as 15.0.4 has a second point, and is no number.
        return float(self.stem) if self.stem.replace(".", "", 1).isdecimal() else None

    @property
    def is_domain(self) -> bool:
        """Whether it is a name in the DNS, such as `east.example.com`."""
        return self.text[0].isalpha() and "." in self.text

    @property
    def ordinal(self) -> int | None:
        """Its value as an ordinal number, if any."""
        return int(self.stem[:-2]) if self.stem.endswith("th") and self.stem[:-2].isdecimal() else None


def tokens_of(text: str) -> list[Token]:
    """Return the tokens of a text.

    >>> [token.stem for token in tokens_of("Twenty-four VMs aren't virtualised, on a 3rd host?")]
    ['24', 'vm', 'are', 'not', 'virtualiz', ',', 'on', '3th', 'host', '.']
    """
    tokens: list[Token] = []
    for token in (token for match in _TOKEN.finditer(text) for token in _split_match(match)):
        follows_tens = tokens and NUMBERS.get(tokens[-1].text, 0) in _TENS
        if follows_tens and 0 < NUMBERS.get(token.text, 0) < 10:
            # "twenty" and "four" become one token.
            tens = tokens.pop()
            token = Token(str(int(tens.stem) + int(token.stem)), f"{tens.text}-{token.text}", tens.start, token.end)
        tokens.append(token)
    return tokens


def _split_match(match: re.Match[str]) -> Iterator[Token]:
    """Yield two tokens for a negation such as "aren't", none for an article, and otherwise one."""
    word, (start, end) = match[0].lower(), match.span()
    if word in _IRREGULAR_NEGATIONS or word[1:].endswith("n't"):
        verb = _IRREGULAR_NEGATIONS.get(word, word[:-3])
        yield Token(stem_of(verb), verb, start, end - 3)
        yield Token("not", "not", end - 3, end)
    elif word not in _ARTICLES:
        word = COMMA if word == "-" else _SIGNS.get(word, word.partition("'")[0])
        yield Token(stem_of(word), word, start, end)


def stem_of(word: str) -> str:
    """Return the stem of a lower-case word. It need not be a word itself: it only has to be the same for all forms.

    >>> [stem_of(word) for word in ("fence", "fencing", "copies", "copied", "stopped", "third", "3rd")]
    ['fenc', 'fenc', 'copy', 'copy', 'stop', '3th', '3th']
    """
    if word[0].isdigit():
        is_ordinal = word[-1].isalpha()
        return f"{word[:-2]}th" if is_ordinal else word.replace(",", "")
    if word in NUMBERS:
        return str(NUMBERS[word])
    if word in _ORDINALS:
        return f"{_ORDINALS[word]}th"
    if len(word) > 4:
        for british, american in _AMERICAN:
            word = word.replace(british, american)
    looks_plural = len(word) > 2 and word.endswith("s") and not word.endswith("ss")
    if looks_plural and word not in _NO_ENDING:
        word = f"{word[:-3]}y" if word.endswith("ies") else word[:-1]
    if word.endswith(("ing", "ed")) and word not in _NO_ENDING:
        word = _remove_verb_ending(word)
    return word.removesuffix("e") if len(word) > 3 else word


def _remove_verb_ending(word: str) -> str:
    root = word.removesuffix("ing" if word.endswith("ing") else "ed")
    if len(root) <= 2:
        return word  # "ping", "red"
    if root.endswith("i"):
        return f"{root[:-1]}y"  # "copied"
    if root[-1] == root[-2] and root[-1] not in "sld":
        return root[:-1]  # "stopped", but not "passed", "installed" or "added"
    return root
