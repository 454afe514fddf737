"""The `__main__.py` of supportable.pyz: shiv's own, but it also works where the home folder cannot be written."""

import os
import sys

from _bootstrap import bootstrap

try:
    bootstrap()
except OSError as error:  # from unpacking: the command reports its own errors
    import subprocess
    import tempfile

    problem = f"supportable: cannot unpack into {os.environ.get('SHIV_ROOT') or '~/.shiv'}: {error.strerror}"
    if os.environ.get("SHIV_ROOT"):
        sys.exit(f"{problem}\nhint: set SHIV_ROOT to a folder that you can write to")
    sys.stderr.write(f"{problem}; using a temporary folder (set SHIV_ROOT to a writable folder to unpack only once)\n")
    try:
        with tempfile.TemporaryDirectory(prefix="supportable-") as root:
            code = subprocess.run([sys.executable, *sys.argv], env={**os.environ, "SHIV_ROOT": root}).returncode
    except OSError:
        sys.exit("supportable: there is no writable temporary folder either\nhint: set SHIV_ROOT to a folder that you can write to")
    except KeyboardInterrupt:
        code = 130
    sys.exit(code)
