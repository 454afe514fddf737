"""The output folder of a lab run, which is a series of trials (attempts to reproduce an issue): a journal, and the commands' outputs.

The journal has one JSON object a line, such as `{"kind": "up", "environment": "subject"}`. These are the kinds:

    lab            the first line: the lab file's name and SHA-256, and the seed of the trials' order
    began          a trial has started; `trial` (with its outcome) or `interrupted` follows
    up, down       an environment is being started, or was stopped
    step           output or a note that belongs to no trial

Each line is flushed to disk before the next step, so a run can resume after a crash at any point. An incomplete last line is dropped. Any
other unreadable line is an error and is never skipped.
"""

import hashlib
import json
import os
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import IO, NamedTuple

from supportable.errors import Place, TrialsError, reason_of
from supportable.files.parse_errors import describe_parse_error
from supportable.files.save import flush_to_disk, write_to_disk
from supportable.trials.lab_file import Lab
from supportable.trials.trial import Trial, TrialEvidence

JOURNAL = "journal.jsonl"
FORMAT = 1
_KINDS = ("began", "trial", "interrupted", "up", "down", "step")


class JournalContents(NamedTuple):
    """The contents of a journal. `open_trials` started but did not finish."""

    lab: str
    sha256: str
    seed: int
    started: str
    trials: tuple[tuple[int, Trial], ...]
    open_trials: tuple[tuple[int, str], ...]
    up: tuple[str, ...]
    lines: int


class Journal:
    """The journal of a run, open for one writer."""

    def __init__(self, folder: Path, stream: IO[bytes], contents: JournalContents) -> None:
        self.folder = folder
        self.contents = contents
        self._stream = stream
        self.lines = contents.lines
        """The number of lines so far, which also serves as a number unique within the run."""

    def write(self, kind: str, **body: object) -> None:
        """Append one line; when this returns, the line survives a crash."""
        line = json.dumps({"kind": kind, **body}, ensure_ascii=False).encode() + b"\n"
        with _explain_errors(self.folder / JOURNAL):
            handle = self._stream.fileno()
            end = os.fstat(handle).st_size
            try:
                while line:
                    line = line[os.write(handle, line) :]
                os.fsync(handle)
            except OSError:
                # On a full disk, a partial line would corrupt the next one.
                os.ftruncate(handle, end)
                raise
        self.lines += 1

    def keep(self, name: str, text: str) -> TrialEvidence:
        """Write one file of evidence; `name` is relative to the output folder."""
        path = self.folder / name
        data = text.encode("utf-8", "replace")
        with _explain_errors(path):
            path.parent.mkdir(parents=True, exist_ok=True)
            write_to_disk(path, data)
            for folder in (path.parent, path.parent.parent):
                flush_to_disk(folder)
        return TrialEvidence(name, hashlib.sha256(data).hexdigest())


@contextmanager
def open_journal(lab: Lab, folder: Path, started: str) -> Iterator[Journal]:
    """Create or resume the journal in `folder`. Reject one that belongs to a different or modified lab file."""
    try:
        import fcntl
    except ImportError:
        # Windows has neither these locks nor process groups.
        raise TrialsError("labs run on Linux and macOS only", Place(str(folder)), "on Windows, use WSL") from None
    path = folder / JOURNAL
    with _explain_errors(path):
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if not path.exists() and any(folder.iterdir()):
            raise TrialsError("the output folder is not empty and contains no journal", Place(str(folder)), "specify a new folder")
        stream = path.open("a+b", buffering=0)
    with stream:
        try:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            hint = "wait for it to finish, or specify another folder"
            raise TrialsError("another run is writing to this folder", Place(str(path)), hint) from None
        with _explain_errors(path):
            complete_lines = _truncate_to_complete_lines(stream)
        if complete_lines:
            contents = _parse_journal(complete_lines, path)
            _check_same_lab(contents, lab, path)
            yield Journal(folder, stream, contents)
            return
        if lab.seed is None:
            raise TrialsError("a new run needs a seed", Place(lab.file), "add `seed: 1` to the lab file")
        empty = JournalContents(lab=lab.name, sha256=lab.sha256, seed=lab.seed, started=started, trials=(), open_trials=(), up=(), lines=0)
        journal = Journal(folder, stream, empty)
        journal.write("lab", format=FORMAT, lab=lab.name, sha256=lab.sha256, seed=lab.seed, started=started)
        flush_to_disk(folder)
        yield journal


