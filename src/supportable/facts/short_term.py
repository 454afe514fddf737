"""Which releases are short-term, such as Ubuntu's interim releases. The entry with a release's dates says so."""

from collections.abc import Iterable

from supportable.facts.catalogue import per_catalogue
from supportable.facts.fact import Value
from supportable.facts.vocabulary import release_date_tables


@per_catalogue
def short_term_releases(field: str) -> frozenset[Value]:
    """Return the short-term releases of a field. An older copy of a pack, which marks none, removes none."""
    entries = (entry for entries in release_date_tables() for entry in entries)
    return frozenset(entry.value for entry in entries if entry.short_term and entry.field == field)


def long_term_only(field: str, releases: Iterable[str]) -> list[str]:
    """Return the releases without the short-term ones. A user who names no release is assumed to run a long-term one."""
    return [release for release in releases if release not in short_term_releases(field)]
