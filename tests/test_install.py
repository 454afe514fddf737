"""A wheel built from a git address contains every file that the program reads, and works without a checkout."""

import ast
import os
import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import pytest

from prerequisites import program

ROOT = Path(__file__).parents[1]
SYSTEMS = {
    "Exchange SE DAG on Windows Server 2022, physical": "Supported by Microsoft",
    "SQL Server 2022 failover cluster instance on Windows Server 2022, physical": "Supported by Microsoft",
    "RHEL 9 HA cluster without fencing": "Not supported by Red Hat",
    "SLES 15 SP7 HA cluster, physical, SBD on a shared disk": "Supported by SUSE",
}


def run(*arguments: object, **environment: str) -> str:
    """Run Python, and return what it prints."""
    variables = {"PATH": os.environ["PATH"], "HOME": os.environ["HOME"], "SUPPORTABLE_PACKS": "", "PIP_COMPILE": "0", **environment}
    variables |= {name: os.environ[name] for name in os.environ if name.startswith("PIP_")}
    done = subprocess.run([sys.executable, *map(str, arguments)], capture_output=True, text=True, env=variables, timeout=600)
    assert done.returncode in (0, 10, 11), done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def wheel(tmp_path_factory) -> Path:
    """The wheel of the last commit."""
    program("git")
    folder = tmp_path_factory.mktemp("wheel")
    run("-m", "pip", "wheel", "--quiet", "--no-deps", "--wheel-dir", folder, f"git+file://{ROOT}")
    return next(folder.glob("*.whl"))


@pytest.mark.system("builds a wheel")
def test_the_wheel_has_every_file_that_the_program_reads(wheel):
    """Packs, names, schemas, templates and the script for Windows: every tracked file below `src` is in the wheel."""
    tracked = subprocess.run(["git", "ls-tree", "-r", "--name-only", "HEAD", "src"], cwd=ROOT, capture_output=True, text=True, check=True)
    wanted = {name.removeprefix("src/") for name in tracked.stdout.splitlines()}

    with ZipFile(wheel) as archive:
        names = set(archive.namelist())
    assert wanted - names == set()
    assert [name for name in names if name.endswith("share/man/man1/supportable.1")] != []


@pytest.fixture(scope="module")
def site(wheel, tmp_path_factory) -> Path:
    """A folder into which the wheel is installed."""
    folder = tmp_path_factory.mktemp("site")
    run("-m", "pip", "install", "--quiet", "--no-deps", "--target", folder, wheel)
    return folder


@pytest.mark.system("builds a wheel")
def test_the_installed_wheel_answers(site, tmp_path):
    """It answers questions about Exchange, SQL Server, RHEL and SLES without using the checkout."""
    installed = {"PYTHONPATH": str(site), "SUPPORTABLE_CACHE": str(tmp_path)}
    started = "import supportable; print(supportable.__file__)"

    assert run("-c", started, **installed).startswith(str(site))
    for words, headline in SYSTEMS.items():
        printed = run("-m", "supportable", "ask", words, "--quiet", "--as-of", "2026-12-18", **installed)
        assert headline in printed, words


@pytest.mark.system("builds a wheel")
def test_the_first_run_after_installing_parses_no_pack(site, tmp_path):
    """With an empty cache, `ask` answers from the wheel's prebuilt packs."""
    script = "import sys; from supportable.cli import main; main(['ask', 'RHEL 9 HA cluster without fencing']); print(*sys.modules)"
    printed = run("-c", script, PYTHONPATH=str(site), SUPPORTABLE_CACHE=str(tmp_path))

    assert "Not supported by Red Hat" in printed
    assert {"supportable.policy.parsing.parse", "supportable.policy.parsing.parse_vocabulary"}.isdisjoint(printed.split())


def test_an_older_python_gets_a_clear_message():
    """Any `python3` may start the single file, so the first files that it reads use old syntax and name the shell script."""
    for name, oldest in ((".ci/single_file_main.py", (3, 4)), ("src/supportable/__init__.py", (3, 6))):
        text = (ROOT / name).read_text()
        ast.parse(text, feature_version=oldest)
        script = f"import sys; sys.version_info = (3, 6, 15)\n{text}"
        done = subprocess.run([sys.executable, "-I", "-S", "-c", script], capture_output=True, text=True, timeout=60)

        assert (done.returncode, done.stdout, done.stderr.count("\n")) == (1, "", 1)
        assert "needs Python 3.14 or later" in done.stderr and "`supportable collect --shell" in done.stderr
