"""Rebuilds the real evidence from its public repositories, for `make evidence`. It needs only git, and runs nothing that it reads.

`tests/real-evidence.tsv` has a row for each file. Its column `part` says how the file is cut out of a larger one: see `cut_out`.
"""

import argparse
import ast
import csv
import hashlib
import io
import os
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
from collections import defaultdict
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[2]
MANIFEST = ROOT / "tests" / "real-evidence.tsv"
FOLDER = ROOT / "real-evidence"
GITHUB = "https://github.com"


class Entry(NamedTuple):
    """A row of the manifest: the file's name in the folder, its source, and the hash of the result."""

    file: str
    repository: str
    commit: str
    path: str
    part: str
    licence: str
    sha256: str

    def matches(self, data: bytes) -> bool:
        return hashlib.sha256(data).hexdigest() == self.sha256


class SourceError(Exception):
    """A repository does not give what the manifest says."""


def read_manifest() -> list[Entry]:
    with MANIFEST.open(encoding="utf-8", newline="") as lines:
        return [Entry(**row) for row in csv.DictReader(lines, delimiter="\t")]


def list_missing(entries: list[Entry], folder: Path) -> list[Entry]:
    """Return the entries whose file is absent or has another hash."""
    return [entry for entry in entries if not (folder / entry.file).is_file() or not entry.matches((folder / entry.file).read_bytes())]


def find_complete_folder(entries: list[Entry], *folders: Path) -> Path | None:
    """Return the first folder that has every file. Tests count and tabulate the files, so a part is of no use."""
    return next((folder for folder in folders if not list_missing(entries, folder)), None)


def cut_out(part: str, data: bytes) -> bytes:
    """Return a whole file, a member of a tar archive, a Python string constant, or an XML element by its index from 0."""
    match part.split():
        case ["whole"]:
            return data
        case ["member", name]:
            with tarfile.open(fileobj=io.BytesIO(data)) as archive:
                return archive.extractfile(name).read()
        case ["constant", name]:
            return _find_constant(name, data).lstrip("\n").encode()
        case ["element", tag, index]:
            elements = re.findall(rf"<{tag}\b.*?</{tag}>\n".encode(), data, re.S)
            return elements[int(index)]
    raise LookupError(part)


def _find_constant(name: str, module: bytes) -> str:
    """Return the string literal in the assignment to a name, ignoring calls such as `.strip()`."""
    for statement in ast.parse(module).body:
        if isinstance(statement, ast.Assign) and ast.unparse(statement.targets[0]) == name:
            return next(node.value for node in ast.walk(statement.value) if isinstance(node, ast.Constant))
    raise LookupError(name)


def _run_git(clone: Path, *words: str) -> bytes:
    # GitHub asks for a password if a repository is gone.
    environment = {**os.environ, "GIT_TERMINAL_PROMPT": "0"}
    done = subprocess.run(["git", "-C", clone, *words], capture_output=True, env=environment, check=False)
    if done.returncode:
        raise SourceError(done.stderr.decode(errors="replace").partition("\n")[0])
    return done.stdout


def _read_object(clone: Path, kind: str, name: str) -> bytes:
    # A partial clone would otherwise download what it lacks.
    return _run_git(clone, "-c", "protocol.allow=never", "cat-file", kind, name)


def _find_clone(clones: Path, commit: str) -> Path:
    """Return the clone that has a commit, whatever its name."""
    for clone in sorted(clones.iterdir()):
        try:
            _read_object(clone, "commit", commit)
        except SourceError:
            continue
        return clone
    raise SourceError(f"no clone in {clones} has the commit {commit}; clone the repository there, with its history")


def _download(address: str, commit: str, clone: Path) -> Path:
    """Fetch one commit into an empty folder."""
    print(f"downloading {address} ...", flush=True)
    _run_git(clone, "init", "--quiet", "--bare")
    _run_git(clone, "fetch", "--quiet", "--depth=1", address, commit)
    return clone


def _write_file(entry: Entry, clone: Path, folder: Path) -> None:
    source = _read_object(clone, "blob", f"{entry.commit}:{entry.path}")
    try:
        data = cut_out(entry.part, source)
    except LookupError, ValueError, SyntaxError, tarfile.TarError:
        raise SourceError(f"{entry.path} has no part `{entry.part}`; correct {MANIFEST.name}") from None
    if not entry.matches(data):
        raise SourceError(f"{entry.file} has the hash {hashlib.sha256(data).hexdigest()}; check its row in {MANIFEST.name}")
    file = folder / entry.file
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(data)


def rebuild(entries: list[Entry], folder: Path, *, server: str, clones: Path | None = None) -> list[str]:
    """Write the missing files, from `clones` or else from `server`. Return the first problem of each commit."""
    by_commit = defaultdict(list)
    for entry in list_missing(entries, folder):
        by_commit[entry.repository, entry.commit].append(entry)
    problems = []
    for (repository, commit), missing in by_commit.items():
        address = f"{server}/{repository}"
        try:
            with tempfile.TemporaryDirectory() as scratch:
                clone = _find_clone(clones, commit) if clones else _download(address, commit, Path(scratch))
                for entry in missing:
                    _write_file(entry, clone, folder)
        except (SourceError, OSError) as error:
            problems.append(f"{address}: {error}")
    return problems


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clones", type=Path, help="a folder of clones to read instead of GitHub")
    given = parser.parse_args().clones
    clones = given.expanduser() if given else None
    if clones and not clones.is_dir():
        sys.exit(f"{clones} is not a folder: set CLONES to the folder that contains the clones")
    if not shutil.which("git"):
        sys.exit("`git` is not installed: apt-get install git")

    entries = read_manifest()
    problems = rebuild(entries, FOLDER, server=GITHUB, clones=clones)
    present = len(entries) - len(list_missing(entries, FOLDER))
    print(f"{FOLDER.name}/ has {present} of {len(entries)} files with the right hash", flush=True)
    if problems:
        sys.exit("\n".join([*problems, "The tests ignore the folder until it is complete. Run this again to add the rest."]))


if __name__ == "__main__":
    main()
