"""The cached phrase index matches the phrases in the vocabularies."""

from pickle import loads

from supportable.evidence.phrases.phrase_index import StoredPhrases, phrases_for
from supportable.facts.vocabulary import table
from supportable.files import cache
from supportable.policy.vocabularies import load_shipped_words

STEMS = [frozenset(), frozenset({"cluster", "node", "snapshot", "upgrad", "no-such-stem"})]


def test_the_index_matches_a_linear_scan():
    """For each table, the index returns the same phrases in the same order."""
    load_shipped_words()
    for key in ("phrases", "implied", "pairs"):
        for stems in STEMS:
            scanned = [loads(data) for keys, data in table(key) if keys is None or keys & stems]
            assert scanned and StoredPhrases().matching(key, stems) == scanned == phrases_for(key, stems)


def test_a_damaged_or_missing_file_gives_no_wrong_phrases(tmp_path, monkeypatch):
    """The lookup returns None, so that `phrases_for` falls back to the vocabularies; a missing file is rebuilt."""
    monkeypatch.setenv("SUPPORTABLE_CACHE", str(tmp_path / "cache"))
    monkeypatch.setattr(cache, "PREBUILT", tmp_path / "nothing")
    stored = StoredPhrases()
    (file,) = (tmp_path / "cache").glob("phrases-*")

    file.write_bytes(bytes(file.stat().st_size))
    assert stored.matching("phrases", STEMS[1]) is None
    file.unlink()
    assert stored.matching("phrases", STEMS[1]) is None
    assert StoredPhrases().matching("phrases", STEMS[1])
