"""Joins systems that are the same cluster, and splits them again. It checks no rights, but never joins systems of two owners.

A system is either a row of an inventory export (a *fleet*), or a saved *deployment* with a history of numbered steps. If an export
has a row for the cluster "web", and somebody uploaded its files too, joining makes the row a source of that deployment, and lists
show one system. Only a deployment can have several sources, so a row that gets a second source is saved as one first.

Each joined row or deployment is a *part* (`JoinedPart`). Rows and the reports that nodes send are the *live* sources. What people added
lies on top of them: see `combining.py`. In the code, `readings` loads and saves deployments, `stored` is one as it was loaded, and `known`
is a set of facts with their sources. `with_live_sources` puts the given facts on top of a deployment's present live sources.
"""

import json
from collections.abc import Iterable
from typing import NamedTuple

from supportable.evidence.read import Reading
from supportable.facts.deployment import deployment_of
from supportable.serve.identifying.identity import propose_deployment_name
from supportable.serve.refusals import Refusal, not_found
from supportable.serve.sources import combining, live_sources, matching
from supportable.serve.sources.changes import revert_step
from supportable.serve.sources.entered_facts import EntryTimes, give_way_to_report, weigh_by_date
from supportable.serve.sources.entry_times import find_entry_times
from supportable.serve.sources.live_sources import evidence_of_part, with_live_sources
from supportable.serve.sources.older_reports import current_facts_of_report, set_older_aside
from supportable.serve.storage import joined, names, reports, sources
from supportable.serve.storage.answers import NO_OWNER, owner_label
from supportable.serve.storage.joined import JoinedPart
from supportable.serve.storage.knowledge import StoredEvidence, has_facts
from supportable.serve.storage.names import NamedSystem
from supportable.serve.storage.readings import DEPLOYMENTS_MAX, DeploymentStore, SavedDeployment, SourceStep, history, system_id_of

_AUTOMATIC_DEPLOYMENTS_MAX = DEPLOYMENTS_MAX // 2
"""Two rows are joined unasked only while there are fewer deployments than this, so that two large exports leave room for uploads."""


class _MovedSources(NamedTuple):
    """What a deployment brought into a join: the nodes with a report, and the systems that were joined into it."""

    nodes: list[str]
    systems: list[str]


def _make_part(readings: DeploymentStore, row: NamedSystem, deployment: str, step: int) -> JoinedPart:
    """Return the record that makes a row, as the latest export has it, a part of a deployment from `step` on."""
    part = joined.load_current_row(readings.database, JoinedPart(row.id, deployment, row.fleet, row.name, row.owner, step=step))
    if part is None or part.missing:
        raise not_found("system")
    return part


def save_row(readings: DeploymentStore, row: NamedSystem, *, how: SourceStep = SourceStep.JOINED) -> SavedDeployment:
    """Make a deployment whose source is a row."""
    # The deployment has no id yet, and the join will be step 1 of its history.
    part = _make_part(readings, row, "", 1)
    name = " ".join(row.name.split()) or row.fleet
    if readings.find_by_name(name):
        name = f"{name[:70]} ({live_sources.fleet_name(readings.database, row.fleet)[:40]})"
    owner = "" if row.owner == NO_OWNER else row.owner
    new = readings.create(readings.find_free_name(name), owner, evidence_of_part(part), origin=row.id)
    joined.add(readings.database, part._replace(deployment=new.id))
    # What somebody said is not this row is not its deployment either.
    for other in joined.kept_apart_from(readings.database, row.id):
        joined.keep_apart(readings.database, system_id_of(new.id), other)
    return readings.write(with_live_sources(readings, new, new.known), how=how)


def join_row(readings: DeploymentStore, deployment: str, row: NamedSystem) -> SavedDeployment:
    """Make a row a source of a deployment. What people added stays on top, but hides none of the row's nodes."""
    stored = readings.load(deployment)
    part = _make_part(readings, row, deployment, stored.number + 1)
    joined.add(readings.database, part)
    joined.forget_apart(readings.database, row.id, [system_id_of(deployment)])
    evidence = combining.make_room_for_source(live_sources.without_copied_rows(stored.known), evidence_of_part(part).reading.deployment)
    return readings.write(with_live_sources(readings, stored, evidence), how=SourceStep.JOINED)


