"""The worker process. Each line of standard input names a folder that holds a task; the worker runs it there and leaves the result.

It exits when the server does, because standard input stays open for as long as the server lives. On Windows it first ends its task.
"""

import gc
import json
import os
import pickle
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from queue import SimpleQueue
from threading import Thread

from supportable.errors import SupportableError
from supportable.facts import vocabulary
from supportable.formatting.numbers import many
from supportable.serve.refusals import refusal_of

TASK, RESULT, PROGRESS = "+task", "+result", "+progress"
"""The files through which server and worker communicate. No upload can have these names."""


def report_progress(so_far: int | str) -> None:
    """Report to the server how many systems were read, or what the worker is doing."""
    Path(PROGRESS).write_text(so_far if isinstance(so_far, str) else f"{many(so_far, 'system')} read", encoding="utf-8")


def _read_lines() -> Iterator[str]:
    """Return the lines of standard input. On POSIX a thread reads them, so that the server's end also stops a running task."""
    if os.name != "posix":
        return iter(sys.stdin)
    lines: SimpleQueue[str] = SimpleQueue()

    def receive() -> None:
        for line in sys.stdin:
            lines.put(line)
        os._exit(1)

    Thread(target=receive, daemon=True).start()
    return iter(lines.get, "")


def _run_task(folder: Path) -> None:
    """Run the task in a folder. The result is an HTTP status with the task's value (200), or with the problems of its refusal."""
    os.chdir(folder)
    os.environ["TMPDIR"] = tempfile.tempdir = str(folder)
    vocabularies, task = pickle.loads((folder / TASK).read_bytes())  # noqa: S301 - written by the server
    # The fields and names that the server's policy packs define.
    vocabulary.add_vocabularies(vocabularies)
    try:
        outcome = (200, task())
    except (SupportableError, OSError) as error:
        refusal = refusal_of(error)
        outcome = (refusal.status, refusal.problems)
    # Windows cannot delete the working folder of a process.
    os.chdir(folder.parent)
    # The server reads the result as soon as it exists, so it is written under another name first.
    (folder / TASK).write_bytes(pickle.dumps(outcome))
    (folder / TASK).replace(folder / RESULT)


def main() -> None:
    """Run tasks until the server ends this process."""
    gc.set_threshold(200_000, 50, 50)
    for line in _read_lines():
        _run_task(Path(json.loads(line)))


if __name__ == "__main__":
    main()
