"""Finds the phrases that may match a question, without loading the thousands that cannot.

A *phrase* is an entry in a vendor's vocabulary that gives facts for some words. Most match only a text with one of their *stems*
(words without their endings). The built-in phrases are pickled one after another in a cache file, with an index from stems to offsets.
`key` names a table of the vocabularies, such as `phrases` or `parts`.
"""

import os
from collections.abc import Collection
from functools import lru_cache
from pathlib import Path
from pickle import loads

from supportable.facts.catalogue import SHIPPED, per_catalogue
from supportable.facts.vocabulary import added_vocabularies, word_table
from supportable.files.cache import PARSER_FOLDERS, CacheEntries, cache_folder
from supportable.language.phrases import Phrase

_FILES = {"phrases": "phrases", "implied": "phrases", "pairs": "phrases", "parts": "parts"}
"""The cache file of each table. Few texts need the parts."""
_ANY_TEXT = ""
"""The index key for phrases that need no particular stem."""

_Place = tuple[int, int]
"""Where a phrase begins in the file, and its length."""


class StoredPhrases:
    """The shipped phrases, read from the cache and written to it if missing."""

    def __init__(self, file: str = "phrases") -> None:
        self._file = file
        index = f"{file.removesuffix('s')}-places"
        sources = [*PARSER_FOLDERS, str(Path(__file__).parent)]
        self._entries = CacheEntries(cache_folder(os.environ), sources, [shipped.digest for shipped in SHIPPED])
        self._loaded: dict[_Place, Phrase] = {}
        self._places: dict[str, dict[str, list[_Place]]] = self._entries.load(index)
        if self._places is None or self._entries.file(file) is None:
            data, self._places = _build_file(file)
            self._entries.write(file, data)
            self._entries.save(index, self._places)

    def matching(self, key: str, stems: Collection[str]) -> list[Phrase] | None:
        """Return the entries of a table that may match; `None` where the file is gone or damaged, or could not be written."""
        wanted_places = sorted({place for stem in (_ANY_TEXT, *stems) for place in self._places[key].get(stem, ())})
        unloaded_places = [place for place in wanted_places if place not in self._loaded]
        try:
            if unloaded_places and (file := self._entries.file(self._file)):
                with file.open("rb", buffering=0) as stream:
                    for start, length in unloaded_places:
                        stream.seek(start)
                        self._loaded[start, length] = loads(stream.read(length))  # noqa: S301 - only from a trusted file
            return [self._loaded[place] for place in wanted_places]
        except Exception:  # what is damaged can raise anything
            return None


_stored_phrases = per_catalogue(StoredPhrases)


def phrases_for(key: str, stems: Collection[str] | None = None) -> list[Phrase]:
    """Return the entries of a table that may match a text with these stems; without stems, all."""
    # The cache file lacks the phrases that a user has added.
    if stems is not None and not added_vocabularies():
        stored = _stored_phrases(_FILES[key]).matching(key, stems)
        if stored is not None:
            return stored
    phrases = []
    for phrase_stems, data in word_table(key):
        if phrase_stems is None or stems is None or not phrase_stems.isdisjoint(stems):
            phrases.append(_load_phrase(data))
    return phrases


def _build_file(file: str) -> tuple[bytes, dict[str, dict[str, list[_Place]]]]:
    """Return the content of a cache file, and for each of its tables the places of the phrases by stem."""
    content = bytearray()
    places: dict[str, dict[str, list[_Place]]] = {key: {} for key in _FILES if _FILES[key] == file}
    for key in places:
        for stems, data in word_table(key):
            place = (len(content), len(data))
            content += data
            for stem in (_ANY_TEXT,) if stems is None else sorted(stems):
                places[key].setdefault(stem, []).append(place)
    return bytes(content), places


@lru_cache(maxsize=4096)
def _load_phrase(data: bytes) -> Phrase:
    phrase: Phrase = loads(data)  # noqa: S301 - only from a trusted file
    return phrase
