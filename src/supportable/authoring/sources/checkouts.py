"""Reads files from local git clones of public repositories, at any commit.

Some vendors keep their documents in repositories, such as MicrosoftDocs/sql-docs. With a clone, the text that a rule cites can be
compared with the newest one. Only existing git objects are read: nothing is fetched or changed, and no repository filter runs. Bare
clones work.
"""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from supportable.errors import UsageError, reason_of
from supportable.files.decoding import decode

_TIMEOUT_S = 120
_LOG_ENTRY = re.compile(r"\x01([0-9a-f]+) ([0-9-]+)\0\n([^\0]+)")
"""The commit, date and path of one entry, in the format that `Checkout.revisions` asks for."""
_REPOSITORY_IN_URL = re.compile(r"[:/]([^:/]+/[^:/]+?)(?:\.git)?/?$")
"""`MicrosoftDocs/sql-docs` in `git@github.com:MicrosoftDocs/sql-docs.git`."""


class Checkout:
    """A local git clone."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def check(self) -> None:
        """Raise `UsageError` if git cannot read the clone. Otherwise every file would appear to be deleted."""
        process = self._run("rev-parse", "--verify", "HEAD")
        if process.returncode:
            reason = (process.stderr.decode("utf-8", "replace").splitlines() or ["no reason given"])[0].removeprefix("fatal: ")
            raise UsageError(f"git cannot read `{self.folder}`: {reason}", hint=f"check the output of `git -C {self.folder} log`")

    def has(self, commit: str) -> bool:
        return self._git("cat-file", "-e", f"{commit}^{{commit}}") is not None

    def newest(self, branch: str = "") -> str:
        """Return the newest local commit of a branch (by default HEAD), or an empty string."""
        refs = [f"refs/remotes/origin/{branch}", f"refs/heads/{branch}"] if branch else ["HEAD"]
        outputs = (self._git("rev-parse", "--verify", "--quiet", f"{place}^{{commit}}") for place in refs)
        return next((output.decode().strip() for output in outputs if output), "")

    def day(self, commit: str) -> str:
        return self._git_text("show", "-s", "--format=%cs", commit).strip()

    def time(self, commit: str) -> str:
        """Return the time of a commit, in ISO 8601."""
        return self._git_text("show", "-s", "--format=%cI", commit).strip()

    def text(self, path: str, commit: str) -> str | None:
        """Return the text of a file at a commit, or of all files of a folder; `None` where there is none."""
        object_name = f"{commit}:{path}"
        kind = self._git("cat-file", "-t", object_name)
        if kind == b"tree\n":
            return "\n\n".join(self.text(name, commit) or "" for name in self.list_files(path, commit))
        if kind != b"blob\n":
            return None
        data = self._git("cat-file", "blob", object_name)
        return decode(data) if data is not None else None

    def list_files(self, folder: str, commit: str) -> list[str]:
        """Return the paths of all files below a folder at a commit."""
        listing = self._git("ls-tree", "-r", "--name-only", "-z", "--full-tree", commit, f"{folder}/") or b""
        return [path for path in listing.decode().split("\0") if path]

    def moved_to(self, path: str, commit: str) -> str:
        """Return the new path of a file that no longer exists at a commit, or an empty string if the history shows no rename."""
        deleting_commit = self._git_text("log", "-1", "--format=%H", "--diff-filter=D", "--no-renames", commit, "--", path).strip()
        if not deleting_commit:
            return ""
        # Each rename has three parts: its status, the old path and the new path.
        parts = self._git_text("show", "-M", "--diff-filter=R", "--name-status", "--format=", "-z", deleting_commit).split("\0")
        old_paths, new_paths = parts[1::3], parts[2::3]
        return next((new for old, new in zip(old_paths, new_paths, strict=False) if old == path), "")

    def revisions(self, name: str) -> Iterator[tuple[str, str]]:
        """Yield the date and text of each revision of a file in this folder, following renames."""
        options = ("--follow", "--no-show-signature", "--format=%x01%H %cs", "--name-only", "-z")
        log = self._git_text("log", *options, "--", f":(literal){name}")
        for commit, day, path in _LOG_ENTRY.findall(log):
            yield day, self._git_text("cat-file", "blob", f"{commit}:{path}")

    def is_shallow(self) -> bool:
        """Return whether the history was cut off when the clone was made."""
        return self._git("rev-parse", "--is-shallow-repository") == b"true\n"

    def name(self) -> str:
        """Return OWNER/NAME of the clone's remote in lower case, or an empty string."""
        for line in self._git_text("config", "--get-regexp", r"^remote\..*\.url$").splitlines():
            if match := _REPOSITORY_IN_URL.search(line):
                return match[1].casefold()
        return ""

    def _git_text(self, *arguments: str) -> str:
        """Return git's output as text, which is empty if it fails."""
        return (self._git(*arguments) or b"").decode("utf-8", "replace")

    def _git(self, *arguments: str) -> bytes | None:
        """Return git's output, or `None` if it fails."""
        process = self._run(*arguments)
        return process.stdout if process.returncode == 0 else None

    def _run(self, *arguments: str) -> subprocess.CompletedProcess[bytes]:
        environment = {**os.environ, "GIT_NO_LAZY_FETCH": "1", "GIT_TERMINAL_PROMPT": "0", "GIT_OPTIONAL_LOCKS": "0"}
        try:
            return subprocess.run(
                ["git", "-C", str(self.folder), "--no-pager", *arguments],
                capture_output=True,
                timeout=_TIMEOUT_S,
                check=False,
                env=environment,
                stdin=subprocess.DEVNULL,
            )
        except FileNotFoundError:
            raise UsageError("git is not installed", hint="install git; the documents are read from git clones") from None
        except (OSError, subprocess.TimeoutExpired) as error:
            raise UsageError(f"git did not respond for `{self.folder}`", hint=f"check that `git -C {self.folder} log` works") from error


def find_checkouts(folder: Path) -> dict[str, Checkout]:
    """Return the clones in a folder, keyed by their remote's name and by their folder name."""
    checkouts: dict[str, Checkout] = {}
    try:
        for clone_folder in _clones(folder, depth=2):
            checkout = Checkout(clone_folder)
            checkout.check()
            for name in filter(None, (checkout.name(), clone_folder.name.removesuffix(".git").casefold())):
                checkouts.setdefault(name, checkout)
    except OSError as error:
        raise UsageError(f"`{folder}` cannot be read: {reason_of(error)}", hint="specify the folder that contains the clones") from None
    return checkouts


def checkout_around(path: Path) -> Checkout | None:
    """Return a file's folder as a checkout, if it is inside one and git is installed."""
    file = path.resolve()
    if not shutil.which("git"):
        return None
    is_in_clone = any((parent / ".git").exists() for parent in file.parents)
    return Checkout(file.parent) if is_in_clone else None


def checkout_of(repository: str, checkouts: dict[str, Checkout]) -> Checkout | None:
    """Return the clone of a repository such as MicrosoftDocs/sql-docs, falling back on a mirror or fork."""
    name = repository.casefold()
    if name in checkouts:
        return checkouts[name]
    without_owner = name.rpartition("/")[2]
    for other_name, checkout in checkouts.items():
        if other_name.rpartition("/")[2] == without_owner:
            return checkout
    return None


def _clones(folder: Path, depth: int) -> Iterator[Path]:
    if (folder / ".git").exists() or ((folder / "HEAD").is_file() and (folder / "objects").is_dir()):
        yield folder
    elif depth:
        for entry in sorted(folder.iterdir()):
            if entry.is_dir() and not entry.name.startswith("."):
                yield from _clones(entry, depth - 1)
