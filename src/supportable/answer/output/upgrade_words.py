"""Writes the headline and the notes of the reply to a question about an upgrade."""

from collections.abc import Iterator

from supportable.answer.headline_subjects import Route, Upgrade
from supportable.answer.output.route_words import METHODS
from supportable.formatting.words import joined
from supportable.upgrades.checklist import list_notes_for_last_hop, make_outline
from supportable.upgrades.parts import Method, PrerequisiteState


def summarise_upgrade(upgrade: Upgrade) -> str:
    """Return the two releases and the upgrade path between them."""
    return f"{upgrade.old} to {upgrade.new}: {_summarise(upgrade.route)}"


def list_upgrade_notes(upgrade: Upgrade) -> Iterator[str]:
    """Yield the sentences below the headline."""
    yield from _list_details(upgrade.route)
    if upgrade.route.way.method is Method.UNKNOWN:
        yield "There may still be one: see the vendor's upgrade guide."
    if upgrade.in_cluster:
        kind, route = upgrade.in_cluster
        yield f"{f'With {kind}' if kind else 'In a cluster'}: {_summarise(route)}."
        yield from _list_details(route)


def _summarise(route: Route) -> str:
    path = route.way
    if route.stops:
        return f"not directly, but by way of {joined(route.stops)}"
    if path.procedure is None:
        return f"the policies here have no upgrade procedure for {'this cluster' if route.is_cluster else 'a single server'}"
    method = _describe_method(route)
    if path.procedure.not_in_place:
        return f"not in place, only {method}"
    if path.method is Method.NEW_CLUSTER:
        return f"the only way known here is {method}"
    if any(prerequisite.state is PrerequisiteState.CONTRADICTED for prerequisite in path.prerequisites):
        return f"not yet; {method} once the prerequisites are met"
    return method


def _describe_method(route: Route) -> str:
    if route.way.reinstalls:
        return "by reinstalling each node"
    if route.is_cluster:
        return METHODS[route.way.method]
    return "on a new server" if route.way.method is Method.NEW_CLUSTER else "in place"


def _list_details(route: Route) -> Iterator[str]:
    """Yield the reasons for the stops, the instructions in the order of the work, and their sources."""
    path = route.way
    reasons = {hop.path.why: hop.path.source for hop in path.through if hop.path}
    yield from reasons
    if route.skips and path.procedure and not reasons and path.method is not Method.NEW_CLUSTER:
        yield "Other releases lie between these two. Check in the source that they may be skipped."
    outline = make_outline(path.procedure, list_notes_for_last_hop(path), is_cluster=route.is_cluster)
    if path.procedure or path.prerequisites:
        for title, lines in outline.sections:
            yield f"{title}:"
            yield from (f"- {line}" for line in lines)
    for source in dict.fromkeys((*reasons.values(), *outline.sources)):
        yield f"Source: {source.name}. {source.address}".rstrip()
