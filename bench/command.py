"""Measure the processor time of the `check` process, compared with `facts` on the same input and with Python's start-up time.

    python bench/command.py [ROUNDS]

Prints a Markdown table, in multiples of the start-up time of the interpreter that runs this file. The commands alternate, with bytecode
compiled and the policies cached. The minimum over the rounds is reported, because other load affects it least. The reference evidence next
to the checkout is measured too, if present.
"""

from __future__ import annotations

import os
import platform
import resource
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).parents[1]
GOAL = 3.0
"""`check` takes at most so many bare interpreters more than `facts`."""

SYSTEMS = {
    "Exchange SE, 4 members": """\
workload: {product: exchange-server, release: subscription-edition, edition: enterprise, topology: database-availability-group}
cluster: {service: mscs}
nodes:
  - {name: A, os: {release: windows-server-2022, edition: standard}}
  - {name: B, os: {release: windows-server-2022, edition: standard}}
  - {name: C, os: {release: windows-server-2025, edition: datacenter}}
  - {name: D, os: {release: windows-server-2025, edition: datacenter}}
""",
    "SQL Server on RHEL, vSphere": """\
workload: {product: sql-server, release: sql-server-2022, edition: enterprise}
cluster: {service: pacemaker}
nodes:
  - {name: A, os: {release: rhel-9, minor_release: 4}, virtual: true, hypervisor: vmware}
  - {name: B, os: {release: rhel-9, minor_release: 4}, virtual: true, hypervisor: vmware}
""",
    "RHEL, fencing off": """\
cluster: {service: pacemaker, fencing_enabled: false}
nodes:
  - {name: A, os: {release: rhel-9, minor_release: 6}}
  - {name: B, os: {release: rhel-9, minor_release: 6}}
""",
}
REAL = {
    "crm report of two nodes": "crmsh/crm-report-sles15sp1",
    "HealthChecker result": "css-exchange/healthchecker-output/E16_CU18.xml",
}


def corosync(nodes: int) -> str:
    """Return a corosync.conf with so many nodes."""
    listed = "".join(
        f"  node {{\n    ring0_addr: 10.0.{number // 250}.{number % 250 + 1}\n    name: n{number}\n    nodeid: {number + 1}\n  }}\n"
        for number in range(nodes)
    )
    return f"totem {{\n  version: 2\n  transport: knet\n}}\nnodelist {{\n{listed}}}\nquorum {{\n  provider: corosync_votequorum\n}}\n"


def main() -> None:
    """Measure and print."""
    rounds = int(sys.argv[1]) if len(sys.argv) > 1 else 9
    with TemporaryDirectory() as folder:
        inputs = {name: Path(folder) / f"{number}.yaml" for number, name in enumerate(SYSTEMS)}
        for name, file in inputs.items():
            file.write_text(SYSTEMS[name], encoding="utf-8")
        for nodes in (3, 1000):
            file = inputs[f"corosync.conf, {nodes:,} nodes"] = Path(folder) / str(nodes) / "corosync.conf"
            file.parent.mkdir()
            file.write_text(corosync(nodes), encoding="utf-8")
        shared = ROOT.parent / "shared" / "evidence"
        inputs |= {name: shared / path for name, path in REAL.items() if (shared / path).exists()}
        # Without bytecode on disk every run would compile the sources, which no installed command does.
        kept = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
        kept["SUPPORTABLE_CACHE"] = str(Path(folder) / "cache")
        command = [sys.executable, "-m", "supportable"]
        runs = {("", "bare"): [sys.executable, "-c", "pass"]}
        for name, file in inputs.items():
            runs |= {(name, "facts"): [*command, "facts", str(file)], (name, "check"): [*command, "check", "--exit-zero", str(file)]}
        least = {key: min(spent(run, kept) for _ in range(2)) for key, run in runs.items()}
        for _ in range(rounds):
            least = {key: min(least[key], spent(run, kept)) for key, run in runs.items()}
    show(least, list(inputs), rounds)


def spent(run: list[str], environment: dict[str, str]) -> float:
    """Return the processor time of a process in milliseconds."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    subprocess.run(run, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime) * 1e3


def show(least: dict[tuple[str, str], float], names: list[str], rounds: int) -> None:
    """Print the table."""
    bare = least["", "bare"]
    print(f"Python {platform.python_version()}, {platform.machine()}, {rounds} rounds; a bare interpreter takes {bare:.0f} ms\n")
    print("| input | `facts` | `check` | more | goal: at most 3 |")
    print("|---|---:|---:|---:|---|")
    for name in names:
        facts, check = least[name, "facts"] / bare, least[name, "check"] / bare
        print(f"| {name} | {facts:.1f} | {check:.1f} | {check - facts:.1f} | {'met' if check - facts <= GOAL else 'missed'} |")


if __name__ == "__main__":
    main()
