"""Fits the built-in packs to a user's vocabulary, and decides whether they must be parsed and compiled again for it.

That takes several seconds, and most vocabularies only add products, which changes no built-in rule.
"""

from collections.abc import Callable

from supportable.facts import catalogue, vocabulary
from supportable.facts.catalogue import BUILT_IN, Scope, Vocabulary, per_catalogue
from supportable.facts.field_types import Field
from supportable.facts.fields import FIELDS
from supportable.facts.renaming import rename_fields
from supportable.facts.shared_names import displaced_names, is_built_in, without_displacing
from supportable.policy.engine.clauses import Pack
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.tables.release_dates import DatedRelease


def load_with_displaced_fields(name: str, load: Callable[[], Pack]) -> Pack:
    """Load a pack. If it is a built-in one, or a revision of one, rename the displaced fields in its rules.

    A built-in field is *displaced*, and gets another name, if a user's pack defines a conflicting field.
    """
    displaced = displaced_names()
    if not displaced or not (SHIPPED / name).is_dir():
        return load()
    loaded = vocabulary.latest_vocabulary(name)
    if loaded is not None and not is_built_in(loaded):
        return load()
    with Scope(without_displacing()).activate():
        pack = load()
        pack = pack._replace(topic_rules=tuple(pack.topic_rules))
    return rename_fields(pack, displaced)


@per_catalogue
def built_in_packs_are_unaffected() -> bool:
    """Return whether the built-in packs mean the same with the added vocabularies as without them."""
    if displaced_names():
        return False
    built_in_fields = (*BUILT_IN.fields.values(), *BUILT_IN.topics.values())
    if not all(_keeps_meaning(field, FIELDS[field.name]) for field in built_in_fields):
        return False
    if not any(_has_dates(added) for added in vocabulary.added_vocabularies()):
        return True
    # A built-in table takes its rows from all releases that cite its document.
    tables = vocabulary.tables_of_all_revisions(vocabulary.RELEASE_DATES)
    built_in_count = sum(map(_has_dates, catalogue.SHIPPED))
    return _documents_in(tables[:built_in_count]).isdisjoint(_documents_in(tables[built_in_count:]))


def _keeps_meaning(before: Field, after: Field) -> bool:
    """Return whether a field has at most gained unordered values, or whole families."""
    if before is after:
        return True
    if (before.kind, before.ordered, before.none_is) != (after.kind, after.ordered, after.none_is):
        return False
    # In a rule, `none` means absence unless it is a value of the field.
    if ("none" in before.values) != ("none" in after.values):
        return False
    return not before.ordered or set(before.families) <= set(after.families)


def _has_dates(loaded: Vocabulary) -> bool:
    return vocabulary.RELEASE_DATES in dict(loaded.tables)


def _documents_in(tables: list[list[DatedRelease]]) -> set[str]:
    return {document for table in tables for release in table for document in release.documents}
