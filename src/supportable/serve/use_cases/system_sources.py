"""Shows people where a system's facts come from, and carries out their requests to join and split systems.

A system is a saved *deployment*, or a row of an inventory export (a *fleet*). One deployment can have several sources: what a person
uploaded, the reports that its nodes send, rows of exports, and other deployments that were joined into it. Reports and rows are
*live*: they change by themselves.

This module checks rights, so only what the sender may see takes part. `sources/joining.py` does the work.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache, partial
from itertools import chain, islice
from typing import NamedTuple

from supportable.facts.deployment import Deployment
from supportable.facts.fact import Fact, Source
from supportable.facts.fields import FIELDS
from supportable.facts.item_names import item_key
from supportable.facts.programs import Program
from supportable.serve.access import visibility
from supportable.serve.identifying.citations import Origin, is_live, origin_of, report_folder, row_source
from supportable.serve.identifying.identity import node_names
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.sources import combining, joining, live_sources, matching
from supportable.serve.sources.matching import JoinOffer
from supportable.serve.sources.program_changes import identify_program
from supportable.serve.storage import audit, joined, names, reports
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.names import NamedSystem
from supportable.serve.storage.readings import SavedDeployment, SourceStep, history, system_id_of
from supportable.serve.storage.selection import AnsweredSystem
from supportable.serve.use_cases import deployments, node_reports, report_refusals
from supportable.serve.use_cases.fact_rows import FactRow
from supportable.serve.use_cases.program_rows import ProgramRow
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import Input

EXPORT, REPORT, PEOPLE, DEPLOYMENT = "export", "report", "people", "deployment"
"""The kinds of sources."""
REPORTS = "reports"
MOVE_PREFIX = "move:"
"""With the name of a node, the id by which a split confirms that the node has moved."""
OTHER = Input("other", "Other system", required=True, help="The id of a system.")
SPLIT_OTHER = OTHER._replace(help=f"The `id` of a source, a match or a refused report; `{REPORTS}` stands for the reports of all nodes.")
OFFERS_MAX, DUPLICATES_MAX = 5, 50
_STEPS_SEARCHED = 30
_ADDING_NOTHING = (
    SourceStep.IMPORTED,
    SourceStep.OVERDUE,
    SourceStep.REPORTED,
    SourceStep.SPLIT,
    SourceStep.LEFT,
    SourceStep.LOST,
    "undone",
)
"""People add no facts in these steps. A fact that one of them brings back is credited to the earlier step that added it."""
_RowKey = tuple[str, tuple[str, ...]]
"""The field and the items of a row in the table of facts."""
_FactKey = tuple[str, str, str]
"""Where a fact is: (list, key of the item, field). A fact of the whole cluster is ("", "", field), and a list itself (list, "", "")."""


class SystemSource(NamedTuple):
    """`id` is what a split names, `name` is the fleet, node, person or deployment, and `seen_at` is empty for never.

    `outdated` is true for an overdue report, and for a row that the latest export lacks.
    """

    kind: str
    id: str
    name: str
    seen_at: str
    outdated: bool = False
    detail: str = ""
    origin: Origin = Origin()


def find_visible_system(call: Call, system: str) -> NamedSystem:
    """Return a system that the sender may act on, or the deployment that it is joined into."""
    visibility.check_visible(call.database, call.who, "system", system)
    requested = names.with_id(call.database, system)
    if requested is None:
        raise not_found("system")
    listed = matching.find_listed_system(call.database, requested)
    return listed if visibility.sees_owner(call.who, listed.owner) else requested


def sources_of_row(call: Call, row: NamedSystem | AnsweredSystem) -> list[SystemSource]:
    """Return the one source of a row."""
    part = joined.load_current_row(call.database, joined.JoinedPart(row.id, "", row.fleet, row.name, row.owner))
    return [] if part is None else [_describe_row(call, part)]


def _describe_row(call: Call, part: joined.JoinedPart) -> SystemSource:
    origin = origin_of(row_source(part.export, part.name, fleet=part.fleet))
    fleet = live_sources.fleet_name(call.database, part.fleet)
    return SystemSource(EXPORT, part.system, fleet, part.seen_at, part.missing, part.name, origin)


def sources_of(call: Call, stored: SavedDeployment) -> list[SystemSource]:
    """Return the sources of a deployment, from the top: people, the nodes, exports. A member that has never reported is among them."""
    database = call.database
    by_people = [step for step in history(call.database, stored.id) if step.how not in tuple(SourceStep)]
    has_own = any(combining.list_stated_facts(combining.without_live_facts(stored.known).reading.deployment))
    sources = [SystemSource(PEOPLE, "", step.person, step.at) for step in by_people[:1] if has_own]
    reported = reports.of_deployment(database, stored.id)
    for node in sorted({*reported, *node_names(stored.known.reading.deployment)} if reported else ()):
        heard_at, overdue = (reported[node].heard_at, reported[node].overdue) if node in reported else ("", False)
        sources.append(SystemSource(REPORT, REPORTS, node, heard_at, overdue, origin=Origin(report_folder(node))))
    for part in joined.parts_of(database, stored.id):
        if part.fleet:
            sources.append(_describe_row(call, part))
        else:
            last = history(call.database, part.name)[0]
            sources.append(SystemSource(DEPLOYMENT, part.system, last.name, last.at))
    return sources


def sources_of_facts(call: Call, stored: SavedDeployment, groups: Mapping[str, Sequence[FactRow]]) -> dict[_RowKey, list[SystemSource]]:
    """Return the sources of each row of facts by its field and items; for what people added, who did so and when."""
    live = {source.origin: source for source in sources_of(call, stored) if source.kind in (EXPORT, REPORT)}
    facts, added = dict(combining.list_stated_facts(stored.known.reading.deployment)), _find_who_added(call, stored, _list_facts)
    sources_by_row = {}
    for row in chain.from_iterable(groups.values()):
        citations = _list_citations(stored, row, facts)
        sources = (live.get(origin_of(source)) if is_live(source) else added.get(place) for place, source in citations)
        sources_by_row[row.field, row.items] = list(dict.fromkeys(filter(None, sources)))
    return sources_by_row


def sources_of_programs(call: Call, stored: SavedDeployment, rows: Sequence[ProgramRow]) -> dict[Program, list[SystemSource]]:
    """Return the sources of each row of programs, in the same way."""
    if not rows:
        return {}
    live = [source for source in sources_of(call, stored) if source.kind in (EXPORT, REPORT)]
    added = _find_who_added(call, stored, _list_entered_programs)
    sources_by_program = {}
    for row in rows:
        by_people = added.get(identify_program(row.program))
        # A release that a row only mentions cites its column in place of the row's key.
        folders = {origin_of(source).folder for source in row.sources if is_live(source)}
        of_live = [source for source in live if source.origin.folder in folders]
        sources_by_program[row.program] = [by_people, *of_live] if by_people else of_live
    return sources_by_program


def _list_citations(stored: SavedDeployment, row: FactRow, facts: Mapping[_FactKey, Fact]) -> list[tuple[_FactKey, Source]]:
    """Return what the list or the facts in a row of the table cite, each with its place."""
    listing = stored.known.reading.deployment.listing(row.field)
    citations = [((row.field, "", ""), source) for source in listing.sources]
    places = []
    if not listing.sources:
        # A partial list cites nothing itself, so its sources are those of its items' facts.
        places = [(name, item, field) for name, item, field in facts if name == row.field]
    places += [place for place in _list_places(stored, row) if place in facts]
    return citations + [(place, source) for place in places for source in facts[place].sources]


def _list_places(stored: SavedDeployment, row: FactRow) -> list[_FactKey]:
    listing = FIELDS[row.field].listing if row.field in FIELDS else None
    if listing is None:
        return [("", "", row.field)]
    items = row.items or [item.name for item in stored.known.reading.deployment.listing(listing).items]
    return [(listing, item_key(listing, item), row.field) for item in items]


def _list_facts(deployment: Deployment) -> Mapping[_FactKey, object]:
    lists = {(name, "", ""): listing.sources for name, listing in deployment.listings.items()}
    return {**dict(combining.list_stated_facts(deployment)), **lists}


def _list_entered_programs(deployment: Deployment) -> Mapping[_FactKey, object]:
    return {identify_program(program): program.source for program in deployment.programs if not is_live(program.source)}


def _find_who_added(
    call: Call, stored: SavedDeployment, list_parts: Callable[[Deployment], Mapping[_FactKey, object]]
) -> dict[_FactKey, SystemSource]:
    """Return, for each part of a deployment such as a fact, the latest step in which somebody added it."""

    @cache
    def parts_after(number: int) -> Mapping[_FactKey, object]:
        return list_parts(deployments.load(call, stored.id, number=number).known.reading.deployment)

    sources: dict[_FactKey, SystemSource] = {}
    steps = [step for step in history(call.database, stored.id) if step.how not in _ADDING_NOTHING]
    current = parts_after(stored.number)
    for step in steps[:_STEPS_SEARCHED]:
        before = parts_after(step.number - 1) if step.number > 1 else {}
        after = parts_after(step.number)
        source = SystemSource(PEOPLE, "", step.person, step.at, detail=step.how)
        added = {place: source for place, fact in current.items() if fact == after.get(place) and fact != before.get(place)}
        sources = added | sources  # The newest step comes first, and wins.
    return sources


def offers_for(call: Call, system: str) -> list[JoinOffer]:
    """Return the other systems that one probably is."""
    requested = names.with_id(call.database, system)
    if requested is None or joined.of_system(call.database, system):
        return []
    return list(islice(matching.list_join_offers(call.database, requested, partial(visibility.sees_owner, call.who)), OFFERS_MAX))


def kept_apart(call: Call, system: str) -> list[NamedSystem]:
    """Return the listed systems that somebody has split from one, or declined to join with it."""
    database = call.database
    listed = []
    for other_id in sorted(joined.kept_apart_from(database, system)):
        other = names.with_id(database, other_id)
        if other and visibility.sees_owner(call.who, other.owner) and not joined.of_system(database, other.id):
            listed.append(other)
    return listed


def duplicates(call: Call) -> Iterator[tuple[NamedSystem, JoinOffer]]:
    """Yield the pairs of systems that are probably one cluster."""
    return matching.list_duplicates(call.database, partial(visibility.sees_owner, call.who))


def join(call: Call) -> SavedDeployment:
    """Join the requested system and another. The one without an owner gets the other's."""
    call.database.begin()
    one, other = find_visible_system(call, call.part("system")), find_visible_system(call, call["other"])
    readings = deployments.store_for(call)
    if one.id == other.id:
        raise Refusal(409, "these are already one system", "specify another system as `other`")
    if any(joined.of_system(call.database, system.id) for system in (one, other)):
        raise Refusal(409, "this system is already part of a deployment of another owner", "ask an administrator")
    if not matching.can_be_joined(one, other):
        raise Refusal(409, f"“{one.name}” and “{other.name}” have different owners", "give both the same owner first")
    # A row is joined into a deployment, and never the other way round.
    whole, part = (other, one) if other.deployment and not one.deployment else (one, other)
    deployment = whole.deployment or joining.save_row(readings, whole).id
    if whole.owner != part.owner and whole.owner == NO_OWNER:
        deployments.set_owner(call, deployment, part.owner)
    elif whole.owner != part.owner and part.deployment:
        deployments.set_owner(call, part.deployment, whole.owner)
    call.audit(audit.CHANGE, f"Joined “{part.name}” into “{whole.name}”")
    if part.deployment:
        return joining.join_deployment(readings, deployment, part.deployment)
    return joining.join_row(readings, deployment, part)


