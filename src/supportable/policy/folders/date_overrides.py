"""The dates in which a vendor's own page overrides endoflife.date: `packs/life-cycle-overrides.yaml`."""

from typing import NamedTuple

import yaml

from supportable.policy.folders.entry_files import LOADER, ReleaseEntry, ReleaseFile, end_of
from supportable.policy.folders.pack_files import SHIPPED
from supportable.policy.tables.release_dates import OUT, SHORT_TERM, may_be_short_term

OVERRIDES = SHIPPED / "life-cycle-overrides.yaml"


class Override(NamedTuple):
    """A `date` of a release that is kept as the pack has it. `instead_of` is what endoflife.date said when `source` was read."""

    product: str
    release: str
    date: str
    instead_of: str
    source: str


def read_overrides() -> list[Override]:
    """Return the overrides of all products."""
    entries = _read_table("overrides")
    return [Override(entry["product"], entry["release"], entry["date"], entry["instead_of"], entry["source"]) for entry in entries]


def is_correction(file: str, *, before: str, after: str) -> bool:
    """Return whether the versions of a file with these fingerprints differ only in what `copy_corrections` copies."""
    return {"file": file, "before": before, "after": after} in _read_table("corrected_files")


def copy_corrections(shipped_text: str, installed_text: str) -> str:
    """Return an installed file of releases with the overridden dates and the short-term releases of the shipped one."""
    shipped, installed = ReleaseFile(shipped_text), ReleaseFile(installed_text)
    for override in read_overrides():
        if override.product == shipped.source["product"]:
            corrected = _find_dates(shipped, override)[override.date]
            _find_dates(installed, override)[override.date] = corrected
    if any(SHORT_TERM in entry for entry in shipped.entries):
        _add_short_term(shipped, installed)
    return installed.text


def _add_short_term(shipped: ReleaseFile, installed: ReleaseFile) -> None:
    """Mark the short-term releases in a file that an older version installed. For releases that are not shipped, the dates decide."""
    not_installed = {entry["id"]: entry for entry in shipped.entries}
    for entry in installed.entries:
        original = not_installed.pop(entry["id"], None)
        is_short_term = SHORT_TERM in original if original else may_be_short_term(entry[OUT], end_of(entry, "support"))
        if is_short_term:
            entry[SHORT_TERM] = "true"
    installed.entries += not_installed.values()


def _find_dates(file: ReleaseFile, override: Override) -> ReleaseEntry:
    """Return the mapping that has the date: the release's entry for `out`, and otherwise its ends."""
    entry = next(entry for entry in file.entries if override.release in (entry.get("row"), entry.get("release")))
    return entry if override.date in entry else entry["ends"]


def _read_table(key: str) -> list[dict[str, str]]:
    return list(yaml.load(OVERRIDES.read_bytes(), LOADER).get(key, ()))  # noqa: S506 - this loader makes only text