def join_deployment(readings: DeploymentStore, deployment: str, other: str) -> SavedDeployment:
    """Give a deployment the sources of `other`, which keeps its history for a later split.

    What people added to either side gives way to the other side's newer reports. Of the rest, the side that people changed last wins.
    """
    database = readings.database
    stored, stored_other = readings.load(deployment), readings.load(other)
    entry_times = find_entry_times(readings, deployment, other)
    # 1. Each side loses what the other side's node reports replace.
    own_side = _give_way_to_reports(readings, stored.known, other, entry_times)
    other_side = _give_way_to_reports(readings, stored_other.known, deployment, entry_times)
    # 2. The side that people changed last is `upper`, and wins where both have a value. In a tie, that is `other`.
    if _find_last_addition(readings, deployment) <= _find_last_addition(readings, other):
        lower, upper = own_side, other_side
    else:
        lower, upper = other_side, own_side
    # 3. Even so, an older report on the upper side does not replace a newer one below. And neither side may hide the other's nodes, or
    # keep a fact marked as unknown that the other states.
    upper = combining.make_room_for_source(set_older_aside(upper, lower), lower.reading.deployment)
    lower = combining.make_room_for_source(lower, upper.reading.deployment)
    # 4. Only what people added is merged here; `with_live_sources` adds the live sources at the end. Where an uploaded report meets an
    # entered fact, `weigh_by_date` decides by their dates, and returns the upper side as `sent` and the lower as `stored`.
    upper, lower = combining.without_live_facts(upper), combining.without_live_facts(lower)
    weighed = weigh_by_date(upper.reading.deployment, lower.reading.deployment, entry_times)
    by_people = combining.overlay_evidence(combining.with_deployment(upper, weighed.sent), combining.with_deployment(lower, weighed.stored))
    by_people = by_people._replace(disputes=by_people.disputes + weighed.disputes)

    # 5. The live sources of `other` move over. The part records which, so that `split` can move them back.
    moved = _sources_of(readings, other)
    _transfer_sources(readings, moved, of=other, to=deployment)
    system, owner = system_id_of(other), owner_label(sources.load_deployment(database, other).owner)
    joined.add(database, JoinedPart(system, deployment, "", other, owner, json.dumps(moved), step=stored.number + 1))
    joined.forget_apart(database, system, [system_id_of(deployment)])
    return readings.write(with_live_sources(readings, stored, by_people), how=SourceStep.JOINED)


def _give_way_to_reports(readings: DeploymentStore, evidence: StoredEvidence, deployment: str, times: EntryTimes) -> StoredEvidence:
    """Return `evidence` without what the current reports of a deployment's nodes replace."""
    for report in reports.of_deployment(readings.database, deployment).values():
        if report.known and not report.overdue:
            evidence = give_way_to_report(evidence, current_facts_of_report(report, evidence), times)
    return evidence


def _find_last_addition(readings: DeploymentStore, deployment: str) -> str:
    """Return when somebody last uploaded or stated something."""
    # `SourceStep` has only the steps of live sources, joins and splits. Any other, such as "uploaded" or "corrected", is a person's.
    return max((step.at for step in history(readings.database, deployment) if step.how not in tuple(SourceStep)), default="")


def _sources_of(readings: DeploymentStore, deployment: str) -> _MovedSources:
    key = (readings.database, deployment)
    return _MovedSources(list(reports.of_deployment(*key)), [part.system for part in joined.parts_of(*key)])


def _transfer_sources(readings: DeploymentStore, moved: _MovedSources, *, of: str, to: str) -> None:
    reports.move(readings.database, moved.nodes, of=of, to=to)
    for part in joined.parts_of(readings.database, of):
        if part.system in moved.systems:
            # `step` was a number in the old deployment's history. With 0, a later `split` undoes no step of the new one.
            joined.add(readings.database, part._replace(deployment=to, step=0))


def move_sources(readings: DeploymentStore, *, of: str, to: str) -> None:
    """Give a deployment the live sources and the node tokens of one that is about to be deleted."""
    _transfer_sources(readings, _sources_of(readings, of), of=of, to=to)
    reports.move_tokens(readings.database, of=of, to=to)


