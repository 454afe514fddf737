"""Runs one shell command of a trial (an attempt to reproduce an issue), locally or over SSH, with a time limit and redacted output.

A command never outlives the runner (`files/processes.py`). Background processes of a command that exits normally, such as a service or a
cluster, are left running until the trial's `tear_down` command stops them.
"""

import os
import shlex
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from supportable.files.processes import GUARD, guarded_command, run_process
from supportable.redaction.text import SECRET, names_secret, redact_with_accounts

OUTPUT_MAX = 1_000_000
"""The maximum number of bytes saved per output stream, taken from its beginning and end."""

# Secrets are recognised by the words before them, so scan this many extra bytes.
_MARGIN = 4096


class CommandTarget(NamedTuple):
    """Where a command runs: locally in `folder`, or on `host` in `remote_folder` (the login folder if empty)."""

    folder: Path
    host: str = ""
    remote_folder: str = ""
    variables: tuple[tuple[str, str], ...] = ()


class CommandResult(NamedTuple):
    """The result of a command, with redacted output. If it did not exit normally, `exit_code` is `None` and `why` explains."""

    exit_code: int | None
    why: str
    stdout: str = ""
    stderr: str = ""
    seconds: float = 0.0

    @property
    def sentence(self) -> str:
        """How the command ended, as a phrase that follows the name of the step."""
        if self.exit_code is None:
            return self.why
        # A shell reports a command that was killed by signal N as exit code 128 + N.
        by_signal = f" (signal {self.exit_code - 128})" if 128 < self.exit_code <= 192 else ""
        return f"ended with exit code {self.exit_code}{by_signal}"


def run_command(line: str, target: CommandTarget, limit_s: float, is_cancelled: Callable[[], bool]) -> CommandResult:
    """Run a command until it exits, times out or `is_cancelled`. In the last two cases, kill its process group."""
    # For a remote command, `_build_arguments` puts the variables into the command line.
    environment = dict(os.environ) if target.host else {**os.environ, **dict(target.variables)}
    stdout, stderr = _BoundedOutput(), _BoundedOutput()
    process = run_process(_build_arguments(line, target), target.folder, environment, (stdout, stderr), limit_s, is_cancelled)
    secrets = _secret_values(target)
    why = process.why
    if target.host and process.exit_code == 255:
        why = f"could not be reached: `ssh {target.host}` ended with exit code 255"
    return CommandResult(
        exit_code=None if why else process.exit_code,
        why=why,
        stdout=stdout.text(secrets),
        stderr=stderr.text(secrets),
        seconds=process.seconds,
    )


def _secret_values(target: CommandTarget) -> list[str]:
    return [value for name, value in target.variables if names_secret(name)]


def _build_arguments(line: str, target: CommandTarget) -> list[str]:
    if not target.host:
        return guarded_command(line)
    head = f"cd {shlex.quote(target.remote_folder)} || exit 125\n" if target.remote_folder else ""
    head += "".join(f"export {name}={shlex.quote(value)}\n" for name, value in target.variables)
    return ["ssh", "-o", "BatchMode=yes", "--", target.host, f"/bin/sh -c {shlex.quote(GUARD)} sh {shlex.quote(head + line)}"]


class _BoundedOutput:
    """The beginning and the end of an output of any length, in bounded memory."""

    def __init__(self) -> None:
        self.head = bytearray()
        self.tail = bytearray()
        self.length = 0

    def add(self, piece: bytes) -> None:
        self.length += len(piece)
        room = OUTPUT_MAX // 2 - len(self.head)
        self.head += piece[:room]
        self.tail += piece[room:] if room > 0 else piece
        if len(self.tail) > 2 * (OUTPUT_MAX + _MARGIN):
            del self.tail[: -(OUTPUT_MAX // 2 + _MARGIN)]

    def text(self, secrets: list[str]) -> str:
        """Return the saved output, redacted and with a line stating how much was omitted."""
        if len(self.head) + len(self.tail) == self.length and self.length <= OUTPUT_MAX:
            return _redact(bytes(self.head + self.tail), secrets)
        # Truncation may separate a secret from its label. So the head loses its last word, and the tail its margin and first line.
        head = _redact(bytes(self.head), secrets)
        if head and not head[-1].isspace():
            head = head.removesuffix(head.split()[-1])
        head = head.rstrip()
        tail = _redact(bytes(self.tail[-(OUTPUT_MAX // 2 + _MARGIN) :]), secrets)
        tail = tail[max(len(tail) - OUTPUT_MAX // 2, _MARGIN // 4) :]
        tail = tail.partition("\n")[2] if "\n" in tail else tail.partition(" ")[2]
        kept_bytes = len(head.encode()) + len(tail.encode())
        return f"{head}\n[about {self.length - kept_bytes} of {self.length} bytes omitted]\n{tail}"


def _redact(data: bytes, secrets: list[str]) -> str:
    text = data.decode("utf-8", "replace")
    for secret in sorted(secrets, key=len, reverse=True):
        # Shorter values would match everywhere.
        if len(secret) >= 4:
            text = text.replace(secret, SECRET)
    return redact_with_accounts(text)


def shown_command(line: str, target: CommandTarget) -> str:
    """Return the command line for the record: redacted, and prefixed with its host."""
    shown = _redact(line.encode(), _secret_values(target))
    return f"ssh {target.host}: {shown}" if target.host else shown
