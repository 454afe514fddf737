"""What a question costs beside a check: `python bench/ask.py [QUESTIONS] [--against CHECKOUT]`.

For a seeded sample of the test questions, the processor time of `ask` and of `check` on the file that `ask` keeps, each the least of three
runs with warm caches. With `--against`, also `check` of the examples by another checkout.
"""

from __future__ import annotations

import argparse
import os
import random
import resource
import subprocess
import sys
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory

import yaml

ROOT = Path(__file__).parents[1]
DAY = ("--as-of", "2026-12-18", "--known", "2026-12-18", "--exit-zero")


def milliseconds(arguments: list[str], checkout: Path, cache: str, runs: int = 3) -> float:
    """Return the least processor time of the command, after one run that warms the caches."""
    environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    environment |= {"SUPPORTABLE_CACHE": cache, "PYTHONPATH": str(checkout / "src")}
    times = []
    for _ in range(runs + 1):
        before = resource.getrusage(resource.RUSAGE_CHILDREN)
        subprocess.run([sys.executable, "-m", "supportable", *arguments, *DAY], env=environment, check=False, capture_output=True)
        after = resource.getrusage(resource.RUSAGE_CHILDREN)
        times.append(1000 * (after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime))
    return min(times[1:] or times)


def main() -> None:
    """Measure and print."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("questions", type=int, nargs="?", default=40)
    parser.add_argument("--against", type=Path)
    options = parser.parse_args()
    every = [case["ask"] for path in sorted(ROOT.glob("tests/ask/questions*.yaml")) for case in yaml.safe_load(path.read_bytes())]
    with TemporaryDirectory() as folder:
        ratios = []
        for number, question in enumerate(random.Random(33).sample(every, options.questions)):
            kept = f"{folder}/{number}.yaml"
            milliseconds(["ask", question, "--keep", kept], ROOT, folder, runs=0)
            ask, check = milliseconds(["ask", question], ROOT, folder), milliseconds(["check", kept], ROOT, folder)
            ratios.append(ask / check)
            print(f"ask {ask:5.0f} ms  check {check:5.0f} ms  {ratios[-1]:.2f}  {question[:80]}")
        print(f"ask over check: median {median(ratios):.2f}, nine in ten within {quantiles(ratios, n=10)[-1]:.2f}, most {max(ratios):.2f}")
        for example in sorted(ROOT.glob("examples/*/today.yaml")) if options.against else ():
            now, then = (
                milliseconds(["check", str(example)], checkout, f"{folder}/{checkout.name}", 15) for checkout in (ROOT, options.against)
            )
            print(f"check {now:5.0f} ms  other checkout {then:5.0f} ms  {now / then:.2f}  {example.parent.name}")


if __name__ == "__main__":
    main()
