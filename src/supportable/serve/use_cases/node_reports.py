"""Receives the evidence that nodes send by themselves (a *bundle*, from `supportable collect`), and says when each was last heard from.

Each node's last report is a source of its deployment (its saved cluster). `receive` takes a bundle through these steps:

1. Find the deployment, by the token or by the names in the bundle, or create one.
2. Ignore a bundle that is older than the node's last, or the same again, so that neither a retry nor a replay brings back an old state.
3. Decide whether the node is still in that cluster (`sources/membership.py`). A move that no other node confirms is refused, and waits.
4. Store the report and combine the deployment's sources again. Then accept the waiting moves that this report confirms.

A node's token can add evidence only: waivers in a bundle are dropped.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from supportable.facts.item_names import host_key
from supportable.formatting.words import id_from_name
from supportable.serve import clock
from supportable.serve.access import tokens, visibility
from supportable.serve.identifying.identity import identity_of, node_names, propose_deployment_name
from supportable.serve.refusals import Refusal
from supportable.serve.sources import combining, joining, live_sources, matching
from supportable.serve.sources.changes import changes_between
from supportable.serve.sources.entered_facts import give_way_to_report
from supportable.serve.sources.entry_times import find_entry_times
from supportable.serve.sources.membership import Membership, Placement, decide_membership, mentions_cluster
from supportable.serve.sources.older_reports import current_facts_of_report, without_outdated_programs
from supportable.serve.storage import audit, joined, keys, refused_reports, reports
from supportable.serve.storage.answers import owner_label
from supportable.serve.storage.knowledge import ITEMS_MAX, StoredEvidence, evidence_from_json, has_facts
from supportable.serve.storage.readings import NAME_MAX, SavedDeployment, SourceStep
from supportable.serve.storage.refused_reports import RefusedReport
from supportable.serve.storage.reports import StoredReport
from supportable.serve.use_cases import deployments
from supportable.serve.use_cases.report_refusals import UnconfirmedMove, WrongNode
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import MB, Input
from supportable.serve.work.node_bundles import read_bundle

BUNDLE = Input("bundle", "Bundle", "file", required=True)
BUNDLE_MAX = 64 * MB


class ReportReceipt(NamedTuple):
    """`result` is `changed`, `unchanged`, or `outdated` for a bundle that is older than the node's last report or upload.

    The node is told the `label`, never the id in `deployment`: an id such as `lab-2` shows that another owner has a `lab`.
    """

    deployment: str
    label: str
    node: str
    result: str


def receive(call: Call) -> ReportReceipt:
    """Add the bundle of a request to the deployment of its token, or to its system among those of the token's owner."""
    upload = call[BUNDLE.name]
    node, collected_at, text = call.console.readers.start(partial(read_bundle, upload.path, call.console.question()), reuse=True).result()
    sent = evidence_from_json(text)
    if not has_facts(sent.reading.deployment):
        raise Refusal(422, "no fact was read from the bundle", "run `supportable collect` as root, and read what it could not collect")
    call.database.begin()
    token = keys.token_with_id(call.database, call.who.token)
    if token is None:
        raise Refusal(401, "the token was revoked")
    # While the bundle was read, the token may have followed its deployment to another owner.
    call = replace(call, who=tokens.holder_of(call.database, call.console.settings, token).acting(token.may))
    if token.scope.node not in ("", node, host_key(node)):
        # A machine that was cloned with its token must not speak for the original's system.
        hint = "if this machine was cloned or renamed, replace its token with an enrolment token; if its cluster is stopped, start that"
        raise WrongNode(node, f"this token belongs to the node {token.scope.node}, but the bundle is from {node}", hint)
    before = _deployment_for(call, token.scope, node, sent)
    label = _label_for(token.scope, before, sent)
    last = reports.of_deployment(call.database, before.id).get(node)
    # A clock that runs ahead must not make all later reports look outdated.
    report = StoredReport(node, clock.now(), min(collected_at, clock.now()), upload.digest, text)
    if last is not None and (last.digest == report.digest or report.collected_at < last.collected_at):
        return ReportReceipt(before.id, label, node, "unchanged" if last.digest == report.digest else "outdated")
    if not any(record.use.is_current for record in current_facts_of_report(report, before.known).collected):
        return ReportReceipt(before.id, label, node, "outdated")
    if token.scope.new_deployment and not token.scope.deployment:
        keys.bind_tokens(call.database, token.scope, before.id)
    placement = _decide_placement(call, token, before, report, sent)
    stored = _store_or_move(call, token, before, report, placement)
    _accept_confirmed_moves(call, deployments.owner_of(call, stored.id))
    is_changed = not before.number or changes_between(before.known, stored.known)
    return ReportReceipt(stored.id, label, node, "changed" if is_changed else "unchanged")