def _truncate_to_complete_lines(stream: IO[bytes]) -> bytes:
    """Remove a last line that a crash cut short, and return what remains."""
    stream.seek(0)
    data = stream.read()
    complete_lines = data[: data.rfind(b"\n") + 1]
    if len(complete_lines) < len(data):
        stream.truncate(len(complete_lines))
        os.fsync(stream.fileno())
    return complete_lines


def _check_same_lab(contents: JournalContents, lab: Lab, path: Path) -> None:
    if contents.sha256 != lab.sha256:
        message = f"`{lab.file}` is not the lab file that these trials were started with on {contents.started}"
        raise TrialsError(message, Place(str(path), 1), "restore that lab file to resume, or start again in another folder")
    names = {name for _, name in contents.open_trials} | set(contents.up) | {trial.environment for _, trial in contents.trials}
    unknown_names = names - {environment.name for environment in lab.environments}
    if unknown_names:
        hint = "restore the journal, or start again"
        raise TrialsError(f"the lab file has no environment `{min(unknown_names)}`", Place(str(path)), hint)


def _parse_journal(data: bytes, path: Path) -> JournalContents:
    header: Mapping[str, object] | None = None
    trials: dict[int, Trial] = {}
    open_trials: dict[int, str] = {}
    running: dict[str, None] = {}
    lines = data.splitlines()
    for number, line in enumerate(lines, 1):
        try:
            body = json.loads(line)
            if header is None:
                header = _check_first_line(body)
                continue
            kind = body.get("kind") if isinstance(body, dict) else None
            if kind not in _KINDS:
                raise ValueError(f"unknown kind of entry `{kind}`")
            match kind:
                case "began":
                    open_trials[int(body["number"])] = str(body["environment"])
                case "interrupted":
                    open_trials.pop(int(body["number"]), None)
                case "trial":
                    trial_number = int(body["number"])
                    if trial_number in trials:
                        raise ValueError(f"trial {trial_number} is listed twice")
                    trials[trial_number] = Trial.from_body(body)
                    open_trials.pop(trial_number, None)
                case "up":
                    running[str(body["environment"])] = None
                case "down":
                    running.pop(str(body["environment"]), None)
        except (ValueError, KeyError, TypeError, RecursionError) as error:
            problem = f"`{error.args[0]}` is missing" if isinstance(error, KeyError) else describe_parse_error(error).splitlines()[0]
            hint = "the file was modified; restore it, or start again in another folder"
            raise TrialsError(f"invalid journal entry: {problem}", Place(str(path), number), hint) from None
    if header is None:
        raise TrialsError("the journal is empty", Place(str(path)), "start again in another folder")
    return JournalContents(
        lab=str(header["lab"]),
        sha256=str(header["sha256"]),
        seed=int(str(header["seed"])),
        started=str(header["started"]),
        trials=tuple(trials.items()),
        open_trials=tuple(open_trials.items()),
        up=tuple(running),
        lines=len(lines),
    )


def _check_first_line(body: object) -> Mapping[str, object]:
    if not isinstance(body, dict) or body.get("kind") != "lab":
        raise ValueError("it does not begin with a line about the lab")
    if body.get("format") != FORMAT:
        raise ValueError(f"it has format `{body.get('format')}`, but this version reads format {FORMAT}")
    for key in ("lab", "sha256", "seed", "started"):
        if not isinstance(body[key], int if key == "seed" else str):
            raise ValueError(f"`{key}` has the wrong type")
    return body


@contextmanager
def _explain_errors(path: Path) -> Iterator[None]:
    """Convert a file system error to `TrialsError`."""
    try:
        yield
    except OSError as error:
        hint = "earlier results are intact; free disk space or fix the permissions, then run the command again to resume"
        raise TrialsError(f"cannot be written: {reason_of(error)}", Place(str(path)), hint) from None
