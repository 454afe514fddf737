"""A pytest plugin for laws with too many cases: CI runs a seeded sample, and `make sweep` all of them.

A loop takes the fixture `sweep`. Parameters and Hypothesis examples take the marker `swept`.
"""

import re
from collections import defaultdict, deque
from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass, field
from itertools import islice

import pytest
from hypothesis import is_hypothesis_test

from sampling import limit_examples, seeded_order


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

    def of[T](
        self,
        cases: Iterable[T],
        *,
        sample: int,
        key: Callable[[T], str] = str,
        kind: Callable[[T], Hashable] = lambda _: None,
        prefer: Callable[[T], object] = lambda _: True,
    ) -> list[T]:
        """Return the cases to run, in their order. `key` names a case, and CI runs `sample` of them.

        The sample is shared evenly among the cases' `kind`s, and grows if it is too small to have one of each.
        A law that skips some cases says with `prefer` which it checks. That is called only until the sample is full.
        """
        cases = list(cases)
        assert cases, "the sweep generated no case"
        if self.matching:
            matches = [case for case in cases if re.search(self.matching, key(case))]
            return matches or pytest.skip(f"no case matches `{self.matching}`")
        if not self.is_sampled:
            return cases
        by_kind = defaultdict(list)
        for position in seeded_order(map(key, cases)):
            by_kind[kind(cases[position])].append(position)
        queues = [_put_preferred_first(positions, lambda position: prefer(cases[position])) for positions in by_kind.values()]
        chosen = islice(_take_turns(queues), max(sample, len(queues)))
        return [cases[position] for position in sorted(chosen)]

    def at_least(self, count: int) -> int:
        """Return how often something must occur for a law not to be empty: once in a sample, and never in cases that were named."""
        if self.matching:
            return 0
        return count if self.is_whole else 1

    def report(self, line: str) -> None:
        """Print a line of figures at the end of `make sweep`."""
        self.figures.append(line)


def _put_preferred_first[T](items: Iterable[T], is_preferred: Callable[[T], object]) -> Iterator[T]:
    others = []
    for item in items:
        if is_preferred(item):
            yield item
        else:
            others.append(item)
    yield from others


def _take_turns(queues: Iterable[Iterator[int]]) -> Iterator[int]:
    """Yield the first of each queue, then the second of each, and so on."""
    waiting = deque(queues)
    while waiting:
        queue = waiting.popleft()
        if (position := next(queue, None)) is not None:
            yield position
            waiting.append(queue)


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


def _sample_size(item: pytest.Item) -> int | None:
    """Return how many parameters or examples of a test this run takes, or `None` for all."""
    marker = item.get_closest_marker("swept")
    if marker is None or not item.config.stash[_SWEEP].is_sampled:
        return None
    return marker.kwargs.get("sample")


def drop_cases_outside_samples(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Deselect the parameters that are left to `make sweep`."""
    by_function = defaultdict(list)
    for item in items:
        if _sample_size(item) is None or is_hypothesis_test(item.obj):
            continue
        if not hasattr(item, "callspec"):
            raise pytest.UsageError(f"{item.nodeid} has no parameters to sample: use the fixture `sweep`")
        by_function[item.function].append(item)
    dropped = set()
    for cases in by_function.values():
        shuffled = seeded_order(case.callspec.id for case in cases)
        dropped.update(cases[position] for position in shuffled[_sample_size(cases[0]) :])
    config.hook.pytest_deselected(items=list(dropped))
    items[:] = [item for item in items if item not in dropped]


@pytest.hookimpl(wrapper=True, tryfirst=True)
def pytest_pyfunc_call(pyfuncitem):
    """Limit a Hypothesis test to its sample, before `sampled` divides that between the two commands."""
    size = _sample_size(pyfuncitem)
    if size is None or not is_hypothesis_test(pyfuncitem.obj):
        return (yield)
    with limit_examples(pyfuncitem.obj, size):
        return (yield)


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