def split(call: Call) -> NamedSystem:
    """Carry out a request to split the requested system, and return that system. The input `other` says what is meant:

    - `REPORTS`: move the reports of all nodes into a new deployment;
    - `MOVE_PREFIX` and a node's name: confirm that this node has moved to another cluster;
    - the id of a row or deployment that is joined into it: list that by itself again;
    - the id of any other system: record that the two are different, so that no join is offered.
    """
    database, readings = call.database, deployments.store_for(call)
    database.begin()
    system, part = find_visible_system(call, call.part("system")), joined.of_system(database, call["other"])
    if call["other"] == REPORTS and system.deployment:
        joining.split_reports(readings, system.deployment)
        call.audit(audit.CHANGE, f"Split the reports of its nodes from “{system.name}”")
    elif call["other"].startswith(MOVE_PREFIX):
        refusals = report_refusals.of_deployment(call, system.deployment)
        node = call["other"].removeprefix(MOVE_PREFIX)
        waiting = [refused for refused in refusals if refused.report and refused.node == node]
        if not waiting:
            raise Refusal(409, "no report of this node waits for a move", "it may have been confirmed already; see the system's sources")
        node_reports.confirm_move(call, waiting[0])
    elif part is not None and system_id_of(part.deployment) == system.id:
        joining.split(readings, part)
        call.audit(audit.CHANGE, f"Split “{part.name}” from “{system.name}”")
    elif (other := find_visible_system(call, call["other"])).id != system.id:
        joined.keep_apart(database, system.id, other.id)
        call.audit(audit.CHANGE, f"Marked “{system.name}” and “{other.name}” as different systems")
    else:
        raise Refusal(422, "a system cannot be split from itself", "specify one of its sources or matches as `other`")
    return system
