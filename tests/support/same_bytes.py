"""Run many command lines in one process and record their output: `python same_bytes.py LINES RESULTS`.

A line that begins with `solver` is planned by the solver from the start, not only when the search takes too long.
"""

import contextlib
import gc
import io
import json
import sys
from functools import cache
from pathlib import Path

from supportable.case import casework, entries
from supportable.cli import main
from supportable.plan.search import search
from supportable.policy import packs

ASKED_MAX = search.EVALUATIONS_MAX


def run(words: list[str]) -> tuple[int, str, str]:
    """Return the exit code, stdout and stderr of one command."""
    out, err = io.StringIO(newline=""), io.StringIO(newline="")
    solved = words[0] == "solver"
    search.EVALUATIONS_MAX = 0 if solved else ASKED_MAX
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(err):
        code = main(words[solved:])
    return code, out.getvalue(), err.getvalue()


if __name__ == "__main__":
    gc.set_threshold(200_000, 50, 50)  # as the command does
    # Reading every pack takes longer than most of what is done with them.
    packs.load_pack = cache(packs.load_pack)
    # The log of a case has the moment of each entry, and a salt that nobody can guess: one for all.
    entries.now_in_utc = lambda: "2026-01-31T09:00:00Z"
    casework.token_hex = lambda size: "5a" * size
    lines = json.loads(Path(sys.argv[1]).read_text())
    Path(sys.argv[2]).write_text(json.dumps([run(line) for line in lines]))
