"""Compare `check` of a packed sos report with `tar -t` on it plus `check` of a small file, and with insights-core.

One report has ten times the logs, which must need no more memory. A folder of 32 reports is compared with one of three.
"""

import argparse
import gzip
import io
import os
import random
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from runs import ROOT, Run, cost, megabytes, milliseconds

sys.path.append(str(ROOT / "tests" / "support"))
from support_archives import CIB, COROSYNC, PACKAGES, sos, uname

TOP = "sosreport-web1-2026-12-01-abcdefg"
FILES = 20_000
LOG_MEGABYTES = 40
RATIO_GOAL, MEGABYTES_GOAL = 2.5, 100
FOLDER_SIZES = (3, 32)
FOLDER_RATIO_GOAL, FOLDER_MEGABYTES_GOAL = 11, 200
SMALL_FILE = "cluster: {service: pacemaker, fencing_enabled: false}\nnodes: [{name: web1, os: RHEL 9.6}, {name: web2, os: RHEL 9.6}]\n"


def report_files(log_megabytes: int) -> Iterator[tuple[str, bytes | str]]:
    """Yield a cluster node's files in the order in which sos packs them: mostly small ones, 1,000 packages, and logs."""
    chance = random.Random(1)
    lines = [
        f"Dec  1 09:{n % 60:02}:00 web1 daemon[{chance.randrange(9999)}]: request {chance.getrandbits(48):x} done\n" for n in range(9999)
    ]
    files = sos()
    packages = ["bash", "coreutils", "glibc", "zlib", *(f"lib{number}" for number in range(1000))]
    files[str(files["installed-rpms"])] = PACKAGES + "".join(f"{name}-1.0-1.el9.x86_64\n" for name in packages).encode()
    for number in range(FILES - len(files)):
        top = ("etc", "proc/sys", "proc", "sos_commands", "sys/devices")[number % 5]
        files[f"{top}/folder{number // 50}/file{number}"] = "".join(chance.choices(lines, k=chance.choice((1, 1, 4, 40)))).encode()
    yield from sorted(files.items())
    for number in range(log_megabytes // 10):
        yield f"var/log/messages-{number}", "".join(chance.choices(lines, k=165_000)).encode()


def write_report(path: Path, log_megabytes: int) -> None:
    """Write a report as sos does, with an extended header for the time of each file."""
    level = {"preset": 1} if path.suffix == ".xz" else {"compresslevel": 3}
    with tarfile.open(path, f"w:{path.suffix[1:]}", **level) as tar:
        for name, data in report_files(log_megabytes):
            header = tarfile.TarInfo(f"{TOP}/{name}")
            header.mtime = 1796112000.5
            if isinstance(data, str):
                header.type, header.linkname = tarfile.SYMTYPE, data
                tar.addfile(header)
            else:
                header.size = len(data)
                tar.addfile(header, io.BytesIO(data))


def write_folder(folder: Path, count: int, model: Path) -> None:
    """Write two days' reports of a cluster's nodes. Each is the model, with that node's files put before its own."""
    hosts = [f"web{number}" for number in range(1, (count + 1) // 2 + 1)]
    in_cib = "".join(f'<node id="{number}" uname="{host}"/>' for number, host in enumerate(hosts[2:], 3))
    in_corosync = "".join(f"node {{\nring0_addr: 192.0.2.{n}\nname: {host}\nnodeid: {n}\n}}\n" for n, host in enumerate(hosts[2:], 3))
    folder.mkdir()
    for number in range(count):
        host, day = hosts[number // 2], 2 - number % 2
        own = {
            "sos_commands/kernel/uname_-a": uname(host),
            "sos_commands/date/date": f"2026-12-0{day} 09:{number:02}:00 UTC\n".encode(),
            "sos_commands/pacemaker/crm_report/web1/cib.xml.live": CIB.replace(b"</nodes>", f"{in_cib}</nodes>".encode()),
            "etc/corosync/corosync.conf": COROSYNC.replace(b"}\nquorum", f"{in_corosync}}}\nquorum".encode()),
        }
        start = b""
        for name, data in own.items():
            header = tarfile.TarInfo(f"{TOP}/{name}")
            header.size = len(data)
            start += header.tobuf() + data + bytes(-len(data) % tarfile.BLOCKSIZE)
        # The first file of a name counts, and gzip files can be joined.
        (folder / f"{host}-{day}.tar.gz").write_bytes(gzip.compress(start) + model.read_bytes())


def measure_folders(work: Path, rounds: int) -> None:
    """Print how time and memory grow with the number of reports."""
    model = work / "model.tar.gz"
    with ProcessPoolExecutor(1) as pool:
        pool.submit(write_report, model, 0).result()
    runs = []
    for count in FOLDER_SIZES:
        write_folder(work / f"case-{count}", count, model)
        runs.append(Run(ROOT / "src", work, ["check", str(work / f"case-{count}"), "--as-of", "2026-12-28"]))
    cost(runs[0])
    few, many = zip(*([cost(run) for run in runs] for _ in range(rounds)), strict=True)
    ratio = milliseconds(many) / milliseconds(few)
    goal = "met" if ratio <= FOLDER_RATIO_GOAL and megabytes(many) < FOLDER_MEGABYTES_GOAL else "MISSED"
    times = f"{FOLDER_SIZES[0]} reports {milliseconds(few):.0f} ms, {FOLDER_SIZES[1]} reports {milliseconds(many):.0f} ms"
    print(f"folder: {times}: {ratio:.1f} x, {megabytes(many):.0f} MB: {goal}", flush=True)


def program_milliseconds(*command: str | Path) -> float:
    """Return the processor time of a program and its children."""
    before = os.times()
    subprocess.run(command, stdout=subprocess.DEVNULL, check=True)
    after = os.times()
    return 1000 * (after.children_user + after.children_system - before.children_user - before.children_system)


def measure(report: Path, work: Path, rounds: int) -> None:
    """Print one row."""
    small, whole = (Run(ROOT / "src", work, ["check", str(path), "--as-of", "2026-12-28"]) for path in (work / "small.yaml", report))
    tar, insights = ("tar", "-tf", report), (sys.executable, ROOT / "bench" / "insights_peer.py", report)
    turns = [(program_milliseconds(*tar), program_milliseconds(*insights), cost(small), cost(whole)) for _ in range(rounds + 1)][1:]
    ratio = median(check.milliseconds / (listing + base.milliseconds) for listing, _, base, check in turns)
    peer_ratio = median(peer / check.milliseconds for _, peer, _, check in turns)
    listings, _, bases, checks = zip(*turns, strict=True)
    goal = "met" if ratio <= RATIO_GOAL and megabytes(checks) < MEGABYTES_GOAL else "MISSED"
    times = f"tar -t {median(listings):.0f} ms, small file {milliseconds(bases):.0f} ms, report {milliseconds(checks):.0f} ms"
    print(f"{report.name}: {times}: {ratio:.2f} x, {megabytes(checks):.0f} MB: {goal}; insights-core takes {peer_ratio:.1f} x", flush=True)


def main() -> None:
    """Measure the given reports, or generated ones."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("reports", nargs="*", type=Path)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--folders", action="store_true", help="compare a folder of 32 reports with one of three")
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        work = Path(folder)
        if options.folders:
            measure_folders(work, options.rounds)
            return
        (work / "small.yaml").write_text(SMALL_FILE)
        logs = {"sos.tar.xz": LOG_MEGABYTES, "sos.tar.gz": LOG_MEGABYTES, "no-logs.tar.gz": 0, "ten-times-logs.tar.gz": 10 * LOG_MEGABYTES}
        reports = options.reports or [work / name for name in logs]
        if not options.reports:
            # In another process, because a command's peak memory includes that of its parent.
            with ProcessPoolExecutor(1) as pool:
                list(pool.map(write_report, reports, logs.values()))
        for report in reports:
            measure(report, work, options.rounds)


if __name__ == "__main__":
    main()
