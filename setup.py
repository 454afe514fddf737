"""Adds one step to the build: parsing and compiling the packs (`supportable.cli.prebuild`). Everything else is in pyproject.toml."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from setuptools import setup
from setuptools.command.build_py import build_py


class BuildWithPacks(build_py):
    """Prebuilds in the copy that becomes the wheel, or in the checkout for an editable installation."""

    def run(self) -> None:
        super().run()
        root = Path("src" if self.editable_mode else self.build_lib).resolve()
        prebuilt = root / "supportable" / "prebuilt"
        # A checkout is installed again for each extra, and keeps what is still up to date.
        if not self.editable_mode:
            shutil.rmtree(prebuilt, ignore_errors=True)
        environment = {**os.environ, "SUPPORTABLE_CACHE": str(prebuilt), "PYTHONHASHSEED": "0", "PYTHONDONTWRITEBYTECODE": "1"}
        # A checkout with a mistake in a pack must still install, or nobody could run `policy lint` on it.
        subprocess.run([sys.executable, "-m", "supportable.cli.prebuild"], cwd=root, env=environment, check=not self.editable_mode)


setup(cmdclass={"build_py": BuildWithPacks})
