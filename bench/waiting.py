"""Measure the response time of commands: `python bench/waiting.py [FILE...] [--against CHECKOUT] [--rounds N] [--questions N]`.

Builds the wheel of this checkout and installs it in a temporary folder. Compares its `check` with that of the released commit, and reports
`plan`, `timeline`, `ask` and first runs with an empty cache as multiples of `check`. The commands alternate, with bytecode present. Figures
are medians of the ratios of processor time within a round. Prints Markdown tables, and each goal as met or missed. A slow result is not a
failure.
"""

from __future__ import annotations

import argparse
import platform
import subprocess
import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from runs import ROOT, Cost, Run, cost, in_turns, megabytes, milliseconds, ratio

import ask

RELEASED = "6a6ff35"
QUESTION = "SQL Server 2019 on Windows Server 2022"
CLUSTERS = {
    "sql-server-2016.yaml": """\
workload: {product: SQL Server 2016 SP3, edition: standard, topology: FCI}
cluster: {service: WSFC}
nodes:
  - {name: a, os: Windows Server 2016 Standard, virtual: no}
  - {name: b, os: Windows Server 2016 Standard, virtual: no}
""",
    # Where the application is not named, most packs have to be opened.
    "rhel-7.yaml": """\
cluster: {service: Pacemaker, stonith: on}
nodes:
  - {name: a, os: RHEL 7.9, virtual: no}
  - {name: b, os: RHEL 7.9, virtual: no}
""",
}
GOALS = {"check": 1, "plan": 4, "timeline": 4, "first check": 4}
"""At most so many times `check`; for `check` itself, that of the released commit."""
ASK_GOAL = 2

Costs = dict[str, list[Cost]]


def installed(work: Path) -> Path:
    """Return the folder in which the wheel of a copy of this checkout is installed."""
    listed = subprocess.run(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=ROOT, capture_output=True, check=True
    )
    for name in listed.stdout.decode().split("\0"):
        if (ROOT / name).is_file() and not name.startswith("tests/"):
            (work / "copy" / name).parent.mkdir(parents=True, exist_ok=True)
            (work / "copy" / name).write_bytes((ROOT / name).read_bytes())
    site = work / "wheel" / "site"
    quietly = ["--quiet", "--disable-pip-version-check", "--root-user-action=ignore"]
    subprocess.run(
        [sys.executable, "-m", "pip", "install", *quietly, "--no-deps", "--no-compile", "--target", site, work / "copy"], check=True
    )
    return site


def released(work: Path) -> Path:
    """Return the sources of the released commit, from the history of this checkout."""
    (work / "released").mkdir()
    if subprocess.run(["git", "archive", "-o", work / "released.tar", RELEASED, "src"], cwd=ROOT).returncode:
        sys.exit(f"this checkout does not have the commit {RELEASED}: fetch its history, or name a checkout with --against")
    subprocess.run(["tar", "-xf", work / "released.tar", "-C", work / "released"], check=True)
    return work / "released" / "src"


def measure(file: Path, new: Path, old: Path, work: Path, rounds: int) -> tuple[Costs, dict[str, float]]:
    """Return the costs of each command on a file, and the peak memory of the same command of the released commit."""
    words = {name: [name, str(file), *ask.DAY] for name in ("check", "plan", "timeline")} | {"ask": ["ask", QUESTION, *ask.DAY]}
    runs = {name: Run(new, work, words[name]) for name in words}
    runs |= {f"first {name}": run._replace(cold=True) for name, run in runs.items()}
    # Next to each other, and more often: these two differ least.
    pair = in_turns({"released": runs["check"]._replace(site=old), "paired": runs["check"]}, 3 * rounds)
    before = {name: cost(runs[name]._replace(site=old)).megabytes for name in ("plan", "timeline", "ask", "first check")}
    return in_turns(runs, rounds) | pair, before | {"check": megabytes(pair["released"])}


def times(costs: Costs) -> dict[str, float]:
    """Return each command as a multiple of `check`, and `check` as a multiple of the released one."""
    found = {name: ratio(own, costs["check"]) for name, own in costs.items() if name not in ("released", "paired")}
    return found | {"check": ratio(costs["paired"], costs["released"])}


def row(*cells: object) -> None:
    """Print a row of a table."""
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def goal(text: str, worst: float, limit: float, where: str) -> None:
    """Print a goal with the worst that was measured."""
    row(text, f"{worst:.2f}", where, "met" if worst <= limit else "MISSED")


def report(files: list[Path], new: Path, old: Path, work: Path, options: argparse.Namespace) -> None:
    """Measure and print everything."""
    names = ["check", "plan", "timeline", "ask", "first check", "first plan", "first timeline", "first ask"]
    print(f"Python {platform.python_version()}, {platform.machine()}, {options.rounds} rounds; `ask` is `{QUESTION}` in every row.")
    print("`check` as a multiple of the released one, the others as multiples of `check`; in brackets peak MB, now / released.\n")
    row("file", "`check`, ms", *names)
    row("---", *["---:"] * (len(names) + 1))
    # Compiling its modules would count as memory of the released commit.
    for words in (["plan", str(files[0])], ["timeline", str(files[0])], ["ask", QUESTION]):
        cost(Run(old, work, [*words, *ask.DAY]))
    multiples, memory = {}, {}
    for file in files:
        costs, before = measure(file, new, old, work, options.rounds)
        multiples[file.name] = times(costs)
        memory |= {f"{name}, {file.name}": megabytes(costs[name]) / peak for name, peak in before.items()}
        peaks = {name: f"{megabytes(costs[name]):.1f}" + (f" / {before[name]:.1f}" if name in before else "") for name in names}
        row(file.name, f"{milliseconds(costs['paired']):.0f}", *(f"{multiples[file.name][name]:.2f} ({peaks[name]})" for name in names))
    asked = {question: ratio(own, check) for question, own, check in ask.questions(options.questions, new, work)}
    print(f"\n`ask` of {len(asked)} questions over `check` of the file that it saves: median {median(asked.values()):.2f}\n")
    row("goal", "worst", "where", "")
    row("---", "---:", "---", "---")
    for name, limit in GOALS.items():
        worst, where = max((own[name], file) for file, own in multiples.items())
        goal(f"{name} at most {limit} times {'the released check' if name == 'check' else 'check'}", worst, limit, where)
    question = max(asked, key=asked.__getitem__)
    goal(f"ask at most {ASK_GOAL} times check", asked[question], ASK_GOAL, question[:60])
    where = max(memory, key=memory.__getitem__)
    goal("peak memory at most that of the released commit", memory[where], 1, where)


def main() -> None:
    """Read the arguments, and make the two installations."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", metavar="FILE", type=Path, nargs="*", help="deployment files (default: four typical clusters)")
    parser.add_argument("--against", metavar="CHECKOUT", type=Path, help=f"the released version (default: commit {RELEASED})")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--questions", type=int, default=20)
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        work = Path(folder)
        for name, text in CLUSTERS.items():
            (work / name).write_text(text, encoding="utf-8")
        old = options.against.resolve() / "src" if options.against else released(work)
        report(options.files or [*(work / name for name in CLUSTERS), *ask.EXAMPLES], installed(work), old, work, options)


if __name__ == "__main__":
    main()
