"""Compare the processor time of this checkout with that of a commit: `python bench/side_by_side.py COMMIT [--rounds N] [--clusters N]`.

Installs both wheels, and runs each command in both at the same time on one core, so that a machine of changing speed slows them alike.
Prints the geometric mean and the range of the ratios for each kind of input. Below 1, the checkout is faster. Needs Linux.
"""

import argparse
import os
import subprocess
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import geometric_mean
from tempfile import TemporaryDirectory

import distinct_clusters
from runs import ROOT, Cost, Run, cost, megabytes, ratio
from waiting import CLUSTERS, QUESTION, install, installed, row

import ask

INPUTS = {
    "deployment files": ("bench/ordinary-clusters/*.yaml",),
    "outputs of commands": ("tests/inputs/command-outputs/[0-9]*", "examples/sosreport-*"),
    "folders of the scenarios": ("tests/scenarios/*/evidence",),
}


def installed_at(commit: str, work: Path) -> Path:
    """Return the folder in which the wheel of a commit is installed."""
    copy = work / "earlier-copy"
    copy.mkdir()
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
    subprocess.run(["tar", "-x", "-C", copy], input=archive.stdout, check=True)
    return install(copy, work / "earlier" / "site")


def run_both(arguments: Sequence[str], sites: Sequence[Path], work: Path, rounds: int) -> tuple[Sequence[Cost], Sequence[Cost]]:
    """Return the costs of a command in each site, after a round that fills the caches."""
    runs = [Run(site, work, [*arguments, *ask.DAY]) for site in sites]
    with ThreadPoolExecutor(len(runs)) as threads:
        every = [list(threads.map(cost, runs)) for _ in range(rounds + 1)]
    now, earlier = zip(*every[1:], strict=True)
    return now, earlier


def compare(arguments: Sequence[str], sites: Sequence[Path], work: Path, rounds: int) -> float:
    """Return the ratio of the first site's time to the second's."""
    return ratio(*run_both(arguments, sites, work, rounds))


def print_ratios(kind: str, ratios: dict[str, float]) -> None:
    """Print the row of one kind of input."""
    slowest = max(ratios, key=ratios.__getitem__)
    row(kind, len(ratios), f"{geometric_mean(ratios.values()):.3f}", f"{min(ratios.values()):.2f}", f"{ratios[slowest]:.2f}", slowest)


def report(commit: str, work: Path, *, rounds: int, clusters: int) -> None:
    """Measure and print."""
    sites = (installed(work), installed_at(commit, work))
    files = {kind: [path for pattern in patterns for path in sorted(ROOT.glob(pattern))] for kind, patterns in INPUTS.items()}
    for name, text in CLUSTERS.items():
        (work / name).write_text(text)
    files["the clusters of `waiting.py`"] = [*ask.EXAMPLES, *(work / name for name in CLUSTERS)]
    os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})

    row("`check` of", "Inputs", "Mean", "Lowest", "Highest", "Highest for")
    row("---", "---:", "---:", "---:", "---:", "---")
    every: dict[str, float] = {}
    for kind, paths in files.items():
        ratios = {f"{path.parent.name}/{path.name}": compare(["check", str(path)], sites, work, rounds) for path in paths}
        print_ratios(kind, ratios)
        every |= ratios
    print_ratios("all", every)
    print_ratios("`plan`", {name: compare(["plan", str(work / name)], sites, work, rounds) for name in CLUSTERS})
    print_ratios("`ask`", {QUESTION: compare(["ask", QUESTION], sites, work, rounds)})

    inventory = work / "clusters.csv"
    distinct_clusters.save(inventory, clusters)
    fleet = ["fleet", "check", str(inventory), "--mapping", str(inventory.with_suffix(".yaml")), "--format", "json"]
    now, earlier = run_both(fleet, sites, work, rounds)
    memory = megabytes(now) / megabytes(earlier)
    print(f"\n`fleet check` of {clusters:,} clusters that all differ: {ratio(now, earlier):.3f} in time, {memory:.3f} in memory")


def main() -> None:
    """Read the arguments, and measure."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commit")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--clusters", type=int, default=1500)
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        report(options.commit, Path(folder), rounds=options.rounds, clusters=options.clusters)


if __name__ == "__main__":
    main()
