"""Each system test runs in exactly one of `make test-cheap` and `make test-slow`, and its recorded time decides in which."""

import math
import re

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from cheap_first import CHEAP, SLOW
from selection import TESTS
from slow_tests import LIST, SECONDS, Timing, function_of, is_listed, list_slow_tests, read_timings

DIVIDED = """
import pytest
from prerequisites import check_system_marker

pytestmark = pytest.mark.system("an example")

@pytest.fixture(scope="module")
def server():
    check_system_marker("a server")

def test_new(): print("<new>")

@pytest.mark.parametrize("case", [1, 2])
def test_listed(case): print(f"<listed {case}>")

@pytest.mark.parametrize("case", ["first", "second", "no"])
def test_new_with_program(case, request):
    if case != "no":
        request.getfixturevalue("server")
    print(f"<{case} program>")
"""
TIMED = """
import functools, time, pytest
from prerequisites import check_system_marker

pytestmark = pytest.mark.system("an example")

@functools.cache
def result(seconds): time.sleep(seconds)

@pytest.fixture(scope="module")
def server(): check_system_marker("a server")

def test_waits(): result(1.1)
def test_shares_the_wait(): result(1.1)
def test_uses_another_result(): result(0)
def test_starts_the_server(server): pass
def test_shares_the_server(request): request.getfixturevalue("server")

@pytest.mark.xdist_group("one")
def test_slow_in_a_group(): check_system_marker("a program")
@pytest.mark.xdist_group("one")
def test_shares_the_group(): pass
"""
TIMINGS = st.lists(
    st.builds(
        Timing,
        test=st.builds("{}.py::test_{}[{}]".format, st.sampled_from("ab"), st.integers(0, 5), st.integers(0, 2)),
        seconds=st.sampled_from([0, 0.9, 3, math.inf]),
        shared=st.dictionaries(st.sampled_from("xy"), st.sampled_from([0, 2])),
    )
)


@pytest.fixture
def run_tests(pytester, monkeypatch):
    """Return a function that runs pytest with this project's markers, and returns what the tests printed in angle brackets."""
    monkeypatch.setenv("PYTHONPATH", str(TESTS / "support"))
    pytester.mkdir("tests")

    def run(*options: str) -> list[str]:
        result = pytester.runpytest_subprocess("-c", TESTS.parent / "pyproject.toml", "--rootdir=.", "-rP", "tests", *options)
        assert result.ret == pytest.ExitCode.OK
        return sorted(re.findall(r"(?m)^<(.*)>$", result.stdout.str()))

    return run


def test_the_makefile_selects_as_the_plugin_expects():
    """The plugin recognises each run by the text of `-m`."""
    makefile = (TESTS.parent / "Makefile").read_text()

    assert f'-m "{CHEAP}"' in makefile
    assert f"test-slow: MARKERS = {SLOW}\n" in makefile


@pytest.mark.system("starts pytest twice")
def test_each_system_test_runs_once_and_a_new_one_early_unless_it_needs_a_program(run_tests, pytester):
    """Entries whose test or file is gone change nothing."""
    whole = 'import pytest\n@pytest.mark.system("an example")\ndef test_any(): print("<listed file>")'
    pytester.makepyfile(**{"tests/test_a": DIVIDED, "tests/test_b": whole})
    entries = ["tests/test_a.py::test_listed", "tests/test_b.py", "tests/test_a.py::test_gone", "tests/test_gone.py"]
    (pytester.path / LIST).write_text("\n".join(entries))

    assert run_tests("-p", "cheap_first", "-m", CHEAP, "-n", "1") == ["new", "no program"]
    assert run_tests("-p", "cheap_first", "-m", SLOW) == ["first program", "listed 1", "listed 2", "listed file", "second program"]


@pytest.mark.system("starts pytest, and waits")
def test_a_test_that_waits_or_needs_a_program_is_listed_with_those_that_share_its_result(run_tests, pytester, monkeypatch):
    times = pytester.path / "times.jsonl"
    monkeypatch.setenv("TEST_TIMES", str(times))
    pytester.makepyfile(**{"tests/test_a": TIMED})

    run_tests("-p", "timing")

    timings = read_timings(times)
    assert len(timings) == 7
    assert {timing.test for timing in timings} - set(list_slow_tests(timings)) == {"tests/test_a.py::test_uses_another_result"}


@settings(max_examples=40)
@given(TIMINGS)
def test_a_function_is_listed_only_for_its_time_and_no_slow_result_is_computed_early(timings):
    entries = list_slow_tests(timings)

    slow_results = {name for timing in timings for name, seconds in timing.shared.items() if seconds > SECONDS}
    for timing in timings:
        cases = [other for other in timings if function_of(other.test) == function_of(timing.test)]
        seconds = sum(case.seconds for case in cases)
        if any(slow_results.intersection(case.shared) for case in cases) or seconds > SECONDS * len(cases):
            assert is_listed(timing.test, entries)
        elif seconds <= SECONDS:
            assert not is_listed(timing.test, entries)


@pytest.mark.parametrize(("seconds", "entries"), [([2] * 5, 1), ([2] * 4, 4), ([2] * 5 + [0], 5)])
def test_a_file_stands_for_its_functions_only_if_they_are_many_and_all_slow(seconds, entries):
    timings = [Timing(f"a.py::test_{number}", time, {}) for number, time in enumerate(seconds)]

    assert len(list_slow_tests(timings)) == entries
