"""Runs a function in a separate process, which is killed if it takes too much time, memory or disk space.

The function must be importable, with its arguments bound by `functools.partial`. Memory is watched from outside, because a limit on the
address space would refuse the memory that DuckDB and Arrow reserve and never use.

The task is pickled into a new folder, whose path is sent to the process (`worker.py`). A thread waits for the result to appear there.
Starting a process costs several times as much as reading a node's evidence, so the process of such a task can take the next one.
"""

import json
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
from typing import Any, NamedTuple

import psutil

from supportable.facts.vocabulary import added_vocabularies
from supportable.serve.refusals import Refusal, with_problems
from supportable.serve.work.worker import PROGRESS, RESULT, TASK

RUNNING_MAX, QUEUED_MAX = 2, 8
IDLE_MB_MAX = 150
"""A process that holds more memory after its task is not reused."""
_POLL_S = 0.05
_LIMIT_HINT = "send less at a time, or use the `supportable` command, which does not have this limit"


class TaskLimits(NamedTuple):
    """The limits of one task. `memory_mb` also limits its use of the disk."""

    time_s: float
    memory_mb: int


@dataclass
class Progress:
    """The progress that a task reports. Set `cancelled` to stop it."""

    text: str = ""
    cancelled: bool = False


class _Process:
    """A worker process of low priority."""

    def __init__(self, scratch: Path) -> None:
        # -P keeps the uploads in the working folder from being imported. PYTHONPATH finds this program however it was installed.
        command = [sys.executable, "-P", "-m", "supportable.serve.work.worker"]
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(str(Path(entry).absolute()) for entry in sys.path)}
        pipes: dict[str, Any] = {"stdin": subprocess.PIPE, "stdout": subprocess.DEVNULL, "bufsize": 0}
        self._process = subprocess.Popen(command, cwd=scratch, env=environment, process_group=0, **pipes)
        self._watched = psutil.Process(self._process.pid)
        with suppress(psutil.Error):
            self._watched.nice(getattr(psutil, "BELOW_NORMAL_PRIORITY_CLASS", None) or self._watched.nice() + 5)

    def send(self, folder: Path) -> None:
        assert self._process.stdin is not None
        with suppress(OSError):  # the caller notices that the process has ended
            self._process.stdin.write(f"{json.dumps(str(folder))}\n".encode())

    def is_running(self) -> bool:
        return self._process.poll() is None

    def memory_mb(self) -> float:
        with suppress(psutil.Error):
            # In a virtual environment on Windows, the process that was started is only a launcher of the interpreter.
            children = self._watched.children(recursive=True) if sys.platform == "win32" else []
            return float(sum(process.memory_info().rss for process in (self._watched, *children))) / 10**6
        return 0

    def processor_s(self) -> float:
        with suppress(psutil.Error):
            return float(sum(self._watched.cpu_times()[:2]))
        return 0

    def kill(self) -> None:
        with self._process:
            self._process.kill()


class Workers:
    """A pool that runs `RUNNING_MAX` tasks, queues `QUEUED_MAX` more, and refuses the rest."""

    def __init__(self, scratch: Path, limits: TaskLimits) -> None:
        self._scratch, self._limits = scratch.absolute(), limits
        self._threads = ThreadPoolExecutor(RUNNING_MAX)
        self._places = BoundedSemaphore(RUNNING_MAX + QUEUED_MAX)
        self._stopped = Event()
        self._idle: list[_Process] = []

    def start[Result](self, task: Callable[[], Result], progress: Progress | None = None, *, reuse: bool = False) -> Future[Result]:
        """Start a task. It runs in a new folder, which is deleted afterwards.

        `reuse` keeps its process for another task if it succeeds. Pass it only if nothing that the task leaves in memory affects another.
        """
        if not self._places.acquire(blocking=False):
            raise Refusal(503, "the console is busy", "try again in a few seconds")
        future = self._threads.submit(self._run, task, progress or Progress(), reuse)
        future.add_done_callback(lambda _: self._places.release())
        return future

    def stop(self) -> None:
        self._stopped.set()
        self._threads.shutdown(cancel_futures=True)
        while self._idle:
            self._idle.pop().kill()

    def _take_process(self) -> _Process:
        """Return an idle process that still runs, or else a new one."""
        with suppress(IndexError):  # no idle process is left
            while not (process := self._idle.pop()).is_running():
                process.kill()
            return process
        return _Process(self._scratch)

    def _run(self, task: Callable[[], Any], progress: Progress, reuse: bool) -> Any:
        with tempfile.TemporaryDirectory(dir=self._scratch) as name:
            folder = Path(name)
            status = 0  # Stays so if there is no result. The worker reports an HTTP status: 200 for success.
            (folder / TASK).write_bytes(pickle.dumps((added_vocabularies(), task)))
            process = self._take_process()
            try:
                process.send(folder)
                self._watch(process, folder, progress)
                status, value = pickle.loads((folder / RESULT).read_bytes())  # noqa: S301 - written by our own process
            finally:
                if reuse and status == 200 and process.memory_mb() <= IDLE_MB_MAX:
                    self._idle.append(process)
                else:
                    process.kill()
        if status != 200:
            raise with_problems(status, value)
        return value

    def _watch(self, process: _Process, folder: Path, progress: Progress) -> None:
        """Return when the result is there; raise a `Refusal` if the task ends without one or has to be stopped."""
        deadline = time.monotonic() + self._limits.time_s
        used_before = process.processor_s()
        while not (folder / RESULT).exists():
            if not process.is_running():
                raise Refusal(500, "the task ended without a result", "the console's log has the cause; please report it")
            if self._stopped.wait(_POLL_S):
                raise Refusal(503, "the console is stopping", "try again when it has restarted")
            if progress.cancelled:
                raise Refusal(503, "the data was changed or deleted during the task", "try again")
            with suppress(OSError):
                progress.text = (folder / PROGRESS).read_text(encoding="utf-8", errors="replace") or progress.text
            if time.monotonic() > deadline:
                message = f"the task took longer than {self._limits.time_s:g} seconds and was stopped"
                if process.processor_s() - used_before < self._limits.time_s / 2:
                    # It mostly waited, so its size is not the cause.
                    raise Refusal(503, message, "the console's host is overloaded; try again later")
                raise Refusal(413, message, _LIMIT_HINT)
            if process.memory_mb() > self._limits.memory_mb:
                raise Refusal(413, f"the task needed more than {self._limits.memory_mb} MB of memory and was stopped", _LIMIT_HINT)
            with suppress(OSError):
                if sum(path.stat().st_size for path in folder.rglob("*")) > self._limits.memory_mb * 10**6:
                    raise Refusal(413, f"the upload unpacks to more than {self._limits.memory_mb} MB", _LIMIT_HINT)
