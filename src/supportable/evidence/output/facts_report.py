"""Renders the output of `supportable facts` as text or JSON: each value with its sources, and each unknown field with how to find it.

A known fact is a line such as `nodes.os.release = sles-15`, with its files and lines below it. A field belongs either to the whole system
(the *deployment*), or to each *item* of a *listing*, as the operating system belongs to each of the nodes.
"""

import json
from collections.abc import Iterator, Mapping
from typing import Any

from supportable.evidence.exported_values import write_program
from supportable.evidence.output.formatting import describe_file_read, format_fact
from supportable.facts.deployment import Deployment
from supportable.facts.fact import Fact, Known, Unknown, UnreadFile
from supportable.facts.fields import FIELDS, LISTINGS, collect_hint, topics_in
from supportable.formatting.words import printable, wrap_lines


def render(
    deployment: Deployment, read: tuple[tuple[str, str], ...], unread: tuple[UnreadFile, ...], width: int, silent: tuple[str, ...] = ()
) -> str:
    """Return the report as text. `read` has each file with its reader, and `silent` are those of them that gave no fact."""
    lines = [printable(deployment.name), "", *_render_unread_files(unread, width)]
    if unread and not read and not _has_any_evidence(deployment):
        return "\n".join([*lines, "No facts were found."]) + "\n"
    lines += _render_unrecognised(deployment, width)
    cluster_fields = [*_list_fields(None), *topics_in(deployment.facts)]
    lines += _render_known_facts(deployment.facts, cluster_fields, indent="")
    for listing in LISTINGS:
        lines += _render_listing(deployment, listing, width)
    lines += _render_programs(deployment)

    lines += ["", "Unknown facts and how to find them"]
    for name in cluster_fields:
        lines += _render_if_unknown(name, deployment.fact(name), width)
    for listing in LISTINGS:
        lines += _render_unknown_of_listing(deployment, listing, width)

    for file, reader in read:
        if file == read[0][0]:
            lines += ["", "Files read"]
        lines.append(f"  {describe_file_read(file, reader, silent)}")
    for observation in deployment.unattributed:
        if observation is deployment.unattributed[0]:
            lines += ["", "Facts that could not be assigned to a node"]
        lines += wrap_lines(f"{observation.field} in {printable(str(observation.source))}", width, 2, 4)
    return "\n".join(lines) + "\n"


def _list_fields(listing: str | None) -> list[str]:
    """Return the fields of a listing's items, or for `None` those of the whole system."""
    return [name for name in FIELDS if FIELDS[name].listing == listing]


def _render_listing(deployment: Deployment, listing: str, width: int) -> Iterator[str]:
    members = deployment.listing(listing)
    if not members.items and not members.sources:
        return
    state = "complete" if members.complete else f"incomplete: {printable(members.reason)}"
    yield ""
    yield from wrap_lines(f"{listing}: {len(members.items)}, {state}", width, 0, 2)
    for item in members.items:
        yield f"  {printable(item.name)}"
        yield from _render_known_facts(item.facts, _list_fields(listing), indent="    ") or ["    no further facts"]


def _render_programs(deployment: Deployment) -> Iterator[str]:
    if deployment.programs:
        yield from ("", "Programs beside the main application")
    for program in deployment.programs:
        yield f"  {printable(program.describe())}"
        yield f"      {printable(str(program.source))}"


def _render_unknown_of_listing(deployment: Deployment, listing: str, width: int) -> Iterator[str]:
    members = deployment.listing(listing)
    if not members.complete:
        yield from wrap_lines(f"the complete list of {listing}: {LISTINGS[listing].collect}", width, 2, 4)
    for name in _list_fields(listing):
        lacking = [item.name for item in members.items if isinstance(item.fact(name), Unknown)]
        if lacking:
            yield from wrap_lines(f"{name} of {', '.join(map(printable, lacking))}: {collect_hint(name)}", width, 2, 4)
        for item in members.items:
            fact = item.fact(name)
            if isinstance(fact, Unknown) and fact.sources:
                yield from wrap_lines(f"{printable(item.name)}: {printable(fact.reason)}", width, 4, 6)


