"""The worker process that answers rows, or plans for them.

Standard input brings a pickled `PortableAnswerer` or `PortablePlanner`, and then chunks; the results of each go to standard output. The
worker ends when either pipe closes, so it outlives its parent by one chunk at most. It imports neither Arrow nor DuckDB.
"""

import gc
import os
import pickle
import sys
from typing import Any, BinaryIO


def _receive() -> Any:
    try:
        return pickle.load(sys.stdin.buffer)  # noqa: S301 - written by the parent process
    except EOFError, pickle.UnpicklingError:
        # The parent has ended, perhaps in the middle of a request.
        os._exit(0)


def _send(answers: object, output: BinaryIO) -> None:
    try:
        pickle.dump(answers, output)
        output.flush()
    except OSError:
        # The parent has ended. An ordinary exit would try to flush the closed pipe again.
        os._exit(0)


def main() -> None:
    """Answer chunks until there are no more."""
    gc.set_threshold(200_000, 50, 50)
    # Buffered even under PYTHONUNBUFFERED, where a write may be partial.
    output = os.fdopen(sys.stdout.fileno(), "wb", closefd=False)
    answerer = _receive().opened()
    while True:
        _send(answerer.answers(_receive()), output)


if __name__ == "__main__":
    main()
