"""Catalogues of fields, and the scope that says which one is in use.

A catalogue holds the built-in vocabularies and some added ones. Once it is in use it does not change:
adding a vocabulary gives the scope a new catalogue. Each `Advisor` has a scope of its own, so that it
knows only its own packs. All other code runs in the scope of the process, which knows every pack
that was loaded. As with `decimal.localcontext`, each thread and each task has its own active scope.
"""

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from functools import lru_cache, partial, wraps
from typing import Any, NamedTuple

from supportable.facts.field_types import LISTING_NAMES, Field, ListingKind


class Family(NamedTuple):
    """Values that a pack adds to a field. For an ordered field, the family has a name and is sorted oldest first."""

    field: str
    name: str
    values: tuple[str, ...]
    built_on: str = ""


class Vocabulary(NamedTuple):
    """Everything that one pack adds. `digest` is the hash of its files.

    `tables` holds its defaults, phrases and other tables by key. Tables and `names` are pickled, because a run needs only a few of them.
    Only the base pack has `listings` and an `order`. `later_releases` continue a family of any pack, which may still define them itself.
    """

    pack: str
    digest: str = ""
    fields: tuple[Field, ...] = ()
    families: tuple[Family, ...] = ()
    names: bytes = b""
    topics: tuple[Field, ...] = ()
    tables: tuple[tuple[str, bytes], ...] = ()
    listings: tuple[tuple[str, ListingKind], ...] = ()
    order: bytes = b""
    later_releases: tuple[Family, ...] = ()

    @property
    def definitions(self) -> tuple[Field, ...]:
        return (*self.fields, *self.topics)


SHIPPED: list[Vocabulary] = []
"""The vocabularies of the bundled packs, starting with the base pack."""


class Catalogue:
    """Fields, topics and listings by name, and the vocabularies that were `added` to the built-in ones."""

    def __init__(
        self,
        fields: dict[str, Field],
        topics: dict[str, Field],
        listings: dict[str, ListingKind],
        added: tuple[Vocabulary, ...] = (),
    ) -> None:
        self.fields = fields
        self.topics = topics
        self.listings = listings
        self.added = added
        self.displaced: Mapping[str, str] = {}
        """The new names of the built-in fields that were renamed because a user's pack defines the same name differently."""
        self.caches: dict[object, Callable[..., Any]] = {}

    def copy(self) -> Catalogue:
        """Return a copy with empty caches, which may be changed until it is put to use."""
        copied = Catalogue(dict(self.fields), dict(self.topics), dict(self.listings), self.added)
        copied.displaced = self.displaced
        return copied


BUILT_IN = Catalogue({}, {}, dict.fromkeys(LISTING_NAMES, ListingKind()))
"""The catalogue of the built-in packs. It is filled when the package is imported."""


class Scope:
    """Holds the catalogue that code reads, and adds to, while the scope is active."""

    def __init__(self, catalogue: Catalogue = BUILT_IN) -> None:
        self.catalogue = catalogue

    @contextmanager
    def activate(self) -> Iterator[None]:
        """Make this the active scope for a `with` block."""
        token = _ACTIVE.set(self)
        try:
            yield
        finally:
            _ACTIVE.reset(token)

    def run[Result](self, function: Callable[..., Result], /, *arguments: object, **keywords: object) -> Result:
        token = _ACTIVE.set(self)
        try:
            return function(*arguments, **keywords)
        finally:
            _ACTIVE.reset(token)


PROCESS = Scope()
_ACTIVE = ContextVar("scope", default=PROCESS)
active_scope = _ACTIVE.get


def per_catalogue[Result](make: Callable[..., Result], *, maxsize: int | None = None) -> Callable[..., Result]:
    """Cache a function's results for each catalogue."""

    @wraps(make, updated=())
    def cached(*arguments: object, **keywords: object) -> Result:
        catalogue = active_scope().catalogue
        cache: Callable[..., Result] | None = catalogue.caches.get(make)
        if cache is None:
            # It runs in a new scope, because another thread may add to the active one meanwhile.
            cache = lru_cache(maxsize)(partial(Scope(catalogue).run, make))
            catalogue.caches[make] = cache
        return cache(*arguments, **keywords)

    return cached
