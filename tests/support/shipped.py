"""The built-in packs, and the work on packs that all tests of a run share: parsing, unpickling and compiling."""

import fcntl
import os
import pickle
from collections import deque
from functools import cache, lru_cache, partial, wraps
from pathlib import Path

from remembering import remember
from supportable import load_packs
from supportable.facts import catalogue, vocabulary
from supportable.facts.catalogue import per_catalogue
from supportable.files.cache import PARSER_FOLDERS, CacheEntries, fingerprint
from supportable.policy import cache as pack_cache
from supportable.policy import pack_copies, packs
from supportable.policy.engine import compile as compiler
from supportable.policy.engine import topics
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.load import Pack
from supportable.policy.vocabularies import add_stored_vocabularies

CACHE = Path(os.environ["SUPPORTABLE_CACHE"])
"""The cache of this run."""
_load_pack, _parse_files = packs.load_pack, packs.parse_files
_copy_pack = pack_copies.copy_pack
_copy_shipped = cache(_copy_pack)
_unpickled = lru_cache(maxsize=2048)(pickle.loads)
_PARSED: dict[object, Pack] = {}


@cache
def shipped_packs() -> tuple[Pack, ...]:
    """Return all built-in packs."""
    return tuple(load_packs())


def once_per_run(make):
    """Decorate a seeded function of `tests/support`, so that one worker computes its result for all."""

    @cache
    @wraps(make)
    def stored(**options):
        sources = [*PARSER_FOLDERS, str(Path(__file__).parent)]
        entries = CacheEntries(CACHE, sources, [shipped.digest for shipped in catalogue.SHIPPED])
        name = f"tests-{make.__name__}-{fingerprint(options)}"
        if (result := entries.load(name)) is None:
            entries.save(name, result := make(**options))
        return result

    return stored


def share_packs() -> None:
    """Make the product cache packs, which are immutable. Call this before other modules import the patched functions."""
    packs.load_pack, packs.parse_files = _load, _parse
    pack_copies.copy_pack, pack_copies.parse_files = _copy, _parse
    pack_cache.CacheEntries = _SharedEntries
    pack_cache.Cache.compiled = _share_results(pack_cache.Cache.compiled)
    pack_cache.Cache.whole = _share_results(pack_cache.Cache.whole)
    compiler.compile_source = pack_cache.compile_source = cache(compiler.compile_source.__wrapped__)
    topics.with_topics = remember(_share_equal_packs(topics.with_topics), size=4096)
    topics.compile_pack = remember(topics.compile_pack, size=512)


def _share_equal_packs(with_topics):
    """Return the same object for equal results, so that what follows from it is found again. Most topics concern few packs."""
    results_of = remember(lambda _pack: deque(maxlen=16), size=1024)

    def with_topics_shared(pack: Pack, stated) -> Pack:
        merged, earlier = with_topics(pack, stated), results_of(pack)
        if merged is pack:
            return pack
        for known in tuple(earlier):
            if known == merged:
                return known
        earlier.append(merged)
        return merged

    return with_topics_shared


def _share_results(load):
    """Keep what a method of `Cache` returns for a built-in pack in the run's cache, as a server does.

    Everything that answers derive from a compiled pack is stored on it, and so is shared too.
    Results without a cache are kept apart, so that a test can still compare the two.
    """

    @per_catalogue
    def loader(cache_folder: Path | None):
        return lru_cache(maxsize=2048)(partial(load, pack_cache.Cache(cache_folder)))

    def load_shared(self, folder: Path, *selection):
        if self.folder in (CACHE, None) and folder.parent == SHIPPED:
            return loader(self.folder)(folder, *selection)
        return load(self, folder, *selection)

    return load_shared


class _SharedEntries(CacheEntries):
    """Finds and reads each file as the product does, and unpickles equal bytes once."""

    def load(self, name: str) -> object:
        try:
            return _unpickled(self.file(name).read_bytes())
        except Exception:
            return None


def _copy(folder: Path) -> bytes:
    return (_copy_shipped if folder.parent == SHIPPED else _copy_pack)(folder)


def _load(folder: Path, examples: bool = True, *, asked: bool = False) -> Pack:
    return (_load_shipped if folder.parent == SHIPPED else _load_pack)(folder, examples, asked=asked)


@cache
def _load_shipped(folder: Path, examples: bool, *, asked: bool) -> Pack:
    """The first worker that needs a pack parses it for all."""
    sources = [*PARSER_FOLDERS, str(folder), *sorted(str(part) for part in folder.iterdir() if part.is_dir())]
    entries = CacheEntries(CACHE, sources, [shipped.digest for shipped in catalogue.SHIPPED])
    name = f"tests-{folder.name}-{examples}-{asked}"
    with (folder / "pack.yaml").open() as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if (pack := entries.load(name)) is None:
            entries.save(name, pack := _with_shipped_dates(folder, examples, asked=asked))
    return pack


def _with_shipped_dates(folder: Path, examples: bool, *, asked: bool) -> Pack:
    """Keep the dates of one test's pack out of what all tests share. To see them in a built-in pack, use `process`."""
    with vocabulary.use_only(()):
        return _load_pack(folder, examples, asked=asked)


def _parse(files, name: str, examples: bool = True, *, asked: bool = False) -> Pack:
    add_stored_vocabularies(files)
    key = (tuple(files), name, examples, asked, tuple(added.digest for added in vocabulary.added_vocabularies()))
    if key not in _PARSED:
        _PARSED[key] = _parse_files(files, name, examples, asked=asked)
    return _PARSED[key]
