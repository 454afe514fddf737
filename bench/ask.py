"""Compare the time of `ask` with that of `check`: `python bench/ask.py [QUESTIONS]`.

For a seeded sample of the test questions, it measures the processor time of `ask`, and of `check` on the file that `ask` saves, in three
rounds with warm caches. Then it measures the two slowest kinds: a question that names no release, and a long post.
"""

import argparse
import random
from collections.abc import Iterator
from pathlib import Path
from statistics import median, quantiles
from tempfile import TemporaryDirectory

from runs import ROOT, Cost, Run, cost, in_turns, milliseconds, ratio

DAY = ("--as-of", "2026-12-18", "--known", "2026-12-18")
WITHOUT_RELEASE = "SQL 2022 FCI on vSphere 8 with raw device mappings"
POST_WORDS = 100
EXAMPLES = (ROOT / "examples/file-server/today.yaml", ROOT / "examples/exchange/dag.yaml")


def questions(count: int, site: Path, work: Path) -> Iterator[tuple[str, list[Cost], list[Cost]]]:
    """Yield each question with the costs of `ask` and of `check`."""
    import yaml

    files = sorted(ROOT.glob("tests/ask/questions*.yaml"))
    every = [case["ask"] for path in files for case in yaml.load(path.read_bytes(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))]
    for number, question in enumerate(random.Random(33).sample(every, count)):
        kept = str(work / f"question-{number}.yaml")
        cost(Run(site, work, ["ask", question, "--keep", kept, *DAY]))
        costs = in_turns({"ask": Run(site, work, ["ask", question, *DAY]), "check": Run(site, work, ["check", kept, *DAY])}, 3)
        yield question, costs["ask"], costs["check"]


def slow_kinds(site: Path, work: Path) -> tuple[float, float]:
    """Return the ratio for a question without a release, and that of a public post to the `check` of a typical cluster."""
    import yaml

    posts = [case["question"] for case in yaml.safe_load((ROOT / "bench/public-questions.yaml").read_bytes())]
    post = min(posts, key=lambda text: abs(len(text.split()) - POST_WORDS))
    kept = str(work / "without-release.yaml")
    cost(Run(site, work, ["ask", WITHOUT_RELEASE, "--keep", kept, *DAY]))
    commands = [("ask", WITHOUT_RELEASE), ("check", kept), ("ask", post), ("check", str(EXAMPLES[1]))]
    asked, saved, posted, typical = in_turns({words: Run(site, work, [*words, *DAY]) for words in commands}, 9).values()
    return ratio(asked, saved), ratio(posted, typical)


def main() -> None:
    """Measure and print."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("questions", type=int, nargs="?", default=40)
    options = parser.parse_args()
    with TemporaryDirectory() as folder:
        ratios = []
        for question, ask, check in questions(options.questions, ROOT / "src", Path(folder)):
            ratios.append(ratio(ask, check))
            print(f"ask {milliseconds(ask):5.0f} ms  check {milliseconds(check):5.0f} ms  {ratios[-1]:.2f}  {question[:80]}", flush=True)
        print(f"ask over check: median {median(ratios):.2f}, 90th percentile {quantiles(ratios, n=10)[-1]:.2f}, maximum {max(ratios):.2f}")
        without_release, post = slow_kinds(ROOT / "src", Path(folder))
        print(f"a question without a release: {without_release:.2f}; a post of {POST_WORDS} words: {post:.2f}")


if __name__ == "__main__":
    main()
