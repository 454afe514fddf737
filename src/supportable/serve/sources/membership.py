"""Works out from a node's report whether the node is still in the cluster that it reported for so far, or where it has moved.

Suppose that web1 was in a cluster with web2, and now reports that it is in the cluster "db" with db1. A node's own word moves
nothing, so web1 only claims a move. Once a report of db1 lists web1 too, it has moved.

An `Identity` is the name of the cluster and the nodes that a source gives. A *deployment* is a saved cluster, and only those of the
node's owner are looked at.
"""

from __future__ import annotations

from collections.abc import Mapping
from enum import Enum, auto
from typing import NamedTuple

from supportable.serve.identifying.identity import Identity, has_other_domains, identity_of, likeness, node_names
from supportable.serve.sources import combining
from supportable.serve.sources.readings import Readings, SavedDeployment
from supportable.serve.storage import joined, names, refused_reports, reports, sources
from supportable.serve.storage.answers import listed_owner
from supportable.serve.storage.knowledge import knowledge_from_json


class Membership(Enum):
    """What a report says about its node. `CLAIMS_MOVE` is a move that no other node has confirmed."""

    STAYS = auto()
    MOVED = auto()
    CLAIMS_MOVE = auto()


class Placement(NamedTuple):
    """`target` is the deployment that a node moves to, and empty if its new cluster has none."""

    membership: Membership
    target: str = ""


class _Comparison(NamedTuple):
    """A report beside the cluster that its node was in. No set has the node itself.

    The report names the nodes in `listed`. The old cluster has the `members`, and gets reports from the `reporters`. `same_name` and
    `other_name` compare the names of the clusters; both are false if either name is unknown.
    """

    listed: set[str]
    members: set[str]
    reporters: set[str]
    same_name: bool
    other_name: bool

    @property
    def kept(self) -> set[str]:
        """The members of the old cluster that the report still lists."""
        return self.listed & self.members


def placement_of(readings: Readings, stored: SavedDeployment, node: str, sent: Identity) -> Placement:
    """Return where a node belongs that has reported for a deployment so far, and now names the cluster and nodes of `sent`."""
    reported = _load_reported_identities(readings, stored.id)
    previous = reported.pop(node, None)
    if not names_cluster(node, sent):
        # A stopped cluster looks the same, so only the other sources can tell that the node has left.
        is_left_out = bool(reported) and not any(node in identity.nodes for identity in reported.values())
        if is_left_out and not _is_kept_by_others(readings, stored, node):
            return Placement(Membership.MOVED)
        return Placement(Membership.STAYS)
    if previous == sent:
        return Placement(Membership.STAYS)
    comparison = _compare(identity_of(stored.known.reading.deployment), previous, reported, node, sent)
    owner = _find_owner(readings, stored.id)
    target = _find_target(readings, stored.id, owner, sent, comparison)
    if not (target or _has_left(comparison)):
        return Placement(Membership.STAYS)

    # The report is about another cluster. A node that it lists confirms this by listing the reporter in turn.
    claims = _load_claims(readings, owner)
    reported_in_target = _load_reported_identities(readings, target) if target else {}
    witnesses = [identity for other, identity in (reported_in_target | claims).items() if other in comparison.listed]
    is_confirmed = any(node in identity.nodes and likeness(sent, identity) for identity in witnesses)
    if target:
        # If a machine with this name already reports to the target, it keeps its place.
        has_moved = is_confirmed and node not in reported_in_target
        return Placement(Membership.MOVED if has_moved else Membership.CLAIMS_MOVE, target)
    if is_confirmed and comparison.same_name:
        return Placement(Membership.STAYS)
    # A node that is now on its own has no witness. It has moved once no node of its old cluster lists it any more.
    is_released = bool(reported) and not any(node in claims.get(other, identity).nodes for other, identity in reported.items())
    is_alone = is_released and not comparison.listed
    return Placement(Membership.MOVED if is_confirmed or is_alone else Membership.CLAIMS_MOVE)


def names_cluster(node: str, sent: Identity) -> bool:
    """Whether a report says anything about the cluster that its node is in."""
    return bool(sent.cluster or sent.complete or sent.nodes.keys() - {node})


