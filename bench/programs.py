"""Measure what lists of programs cost in a fleet: `python bench/programs.py [--machines N] [--rounds N] [WORK ...]`.

The inventories are drawn from a fixed seed. Each machine has one of a few operating systems and databases, some common programs in
releases that are current or have ended, and many that have no dates. Hardly two machines have the same list. Every figure is a ratio of
processor times, so a busy machine will do. All but `plan` run on one core; that has two, and counts its workers. Needs Linux.
"""

import argparse
import csv
import os
import random
from collections.abc import Iterable, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from runs import ROOT, Cost, Run, cost, in_turns, megabytes, milliseconds, ratio

from fleet_answers import DAY

WORK = ("export", "cell", "five", "large", "report", "plan")
IN_EXPORT, IN_CELL, IN_PLAN = 150, 25, 10
IN_REPORT, LISTED = 3, 5_000
"""The programs of a machine in the report, and the most machines that its statement lists."""


class Platform(NamedTuple):
    """Operating systems with their software. Each product has its versions, the most common first."""

    systems: Sequence[str]
    databases: Sequence[str]
    dated: dict[str, Sequence[str]]
    undated: Sequence[str]


WINDOWS = Platform(
    [f"Microsoft Windows Server {year} Standard" for year in (2016, 2019, 2022, 2025)],
    [f"Microsoft SQL Server {year}" for year in (2014, 2017, 2019, 2022)],
    {
        "Microsoft .NET Runtime": ("10.0.1", "8.0.11", "6.0.36"),
        "Microsoft .NET Framework": ("4.8.1", "4.7.2", "4.5.2"),
        "Apache Tomcat": ("10.1.34", "9.0.98", "8.5.100"),
        "Eclipse Temurin": ("21.0.5", "17.0.13", "11.0.25"),
        "Node.js": ("24.11.0", "22.12.0", "16.20.2"),
        "Python": ("3.13.1", "3.12.8", "3.8.10"),
        "PowerShell": ("7.6.0", "7.4.6", "7.2.24"),
    },
    [
        *("Greenshot", "KeePass", "TreeSize Free", "WinMerge", "Sophos Endpoint Agent", "Checkmk Agent", "NinjaOne Agent", "mRemoteNG"),
        *("Microsoft ODBC Driver 17 for SQL Server", "SQL Server Management Studio", "Microsoft Visual C++ 2015-2022 Redistributable"),
    ],
)
LINUX = Platform(
    ["Red Hat Enterprise Linux 8.10", "Red Hat Enterprise Linux 9.6", "Rocky Linux 9", "Ubuntu 22.04", "Ubuntu 24.04"],
    ["PostgreSQL 12", "PostgreSQL 15", "PostgreSQL 17", "MySQL 8.4", "MariaDB 10.11"],
    {
        "nginx": ("1.28.0", "1.24.0", "1.18.0"),
        "PHP": ("8.4.2", "8.2.27", "7.4.33"),
        "Redis": ("8.2.1", "7.2.6", "5.0.14"),
        "MongoDB": ("8.0.4", "7.0.16", "4.4.29"),
        "HAProxy": ("3.2.0", "2.8.13", "2.2.33"),
        "Apache Tomcat": ("10.1.34", "9.0.98", "8.5.100"),
        "Node.js": ("24.11.0", "22.12.0", "16.20.2"),
    },
    ["rsync", "chrony", "tmux", "logrotate", "htop", "jq", "auditd", "fail2ban", "borgbackup", "node_exporter", "open-vm-tools"],
)
_MAKERS = ("Alder", "Birch", "Cedar", "Elm", "Fir", "Hazel", "Larch", "Maple", "Oak", "Pine", "Rowan", "Spruce", "Willow", "Yew")
_KINDS = ("Audit", "Badge", "Courier", "Depot", "Fax", "Forms", "Kiosk", "Label", "Ledger", "Meter", "Quote", "Relay", "Rota", "Till")
IN_HOUSE = [f"{maker} {kind}" for maker in _MAKERS for kind in _KINDS]


class Machine(NamedTuple):
    """A server. Its `programs` are names with their versions, and the first is its application."""

    name: str
    system: str
    programs: list[tuple[str, str]]


def draw_machines(count: int, programs: int) -> list[Machine]:
    """Return machines with so many programs each. Their systems and applications do not depend on that number."""
    machines = []
    for number in range(count):
        drawn = random.Random(number)
        platform = WINDOWS if drawn.random() < 0.65 else LINUX
        system = drawn.choice(platform.systems)
        dated = [(name, drawn.choices(versions, (12, 6, 1))[0]) for name, versions in drawn.sample(list(platform.dated.items()), 4)]
        database = [(drawn.choice(platform.databases), "")] if drawn.random() < 0.4 else []
        others = [*drawn.sample(platform.undated, 8), *drawn.sample(IN_HOUSE, programs)]
        undated = [(name, f"{len(name) % 7 + 1}.{drawn.choices((4, 3, 2), (12, 6, 1))[0]}") for name in others]
        machines.append(Machine(f"srv-{number:04}", system, [*database, *dated, *undated][:programs]))
    return machines


