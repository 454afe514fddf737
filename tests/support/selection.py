"""A pytest plugin that assigns each test to `make test`, `make test-system` and `make sweep`, and to a worker."""

import re
from importlib.util import find_spec
from pathlib import Path

import pytest
from xdist.scheduler import LoadGroupScheduling

import prerequisites
from sampling import mark_cases_outside_samples
from sweeping import drop_cases_outside_samples

TESTS = Path(__file__).parents[1]


def file_has_marker(file: Path, name: str) -> bool:
    """Return whether a file gives a marker to all its tests, without importing it."""
    marks = re.search(r"(?m)^pytestmark = .*(\n    .*)*", file.read_text(encoding="utf-8"))
    return marks is not None and f"pytest.mark.{name}" in marks[0]


def pytest_ignore_collect(collection_path, config):
    """Import no file that `-m` leaves out as a whole: it takes time, and may need other libraries."""
    if TESTS not in collection_path.parents or collection_path.suffix != ".py":
        return None
    match config.getoption("markexpr"):
        case "not system" if file_has_marker(collection_path, "system"):
            return True
        case "quick and not system" if not file_has_marker(collection_path, "quick"):
            return True
        case "recorded" if "mark.recorded" not in collection_path.read_text(encoding="utf-8"):
            return True
        case "swept" if not mentions_sweep(collection_path):
            return True
    return None


def mentions_sweep(file: Path) -> bool:
    """Return whether a file may have tests for `make sweep`, without importing it."""
    return re.search(r"\b(sweep|swept)\b", file.read_text(encoding="utf-8")) is not None


@pytest.hookimpl(wrapper=True)
def pytest_collect_file(file_path):
    """Look for doctests only in modules of the product that have some: looking imports a module."""
    collectors = yield
    if collectors and has_doctests(file_path):
        return collectors
    return [collector for collector in collectors if type(collector) is pytest.Module]


def has_doctests(file: Path) -> bool:
    """Return whether a file is a module of the product with doctests, and can be imported here."""
    if TESTS in file.parents or b">>> " not in file.read_bytes():
        return False
    return not imports_spark(file) or find_spec("pyspark") is not None


def imports_spark(file: Path) -> bool:
    return b'not_installed("pyspark"' in file.read_bytes()


def pytest_itemcollected(item):
    """Add the markers that follow from a test's kind and fixtures."""
    if isinstance(item, pytest.DoctestItem):
        item.add_marker(pytest.mark.quick)
        if imports_spark(item.path):
            item.add_marker(pytest.mark.system("needs PySpark"))
    if "sweep" in item.fixturenames:
        item.add_marker(pytest.mark.swept)
    if "server" in item.fixturenames:
        item.add_marker(prerequisites.needs_postgresql)
    if "spark" in item.fixturenames:
        for marker in prerequisites.needs_spark:
            item.add_marker(marker)


@pytest.hookimpl(tryfirst=True)
def pytest_collection_modifyitems(config, items):
    for item in items:
        if any(not marker.args for marker in item.iter_markers("system")):
            raise pytest.UsageError(f'{item.nodeid}: give a reason, as in `mark.system("needs Wine")`')
        if "sweep" in item.fixturenames and not mentions_sweep(item.path):
            raise pytest.UsageError(f"{item.nodeid}: `make sweep` would miss this test; take the fixture `sweep` in its own file")
    drop_cases_outside_samples(config, items)
    mark_cases_outside_samples(items)
    if hasattr(config, "workerinput"):
        items.sort(key=rank_by_length)


def rank_by_length(item: pytest.Item) -> int:
    """Start with the kinds of work that are longest, so that no worker is alone at the end."""
    if item.get_closest_marker("xdist_group"):
        return 0
    if item.parent.get_closest_marker("system"):
        return 1
    if item.path.parent == TESTS:  # These laws span several packages.
        return 2
    return 3


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item):
    prerequisites.programs_are_allowed = item.get_closest_marker("system") is not None


class ByGroupOrFile(LoadGroupScheduling):
    """Gives one worker all tests of an `xdist_group`, or else of a file, so each fixture is built once."""

    def _split_scope(self, nodeid: str) -> str:
        group_or_id = super()._split_scope(nodeid)
        return group_or_id.partition("::")[0]


def pytest_xdist_make_scheduler(config, log):
    config.option.loadscopereorder = False
    return ByGroupOrFile(config, log)
