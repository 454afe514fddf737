"""Measure the cost of plans and answers in a fleet: `python bench/fleet_waiting.py [--against CHECKOUT] [--rounds N]`.

Reports `fleet plan` as a multiple of `fleet check` on the estate of `fleet_estate.py`. Also compares the cost per distinct cluster (`fleet
check` minus the same with `--different 0`) with the released commit, on the estate and on the inventory of `inventory.py`. Figures are
medians of the ratios of processor time within a round, with a warm cache. A slow result is not a failure.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

import fleet_estate
from runs import ROOT, Cost, Run, cost, megabytes, milliseconds, ratio
from waiting import RELEASED, released, row

DAY = ("--as-of", "2026-12-18", "--known", "2026-12-18")
PLAN_GOAL, ANSWER_GOAL = 4, 0.5

# In a process of its own, because a child's peak memory is at least that of its parent.
_MESSY = """
import sys, pathlib, inventory
pathlib.Path(sys.argv[1]).with_suffix(".yaml").write_text(inventory.MAPPING_OF_NODES)
inventory.write(pathlib.Path(sys.argv[1]), inventory.rows_of_nodes(int(sys.argv[2])))
"""


def estate(path: Path, rows: int) -> Path:
    """Write an estate, and its mapping beside it."""
    fleet_estate.save_estate(path, rows)
    path.with_suffix(".yaml").write_text(fleet_estate.MAPPING)
    return path


def messy(path: Path, rows: int) -> Path:
    """Write an inventory in which nearly all clusters differ, and its mapping beside it."""
    subprocess.run([sys.executable, "-c", _MESSY, path, str(rows)], cwd=ROOT / "bench", check=True)
    return path


def command(site: Path, name: str, inventory: Path, *more: str) -> Run:
    """Return a command of `fleet` on an inventory."""
    return Run(site, inventory.parent, ["fleet", name, str(inventory), "--mapping", str(inventory.with_suffix(".yaml")), *DAY, *more])


def in_rounds(runs: dict[str, Run], rounds: int) -> dict[str, list[Cost]]:
    """Return the costs of each command in each round."""
    every = [{name: cost(run) for name, run in runs.items()} for _ in range(rounds)]
    return {name: [costs[name] for costs in every] for name in runs}


def report_plan(new: Path, old: Path | None, inventory: Path, rounds: int) -> None:
    """Print `fleet plan` against `fleet check`; the released one, which takes minutes, runs once."""
    costs = in_rounds({name: command(new, name, inventory) for name in ("check", "plan")}, rounds)
    before = cost(command(old, "plan", inventory)) if old else None
    times = ratio(costs["plan"], costs["check"])
    row(
        "`fleet plan` over `fleet check`, estate",
        f"{milliseconds(costs['plan']) / 1000:.1f} s over {milliseconds(costs['check']) / 1000:.1f} s",
        f"{times:.2f}",
        f"at most {PLAN_GOAL}: {'met' if times <= PLAN_GOAL else 'MISSED'}",
        f"{megabytes(costs['plan']):.0f}" + (f" / {before.megabytes:.0f}" if before else ""),
    )


def report_answers(new: Path, old: Path, inventory: Path, rounds: int) -> None:
    """Print what the answers cost now and in the released commit."""
    sites = {"new": new, "old": old}
    runs = {
        f"{name}{limit}": command(site, "check", inventory, "--different", limit) for limit in ("all", "0") for name, site in sites.items()
    }
    costs = in_rounds(runs, rounds)
    own, before = (
        [full.milliseconds - bare.milliseconds for full, bare in zip(costs[f"{name}all"], costs[f"{name}0"], strict=True)] for name in sites
    )
    times = median(now / then for now, then in zip(own, before, strict=True))
    row(
        f"answers of `fleet check` over those of {RELEASED}, {inventory.stem}",
        f"{median(own) / 1000:.1f} s over {median(before) / 1000:.1f} s",
        f"{times:.2f}",
        f"at most {ANSWER_GOAL}: {'met' if times <= ANSWER_GOAL else 'MISSED'}",
        f"{megabytes(costs['newall']):.0f} / {megabytes(costs['oldall']):.0f}",
    )


def main() -> None:
    """Measure, and print a Markdown table."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--against", metavar="CHECKOUT", type=Path, help=f"the released version (default: commit {RELEASED})")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--plan-rows", type=int, default=1_000)
    parser.add_argument("--answer-rows", type=int, default=10_000)
    parser.add_argument("--released-plan", action="store_true", help="run the released `fleet plan` too, for its peak memory")
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        work = Path(folder)
        new, old = ROOT / "src", options.against.resolve() / "src" if options.against else released(work)
        few = estate(work / "few.csv", 30)
        for run in (command(new, "plan", few), command(new, "check", few), command(old, "plan" if options.released_plan else "check", few)):
            cost(run)  # fills the caches
        row("what", "processor time", "ratio", "goal", "peak MB, now / released")
        row("---", "---:", "---:", "---", "---:")
        report_plan(new, old if options.released_plan else None, estate(work / "planned.csv", options.plan_rows), options.rounds)
        for inventory in (messy(work / "messy.csv", options.answer_rows), estate(work / "estate.csv", options.answer_rows)):
            report_answers(new, old, inventory, options.rounds)


if __name__ == "__main__":
    main()
