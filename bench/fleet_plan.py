"""Measure `fleet plan` on one core and on two: `python bench/fleet_plan.py [--clusters N]`.

Plans the inventory of `distinct_clusters.py`. Times are wall times, so the machine must be idle. Needs Linux.
"""

import argparse
import os
import subprocess
import sys
import time
from pathlib import Path
from tempfile import TemporaryDirectory

import distinct_clusters
from runs import ANSWERED, ROOT, Run, environment_of

from fleet_answers import DAY


def measure(work: Path, clusters: int, cores: int) -> tuple[float, bytes]:
    """Return the seconds and the output of one run."""
    inventory = work / "clusters.csv"
    mapping = distinct_clusters.save(inventory, clusters)
    allowed = sorted(os.sched_getaffinity(0))[:cores]
    started = time.perf_counter()
    done = subprocess.run(
        [sys.executable, "-m", "supportable", "fleet", "plan", inventory, "--mapping", mapping, *DAY],
        env=environment_of(Run(ROOT / "src", work, ())),
        stdout=subprocess.PIPE,
        preexec_fn=lambda: os.sched_setaffinity(0, allowed),
        check=False,
    )
    if done.returncode not in ANSWERED:
        sys.exit(f"`fleet plan` failed with exit code {done.returncode}")
    return time.perf_counter() - started, done.stdout


def main() -> None:
    """Read the arguments, measure and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--clusters", type=int, default=200)
    clusters = parser.parse_args().clusters
    if len(os.sched_getaffinity(0)) < 2:
        sys.exit("this benchmark needs two cores")
    with TemporaryDirectory() as folder:
        work = Path(folder)
        measure(work, 30, cores=2)  # fills the caches of packs and bytecode
        on_one, output_of_one = measure(work, clusters, cores=1)
        on_two, output_of_two = measure(work, clusters, cores=2)
    print(f"{clusters} clusters: {on_one:.1f} s on one core, {on_two:.1f} s on two; {on_one / on_two:.2f} times as fast")
    print("The outputs are the same." if output_of_one == output_of_two else "The outputs DIFFER.")


if __name__ == "__main__":
    main()
