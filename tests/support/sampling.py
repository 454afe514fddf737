"""A pytest plugin that divides the cases that CI runs: a seeded sample for `make test`, and the rest for `make test-system`."""

import hashlib
from collections import defaultdict
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager
from enum import Enum
from math import ceil
from unittest.mock import patch

import pytest
from hypothesis import is_hypothesis_test, settings

NOT_IN_SAMPLE = pytest.mark.system("`make test` runs a sample of these cases")


def seeded_order(names: Iterable[str]) -> list[int]:
    """Return the positions of the names, shuffled so that a new name does not reorder the others."""
    digests = [hashlib.sha256(name.encode()).digest() for name in names]
    return sorted(range(len(digests)), key=digests.__getitem__)


class Part(Enum):
    """One of the two parts of a law's cases. Each case is in exactly one."""

    SAMPLE = "sample"
    REST = "rest"

    def of[T](self, cases: Iterable[T], *, one_in: int, key: Callable[[T], str] | None = None) -> list[T]:
        """Return this part of the cases, in their order. The sample has at least one.

        A case is chosen by its position, or by the name that `key` gives it.
        """
        cases = list(cases)
        names = map(key, cases) if key else map(str, range(len(cases)))
        shuffled = seeded_order(names)
        size = ceil(len(cases) / one_in)
        chosen = shuffled[:size] if self is Part.SAMPLE else shuffled[size:]
        return [cases[position] for position in sorted(chosen)]

    def at_least(self, count: int) -> int:
        """Return how often something must occur for a law not to be empty: once in the sample."""
        return 1 if self is Part.SAMPLE else count


PARTS = [
    pytest.param(Part.SAMPLE, id="sample"),
    pytest.param(Part.REST, id="rest", marks=NOT_IN_SAMPLE),
]


@pytest.fixture(scope="module", params=PARTS)
def part(request) -> Part:
    """Run a test or a fixture once for each part. It takes its cases from `part.of(...)`."""
    return request.param


def pytest_generate_tests(metafunc):
    """Make two tests of a sampled Hypothesis test."""
    if metafunc.definition.get_closest_marker("sampled") and is_hypothesis_test(metafunc.function):
        metafunc.fixturenames.append("part_of_examples")
        metafunc.parametrize("part_of_examples", PARTS)


@pytest.hookimpl(wrapper=True)
def pytest_pyfunc_call(pyfuncitem):
    """Give each of those two tests its share of `max_examples`, and the sample its own seed."""
    marker, test = pyfuncitem.get_closest_marker("sampled"), pyfuncitem.obj
    if not marker or not is_hypothesis_test(test):
        return (yield)
    part = pyfuncitem.callspec.params["part_of_examples"]
    whole = test._hypothesis_internal_use_settings
    count = len(part.of(range(whole.max_examples), **marker.kwargs))
    seed = 1 if part is Part.SAMPLE else test._hypothesis_internal_use_seed
    with limit_examples(test, count), patch.object(test, "_hypothesis_internal_use_seed", seed):
        return (yield)


def limit_examples(test: Callable, count: int) -> AbstractContextManager:
    """Hypothesis has no public way to change the settings of a test that already has some."""
    limited = settings(test._hypothesis_internal_use_settings, max_examples=count)
    return patch.object(test, "_hypothesis_internal_use_settings", limited)


def mark_cases_outside_samples(items: list[pytest.Item]) -> None:
    """Make system tests of the parameters that are not in the sample of their function."""
    by_function = defaultdict(list)
    for item in items:
        if not item.get_closest_marker("sampled") or is_hypothesis_test(item.obj):
            continue
        if not hasattr(item, "callspec"):
            raise pytest.UsageError(f"{item.nodeid} has no parameters to sample: use the fixture `part`")
        if not item.get_closest_marker("system"):
            by_function[item.function].append(item)
    for cases in by_function.values():
        marker = cases[0].get_closest_marker("sampled")
        for item in Part.REST.of(cases, key=lambda case: case.callspec.id, **marker.kwargs):
            item.add_marker(NOT_IN_SAMPLE)
