"""The real three-node cluster: its prerequisites, and a lock that allows one run at a time."""

import fcntl
import json
import os
import re
import subprocess
import sys
import tarfile
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import time_machine

from prerequisites import INPUTS, program, require

TOOLS = "pacemakerd corosync crm_mon crm_resource crm_standby crm_attribute cibadmin ip nsenter unshare pgrep"
SYSTEM = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
COMMAND = Path(sys.executable).parent / "supportable"
HANG_SECONDS = 300
"""On a busy machine, an sos report can take more than 90 seconds."""


def cluster_script() -> Path:
    """Return the script that starts the cluster. If it cannot run, skip the test, or fail in CI."""
    script = INPUTS / "three-node-cluster"
    require(os.geteuid() == 0, "starting cluster nodes needs root: run the tests as root")
    tools = {name: program(name) for name in TOOLS.split()}
    tried = subprocess.run([tools["unshare"], "--net", "--mount", "--uts", "--pid", "--fork", "true"], capture_output=True, text=True)
    require(tried.returncode == 0, f"cannot create namespaces ({tried.stderr.strip()}): use a virtual machine or a privileged container")
    return script


@contextmanager
def alone() -> Iterator[None]:
    """Hold a machine-wide lock, because the cluster uses fixed addresses and folders."""
    with (Path(tempfile.gettempdir()) / f"supportable-lab-{os.geteuid()}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield


class Cluster:
    """Runs commands on the cluster's nodes, controls its network links, and collects bundles."""

    def __init__(self, script: Path, folder: Path) -> None:
        self.script, self.folder = script, folder
        self.environment = {
            **os.environ,
            "PATH": f"{os.environ['PATH']}:{SYSTEM}",
            "SUPPORTABLE_LAB": str(folder / "state"),
        }

    def run(self, *arguments: object, check: bool = True) -> str:
        done = subprocess.run(
            [self.script, *map(str, arguments)], env=self.environment, capture_output=True, text=True, timeout=HANG_SECONDS, check=False
        )
        assert done.returncode == 0 or not check, (arguments, done.stdout, done.stderr)
        return done.stdout

    def wait(self, node: int, wanted: str) -> None:
        """Wait until `crm_mon` on a node shows a text."""
        for _ in range(120):
            if re.search(wanted, self.run("on", node, "crm_mon", "-1", check=False)):
                return
            time.sleep(0.25)
        pytest.fail(f"node {node} never showed {wanted}: {self.run('on', node, 'crm_mon', '-1', check=False)}")

    def fence(self, enabled: bool) -> None:
        self.run("on", 1, "crm_attribute", "--name", "stonith-enabled", "--update", str(enabled).lower())

    def link(self, node: int, state: str) -> None:
        subprocess.run(["ip", "link", "set", f"labv{node}", state], env=self.environment, check=True, timeout=10)

    def sos_report(self, name: str, node: int) -> Path:
        """Run sos with named plugins only, because those for clouds may call metadata addresses."""
        folder = self.folder / f"{name}-sos"
        folder.mkdir()
        self.run(
            "on", node, program("sos"), "report", "--batch", "--no-env-vars", "-o", "pacemaker,corosync,release,dpkg", "--tmp-dir", folder
        )
        return next(folder.glob("*.tar.?z"))

    def crm_report(self, name: str, node: int) -> Path:
        """Run `crm report` for this node alone."""
        since = time.strftime("%Y-%m-%d %H:%M", time.localtime(time_machine.escape_hatch.time.time() - 3600))
        self.run("on", node, "mkdir", "-p", "/var/log/crmsh")
        self.run("on", node, program("crm"), "report", "-S", "-f", since, self.folder / f"{name}-crm")
        return next(self.folder.glob(f"{name}-crm.tar*"))

    def collect(self, name: str, *nodes: int) -> list[Path]:
        """Collect on these nodes at once; return their bundles.

        On a busy machine, Pacemaker's own `crm_mon` can fail just after the loss of a node. Then collect again, as a user would.
        """
        for _ in range(5):
            places = self._collect_once(name, nodes)
            failures = [reason for place in places for reason in _failures_of_crm_mon(place)]
            if not failures:
                return places
            for place in places:
                place.unlink()
            time.sleep(5)
        pytest.fail(f"`crm_mon` keeps failing: {failures}")

    def _collect_once(self, name: str, nodes: tuple[int, ...]) -> list[Path]:
        places = [self.folder / f"{name}-{node}.tar.gz" for node in nodes]
        running = [
            subprocess.Popen(
                [self.script, "on", str(node), COMMAND, "collect", "-o", place], env=self.environment, stdout=subprocess.PIPE, text=True
            )
            for node, place in zip(nodes, places, strict=True)
        ]
        for process in running:
            printed, _ = process.communicate(timeout=60)
            assert process.returncode in (0, 10), printed
        return places


def _failures_of_crm_mon(bundle: Path) -> list[str]:
    with tarfile.open(bundle) as archive:
        (name,) = (name for name in archive.getnames() if name.endswith("MANIFEST.json"))
        items = json.load(archive.extractfile(name))["items"]
    return [item["reason"] for item in items if item["name"].endswith("crm_mon.xml") and item["outcome"] != "collected"]
