"""Signed feeds: packs signed by a trusted key are installed, anything else is refused, and an interruption loses nothing."""

import os
import shutil
import threading
from contextlib import nullcontext, suppress
from datetime import UTC, datetime, timedelta
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from itertools import count

import pytest
import time_machine

from command_runs import without_verdicts
from supportable.authoring.commands.updating import files_of, undo_updates
from supportable.authoring.feeds.commands import needs_revision, update_from_feed
from supportable.policy.folders.pack_files import SHIPPED, revision_of
from supportable.policy.folders.updates import is_signed, updated_packs

NAME = "red-hat-rhel-lifecycle"
SHIPS = revision_of(SHIPPED / NAME)
UNSIGNED = "unsigned policy update"


class Feed:
    """A publisher with one pack, a web server on loopback, and a user."""

    def __init__(self, command, folder):
        self.command, self.folder, self.updates = command, folder / "feed", folder / "updates"
        self.key, self.pack, self.address, self.fingerprint = folder / "key.pem", folder / NAME, "", ""

    def edit(self, year, revision=""):
        """Recreate the pack so that support for RHEL 9 ends in the given year."""
        shutil.rmtree(self.pack, ignore_errors=True)
        shutil.copytree(SHIPPED / NAME, self.pack)
        for path in self.pack.rglob("*.yaml"):
            path.write_text(path.read_text().replace("2032-05-31", f"{year}-05-31").replace("2032-06-01", f"{year}-06-01"))
        head = self.pack / "pack.yaml"
        head.write_text(head.read_text().replace(SHIPS, revision or f"{SHIPS}.{year}", 1))

    def publish(self, year, *more, revision=""):
        self.edit(year, revision)
        new = () if self.key.exists() else ("--new-key",)
        done = self.command("policy", "publish", self.pack, "-o", self.folder, "--key", self.key, *new, *more)
        assert done.returncode == 0, done.stderr
        self.fingerprint = done.stdout.split()[-1]

    def run(self, *arguments):
        done = self.command(*arguments, SUPPORTABLE_PACKS=str(self.updates), no_proxy="127.0.0.1")
        return done.returncode, done.stdout + done.stderr

    def update(self, source=None):
        return self.run("policy", "update", source or self.address, "--trust", self.fingerprint)

    def installed(self):
        return [files_of(pack) for pack in updated_packs(self.updates)]


class _Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


@pytest.fixture
def feed(command, tmp_path):
    """A feed whose first version is installed."""
    made = Feed(command, tmp_path)
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(_Quiet, directory=made.folder)) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        made.address = f"http://127.0.0.1:{server.server_port}"
        try:
            made.publish(2031)
            assert made.update()[0] == 0
            yield made
        finally:
            server.shutdown()


@pytest.mark.system("loads all packs again")
@without_verdicts()
def test_a_trusted_feed_is_installed_and_shows_what_changed(feed, tmp_path):
    """Updates work from a server or a copied folder, and the key is remembered; answers flag only an unsigned or edited pack."""
    (tmp_path / "cluster.yaml").write_text("cluster: Pacemaker\nos: RHEL 9\nnodes: [A, B]\n")
    check = partial(feed.run, "check", tmp_path / "cluster.yaml", "--format", "json")
    feed.publish(2033)
    code, text = feed.run("policy", "update", shutil.copytree(feed.folder, tmp_path / "usb drive"))

    assert code == 0 and f"revision {SHIPS}.2031, now {SHIPS}.2033" in text and "changed table row" in text and "2033-05-31" in text
    assert "31 May 2033" in check()[1] and UNSIGNED not in check()[1]
    assert "1 pack skipped" in feed.run("policy", "update", feed.address)[1]

    feed.edit(2034)
    shutil.copy(feed.updates / NAME / "signed.yaml", feed.pack)
    assert "not signed" in feed.run("policy", "update", feed.pack)[1]
    assert "31 May 2034" in check()[1] and UNSIGNED in check()[1]
    assert UNSIGNED in feed.run("ask", "until when is RHEL 9 supported?", "--quiet")[1]

    feed.publish(2034)
    assert feed.update()[0] == 0 and is_signed(feed.updates / NAME)
    with (feed.updates / NAME / "pack.yaml").open("a") as head:
        head.write("# edited\n")
    assert not is_signed(feed.updates / NAME)


