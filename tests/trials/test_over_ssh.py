"""Commands over SSH, through a real OpenSSH server on this machine's loopback."""

import getpass
import os
import signal
import socket
import subprocess
import time
from pathlib import Path

import pytest

from lab_runs import NOTE, gone, performed
from prerequisites import program
from supportable.trials.trial import APPEARED


@pytest.fixture
def host(tmp_path, monkeypatch):
    """A real sshd with its own keys. `ssh` on PATH is the real client, configured for that server and its keys."""
    server, client = program("sshd"), program("ssh")
    if os.geteuid() == 0:
        Path("/run/sshd").mkdir(exist_ok=True)
    home = tmp_path / "ssh"
    home.mkdir(mode=0o700)
    for name in ("host", "user"):
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", home / name], check=True)
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        port = free.getsockname()[1]
    (home / "sshd_config").write_text(
        f"ListenAddress 127.0.0.1:{port}\nHostKey {home}/host\nAuthorizedKeysFile {home}/user.pub\nStrictModes no\n"
        f"PidFile none\nUsePAM no\nPasswordAuthentication no\nPermitRootLogin prohibit-password\n"
    )
    (home / "known").write_text(f"[127.0.0.1]:{port} {(home / 'host.pub').read_text()}")
    (home / "config").write_text(
        f"Host box\n  HostName 127.0.0.1\n  Port {port}\n  User {getpass.getuser()}\n  IdentityFile {home}/user\n  IdentitiesOnly yes\n"
        f"  UserKnownHostsFile {home}/known\n"
    )
    (home / "bin").mkdir()
    (home / "bin" / "ssh").write_text(f'#!/bin/sh\nexec {client} -F {home}/config "$@"\n')
    (home / "bin" / "ssh").chmod(0o755)
    monkeypatch.setenv("PATH", f"{home}/bin:{os.environ['PATH']}")
    with (home / "log").open("w") as log:
        process = subprocess.Popen([server, "-D", "-e", "-f", home / "sshd_config"], stderr=log)
        for _ in range(200):
            if subprocess.run(["ssh", "-o", "BatchMode=yes", "box", "true"], capture_output=True).returncode == 0:
                break
            time.sleep(0.05)
        else:
            process.kill()
            pytest.fail(f"the SSH server lets nobody in: {(home / 'log').read_text()}")
        yield "box"
        process.terminate()
        process.wait()


def over_ssh(host, lab, **steps: str) -> dict[str, dict[str, str]]:
    return {"a": {"host": host, "folder": str(lab.folder), **steps}}


@pytest.mark.system("needs OpenSSH")
def test_a_trial_is_performed_on_the_host(host, lab):
    """Quotes, variables, exit codes and outputs come through unchanged; the command runs in `folder` and gets no input."""
    lab.write(
        over_ssh(
            host,
            lab,
            variables='{TEXT: "it\'s $HOME; a \\"b\\""}',
            trigger='cat; printf \'%s|\' "$TEXT" \'a  b\' "$PWD" "${SSH_CONNECTION:+over ssh}"',
            probe="echo no >&2; exit 1",
        )
    )
    (trial,) = performed(lab, enough=1)

    assert trial.outcome == APPEARED
    assert (lab.out / "trials/0001-a/trigger.stdout.txt").read_text() == f'it\'s $HOME; a "b"|a  b|{lab.folder}|over ssh|'
    assert (lab.out / "trials/0001-a/probe.stderr.txt").read_text() == "no\n"


@pytest.mark.system("needs OpenSSH")
def test_a_time_limit_kills_the_remote_processes(host, lab):
    """Processes that the command started on the host are killed, not just the connection."""
    marker = f"7{os.getpid()}.25"
    steps = over_ssh(host, lab, trigger=f"sleep {marker} & sleep {marker}; true", probe="exit 1", tear_down=NOTE.format("down"))
    lab.write(steps, "time_limits_s: {trigger: 2}\n")
    (trial,) = performed(lab, enough=1)

    assert trial.reason == "`trigger` reached its time limit of 2 s"
    assert gone(marker)
    assert lab.log == ["down a 1"]


@pytest.mark.system("needs OpenSSH")
def test_a_killed_run_leaves_no_command_on_the_host(host, lab):
    """`kill -9` of the run ends the remote command; a second run tears down and continues."""
    marker = f"8{os.getpid()}.25"
    slow = f"if [ ! -e once ]; then touch once; sleep {marker}; fi"
    lab.write(over_ssh(host, lab, trigger=slow, probe="exit 1", tear_down=NOTE.format("down")))
    process = lab.start()
    while not (lab.folder / "once").exists():
        time.sleep(0.02)
    process.send_signal(signal.SIGKILL)
    process.communicate(timeout=30)

    assert gone(marker)
    assert "all 3" in lab.run()
    assert lab.log == ["down a 1", "down a 1", "down a 2", "down a 3"]


@pytest.mark.system("needs OpenSSH")
def test_an_unreachable_host_and_a_missing_folder_give_no_outcome(host, lab):
    """Neither is evidence about the issue. The reason distinguishes them, and the error output of `ssh` is saved."""
    lab.write({"a": {"host": f"nobody@{host}", "trigger": "true", "probe": "exit 0"}})
    (trial,) = performed(lab, enough=1)
    assert trial.reason == "`trigger` could not be reached: `ssh nobody@box` ended with exit code 255"
    assert (lab.out / "trials/0001-a/trigger.stderr.txt").read_text()

    lab.out = lab.folder / "other"
    lab.write({"a": {"host": host, "folder": "/no/such", "trigger": "true", "probe": "exit 0"}})
    (trial,) = performed(lab, enough=1)
    assert trial.reason == "`trigger` ended with exit code 125"


def test_a_missing_ssh_gives_no_outcome(lab, monkeypatch, tmp_path):
    """Without an `ssh` program the trial has no outcome and says so."""
    monkeypatch.setenv("PATH", str(tmp_path))
    lab.write({"a": {"host": "box", "trigger": "true", "probe": "exit 0"}})
    (trial,) = performed(lab, enough=1)

    assert trial.reason == "`trigger` could not be started: No such file or directory"
