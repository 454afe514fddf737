"""The `__main__.py` of supportable.pyz: shiv's own, but it also works where the home folder cannot be written.

The Python of an old node must be able to parse it, so it has only the syntax of Python 3.4.
"""

import os
import sys

if sys.version_info < (3, 14):  # noqa: UP036
    sys.exit(
        "supportable needs Python 3.14 or later; to collect on this machine, run the script"
        " that `supportable collect --shell > collect.sh` writes on another one."
    )

from _bootstrap import bootstrap

try:
    bootstrap()
except OSError as error:  # from unpacking: the command reports its own errors
    import subprocess
    import tempfile

    problem = "supportable: cannot unpack into " + (os.environ.get("SHIV_ROOT") or "~/.shiv") + ": " + str(error.strerror)
    if os.environ.get("SHIV_ROOT"):
        sys.exit(problem + "\nhint: set SHIV_ROOT to a folder that you can write to")
    sys.stderr.write(problem + "; using a temporary folder (set SHIV_ROOT to a writable folder to unpack only once)\n")
    try:
        with tempfile.TemporaryDirectory(prefix="supportable-") as root:
            code = subprocess.run([sys.executable] + sys.argv, env=dict(os.environ, SHIV_ROOT=root)).returncode  # noqa: RUF005
    except OSError:
        sys.exit("supportable: there is no writable temporary folder either\nhint: set SHIV_ROOT to a folder that you can write to")
    except KeyboardInterrupt:
        code = 130
    sys.exit(code)
