"""A pytest plugin that divides the system tests between `make test-cheap` and `make test-slow`, with the marker `slow`.

A test is slow if `tests/slow-tests.txt` lists it, so a new test is cheap. If that asks for a program, which CI may still be
installing, the cheap run skips it and notes it in pytest's cache, and the slow run takes it from there.
"""

import pytest

import prerequisites
from slow_tests import LIST, file_of, is_listed, read_entries

CHEAP = "system and not slow"
SLOW = "system and slow"
_POSTPONED = "supportable/postponed"
_ENTRIES = pytest.StashKey[set[str]]()
_FILES = pytest.StashKey[set[str]]()


def is_cheap_run(config: pytest.Config) -> bool:
    return config.getoption("markexpr") == CHEAP


def pytest_configure(config):
    prerequisites.programs_are_postponed = is_cheap_run(config)
    entries = read_entries(config.rootpath / LIST)
    if config.getoption("markexpr") == SLOW:
        entries.update(config.cache.get(_POSTPONED, []))
    config.stash[_ENTRIES] = entries
    config.stash[_FILES] = set(map(file_of, entries))


def pytest_ignore_collect(collection_path, config):
    """Import no file in which this run has no test."""
    if collection_path.suffix != ".py" or not collection_path.is_relative_to(config.rootpath):
        return None
    file = collection_path.relative_to(config.rootpath).as_posix()
    if is_cheap_run(config) and file in config.stash[_ENTRIES]:
        return True
    if config.getoption("markexpr") == SLOW and file not in config.stash[_FILES]:
        return True
    return None


def pytest_itemcollected(item):
    if is_listed(item.nodeid, item.config.stash[_ENTRIES]):
        item.add_marker(pytest.mark.slow)


def pytest_terminal_summary(terminalreporter, config):
    """Note the postponed tests. Only this process, and no worker, has all reports."""
    if not is_cheap_run(config) or hasattr(config, "workerinput"):
        return
    skipped = terminalreporter.stats.get("skipped", [])
    postponed = [report.nodeid for report in skipped if prerequisites.POSTPONED in report.longreprtext]
    config.cache.set(_POSTPONED, sorted(postponed))
