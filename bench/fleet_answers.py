"""Measure `fleet check` on clusters that all differ: `python bench/fleet_answers.py [--clusters N] [--no-spark]`.

Runs the whole command, with its JSON summary and `--answers`, on the inventory of `distinct_clusters.py`: on one core and on two, on a
tenth of the clusters, and on Spark with the same two cores. Times are wall times, so the machine must be idle.
Memory is the peak of the resident memory of the command and all its processes together. Needs Linux and psutil.
Prints Markdown tables, and each goal as met or missed. A slow result is not a failure.
"""

import argparse
import hashlib
import os
import platform
import shutil
import subprocess
import sys
import time
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import distinct_clusters
import psutil
from runs import ANSWERED, ROOT, Run, environment_of
from waiting import row

DAY = ("--as-of", "2026-12-18", "--known", "2026-12-18")
SPEED_UP_MIN, TIME_MAX = 1.7, 11
SAMPLE_S, SAMPLES_PER_SEARCH = 0.05, 20
"""Memory is read often, but the search for new processes is slow enough to disturb the measurement."""


class Measured(NamedTuple):
    """One run, with a digest of the summary and the table of answers."""

    seconds: float
    megabytes: float
    digest: str


def measure(inventory: Path, cores: int, engine: str = "tables") -> Measured:
    """Run `fleet check` once on so many cores."""
    work = inventory.parent
    outputs = work / "summary.json", work / "answers.csv"
    arguments = ["fleet", "check", inventory, "--mapping", inventory.with_suffix(".yaml"), *DAY, "--engine", engine]
    arguments += ["--format", "json", "--report", outputs[0], "--answers", outputs[1]]
    allowed = sorted(os.sched_getaffinity(0))[:cores]
    started = time.perf_counter()
    with subprocess.Popen(
        [sys.executable, "-m", "supportable", *arguments],
        env=environment_of(Run(ROOT / "src", work, ())),
        stdout=subprocess.DEVNULL,
        preexec_fn=lambda: os.sched_setaffinity(0, allowed),
    ) as command:
        megabytes = peak_megabytes(command)
    seconds = time.perf_counter() - started
    if command.returncode not in ANSWERED:
        sys.exit(f"`fleet check` failed with exit code {command.returncode}")
    digest = hashlib.sha256(b"".join(output.read_bytes() for output in outputs)).hexdigest()
    return Measured(seconds, megabytes, digest)


def peak_megabytes(command: subprocess.Popen[bytes]) -> float:
    """Wait for a command, and return the most memory that its processes held at one time."""
    parent = psutil.Process(command.pid)
    processes, peak, samples = [parent], 0, 0
    while command.poll() is None:
        if samples % SAMPLES_PER_SEARCH == 0:
            with suppress(psutil.Error):
                processes = [parent, *parent.children(recursive=True)]
        resident = 0
        for process in processes:
            with suppress(psutil.Error):
                resident += process.memory_info().rss
        peak, samples = max(peak, resident), samples + 1
        time.sleep(SAMPLE_S)
    return peak / 2**20


def shown(clusters: int, cores: int, engine: str, work: Path) -> Measured:
    """Measure one run, and print its row."""
    inventory = work / f"clusters-{clusters}.csv"
    if not inventory.exists():
        distinct_clusters.save(inventory, clusters)
    found = measure(inventory, cores, engine)
    row(f"{clusters:,}", f"`{engine}`", cores, f"{found.seconds:.1f}", f"{found.megabytes:.0f}")
    return found


def goal(text: str, limit: str, measured: str, met: bool) -> None:
    """Print a goal with what was measured."""
    row(text, limit, measured, "met" if met else "**missed**")


def report(many: int, spark: bool, work: Path) -> None:
    """Measure and print the runs, then the goals."""
    few = many // 10
    row("Clusters", "Engine", "Cores", "Seconds", "Peak MB")
    row("---:", "---", "---:", "---:", "---:")
    small, one, two = shown(few, 2, "tables", work), shown(many, 1, "tables", work), shown(many, 2, "tables", work)
    on_spark = shown(many, 2, "spark", work) if spark else None
    print()
    row("Ratio", "Goal", "Measured", "")
    row("---", "---", "---:", "---")
    speed_up, longer, larger = one.seconds / two.seconds, two.seconds / small.seconds, two.megabytes / small.megabytes
    goal("speed of two cores over one", f"at least {SPEED_UP_MIN}", f"{speed_up:.2f}", speed_up >= SPEED_UP_MIN)
    goal(f"time of {many:,} clusters over {few:,}", f"at most {TIME_MAX}", f"{longer:.2f}", longer <= TIME_MAX)
    row(f"memory of {many:,} clusters over {few:,}", "", f"{larger:.2f}", "")
    goal("output of two cores and of one", "same bytes", "same" if one.digest == two.digest else "different", one.digest == two.digest)
    if on_spark is not None:
        same = on_spark.digest == two.digest
        goal("output of Spark and of `tables`", "same bytes", "same" if same else "different", same)
        row("time of Spark, with its start, over `tables`", "", f"{on_spark.seconds / two.seconds:.2f}", "")


def main() -> None:
    """Read the arguments, and measure."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clusters", type=int, default=30_000)
    parser.add_argument("--no-spark", action="store_true")
    options = parser.parse_args()
    if len(os.sched_getaffinity(0)) < 2:
        sys.exit("this benchmark needs two cores")
    spark = not options.no_spark and find_spec("pyspark") is not None and shutil.which("java") is not None
    if not spark and not options.no_spark:
        print("left out: Spark needs pyspark and Java", file=sys.stderr)
    print(f"Python {platform.python_version()}, {platform.machine()}, load {os.getloadavg()[0]:.1f} at the start.\n")
    with TemporaryDirectory() as folder:
        work = Path(folder)
        distinct_clusters.save(work / "warm-up.csv", 30)
        measure(work / "warm-up.csv", 2)  # fills the caches of packs and bytecode
        report(options.clusters, spark, work)


if __name__ == "__main__":
    main()
