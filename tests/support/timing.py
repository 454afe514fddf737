"""A pytest plugin that appends each system test's time to the file that `TEST_TIMES` names, for `slow_tests.py` to read.

Tests share results: a fixture, a cached function's value, or whatever an `xdist_group` has in common. Only the first test that
uses one waits for it, so a test's line also names the results that it used.
"""

import json
import math
import os
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import asdict
from functools import wraps
from pathlib import Path

import pytest

import prerequisites
from slow_tests import Timing

TIMES = Path(os.environ["TEST_TIMES"]).resolve()
SCHEDULER = Path("/proc/thread-self/schedstat")
NEEDED_BY_EVERY_RUN = {"_shared_fleet_setup", "shipped_packs"}
"""Moving their users to one command would move nearly all tests."""

_results_of_test: dict[str, float] = {}
"""The shared results that the running test has used, with its seconds for each."""
_result_of_fixture: dict[str, str] = {}
"""The result that a fixture's name stands for at present."""


class Stopwatch:
    """Tells about how long an idle machine would take: the processor time with child processes, or more for work that waits."""

    def __init__(self) -> None:
        self._processor = processor_seconds()
        self._unqueued = unqueued_seconds()
        self._requests = prerequisites.requests_for_programs

    def seconds(self) -> float:
        """Work that asks for a program is never cheap, so its time is infinite."""
        if prerequisites.requests_for_programs > self._requests:
            return math.inf
        return max(processor_seconds() - self._processor, unqueued_seconds() - self._unqueued)


def processor_seconds() -> float:
    times = os.times()
    return time.process_time() + times.children_user + times.children_system


def unqueued_seconds() -> float:
    """Return a clock that stops while this thread waits for a free processor. Only Linux tells when that is."""
    if not SCHEDULER.exists():
        return time.perf_counter()
    _running, queued_nanoseconds, _turns = SCHEDULER.read_text().split()
    return time.perf_counter() - int(queued_nanoseconds) / 1e9


@contextmanager
def time_result(name: str) -> Iterator[None]:
    stopwatch = Stopwatch()
    try:
        yield
    finally:
        _results_of_test[name] = _results_of_test.get(name, 0) + stopwatch.seconds()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    _results_of_test.clear()
    stopwatch = Stopwatch()
    outcome = yield
    seconds = stopwatch.seconds()
    for group in item.iter_markers("xdist_group"):
        _results_of_test[f"group {group.args[0]}"] = seconds
    if item.get_closest_marker("system"):
        timing = Timing(item.nodeid, seconds, _results_of_test)
        with TIMES.open("a", encoding="utf-8") as file:
            file.write(json.dumps(asdict(timing)) + "\n")
    return outcome


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(fixturedef, request):
    name = fixturedef.argname
    if fixturedef.scope == "function" or name in NEEDED_BY_EVERY_RUN:
        _result_of_fixture.pop(name, None)
        return (yield)
    _result_of_fixture[name] = f"{request.node.nodeid}::{name}[{request.param_index}]"
    with time_result(_result_of_fixture[name]):
        return (yield)


@pytest.fixture(autouse=True)
def _note_shared_fixtures(request):
    """Look after the test, which may ask for a fixture while it runs."""
    yield
    for name in request.fixturenames:
        if name in _result_of_fixture:
            _results_of_test.setdefault(_result_of_fixture[name], 0)


def pytest_collection_finish(session):
    """Time the cached functions that test files define, or import from `tests/support`."""
    modules = {item.module for item in session.items if isinstance(item, pytest.Function)}
    for module in modules:
        for name, value in list(vars(module).items()):
            if is_cache_of_tests(value) and name not in NEEDED_BY_EVERY_RUN:
                setattr(module, name, time_calls(value))


def is_cache_of_tests(value: object) -> bool:
    is_cached = hasattr(type(value), "cache_info")
    return is_cached and not value.__module__.startswith("supportable")


def time_calls(cached: Callable) -> Callable:
    @wraps(cached)
    def timed(*arguments, **options):
        key = hash((arguments, tuple(options.items())))
        with time_result(f"{cached.__module__}.{cached.__name__}({key})"):
            return cached(*arguments, **options)

    timed.cache_clear = cached.cache_clear
    return timed
