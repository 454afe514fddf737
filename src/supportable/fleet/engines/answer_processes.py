"""Compute answers or plans on all cores of this machine.

Chunks of work go in, such as lists of 100 rows of a fleet, and a list of results comes out for each chunk, in the same order. With one core
or little work, this process does it all itself.

Each worker is a new interpreter that runs `answer_worker.py`, on every operating system. `multiprocessing` would either fork a process that
has Arrow's and DuckDB's threads, or import the calling program's `__main__` again.
"""

import os
import pickle
import subprocess
import sys
from collections import deque
from collections.abc import Generator, Iterable, Iterator, Sequence
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path
from queue import SimpleQueue
from typing import Any, Protocol

from supportable.answer.answer import Answer
from supportable.errors import EngineError
from supportable.fleet.engines.cores import usable_cores
from supportable.fleet.rows.answers import RowAnswerer, Rows

ROWS_PER_WORKER_MIN = 500
"""A worker is started only for this many rows, because its start costs as much as a few hundred answers."""
_COST_OF_NAMING_RELEASES = 2
"""How many plain answers take as long as one that names the releases to move to."""
_CHUNKS_AHEAD = 4
"""The number of chunks for each worker that are read ahead, so that one slow chunk does not stop the others."""
_HINT = "nothing was saved; if the machine ran out of memory, give the command fewer cores or more memory"


class Answerer(Protocol):
    """Work that any process can do."""

    def answers(self, chunk: Any, /) -> list[Any]:
        """Return a result for each item of a chunk."""

    def portable(self) -> object:
        """Return a value that can be pickled, and whose method `opened` returns the same answerer."""


def answer_on_all_cores(answerer: RowAnswerer, chunks: Iterable[Rows], rows: int) -> Generator[list[Answer]]:
    """Yield the answers of each chunk of rows in order."""
    work = rows * _COST_OF_NAMING_RELEASES if answerer.names_releases else rows
    return run_in_workers(answerer, chunks, workers_max=work // ROWS_PER_WORKER_MIN)


def run_in_workers(answerer: Answerer, chunks: Iterable[Any], *, workers_max: int) -> Generator[list[Any]]:
    """Yield the results of each chunk in order. No worker is left when the generator is exhausted or closed."""
    worker_count = min(usable_cores(), workers_max)
    # In a frozen application, `sys.executable` is the application itself.
    if worker_count < 2 or not sys.executable or getattr(sys, "frozen", False):
        yield from map(answerer.answers, chunks)
        return
    setup = pickle.dumps(answerer.portable())
    with ExitStack() as stack:
        workers: list[_Worker] = []
        # Where the system refuses further processes, fewer do the work.
        with suppress(OSError):
            while len(workers) < worker_count:
                workers.append(_Worker(setup))
                stack.callback(workers[-1].close)
        if workers:
            yield from _run_in_order(workers, chunks)
        else:
            yield from map(answerer.answers, chunks)


def _run_in_order(workers: Sequence[_Worker], chunks: Iterable[Any]) -> Iterator[list[Any]]:
    """Give each chunk to the next idle worker. A thread waits for each, because Windows cannot wait for several pipes at once."""
    idle: SimpleQueue[_Worker] = SimpleQueue()
    for worker in workers:
        idle.put(worker)

    def answers_of(chunk: Any) -> list[Any]:
        worker = idle.get()
        try:
            return worker.answers(chunk)
        finally:
            idle.put(worker)

    pending: deque[Future[list[Any]]] = deque()
    threads = ThreadPoolExecutor(len(workers))
    try:
        # With an empty chunk, each worker loads its packs while this process prepares the first real one.
        starts = [threads.submit(answers_of, []) for _ in workers]
        for chunk in chunks:
            pending.append(threads.submit(answers_of, chunk))
            if len(pending) > _CHUNKS_AHEAD * len(workers):
                yield pending.popleft().result()
        for start in starts:
            start.result()
        while pending:
            yield pending.popleft().result()
    finally:
        # After an error or Ctrl-C, this also ends the wait of the threads.
        for worker in workers:
            worker.kill()
        threads.shutdown(cancel_futures=True)


class _Worker:
    """A worker process, which receives `setup` before its first chunk."""

    def __init__(self, setup: bytes) -> None:
        self._unsent_setup = setup
        # -P keeps files in the working folder from being imported. PYTHONPATH finds this program however it was installed.
        command = [sys.executable, "-P", "-m", "supportable.fleet.engines.answer_worker"]
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(str(Path(entry).absolute()) for entry in sys.path)}
        # In a group of its own, a worker does not receive the terminal's Ctrl-C.
        if sys.platform == "win32":
            group: dict[str, Any] = {"creationflags": subprocess.CREATE_NEW_PROCESS_GROUP}
        else:
            group: dict[str, Any] = {"process_group": 0}
        self._process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=environment, **group)

    def answers(self, chunk: Any) -> list[Any]:
        """Return the answers of a chunk; raise `EngineError` if the process has ended."""
        assert self._process.stdin is not None and self._process.stdout is not None
        request, self._unsent_setup = self._unsent_setup + pickle.dumps(chunk), b""
        try:
            self._process.stdin.write(request)
            self._process.stdin.flush()
            answers: list[Any] = pickle.load(self._process.stdout)  # noqa: S301 - written by our own process
        except EOFError, pickle.UnpicklingError, OSError:
            raise EngineError(f"a process that computes answers {self._describe_exit()}", hint=_HINT) from None
        return answers

    def _describe_exit(self) -> str:
        try:
            code = self._process.wait(timeout=5)
        except subprocess.TimeoutExpired:
            return "sent an unreadable reply"
        return f"was killed by signal {-code}" if code < 0 else f"ended with exit code {code}"

    def kill(self) -> None:
        self._process.kill()

    def close(self) -> None:
        """End the process, close its pipes and wait for it."""
        # Closing flushes a request that the process no longer read.
        with suppress(OSError), self._process:
            self.kill()
