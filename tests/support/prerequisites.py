"""What some tests need besides Python. Without it they skip with one line that says how to install it, and fail when CI=true.

Look for programs only through this module, which also checks that the test belongs to `make test-system`.
"""

import os
import shutil
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType

import pytest

from real_evidence import FOLDER, find_complete_folder, read_manifest

INPUTS = Path(__file__).parents[1] / "inputs"
SHARED = Path(__file__).parents[3] / "shared"
_COMPLETE_EVIDENCE = find_complete_folder(read_manifest(), FOLDER, SHARED / "evidence")
HAS_EVIDENCE = _COMPLETE_EVIDENCE is not None
EVIDENCE = _COMPLETE_EVIDENCE or FOLDER
NO_EVIDENCE = "the real evidence is missing or incomplete: run `make evidence`"
needs_evidence = pytest.mark.skipif(not HAS_EVIDENCE, reason=NO_EVIDENCE)
"""For a test that reads `EVIDENCE` without the fixture `evidence_folder`, such as for its parameters."""
needs_postgresql = pytest.mark.system("needs PostgreSQL")
needs_spark = [pytest.mark.system("needs Spark"), pytest.mark.xdist_group("spark")]
POSTGRESQL = pytest.param("postgresql", marks=needs_postgresql)
"""A parameter for which a test asks for the fixture `server` while it runs."""

programs_are_allowed = True
"""False while a test of `make test` runs."""
programs_are_postponed = False
"""True in `make test-cheap`."""
POSTPONED = "needs a program, so `make test-slow` runs it next"
requests_for_programs = 0
"""How often tests have asked for a program."""

PACKAGES = {
    "ansible-core": ["ansible-playbook"],
    "bash": ["bash"],
    "busybox": ["busybox"],
    "chromium fonts-liberation": ["chromium"],
    "crmsh": ["crm"],
    "curl": ["curl"],
    "dash": ["dash"],
    "default-jre-headless": ["java"],
    "fish": ["fish"],
    "gawk": ["gawk"],
    "git": ["git"],
    "groff-base": ["groff"],
    "mariadb-server-core mariadb-client-core galera-4": ["mariadbd", "mariadb", "mariadb-install-db", "libgalera_smm.so"],
    "mawk": ["mawk"],
    "openssh-server": ["sshd", "ssh", "ssh-keygen"],
    "pacemaker corosync pacemaker-cli-utils iproute2 procps": [
        *("pacemakerd", "corosync", "cibadmin", "crm_attribute", "crm_mon", "crm_resource", "crm_standby", "ip", "pgrep"),
        "crm_simulate",
        "stonith_admin",
    ],
    "patch": ["patch"],
    "patroni python3-pysyncobj postgresql": ["patroni", "postgres"],
    "pcs": ["pcs"],
    "pgbouncer": ["pgbouncer"],
    "shellcheck": ["shellcheck"],
    "sosreport": ["sos"],
    "strace": ["strace"],
    "systemd": ["systemd-analyze"],
    "util-linux mount": ["mount", "nsenter", "runuser", "unshare"],
    "wine wine64 wine64-preloader": ["wine", "wineserver"],
    "zsh": ["zsh"],
}
"""Debian packages, and the programs and files in them that tests ask for. `.ci/run` must install each of these packages."""
_CONDA_PACKAGES = {"pwsh": "powershell", "node": "nodejs", "npm": "nodejs"}
_PACKAGES_OF = {name: packages for packages, names in PACKAGES.items() for name in names} | _CONDA_PACKAGES


def require[T](found: T | None, reason: str) -> T:
    """Return `found`. If it is false, skip the test, or fail it in CI; `reason` says what is missing and how to get it."""
    if found:
        return found
    if os.environ.get("CI") == "true":
        pytest.fail(reason, pytrace=False)
    pytest.skip(reason, allow_module_level=True)


def check_system_marker(needed: str) -> None:
    """Fail a test of `make test` that needs a program, also on a machine that has it. Postpone one of `make test-cheap`."""
    global requests_for_programs
    requests_for_programs += 1
    if not programs_are_allowed:
        pytest.fail(f'`make test` needs only Python: add `@pytest.mark.system("needs {needed}")`')
    if programs_are_postponed:
        pytest.skip(POSTPONED, allow_module_level=True)


def library(name: str) -> ModuleType:
    """Import a library that only `make test-system` installs."""
    package = name.partition(".")[0]
    require(find_spec(package), f"`{package}` is not installed: pip install --editable '.[dev]'")
    return import_module(name)


def program(name: str, *other_names: str) -> str:
    """Return the path of a program on PATH, or in the `sbin` folder beside one of its `bin` folders."""
    check_system_marker(name)
    folders = os.get_exec_path()
    path = os.pathsep.join([*folders, *(str(Path(folder).with_name("sbin")) for folder in folders if Path(folder).name == "bin")])
    return require(next(filter(None, (shutil.which(word, path=path) for word in (name, *other_names))), None), _missing(name))


def system_file(pattern: str) -> Path:
    """Return the last file that an absolute glob pattern matches, for what a package installs outside PATH."""
    check_system_marker(Path(pattern).name)
    return require(max(Path("/").glob(pattern.lstrip("/")), default=None), _missing(Path(pattern).name))


def windows_python() -> Path:
    """Return the folder into which `.ci/windows_python` has installed the Windows build of Python."""
    check_system_marker("python.exe")
    folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "supportable-ci" / "windows-python"
    require((folder / "installed").is_file(), "the Windows build of Python is not installed: run .ci/windows_python")
    return folder


def _missing(name: str) -> str:
    installer = "micromamba install --channel conda-forge" if name in _CONDA_PACKAGES else "apt-get install"
    return f"`{name}` is not installed: {installer} {_PACKAGES_OF[name]}"
