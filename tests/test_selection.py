"""Each case of a law runs in exactly one of `make test` and `make test-system`, or is left to `make sweep`."""

import re
from collections import Counter
from unittest.mock import Mock, call

import pytest
from hypothesis import given
from hypothesis import strategies as st

import prerequisites
from sampling import Part, seeded_order
from selection import TESTS, file_has_marker, pytest_xdist_make_scheduler
from sweeping import Sweep

LAWS = """
import pytest
from hypothesis import given, settings, strategies as st

@pytest.mark.sampled(one_in=4)
@settings(max_examples=12, derandomize=True)
@given(st.uuids())
def test_examples(value):
    print(f"<example {value}>")

@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("value", range(12))
def test_parameters(value):
    print(f"<parameter {value}>")

def test_loop(part):
    for value in part.of(range(12), one_in=4):
        print(f"<loop {value}>")
"""
SWEPT_LAWS = """
import pytest
from hypothesis import given, settings, strategies as st

@pytest.mark.swept(sample=8)
@pytest.mark.sampled(one_in=4)
@settings(max_examples=20, derandomize=True)
@given(st.uuids())
def test_examples(value):
    print(f"<example {value}>")

@pytest.mark.swept(sample=8)
@pytest.mark.sampled(one_in=4)
@pytest.mark.parametrize("value", range(20))
def test_parameters(value):
    print(f"<parameter {value}>")

@pytest.fixture
def values(part, sweep):
    return part.of(sweep.of(range(20), sample=8), one_in=4)

def test_loop(values):
    for value in values:
        print(f"<loop {value}>")

def test_ordinary():
    print("<ordinary>")
"""


@pytest.fixture
def run_tests(pytester, monkeypatch):
    """Return a function that runs a file of tests with this project's plugins and markers."""
    monkeypatch.setenv("PYTHONPATH", str(TESTS / "support"))
    options = ["-c", TESTS.parent / "pyproject.toml", "--rootdir=.", "-p", "sampling", "-p", "sweeping", "-p", "selection", "-s"]
    return lambda text, *more: pytester.runpytest_subprocess(pytester.makepyfile(text), *options, *more)


@pytest.mark.sampled(one_in=4)
@given(st.lists(st.text("abc"), min_size=1), st.integers(1, 30), st.sampled_from([None, str]))
def test_each_case_is_in_one_part(cases, one_in, key):
    """The sample is never empty."""
    sample, rest = (part.of(cases, one_in=one_in, key=key) for part in Part)

    assert sample and sorted(sample + rest) == sorted(cases)


@pytest.mark.parametrize(("sample", "counts"), [(1, [1, 1, 1]), (7, [1, 3, 3]), (12, [1, 4, 7]), (200, [1, 4, 95])])
def test_a_sample_has_every_kind_however_rare(sample, counts):
    kinds = ["rare"] + ["few"] * 4 + ["usual"] * 95

    chosen = Sweep(is_sampled=True).of(range(100), sample=sample, kind=kinds.__getitem__)

    assert chosen == sorted(set(chosen))
    assert Counter(kinds[case] for case in chosen) == dict(zip(("rare", "few", "usual"), counts, strict=True))


def test_a_sample_prefers_the_cases_that_a_law_checks():
    """It asks about no more cases than it needs, and keeps a kind of which none is preferred."""
    sweep, order = Sweep(is_sampled=True), seeded_order(map(str, range(100)))
    prefer = Mock(side_effect=lambda case: case not in order[:2])

    assert sweep.of(range(100), sample=3) == sorted(order[:3])
    assert sweep.of(range(100), sample=3, prefer=prefer) == sorted(order[2:5])
    assert prefer.call_count == 5
    assert sweep.of(range(100), sample=2, kind=lambda case: case == 0, prefer=lambda case: case == 7) == [0, 7]


def test_only_a_sample_drops_the_cases_that_are_not_preferred():
    options = {"sample": 1, "prefer": lambda case: case == 7}

    assert Sweep(is_sampled=False).of(range(20), **options) == list(range(20))
    assert Sweep(is_sampled=True, matching="3").of(range(20), **options) == [3, 13]


