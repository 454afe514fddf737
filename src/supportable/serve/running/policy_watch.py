"""Restarts the server when its policies change: after `supportable policy update`, or when a `--pack` folder is edited.

Packs (the folders with a vendor's rules) are loaded once per process, so only a new process uses new ones correctly.

1. A thread compares the times and sizes of the packs' files, until they have changed and then stayed the same for a moment.
2. It runs the server's own command line as a *trial*: a process that checks the configuration, loads the packs and ends.
3. If that succeeds, the server finishes its requests, and executes the command again in place. The listening socket stays open, so new
   connections wait and are not refused.
"""

import logging
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from threading import Event, Thread

import uvicorn

from supportable.advisor import Advisor
from supportable.policy.folders.installed_dates import dates_file
from supportable.policy.folders.updates import readable_folder, updates_folder
from supportable.policy.load import load_all_packs
from supportable.policy.question import PolicyQuery

WATCH_S = 10.0  # between two looks at the files
SETTLE_S = 1.0  # for which changed files must stay the same
TRIAL_S = 600  # the time limit of a trial
FINISH_S = 60  # for running requests to finish before a restart
_TRIAL_VARIABLE, _LISTENER_VARIABLE = "SUPPORTABLE_SERVE_TRIAL", "SUPPORTABLE_SERVE_LISTENER"
_log = logging.getLogger("supportable.serve")


def run_trial(question: PolicyQuery) -> bool:
    """If this process is a trial, load the packs, which raises their problems, and return `True`."""
    if _TRIAL_VARIABLE not in os.environ:
        return False
    advisor = Advisor(packs=question.packs)
    advisor.packs(advisor.question())
    load_all_packs(question.packs, (), question.cache)
    return True


def _inherited_listener() -> socket.socket | None:
    if not (number := os.environ.pop(_LISTENER_VARIABLE, "")):
        return None
    listener = socket.socket(fileno=int(number))
    listener.set_inheritable(False)
    return listener


def _yaml_files(folder: Path) -> Iterator[Path]:
    # A pack in a folder of packs may be a link, which `rglob` does not follow.
    links = filter(Path.is_symlink, folder.iterdir())
    for root in {folder, *links}:
        yield from root.rglob("*.yaml")


def _own_command() -> list[str]:
    return [sys.executable, *sys.orig_argv[1:]]


class PolicyWatch:
    """Watches the folder of updates and the folders of packs. The restart happens when its `with` block ends.

    `inherited` is the socket that this process listened on before it restarted, if it did.
    """

    def __init__(self, packs: Sequence[Path | str]) -> None:
        self._packs = [Path(pack) for pack in packs]
        self._updates = updates_folder(os.environ)
        self._last_stamps = self._read_stamps()
        self._stopped = Event()
        self._next_listener: int | None = None
        """The descriptor of the socket that the next process inherits. It is set only once a restart is decided."""
        self.inherited = _inherited_listener()

    def start(self, listener: socket.socket, server: uvicorn.Server) -> None:
        """Start watching, and make SIGINT and SIGTERM stop the server for good."""

        def stop(*_: object) -> None:
            self._stopped.set()
            server.should_exit = True

        for number in (signal.SIGINT, signal.SIGTERM):
            # uvicorn raises the signal again once it has stopped, which must not count as a failure.
            signal.signal(number, stop)
        Thread(target=self._watch, args=(listener, server), daemon=True).start()

    def __enter__(self) -> PolicyWatch:
        return self

    def __exit__(self, error: object, *_: object) -> None:
        if error is None and self._next_listener is not None and not self._stopped.is_set():
            sys.stdout.flush()
            os.set_inheritable(self._next_listener, True)
            environment = {**os.environ, _LISTENER_VARIABLE: str(self._next_listener)}
            os.execve(sys.executable, _own_command(), environment)  # noqa: S606 - our own command line

    def _read_stamps(self) -> dict[Path, tuple[int, int]]:
        """Return the time of the last change and the size of each watched file."""
        folders = list(self._packs)
        if self._updates:
            folders.append(readable_folder(self._updates))
        stamps = {}
        for folder in folders:
            with suppress(OSError):
                for file in _yaml_files(folder):
                    with suppress(OSError):
                        status = file.stat()
                        stamps[file] = (status.st_mtime_ns, status.st_size)
        if dates := dates_file(os.environ):
            with suppress(OSError):
                status = dates.stat()
                stamps[dates] = (status.st_mtime_ns, status.st_size)
        return stamps

    def _watch(self, listener: socket.socket, server: uvicorn.Server) -> None:
        while not self._stopped.wait(WATCH_S):
            stamps = self._read_stamps()
            if stamps == self._last_stamps:
                continue
            if self._stopped.wait(SETTLE_S) or stamps != self._read_stamps():
                continue  # The server is stopping, or the files are still being written.
            self._last_stamps = stamps
            if problem := self._try_start():
                _log.warning("the policies have changed, but the console keeps those that it has loaded: %s", problem)
            elif stamps == self._read_stamps() and not self._stopped.is_set():
                _log.warning("the policies have changed: the console restarts to use them")
                self._next_listener = os.dup(listener.fileno())
                server.config.timeout_graceful_shutdown = FINISH_S
                server.should_exit = True
                return

    def _try_start(self) -> str:
        """Return why the server could not restart, or an empty string."""
        if os.name != "posix":
            return "restart it to use the new ones"
        try:
            environment = {**os.environ, _TRIAL_VARIABLE: "1"}
            command = _own_command()
            trial = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, timeout=TRIAL_S, check=False)
        except (OSError, subprocess.TimeoutExpired) as error:
            return f"a trial start failed ({type(error).__name__})"
        return f"a trial start failed:\n{trial.stderr.decode(errors='replace').strip()}" if trial.returncode else ""
