"""The Windows build of Python under Wine, with this checkout in a virtual environment.

Wine is not Windows: see docs/reference/command.md.
"""

import os
import shutil
import subprocess
import sysconfig
from pathlib import Path

from prerequisites import program, windows_python

SOURCE = Path(__file__).parents[2] / "src"
_QUIET = {"stdin": subprocess.DEVNULL, "stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
_PIPES = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}


def windows_path(path: Path) -> str:
    """Wine shows the whole file system as drive Z."""
    return "Z:" + str(path).replace("/", "\\")


class Wine:
    """A Wine of its own in a folder. `profile` and `local` are the user's USERPROFILE and LOCALAPPDATA."""

    def __init__(self, folder: Path) -> None:
        self._wine, self._server, installed = program("wine"), program("wineserver"), windows_python()
        self._prefix = folder / "prefix"
        self._variables = {
            "PATH": os.environ["PATH"],
            "HOME": str(folder),
            "LC_ALL": "C.UTF-8",
            "WINEPREFIX": str(self._prefix),
            "WINEDEBUG": "-all",
            "WINEPATH": windows_path(installed / "Library" / "bin"),
            # No download of Mono or Gecko, and no debugger. NumPy needs Microsoft's ucrtbase, which conda-forge ships.
            "WINEDLLOVERRIDES": "mscoree=;mshtml=;ucrtbase=n,b;winedbg.exe=d;winemenubuilder.exe=d",
            "PYTHONPYCACHEPREFIX": windows_path(folder / "bytecode"),
            "OPENBLAS_NUM_THREADS": "1",
        }
        self._prefix.mkdir()
        # Wine's services keep the pipes of the program that starts them, so start them without any, and keep them running.
        for command in ([self._server, "--persistent=120"], [self._wine, "wineboot", "--init"], [self._wine, "winecfg", "-v", "win10"]):
            subprocess.run(command, env=self._variables, check=True, timeout=300, **_QUIET)
        (self.profile,) = (user for user in (self._prefix / "drive_c" / "users").iterdir() if user.name != "Public")
        self.local = self.profile / "AppData" / "Local"
        self._python = installed / "python.exe"
        self._install(folder / "venv")

    def _install(self, environment: Path) -> None:
        # Wine 8 lacks `CopyFile2`, and Python copies without it.
        make_venv = "import _winapi; del _winapi.CopyFile2; import venv; venv.main()"
        made = self.python("-c", make_venv, "--without-pip", "--system-site-packages", windows_path(environment))
        assert made.returncode == 0, made
        self._python, packages = environment / "Scripts" / "python.exe", environment / "Lib" / "site-packages"
        (packages / "supportable.pth").write_text(windows_path(SOURCE))
        for metadata in Path(sysconfig.get_path("purelib")).glob("supportable-*.dist-info"):
            shutil.copytree(metadata, packages / metadata.name)

    def start(self, *arguments: str, cwd: Path | None = None, **variables: str) -> subprocess.Popen[str]:
        """Start Python. Its streams are pipes, because it cannot use files that Linux opened."""
        command, environment = [self._wine, self._python, *arguments], self._variables | {"PYTHONIOENCODING": "utf-8"} | variables
        return subprocess.Popen(command, cwd=cwd or self._prefix, env=environment, encoding="utf-8", **_PIPES)

    def python(self, *arguments: str, cwd: Path | None = None, **variables: str) -> subprocess.CompletedProcess[str]:
        """Run Python to its end."""
        with self.start(*arguments, cwd=cwd, **variables) as process:
            try:
                output, errors = process.communicate(timeout=300)
            finally:
                process.kill()
        return subprocess.CompletedProcess(arguments, process.returncode, output, errors)

    def close(self) -> None:
        """End the programs of this Wine, and remove its 700 MB."""
        for option in ("--kill", "--wait"):
            subprocess.run([self._server, option], env=self._variables, timeout=60, **_QUIET)
        shutil.rmtree(self._prefix)
