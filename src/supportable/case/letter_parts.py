"""What a letter is made of, whatever form it is written in."""

from __future__ import annotations

import re
from typing import NamedTuple

from supportable.case.letter_due import Due
from supportable.case.short_texts import first_words, one_line
from supportable.errors import UsageError

_MAILBOX = re.compile(r"[A-Za-z0-9!#$%&'*+/=^_{|}~-]+(\.[A-Za-z0-9!#$%&'*+/=^_{|}~-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*")


class Person(NamedTuple):
    """Who writes or gets a letter; either part may be ""."""

    name: str = ""
    address: str = ""


NOBODY = Person()


def person_from(text: str) -> Person:
    """Return the person of `Name <address>`, a name or an address.

    >>> person_from('"Lee, Ann" <ann@example.org>')
    Person(name='Lee, Ann', address='ann@example.org')
    """
    line = one_line(text)
    name, bracket, address = line.removesuffix(">").rpartition("<") if line.endswith(">") else ("", "", line)
    if not bracket and "@" not in line:
        return Person(first_words(line, 10))
    if len(address) > 254 or not _MAILBOX.fullmatch(address):
        hint = "use `Name <name@example.org>`, or only the name or the address"
        raise UsageError(f"`{first_words(address, 5)}` is not a single email address", None, hint)
    return Person(first_words(name.strip().strip('"'), 10), address)


class Part(NamedTuple):
    """A paragraph, or a list with a line for each item."""

    lines: tuple[str, ...]
    is_list: bool = False


class Source(NamedTuple):
    """The document that a letter cites. `quotation` is "" where its words are not at hand, `replaced` a day or ""."""

    title: str
    address: str
    quotation: str
    replaced: str


class Letter(NamedTuple):
    """A letter as plain words, every line free of control characters."""

    due: Due
    sender: Person
    recipient: Person
    subject: str
    parts: tuple[Part, ...]
    source: Source | None

    @property
    def words(self) -> int:
        """How many words it has, with its subject and the marks of a list."""
        lines = [f"Subject: {self.subject}", *(f"{'-' * part.is_list} {line}" for part in self.parts for line in part.lines)]
        return len(" ".join(lines).split())
