"""Finds the names of releases in a text, when nothing says whether it is about applications, operating systems or hypervisors.

A name is that of a product, a number, and what follows to make it exact. No other word of the text is read:

>>> text = "HR system on SQL Server 2016 SP2, 2 hosts with ESXi 6.7"
>>> [text[start:end] for start, end in locate_releases(text)]
['SQL Server 2016 SP2', 'ESXi 6.7']

Reading a name is slow, and an inventory has many cells, so cheap tests come first. At each word, `locate_releases`:

1. looks for a product and a number with which one of its releases begins (`_find_last_atom`; an *atom* is a run of letters, or a number);
2. skips serial numbers and addresses, such as `sql2016-4711` (`_may_be_release`);
3. adds words as long as they make the name more exact, such as `SP2` (`_find_end`);
4. skips hosts and counts, such as `esx7` and `Proxmox 3` (`_is_host_or_count`).
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from functools import partial
from itertools import accumulate
from typing import NamedTuple

from supportable.facts.builds import VERSION
from supportable.facts.catalogue import per_catalogue
from supportable.facts.field_names import HYPERVISOR, HYPERVISOR_VERSION, OS_RELEASE, WORKLOAD_PRODUCT, WORKLOAD_RELEASE
from supportable.facts.fields import FIELDS
from supportable.facts.system_roles import find_system_of_role
from supportable.facts.vocabulary import all_names, table
from supportable.names.atoms import Atom, atoms, squash_name
from supportable.names.host_versions import RELEASE_FIELDS, SUITE_VERSIONS, is_host_version
from supportable.names.index import name_index
from supportable.names.named_values import Facts, WrittenValue, begins_with_unknown_word
from supportable.names.written import OTHER, read_value

_BEFORE_NUMBER = ("v", "version", "release", "edition")
_JOINING = frozenset(
    {"and", "or", "on", "in", "with", "plus", "to", "from", "runs", "running", "und", "oder", "auf", "mit", "et", "ou", "sur", "avec"}
)
"""These end a name: `SQL Server 2019 and PostgreSQL 12` has two."""
_WORD = re.compile(r"[^\s,;|+()\[\]\"]*[^\s,;|+()\[\]\"'.:!?]")
_LETTERS_AT_MOST = 200
_DETAILS_AT_MOST = 5
"""The words after the number in `SQL Server 2008 R2 Service Pack 3 Standard`."""
_NUMBER = r"(?:\d\d?|(?:19|20)\d\d|[4-9]\d00)(?:\D|$)"
"""How a release begins: with one or two digits, a year, or the `7200` of AIX."""
_NODES = re.compile(r"(?i)[ -](?:node|host)")
_SERIAL_NUMBER = re.compile(r"[^/]*\d{3}")
_REST_OF_VERSION = re.compile(r"[cgi]?(?:R[12])?(?=/)|(?<= 20\d\d)(?:R2)?(?=\\|-20\d\d\b)")
"""After a number, up to a sign that ends the name: `19c/12c`, `2012\\PROD`, `2012-2022`. Without the space, `sql2012\\PROD` is a host."""
_PART_OF_IDENTIFIER = "-_./\\@="


class _ProductNames(NamedTuple):
    """The names of products, in lower case and without spaces."""

    numbered: Mapping[str, Collection[str]]
    """The names that a number follows, with the numbers that begin their releases, such as `5` and `8` for MySQL."""
    complete: frozenset[str]
    """The names that need no number, such as `Debian stretch`."""
    between: frozenset[str]
    """The words that may stand before the number, as in `SQL Express 2012`."""
    beginnings: frozenset[str]
    """Each prefix of a name in `numbered` or `complete`, so that a search can stop early."""


@partial(per_catalogue, maxsize=16384)
def read_release_name(name: str) -> tuple[Facts, ...]:
    """Return the facts of each release that a text may stand for, if it is nothing but such a name.

    >>> read_release_name("CentOS 7"), len(read_release_name("Windows Server 2008/2012")), read_release_name("CentOS 7 box")
    (({'nodes.os.release': 'centos-7'},), 2, ())
    """
    if not name[:1].isalpha():
        return ()
    if system := find_system_of_role(name):
        return ({OS_RELEASE: system},)
    # Only an application has other names than those of the packs, as a package does. A key may stand before any: `OS = RHEL 9`.
    is_no_machine = begins_with_unknown_word(name) and "=" not in name and ":" not in name
    for field in (WORKLOAD_PRODUCT,) if is_no_machine else (WORKLOAD_PRODUCT, OS_RELEASE, HYPERVISOR):
        value = read_value(name, field)
        if not value.has_typo and (releases := _list_releases(value)):
            return releases
    return ()


def _list_releases(value: WrittenValue) -> tuple[Facts, ...]:
    """Return the facts of each release that a value may stand for; none if it has other words."""
    unread = "".join(part.words for part in value.unread)
    if _has_release(value.stated):
        return () if unread else (value.facts,)
    # `Oracle 11g` fits two releases, and its letter stays unread.
    if VERSION in value.stated and len(unread) <= len("g"):
        product = value.facts.get(WORKLOAD_PRODUCT, "")
        fitting_releases = [release for release in FIELDS[WORKLOAD_RELEASE].family(str(product)) if f"-{value.stated[VERSION]}." in release]
        return tuple({WORKLOAD_PRODUCT: product, WORKLOAD_RELEASE: release} for release in fitting_releases)
    # `AIX 7.2` fits several too. `RHEL` alone also has several meanings, but names no release.
    if len(value.unread) == 1 and any(map(str.isdigit, unread)):
        return tuple(filter(_has_release, value.unread[0].meanings))
    return ()


def _has_release(facts: Facts) -> bool:
    return not facts.keys().isdisjoint(RELEASE_FIELDS)


def locate_releases(text: str) -> Iterator[tuple[int, int]]:
    """Yield the start and end of each name of a release.

    >>> list(locate_releases("RHEL 9 for MySQL 5.7"))
    [(0, 6), (11, 20)]
    """
    text_atoms = atoms(text)
    previous_end = 0
    for position, first in enumerate(text_atoms):
        if first.start < previous_end or not _begins_word(text, first.start):
            continue
        last = _find_last_atom(text_atoms, position)
        if last is None or not _may_be_release(text, first.start, last):
            continue
        end = _find_end(text, first.start, last)
        if end is not None and not _is_host_or_count(text[first.start : end]):
            yield first.start, end
            previous_end = end


def may_be_numbered(name: str) -> bool:
    """Return whether a number after these words may be a release, as after `DB2` or `Installed ESXi`. Letters such as `E` are too vague."""
    words = name.split()
    endings = [squash_name("".join(words[first:])) for first in range(len(words))]
    return any(len(ending) > 2 and ending in _list_names().numbered for ending in endings)


def _begins_word(text: str, start: int) -> bool:
    """Return whether a word begins here. None does inside the host name `hr-sql2014`, but one does in `IIS/SQL Server 2014`."""
    before = text[start - 1 : start] if start else " "
    if before.isalnum():
        return False
    if before not in _PART_OF_IDENTIFIER:
        return True
    word = _WORD.match(text, start)
    return word is not None and word[0].isalpha()


def _find_last_atom(text_atoms: Sequence[Atom], first: int) -> Atom | None:
    """Return the number after the longest name of a product that begins at `first`, or the last word of a name without one."""
    names = _list_names()
    letters_so_far, last = "", None
    for position in range(first, len(text_atoms)):
        letters_so_far += text_atoms[position].text
        if letters_so_far not in names.beginnings:
            break
        following = _skip_edition(text_atoms[position + 1 : position + 5], names.between)
        numbers = names.numbered.get(letters_so_far, ())
        is_half_year = bool(numbers) and [part.text for part in following[1:3]] == ["h", "2"]  # `Azure Local 23H2`
        if following and (is_half_year or following[0].text.partition(".")[0] in numbers):
            last = following[0]
        elif letters_so_far in names.complete:
            last = text_atoms[position]
    return last


def _skip_edition(following: Sequence[Atom], between: Collection[str]) -> Sequence[Atom]:
    """Return the atoms after the words that may stand before a number, such as `Express` or `for SAP Applications`."""
    for count in (3, 2):
        if "".join(part.text for part in following[:count]) in between:
            return following[count:]
    return [part for part in following if part.text not in between]


def _may_be_release(text: str, start: int, last: Atom) -> bool:
    """Sort out the numbers that differ in every row, because reading a name is slow: `SQL 10.1.7.32`, `sql2016-4711`."""
    if _REST_OF_VERSION.match(text, last.end):
        return True
    if "." not in last.text:
        if _NODES.match(text, last.end) and squash_name(text[start : last.start]) in name_index().word_lists["host_names"]:
            return False  # Unlike `ESXi 6 hosts`, `vSAN 6 nodes` counts them.
        word = _WORD.match(text, last.end)
        return word is None or not _SERIAL_NUMBER.match(word[0])
    first_two = ".".join(last.text.split(".")[:2])
    return bool(read_release_name(text[start : last.start] + first_two))


def _find_end(text: str, start: int, last: Atom) -> int | None:
    """Return the end of the most exact name from `start`. It ends with a word, so the host `sql2014-01` is none."""
    end = None
    releases: tuple[Facts, ...] = ()
    position = last.start
    for _ in range(_DETAILS_AT_MOST + 1):
        word = _WORD.match(text, position)
        if word is None or (position > last.start and not _may_be_detail(word[0], text[last.start : position])):
            break
        if position > last.start and _begins_numbered_name(text[position : position + _LETTERS_AT_MOST]):
            break
        longer_releases = read_release_name(text[start : word.end()])
        if longer_releases and longer_releases[0].get(WORKLOAD_PRODUCT) == OTHER:
            break  # In `RHEL 9 nginx 1.14`, a program of the table follows.
        if longer_releases and longer_releases != releases:
            end, releases = word.end(), longer_releases
        position = word.end()
        if text.startswith(" ", position):
            position += 1
    if end is not None:
        return end
    # The name may end inside a word if that cannot be a host's name: `mysql-server-5.7.44-1.el7`, `SQL 2014/SSRS`, `Oracle 19c/12c`.
    rest = _REST_OF_VERSION.match(text, last.end)
    if rest is None and "." not in last.text:
        return None
    end = rest.end() if rest else last.end
    return end if read_release_name(text[start:end]) else None


def _begins_numbered_name(text: str) -> bool:
    last = _find_last_atom(atoms(text), 0)
    return last is not None and last.text[0].isdigit()


def is_only_release(text: str, name: str) -> bool:
    """Return whether a text says nothing but the name of a release that was found in it.

    >>> is_only_release("Ubuntu 18.04 LTS (64-bit)", "Ubuntu 18.04"), is_only_release("MySQL 8.0 for the shop", "MySQL 8.0")
    (True, False)
    """
    if len(text) > _LETTERS_AT_MOST:
        return False
    others = _WORD.findall(text.replace(name, " ", 1))
    has_only_details = all(word.endswith("bit") or _may_be_detail(word, "") for word in others)
    return has_only_details and bool(read_release_name(text))


def _may_be_detail(word: str, before: str) -> bool:
    """Return whether a word may belong to a name: `R2`, `Standard`, or the number in `Update 3`.

    Trying any other word would cost a reading for each different cell.
    """
    if word[0].isdigit():
        return len(word) <= 2 and before.rstrip()[-1:].isalpha()
    letters = re.sub(r"\d\d?$", "", word).lower()
    if letters in _JOINING:
        return False
    is_short = len(letters) <= 3 and letters.isalpha()
    if is_short or letters in name_index().values:
        return True
    return any(letters in words for words in name_index().word_lists.values())


def _is_host_or_count(name: str) -> bool:
    """Return whether the number after a hypervisor belongs to a host's name, or counts hosts.

    >>> _is_host_or_count("esx7"), _is_host_or_count("Proxmox 3"), _is_host_or_count("ESXi 7"), _is_host_or_count("esxi6.7")
    (True, True, False, False)
    """
    facts = read_release_name(name)[0]
    version = str(facts.get(HYPERVISOR_VERSION, ""))
    if not version.isdigit() or OS_RELEASE in facts or WORKLOAD_RELEASE in facts:
        return False
    return version not in name.split() or not is_host_version(str(facts.get(HYPERVISOR)), version, "hosts")


@per_catalogue
def _list_names() -> _ProductNames:
    names = name_index()
    numbered: dict[str, set[str]] = {}
    for head, series in names.series_by_head.items():
        releases = (release for sense in series for release in (*names.releases[sense], *names.earlier_releases[sense]))
        numbered[head] = _list_first_numbers(releases)
    hypervisor_numbers = _list_first_numbers(str(release.value) for product in table("numbered_releases") for release in product.releases)
    host_names = [*map(squash_name, SUITE_VERSIONS.values()), *filter(str.isalpha, names.word_lists["host_names"])]
    numbered |= {name: set(hypervisor_numbers) for name in host_names}
    for role in table("system_roles"):
        numbered |= {squash_name(name): _list_first_numbers(role.releases_by_year) for name in role.names}  # `SSRS 2016`, `AD FS 2016`

    complete, between = set(), set(_BEFORE_NUMBER)
    for name, senses in names.values.items():
        fields = {field for field, _ in senses}
        letters = re.split(r"\d", name)[0]
        if name.isalpha() and any(field.endswith(".edition") for field in fields):
            between.add(name)
        if HYPERVISOR in fields:
            numbered.setdefault(name, set()).update(hypervisor_numbers)
        if not letters or fields.isdisjoint((WORKLOAD_RELEASE, OS_RELEASE)):
            continue
        if letters != name:
            numbered.setdefault(letters, set()).update(_list_first_numbers([name.removeprefix(letters)]))  # `SunOS 5.10`
        elif len(name) > 2 and HYPERVISOR not in fields:
            complete.add(name)  # `Debian stretch`, but neither the `SE` that follows `Exchange`, nor the platform `Azure Local`
    for letter in [name for name in numbered if len(name) == 1]:
        # `W2K12` is Windows, but `e5` begins many an id.
        numbered[letter] = {number for number in numbered[letter] if len(number) == len("2012")}
    beginnings = {beginning for name in (*numbered, *complete) for beginning in accumulate(name)}
    return _ProductNames(numbered, frozenset(complete), frozenset(between), frozenset(beginnings))


def _list_first_numbers(releases: Iterable[str]) -> set[str]:
    matches = (re.match(r"\d+", release) for release in releases)
    return {match[0] for match in matches if match}


@per_catalogue
def write_pack_filters() -> tuple[str, ...]:
    """Return regular expressions, for Python and RE2, of which one matches each text in which `locate_releases` finds a name.

    They look for the last letters of a product before a number. That sorts out nearly all addresses and ids, and compiles quickly.
    Joined, they outgrow the memory of RE2's fast matcher, and take about twenty times as long.
    """
    names = _list_names()
    numbered = "|".join(sorted({_match_ending(name, 3) for name in names.numbered if len(name) > 1}))
    complete = "|".join(sorted({_match_ending(name, 5) for name in names.complete}))
    editions = (name for name in all_names() if name.field.endswith(".edition"))
    edition_words = {word for edition in editions for spelling in edition.spellings for word in spelling.lower().split() if word.isalpha()}
    # `between` has lost its spaces. An optional space after each letter would make RE2 much slower.
    words = "|".join(sorted(names.between | edition_words))
    between = rf"(?:[^a-z0-9]|\(r\)|\(tm\))*(?:(?:{words})[^a-z0-9]*)*"
    return (
        rf"(?i)(?:{numbered}){between}{_NUMBER}",  # `SQL Express 2012`
        rf"(?i){complete}",  # `Debian stretch`
        r"(?i)(?:^|[^a-z0-9])[a-z][ _-]?(?:2k|20[0-3]\d(?:\D|$))",  # `W2K12`, `W2012`
    )


def _match_ending(name: str, letters: int) -> str:
    """Return an expression for the last letters of a name, with or without the spaces that it has lost."""
    ending = "[^a-z0-9]?".join(map(re.escape, name[-letters:]))
    return ending if len(name) > letters else rf"(?:^|[^a-z0-9]){ending}"
