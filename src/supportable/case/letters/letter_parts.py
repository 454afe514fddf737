"""The parts of a letter in a support case, such as its sender, paragraphs and source. `letter_forms.py` renders them."""

import re
from typing import NamedTuple

from supportable.case.letters.letter_due import DueLetter
from supportable.case.short_texts import first_words, one_line
from supportable.errors import UsageError
from supportable.policy.engine.documents import Document

_MAILBOX = re.compile(r"[A-Za-z0-9!#$%&'*+/=^_{|}~-]+(\.[A-Za-z0-9!#$%&'*+/=^_{|}~-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*")


class Person(NamedTuple):
    """The sender or recipient of a letter. Either field may be empty."""

    name: str = ""
    address: str = ""


NOBODY = Person()


def person_from(text: str) -> Person:
    """Parse `Name <address>`, a name or an address.

    >>> person_from('"Lee, Ann" <ann@example.org>')
    Person(name='Lee, Ann', address='ann@example.org')
    """
    line = one_line(text)
    name, bracket, address = "", "", line
    if line.endswith(">"):
        name, bracket, address = line.removesuffix(">").rpartition("<")
    if not bracket and "@" not in line:
        return Person(first_words(line, 10))
    if len(address) > 254 or not _MAILBOX.fullmatch(address):
        hint = "use `Name <name@example.org>`, or only the name or the address"
        raise UsageError(f"`{first_words(address, 5)}` is not a single email address", hint=hint)
    return Person(first_words(name.strip().strip('"'), 10), address)


class LetterPart(NamedTuple):
    """A paragraph, or a list with a line for each item."""

    lines: tuple[str, ...]
    is_list: bool = False


class LetterSource(NamedTuple):
    """The document that a letter cites. `replaced` is the day on which a newer text replaced it. That and `quotation` may be empty."""

    title: str
    address: str
    quotation: str
    replaced: str


def address_of(document: Document) -> str:
    """Return the first address of a document, without the remarks that may follow it."""
    return next(iter(one_line(document.address).split()), "").rstrip(",;")


class Letter(NamedTuple):
    """A letter as plain text, without control characters."""

    due: DueLetter
    sender: Person
    recipient: Person
    subject: str
    parts: tuple[LetterPart, ...]
    source: LetterSource | None

    @property
    def words(self) -> int:
        """The word count, including the subject and list markers."""
        lines = [f"Subject: {self.subject}", *(f"{'-' * part.is_list} {line}" for part in self.parts for line in part.lines)]
        return len(" ".join(lines).split())
