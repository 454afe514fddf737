"""Every field that a clause may name and a reader may report: its kind, its values, its meaning, how to get it.

`FIELDS` has them by full name (`nodes.os.release`) and is filled from the packs' vocabularies. A field below a listing belongs to each
item of it. Ordered names compare only within one family: `rhel-9` is neither before nor after `windows-server-2003`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from functools import cache
from typing import Any

from supportable.facts.fact import ABSENT, Value, _Absent
from supportable.facts.tuples import NamedTuple
from supportable.facts.versions import VersionKey, version_key

OrderKey = tuple[int, int] | int | VersionKey | str | None


@cache
def _joined(families: tuple[tuple[str, ...], ...]) -> tuple[str, ...]:
    return tuple(value for family in families for value in family)


class Field(NamedTuple):
    """`kind` is name, integer, boolean, version, date or text; `families` holds the values of a name, each family in order.

    `family_names` go with the families of an ordered field. A question that names a `feature` asks about it. A topic's `meaning` is its
    name. A topic or field that is `like` another field has that field's values and names; `takes` limits it to the families of certain
    releases, each from that release on.

    `label` is its name on the screen, and `keys` are other keys that mean it. In a `defaulted` field `none` says that nobody set the
    option. `built_on` pairs a product with what it is built on, which may be all that a guest sees of it. In both cases a source that
    tells the value in force, or the product, says more and is no contradiction.
    """

    name: str
    kind: str
    meaning: str
    collect: str
    families: tuple[tuple[str, ...], ...] = ()
    ordered: bool = False
    none_is: Value | None = None
    question: str = ""
    family_names: tuple[str, ...] = ()
    feature: bool = False
    like: str = ""
    takes: tuple[str, ...] | None = None
    label: str = ""
    keys: tuple[str, ...] = ()
    defaulted: bool = False
    built_on: tuple[tuple[str, str], ...] = ()

    @property
    def listing(self) -> str | None:
        """The listing this field belongs to, `None` for a field of the whole deployment."""
        head = self.name.partition(".")[0]
        return head if head in LISTINGS else None

    @property
    def values(self) -> tuple[str, ...]:
        return _joined(self.families)

    def family(self, name: str) -> tuple[str, ...]:
        """Return the values of a family, oldest first; none for a name that no family has."""
        return self.families[self.family_names.index(name)] if name in self.family_names else ()

    @property
    def comparable(self) -> bool:
        """Whether `at_least` and its kin mean something for this field."""
        return self.ordered or self.kind in ("integer", "version", "date")

    def order_key(self, value: Value) -> OrderKey:
        """Return what `value` is ordered by, `None` if it cannot be ordered. Keys of two families never compare."""
        if self.kind == "integer":
            return int(value)
        if self.kind == "version":
            return version_key(str(value))
        if self.kind == "date":
            return str(value)
        for number, family in enumerate(self.families):
            if value in family:
                return (number, family.index(str(value)))
        return None

    def parse(self, text: str) -> Value | _Absent:
        """Return the value that `text` writes; raise `ValueError` with a sentence for text that is not a value.

        >>> FIELDS["workload.service_pack"].parse("none")
        0
        """
        if text == "none" and "none" not in self.values:
            return ABSENT if self.none_is is None else self.none_is
        if self.kind == "name":
            if text not in self.values:
                raise ValueError(f"`{text}` is not a value of `{self.name}`")
            return text
        if self.kind == "boolean":
            if text not in ("true", "false"):
                raise ValueError(f"`{text}` is not `true` or `false`")
            return text == "true"
        if self.kind == "integer":
            if not (text.isascii() and text.isdigit() and len(text) <= 12):
                raise ValueError(f"`{text}` is not a whole number")
            return int(text)
        if self.kind == "date":
            # Imported here because few files hold a date, and the command must start fast.
            from datetime import date

            try:
                if len(text) != len("2007-11-09") or text[4] != "-":
                    raise ValueError
                return date.fromisoformat(text).isoformat()
            except ValueError:
                raise ValueError(f"`{text}` is not a date (YYYY-MM-DD)") from None
        if self.kind == "version" and version_key(text) is None:
            raise ValueError(f"`{text}` is not a version")
        return text


class ListingKind(NamedTuple):
    """What a listing lists, how to get the complete list, and how to ask for it."""

    meaning: str = ""
    collect: str = ""
    question: str = ""


THIRD_PARTY = "third_party"
"""The listing of other makers' software."""

LISTINGS: dict[str, ListingKind] = dict.fromkeys(("nodes", "contracts", "changes", "components", THIRD_PARTY), ListingKind())
"""The base pack has their texts."""


def written_question(name: str) -> str:
    """Return the question that a vocabulary has for a field or listing, or nothing."""
    return LISTINGS[name].question if name in LISTINGS else FIELDS[name].question if name in FIELDS else ""


def collect_hint(name: str) -> str:
    """Return how to get a field, or the complete list of a listing."""
    return LISTINGS[name].collect if name in LISTINGS else FIELDS[name].collect


class _Catalogue(dict[str, Field]):
    """The fields by name. It finds topics, too, but does not list them: they are many, and each counts only where it is stated."""

    def __missing__(self, name: str) -> Field:
        return TOPICS[name]

    def __contains__(self, name: object) -> bool:
        return dict.__contains__(self, name) or name in TOPICS

    def get(self, name: str, default: Any = None, /) -> Any:
        return dict.get(self, name) or TOPICS.get(name, default)


USES = "uses."
"""Begins the name of every topic."""

TOPICS: dict[str, Field] = {}
FIELDS: dict[str, Field] = _Catalogue()


def topics_in(names: Iterable[str]) -> list[str]:
    """Return the topics among the names of fields, sorted."""
    return sorted(name for name in names if name.startswith(USES))


def topic_called(text: str) -> str | None:
    """Return the field of the topic that has this id or name, in any letter case."""
    name = USES + "-".join(text.lower().replace("_", " ").split())
    return name if name in TOPICS else next((topic.name for topic in TOPICS.values() if topic.meaning.lower() == text.lower()), None)


def in_order(names: Collection[str]) -> list[str]:
    """Return the names of fields in the order of the catalogue, with topics last."""
    return [*(name for name in FIELDS if name in names), *topics_in(names)]


def family_of(value: object, field: str = "nodes.os.release") -> str:
    """Return the family of a release, or nothing.

    >>> family_of("windows-server-2022"), family_of("oracle-linux-8"), family_of("2019", "workload.release"), family_of(None)
    ('windows', 'oracle-linux', 'exchange-server', '')
    """
    own = FIELDS[field]
    return next((name for name, family in zip(own.family_names, own.families, strict=False) if value in family), "")


def fold(text: str) -> str:
    """Return what makes two texts the same name: case and white space do not count, everything else does.

    >>> fold("  Windows  Server 2008 ") == fold("WINDOWS SERVER 2008")
    True
    """
    return " ".join(text.lower().split())
