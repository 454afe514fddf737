"""Renders the summary of a collection, and the list of items to collect, as text or JSON."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence

from supportable.evidence.manifest import CollectedItem, ItemToCollect, Manifest, plain
from supportable.pages.words import counted, filled, printable

_TO_DO = {
    "timed-out": "run the command manually: a command that hangs can indicate a problem in the cluster",
    "not-permitted": "run `supportable collect` as root",
    "failed": "run the command manually to see the error; a failure is expected if the cluster or database is stopped on this machine",
    "too-large": "copy it manually",
}


def render(manifest: Manifest, place: str, cluster: bool, is_root: bool, width: int) -> str:
    """Return the summary of a collection as text."""
    kept = manifest.kept
    size, redacted = sum(entry.size for entry in kept), sum(entry.redacted for entry in kept)
    known = f" (`{manifest.node}` in its cluster)" if manifest.node != manifest.host else ""
    lines = [
        *filled(f"Collected on {printable(manifest.host)}{printable(known)} at {manifest.when}: {printable(place)}", width, 0, 2),
        *filled(f"{counted(len(kept), 'item')}, {_size(size)}; {counted(redacted, 'secret')} redacted", width, 2, 4),
    ]
    lines += _lacking(manifest.ended("failed", "timed-out", "not-permitted", "too-large"), width)
    if unasked := manifest.ended("not-asked"):
        lines += ["", "Database queries skipped"]
        lines += [line for entry in unasked for line in filled(entry.reason, width, 2, 4)]
    absent = manifest.ended("not-here")
    if absent:
        commands = ", ".join(dict.fromkeys(entry.how.replace("`", "") for entry in absent))
        lines += ["", "Not found on this machine", *filled(printable(commands), width, 2, 4)]
    lines += ["", "Next steps"]
    if not cluster:
        lines += filled("No known cluster service was found. Check that this machine is a cluster node.", width, 2, 4)
    if not is_root:
        lines += filled("Run the command again as root: only root can read some of this information.", width, 2, 4)
    lines += filled(
        "Collect on every other node, then pass all the bundles to `supportable check BUNDLE...`. They are checked as one deployment.",
        width,
        2,
        4,
    )
    return "\n".join(lines) + "\n"


def _lacking(entries: Sequence[CollectedItem], width: int) -> Iterator[str]:
    for outcome, what in _TO_DO.items():
        found = [entry for entry in entries if entry.outcome == outcome]
        if not found:
            continue
        heading = {"timed-out": "Timed out", "not-permitted": "Permission denied", "too-large": "Too large"}
        yield from ("", heading.get(outcome, "Not collected"))
        for entry in found:
            yield from filled(f"{entry.name}: {printable(entry.reason)}", width, 2, 4)
        yield from filled(f"hint: {what}", width, 2, 4)


def _size(count: int) -> str:
    return f"{count} bytes" if count < 10_000 else f"{count / 1024:.0f} KiB" if count < 10_000_000 else f"{count / 1024 / 1024:.0f} MiB"


def render_json(manifest: Manifest, place: str) -> str:
    """Return the manifest and the bundle's path as JSON."""
    whole = plain(manifest)
    return json.dumps({**whole, "schema": "supportable/collection/1", "bundle": place}, indent=2, ensure_ascii=False) + "\n"


def render_table(asked: Sequence[ItemToCollect], width: int) -> str:
    """Return the list of items to collect as text."""
    about = (
        "Each item lists its commands or files, which are tried in order until one succeeds, with their purpose and time limit. All"
        " commands are read-only. Passwords, keys, tokens, logins and email addresses are redacted before anything is saved."
    )
    lines = filled(about, width)
    for item in asked:
        lines += ["", item.name]
        for number, way in enumerate(item.ways):
            lines += filled(f"{'otherwise: ' if number else ''}{way}", width, 4, 6)
        limit = f" (time limit: {item.limit_s} s)" if item.name.startswith("commands/") else ""
        lines += filled(f"purpose: {item.why}{limit}", width, 4, 6)
        only = [*(["with `--login`"] if item.login else []), *([f"if {item.needs} was found"] if item.needs else [])]
        if only:
            lines += filled(f"only {' and '.join(only)}", width, 4, 6)
        if item.serves:
            lines += filled(f"fields: {', '.join(item.serves)}", width, 4, 6)
    return "\n".join(lines) + "\n"


def render_table_json(asked: Sequence[ItemToCollect]) -> str:
    """Return the list of items to collect as JSON."""
    rows = [item._asdict() for item in asked]
    return json.dumps({"schema": "supportable/collected-items/1", "items": rows}, indent=2, ensure_ascii=False) + "\n"
