"""However a command is ended, it gets time to release its locks, as `rpm` must; one that refuses is killed."""

import os
import signal
import subprocess
import sys
import time
from pathlib import Path

import psutil
import pytest

from collecting import Node
from shell_collecting import SHELLS, collect_by_script, script_call
from supportable.evidence.collectors.items import CollectorItem, RunCommand

ITEMS = [CollectorItem("packages", (), (RunCommand("rpm.txt", ("rpm",)),), limit_s=200)]
# Its clean-up takes a moment, and writes more than a pipe holds.
CAREFUL = "trap 'sleep 0.3; printf %200000s . && rm lock; exit 1' TERM\nsleep 300 &\necho $$ > lock\nwait"
STUBBORN = "trap '' TERM\necho $$ > lock\nexec sleep 300"
IN_PYTHON = """
import contextlib, os, pathlib, sys
from supportable.evidence.collectors.fetching import collection_context, fetch
from supportable.evidence.collectors.items import CollectorItem, RunCommand
with contextlib.suppress(KeyboardInterrupt):
    list(fetch({items}, collection_context(os.environ, root=pathlib.Path(sys.argv[1])), str))
"""


def node_with(rpm: str, folder: Path) -> Node:
    node = Node(folder / "n1", "n1")
    node.real("sleep", "rm")
    node.write("/usr/bin/rpm", f"#!/bin/sh\n{rpm}\n").chmod(0o755)
    return node


def wait_until(condition) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.05)


def has_ended(pid: int) -> bool:
    try:
        return psutil.Process(pid).status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def stopped(node: Node, collector: str, number: signal.Signals) -> str:
    """Signal a collector as a terminal does, once its command holds the lock, and return its errors."""
    if collector == "python":
        arguments, variables = [sys.executable, "-c", IN_PYTHON.format(items=ITEMS), node.root], node.variables
    else:
        arguments, variables = script_call(node, collector, ITEMS)
    # A test run in the background would hand down an ignored SIGINT.
    arguments = ["/usr/bin/env", "--default-signal=INT", *arguments]
    with subprocess.Popen(arguments, cwd=node.root, env=variables, stderr=subprocess.PIPE, text=True, start_new_session=True) as process:
        wait_until((node.root / "lock").exists)
        os.killpg(process.pid, number)
        return process.communicate(timeout=60)[1]


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("collector", ["python", *SHELLS])
def test_a_command_cleans_up_at_its_time_limit(collector, tmp_path):
    """It still counts as timed out, although it exits by itself."""
    node = node_with(CAREFUL, tmp_path)
    if collector == "python":
        collection = node.collect(items=ITEMS, limit_s=1)
    else:
        collection = collect_by_script(node, collector, "--time-limit=1", items=ITEMS)

    assert [entry.outcome for entry in collection.manifest.items] == ["timed-out"]
    assert not (node.root / "lock").exists()


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("collector", ["python", *SHELLS])
def test_a_command_cleans_up_on_an_interrupt(collector, tmp_path):
    """The collector waits for it, and prints none of its own source."""
    node = node_with(CAREFUL, tmp_path)

    assert stopped(node, collector, signal.SIGINT).strip() == ""
    assert not (node.root / "lock").exists()


@pytest.mark.system("needs shells and awks")
def test_a_command_cleans_up_if_the_collector_is_killed(tmp_path):
    """The guard sends SIGTERM first, too."""
    node = node_with(CAREFUL.replace("printf %200000s . && ", ""), tmp_path)
    stopped(node, "python", signal.SIGKILL)

    wait_until(lambda: not (node.root / "lock").exists())


@pytest.mark.system("needs shells and awks")
@pytest.mark.parametrize("collector", ["python", "bash"])
def test_a_command_that_ignores_the_request_is_killed(collector, tmp_path):
    """The grace period ends."""
    node = node_with(STUBBORN, tmp_path)

    assert stopped(node, collector, signal.SIGINT).strip() == ""
    wait_until(lambda: has_ended(int((node.root / "lock").read_text())))
