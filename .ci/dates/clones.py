"""Gives the scripts beside it a git clone of a public repository: the contributor's own, or a new one in `build/clones/`."""

import shutil
import subprocess
from pathlib import Path

from supportable.authoring.sources.checkouts import Checkout, checkout_of, find_checkouts
from supportable.errors import SupportableError

ROOT = Path(__file__).parents[2]
ENDOFLIFE = "endoflife-date/endoflife.date"


def open_clone(repository: str, clones: Path | None) -> Checkout:
    """Return the clone of a repository in the folder `clones`, or without one, download its last commit from GitHub."""
    address = f"https://github.com/{repository}"
    if clones:
        if clone := checkout_of(repository, find_checkouts(clones)):
            return clone
        raise SupportableError(f"`{clones}` has no clone of {repository}", hint=f"run `git -C {clones} clone {address}`")
    folder = ROOT / "build" / "clones" / repository
    shutil.rmtree(folder, ignore_errors=True)
    if subprocess.run(["git", "clone", "--quiet", "--bare", "--depth=1", address, folder], check=False).returncode:
        raise SupportableError(f"{address} could not be cloned", hint="without access to GitHub, name a folder of clones: `CLONES=FOLDER`")
    return Checkout(folder)
