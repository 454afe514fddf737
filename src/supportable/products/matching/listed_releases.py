"""Finds the releases of the table of programs among other words.

>>> text = "Shop on Apache Tomcat 8.5, ticket JIRA 4711, paired with kafka2"
>>> [text[start:end] for start, end in locate_listed_releases(text)]
['Apache Tomcat 8.5']

Nearly any number after such a name may be a version. So only what people write for a release counts, and no host, ticket, count or day.
"""

import re
from collections.abc import Iterator

from supportable.facts.catalogue import per_catalogue
from supportable.products.wordings import any_of
from supportable.program_dates.generated import find_generated
from supportable.program_dates.own_dates import table_in_use
from supportable.program_dates.records import ProgramMatch

_VERSION = re.compile(
    r"(?i)(?<![\d.])(?!\d\d?[./]\d\d?[./]20\d\d|\d+-\d\d-\d\d\b|\d\d?:\d\d|10(?:\.\d{1,3}){3}\b)"  # A day, a time or an address
    r"(?:\d+(?:\.\d+)+"  # `php7.4`, `nginx/1.24`
    r"|(?:(?<=[ (])|(?<=[ (]v)|(?<=[a-z])(?=[5-9]|[1-9]\d))\d++"  # `Java 8u381`, `JDK7`
    rf"(?![a-z]{{2}}|-node|[ -]?{any_of('versions.units')}\b))"  # A count
    r"(?: \([a-z ]+'s package\))?"
)
"""Without a space, a small number or one with a zero is that of a host: `kafka2`, `tomcat07`."""
_VERSION_WORD = re.compile(r"(?i)(?:(?<= )|(?<= v))[\w.-]*\w")
_WORD_START = re.compile(r"(?<![\w./\\@-])\.?[A-Za-z]|(?<=[/-])[A-Za-z](?=[A-Za-z.]* )")
"""No word begins inside the host name `hr-php7.4`, but one does in `IIS/PHP 7.4`."""
_BEFORE_VERSION = frozenset({"version", "release", "edition", "lts", "ltsr", "tm", "x64"})
_WORD_LENGTH_MAX = 30
_WORDS_MAX = 6
_NAME_LENGTH_MAX = 100


def locate_listed_releases(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each name with its version. Of two names with the same end, the longer counts."""
    for version in _VERSION.finditer(text):
        first = max(version.start() - _NAME_LENGTH_MAX, 0)
        if not _match_end_of_name().search(text, max(version.start() - _WORD_LENGTH_MAX, 0), version.start() + 1):
            continue
        starts = [word.start() for word in _WORD_START.finditer(text, first, version.end()) if word.start() < version.start()]
        for start in starts[-_WORDS_MAX:]:
            if _is_likely_release(table_in_use().match(text[start : version.end()])):
                yield start, version.end()
                break


def locate_generated_releases(text: str) -> Iterator[tuple[int, int]]:
    """Yield the same for the generated names. Their version is a word of its own, since `samba4` may be a host."""
    for version in _VERSION.finditer(text):
        word = _VERSION_WORD.match(text, version.start())
        if word is None:
            continue
        starts = [start.start() for start in _WORD_START.finditer(text, max(word.start() - _NAME_LENGTH_MAX, 0), word.start())]
        for start in starts[-_WORDS_MAX:]:
            if find_generated(text[start : word.end()]):
                yield start, word.end()
                break


def _is_likely_release(match: ProgramMatch | None) -> bool:
    """Return whether a name has a version that its product may have had, and no pack has its dates."""
    if match is None or not match.version or match.product.has_rules:
        return False
    cycles = table_in_use().list_cycles(match.product)
    return any(match.numbers[:1] <= match.product.read_numbers(cycle.name)[:1] for cycle in cycles)


def may_be_numbered(words: str) -> bool:
    """Return whether some words end with the name of a product of the table."""
    last_words = words.split()[-_WORDS_MAX:]
    return any(table_in_use().has_name(" ".join(last_words[first:])) for first in range(len(last_words)))


@per_catalogue
def write_name_filter() -> str:
    """Return a regular expression, for Python and RE2, that matches the last word of each name of the table before its version."""
    words = sorted(map(re.escape, table_in_use().last_words | _BEFORE_VERSION))
    return rf"(?i:\b(?:{'|'.join(words)})[\W_]*v?[0-9])"


@per_catalogue
def _match_end_of_name() -> re.Pattern[str]:
    return re.compile(f"{write_name_filter()}$")
