"""The real three-node cluster of `shared/lab`: why it cannot be started here, and the lock that lets one run use it at a time."""

from __future__ import annotations

import fcntl
import os
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from prerequisites import program, require

TOOLS = "pacemakerd corosync crm_mon crm_resource crm_standby crm_attribute cibadmin ip nsenter unshare pgrep"
SYSTEM = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"


def cluster_script(shared: Path) -> Path:
    """The script that starts the cluster; skips where there is none, and fails in CI where it cannot run."""
    script = shared / "lab" / "three-node-cluster"
    if not script.is_file():
        pytest.skip("the script that starts a cluster is not in `shared`")
    require(os.geteuid() == 0, "starting cluster nodes needs root: run the tests as root")
    tools = {name: program(name) for name in TOOLS.split()}
    tried = subprocess.run([tools["unshare"], "--net", "--mount", "--uts", "--pid", "--fork", "true"], capture_output=True, text=True)
    require(tried.returncode == 0, f"cannot create namespaces ({tried.stderr.strip()}): use a virtual machine or a privileged container")
    return script


@contextmanager
def alone() -> Iterator[None]:
    """The cluster uses fixed addresses and folders: one run of it at a time on this machine."""
    with (Path(tempfile.gettempdir()) / f"supportable-lab-{os.geteuid()}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
