"""Every module and command starts without what Windows lacks. This needs no Wine; `test_wine.py` runs the Windows build of Python."""

import json
import subprocess
import sys

import pytest

import command_runs

# The docs of Python name these as "Availability: Unix" or "not Windows": modules, and functions and constants of `os` and `signal`.
MODULES = "fcntl grp posix pty pwd readline resource syslog termios tty"
OF_OS = """
chown chroot fchmod fchown fork forkpty getegid geteuid getgid getgroups getloadavg getpgid getsid getuid killpg lchown mkfifo mknod nice
openpty posix_spawn pread pwrite sched_getaffinity setsid sync O_CLOEXEC O_NOCTTY O_NOFOLLOW O_NONBLOCK O_DIRECTORY
"""
OF_SIGNAL = "SIGHUP SIGKILL SIGALRM SIGUSR1 alarm pthread_sigmask"
LIKE_WINDOWS = f"""
import os, signal, sys
import subprocess, tempfile, shutil, selectors, threading, asyncio, platform  # of the standard library, which knows where it runs
import psutil, uvicorn  # as do these
for name in '{MODULES}'.split(): sys.modules[name] = None
for name in '''{OF_OS}'''.split(): hasattr(os, name) and delattr(os, name)
for name in '{OF_SIGNAL}'.split(): hasattr(signal, name) and delattr(signal, name)
for name in ("HOME", "XDG_CACHE_HOME", "SUPPORTABLE_CACHE"): os.environ.pop(name, None)
"""
"""A program that is run first, so that the rest finds what Windows has."""


def like_windows(program: str, *arguments: str, first: str = "", **environment: str) -> subprocess.CompletedProcess[bytes]:
    """Run a program without the modules and functions that Windows lacks."""
    variables = command_runs.environment(PATH="/usr/bin:/bin", **environment)
    return subprocess.run(
        [sys.executable, "-c", first + LIKE_WINDOWS + program, *arguments], capture_output=True, env=variables, timeout=300
    )


@pytest.mark.system("imports every module, and so needs every extra")
def test_every_module_is_imported_without_what_windows_lacks():
    """No module needs them at import time, except the Linux collector and Spark, which are excluded."""
    done = like_windows(
        """
import importlib, json, pkgutil, supportable
failed = []
for module in pkgutil.walk_packages(supportable.__path__, "supportable."):
    if "spark" in module.name or module.name.endswith("__main__"):
        continue
    try:
        importlib.import_module(module.name)
    except Exception as error:
        failed.append(f"{module.name}: {error!r}")
print(json.dumps(failed))
""",
        first="import mcp.server  # it asks which system it runs on",
    )

    assert done.stderr == b""
    assert json.loads(done.stdout) == []


@pytest.mark.system("starts slow processes")
def test_every_command_starts_and_the_main_ones_answer(tmp_path):
    """Each command shows its help, and real calls give an answer, a starter file, facts, a plan and a case."""
    file = tmp_path / "mine.yaml"
    file.write_text("deployment: a\ncluster: {service: Pacemaker, stonith: off}\nnodes:\n  - {name: n1, os: RHEL 9.6}\n")
    store = str(tmp_path / "cases.sqlite")
    lines = [
        ["ask", "Exchange 2019 DAG"],
        ["init", "rhel ha"],
        ["check", str(file)],
        ["facts", str(file)],
        ["plan", str(file)],
        ["timeline", str(file)],
        ["case", "open", str(file), "--issue", "It is slow", "--store", store, "--issuer", "red-hat"],
        ["case", "list", "--store", store],
        ["policy", "list"],
        ["collect", "--windows"],
        ["completion", "powershell"],
    ]
    done = like_windows(
        """
import contextlib, io, json
from supportable.cli.commands import command_table, main
codes = {}
for line in [[*path, "--help"] for path in command_table().every_command()] + json.loads(sys.argv[1]):
    said = io.StringIO()
    with contextlib.redirect_stdout(said), contextlib.redirect_stderr(said):
        try:
            code = main(line)
        except SystemExit as error:
            code = error.code
    if code in (1, 2):
        codes[" ".join(line)] = said.getvalue()
print(json.dumps(codes))
""",
        json.dumps(lines),
        LOCALAPPDATA=str(tmp_path),
    )

    assert done.stderr == b""
    assert json.loads(done.stdout) == {}


@pytest.mark.system("starts slow processes")
def test_machine_readable_output_is_utf_8_on_any_console():
    """On a cp1252 console, JSON preserves every character, while text output substitutes question marks."""
    program = "from supportable.cli.commands import main; sys.exit(main(sys.argv[1:]))"
    words = ["ask", "RHEL 9 cluster Überwachung 監視", "--exit-zero", "--full"]
    made, text = (like_windows(program, *words, *form, PYTHONIOENCODING="cp1252") for form in (["--format", "json"], []))

    assert "監視" in made.stdout.decode("utf-8") and b"\r" not in made.stdout
    assert "Überwachung ??" in text.stdout.decode("cp1252")
