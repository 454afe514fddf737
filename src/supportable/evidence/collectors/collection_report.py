"""Renders what `supportable collect` prints, as text or JSON: the summary after a run, and the list of items for `--list`.

An item is one command or file to collect. The summary is made from the manifest, which records how each item ended. It says where the
bundle (the archive of the results) was saved, what failed, and what to do next.
"""

import json
from collections.abc import Iterator, Sequence

from supportable.evidence.collectors.items import PATHS, CollectorItem, Copy, CopySettings, RunCommand
from supportable.evidence.layouts.manifest import CollectedItem, Manifest, manifest_as_dict
from supportable.formatting.words import counted, printable, wrap_lines

_HINTS = {
    "timed-out": "run the command manually: a command that hangs can indicate a problem in the cluster",
    "not-permitted": "run `supportable collect` as root",
    "failed": "run the command manually to see the error; a failure is expected if the cluster or database is stopped on this machine",
    "too-large": "copy it manually",
}
_HEADINGS = {"timed-out": "Timed out", "not-permitted": "Permission denied", "too-large": "Too large"}


def render(manifest: Manifest, place: str, cluster: bool, is_root: bool, width: int) -> str:
    """Return the summary of a collection as text."""
    collected = manifest.collected_items
    size, redacted = sum(entry.size for entry in collected), sum(entry.redacted for entry in collected)
    node_note = f" (`{manifest.node}` in its cluster)" if manifest.node != manifest.host else ""
    heading = f"Collected on {printable(manifest.host)}{printable(node_note)} at {manifest.when}: {printable(place)}"
    lines = wrap_lines(heading, width, 0, 2)
    lines += _indent(f"{counted(len(collected), 'item')}, {_format_size(size)}; {counted(redacted, 'secret')} redacted", width)
    lines += _describe_failures(manifest.with_outcome("failed", "timed-out", "not-permitted", "too-large"), width)
    if skipped_queries := manifest.with_outcome("not-asked"):
        lines += ["", "Database queries skipped"]
        for entry in skipped_queries:
            lines += _indent(entry.reason, width)
    if absent_items := manifest.with_outcome("not-here"):
        commands = ", ".join(dict.fromkeys(entry.how.replace("`", "") for entry in absent_items))
        lines += ["", "Not found on this machine", *_indent(printable(commands), width)]
    lines += ["", "Next steps"]
    if not cluster:
        lines += _indent("No known cluster service was found. Check that this machine is a cluster node.", width)
    if not is_root:
        lines += _indent("Run the command again as root: only root can read some of this information.", width)
    lines += _indent(
        "Collect on every other node, then pass all the bundles to `supportable check BUNDLE...`. They are checked as one deployment.",
        width,
    )
    return "\n".join(lines) + "\n"


def _indent(text: str, width: int) -> list[str]:
    return wrap_lines(text, width, first=2, rest=4)


def _describe_failures(entries: Sequence[CollectedItem], width: int) -> Iterator[str]:
    for outcome, hint in _HINTS.items():
        failed = [entry for entry in entries if entry.outcome == outcome]
        if not failed:
            continue
        yield from ("", _HEADINGS.get(outcome, "Not collected"))
        for entry in failed:
            yield from _indent(f"{entry.name}: {printable(entry.reason)}", width)
        yield from _indent(f"hint: {hint}", width)


def _format_size(count: int) -> str:
    if count < 10_000:
        return f"{count} bytes"
    if count < 10_000_000:
        return f"{count / 1024:.0f} KiB"
    return f"{count / 1024 / 1024:.0f} MiB"


def render_json(manifest: Manifest, place: str) -> str:
    """Return the manifest and the bundle's path as JSON."""
    manifest_data = manifest_as_dict(manifest)
    return json.dumps({**manifest_data, "schema": "supportable/collection/1", "bundle": place}, indent=2, ensure_ascii=False) + "\n"


def render_table(items: Sequence[CollectorItem], width: int) -> str:
    """Return the list of items to collect as text."""
    introduction = (
        "Each item lists its commands or files, which are tried in order until one succeeds, with their purpose and time limit. All"
        " commands are read-only. Passwords, keys, tokens, logins and email addresses are redacted before anything is saved."
    )
    lines = wrap_lines(introduction, width)
    for item in items:
        lines += ["", item.name]
        for detail in _item_details(item):
            lines += wrap_lines(detail, width, first=4, rest=6)
    return "\n".join(lines) + "\n"


def _item_details(item: CollectorItem) -> Iterator[str]:
    for number, way in enumerate(map(_describe_way, item.ways)):
        yield way if number == 0 else f"otherwise: {way}"
    limit = f" (time limit: {item.limit_s} s)" if item.name.startswith("commands/") else ""
    yield f"purpose: {item.why}{limit}"
    conditions = []
    if item.login:
        conditions.append("with `--login`")
    if item.needs:
        conditions.append(f"if {item.needs} was found")
    if conditions:
        yield f"only {' and '.join(conditions)}"
    if item.field_names:
        yield f"fields: {', '.join(item.field_names)}"


def _describe_way(way: RunCommand | Copy | CopySettings) -> str:
    """Return a command or path, and say where the parts that depend on the machine come from."""
    if isinstance(way, RunCommand) and way.paths:
        places = [f"those named in {home.named_in}" if home.named_in else home.folder for home in way.paths]
        return f"{way.how} (in place of {PATHS}: {' and '.join(dict.fromkeys(places))})"
    if isinstance(way, RunCommand) and way.home:
        return f"{way.how} (in {way.home.how})"
    return way.how


def render_table_json(items: Sequence[CollectorItem]) -> str:
    """Return the list of items to collect as JSON."""
    rows = [
        {
            "name": item.name,
            "ways": list(map(_describe_way, item.ways)),
            "why": item.why,
            "serves": item.field_names,
            "limit_s": item.limit_s,
            "needs": item.needs,
            "login": item.login,
        }
        for item in items
    ]
    return json.dumps({"schema": "supportable/collected-items/1", "items": rows}, indent=2, ensure_ascii=False) + "\n"
