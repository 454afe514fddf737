"""Runs a command with a time limit, and passes its output on as it arrives: `run_process(guarded_command("rpm -qa"), ...)`.

A command never outlives the caller. It runs under a *guard*, a small shell script that ends the process group when its standard input
closes, which happens however the caller exits. Background processes left by a command that exited normally are not killed.
"""

import os
import selectors
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple, Protocol

GRACE_S = 5
"""The seconds between SIGTERM and SIGKILL. A killed `rpm` leaves locks in its database, which make every later `rpm` and `yum` fail."""

_CHUNK_BYTES = 65_536
_PIPE_MAX = 1_048_576  # The most that a pipe is taken to hold.
_WAIT_S = 0.05
# The three lines of the guard:
# 1. Move its own input to descriptor 3, so that the command gets none.
# 2. Start a watcher, whose `cat` waits for the end of that input. It comes when the caller exits, or when sshd sees the connection close.
#    The watcher then ends the process group (`kill 0`), of which the guard is the leader in both cases.
# 3. Run the command, dismiss the watcher, and pass the exit code on.
GUARD = (
    "exec 3<&0 </dev/null; "
    f'{{ cat <&3; trap "" TERM; kill -TERM 0; command -p sleep {GRACE_S}; kill -KILL 0; }} >/dev/null 2>&1 & watcher=$!; exec 3<&-; '
    '/bin/sh -c "$1"; code=$?; kill -KILL $watcher 2>/dev/null; exit $code'
)
"""An `sh` script that runs the command line in its first argument."""


class OutputSink(Protocol):
    """A receiver of a command's output."""

    def add(self, piece: bytes) -> None:
        """Receive the next chunk."""


_Sinks = tuple[OutputSink, OutputSink]  # For standard output and standard error.


class ProcessResult(NamedTuple):
    """The result of a process: `exit_code` if it exited normally, otherwise `None` and the reason in `why`."""

    exit_code: int | None
    why: str
    seconds: float = 0.0
    timed_out: bool = False


def guarded_command(line: str) -> list[str]:
    """Return the arguments that run a command line locally under the guard."""
    return ["/bin/sh", "-c", GUARD, "sh", line]


def run_process(
    arguments: Sequence[str],
    folder: Path,
    environment: Mapping[str, str],
    outputs: _Sinks,
    limit_s: float,
    is_cancelled: Callable[[], bool],
) -> ProcessResult:
    """Run a process until it exits. End its process group if it reaches the time limit or `is_cancelled` returns true."""
    started = time.monotonic()
    try:
        process = subprocess.Popen(
            arguments,
            cwd=folder,
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            start_new_session=True,
        )
    except (OSError, ValueError) as error:
        return ProcessResult(exit_code=None, why=f"could not be started: {getattr(error, 'strerror', None) or error}")
    try:
        why, timed_out = _supervise(process, outputs, started + limit_s, is_cancelled, limit_s)
    except BaseException:
        _terminate(process, outputs)
        raise
    finally:
        for stream in (process.stdin, process.stdout, process.stderr):
            if stream is not None:
                stream.close()
    code = process.returncode
    if not why and code < 0:
        why = f"was terminated by signal {-code}"
    return ProcessResult(exit_code=None if why else code, why=why, seconds=round(time.monotonic() - started, 3), timed_out=timed_out)


def _supervise(
    process: subprocess.Popen[bytes], outputs: _Sinks, deadline: float, is_cancelled: Callable[[], bool], limit_s: float
) -> tuple[str, bool]:
    """Collect output until the command ends; return why it was killed (`""` if it was not) and whether it timed out."""
    with selectors.DefaultSelector() as selector:
        for stream, output in zip((process.stdout, process.stderr), outputs, strict=True):
            assert stream is not None
            os.set_blocking(stream.fileno(), False)
            selector.register(stream, selectors.EVENT_READ, output)
        while True:
            # The selector's map has the pipes that are still open.
            if selector.get_map():
                for key, _ in selector.select(_WAIT_S):
                    is_at_end = _read_chunk(key.fd, key.data) is False
                    if is_at_end:
                        selector.unregister(key.fileobj)
            if not selector.get_map() and process.poll() is None:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(_WAIT_S)
            if process.poll() is not None:
                why, timed_out = "", False
            elif is_cancelled():
                why, timed_out = "was interrupted", False
            elif time.monotonic() >= deadline:
                why, timed_out = f"reached its time limit of {limit_s:g} s", True
            else:
                continue
            if why:
                _terminate(process, outputs)
            _drain(selector)
            return why, timed_out


def _drain(selector: selectors.BaseSelector) -> None:
    """Read what the pipes hold now, but do not follow a background process that keeps writing."""
    for key in selector.get_map().values():
        for _ in range(_PIPE_MAX // _CHUNK_BYTES):
            if not _read_chunk(key.fd, key.data):
                break


def _read_chunk(stream: int, output: OutputSink) -> bool | None:
    """Read a chunk of output. Return `False` at EOF and `None` if no data is available yet."""
    try:
        piece = os.read(stream, _CHUNK_BYTES)
    except BlockingIOError:
        return None
    output.add(piece)
    return bool(piece)


def _terminate(process: subprocess.Popen[bytes], outputs: _Sinks) -> None:
    """Ask the process group to end, and kill what is left of it after the grace period."""
    if process.poll() is not None:
        return
    deadline = time.monotonic() + GRACE_S
    has_members = _signal_group(process, signal.SIGTERM)
    try:
        while has_members and time.monotonic() < deadline:
            time.sleep(_WAIT_S)
            # A command cannot clean up while it waits to write to a full pipe.
            for stream, output in zip((process.stdout, process.stderr), outputs, strict=True):
                assert stream is not None
                os.set_blocking(stream.fileno(), False)
                _read_chunk(stream.fileno(), output)
            has_members = process.poll() is None or _signal_group(process, 0)
    finally:
        # The id of a group is not reused while it has a member.
        if has_members:
            _signal_group(process, signal.SIGKILL)
        process.wait()


def _signal_group(process: subprocess.Popen[bytes], number: int) -> bool:
    """Send a signal to the process group, and return whether any process received it."""
    try:
        os.killpg(process.pid, number)
    except ProcessLookupError, PermissionError:
        return False
    return True