def split(readings: DeploymentStore, part: JoinedPart) -> SavedDeployment:
    """List a row or a deployment by itself again, with the sources that it brought. It is not joined or offered again."""
    database = readings.database
    stored = readings.load(part.deployment)
    joined.remove(database, part.system)
    joined.keep_apart(database, part.system, system_id_of(stored.id))
    if not part.fleet:
        # The part is a deployment: its `name` is its id, and its `facts` are the `_MovedSources` of the join.
        _transfer_sources(readings, _MovedSources(*json.loads(part.facts)), of=stored.id, to=part.name)
        other = readings.load(part.name)
        readings.write(with_live_sources(readings, other, other.known), how=SourceStep.SPLIT)
    # The step that joined the part is undone, unless it created the deployment.
    return _save_remainder(readings, stored, [part.step] if part.step > 1 else [])


def split_reports(readings: DeploymentStore, deployment: str) -> SavedDeployment:
    """Move the reports of all nodes, with their tokens, into a new deployment. What they had replaced returns."""
    database = readings.database
    stored, live = readings.load(deployment), live_sources.load_live_sources(readings, deployment)._replace(rows=())
    if not any(live):
        raise not_found("source")
    evidence = combining.combine_sources(StoredEvidence(Reading(deployment_of("", {}), (), ())), live)
    name = readings.find_free_name(propose_deployment_name(evidence.reading.deployment))
    new = readings.create(name, sources.load_deployment(database, deployment).owner, evidence)
    reports.move(database, reports.of_deployment(database, deployment), of=deployment, to=new.id)
    # A join moves reports but not tokens, so a node's token may still name a deployment that was joined into this one.
    for reporting in (deployment, *(part.name for part in joined.parts_of(database, deployment) if not part.fleet)):
        reports.move_tokens(database, of=reporting, to=new.id)
    joined.keep_apart(database, system_id_of(new.id), system_id_of(deployment))
    readings.write(new, how=SourceStep.SPLIT)
    # Each report's step is undone, except one that created the deployment: there is no state before step 1.
    reported = [step.number for step in history(database, deployment) if step.how == SourceStep.REPORTED and step.number > 1]
    return _save_remainder(readings, stored, sorted(reported))


def _save_remainder(readings: DeploymentStore, stored: SavedDeployment, steps: Iterable[int]) -> SavedDeployment:
    """Save the deployment that a split leaves behind: its other live sources, and what people added, with `steps` undone."""
    by_people = combining.without_live_facts(stored.known)
    for number in sorted(steps, reverse=True):
        before, after = (combining.without_live_facts(readings.load(stored.id, step).known) for step in (number - 1, number))
        by_people = combining.without_live_facts(revert_step(by_people, before=before, after=after))
    rest = with_live_sources(readings, stored, by_people)
    if not (has_facts(rest.known.reading.deployment) or joined.parts_of(readings.database, stored.id)):
        raise Refusal(409, f"“{stored.name}” has no other source", "to remove the deployment, delete it under Settings")
    return readings.write(rest, how=SourceStep.SPLIT)


def join_waiting(readings: DeploymentStore, system: str) -> None:
    """Join a row that is queued for an automatic join, if another system is still certainly the same cluster."""
    database = readings.database
    is_waiting = joined.stop_waiting(database, system) and not joined.of_system(database, system)
    if not is_waiting:
        return
    row = names.with_id(database, system)
    if row is None:
        return
    partner = matching.partner_of_row(database, row)
    if partner is None:
        return
    if partner.deployment:
        join_row(readings, partner.deployment, row)
    elif readings.count_deployments() < _AUTOMATIC_DEPLOYMENTS_MAX:
        # The partner is a row of another fleet, so it is saved as a deployment first.
        join_row(readings, save_row(readings, partner).id, row)


def join_waiting_rows(readings: DeploymentStore, stored: SavedDeployment) -> SavedDeployment:
    """Join the queued rows that share a node with a deployment that was just saved, so that the reply to the request has them."""
    database = readings.database
    rows = joined.waiting_with_nodes_of(database, system_id_of(stored.id))
    for row in rows:
        # Without a person, the history shows the join as the server's own.
        join_waiting(readings._replace(person=""), row)
    return readings.load(stored.id) if rows else stored
