"""Merges the fields, values and topics of packs' vocabularies into a catalogue.

Several packs add values to one field, each as a family. In `nodes.os.release`, the releases of RHEL are one family and those of Windows
Server another. If the field is ordered, each family is sorted oldest first, and values compare only within their family.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from pickle import loads

from supportable.facts.catalogue import SHIPPED, Catalogue, Family, Vocabulary
from supportable.facts.field_types import Field
from supportable.facts.fields import TOPIC_PREFIX
from supportable.facts.renaming import rename_fields
from supportable.facts.shared_names import can_join, displace_fields, is_built_in


def extend_catalogue(catalogue: Catalogue, vocabularies: Sequence[Vocabulary]) -> None:
    """Add the fields, values and topics that the catalogue lacks. A longer family replaces that of an earlier revision of the pack."""
    catalogue.caches.clear()
    fields, topics = catalogue.fields, catalogue.topics
    displace_fields(catalogue, vocabularies)
    vocabularies = [rename_fields(new, catalogue.displaced) if is_built_in(new) else new for new in vocabularies]
    built_in = (*SHIPPED, *filter(is_built_in, catalogue.added))
    owner_packs = {field.name: loaded.pack for loaded in built_in for field in loaded.definitions if field.name not in catalogue.displaced}
    # Each step runs for all vocabularies before the next, because a pack may add to a field or family of any other.
    for vocabulary in vocabularies:
        for field in vocabulary.fields:
            fields[field.name] = _define(field, fields.get(field.name), vocabulary, owner_packs)
    for vocabulary in vocabularies:
        for family in vocabulary.families:
            known = fields.get(family.field) or topics[family.field]
            fields[family.field] = _with_families(known, (family,))
    for vocabulary in vocabularies:
        for later in vocabulary.later_releases:
            fields[later.field] = _with_release(fields[later.field], later)
    for vocabulary in vocabularies:
        catalogue.listings.update(vocabulary.listings)
        if vocabulary.order:
            _sort_fields(fields, loads(vocabulary.order))  # noqa: S301 - from our own cache

    # A field or topic that is `like` another field has its values, whichever pack adds them.
    for field in list(fields.values()):
        takes_no_values = field.takes == ()
        if field.like in fields and not takes_no_values:
            fields[field.name] = _with_values_of(field, fields[field.like])
    for vocabulary in vocabularies:
        for topic in vocabulary.topics:
            topics[topic.name] = _define(topic, topics.get(topic.name), vocabulary, owner_packs)
    for topic in [topic for topic in topics.values() if topic.like]:
        like = fields.get(topic.like) or topics[topic.like]
        topics[topic.name] = topic._replace(kind=like.kind, families=like.families, family_names=like.family_names, ordered=like.ordered)


def _define(field: Field, existing: Field | None, vocabulary: Vocabulary, owner_packs: Mapping[str, str]) -> Field:
    """Return what the catalogue holds for a field or topic of a vocabulary, if it has `existing` under that name."""
    if existing is None:
        return field
    owner = owner_packs.get(field.name)
    is_revision = owner is None or (owner == vocabulary.pack and is_built_in(vocabulary))
    if not is_revision:
        # What can neither join nor displace a built-in field is refused by the parser.
        return _join(field, existing) if can_join(field, existing) else existing
    if field.kind != existing.kind:
        return field
    return _with_families(field._replace(built_on=existing.built_on, family_aliases=existing.family_aliases), _families_of(existing))


def _join(users_field: Field, built_in: Field) -> Field:
    """Return a built-in field or topic that also has the values, keys and names of a user's."""
    families = _families_of(users_field)
    if built_in.ordered and not users_field.ordered:
        families = [Family(users_field.name, value, (value,)) for value in users_field.values if value not in built_in.values]
    keys = [key for key in (users_field.label, *users_field.keys) if key and key != built_in.label]
    joined = _with_families(built_in, families)._replace(
        keys=_unite(built_in.keys, keys),
        or_else=_unite(built_in.or_else, users_field.or_else),
        exclusive_limits=_unite(built_in.exclusive_limits, users_field.exclusive_limits),
    )
    if users_field.like:
        takes = None if users_field.takes is None or built_in.takes is None else _unite(built_in.takes, users_field.takes)
        joined = joined._replace(takes=takes)
    if users_field.name.startswith(TOPIC_PREFIX):
        names = [name for name in (users_field.meaning, *users_field.formerly) if name != built_in.meaning]
        joined = joined._replace(formerly=_unite(built_in.formerly, names))
    return joined


def _unite[Item](first: Iterable[Item], second: Iterable[Item]) -> tuple[Item, ...]:
    return tuple(dict.fromkeys((*first, *second)))