def test_a_modified_truncated_or_missing_file_is_refused(feed):
    """Damage to any file of a newer version leaves the installed packs unchanged; the intact feed is still accepted afterwards."""
    before, old = feed.installed(), set(feed.folder.rglob("*.*"))
    feed.publish(2033)
    new = [feed.folder / "metadata" / name for name in ("1.root.json", "timestamp.json")]
    new += sorted(set(feed.folder.rglob("*.*")) - old)
    assert len(new) == 5
    for path in new:
        whole = path.read_bytes()
        changed = whole.replace(b'"expires":"2', b'"expires":"3').replace(b"pack.yaml", b"pack.yamm")
        for data, reason in ((changed, "was changed"), (whole[: len(whole) // 2], "was not used"), (None, "is missing")):
            path.write_bytes(data) if data else path.unlink()
            code, text = feed.update()
            assert (code, reason in text, feed.installed()) == (1, True, before), (path.name, text)
        path.write_bytes(whole)

    assert feed.update()[0] == 0 and feed.installed() != before


def test_an_older_or_expired_feed_is_refused(feed, tmp_path):
    """An older feed is refused even if it comes from another location and after `--undo`."""
    older = shutil.copytree(feed.folder, tmp_path / "older")
    feed.publish(2033, "--days", "2")
    with time_machine.travel(datetime.now(UTC) + timedelta(days=3)):
        code, text = feed.update()
    assert code == 1 and "has expired" in text

    assert feed.update()[0] == feed.run("policy", "update", "--undo")[0] == 0
    code, text = feed.update(older)
    assert code == 1 and "is older than" in text and feed.installed() == []


def test_a_revision_from_the_future_is_refused_and_blocks_no_update(feed):
    """Publishing and both signed and unsigned updates refuse it; one that an earlier version installed can be replaced."""
    before = feed.installed()
    with time_machine.travel(datetime(2099, 1, 2, tzinfo=UTC)):
        feed.publish(2033, revision="2099-01-01")
    again = ("policy", "publish", feed.pack, "-o", feed.folder, "--key", feed.key)
    for code, text in (feed.update(), feed.run("policy", "update", feed.pack), feed.run(*again)):
        assert code == 1 and "2099-01-01, which is after today" in text and feed.installed() == before

    shutil.copy(feed.pack / "pack.yaml", feed.updates / NAME)
    feed.publish(2034)
    assert feed.update()[0] == 0 and revision_of(feed.updates / NAME) == f"{SHIPS}.2034"


def test_only_a_key_that_the_user_chose_is_trusted(feed, command, tmp_path):
    """Another publisher's feed, a feed stripped of its signatures and a feed signed with a distrusted key are all refused."""
    (tmp_path / "other").mkdir()
    other, before = Feed(command, tmp_path / "other"), feed.installed()
    other.publish(2034)
    for code, text in (feed.update(other.folder), feed.run("policy", "update", other.folder)):
        assert code == 1 and "is not signed with" in text and other.fingerprint not in text
    shutil.rmtree(other.folder / "metadata")
    assert feed.run("policy", "update", other.folder)[0] == feed.update(other.pack)[0] == 1
    assert feed.installed() == before

    assert feed.run("policy", "update", "--distrust", feed.fingerprint)[0] == 0
    assert "a key that you trust" in feed.run("policy", "update", feed.address)[1]


def test_publishing_protects_the_key_and_other_folders(feed, command, tmp_path):
    """The key is private and never inside the feed; a folder with other files or another key's feed is left alone."""

    def refusal(output, key, *more, **variables):
        done = command("policy", "publish", feed.pack, "-o", output, "--key", key, *more, **variables)
        return done.stderr if done.returncode == 2 else ""

    assert feed.key.stat().st_mode & 0o077 == 0
    assert "inside the feed" in refusal(feed.folder, feed.folder / "key.pem", "--new-key")
    assert "already exists" in refusal(feed.folder, feed.key, "--new-key")
    assert "neither empty nor a feed" in refusal(feed.pack, feed.key)
    assert refusal(tmp_path / "second", tmp_path / "locked.pem", "--new-key", SUPPORTABLE_KEY_PASSWORD="secret") == ""
    assert "password" in refusal(tmp_path / "second", tmp_path / "locked.pem")
    assert "another key" in refusal(tmp_path / "second", feed.key)


def test_a_changed_pack_gets_a_revision_that_users_install(command, tmp_path):
    """It differs first from the built-in pack, then from the feed. Renewing the feed changes nothing."""
    feed = Feed(command, tmp_path)
    revision = SHIPS
    for year in (2031, 2033):
        feed.publish(year, revision=revision)
        earlier, revision = revision, revision_of(feed.pack)
        assert revision > earlier and f"{year}-05-31" in feed.update(feed.folder)[1]

    assert feed.run("policy", "publish", feed.pack, "-o", feed.folder, "--key", feed.key)[0] == 0
    assert revision_of(feed.pack) == revision


def test_a_pack_that_users_would_skip_is_not_published(feed):
    """The feed stays as it was."""
    before = set(feed.folder.rglob("*"))
    feed.edit(2030)
    code, text = feed.run("policy", "publish", feed.pack, "-o", feed.folder, "--key", feed.key)

    assert code == 1 and "users would skip" in text and set(feed.folder.rglob("*")) == before


def test_the_packs_of_a_checkout_count_as_changed_in_a_new_feed():
    """There is nothing to compare them with."""
    files = files_of(SHIPPED / NAME)

    assert needs_revision(SHIPPED / NAME, files, None, SHIPS) and not needs_revision(SHIPPED / NAME, files, files, SHIPS)


class _Killed(BaseException):
    pass


def _run_until(step, work, monkeypatch):
    """Run `work` as if the process were killed at its nth file system change, and return whether it finished."""
    steps = count()

    def dying(real):
        def call(*arguments, **options):
            if next(steps) >= step:
                raise _Killed
            return real(*arguments, **options)

        return call

    with monkeypatch.context() as patch, suppress(_Killed):
        for name in ("rename", "replace", "remove", "unlink", "rmdir", "symlink", "fsync"):
            patch.setattr(os, name, dying(getattr(os, name)))
        work()
    return next(steps) <= step


@pytest.mark.system("works on all built-in packs")
@pytest.mark.parametrize("undo", [False, True])
def test_an_interruption_at_any_point_leaves_the_old_or_the_new_packs(feed, tmp_path, monkeypatch, undo):
    """The installed packs are always complete and signed, and running the command again finishes the job."""
    monkeypatch.setattr("supportable.authoring.feeds.commands.TemporaryDirectory", lambda: nullcontext(tmp_path))
    # Parsing changes nothing on disk, and would be most of the time of each round.
    monkeypatch.setattr("supportable.authoring.commands.updating.change_lines", lambda *_: ())
    monkeypatch.setattr("supportable.authoring.commands.updating._load_pack_in_use", lambda _: None)
    monkeypatch.setattr("supportable.authoring.commands.updating._load_and_check", lambda *_: None)
    old = feed.installed()
    feed.publish(2033)
    new = [] if undo else [files_of(feed.pack)]
    seen = []
    for step in count():
        updates = shutil.copytree(feed.updates, tmp_path / str(step) / "updates")
        shutil.copytree(tmp_path / "updates.trusted", updates.with_name("updates.trusted"), symlinks=True)
        work = partial(undo_updates, updates) if undo else partial(update_from_feed, str(feed.folder), updates, trust="", today=SHIPS[:10])
        finished = _run_until(step, work, monkeypatch)
        seen.append([files_of(pack) for pack in updated_packs(updates)])
        assert seen[-1] in (old, new) and all(map(is_signed, updated_packs(updates))), step
        work()
        assert [files_of(pack) for pack in updated_packs(updates)] == new, step
        if finished:
            break

    assert seen[0] == old and seen[-1] == new and len(seen) > 5
