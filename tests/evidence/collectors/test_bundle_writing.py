"""Bundles are written atomically, in three equivalent formats, and never overwrite anything."""

import os
import signal
import subprocess
import sys
import time

import pytest

from supportable.errors import SupportableError, UsageError
from supportable.evidence.archives.members import LoadedFile
from supportable.evidence.collectors.bundle_writing import save_bundle
from supportable.evidence.opening.walking import open_bundle

MEMBERS = (("MANIFEST.json", b"{}"), ("commands/a.txt", b"a\n"), ("files/etc/b", b"\xff\n"))


@pytest.mark.parametrize("place", ["a.tar.gz", "a.zip", "a/"])
def test_a_bundle_round_trips_and_only_its_owner_can_read_it(place, tmp_path):
    """Each format has every member, owner-only permissions, and the same bytes for the same timestamp."""
    target = tmp_path / place
    save_bundle(f"{tmp_path}/{place}", MEMBERS, "node1", 1_700_000_000)

    read = {member.name: member.data for member in open_bundle(target) if isinstance(member, LoadedFile)}
    top = "" if place == "a/" else "node1/"
    assert read == {f"{target.name}/{top}{name}": data for name, data in MEMBERS}
    assert target.stat().st_mode & 0o077 == 0
    assert [path.name for path in tmp_path.iterdir()] == [target.name]
    if place != "a/":
        save_bundle(f"{tmp_path}/again-{place}", MEMBERS, "node1", 1_700_000_000)
        assert (tmp_path / f"again-{place}").read_bytes() == target.read_bytes()


@pytest.mark.parametrize(
    "place", ["there.tar.gz", "there.zip", "full/", "no-such-folder/a.tar.gz", "no-such-folder/a/", "a.txt", "there.zip/"]
)
def test_nothing_is_overwritten_and_an_invalid_path_is_rejected(place, tmp_path):
    """The error has a hint, and no file is created or changed."""
    for name in ("there.tar.gz", "there.zip"):
        (tmp_path / name).write_text("kept")
    (tmp_path / "full").mkdir()
    (tmp_path / "full" / "x").write_text("kept")
    before = sorted((str(path), path.is_file() and path.read_bytes()) for path in tmp_path.rglob("*"))

    with pytest.raises((UsageError, SupportableError)) as refused:
        save_bundle(f"{tmp_path}/{place}", MEMBERS, "node1", 0)

    assert refused.value.hint
    assert sorted((str(path), path.is_file() and path.read_bytes()) for path in tmp_path.rglob("*")) == before


def test_a_killed_collection_leaves_no_partial_bundle(tmp_path):
    """A collection that is killed leaves either no bundle or a complete one."""
    program = (
        "import sys; from supportable.evidence.collectors.bundle_writing import save_bundle\n"
        "while True:\n"
        "  import os; place = f'{sys.argv[1]}/{os.urandom(4).hex()}{sys.argv[2]}'\n"
        "  save_bundle(place, [(f'commands/{n}', os.urandom(20000)) for n in range(20)], 'n', 0)\n"
        "  print('go', flush=True)\n"
    )
    for number, ending in enumerate((".tar.gz", "/", ".tar.gz", "/")):
        running = subprocess.Popen([sys.executable, "-c", program, tmp_path, ending], stdout=subprocess.PIPE)
        assert running.stdout is not None and running.stdout.readline() == b"go\n"
        time.sleep(0.02 + 0.03 * number)
        os.kill(running.pid, signal.SIGKILL)
        running.wait()
        running.stdout.close()

    places = [path for path in tmp_path.iterdir() if not path.name.startswith(".")]
    assert places
    for place in places:
        members = list(open_bundle(place))
        assert len(members) == 20 and all(isinstance(member, LoadedFile) and len(member.data) == 20_000 for member in members), place
