"""Run commands alternately as processes, and measure their processor time and peak memory."""

import os
import subprocess
import sys
from collections.abc import Hashable, Mapping, Sequence
from pathlib import Path
from statistics import median
from tempfile import mkdtemp
from typing import NamedTuple

ROOT = Path(__file__).parents[1]
ANSWERED = (0, 3, 10, 11)
"""The exit codes of a command that did its work."""


class Run(NamedTuple):
    """A command of the package in the folder `site`. It keeps bytecode and its cache in `work`; a `cold` one has an empty cache.

    Without `arguments`, Python starts and does nothing.
    """

    site: Path
    work: Path
    arguments: Sequence[str]
    cold: bool = False


class Cost(NamedTuple):
    """What one process took."""

    milliseconds: float
    megabytes: float


def environment_of(run: Run) -> dict[str, str]:
    """Return the environment of a command, without the user's own settings."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "SUPPORTABLE_"))}
    environment |= {"PYTHONPATH": str(run.site), "PYTHONPYCACHEPREFIX": str(run.work / "bytecode")}
    environment |= {"SUPPORTABLE_PACKS": "", "SUPPORTABLE_CONFIG": ""}
    environment["SUPPORTABLE_CACHE"] = mkdtemp(dir=run.work) if run.cold else str(run.work / f"cache-{run.site.parent.name}")
    return environment


def cost(run: Run) -> Cost:
    """Run a command once. A child's peak memory is at least that of this process, so measure it before loading much."""
    command = [sys.executable, "-m", "supportable", *run.arguments] if run.arguments else [sys.executable, "-c", "pass"]
    with subprocess.Popen(command, env=environment_of(run), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as process:
        complaint = process.stderr.read()
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in ANSWERED:
        sys.exit(f"supportable {' '.join(run.arguments)} failed in {run.site}:\n{complaint}")
    return Cost(1000 * (usage.ru_utime + usage.ru_stime), usage.ru_maxrss / (1024**2 if sys.platform == "darwin" else 1024))


def in_turns[Key: Hashable](runs: Mapping[Key, Run], rounds: int) -> dict[Key, list[Cost]]:
    """Return the costs of each command in each round, after a round that fills the caches."""
    every = [{key: cost(run) for key, run in runs.items()} for _ in range(rounds + 1)]
    return {key: [costs[key] for costs in every[1:]] for key in runs}


def ratio(costs: Sequence[Cost], base: Sequence[Cost]) -> float:
    """Return the median ratio of processor times within a round, which a machine of changing speed disturbs least."""
    return median(first.milliseconds / second.milliseconds for first, second in zip(costs, base, strict=True))


def milliseconds(costs: Sequence[Cost]) -> float:
    """Return the median processor time."""
    return median(run.milliseconds for run in costs)


def megabytes(costs: Sequence[Cost]) -> float:
    """Return the median peak memory."""
    return median(run.megabytes for run in costs)
