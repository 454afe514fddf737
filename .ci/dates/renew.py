"""`make dates`: renews all shipped dates from their sources, and the pages that show them. A source that fails does not stop the others."""

import argparse
import subprocess
import sys
from pathlib import Path

from clones import ENDOFLIFE, ROOT, open_clone
from generate_programs import generate_programs
from red_hat import ROADMAP, renew_distributions

from supportable.errors import SupportableError

BUILD_LISTS = ("dataplat/dbatools", "microsoft/Get-ExchangeBuildNumber")
COMMAND = (sys.executable, "-m", "supportable")
PAGES = {"fields.md": ("facts", "--fields", "--format", "markdown"), "packs.md": ("policy", "table")}


def main() -> str | None:
    """Return what failed, if anything did."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--clones", type=Path, help="a folder with clones of the sources, which are otherwise downloaded")
    parser.add_argument("--yes", action="store_true", help="accept what `policy update --dates` holds back")
    options = parser.parse_args()
    failed = []
    # The full lists of builds come first, because they name each build. endoflife.date has only the latest.
    for repository in (*BUILD_LISTS, ENDOFLIFE, ROADMAP):
        print(f"\n== {repository}", flush=True)
        try:
            is_renewed = renew_from(repository, options.clones, confirmed=options.yes)
        except SupportableError as error:
            print(error, file=sys.stderr)
            is_renewed = False
        if not is_renewed:
            failed.append(repository)
    subprocess.run([sys.executable, "-m", "supportable.cli.prebuild"], check=True)
    for page, words in PAGES.items():
        text = subprocess.run([*COMMAND, *words], check=True, stdout=subprocess.PIPE).stdout
        (ROOT / "docs" / "generated" / page).write_bytes(text)
    print("\nRead the changes above, and run `make check test`.")
    if failed:
        return f"Not renewed in full: {', '.join(failed)}. To accept dates that were held back, add `YES=1`."
    return None


def renew_from(repository: str, clones: Path | None, *, confirmed: bool) -> bool:
    """Print each change, and return whether all were made."""
    clone = open_clone(repository, clones)
    if repository == ROADMAP:
        print(renew_distributions(clone))
        return True
    if repository == ENDOFLIFE:
        # First, so that the update does not miss the products that are gone.
        print(generate_programs(clone), flush=True)
    update = ["policy", "update", "--dates", clone.folder.resolve(), "--full", "--into", "src/supportable/packs"]
    if confirmed:
        update.append("--yes")
    return subprocess.run([*COMMAND, *update], cwd=ROOT, check=False).returncode == 0


if __name__ == "__main__":
    sys.exit(main())
