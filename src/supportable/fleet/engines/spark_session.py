"""Create local, cluster and Spark Connect sessions, and reduce Spark's errors to one sentence.

Spark waits for minutes on an address where nothing listens, so the address is probed first. An existing session belongs to the calling
program, so `start_session` returns it.
"""

import os
import re
import shutil
import socket
import sys
import warnings
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress

from supportable.errors import EngineError, Place, UsageError, reason_of
from supportable.files.installation import install_hint
from supportable.fleet.engines import not_installed

try:
    from py4j.protocol import Py4JError, Py4JNetworkError
    from pyspark.errors import PySparkException
    from pyspark.sql import SparkSession
except ImportError:
    raise not_installed("pyspark", "spark") from None

SECONDS_TO_ANSWER = 10.0
_MASTER = re.compile(r"local(\[.*\])?|spark://.+|yarn|k8s://.+")
_UNREACHABLE_HINT = (
    "check the address and that Spark is running; Spark's `sbin/start-connect-server.sh` starts a Connect server on port 15002"
)
_MORE_MEMORY = "raise `spark.driver.memory`, for example with PYSPARK_SUBMIT_ARGS='--driver-memory 4g pyspark-shell'"
_NO_JAVA = "install Java 17 or later (Debian: `default-jre-headless`), or use `--remote`"


def start_session(
    master: str | None = None, remote: str | None = None, settings: Mapping[str, str] | None = None, quiet: bool = False
) -> SparkSession:
    """Return a session for a Spark Connect address (`sc://host:port`) or a `master`; the default is this machine.

    `settings` are for a new session. `quiet` hides Spark's log from standard error for as long as its JVM runs.
    """
    if remote is not None and not remote.startswith(("sc://", "local")):
        raise UsageError(f"`{remote}` is not the address of a Spark Connect server", hint="use the form sc://HOST:PORT")
    if master is not None and not _MASTER.fullmatch(master):
        raise UsageError(f"`{master}` is not a Spark master URL", hint="use one of local[*], spark://HOST:PORT, yarn, k8s://HOST:PORT")
    needs_java = remote is None or remote.startswith("local")
    if needs_java and shutil.which("java") is None and "JAVA_HOME" not in os.environ:
        raise EngineError("Spark needs Java, which was not found", hint=_NO_JAVA)
    where = remote or master or "local[*]"
    with explain_errors(where), _silence_stderr(quiet):
        _check_reachable(where)
        if is_local(where):
            # Otherwise Spark starts the first `python3` on the path, which may lack the required libraries.
            os.environ.setdefault("PYSPARK_PYTHON", sys.executable)
        builder = SparkSession.builder.appName("supportable").config("spark.sql.shuffle.partitions", "8" if is_local(where) else "200")
        # `builder` is a property that makes a new builder each time in some versions and not in others.
        builder = builder.remote(remote) if remote is not None else builder.master(where).config("spark.ui.enabled", "false")
        for name, value in (settings or {}).items():
            builder = builder.config(name, value)
        return builder.getOrCreate()


def stop_session(session: SparkSession) -> None:
    """Stop a session. If its Java process is gone, the error that reported that must not be replaced."""
    with suppress(Py4JError, ConnectionError):
        session.stop()


def is_local(where: str) -> bool:
    """Whether a master runs only on this machine and uses its file system."""
    return where.startswith("local")


def _check_reachable(where: str) -> None:
    """Raise `EngineError` if nothing responds at `sc://HOST:PORT`, or at any master of `spark://HOST:PORT,HOST:PORT`."""
    scheme, _, rest = where.partition("://")
    if scheme == "sc":
        server = rest.partition("/")[0]
        addresses = [server if ":" in rest else f"{server}:15002"]
    else:
        addresses = rest.split(",")
    if scheme in ("sc", "spark"):
        failures = [why for why in map(_why_unreachable, addresses) if why is not None]
        if len(failures) == len(addresses):
            raise EngineError(f"cannot connect: {failures[0]}", Place(where), _UNREACHABLE_HINT)
    if scheme == "sc":
        _check_connect_server(where)


def _why_unreachable(address: str) -> str | None:
    host, _, port = address.partition(":")
    if not port.isdigit():
        return f"`{address}` is not HOST:PORT"
    try:
        socket.create_connection((host, int(port)), SECONDS_TO_ANSWER).close()
    except OSError as error:
        return f"{address}: {reason_of(error)}"
    return None


