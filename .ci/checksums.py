"""Prints the SHA-256 of files in the format of `sha256sum`, which not every system has."""

import hashlib
import sys
from pathlib import Path

for name in sys.argv[1:]:
    sys.stdout.write(f"{hashlib.sha256(Path(name).read_bytes()).hexdigest()}  {name}\n")
