"""Gives the tests, and the Python processes that they start, one clock that does not depend on the real day.

It starts at noon on the day of the newest pack revision. On an earlier day, some documents would not have been read yet.
"""

import os
import runpy
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

import time_machine

# Imports of `supportable` are inside functions, as in `pinned_dates.py`.
_AT_START = Path(__file__).with_name("inherited_clock") / "sitecustomize.py"
CLOCK_VARIABLE = "TESTS_CLOCK"
"""Holds the seconds to add to `time.monotonic()`, which is the same in all processes."""
REAL_CLOCK = {CLOCK_VARIABLE: ""}
"""For the environment of a process whose imports are tested: setting a clock imports many modules."""


def use_fixed_day() -> None:
    """Set the clock of this process and of its children, unless it has inherited one."""
    from supportable.policy.folders.pack_files import SHIPPED

    if os.environ.get(CLOCK_VARIABLE):
        return
    os.environ.update(clock_of_packs(SHIPPED), PYTHONPATH=extend_python_path(_AT_START.parent))
    runpy.run_path(str(_AT_START))


@contextmanager
def real_clock() -> Iterator[None]:
    """Give this process and its children the system's time for a while."""
    now = time_machine.escape_hatch.time.time()
    with time_machine.travel(now), patch.dict(os.environ, {CLOCK_VARIABLE: str(time.time() - time.monotonic())}):
        yield


def clock_of_packs(packs: Path) -> dict[str, str]:
    """Return the variable that sets a clock to the day of the newest revision in a folder of packs."""
    from supportable.policy.folders.pack_files import pack_folders_in, revision_of

    day = max(map(revision_of, pack_folders_in([packs])))[:10]
    noon = time.mktime(time.strptime(f"{day} 12", "%Y-%m-%d %H"))
    return {CLOCK_VARIABLE: str(noon - time.monotonic())}


def extend_python_path(first: Path) -> str:
    """Return a `PYTHONPATH` that begins with a folder, and still passes on the clock."""
    return os.pathsep.join(filter(None, (str(first), os.environ.get("PYTHONPATH"))))
