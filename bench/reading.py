"""Compare reading speed with another checkout: a deployment file in process, and the whole `facts` command on clean evidence.

    python bench/reading.py CHECKOUT [ROUNDS]

Prints a Markdown table of processor time. The checkouts alternate, with bytecode compiled, and the minimum over the rounds is reported.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from command import REAL, ROOT, SYSTEMS, corosync, spent

# Two files in turns, because the last one that was parsed is kept.
IN_PROCESS = """
import sys, time, timeit
from supportable import read_evidence
both = lambda: [read_evidence([file]) for file in sys.argv[1:]]
print(min(timeit.repeat(both, timer=time.process_time, number=10, repeat=10)) / 20 * 1e3)
"""


def within(files: list[Path], environment: dict[str, str]) -> float:
    """Return the milliseconds that one of two like files takes in a process that has read before."""
    return float(subprocess.check_output([sys.executable, "-c", IN_PROCESS, *files], env=environment))


def main() -> None:
    """Measure and print."""
    if len(sys.argv) < 2 or not (Path(sys.argv[1]) / "src" / "supportable").is_dir():
        sys.exit(__doc__)
    rounds = int(sys.argv[2]) if len(sys.argv) > 2 else 7
    kept = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    trees = [kept | {"PYTHONPATH": str(tree / "src")} for tree in (Path(sys.argv[1]), ROOT)]
    with TemporaryDirectory() as folder:
        runs: dict[str, Callable[[dict[str, str]], float]] = {}
        for number, (name, text) in enumerate(SYSTEMS.items()):
            files = [Path(folder) / f"{number}{letter}.yaml" for letter in "ab"]
            for file in files:
                file.write_text(text, encoding="utf-8")
            runs[f"`read_evidence`: {name}"] = partial(within, files)
        large = Path(folder) / "corosync.conf"
        large.write_text(corosync(1000), encoding="utf-8")
        inputs = {"deployment file": files[0], "corosync.conf, 1,000 nodes": large}
        inputs |= {name: ROOT.parent / "shared" / "evidence" / path for name, path in REAL.items()}
        for name, path in inputs.items():
            if path.exists():
                runs[f"`facts`: {name}"] = partial(spent, [sys.executable, "-m", "supportable", "facts", str(path)])
        print("| what | the other, ms | this, ms | ratio |\n|---|---:|---:|---:|")
        for name, run in runs.items():
            other, current = map(min, zip(*([run(tree) for tree in trees] for _ in range(rounds)), strict=True))
            print(f"| {name} | {other:.3g} | {current:.3g} | {current / other:.2f} |")


if __name__ == "__main__":
    main()
