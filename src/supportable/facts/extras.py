"""What the input files contain besides facts, such as lines of prose. An answer may mention it, but no rule reads it."""

from typing import NamedTuple

from supportable.facts.fact import Observation, Source

OTHER_GROUP = "cluster.name"
"""The field of a non-member's observation that names another of the organisation's Exchange groups (DAGs)."""
NO_MEMBER = "nodes"
"""The field of an observation that names a non-member whose own files were left out."""


class Remark(NamedTuple):
    """A line of prose that names a product. `is_labelled` if it has the form `OS: ...`, which says more than a sentence does."""

    text: str
    source: Source
    is_labelled: bool
    heading: str = ""
    """The last title above it, such as `Before the upgrade`."""


class KeyNotes(NamedTuple):
    """The keys of deployment files that state no fact, and the lines whose reading is not obvious, each with its field."""

    unread: tuple[str, ...] = ()
    guesses: tuple[tuple[str, str], ...] = ()

    def join(self, other: KeyNotes) -> KeyNotes:
        unread, guesses = dict.fromkeys(self.unread + other.unread), dict.fromkeys(self.guesses + other.guesses)
        return KeyNotes(tuple(unread), tuple(guesses))


class EvidenceExtras(NamedTuple):
    """`remarks` are lines that are not interpreted yet, and `mentioned` the values that such lines name.

    `non_member_servers` are the values of servers that are not members of the cluster; the `item` of each is its machine, if that is known.
    """

    remarks: tuple[Remark, ...] = ()
    mentioned: tuple[Observation, ...] = ()
    non_member_servers: tuple[Observation, ...] = ()
    keys: KeyNotes = KeyNotes()
    printed_at: str | None = None
    """The latest ISO time that a cluster's status in the files shows. It has no zone."""


NO_EXTRAS = EvidenceExtras()
