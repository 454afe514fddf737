"""`make quick`: runs the tests of the folders that changed, by the table in tests/README.md. Its arguments go to pytest."""

import re
import shlex
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).parents[1]
SOURCE = "src/supportable/"
HEADING = "\n## Which tests to run\n"
QUICK_SET = ["-m", "quick and not system"]
NO_TESTS_FOUND = 5  # An exit code of pytest.


class Row(NamedTuple):
    """What to run after a change to one folder."""

    tests: list[str]
    sweeps: list[str]


def main(options: list[str]) -> int:
    """Print and run each command, and name the sweeps that remain. Return 1 if a test failed."""
    changed = list_changed_files()
    print(f"Changed files: {len(changed)}. tests/README.md says which tests follow from them.")
    has_failed = False
    for arguments in choose_runs(changed):
        print(shlex.join(["pytest", *arguments]), flush=True)
        code = subprocess.call([sys.executable, "-m", "pytest", *options, *arguments], cwd=ROOT)
        has_failed |= code not in (0, NO_TESTS_FOUND)
    table = read_table()
    sweeps = [name for file in changed if (row := find_row(file, table)) for name in row.sweeps]
    if sweeps:
        print(f"Before a merge, also run: make sweep SWEEP='{' '.join(dict.fromkeys(sweeps))}'")
    return int(has_failed)


def list_changed_files() -> list[str]:
    """Return the files that differ from the merge base with main, committed or not. Without git or that branch, there are none."""
    try:
        tracked = run_git("diff", "-z", "--name-only", "--no-renames", "--relative", "--merge-base", "main")
        untracked = run_git("ls-files", "-z", "--others", "--exclude-standard")
    except OSError, subprocess.CalledProcessError:
        return []
    return sorted(filter(None, (tracked + untracked).split("\0")))


def run_git(*arguments: str) -> str:
    """Return what git prints."""
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, encoding="utf-8", check=True).stdout


def choose_runs(changed: list[str]) -> list[list[str]]:
    """Return the arguments of each run of pytest. A folder runs only its fast tests, and a file its system tests too."""
    table = read_table()
    paths: set[str] = set()
    needs_quick_set = not changed
    for file in changed:
        if Path(file).full_match("tests/**/test_*.py") and (ROOT / file).exists():
            paths.add(file)
        elif row := find_row(file, table):
            paths.update(row.tests)
        else:
            needs_quick_set = True
        if Path(file).full_match(f"{SOURCE}*/**/*.py"):
            paths.add(Path(file).parent.as_posix())  # For its doctests.
    folders = sorted(path for path in paths if (ROOT / path).is_dir())
    files = sorted(path for path in paths if (ROOT / path).is_file())

    runs = [QUICK_SET] if needs_quick_set else []
    if folders:
        repeated = [file for file in files if any(map(Path(file).is_relative_to, folders))]
        runs.append(["-m", "not system", *folders, *(f"--ignore={file}" for file in repeated)])
    if files:
        runs.append(files)
    return runs


def find_row(file: str, table: dict[str, Row]) -> Row | None:
    """Return the row of the closest folder around a file."""
    matches = [path for path in table if file.removeprefix(SOURCE).startswith(path)]
    return table[max(matches, key=len)] if matches else None


def read_table() -> dict[str, Row]:
    """Return the rows by each path in their first column. Only the words in backticks count."""
    _, text = (ROOT / "tests" / "README.md").read_text(encoding="utf-8").split(HEADING)
    section = text.partition("\n## ")[0]
    table: dict[str, Row] = {}
    for line in section.splitlines():
        if line.startswith("| `"):
            paths, tests, sweeps = (" ".join(re.findall("`(.+?)`", cell)).split() for cell in line.strip("|").split("|"))
            table |= dict.fromkeys(paths, Row(tests, sweeps))
    return table


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
