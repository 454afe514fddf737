"""Builds dist/supportable.pyz from the wheel in dist/. The same wheel gives the same bytes in any folder."""

import shutil
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

MAIN = Path(__file__).with_name("single_file_main.py")
TARGET = Path("dist/supportable.pyz")

with tempfile.TemporaryDirectory() as folder:
    site, packed = Path(folder, "site"), Path(folder, "packed.pyz")
    install = ["install", "--quiet", "--disable-pip-version-check", "--no-compile", "--constraint", "constraints.txt", "--target", site]
    subprocess.run([sys.executable, "-m", "pip", *install, *Path("dist").glob("*.whl")], check=True)
    # These hold the builder's paths, or checksums of files that do. Nothing reads them at run time.
    shutil.rmtree(site / "bin")
    for file in (*site.glob("*.dist-info/direct_url.json"), *site.glob("*.dist-info/RECORD")):
        file.unlink()
    pack = ["--reproducible", "--entry-point", "supportable.cli:run", "--site-packages", site, "--output-file", packed]
    subprocess.run([sys.executable, "-m", "shiv", *pack], check=True)

    with zipfile.ZipFile(packed) as source, TARGET.open("wb") as file:
        file.write(b"#!/usr/bin/env python3\n")
        with zipfile.ZipFile(file, "w") as target:
            for member in sorted(source.infolist(), key=lambda member: member.filename):
                target.writestr(member, MAIN.read_bytes() if member.filename == "__main__.py" else source.read(member))
TARGET.chmod(0o755)
