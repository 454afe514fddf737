"""What evidence has beside the facts of the deployment. An answer may mention it, but no rule reads it."""

from typing import NamedTuple

from supportable.facts.fact import Observation, Source

OTHER_GROUP = "cluster.name"
"""The field of an outsider that names another DAG of the organisation."""
NO_MEMBER = "nodes"
"""The field of an outsider whose own files were set aside."""


class Remark(NamedTuple):
    """A line in words that names a product. `is_labelled` if it has the form `OS: ...`, which says more than a sentence does."""

    text: str
    source: Source
    is_labelled: bool
    heading: str = ""
    """The last title above it, such as `Before the upgrade`."""


class KeyNotes(NamedTuple):
    """The keys of deployment files that state no fact, and the lines whose reading is not obvious, each with its field."""

    unread: tuple[str, ...] = ()
    guesses: tuple[tuple[str, str], ...] = ()

    def join(self, other: "KeyNotes") -> "KeyNotes":
        """Return the notes of two files."""
        unread, guesses = dict.fromkeys(self.unread + other.unread), dict.fromkeys(self.guesses + other.guesses)
        return KeyNotes(tuple(unread), tuple(guesses))


class Asides(NamedTuple):
    """`remarks` are lines that are not interpreted yet, and `mentioned` the values that such lines name.

    `outsiders` are the values of servers that are not members of the cluster; the `item` of each is its machine, if that is known.
    """

    remarks: tuple[Remark, ...] = ()
    mentioned: tuple[Observation, ...] = ()
    outsiders: tuple[Observation, ...] = ()
    keys: KeyNotes = KeyNotes()


NO_ASIDES = Asides()
