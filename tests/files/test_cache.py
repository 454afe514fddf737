"""A cache entry is used only while its sources are unchanged and no other user can have written it."""

import os
from pathlib import Path

import pytest

from supportable.files import cache
from supportable.files.cache import CacheEntries

with_users = pytest.mark.skipif(not hasattr(os, "getuid"), reason="this system has no users of files")


@pytest.fixture
def source(tmp_path, monkeypatch) -> Path:
    """A file in a package of its own, with an entry `made` that was prebuilt from it."""
    file = tmp_path / "package" / "pack" / "pack.yaml"
    file.parent.mkdir(parents=True)
    file.write_text("first")
    monkeypatch.setattr(cache, "_PACKAGE_PREFIX", str(tmp_path / "package"))
    monkeypatch.setattr(cache, "PREBUILT", tmp_path / "package" / "prebuilt")
    monkeypatch.setattr(cache, "_PACKAGE_STAMPS", {})
    monkeypatch.setattr(cache, "__file__", str(file))
    file.chmod(0o644)
    file.parent.chmod(0o755)
    entries(cache.PREBUILT, file).save("made", "prebuilt")
    return file


def entries(folder: Path | None, source: Path, also: object = None) -> CacheEntries:
    """The entries as a new process finds them."""
    cache._PACKAGE_STAMPS.clear()
    return CacheEntries(folder, [str(source.parent)], also)


def test_prebuilt_entries_survive_installation(source, tmp_path):
    """An entry is found despite new modification times, with or without a cache folder, and is copied to the cache folder."""
    os.utime(source, (1, 1))

    assert [entries(folder, source).load("made") for folder in (None, source / "no-folder", tmp_path / "cache")] == ["prebuilt"] * 3
    next(cache.PREBUILT.iterdir()).unlink()
    assert entries(tmp_path / "cache", source).load("made") == "prebuilt"


@pytest.mark.parametrize("change", ["edited", "added", "renamed", "also"])
def test_a_change_invalidates_a_prebuilt_entry_and_its_copy(source, tmp_path, change):
    """After any change the entry is a miss; saving it again replaces the cached copy and leaves the package untouched."""
    assert entries(tmp_path / "cache", source).load("made") == "prebuilt"
    prebuilt, also = list(cache.PREBUILT.iterdir()), change == "also" or None
    if change == "edited":
        source.write_text("other")
        os.utime(source, (1, 1))
    elif change == "added":
        source.with_name("more.py").write_text("")
    elif change == "renamed":
        source.rename(source.with_name("other.yaml"))

    assert entries(tmp_path / "cache", source, also).load("made") is None
    entries(tmp_path / "cache", source, also).save("made", "again")
    assert entries(tmp_path / "cache", source, also).load("made") == "again"
    assert (len(list((tmp_path / "cache").iterdir())), list(cache.PREBUILT.iterdir())) == (1, prebuilt)


@with_users
@pytest.mark.parametrize("mode", [0o020, 0o002])
@pytest.mark.parametrize("which", ["file", "folder"])
def test_entries_that_other_users_can_write_are_not_read(source, tmp_path, which, mode):
    """Such entries are never read from the cache folder, and from the package only if the program itself is equally writable."""
    entries(tmp_path / "cache", source).save("own", "kept")
    for folder in (tmp_path / "cache", cache.PREBUILT):
        place = folder if which == "folder" else next(folder.iterdir())
        place.chmod(place.stat().st_mode | mode)
    assert (entries(tmp_path / "cache", source).load("own"), entries(None, source).load("made")) == (None, None)

    program = source.parent if which == "folder" else source
    program.chmod(program.stat().st_mode | mode)
    assert (entries(tmp_path / "cache", source).load("own"), entries(None, source).load("made")) == (None, "prebuilt")


@with_users
def test_prebuilt_entries_are_world_readable(source):
    """The user who runs the program may not be the one who installed it."""
    assert [file.stat().st_mode & 0o777 for file in cache.PREBUILT.iterdir()] == [0o644]


def test_entries_depend_on_every_module_that_parses_packs():
    """A stamp covers one folder, so each subfolder of the parser must be among the sources."""
    folders = {str(file.parent) for file in (cache.PACKAGE / "policy").rglob("*.py")}

    assert len(folders) > 1 and folders <= set(cache.PARSER_FOLDERS)
