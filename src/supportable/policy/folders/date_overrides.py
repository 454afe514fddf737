"""The dates in which a vendor's own page overrides endoflife.date: `packs/life-cycle-overrides.yaml`."""

from collections.abc import Sequence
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
    entries = yaml.load(OVERRIDES.read_bytes(), LOADER)["overrides"]  # noqa: S506 - this loader makes only text
    return [Override(entry["product"], entry["release"], entry["date"], entry["instead_of"], entry["source"]) for entry in entries]


def copy_corrections(shipped_text: str, installed_text: str) -> str:
    """Return an installed file of releases with the overridden dates of the shipped one, and with all else that it lacks."""
    shipped, installed = ReleaseFile(shipped_text), ReleaseFile(installed_text)
    overrides = [override for override in read_overrides() if override.product == shipped.source["product"]]
    originals = {_identify(entry): entry for entry in shipped.entries}
    lacks_marks = _has_short_term(shipped) and not _has_short_term(installed)
    for entry in installed.entries:
        original = originals.pop(_identify(entry), None)
        if original is not None:
            _copy_dates(original, entry, overrides)
        if lacks_marks and _is_short_term(entry, original):
            entry[SHORT_TERM] = "true"
    installed.entries += originals.values()
    return installed.text


def _identify(entry: ReleaseEntry) -> tuple[str | None, ...]:
    return entry.get("id"), entry.get("release"), entry.get("row")


def _copy_dates(original: ReleaseEntry, entry: ReleaseEntry, overrides: Sequence[Override]) -> None:
    """Give an installed entry the ends that it lacks, since rules may refer to them, and the vendor's dates."""
    wrong_dates = {(override.date, override.instead_of) for override in overrides}
    if (OUT, entry.get(OUT)) in wrong_dates:
        entry[OUT] = original[OUT]
    for end, dates in original.get("ends", {}).items():
        ends = entry.setdefault("ends", {})
        if end not in ends or (end, end_of(entry, end)) in wrong_dates:
            ends[end] = dates


def _has_short_term(file: ReleaseFile) -> bool:
    return any(SHORT_TERM in entry for entry in file.entries)


def _is_short_term(entry: ReleaseEntry, original: ReleaseEntry | None) -> bool:
    """Return whether a release that a version without marks installed is short-term. If it is not shipped, its dates decide."""
    return SHORT_TERM in original if original else may_be_short_term(entry[OUT], end_of(entry, "support"))