@pytest.mark.system("starts pytest twice")
def test_the_two_commands_divide_the_cases_of_a_law(run_tests):
    """This holds for Hypothesis examples, parameters and loops."""
    outputs = [run_tests(LAWS, "-m", markers).stdout.str() for markers in ("not system", "system")]

    for kind in ("example", "parameter", "loop"):
        sample, rest = (re.findall(f"<{kind} (.*)>", output) for output in outputs)
        assert (len(sample), len(rest)) == (3, 9)
        # Hypothesis begins every run with its simplest example.
        assert len({*sample, *rest}) >= (11 if kind == "example" else 12)


@pytest.mark.system("starts pytest three times")
def test_ci_divides_the_sample_of_a_swept_law_and_make_sweep_runs_all_its_cases(run_tests):
    commands = [("-m", "not system"), ("-m", "system"), ("-m", "swept", "--whole")]
    outputs = [run_tests(SWEPT_LAWS, *options).stdout.str() for options in commands]

    for kind in ("example", "parameter", "loop"):
        assert [output.count(f"<{kind} ") for output in outputs] == [2, 6, 20], kind
    assert ["<ordinary>" in output for output in outputs] == [True, False, False]


def test_a_system_test_needs_a_reason(run_tests):
    """The run stops before any test."""
    result = run_tests("import pytest\n@pytest.mark.system\ndef test_long(): pass")

    assert result.ret == pytest.ExitCode.USAGE_ERROR
    assert "test_long: give a reason" in result.stderr.str()


def test_only_a_system_test_may_ask_for_a_program():
    """Otherwise `make test` would come to need whatever its authors have installed."""
    with pytest.raises(pytest.fail.Exception, match="needs only Python"):
        prerequisites.program("bash")


def test_every_package_has_quick_tests():
    """A package with a folder of tests has a quick file there."""
    folders = [TESTS / file.parent.name for file in TESTS.parent.glob("src/supportable/*/__init__.py")]

    assert len(folders) > 15
    for folder in folders:
        if folder.is_dir():
            assert any(file_has_marker(file, "quick") for file in folder.rglob("test_*.py")), folder


def test_workers_get_whole_units_in_collection_order():
    """Files that share a server go to one worker, and a file with many tests does not overtake a long one."""
    config = Mock(**{"getvalue.return_value": ["2*popen"]})
    engines = ["tests/fleet/engines/test_a.py::test@spark", *(f"tests/fleet/engines/test_b.py::test[{n}]@spark" for n in range(2))]
    long, many = ([f"tests/test_{name}.py::test[{n}]" for n in range(count)] for name, count in (("long", 3), ("many", 9)))
    scheduler, workers = pytest_xdist_make_scheduler(config, None), [Mock(shutting_down=False) for _ in range(2)]
    for worker in workers:
        scheduler.add_node(worker)
        scheduler.add_node_collection(worker, [*engines, *long, *many])
    scheduler.schedule()

    assert [worker.send_runtest_some.call_args_list for worker in workers] == [[call([0, 1, 2])], [call([3, 4, 5])]]


@pytest.mark.parametrize(("in_ci", "outcome"), [("", pytest.skip.Exception), ("true", pytest.fail.Exception)])
def test_a_missing_program_skips_with_advice_and_fails_in_ci(in_ci, outcome, monkeypatch, tmp_path):
    """Either way the one line says how to install it."""
    monkeypatch.setenv("CI", in_ci)
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(prerequisites, "programs_are_allowed", True)

    with pytest.raises(outcome, match=r"^`groff` is not installed: apt-get install groff-base$"):
        prerequisites.program("groff")


def test_ci_installs_every_prerequisite_and_only_one_module_decides_to_skip():
    """A package that `.ci/run` lacks would go unnoticed on a machine that happens to have it."""
    installed = " ".join(re.findall(r'packages="(.*)"', (TESTS.parent / ".ci" / "run").read_text())).split()

    assert set(" ".join(prerequisites.PACKAGES).split()) - set(installed) == set()
    assert [file.name for file in TESTS.rglob("*.py") if re.search(r'environ(\.get\(|\[)"CI"', file.read_text())] == ["prerequisites.py"]


@pytest.mark.system("starts pytest with workers")
def test_two_groups_of_one_file_get_a_worker_each(run_tests):
    """With pytest 9.2, pytest-xdist 3.8 ignores groups silently."""
    text = """
        import pytest

        @pytest.mark.xdist_group("one")
        def test_one(): pass

        @pytest.mark.xdist_group("other")
        def test_other(): pass
    """
    output = run_tests(text, "-n", "2", "-vv").stdout.str()

    assert "[gw0]" in output and "[gw1]" in output