def _check_connect_server(where: str) -> None:
    import grpc  # type: ignore[import-untyped, unused-ignore]
    from pyspark.sql.connect.client import DefaultChannelBuilder

    channel = DefaultChannelBuilder(where).toChannel()
    try:
        grpc.channel_ready_future(channel).result(timeout=SECONDS_TO_ANSWER)
    except grpc.FutureTimeoutError:
        message = f"the service at this address did not respond as a Spark Connect server within {SECONDS_TO_ANSWER:.0f} seconds"
        raise EngineError(message, Place(where), _UNREACHABLE_HINT) from None
    finally:
        channel.close()


@contextmanager
def _silence_stderr(quiet: bool) -> Iterator[None]:
    """Discard standard error while Spark starts; its JVM keeps the standard error that it starts with."""
    if not quiet:
        yield
        return
    sys.stderr.flush()
    saved_stderr, nowhere = os.dup(2), os.open(os.devnull, os.O_WRONLY)
    try:
        os.dup2(nowhere, 2)
        yield
    finally:
        os.dup2(saved_stderr, 2)
        os.close(saved_stderr)
        os.close(nowhere)


@contextmanager
def explain_errors(place: str) -> Iterator[None]:
    """Convert Spark's errors into a one-sentence `EngineError`."""
    try:
        with warnings.catch_warnings():
            # Spark warns about pandas whenever Arrow is used, although pandas is not used here.
            warnings.simplefilter("ignore")
            yield
    except ImportError as error:
        # This includes `PySparkImportError`.
        message = f"Spark Connect needs a library: {summarise_spark_error(str(error))}"
        raise EngineError(message, hint=install_hint("spark")) from None
    except (PySparkException, Py4JError, ConnectionError) as error:
        if _has_lost_java(error):
            raise EngineError("Spark's Java process stopped, probably for lack of memory", Place(place), _MORE_MEMORY) from None
        text = str(error)
        sentence = summarise_spark_error(text) or type(error).__name__
        raise EngineError(f"Spark failed: {sentence}", Place(place), _hint_for(text)) from None


def _has_lost_java(error: BaseException | None) -> bool:
    """Whether the connection to Java broke. Py4J reports that as the failure of whichever call comes next."""
    while error is not None:
        if isinstance(error, (Py4JNetworkError, ConnectionError)):
            return True
        error = error.__context__
    return False


def _hint_for(text: str) -> str | None:
    if "JAVA_GATEWAY_EXITED" in text:
        return _NO_JAVA
    if "No module named" in text:
        return "install `supportable[fleet]` on the Spark executors, or select another Python with PYSPARK_PYTHON"
    if "OutOfMemoryError" in text:
        return _MORE_MEMORY
    if "PATH_ALREADY_EXISTS" in text:
        return "specify a folder that does not exist yet"
    return None


_PYTHON_ERROR = re.compile(r"^[A-Za-z_][\w.]*(?:Error|Exception|Interrupt)(?:: (.*))?$", re.M)
"""The last line of a traceback, such as `ValueError: no key`."""
_JAVA_CLASS = re.compile(r"^(?:Caused by: |: )?(?:[a-z]\w*\.)+[A-Z][\w$]*: ")
"""What precedes the message of a Java exception, such as `Caused by: java.io.IOException: `."""


def summarise_spark_error(text: str) -> str:
    """Extract the useful line from a Spark error, without the query plan and the Python and Java stack traces.

    >>> summarise_spark_error("[PATH_ALREADY_EXISTS] Path file:/tmp/a exists. SQLSTATE: 42K04;\\n'Write a\\n")
    'Path file:/tmp/a exists.'
    >>> summarise_spark_error("Job aborted.\\n\\tat a.b\\nCaused by: java.io.IOException: No space left on device\\n\\tat a.b")
    'No space left on device'
    >>> summarise_spark_error("An exception\\nTraceback (most recent call last):\\n  File \\"a\\"\\nValueError: no key\\n\\n\\tat a.b")
    'no key'
    """
    lines = [line for line in text.splitlines() if line.strip()]
    if "Traceback (most recent call last)" in text:
        matches = list(_PYTHON_ERROR.finditer(text.rpartition("Traceback (most recent call last)")[2]))
        if matches:
            return matches[0].group(1) or matches[0].group(0)
    causes = [line for line in lines if line.startswith("Caused by: ")]
    if causes:
        line = causes[-1]
    else:
        line = next((line for line in lines if not line.startswith("An error occurred while calling")), "")
    while _JAVA_CLASS.match(line):
        line = _JAVA_CLASS.sub("", line, count=1)
    line = re.sub(r"^\[[A-Z0-9_.]+\] ", "", line.strip())
    return re.sub(r"\s*SQLSTATE: \w+;?$", "", line)
