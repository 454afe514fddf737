"""Decides what happens to a field or topic that both a user's pack and a built-in one define.

Any release may take a name that a user's pack has already, and that pack must keep working. Usually the two become one. If they cannot,
as with a yes/no field and a number, the user's keeps the name and the built-in one is *displaced*: `cluster.delay` becomes
`cluster.built_in.delay`, also in the built-in rules and tables. So no rule ever reads a value of the other kind.
"""

from collections.abc import Iterable, Mapping

from supportable.facts import field_names
from supportable.facts.catalogue import BUILT_IN, SHIPPED, Catalogue, Vocabulary, active_scope, per_catalogue
from supportable.facts.fact import Absence, Value, spell_value
from supportable.facts.field_types import Field
from supportable.facts.fields import TOPIC_PREFIX
from supportable.facts.renaming import rename_fields

NEVER_DISPLACED = frozenset(
    {
        *field_names.LIFE_CYCLE_FIELDS,
        field_names.WORKLOAD_PRODUCT,
        field_names.EDITION,
        field_names.TOPOLOGY,
        field_names.CLUSTER_SOFTWARE,
        field_names.HYPERVISOR,
        field_names.CLOUD,
    }
)
"""The program cannot work without these fields. Every release has had them, so no pack that once loaded defines one."""


def displaced_names() -> Mapping[str, str]:
    """Return the new name of each displaced field or topic, by its usual name."""
    return active_scope().catalogue.displaced


def is_built_in(vocabulary: Vocabulary) -> bool:
    """Return whether a vocabulary is a built-in one, or another revision of one: it has the name, and its fields have the same kinds."""
    if all(vocabulary.pack != shipped.pack for shipped in SHIPPED):
        return False
    for field in vocabulary.definitions:
        known = BUILT_IN.fields.get(field.name) or BUILT_IN.topics.get(field.name)
        if known is not None and not (can_join(field, known) and (field.like or field.ordered == known.ordered)):
            return False
    return True


def can_join(users_field: Field, built_in: Field) -> bool:
    """Return whether the rules for a user's field mean the same for the built-in one."""
    if users_field.like:
        return users_field.like == built_in.like
    lacks_order = users_field.ordered and not built_in.ordered
    return users_field.kind == built_in.kind and not lacks_order and users_field.none_is in (None, built_in.none_is)


def is_nested(name: str, other: str) -> bool:
    """Return whether one of two fields would be the group of the other, as with `cluster.witness` and `cluster.witness.kind`."""
    return other.startswith(f"{name}.") or name.startswith(f"{other}.")


def list_displaced(users_field: Field, built_in: Mapping[str, Field]) -> list[str]:
    """Return the names among these built-in fields and topics that cannot stay beside a user's."""
    if users_field.name in built_in:
        return [] if can_join(users_field, built_in[users_field.name]) else [users_field.name]
    return [name for name in built_in if is_nested(users_field.name, name)]


def displace_fields(catalogue: Catalogue, new: Iterable[Vocabulary]) -> None:
    """Rename, in a catalogue that is being extended, the built-in fields and topics that are in the way of a user's."""
    present = {**BUILT_IN.fields, **BUILT_IN.topics}
    built_in = dict(present)
    users_fields: list[Field] = []
    for vocabulary in (*catalogue.added, *new):
        if not is_built_in(vocabulary):
            users_fields += vocabulary.definitions
            continue
        for field in vocabulary.definitions:
            built_in.setdefault(field.name, field)
            if vocabulary in catalogue.added:
                present.setdefault(field.name, field)
    in_the_way = {name for field in users_fields for name in list_displaced(field, built_in)}
    new_names = {name: _displaced_name(name) for name in sorted(in_the_way - NEVER_DISPLACED - catalogue.displaced.keys())}
    if not new_names:
        return
    names_in_use = {catalogue.displaced.get(name, name) for name in present}
    for definitions in (catalogue.fields, catalogue.topics):
        renamed = [rename_fields(field, new_names) if name in names_in_use else field for name, field in definitions.items()]
        definitions.clear()
        definitions.update((field.name, field) for field in renamed)
    catalogue.displaced = {**catalogue.displaced, **new_names}


def _displaced_name(name: str) -> str:
    if name.startswith(TOPIC_PREFIX):
        return f"{TOPIC_PREFIX}built-in-{name.removeprefix(TOPIC_PREFIX)}"
    group, _, rest = name.partition(".")
    return f"{group}.built_in.{rest}"


@per_catalogue
def without_displacing() -> Catalogue:
    """Return the active catalogue with the displaced fields back under their usual names, as the built-in packs' files expect."""
    catalogue = active_scope().catalogue
    if not catalogue.displaced:
        return catalogue
    usual_names = {new: usual for usual, new in catalogue.displaced.items()}

    def restore(definitions: Mapping[str, Field]) -> dict[str, Field]:
        return rename_fields({name: field for name, field in definitions.items() if name not in catalogue.displaced}, usual_names)

    return Catalogue(restore(catalogue.fields), restore(catalogue.topics), catalogue.listings, catalogue.added)


def field_for(name: str, value: Value | Absence) -> str:
    """Return the field for a value that was read. Readers of evidence know only the usual name of a displaced field."""
    catalogue = active_scope().catalogue
    if name not in catalogue.displaced:
        return name
    users_field = catalogue.fields.get(name) or catalogue.topics.get(name)
    return name if users_field is not None and _has_value(users_field, value) else catalogue.displaced[name]


def _has_value(field: Field, value: Value | Absence) -> bool:
    if isinstance(value, Absence):
        return True
    try:
        return type(field.parse(spell_value(value))) is type(value)
    except ValueError:
        return False
