"""Reads and writes the manifest of a bundle: the files that `supportable collect` saves of one machine.

The manifest has an item for each command or file that the collector tried, with the outcome. In short:

    {"schema": "supportable/collected/1", "host": "db1", "items": [
      {"name": "commands/cib.xml", "how": "cibadmin --query", "outcome": "not-permitted"}]}

For this item, `list_missing_items` reports "not collected: not-permitted", and `list_remedies` says to collect again as root.

The hashes detect accidental changes and edits. They do not prevent forgery, because anyone who can modify a file can also rewrite the
manifest.
"""

import json
import re
from typing import Any, NamedTuple

from supportable.evidence.layouts.expected_items import with_lost_item
from supportable.facts.fact import NodeReport

SCHEMA = "supportable/collected/1"
MANIFEST = "MANIFEST.json"
OUTCOMES = ("collected", "not-here", "failed", "timed-out", "not-permitted", "too-large", "not-asked")
"""The possible outcomes of an item. Only the first leaves a file in the bundle."""

_SEE_THE_ERROR = "Fix the errors that `supportable facts` shows, and collect again."
_REMEDIES = {
    "failed": _SEE_THE_ERROR,
    "timed-out": _SEE_THE_ERROR,
    "not-permitted": "Collect again as root or an administrator.",
    "too-large": "Add what was too large as a separate file.",
}
_REMEDY_MAX = 200
_NO_LONGER_COLLECTED = ("commands/stonith_", "commands/systemctl_show", "commands/Get-HotFix")


class CollectedItem(NamedTuple):
    """A manifest entry: file name, command or path, outcome, and the size and hash of the saved data."""

    name: str
    how: str
    outcome: str
    reason: str = ""
    exit_code: int | None = None
    seconds: float = 0.0
    size: int = 0
    sha256: str = ""
    redacted: int = 0
    remedy: str = ""
    """What to do about a failure, as a sentence, if the collector knows."""


class Manifest(NamedTuple):
    """The tool, time and machine of a bundle, with its items. `node` is the name in the cluster, or else the host name."""

    tool: str
    system: str
    host: str
    node: str
    when: str
    items: tuple[CollectedItem, ...] = ()

    @property
    def collected_items(self) -> tuple[CollectedItem, ...]:
        return tuple(item for item in self.items if item.outcome == "collected")

    def with_outcome(self, *outcomes: str) -> tuple[CollectedItem, ...]:
        return tuple(item for item in self.items if item.outcome in outcomes)


def manifest_as_dict(manifest: Manifest) -> dict[str, Any]:
    """Return a manifest as JSON-compatible values, in output order."""
    origin = {"tool": manifest.tool, "system": manifest.system, "host": manifest.host, "node": manifest.node, "when": manifest.when}
    items = [
        {
            "name": item.name,
            "how": item.how,
            "outcome": item.outcome,
            "reason": item.reason,
            "exit_code": item.exit_code,
            "seconds": item.seconds,
            "bytes": item.size,
            "sha256": item.sha256,
            "redacted": item.redacted,
            **({"remedy": item.remedy} if item.remedy else {}),
        }
        for item in manifest.items
    ]
    return {"schema": SCHEMA, **origin, "items": items}


def write_manifest(manifest: Manifest) -> str:
    """Return a manifest as JSON."""
    return json.dumps(manifest_as_dict(manifest), indent=1, ensure_ascii=False) + "\n"


def parse_manifest(text: str) -> Manifest:
    """Parse a manifest. Raise `ValueError` with a user-facing message, or `json.JSONDecodeError`, which has a line number.

    PowerShell writes a byte-order mark, and writes a one-item list as the item itself.
    """
    tree = json.loads(text)
    if not isinstance(tree, dict) or tree.get("schema") != SCHEMA:
        raise ValueError(f"its schema is not `{SCHEMA}`")
    tool, system, host, node, when = (_read_text(tree, name) for name in ("tool", "system", "host", "node", "when"))
    raw_items = tree.get("items", [])
    items = tuple(_parse_item(entry) for entry in (raw_items if isinstance(raw_items, list) else [raw_items]))
    names = [item.name for item in items if item.outcome == "collected"]
    if len(set(names)) < len(names):
        raise ValueError("it lists a file twice")
    return Manifest(tool=tool, system=system, host=host, node=node, when=when, items=items)


