"""A program: software that a system has beside its main application, such as the PostgreSQL 12 of a wiki on a SQL Server.

A program is kept as the user named it. What the name means, and when that release ends, is looked up each time it is judged
(`answer/programs/`), so a stored system gains from later dates and packs.
"""

from enum import StrEnum
from typing import NamedTuple

from supportable.facts.fact import Source

NAME_MAX = 200


class Presence(StrEnum):
    """What the input says about a program, the surest first. The value is stored."""

    RUNNING = "running"
    INSTALLED = "installed"
    """It is in a list of packages, or in a scanner's export."""
    MENTIONED = "mentioned"
    """It is named among other words, as in a note. Such a program may also be an operating system or a hypervisor."""

    @property
    def words(self) -> str:
        """What follows the name of a program in a sentence."""
        return {Presence.RUNNING: "runs", Presence.INSTALLED: "is installed", Presence.MENTIONED: "is only mentioned"}[self]


class Program(NamedTuple):
    """A program, and where the input names it."""

    name: str
    """The user's words for the product and its release, such as `SQL Server 2012 Express`; never a whole note."""
    source: Source
    presence: Presence = Presence.RUNNING
    version: str = ""
    """The version as written, if the input has it apart from the name, as a list of packages does."""
    node: str = ""
    """The one node that has it; empty for all nodes."""
    column: str = ""
    """The column that has it, if it is from an inventory."""

    @property
    def full_name(self) -> str:
        """The name, followed by the version if it has that apart."""
        return f"{self.name} {self.version}" if self.version else self.name

    def describe(self) -> str:
        """Return what the input says of it, such as `MySQL 5.7 is installed on db1`."""
        sentence = f"{self.full_name} {self.presence.words}"
        return f"{sentence} on {self.node}" if self.node else sentence
