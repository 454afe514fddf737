"""Compare answers with labels that were written without the rules: `python bench/accuracy.py`. Prints each miss, and the totals.

`cases/` has one file for each document, in the format of a pack's cases. The other folders have deployment files,
whose first line ends with the label.
"""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum
from pathlib import Path
from typing import NamedTuple

import yaml

from supportable import Advisor
from supportable.answer.status import LIMITED, NOT_COVERED, NOT_SUPPORTED, OPEN, SUPPORTED, Status
from supportable.errors import SupportableError
from supportable.evidence.read import read_evidence, read_files

HERE = Path(__file__).parent


class Outcome(StrEnum):
    """How an answer compares with its label."""

    RIGHT = "right"
    NO_VERDICT = "no verdict"
    FALSELY_SUPPORTED = 'a false "supported"'
    WRONG = "another wrong verdict"


class Result(NamedTuple):
    """An answer beside its label. Only the status is compared, whichever rule gave it."""

    place: str
    labels: tuple[Status, ...]
    status: Status
    headline: str

    @property
    def outcome(self) -> Outcome:
        if self.status in self.labels:
            return Outcome.RIGHT
        if self.status in (OPEN, NOT_COVERED):
            return Outcome.NO_VERDICT
        return Outcome.FALSELY_SUPPORTED if self.status == SUPPORTED else Outcome.WRONG


def document_cases(advisor: Advisor) -> Iterator[Result]:
    """Yield the result of each case of each document."""
    for file in sorted(HERE.glob("cases/*.yaml")):
        written = yaml.safe_load(file.read_text(encoding="utf-8"))
        for number, case in enumerate(written["cases"], 1):
            # Unlike a pack's own cases, these may have words that are not recognised.
            text = yaml.safe_dump({"deployment": file.stem, **written["given"], **case["facts"]})
            answer = advisor.check(read_files({file.name: text}), as_of=case.get("day", written["day"])).answer
            labels = case["status"] if isinstance(case["status"], list) else [case["status"]]
            yield Result(f"{file.name}, case {number}", tuple(map(Status, labels)), answer.status, answer.headline)


def check_files(advisor: Advisor, folder: str, day: str, *, limited_is_fault: bool = False) -> Iterator[Result]:
    """Yield the result of each file. "Ended, unless you bought" counts as not supported, and a refused file as no verdict."""
    for file in sorted(HERE.glob(f"{folder}/*.yaml")):
        label = Status(file.read_text(encoding="utf-8").splitlines()[0].split()[-1])
        try:
            answer = advisor.check(read_evidence([file]), as_of=day).answer
        except SupportableError as error:
            yield Result(file.name, (label,), OPEN, f"refused: {error}")
        else:
            is_fault = answer.depends_on_purchase or (limited_is_fault and answer.status == LIMITED)
            yield Result(file.name, (label,), NOT_SUPPORTED if is_fault else answer.status, answer.headline)


def report(title: str, results: list[Result]) -> None:
    """Print the misses and the totals."""
    for result in results:
        if result.outcome is not Outcome.RIGHT:
            print(f"{result.place}: {result.outcome}, labelled {' or '.join(result.labels)}: {result.headline}")
    totals = Counter(result.outcome for result in results)
    print(f"{len(results)} {title}:", "; ".join(f"{outcome}: {totals[outcome]}" for outcome in Outcome), end="\n\n")


if __name__ == "__main__":
    report("cases from documents", list(document_cases(Advisor())))
    report("ordinary clusters", list(check_files(Advisor(), "ordinary-clusters", "2026-12-28")))
    report("main designs", list(check_files(Advisor(), "main-designs", "2027-01-02", limited_is_fault=True)))
    report("documented designs", list(check_files(Advisor(), "documented-designs", "2027-01-04", limited_is_fault=True)))