def save(path: Path, header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Write a CSV file, and return its path."""
    with path.open("w", newline="") as file:
        csv.writer(file).writerows([header, *rows])
    return str(path)


def save_export(folder: Path, count: int, programs: int) -> str:
    """Write a scanner's export, which has a row for each program of each machine."""
    rows = []
    for machine in draw_machines(count, programs):
        rows += [(machine.name, machine.system, name, version, name.split()[0]) for name, version in machine.programs]
    return save(folder / f"export-{count}-{programs}.csv", ("Device name", "OS", "Software name", "Software version", "Publisher"), rows)


def save_sheet(folder: Path, count: int, programs: int) -> str:
    """Write a sheet with a row for each machine, and all its programs in one cell."""
    rows = []
    for machine in draw_machines(count, programs):
        rows.append((machine.name, machine.system, "; ".join(" ".join(program).strip() for program in machine.programs)))
    return save(folder / f"sheet-{count}-{programs}.csv", ("Server", "OS", "Applications"), rows)


def report(title: str, costs: Sequence[Cost], base: Sequence[Cost], goal: float) -> None:
    """Print one ratio."""
    times = ratio(costs, base)
    seconds = f"{milliseconds(costs) / 1000:.2f} s against {milliseconds(base) / 1000:.2f} s, {megabytes(costs):.0f} MB"
    print(f"{title}: {times:.1f} times (goal {goal}{'' if times <= goal else ', MISSED'}); {seconds}", flush=True)


def measure(folder: Path, work: Sequence[str], count: int, rounds: int) -> None:
    """Print the ratios for these kinds of work."""

    def fleet(command: str, inventory: str, *options: str) -> Run:
        return Run(ROOT / "src", folder, ("fleet", command, inventory, *DAY, *options))

    def compare(title: str, run: Run, base: Run, goal: float) -> None:
        pairs = [(cost(run), cost(base)) for _ in range(rounds)]
        report(title, [first for first, _ in pairs], [second for _, second in pairs], goal)

    cores = sorted(os.sched_getaffinity(0))
    os.sched_setaffinity(0, cores[:1])
    check = Run(ROOT / "src", folder, ("check", str(ROOT / "examples" / "orders.yaml"), *DAY))
    five = save_sheet(folder, 5, IN_CELL)
    in_turns({"check": check, "fleet": fleet("check", five), "plan": fleet("plan", five)}, rounds=0)  # Fills the caches.

    export = fleet("check", save_export(folder, count, IN_EXPORT))
    if "export" in work:
        bare = save(folder / "bare.csv", ("Device name", "OS"), (machine[:2] for machine in draw_machines(count, 0)))
        compare(f"an export of {IN_EXPORT} programs a machine, against none", export, fleet("check", bare), 2)
    if "cell" in work:
        many, one = save_sheet(folder, count, IN_CELL), save_sheet(folder, count, 1)
        for command in ("check", "plan"):
            compare(f"fleet {command} of {IN_CELL} programs in a cell, against one", fleet(command, many), fleet(command, one), 1.6)
    if "five" in work:
        compare("fleet check of five rows, against check", fleet("check", save_sheet(folder, 5, 1)), check, 4)
        compare(f"the same with {IN_CELL} programs in a cell", fleet("check", five), check, 4)
    if "large" in work:
        large = fleet("check", save_export(folder, 10 * count, IN_EXPORT))
        report(f"an export of {10 * count} machines, against {count}", [cost(large)], [cost(export)], 11)
    if "report" in work:
        sheets = [save_sheet(folder, machines, IN_REPORT) for machines in (LISTED, LISTED // 10)]
        large, small = (fleet("check", sheet, "--report", f"{sheet}.html") for sheet in sheets)
        report(f"the HTML report of {LISTED} machines, against {LISTED // 10}", [cost(large)], [cost(small)], 11)
    if "plan" in work:
        os.sched_setaffinity(0, cores[:2])
        for machines in (100, 1_000):
            sheet = save_sheet(folder, machines, IN_PLAN)
            title = f"fleet plan of {machines} machines with {IN_PLAN} programs, against fleet check"
            compare(title, fleet("plan", sheet), fleet("check", sheet), 2.5)


def main() -> None:
    """Read the arguments, measure and print."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("work", nargs="*", default=WORK, help=f"any of {', '.join(WORK)} (default: all)")
    parser.add_argument("--machines", type=int, default=300)
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        measure(Path(folder), options.work, options.machines, options.rounds)


if __name__ == "__main__":
    main()