def _render_unread_files(unread: tuple[UnreadFile, ...], width: int) -> Iterator[str]:
    if unread:
        yield "Files not read"
        for unread_file in unread:
            yield from wrap_lines(f"{printable(unread_file.file)}: {printable(unread_file.reason)}", width, 2, 4)
        yield ""


def _render_unrecognised(deployment: Deployment, width: int) -> Iterator[str]:
    field_phrases = [phrase for phrase in deployment.parsed_phrases if phrase.field]
    unread = [phrase.typed for phrase in field_phrases if phrase.is_unread]
    if unread:
        yield from wrap_lines(printable(f"Not recognised: {', '.join(unread)}"), width, 0, 2)
        yield ""


def _has_any_evidence(deployment: Deployment) -> bool:
    """Return whether any file showed something, as one that is cut short still can."""
    has_items = any(members.items for members in deployment.listings.values())
    has_sources = any(fact.sources for fact in deployment.facts.values())
    return has_items or has_sources or bool(deployment.unattributed or deployment.programs)


def _render_known_facts(facts: Mapping[str, Fact], names: list[str], indent: str) -> list[str]:
    lines = []
    for name in names:
        fact = facts.get(name)
        if fact is None or isinstance(fact, Unknown):
            continue
        lines.append(f"{indent}{name} = {format_fact(fact)}")
        lines += [f"{indent}    {printable(str(source))}" for source in fact.sources]
    return lines


def _render_if_unknown(name: str, fact: Fact, width: int) -> Iterator[str]:
    if isinstance(fact, Unknown):
        yield from wrap_lines(f"{name}: {collect_hint(name)}", width, 2, 4)
        if fact.sources:
            yield from wrap_lines(printable(fact.reason), width, 4, 4)


def render_json(deployment: Deployment, read: tuple[tuple[str, str], ...], unread: tuple[UnreadFile, ...]) -> str:
    """Return the same as JSON: `{"facts": [{field, item, state, value, reason, sources}], "listings": ..., "programs": ...}`."""
    cluster_fields = [*_list_fields(None), *topics_in(deployment.facts)]
    facts = [_fact_as_json(name, None, deployment.fact(name)) for name in cluster_fields]
    for listing in LISTINGS:
        names = _list_fields(listing)
        for item in deployment.listing(listing).items:
            facts += [_fact_as_json(name, item.name, item.fact(name)) for name in names]
    listings = {}
    for listing, members in deployment.listings.items():
        listings[listing] = {"complete": members.complete, "items": [item.name for item in members.items], "reason": members.reason}

    document: dict[str, object] = {"schema": "supportable/facts/1", "deployment": deployment.name, "facts": facts, "listings": listings}
    document["programs"] = [{**write_program(program), "source": program.source.as_json()} for program in deployment.programs]
    document["read"] = [{"file": file, "reader": reader} for file, reader in read]
    document["unread"] = [{"file": unread_file.file, "reason": unread_file.reason} for unread_file in unread]
    document["unattributed"] = [{"field": entry.field, "source": str(entry.source)} for entry in deployment.unattributed]
    return json.dumps(document, indent=2, ensure_ascii=False) + "\n"


def _fact_as_json(name: str, item: str | None, fact: Fact) -> dict[str, Any]:
    fact_json: dict[str, Any] = {"field": name, "item": item, "state": type(fact).__name__.lower()}
    fact_json["value"] = fact.value if isinstance(fact, Known) else None
    if isinstance(fact, Unknown):
        fact_json |= {"reason": fact.reason, "collect": collect_hint(name)}
    fact_json["sources"] = [source.as_json() for source in fact.sources]
    return fact_json
