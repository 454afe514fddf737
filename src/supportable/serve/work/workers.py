"""Runs a function in a separate process, which is killed if it takes too much time, memory or disk space.

The function must be importable, with its arguments bound by `functools.partial`. Memory is watched from outside, because a limit on the
address space would refuse the memory that DuckDB and Arrow reserve and never use.
"""

from __future__ import annotations

import os
import pickle
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from threading import BoundedSemaphore, Event
from typing import Any, NamedTuple, TypeVar

import psutil

from supportable.facts.vocabulary import ADDED
from supportable.serve.refusals import Refusal, with_problems

_Result = TypeVar("_Result")
AT_ONCE, WAITING = 2, 8
PROGRESS = "+progress"
"""The file in its folder to which a worker writes its progress. No upload can have this name."""
_POLL_S = 0.05
_LIMIT_HINT = "send less at a time, or use the `supportable` command, which does not have this limit"


class Limits(NamedTuple):
    """The limits of one task. `memory_mb` also limits its use of the disk."""

    time_s: float
    memory_mb: int


@dataclass
class Progress:
    """The progress that a task reports. Set `cancelled` to stop it."""

    text: str = ""
    cancelled: bool = False


class Workers:
    """A pool that runs `AT_ONCE` tasks, queues `WAITING` more, and refuses the rest."""

    def __init__(self, scratch: Path, limits: Limits) -> None:
        self._scratch, self._limits = scratch, limits
        self._threads, self._places = ThreadPoolExecutor(AT_ONCE), BoundedSemaphore(AT_ONCE + WAITING)
        self._stopped = Event()

    def start(self, task: Callable[[], _Result], progress: Progress | None = None) -> Future[_Result]:
        """Start a task. It runs in an empty folder, which is deleted afterwards."""
        if not self._places.acquire(blocking=False):
            raise Refusal(503, "the console is busy", "try again in a few seconds")
        future = self._threads.submit(self._run, task, progress or Progress())
        future.add_done_callback(lambda _: self._places.release())
        return future

    def stop(self) -> None:
        """Stop all tasks."""
        self._stopped.set()
        self._threads.shutdown(cancel_futures=True)

    def _run(self, task: Callable[[], Any], progress: Progress) -> Any:
        with tempfile.TemporaryDirectory(dir=self._scratch) as folder, tempfile.TemporaryFile(dir=self._scratch) as result:
            # -P keeps the uploads in the working folder from being imported. PYTHONPATH finds this program however it was installed.
            command = [sys.executable, "-P", "-m", "supportable.serve.work.worker"]
            environment = {**os.environ, "TMPDIR": folder, "PYTHONPATH": os.pathsep.join(str(Path(entry).absolute()) for entry in sys.path)}
            pipes: dict[str, Any] = {"stdin": subprocess.PIPE, "stdout": result}
            with suppress(BrokenPipeError), subprocess.Popen(command, cwd=folder, env=environment, process_group=0, **pipes) as process:
                try:
                    self._watch(process, task, folder=Path(folder), progress=progress)
                finally:
                    process.kill()
            if process.returncode:
                raise Refusal(500, "the task ended without a result", "the console's log has the cause; please report it")
            result.seek(0)
            status, value = pickle.load(result)  # noqa: S301 - written by our own process
        if status != 200:
            raise with_problems(status, value)
        return value

    def _watch(self, process: subprocess.Popen[Any], task: Callable[[], Any], *, folder: Path, progress: Progress) -> None:
        assert process.stdin is not None
        watched, end = psutil.Process(process.pid), time.monotonic() + self._limits.time_s
        with suppress(psutil.Error):
            watched.nice(getattr(psutil, "BELOW_NORMAL_PRIORITY_CLASS", None) or watched.nice() + 5)
        pickle.dump((ADDED, task), process.stdin)
        process.stdin.flush()
        while process.poll() is None:
            if self._stopped.wait(_POLL_S):
                raise Refusal(503, "the console is stopping", "try again when it has restarted")
            if progress.cancelled:
                raise Refusal(503, "the data was changed or deleted during the task", "try again")
            with suppress(OSError):
                progress.text = (folder / PROGRESS).read_text(encoding="utf-8", errors="replace") or progress.text
            if time.monotonic() > end:
                raise Refusal(413, f"the task took longer than {self._limits.time_s:g} seconds and was stopped", _LIMIT_HINT)
            with suppress(psutil.Error):
                if watched.memory_info().rss > self._limits.memory_mb * 10**6:
                    raise Refusal(413, f"the task needed more than {self._limits.memory_mb} MB of memory and was stopped", _LIMIT_HINT)
            with suppress(OSError):
                if sum(path.stat().st_size for path in folder.rglob("*")) > self._limits.memory_mb * 10**6:
                    raise Refusal(413, f"the upload unpacks to more than {self._limits.memory_mb} MB", _LIMIT_HINT)