def _parse_item(tree: Any) -> CollectedItem:
    if not isinstance(tree, dict):
        raise ValueError("one of its items is not an object")
    name, outcome, digest = _read_text(tree, "name"), _read_text(tree, "outcome"), _read_text(tree, "sha256").lower()
    if outcome not in OUTCOMES:
        raise ValueError(f"`{outcome[:40]}` is not a valid outcome")
    if outcome == "collected" and not re.fullmatch("[0-9a-f]{64}", digest):
        raise ValueError(f"the hash of `{name[:100]}` is invalid")
    code = tree.get("exit_code")
    return CollectedItem(
        name=name.replace("\\", "/"),
        how=_read_text(tree, "how"),
        outcome=outcome,
        reason=_read_text(tree, "reason"),
        exit_code=code if isinstance(code, int) else None,
        seconds=float(_read_number(tree, "seconds")),
        size=int(_read_number(tree, "bytes")),
        sha256=digest,
        redacted=int(_read_number(tree, "redacted")),
        remedy=_read_text(tree, "remedy"),
    )


def _read_text(tree: dict[str, Any], name: str) -> str:
    value = tree.get(name)
    if value is None:
        return ""
    if not isinstance(value, str):
        raise ValueError(f"its `{name}` is not a string")
    return value


def _read_number(tree: dict[str, Any], name: str) -> float:
    value = tree.get(name)
    if value is None:
        return 0
    if isinstance(value, bool) or not isinstance(value, int | float) or not 0 <= value < 1e15:
        raise ValueError(f"its `{name}` is not a number")
    return value


def list_missing_items(file: str, manifest: Manifest) -> tuple[tuple[str, str], ...]:
    """Return (file, reason) for each failed or incomplete item, and one entry for all items not found on the machine."""
    folder = file.rpartition("/")[0]
    prefix = f"{folder}/" if folder else ""
    gaps = []
    for item in manifest.items:
        if item.outcome not in ("collected", "not-here") and not _is_harmless_failure(item):
            gaps.append((f"{prefix}{item.name}", f"not collected: {item.reason or item.outcome}"))
    gaps += [
        (f"{prefix}{item.name}", f"incomplete, so missing entries are treated as unknown: {item.reason}")
        for item in manifest.collected_items
        if item.reason
    ]
    absent = list(dict.fromkeys(item.how for item in manifest.with_outcome("not-here")))
    if absent:
        gaps.append((file, f"not found on the machine: {', '.join(absent)}"))
    return tuple(gaps)


def list_remedies(manifest: Manifest) -> tuple[str, ...]:
    """Return what to do about the items that failed, each sentence once."""
    failed = [item for item in manifest.with_outcome(*_REMEDIES) if not _is_harmless_failure(item)]
    return tuple(dict.fromkeys(map(_choose_remedy, failed)))


def add_losses(report: NodeReport, manifest: Manifest) -> NodeReport:
    """Return a bundle's record with the fields that its failed items should have shown, so that no usual value is assumed for them."""
    for item in manifest.with_outcome(*_REMEDIES):
        report = with_lost_item(report, item.name, item.reason or item.outcome, _choose_remedy(item))
    return report


def _choose_remedy(item: CollectedItem) -> str:
    if remedy := " ".join(item.remedy[:_REMEDY_MAX].split()):
        return remedy
    # Earlier Windows collectors did not check their rights, and recorded the cluster's refusal as any other error.
    if "administrative privileges" in item.reason:
        return "Run collect.ps1 as an administrator."
    return _REMEDIES[item.outcome]


def _is_harmless_failure(item: CollectedItem) -> bool:
    """Whether an earlier collector recorded a failure for what nothing reads, or for the silence of `virt-what` on a physical machine."""
    return item.name.startswith(_NO_LONGER_COLLECTED) or (item.name, item.exit_code) == ("commands/virt-what.txt", 0)
