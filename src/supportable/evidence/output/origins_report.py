"""Renders the output of `supportable facts --why FIELD` as text or JSON.

`origins.py` has traced the field to its *observations*: what each source says about it. The report has the resulting value, such as
`nodes.os.release of db1 = sles-15`, and below it each observation with its file, line and reader. For a missing value it says how to find
it. The field may also be a whole *listing*, such as `nodes`: the report then shows where each node is mentioned.
"""

import json
from collections.abc import Iterator
from typing import Any

from supportable.evidence.output.formatting import format_fact
from supportable.evidence.output.origins import Origin, Origins
from supportable.facts.fact import ABSENT, THIS_MACHINE, Known, Observation, Source, Unknown, UnreadFile, spell_value
from supportable.facts.fields import FIELDS, LISTINGS, collect_hint
from supportable.formatting.words import printable, wrap_lines
from supportable.redaction.text import redact_with_accounts

_UNKNOWN_REASONS = {
    "nobody-looked": "unknown, because the evidence does not mention it",
    "sources-disagree": "unknown, because these sources disagree",
    "machine-not-named": "unknown, because the value that was found may belong to another machine",
    "other-facts": "unknown",
}
_UNREAD_MAX = 20
_VALUES_MAX = 12


def render(report: Origins, read: tuple[tuple[str, str], ...], unread: tuple[UnreadFile, ...], width: int) -> str:
    """Return the field's description, followed by each fact with its observations. `read` has each file with its reader."""
    readers = dict(read)
    lines = wrap_lines(f"{report.field}: {_describe_field(report.field)}", width, 0, 2)
    for origin in report.origins:
        if report.field not in LISTINGS or origin.observations:
            lines += ["", *_render_origin(origin, readers, width)]
    if report.listing is not None:
        lines += ["", *_render_listing(report, readers, width)]
    if report.stray:
        lines += ["", *wrap_lines("Ignored, because the file could not be assigned to a node:", width, 0, 2)]
    for observation in report.stray:
        lines += _render_observation(observation, readers, width)
    may_lack_items = report.listing is not None and not report.listing.complete
    has_unknown = may_lack_items or any(origin.why_unknown for origin in report.origins)
    if has_unknown:
        lines += ["", *wrap_lines(f"How to find it: {collect_hint(report.field)}", width, 0, 2)]
    if unread and has_unknown:
        lines += ["", f"Files that were not read and may contain it: {len(unread)}"]
        for file in unread[:_UNREAD_MAX]:
            lines += wrap_lines(f"{printable(file.file)}: {printable(file.reason)}", width, 2, 4)
        if len(unread) > _UNREAD_MAX:
            lines.append(f"  and {len(unread) - _UNREAD_MAX} more; `supportable facts` lists them all")
    return "\n".join(lines) + "\n"


def _describe_field(name: str) -> str:
    if name in LISTINGS:
        return LISTINGS[name].meaning
    field = FIELDS[name]
    if 0 < len(field.values) <= _VALUES_MAX:
        return f"{field.meaning} ({', '.join(field.values)})"
    return f"{field.meaning} ({field.kind})"


def _render_origin(origin: Origin, readers: dict[str, str], width: int) -> Iterator[str]:
    yield from wrap_lines(_write_heading(origin), width, 0, 2)
    if origin.concluded and origin.field not in LISTINGS:
        yield from wrap_lines(f"derived from {', '.join(printable(str(source)) for source in origin.fact.sources)}", width, 4, 6)
    for observation in origin.observations:
        yield from _render_observation(observation, readers, width)
    if any(observation.item == THIS_MACHINE for observation in origin.observations):
        note = f"a file without a host name is assigned to the only node named in the nearest files: {printable(origin.item or '')}"
        yield from wrap_lines(note, width, 4, 6)


def _write_heading(origin: Origin) -> str:
    if origin.field in LISTINGS:
        return f"{printable(origin.item or '')} is mentioned"
    subject = origin.field if origin.item is None else f"{origin.field} of {printable(origin.item)}"
    if origin.why_unknown is None:
        return f"{subject} = {format_fact(origin.fact)}"
    heading = f"{subject}: {_UNKNOWN_REASONS[origin.why_unknown]}"
    if origin.why_unknown == "other-facts" and isinstance(origin.fact, Unknown):
        return f"{heading}: {printable(origin.fact.reason)}"
    return heading


