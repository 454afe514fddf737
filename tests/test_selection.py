"""`make quick` covers every package, and the lists that control a test run refer to existing files."""

from __future__ import annotations

import fcntl
import re
from concurrent.futures import ThreadPoolExecutor, wait
from fnmatch import filter as matching
from unittest.mock import Mock, call

import pytest

import prerequisites
from selection import LONGEST, QUICK, TESTS, TOGETHER, is_quick, pytest_xdist_make_scheduler, unit_of

FILES = sorted(TESTS.rglob("test_*.py"))
NAMES = [file.relative_to(TESTS).as_posix() for file in FILES]
PACKAGES = sorted(file.parent for file in (TESTS.parent / "src" / "supportable").glob("*/__init__.py"))


def test_every_package_has_quick_tests():
    """A package with a folder of tests has a quick file there; any other has doctests, or is named in a quick file."""
    quick = [file for file in FILES if is_quick(file)]

    def is_covered(package) -> bool:
        if (TESTS / package.name).is_dir():
            return any(TESTS / package.name in file.parents for file in quick)
        has_doctests = any(">>> " in module.read_text() for module in package.glob("*.py"))
        return has_doctests or any(f'"{package.name}.' in file.read_text() for file in quick)

    assert len(PACKAGES) > 15
    assert [package.name for package in PACKAGES if not is_covered(package)] == []


def test_every_listed_file_exists():
    """A file that is renamed does not silently leave the quick run, its worker, or the front of the queue."""
    assert [pattern for pattern in QUICK if not matching(NAMES, pattern)] == []
    assert [pattern for pattern in TOGETHER if not matching(NAMES, pattern.removeprefix("tests/"))] == []
    assert set(LONGEST) - {unit_of(f"tests/{name}") for name in NAMES} == set()


def test_workers_get_whole_units_in_collection_order():
    """Files that share a server go to one worker, and a file with many tests does not overtake a long one."""
    config = Mock(**{"getvalue.return_value": ["2*popen"]})
    engines = ["tests/fleet/engines/test_a.py::test", *(f"tests/fleet/engines/test_b.py::test[{n}]" for n in range(2))]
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
    for name, value in {"CI": in_ci, "PATH": str(tmp_path), "TESTS_INSTALL_LOCK": ""}.items():
        monkeypatch.setenv(name, value)

    with pytest.raises(outcome, match=r"^`groff` is not installed: apt-get install groff-base$"):
        prerequisites.program("groff")


def test_only_a_program_that_is_being_installed_is_waited_for(monkeypatch, tmp_path):
    """The lookup of such a program ends when the installer releases its lock."""
    lock = tmp_path / "lock"
    lock.write_text("zsh strace\n")
    monkeypatch.setenv("TESTS_INSTALL_LOCK", str(lock))
    monkeypatch.setenv("PATH", str(tmp_path))
    (tmp_path / "fish").touch(0o755)

    with ThreadPoolExecutor() as threads, lock.open() as held:
        fcntl.flock(held, fcntl.LOCK_EX)
        waiting = threads.submit(prerequisites.program, "zsh")
        assert prerequisites.program("fish") == str(tmp_path / "fish") and not wait([waiting], 0.05).done
        (tmp_path / "zsh").touch(0o755)

    assert waiting.result() == str(tmp_path / "zsh")


def test_ci_installs_every_prerequisite_and_only_one_module_decides_to_skip():
    """A package that `.ci/run` lacks would go unnoticed on a machine that happens to have it."""
    installed = " ".join(re.findall(r'packages="(.*)"', (TESTS.parent / ".ci" / "run").read_text())).split()

    assert set(" ".join(prerequisites.PACKAGES).split()) - set(installed) == set()
    assert [file.name for file in TESTS.rglob("*.py") if re.search(r'environ(\.get\(|\[)"CI"', file.read_text())] == ["prerequisites.py"]
