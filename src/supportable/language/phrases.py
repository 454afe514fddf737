"""The records and keywords of *phrases*: patterns in a pack that turn words, such as "fencing off", into facts.

A *slot* is a gap in a pattern, such as `{number}`. A *cue* is a phrase's grammatical role, such as denying the next fact.
"""

from collections.abc import Mapping
from typing import NamedTuple

from supportable.errors import Place
from supportable.facts.conditions import Condition
from supportable.facts.fact import Absence, Value
from supportable.facts.field_names import NODES
from supportable.facts.scopes import ALWAYS
from supportable.language.templates import Template

NODES_ADDED, NODES_IN_THE_END = "nodes.added", "nodes.in_the_end"
NODE_COUNTS = (NODES, NODES_ADDED, NODES_IN_THE_END)
"""What a phrase may set besides fields: how many nodes there are, how many are added, and how many there will be."""

AMOUNTS = ("number", "ordinal", "year", "version", "version-month", "gb", "ms", "days", "domain", "town", "other-town", "word")
"""The slots that are not fields."""

CLUSTER, DENIES_NEXT, DENIES_PREVIOUS = "cluster", "denies-next", "denies-previous"
TOWARDS, OR_LATER, OR_EARLIER = "towards", "or-later", "or-earlier"
WHICH, END_OF_SUPPORT, MOST_NODES, SKIPS_CLAUSE = "which", "end-of-support", "most-nodes", "skips-clause"
UNDOES_NEXT, UNDOES_PREVIOUS, CHANGE, OTHER_THING = "undoes-next", "undoes-previous", "change", "other-thing"
DOUBTING_CUES = (UNDOES_NEXT, UNDOES_PREVIOUS, CHANGE, OTHER_THING)
"""The cues that put a neighbouring fact in doubt. They do not make their own words recognised."""
CUES = (
    CLUSTER,
    DENIES_NEXT,
    DENIES_PREVIOUS,
    TOWARDS,
    OR_LATER,
    OR_EARLIER,
    WHICH,
    END_OF_SUPPORT,
    MOST_NODES,
    SKIPS_CLAUSE,
    *DOUBTING_CUES,
)

NEUTRAL, BESIDE_PARTS = "neutral", "beside-parts"
AS_WITNESS, AFTER_WITNESS, AFTER_FENCING, AFTER_STORAGE = "as-witness", "after-witness", "after-fencing", "after-storage"
PART_CUES = (NEUTRAL, BESIDE_PARTS, AS_WITNESS, AFTER_WITNESS, AFTER_FENCING, AFTER_STORAGE)
"""For an entry of `parts` that names no part by itself: the contexts in which it is accepted."""

KEEPS = ("target", "newer", "older", "first", "last", "asked", "both")
"""Which of two values of one field an entry of `pairs` keeps."""

FEATURE_KEY, NAME_KEY, NAMES_KEY, AMOUNT_KEY = "features", "name", "names", "amount"
KEY_KINDS = (FEATURE_KEY, NAME_KEY, NAMES_KEY, AMOUNT_KEY)
"""The kinds of value that a descriptive key of a deployment file may have."""


class Formula(NamedTuple):
    """A value computed from slots: a sum of products, whose factors are integers or names such as `$1` and `$nodes`."""

    terms: tuple[tuple[int | str, ...], ...]


Setting = Value | Absence | Formula
Settings = tuple[tuple[str, Setting], ...]


class Phrase(NamedTuple):
    """One entry of `phrases`, `parts`, `implied` or `pairs`, or the words of a topic; `docs/packs/phrases.md` explains each key."""

    place: Place
    say: tuple[Template, ...] = ()
    when: Condition = ALWAYS
    near: tuple[Template, ...] = ()
    unless: tuple[Template, ...] = ()
    also: tuple[Template, ...] = ()
    sets: Settings | None = None
    implies: Settings = ()
    denied: Settings | None = None
    differ: tuple[tuple[str, tuple[Setting, ...]], ...] = ()
    cue: str = ""
    reads_as: str | Formula = ""
    release_of: tuple[str, str] | None = None
    unknown: bool = False
    weak: bool = False
    clustered: bool | None = None
    because: str = ""
    provided: str = ""
    tries: tuple[tuple[str, tuple[str, ...]], ...] = ()
    alone: tuple[str, ...] | None = None
    pair: tuple[str, ...] = ()
    keeps: str = ""
    other: Mapping[str, str] = {}
    matches: tuple[str, ...] = ()
    does_not_match: tuple[str, ...] = ()
    key_for: str = ""


IndexedPhrase = tuple[frozenset[str] | None, bytes]
"""A stored phrase: the stems of which a text must contain one (`None`: any text), and the pickled phrase."""
