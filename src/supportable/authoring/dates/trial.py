"""A script that tries to load all packs of rules with new dates, before `policy update --dates` installs them.

`commands.py` runs it as `python -m ... TODAY PACK...`, and names the file with the dates in an environment variable. If a pack does
not load, it prints the first problem and exits with 1. Otherwise it has filled the cache, so the next check is as fast as usual.
"""

import gc
import os
import sys
from pathlib import Path

from supportable.errors import PackError
from supportable.files.cache import cache_folder
from supportable.policy.cache import Cache
from supportable.policy.folders.pack_files import pack_folders
from supportable.policy.load import load_all_packs


def main(today: str, *packs: str) -> str | None:
    """Return the first problem, if there is one."""
    gc.disable()
    cache = cache_folder(os.environ)
    try:
        load_all_packs(packs, (), cache)
    except PackError as error:
        return f"{error.problems[0].place}: {error.problems[0].message}"
    Cache(cache).save_prechecks(pack_folders(tuple(map(Path, packs))), today, today)
    return None


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