def _with_release(field: Field, later: Family) -> Field:
    """Insert a release into its family, unless the field has it. `later.values` holds the release, and then those that must follow it."""
    release, *higher = later.values
    if release in field.values:
        return field
    known = field.family(later.name)
    place = next((place for place, value in enumerate(known) if value in higher), len(known))
    return _with_families(field, (later._replace(values=(*known[:place], release, *known[place:])),))


def _sort_fields(fields: dict[str, Field], order: Mapping[str, Sequence[str]]) -> None:
    """Sort the fields and their values in place. A field that is not listed goes to the end of its group, such as `nodes`."""
    places = {name: place for place, name in enumerate(order.get("fields", ()))}
    group_ends = {name.partition(".")[0]: place + 0.5 for name, place in places.items()}

    def place_of(name: str) -> float:
        group = name.partition(".")[0]
        return places.get(name, group_ends.get(group, len(places)))

    for name in sorted(fields, key=place_of):
        field = fields.pop(name)
        fields[name] = _sort_values(field, order[name]) if name in order else field


def _sort_values(field: Field, order: Sequence[str]) -> Field:
    """Sort the values of a field as listed, and the others after them. An ordered field has its families sorted instead."""

    def place(name: str) -> int:
        return order.index(name) if name in order else len(order)

    if not field.ordered:
        return field._replace(families=(tuple(sorted(field.values, key=place)),))
    names = tuple(sorted(field.family_names, key=place))
    return field._replace(families=tuple(map(field.family, names)), family_names=names)


def _with_values_of(field: Field, like: Field) -> Field:
    """Return the field with the values inherited from `like`, followed by its own."""
    inherited = _families_of(like)
    if field.takes is not None:
        inherited = _cut_families(inherited, first_releases=field.takes)
    emptied = field._replace(families=(), family_names=(), ordered=like.ordered)
    return _with_families(emptied, (*inherited, *_families_of(field)))


def _cut_families(families: Sequence[Family], first_releases: Sequence[str]) -> list[Family]:
    """Return the families that have one of these releases, each from that release on."""
    cut = []
    for family in families:
        for first in first_releases:
            if first in family.values:
                cut.append(family._replace(values=family.values[family.values.index(first) :]))
    return cut


def _families_of(field: Field) -> list[Family]:
    names = field.family_names or ("",) * len(field.families)
    return [Family(field.name, name, values) for name, values in zip(names, field.families, strict=True)]


def _with_families(field: Field, families: Iterable[Family]) -> Field:
    """Return the field with further families. One with the name or a value of a known family is merged into that."""
    merged, built_on, aliases = _families_of(field), dict(field.built_on), dict(field.family_aliases)
    for family in families:
        if family.built_on:
            built_on.update(dict.fromkeys(family.values, family.built_on))
        sharing = [known for known in merged if not set(known.values).isdisjoint(family.values)]
        known = next(iter(sharing or [known for known in merged if known.name == family.name]), None)
        if known is None:
            merged.append(family)
            continue
        # A value belongs to one family only.
        values = tuple(value for value in family.values if not any(value in other.values for other in sharing[1:]))
        values = _merge_releases(known.values, values) if field.ordered else _unite(known.values, values)
        merged[merged.index(known)] = known._replace(values=values)
        if field.ordered and family.name != known.name:
            aliases[family.name] = known.name
    names = tuple(family.name for family in merged)
    return field._replace(
        families=tuple(family.values for family in merged),
        family_names=names if any(names) else (),
        built_on=tuple(built_on.items()),
        family_aliases=tuple(aliases.items()),
    )


def _merge_releases(known: tuple[str, ...], new: tuple[str, ...]) -> tuple[str, ...]:
    """Merge two lists of one family's releases, keeping the order of both. Where that leaves a place open, the numbers decide.

    >>> _merge_releases(("acme-6", "acme-7", "acme-8"), ("acme-5", "acme-7", "acme-10"))
    ('acme-5', 'acme-6', 'acme-7', 'acme-8', 'acme-10')
    """
    # Where two revisions of a pack disagree on the order, the longer one is the newer.
    if len(new) > len(known) and not set(known).isdisjoint(new):
        known, new = new, known
    merged = list(known)
    first = 0
    for place, release in enumerate(new):
        if release not in merged:
            last = min((merged.index(later) for later in new[place:] if later in merged), default=len(merged))
            before_higher = (at for at in range(first, last) if _has_higher_number(merged[at], release))
            merged.insert(next(before_higher, last), release)
        first = merged.index(release) + 1
    return tuple(merged)


def _has_higher_number(release: str, other: str) -> bool:
    """Return whether two releases begin with the same words, and the first has the higher number."""
    if re.split("[0-9]", release)[0] != re.split("[0-9]", other)[0]:
        return False
    return list(map(int, re.findall("[0-9]+", release))) > list(map(int, re.findall("[0-9]+", other)))
