"""The list of the system tests that `make test-cheap` leaves to `make test-slow`, and the rule that makes it from recorded times.

`python tests/support/slow_tests.py TIMES` writes the list from the file that a run with `TEST_TIMES=TIMES` has filled.
An entry is a file, or a function with all its cases: `tests/test_selection.py::test_two_groups_of_one_file_get_a_worker_each`.
"""

import json
import sys
from collections import defaultdict
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).parents[2]
LIST = "tests/slow-tests.txt"
HEADING = "# The system tests that are slow or need a program. Generated: CONTRIBUTING.md says how to renew this list."

SECONDS = 1.0
"""What a cheap function may take, and also a result that it shares."""
SECONDS_PER_FURTHER_CASE = 0.2
FUNCTIONS_FOR_A_FILE = 5
"""If a file has this many slow functions and no cheap one, its name stands for them, and for those that are added."""


@dataclass(frozen=True)
class Timing:
    """One run of one case. `shared` has the results that it shares with other tests, and how many of its seconds each took."""

    test: str
    seconds: float
    shared: dict[str, float]


def function_of(test: str) -> str:
    return test.partition("[")[0]


def file_of(test: str) -> str:
    return test.partition("::")[0]


def is_listed(test: str, entries: Collection[str]) -> bool:
    return test in entries or function_of(test) in entries or file_of(test) in entries


def read_entries(file: Path) -> set[str]:
    return set(file.read_text(encoding="utf-8").splitlines()) - {HEADING}


def list_slow_tests(timings: Collection[Timing]) -> list[str]:
    """Return the entries of the list."""
    slow_results = set()
    cases_by_function = defaultdict(list)
    for timing in timings:
        cases_by_function[function_of(timing.test)].append(timing)
        slow_results.update(name for name, seconds in timing.shared.items() if seconds > SECONDS)
    slow = {function for function, cases in cases_by_function.items() if is_slow(cases, slow_results)}
    return sorted(merge_files(cases_by_function, slow))


def is_slow(cases: list[Timing], slow_results: set[str]) -> bool:
    # All users of a slow result stay together, or both commands would compute it.
    if any(slow_results.intersection(case.shared) for case in cases):
        return True
    allowed = SECONDS + SECONDS_PER_FURTHER_CASE * (len(cases) - 1)
    return sum(case.seconds for case in cases) > allowed


def merge_files(functions: Iterable[str], slow: set[str]) -> set[str]:
    """Return the slow functions, with a file in place of many."""
    functions_by_file = defaultdict(set)
    for function in functions:
        functions_by_file[file_of(function)].add(function)
    entries = set()
    for file, in_file in functions_by_file.items():
        if in_file <= slow and len(in_file) >= FUNCTIONS_FOR_A_FILE:
            entries.add(file)
        else:
            entries.update(in_file & slow)
    return entries


def read_timings(file: Path) -> list[Timing]:
    """Return the last timing of each test."""
    timings = [Timing(**json.loads(line)) for line in file.read_text(encoding="utf-8").splitlines()]
    return list({timing.test: timing for timing in timings}.values())


def renew_list(times: Path) -> None:
    timings = read_timings(times)
    entries = list_slow_tests(timings)
    (ROOT / LIST).write_text("\n".join([HEADING, *entries]) + "\n", encoding="utf-8")
    cheap = [timing.seconds for timing in timings if not is_listed(timing.test, entries)]
    print(f"{len(cheap)} of {len(timings)} system tests are cheap, and took {sum(cheap):.0f} s. The list has {len(entries)} entries.")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    renew_list(Path(sys.argv[1]))