def _render_observation(observation: Observation, readers: dict[str, str], width: int) -> Iterator[str]:
    reader = readers.get(observation.source.file)
    reader_note = f", read as {reader}" if reader else ", read in part"
    value = printable(redact_with_accounts(spell_value(observation.value)))
    yield from wrap_lines(f"`{value}` in {printable(str(observation.source))}{reader_note}", width, 4, 6)
    if observation.written is not None:
        mapping_note = f", mapped by {printable(observation.named_by)}" if observation.named_by else ", mapped by its reader"
        yield from wrap_lines(f"written as `{printable(redact_with_accounts(observation.written))}`{mapping_note}", width, 6, 8)


def _render_listing(report: Origins, readers: dict[str, str], width: int) -> Iterator[str]:
    listing = report.listing
    assert listing is not None
    name = report.field if report.field in LISTINGS else FIELDS[report.field].listing or ""
    if not listing.items and not listing.sources:
        yield from wrap_lines(f"The list of {name} is unknown: the evidence mentions none.", width, 0, 2)
        return
    state = "complete" if listing.complete else f"incomplete: {printable(listing.reason)}"
    yield from wrap_lines(f"The list of {name} is {state}.", width, 0, 2)
    for entry in report.listed:
        reader = readers.get(entry.source.file, "in part")
        names = ", ".join(map(printable, entry.names)) or "none"
        yield from wrap_lines(f"{names} in {printable(str(entry.source))}, read as {reader}", width, 4, 6)


def render_json(report: Origins, read: tuple[tuple[str, str], ...], unread: tuple[UnreadFile, ...]) -> str:
    """Return the same report as JSON."""
    readers = dict(read)
    unread_files = [{"file": unread_file.file, "reason": unread_file.reason} for unread_file in unread]
    document = {
        "schema": "supportable/facts-why/1",
        "field": report.field,
        "meaning": _describe_field(report.field),
        "facts": [_origin_as_json(origin, readers) for origin in report.origins],
        "listing": _listing_as_json(report, readers),
        "stray": [_observation_as_json(observation, readers) for observation in report.stray],
        "collect": collect_hint(report.field),
        "unread": unread_files,
    }
    return json.dumps(document, indent=2, ensure_ascii=False) + "\n"


def _origin_as_json(origin: Origin, readers: dict[str, str]) -> dict[str, Any]:
    fact = origin.fact
    value = fact.value if isinstance(fact, Known) else None
    reason = fact.reason if isinstance(fact, Unknown) else None
    concluded_from = fact.sources if origin.concluded else ()
    return {
        "item": origin.item,
        "state": type(fact).__name__.lower(),
        "value": value,
        "why_unknown": origin.why_unknown,
        "reason": reason,
        "observations": [_observation_as_json(observation, readers) for observation in origin.observations],
        "concluded_from": [_source_as_json(source, readers) for source in concluded_from],
    }


def _listing_as_json(report: Origins, readers: dict[str, str]) -> dict[str, Any] | None:
    listing = report.listing
    if listing is None:
        return None
    sources = [{"names": list(entry.names), **_source_as_json(entry.source, readers)} for entry in report.listed]
    return {"complete": listing.complete, "reason": None if listing.complete else listing.reason, "sources": sources}


def _observation_as_json(observation: Observation, readers: dict[str, str]) -> dict[str, Any]:
    value = None if observation.value is ABSENT else observation.value
    written = None if observation.written is None else redact_with_accounts(observation.written)
    names_its_machine = None if observation.item is None else observation.item != THIS_MACHINE
    return {
        "value": redact_with_accounts(value) if isinstance(value, str) else value,
        "absent": observation.value is ABSENT,
        **_source_as_json(observation.source, readers),
        "written": written,
        "named_by": observation.named_by,
        "names_its_machine": names_its_machine,
    }


def _source_as_json(source: Source, readers: dict[str, str]) -> dict[str, Any]:
    return {**source.as_json(), "reader": readers.get(source.file)}
