"""Shared test setup: one cache, packs that are parsed once, the reference material beside the checkout, the command, and PostgreSQL."""

import atexit
import gc
import os
import shutil
import socket
import tempfile
from pathlib import Path

import pytest
from hypothesis import HealthCheck, settings

from fixed_day import use_fixed_day
from pinned_dates import HOW_TO_PIN, is_copy_in_use, names_with_other_dates, use_pinned_dates

# Importing the package reads the cache, so this comes first. All workers and the processes that they start inherit one cache.
if not os.environ.get("SUPPORTABLE_CACHE"):
    os.environ["SUPPORTABLE_CACHE"] = tempfile.mkdtemp(prefix="supportable-tests-")
    atexit.register(shutil.rmtree, os.environ["SUPPORTABLE_CACHE"], ignore_errors=True)
# The user's settings, updated packs and database are no part of a test.
os.environ["SUPPORTABLE_CONFIG"] = os.environ["SUPPORTABLE_PACKS"] = os.environ["SUPPORTABLE_DATABASE"] = ""
os.environ.pop("SUPPORTABLE_DATES", None)
# Nothing multiplies matrices, and the idle threads of that library spin in every process that imports NumPy.
os.environ["OPENBLAS_NUM_THREADS"] = "1"
# Tests keep much and leave few cycles: collect garbage as seldom as the command does.
gc.set_threshold(200_000, 50, 50)

use_pinned_dates()
use_fixed_day()

from shipped import share_packs  # noqa: E402 - after the environment is set

share_packs()

import command_runs  # noqa: E402 - after the loader is replaced
from postgresql_server import Server, shared_server  # noqa: E402
from prerequisites import EVIDENCE, HAS_EVIDENCE, NO_EVIDENCE, SHARED, check_system_marker  # noqa: E402

pytest_plugins = ["pytester", "sampling", "sweeping", "selection", "cheap_first"]
if os.environ.get("TEST_TIMES"):
    pytest_plugins.append("timing")

# Generating whole packs takes its time; on a busy machine that is no failure.
settings.register_profile("fixed", deadline=None, derandomize=True, print_blob=True, suppress_health_check=[HealthCheck.too_slow])
settings.load_profile("fixed")


def pytest_terminal_summary(terminalreporter):
    """Say when the tests did not see the shipped dates."""
    if is_copy_in_use():
        names = names_with_other_dates()
        shown = ", ".join(names[:3]) + (f" and {len(names) - 3} more" if len(names) > 3 else "")
        terminalreporter.write_line(f"The tests used the pinned dates of {shown}. To test the shipped ones, run `{HOW_TO_PIN}`.")


def pytest_collection_finish():
    """Freeze the collected tests and their packs: they live until the end, so the garbage collector need not scan them."""
    gc.freeze()


@pytest.hookimpl(trylast=True)
def pytest_sessionfinish():
    """Collect garbage once to reveal unclosed resources, then freeze, so that later collections skip the cached packs."""
    gc.collect()
    gc.freeze()


@pytest.fixture(autouse=True)
def catalogue_as_shipped():
    """Remove what a test's pack added to the catalogue, so that the next test does not see it."""
    yield
    command_runs.reset_catalogue()


@pytest.fixture(scope="session", autouse=True)
def _shared_fleet_setup():
    """Dozens of tests judge their fleets by the same packs and date."""
    from fleet_setup import share_fleet_setup

    with pytest.MonkeyPatch.context() as patch:
        share_fleet_setup(patch)
        yield


@pytest.fixture(scope="session")
def evidence_folder() -> Path:
    """The folder of real evidence."""
    if not HAS_EVIDENCE:
        pytest.skip(NO_EVIDENCE)
    return EVIDENCE


@pytest.fixture(scope="session")
def kb810986() -> Path:
    """The text of the article, which is not shipped."""
    file = SHARED / "reference" / "KB810986.txt"
    if not file.is_file():
        pytest.skip("the text of KB 810986 is not in ../shared/reference/KB810986.txt")
    return file


@pytest.fixture(scope="session")
def command():
    """Run the command in the test's process. `command("check", path, cwd=..., VARIABLE=...)` returns its exit code and output."""
    return command_runs.this_process


@pytest.fixture(scope="session")
def process():
    """Like `command`, but in a new process: for hash seeds, start-up, servers and caches on disk."""
    return command_runs.own_process


@pytest.fixture(scope="session")
def server() -> Server:
    """A running PostgreSQL server. In CI, it is an error if none is available."""
    check_system_marker("PostgreSQL")
    return shared_server()


@pytest.fixture
def refusing_port():
    """A port on loopback that the test owns, and that refuses connections."""
    with socket.socket() as owned:
        owned.bind(("127.0.0.1", 0))
        yield owned.getsockname()[1]