def _label_for(scope: keys.TokenScope, stored: SavedDeployment, sent: StoredEvidence) -> str:
    """Return what a receipt calls the deployment: what the token was made for, or else what the bundle itself shows."""
    if scope.deployment and not (scope.node or scope.new_deployment):
        return stored.id
    return id_from_name(scope.new_deployment or propose_deployment_name(sent.reading.deployment)) or "deployment"


def _deployment_for(call: Call, scope: keys.TokenScope, node: str, sent: StoredEvidence) -> SavedDeployment:
    """Return the deployment that a report is for. A new one has no reading yet."""
    if scope.deployment or scope.new_deployment:
        deployment = scope.deployment or _find_created_deployment(call, scope)
        if deployment:
            return deployments.load(call, deployment)
        return deployments.add_new(call, sent, name=scope.new_deployment, owner=scope.owner)
    owner = owner_label(visibility.owner_to_assign(call.who, scope.owner))
    system = matching.system_of_report(call.database, owner, node, identity_of(sent.reading.deployment))
    if system is None:
        return deployments.add_new(call, sent, name="", owner=scope.owner)
    if system.deployment:
        return deployments.load(call, system.deployment)
    return joining.save_row(deployments.store_for(call)._replace(person=""), system)


def _find_created_deployment(call: Call, scope: keys.TokenScope) -> str:
    """Return the deployment that a token was to create, if somebody has created it for the same owner since."""
    name = deployments.make_name_unique(call, scope.new_deployment, scope.owner)
    created = deployments.store_for(call).find_by_name(name)
    return created.id if created and created.owner == scope.owner else ""


def _decide_placement(call: Call, token: keys.AccessKey, stored: SavedDeployment, report: StoredReport, sent: StoredEvidence) -> Placement:
    """Return where a report goes, or refuse it. Only an enrolled node can move; a token for a deployment stays bound to it."""
    scope, node = token.scope, report.node
    if not (stored.number and (scope.deployment or scope.new_deployment)):
        return Placement(Membership.STAYS)
    old, new = identity_of(stored.known.reading.deployment), identity_of(sent.reading.deployment)
    placement = decide_membership(deployments.store_for(call), stored, node, new, needs_member=token.belongs_to_system)
    if scope.node:
        if placement.membership is Membership.CLAIMS_MOVE:
            raise UnconfirmedMove(report, new)
        return placement
    # While the list of nodes is partial, an unknown node may be one that has not reported yet.
    is_stranger = bool(old.nodes) and old.complete and old.nodes.keys().isdisjoint([node, *new.nodes])
    has_left = node in old.nodes and mentions_cluster(node, new) and placement.membership is not Membership.STAYS
    if is_stranger or has_left:
        hint = "use the token of this node's own deployment; if the cluster was rebuilt, upload the bundle there and replace all facts"
        raise WrongNode(node, "this bundle is from another cluster: its nodes are not those of the deployment", hint)
    return Placement(Membership.STAYS)


def _store_or_move(
    call: Call, token: keys.AccessKey, stored: SavedDeployment, report: StoredReport, placement: Placement
) -> SavedDeployment:
    """Add a report to the deployment of its token, or move its node with the token. Return the deployment that has it."""
    sent, readings = evidence_from_json(report.known), deployments.store_for(call)
    refused_reports.forget(call.database, token, report.node)
    if placement.membership is Membership.STAYS:
        return _add_report(call, stored, report, sent)
    if placement.target and _is_only_a_machine(call, stored, report.node):
        # Nothing is lost: the machine's history and address lead to its cluster.
        reports.delete(call.database, stored.id, [report.node])
        joining.join_deployment(readings, placement.target, stored.id)
    else:
        live_sources.remove_report(readings, stored, report.node)
    if placement.target:
        target = readings.load(placement.target)
    else:
        target = deployments.add_new(call, sent, name="", owner=deployments.owner_of(call, stored.id))
    keys.move_node(call.database, token, target.id)
    call.audit(audit.CHANGE, f"The node {report.node} moved from “{stored.name}” to “{target.name}”")
    return _add_report(call, target, report, sent)


def _is_only_a_machine(call: Call, stored: SavedDeployment, node: str) -> bool:
    """Whether a deployment is nothing but the report of a machine that was in no cluster."""
    if mentions_cluster(node, identity_of(stored.known.reading.deployment)):
        return False
    by_people = combining.without_live_facts(stored.known).reading
    has_parts = bool(joined.parts_of(call.database, stored.id))
    return not (has_parts or by_people.waivers or has_facts(by_people.deployment))


def _name_after_cluster(call: Call, stored: SavedDeployment, sent: StoredEvidence) -> SavedDeployment:
    """Give a machine's deployment the name of the cluster that it has formed, unless somebody chose its name."""
    before, cluster = stored.known.reading.deployment, identity_of(sent.reading.deployment).cluster[:NAME_MAX]
    is_generated = not identity_of(before).cluster and stored.name == propose_deployment_name(before)
    if cluster and is_generated and not deployments.store_for(call).find_by_name(cluster):
        return stored._replace(name=cluster)
    return stored


