"""Measure `ask` on files of labelled questions: `python bench/questions.py FILE... [--misses]`.

A file is a YAML list. Each entry has `id`, `question`, `as_of`, `expect` (the vendor's answer: yes, no, limited or depends) and `rules`
(the clauses that each answer it; empty if none does).
"""

import argparse
from collections import Counter
from pathlib import Path
from typing import Any

import yaml

from supportable import Advisor, Answer

FIRST = 3
RIGHT = {"yes": {"supported"}, "no": {"not-supported", "limited"}, "limited": {"limited"}, "depends": set()}
OPPOSITE = {"yes": {"not-supported", "limited"}, "no": {"supported"}, "limited": {"supported"}, "depends": set()}


def outcomes(post: dict[str, Any], answer: Answer) -> dict[str, bool]:
    """Return what is counted of one question."""
    shown = [rule.clause for rule in answer.passages]
    # A status about another point than the one asked is not the vendor's answer, even where it is the same word.
    right = answer.kind == "verdict" and answer.status in RIGHT[post["expect"]]
    found = not set(shown[:FIRST]).isdisjoint(post["rules"])
    return {
        "questions": True,
        "a rule answers": bool(post["rules"]),
        "  right verdict, or that rule among the first three": bool(post["rules"]) and (right or found),
        "  that rule first": not set(shown[:1]).isdisjoint(post["rules"]),
        "  that rule among the first five": not set(shown).isdisjoint(post["rules"]),
        "verdicts": answer.kind == "verdict",
        "opposite status": answer.status in OPPOSITE[post["expect"]],
    }


def main() -> None:
    """Print the counts for each file."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="+", type=Path)
    parser.add_argument("--misses", action="store_true", help="also print each question that is missed or gets the opposite status")
    options, advisor = parser.parse_args(), Advisor()
    for file in options.files:
        counts: Counter[str] = Counter()
        for post in yaml.safe_load(file.read_bytes()):
            answer = advisor.ask(post["question"], as_of=str(post["as_of"])).answer
            counted = outcomes(post, answer)
            counts.update({name: int(is_so) for name, is_so in counted.items()})
            _, answerable, answered, *_, opposite = counted.values()
            if options.misses and (opposite or (answerable and not answered)):
                print(f"{post['id']}: expected {post['expect']} by {post['rules']}, got {answer.kind}, {answer.status}: {answer.headline}")
        print(file.name, *(f"{count:5}  {name}" for name, count in counts.items()), sep="\n")


if __name__ == "__main__":
    main()
