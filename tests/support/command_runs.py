"""Two equivalent ways to run the command: in the test's process, which is faster, or in a subprocess."""

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping
from contextlib import chdir, contextmanager, redirect_stderr, redirect_stdout
from io import BytesIO, StringIO, TextIOWrapper
from pathlib import Path
from unittest.mock import patch

from fixed_day import CLOCK_VARIABLE
from supportable.cli import main
from supportable.cli.terminal import settings
from supportable.facts.catalogue import BUILT_IN, PROCESS

_INHERITED = ("PATH", "HOME", "LANG", "VIRTUAL_ENV", "PYTHONPATH", "PYTHONPYCACHEPREFIX", "OPENBLAS_NUM_THREADS", CLOCK_VARIABLE)
_OF_THE_RUN = {name: os.environ[name] for name in ("SUPPORTABLE_CACHE", "SUPPORTABLE_CONFIG", "SUPPORTABLE_PACKS")}


def environment(**more: str) -> dict[str, str]:
    """Return the environment for a command: the cache of this run, and none of the user's settings."""
    inherited = {name: os.environ[name] for name in _INHERITED if name in os.environ}
    return inherited | _OF_THE_RUN | {"PYTHONIOENCODING": "utf-8", "COLUMNS": "80", **more}


def without_pandas(variables: Mapping[str, str]) -> dict[str, str]:
    """Return an environment in which pandas cannot be imported, as on a machine without Spark."""
    folders = (str(Path(__file__).with_name("without_pandas")), variables.get("PYTHONPATH"))
    return {**variables, "PYTHONPATH": os.pathsep.join(filter(None, folders))}


def own_process(*arguments: object, cwd: Path | None = None, **more: str) -> subprocess.CompletedProcess[str]:
    """Run the command in a new process."""
    line = [sys.executable, "-m", "supportable", *map(str, arguments)]
    return subprocess.run(line, capture_output=True, text=True, cwd=cwd, env=without_pandas(environment(**more)), timeout=120)


def this_process(*arguments: object, cwd: Path | None = None, **more: str) -> subprocess.CompletedProcess[str]:
    """Call the command's `main` with what a new process would have: its environment, streams, settings and catalogue."""
    if any(name.startswith("PYTHON") for name in more):  # only an interpreter that starts reads these
        return own_process(*arguments, cwd=cwd, **more)
    words = [str(word) for word in arguments]
    out, err = TextIOWrapper(BytesIO(), "utf-8"), TextIOWrapper(BytesIO(), "utf-8", "backslashreplace")
    with _as_started(environment(**more)), chdir(cwd or "."), patch("sys.stdin", StringIO()), redirect_stdout(out), redirect_stderr(err):
        try:
            code = main(words)
        except SystemExit as exited:
            code = exited.code
    return subprocess.CompletedProcess(words, code, _written(out), _written(err))


@contextmanager
def without_verdicts() -> Iterator[None]:
    """Leave the strict verdicts out of JSON, because they take far longer than the rest. Also works as a test's decorator."""
    with patch("supportable.report.json.verdict_of", lambda *_, **__: {}):
        yield


def json_answer(*arguments: object) -> dict | None:
    """Return `answer` in a command's JSON."""
    with without_verdicts():
        return json.loads(this_process(*arguments, "--format", "json").stdout)["answer"]


def _written(stream: TextIOWrapper) -> str:
    return TextIOWrapper(BytesIO(stream.detach().getvalue()), "utf-8").read()


@contextmanager
def _as_started(variables: dict[str, str]) -> Iterator[None]:
    catalogue = PROCESS.catalogue
    reset_catalogue()
    settings.cache_clear()
    try:
        with patch.dict(os.environ, variables, clear=True):
            time.tzset()
            yield
    finally:
        time.tzset()
        settings.cache_clear()
        reset_catalogue(catalogue)


def reset_catalogue(catalogue=BUILT_IN) -> None:
    """Remove the entries that packs added to the process. The product itself never removes any."""
    PROCESS.catalogue = catalogue