def confirm_move(call: Call, refused: RefusedReport) -> None:
    """Accept a waiting report on a person's word."""
    stored = deployments.load(call, refused.token.scope.deployment)
    _accept(call, refused, stored, is_confirmed=True)
    _accept_confirmed_moves(call, deployments.owner_of(call, stored.id))


def _accept_confirmed_moves(call: Call, owner: str) -> None:
    """Accept the waiting reports of an owner that other nodes now confirm. Each can confirm a further one."""
    has_accepted = True
    while has_accepted:
        has_accepted = False
        for refused in refused_reports.list_recent(call.database):
            if refused.report and deployments.owner_of(call, refused.token.scope.deployment) == owner:
                has_accepted |= _accept(call, refused, deployments.load(call, refused.token.scope.deployment), is_confirmed=False)


def _accept(call: Call, refused: RefusedReport, stored: SavedDeployment, *, is_confirmed: bool) -> bool:
    """Store a report that waited for a move, if a person (`is_confirmed`) or another node confirms it. Return whether it did."""
    assert refused.report is not None
    readings = deployments.store_for(call)
    placement = decide_membership(readings, stored, refused.node, refused.identity, needs_member=refused.token.belongs_to_system)
    if placement.membership is Membership.CLAIMS_MOVE and not is_confirmed:
        return False
    _store_or_move(call, refused.token, stored, refused.report, placement)
    return True


def _add_report(call: Call, stored: SavedDeployment, report: StoredReport, sent: StoredEvidence) -> SavedDeployment:
    """Store a report, and combine the sources again. It replaces what people had added about the facts that it states."""
    key, readings = (call.database, stored.id), deployments.store_for(call)
    earlier, reported = reports.of_deployment(*key), current_facts_of_report(report, stored.known)
    gone = _find_departed(earlier, report.node, sent)
    if len(earlier.keys() - gone - {report.node}) >= ITEMS_MAX:
        raise Refusal(413, f"more than {ITEMS_MAX} nodes report to this deployment", "give each cluster a token of its own")
    reports.delete(*key, gone)
    reports.put(*key, report)
    known = stored.known
    if report.node in earlier and not earlier[report.node].known:
        # Earlier versions copied a report's facts, which cite files in a folder with the node's name.
        known = combining.without_sources(known, lambda source: source.file.startswith(f"{report.node}/"))
    known = without_outdated_programs(known, combining.with_deployment(sent, reported))
    known = give_way_to_report(known, reported, find_entry_times(readings, stored.id))
    if reported.node_list.complete:
        known = combining.only_nodes_of(known, reported)
    if stored.number:
        saved = live_sources.refresh(readings, _name_after_cluster(call, stored, sent), known, how=SourceStep.REPORTED, by=report.node)
    else:
        saved = readings.write(live_sources.with_live_sources(readings, stored, known), how=SourceStep.REPORTED, by=report.node)
    if saved.number > stored.number:
        call.audit(audit.CHANGE, deployments.step_in_words(saved, SourceStep.REPORTED))
    return joining.join_waiting_rows(readings, saved)


def _find_departed(earlier: Mapping[str, StoredReport], node: str, sent: StoredEvidence) -> set[str]:
    """Return the nodes that have left the cluster: this node no longer lists them, or never did and they no longer report.

    Any other node that this one does not list may only have another configuration, and then the two disagree.
    """
    if not sent.reading.deployment.node_list.complete:
        return set()
    unlisted = earlier.keys() - {node, *node_names(sent.reading.deployment)}
    last = earlier[node].known if node in earlier else ""
    listed_before = node_names(evidence_from_json(last).reading.deployment) if last and unlisted else []
    # Until its cluster showed another node with the same host name, this node reported under that host name alone.
    listed_before.append(host_key(node))
    no_longer_listed = unlisted.intersection(listed_before)
    silent = {other for other in unlisted if earlier[other].overdue or not earlier[other].known}
    return no_longer_listed | silent


def list_cut_off(call: Call, deployment: str) -> list[str]:
    """Return the nodes that have reported to a deployment, and no longer have a token with which they can."""
    database = call.database
    # A node's token may still name a deployment that was joined into this one.
    targets = [deployment, *(part.name for part in joined.parts_of(database, deployment) if not part.fleet)]
    all_tokens = [token for target in targets for token in keys.tokens_of_deployment(database, target)]
    served = {token.scope.node for token in all_tokens if tokens.can_report(database, call.console.settings, token)}
    # A token without a node serves all of them.
    return [node for node in reports.of_deployment(database, deployment) if served.isdisjoint(("", node, host_key(node)))]
