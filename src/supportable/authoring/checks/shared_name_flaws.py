"""Notes the names that a user's pack shares with the built-in ones. The pack loads all the same: see `facts/shared_names.py`."""

from collections.abc import Iterator

from supportable.authoring.checks.flaws import NOTE, Flaw
from supportable.facts.catalogue import BUILT_IN, Vocabulary
from supportable.facts.field_types import Field
from supportable.facts.fields import TOPIC_PREFIX
from supportable.facts.shared_names import displaced_names, list_displaced
from supportable.facts.vocabulary import own_vocabularies

_KIND = "name is built in"


def shared_name_flaws(pack: str) -> Iterator[Flaw]:
    """Yield a note for each field and topic of a user's pack that is built in too, and for each field with such values."""
    built_in = {**BUILT_IN.fields, **BUILT_IN.topics}
    vocabulary = next((own for own in reversed(own_vocabularies()) if own.pack == pack), Vocabulary(pack))
    for field in vocabulary.definitions:
        displaced = [name for name in list_displaced(field, built_in) if name in displaced_names()]
        for name in displaced:
            message = f"{_describe(field)} does not fit the built-in `{name}`, whose rules stay unchecked"
            yield Flaw(NOTE, _KIND, message, f"rename yours, or state the built-in one as `{displaced_names()[name]}`")
        if field.name in built_in and not displaced:
            message = f"{_describe(field)} is built in too, so the rules of both packs read it"
            yield Flaw(NOTE, _KIND, message, f"rename yours if it is not the same as “{built_in[field.name].meaning}”")
    shared_values: dict[str, list[str]] = {}
    for family in vocabulary.families:
        if family.field in built_in and family.field not in displaced_names():
            shared_values.setdefault(family.field, []).extend(value for value in family.values if value in built_in[family.field].values)
    for name, values in shared_values.items():
        if values:
            message = f"these values of `{name}` are built in too, so the rules of both packs apply: {', '.join(values)}"
            yield Flaw(NOTE, _KIND, message, "give yours another `id` if it means something else")


def _describe(field: Field) -> str:
    return f"the topic `{field.name.removeprefix(TOPIC_PREFIX)}`" if field.name.startswith(TOPIC_PREFIX) else f"the field `{field.name}`"
