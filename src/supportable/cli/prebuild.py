"""Fills the package's `prebuilt` folder, so that the first run on a machine need not parse and compile the packs.

The build runs this (`setup.py`). In a checkout, `python -m supportable.cli.prebuild` rebuilds the entries that an edit has outdated. Until
then they are ignored and rebuilt in the user's cache.

Entries are keyed by the contents of packs and code, and are never committed.
"""

import gc
import os
import subprocess
import sys

from supportable.evidence.phrases.phrase_index import StoredPhrases
from supportable.files.cache import PACKAGE, PREBUILT, cache_folder
from supportable.names.index import name_index
from supportable.policy.cache import Cache
from supportable.policy.folders.pack_files import pack_folders, revision_of
from supportable.policy.vocabularies import load_shipped_words
from supportable.program_dates.generated import has_generated_name
from supportable.program_dates.loading import load_generated_programs, load_packagers, load_requirements, load_shipped_programs
from supportable.search.index import Index


def prebuild() -> None:
    """Build the missing entries for every date from the newest pack revision on. `SUPPORTABLE_CACHE` must name the folder."""
    folders, cache = pack_folders(), Cache(PREBUILT)
    newest = max(map(revision_of, folders))[:10]  # A revision starts with its date.
    days = cache.calendar(folders)
    for as_of in (newest, *(day for day in days.as_of if day > newest)):
        for known in (newest, *(day for day in days.known if day > newest)):
            if cache.load_prechecks(folders, as_of, known) is None:
                cache.save_prechecks(folders, as_of, known)
    # Each of these stores what it builds in the cache, so the results are not needed here.
    load_shipped_words()
    StoredPhrases()
    StoredPhrases("parts")
    name_index()
    load_shipped_programs()
    load_generated_programs()
    load_packagers()
    load_requirements()
    has_generated_name("")
    Index(folders, cache).numbers_in(["any"])


def main() -> int:
    """Prebuild in a process that started with that folder as its cache, and with a fixed hash seed so that sets have a fixed order."""
    if cache_folder(os.environ) == PREBUILT:
        gc.disable()
        prebuild()
        return 0
    environment = {**os.environ, "SUPPORTABLE_CACHE": str(PREBUILT), "SUPPORTABLE_DATES": "", "PYTHONHASHSEED": "0"}
    return subprocess.run([sys.executable, "-m", __spec__.name], cwd=PACKAGE.parent, env=environment, check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
