"""Reads an entry of a list of installed software, whose installer may have added words to the name of the product.

- It *surely* is a release if only brackets, further numbers and the product's edition words follow the name.
- It *possibly* is one if other words follow, and the name has its own version. `Veeam Backup Transport` has none.
- It is none if a word makes it a client, a tool, a library or another part (`parts` in `presence.yaml`).

>>> from supportable.facts.fact import Source
>>> def read(name, version):
...     reading = read_entry(Program(name, Source("a.csv"), Presence.INSTALLED, version))
...     return reading and (reading.program.full_name, reading.is_sure)
>>> read("IBM MQ (Installation1)", "9.1.0.5"), read("Microsoft Office Professionnel Plus 2016", "16.0")
(('IBM MQ 9.1.0.5', True), ('Microsoft Office 2016 16.0', False))
>>> read("Microsoft Office 2003 Web Components", "11.0"), read("Redis Insight", "2.68")
(None, None)
"""

import re
from functools import partial
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.programs import NAME_MAX, Presence, Program
from supportable.products.applications import read_application
from supportable.products.catalogue import find_listed_program, load_table
from supportable.products.matching.pack_releases import locate_releases
from supportable.products.matching.parts import has_part_word, is_listed_part
from supportable.products.other_programs import is_part_of_server
from supportable.products.sql_server_names import name_engine

_BRACKETS = re.compile(r"\([^()]*\)|\[[^][]*\]")
_NUMBER = re.compile(r"[vV]?[0-9]")
_NAME_WORDS_MAX = 10


class EntryReading(NamedTuple):
    """An entry under the whole name of its release, and whether it surely is that release."""

    program: Program
    is_sure: bool


@partial(per_catalogue, maxsize=16384)  # The machines of a fleet have the same entries.
def read_entry(entry: Program) -> EntryReading | None:
    """Return the release with end dates that an installed program is, or may be."""
    if len(entry.name) > NAME_MAX or is_listed_part(entry.name):
        return None
    whole = _find_in_packs(entry) or _find_in_table(entry)
    reading = EntryReading(whole, is_sure=True) if whole else _read_longer_name(entry)
    # The packs read `Service Pack 2 for SQL Server 2016` as that release.
    if reading is None or is_part_of_server(entry.full_name):
        return None
    # A table may have cut off the word for a part: `Microsoft SQL Server 2012 N...`.
    is_cut = entry.name.endswith(("...", "…")) and not _find_in_table(entry)
    return reading._replace(is_sure=False) if is_cut else reading


def with_whole_name(program: Program) -> Program:
    """Return an installed program under the name of the release that it surely is. Any other stays as it is."""
    reading = read_entry(program) if program.presence is Presence.INSTALLED else None
    return reading.program if reading and reading.is_sure else program


def find_possible(program: Program) -> Program | None:
    """Return an installed program under the name of the release that it only possibly is."""
    reading = read_entry(program) if program.presence is Presence.INSTALLED else None
    return reading.program if reading and not reading.is_sure else None


def _read_longer_name(entry: Program) -> EntryReading | None:
    outside = _BRACKETS.sub(" ", entry.name).split()
    # Only the first number is the version: `MongoDB 4.4.18 2008R2Plus SSL`.
    version = list(filter(_NUMBER.match, outside))[:1]
    words = [word for word in outside if word in version or not _NUMBER.match(word)]
    for count in range(min(len(words), _NAME_WORDS_MAX), 0, -1):
        # The version may come after the other words.
        others = [word for word in words[count:] if word not in version]
        name = " ".join([*words[:count], *(word for word in words[count:] if word in version)])
        if whole := _find_leading_name(entry._replace(name=name)):
            is_sure = not any(map(str.isalpha, "".join(others)))
            is_part = has_part_word(" ".join([*others, *_BRACKETS.findall(entry.name)]))
            return EntryReading(whole, is_sure) if (is_sure or version) and not is_part else None
        if load_table().has_name(name):
            break  # The longest name counts: `.NET Framework 1.1 Hotfix` is not .NET 1.1.
    return None


def _find_leading_name(entry: Program) -> Program | None:
    # The packs are slow to ask. Their installers may have a number of their own as the version.
    if any(start == 0 for start, _ in locate_releases(entry.name)):
        return _find_in_packs(entry) or _find_in_packs(entry._replace(version=""))
    # An ordinary word needs its vendor: `Vault 1.2 Notes` is anyone's.
    is_ordinary = load_table().has_name(entry.name) and not load_table().find_product(entry.name)
    return None if is_ordinary else _find_in_table(entry)


def _find_in_packs(entry: Program) -> Program | None:
    name = name_engine(entry.full_name)
    if not read_application(name):
        return None
    return entry if name == entry.full_name else entry._replace(name=name, version="")


def _find_in_table(entry: Program) -> Program | None:
    return entry if find_listed_program(entry) else None
