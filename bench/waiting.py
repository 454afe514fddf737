"""Measure the response time of commands: `python bench/waiting.py [FILE...] [--rounds N] [--questions N]`.

Builds the wheel of this checkout and installs it in a temporary folder. Reports `check` as a multiple of a bare interpreter's start, and
JSON, `check --change`, `plan`, `timeline`, `ask` and first runs with an empty cache as multiples of `check`. The commands alternate, with
bytecode present. Figures are medians of the ratios of processor time within a round. Prints Markdown tables, and each goal as met or
missed. A slow result is not a failure.
"""

import argparse
import platform
import subprocess
import sys
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from runs import ROOT, Cost, Run, in_turns, megabytes, milliseconds, ratio

import ask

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
CHANGES = {"sql-server-2016.yaml": "SQL Server 2022", "rhel-7.yaml": "RHEL 8.10", "dag.yaml": "Windows Server 2025"}
OTHER_CHANGE = "CrowdStrike Falcon"
"""For `check --change` on any other file: a component fits every system."""
GOALS = {"check": 12, "plan": 2.5, "change": 2}
"""At most so many times `check`; for `check` itself, so many starts of a bare interpreter."""
ASK_GOAL = 2
SMALL_INPUTS = ("bench/ordinary-clusters/*.yaml", "tests/inputs/command-outputs/[0-9]*", "examples/sosreport-*")
SMALL_INPUT_GOAL = 3 * GOALS["check"]
BARE = "bare interpreter"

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
    return install(work / "copy", work / "wheel" / "site")


def install(source: Path, site: Path) -> Path:
    """Build the wheel of a source folder, and return the folder in which it is installed."""
    quietly = ["--quiet", "--disable-pip-version-check", "--root-user-action=ignore"]
    subprocess.run([sys.executable, "-m", "pip", "install", *quietly, "--no-deps", "--no-compile", "--target", site, source], check=True)
    return site


def measure(file: Path, site: Path, work: Path, rounds: int) -> Costs:
    """Return the costs of each command on a file, and of a bare interpreter."""
    words = {name: [name, str(file), *ask.DAY] for name in ("check", "plan", "timeline")} | {"ask": ["ask", QUESTION, *ask.DAY]}
    runs = {name: Run(site, work, words[name]) for name in words}
    runs |= {f"first {name}": run._replace(cold=True) for name, run in runs.items()}
    runs |= {name: Run(site, work, [*words["check"], "--format", name]) for name in ("json", "jsonl")}
    runs["HTML timeline"] = Run(site, work, [*words["timeline"], "--format", "html"])
    runs["change"] = Run(site, work, [*words["check"], "--change", CHANGES.get(file.name, OTHER_CHANGE)])
    return in_turns({BARE: Run(site, work, ())} | runs, rounds)


def times(costs: Costs) -> dict[str, float]:
    """Return each command as a multiple of `check`, and `check` as a multiple of a bare interpreter."""
    found = {name: ratio(own, costs["check"]) for name, own in costs.items()}
    return found | {"check": ratio(costs["check"], costs[BARE])}


def slowest_small_input(site: Path, work: Path, rounds: int) -> tuple[float, Path]:
    """Return the longest `check` of an ordinary small input, in starts of a bare interpreter, and that input."""
    starts = []
    for path in sorted(path for pattern in SMALL_INPUTS for path in ROOT.glob(pattern)):
        costs = in_turns({BARE: Run(site, work, ()), "check": Run(site, work, ["check", str(path), *ask.DAY])}, rounds)
        starts.append((ratio(costs["check"], costs[BARE]), path.relative_to(ROOT)))
    return max(starts)


def row(*cells: object) -> None:
    """Print a row of a table."""
    print("| " + " | ".join(map(str, cells)) + " |", flush=True)


def goal(text: str, worst: float, limit: float, where: str) -> None:
    """Print a goal with the worst that was measured."""
    row(text, f"{worst:.2f}", where, "met" if worst <= limit else "MISSED")


def report(files: list[Path], site: Path, work: Path, options: argparse.Namespace) -> None:
    """Measure and print everything."""
    names = ["check", "json", "jsonl", "change", "plan", "timeline", "HTML timeline", "ask"]
    names += ["first check", "first plan", "first timeline", "first ask"]
    print(f"Python {platform.python_version()}, {platform.machine()}, {options.rounds} rounds; `ask` is `{QUESTION}` in every row.")
    print("`check` in starts of a bare interpreter, the others as multiples of `check`; in brackets peak MB.\n")
    row("file", "`check`, ms", *names)
    row("---", *["---:"] * (len(names) + 1))
    multiples = {}
    for file in files:
        costs = measure(file, site, work, options.rounds)
        multiples[file.name] = times(costs)
        cells = [f"{multiples[file.name][name]:.2f} ({megabytes(costs[name]):.0f})" for name in names]
        row(file.name, f"{milliseconds(costs['check']):.0f}", *cells)
    asked = {question: ratio(own, check) for question, own, check in ask.questions(options.questions, site, work)}
    print(f"\n`ask` of {len(asked)} questions over `check` of the file that it saves: median {median(asked.values()):.2f}\n")
    row("goal", "worst", "where", "")
    row("---", "---:", "---", "---")
    for name, limit in GOALS.items():
        worst, where = max((own[name], file) for file, own in multiples.items())
        goal(f"{name} at most {limit} times {'a ' + BARE if name == 'check' else 'check'}", worst, limit, where)
    question = max(asked, key=asked.__getitem__)
    goal(f"ask at most {ASK_GOAL} times check", asked[question], ASK_GOAL, question[:60])
    starts, path = slowest_small_input(site, work, options.rounds)
    goal(f"check of any small input at most {SMALL_INPUT_GOAL} times a {BARE}", starts, SMALL_INPUT_GOAL, str(path))


def main() -> None:
    """Read the arguments, install the wheel and measure."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", metavar="FILE", type=Path, nargs="*", help="deployment files (default: four typical clusters)")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--questions", type=int, default=20)
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        work = Path(folder)
        for name, text in CLUSTERS.items():
            (work / name).write_text(text, encoding="utf-8")
        report(options.files or [*(work / name for name in CLUSTERS), *ask.EXAMPLES], installed(work), work, options)


if __name__ == "__main__":
    main()
