"""The worker process: reads a task from standard input, and writes its result or error to standard output.

On POSIX it exits when the server does, because standard input stays open for as long as the server lives.
"""

from __future__ import annotations

import gc
import os
import pickle
import sys
from threading import Thread

from supportable.errors import SupportableError
from supportable.facts import vocabulary
from supportable.serve.refusals import refusal_of


def _exit_with_server() -> None:
    os.read(0, 1)
    os._exit(1)


def main() -> None:
    """Run the task."""
    gc.set_threshold(200_000, 50, 50)
    vocabularies, task = pickle.load(sys.stdin.buffer)  # noqa: S301 - written by the server
    vocabulary.add(vocabularies)
    if os.name == "posix":
        Thread(target=_exit_with_server, daemon=True).start()
    try:
        outcome = (200, task())
    except (SupportableError, OSError) as error:
        refusal = refusal_of(error)
        outcome = (refusal.status, refusal.problems)
    pickle.dump(outcome, sys.stdout.buffer)
    sys.stdout.flush()
    os._exit(0)


if __name__ == "__main__":
    main()