def _compare(whole: Identity, previous: Identity | None, others: Mapping[str, Identity], node: str, sent: Identity) -> _Comparison:
    """Compare `sent` with the `whole` deployment, the node's `previous` report, and the reports of the `others`."""
    identities = filter(None, (whole, previous, *others.values()))
    earlier = [identity for identity in identities if identity.configured]
    known_names = {identity.cluster.casefold() for identity in earlier if identity.cluster}
    same_name = sent.cluster.casefold() in known_names
    return _Comparison(
        listed=sent.nodes.keys() - {node},
        members=whole.nodes.keys() - {node},
        reporters=set(others),
        same_name=same_name,
        other_name=bool(sent.cluster and known_names) and not same_name,
    )


def _has_left(comparison: _Comparison) -> bool:
    """Whether a report is about another cluster, and not about the same one with another name or some other nodes."""
    drops_reporter = bool(comparison.reporters - comparison.listed)
    if comparison.kept:
        return comparison.other_name and drops_reporter
    if comparison.same_name:
        # Many clusters keep the name that their installer proposes.
        return bool(comparison.listed) and drops_reporter
    if not comparison.members:
        return False
    return bool(comparison.listed) or comparison.other_name or drops_reporter


def _find_target(readings: Readings, deployment: str, owner: str, sent: Identity, comparison: _Comparison) -> str:
    """Return the owner's other deployment that a report fits better than its own, or an empty string."""
    elsewhere = comparison.listed - comparison.reporters
    rank_by_deployment = {}
    for system in names.having(readings.database, readings.tenant, names.NODE, elsewhere, owner=owner):
        other = system.identity
        is_cluster = bool(other.cluster) or len(other.nodes) > 1
        if system.deployment in ("", deployment) or not is_cluster or joined.of_system(readings.database, readings.tenant, system.id):
            continue
        alike, shared = likeness(sent, other), len(elsewhere & other.nodes.keys())
        if alike is None or has_other_domains(sent, other):
            continue
        has_reporter = not elsewhere.isdisjoint(reports.of_deployment(readings.database, readings.tenant, system.deployment))
        fits_at_least_as_well = comparison.other_name or shared >= len(comparison.kept)
        drops_member = bool(comparison.members - comparison.listed)
        has_moved_on = not comparison.members or drops_member or comparison.other_name
        if not (has_moved_on and fits_at_least_as_well and alike.certain):
            continue
        if has_reporter or _has_left(comparison):
            rank_by_deployment[system.deployment] = (has_reporter, shared)
    # Best is a deployment to which a listed node reports, and then the one with most of the listed nodes.
    return max(rank_by_deployment, key=rank_by_deployment.__getitem__, default="")


def _is_kept_by_others(readings: Readings, stored: SavedDeployment, node: str) -> bool:
    """Whether a node is in a deployment because of an export, a join or an upload."""
    if node not in node_names(stored.known.reading.deployment):
        return False
    by_people = combining.own_part(stored.known).reading.deployment
    return node in node_names(by_people) or bool(joined.parts_of(readings.database, readings.tenant, stored.id))


def _load_reported_identities(readings: Readings, deployment: str) -> dict[str, Identity]:
    """Return, by node, the cluster that its last report to a deployment describes."""
    stored = reports.of_deployment(readings.database, readings.tenant, deployment)
    return {node: identity_of(knowledge_from_json(report.known).reading.deployment) for node, report in stored.items() if report.known}


def _load_claims(readings: Readings, owner: str) -> dict[str, Identity]:
    """Return, by node, the cluster that it claims to be in, for those of an owner's nodes that wait for a move themselves."""
    waiting = [refused for refused in refused_reports.current(readings.database, readings.tenant) if refused.report]
    return {refused.node: refused.identity for refused in waiting if _find_owner(readings, refused.token.scope.deployment) == owner}


def _find_owner(readings: Readings, deployment: str) -> str:
    return listed_owner(sources.deployment(readings.database, readings.tenant, deployment).owner)
