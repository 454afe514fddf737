"""Says what to install if this Python cannot set up `.venv`. It runs on older versions too."""

import sys
from importlib.util import find_spec

OLDEST = (3, 14)
version = f"{sys.version_info.major}.{sys.version_info.minor}"

if sys.version_info < OLDEST:
    sys.exit(f"supportable needs Python 3.14 or later, this is {version}; specify another with `make PYTHON=...`")
# Debian and Ubuntu ship `venv` with Python, but the part of it that installs pip in a separate package.
if find_spec("venv") is None or find_spec("ensurepip") is None:
    sys.exit(f"This Python cannot create a virtual environment. On Debian and Ubuntu, run `sudo apt install python{version}-venv`.")
