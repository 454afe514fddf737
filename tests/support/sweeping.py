"""A pytest plugin for `tests/sweeps/`: CI runs a seeded sample of each sweep, and `make sweep` all its cases."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import TypeVar

import pytest

from sampling import seeded_order

T = TypeVar("T")


@dataclass
class Sweep:
    """Chooses the cases of this run, and collects the figures to print after it."""

    is_sampled: bool
    matching: str = ""
    figures: list[str] = field(default_factory=list)

    @property
    def is_whole(self) -> bool:
        """Whether every case runs, so that a test may assert a total or a share."""
        return not self.is_sampled and not self.matching

    def of(self, cases: Iterable[T], *, sample: int, key: Callable[[T], str] = str) -> list[T]:
        """Return the cases to run, in their order. `key` names a case, and CI runs `sample` of them."""
        cases = list(cases)
        assert cases, "the sweep generated no case"
        if self.matching:
            matches = [case for case in cases if re.search(self.matching, key(case))]
            return matches or pytest.skip(f"no case matches `{self.matching}`")
        if not self.is_sampled:
            return cases
        chosen = seeded_order(map(key, cases))[:sample]
        return [cases[position] for position in sorted(chosen)]

    def report(self, line: str) -> None:
        """Print a line of figures at the end of `make sweep`."""
        self.figures.append(line)


_SWEEP = pytest.StashKey[Sweep]()


def pytest_addoption(parser):
    parser.addoption("--whole", action="store_true", help="run all cases of the sweeps instead of a sample")
    parser.addoption("--matching", default="", metavar="PATTERN", help="run the cases of the sweeps whose name matches")


def pytest_configure(config):
    config.stash[_SWEEP] = Sweep(is_sampled=not config.getoption("whole"), matching=config.getoption("matching"))


@pytest.fixture(scope="session")
def sweep(pytestconfig) -> Sweep:
    """A test or fixture takes its cases from `sweep.of(...)`."""
    return pytestconfig.stash[_SWEEP]


def pytest_sessionfinish(session):
    """In a worker, send the figures to the process that prints them."""
    if hasattr(session.config, "workeroutput"):
        session.config.workeroutput["figures"] = session.config.stash[_SWEEP].figures


def pytest_testnodedown(node):
    # A worker that crashed has no output.
    output = getattr(node, "workeroutput", {})
    node.config.stash[_SWEEP].figures += output.get("figures", [])


def pytest_terminal_summary(terminalreporter, config):
    for line in config.stash[_SWEEP].figures:
        terminalreporter.write_line(line)
