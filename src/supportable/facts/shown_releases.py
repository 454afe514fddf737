"""How evidence shows a release: the key `shown_as` in the vocabularies' entries for releases and their families.

Readers look releases up here, so that they recognise the new releases that an update of the dates brings.
"""

from enum import StrEnum
from typing import NamedTuple

from supportable.facts.catalogue import per_catalogue
from supportable.facts.vocabulary import SHOWN_AS, tables_of_all_revisions


class ShownBy(StrEnum):
    """What identifies a release in evidence."""

    OS_RELEASE = "os_release"
    BUILD = "build"
    FUNCTIONAL_LEVEL = "functional_level"


class ShownRelease(NamedTuple):
    """A `text` in evidence and the `release` that it stands for. For a family, that is the prefix of its releases."""

    kind: ShownBy
    text: str
    release: str
    minor_field: str = ""


@per_catalogue
def shown_releases(kind: ShownBy) -> tuple[ShownRelease, ...]:
    """Return the entries of one kind. Replacing a pack with an older copy removes no entry."""
    return tuple(entry for entries in tables_of_all_revisions(SHOWN_AS) for entry in entries if entry.kind is kind)
