"""What a request can do with a saved *deployment*, which is one cluster or machine: create, load, update, delete and plan it.

A deployment is a sequence of immutable *readings*, and the last one holds the current facts. Uploading files creates reading 1, and
answering a question about it writes reading 2. `how` is the word for such a step in the history: "uploaded", "answered" and so on.

The *answer* (is it supported?) is computed on request, so it follows the date and new policies. Each reading also stores the answer
at the time, for the history. A `Call` is the request, with its inputs (`given`), its sender (`who`) and the database.
"""

from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from itertools import takewhile
from typing import NamedTuple

from supportable.advisor import Advice
from supportable.answer.endings import Ending
from supportable.answer.evaluation.identity_questions import is_known
from supportable.answer.groups import Group
from supportable.ask.follow_up.choices import refuse_conflict
from supportable.evidence.plain_values import read_programs
from supportable.evidence.read import Reading
from supportable.formatting.status import plain_status
from supportable.plan.stages.unread_words import list_unread_words
from supportable.serve import clock
from supportable.serve.access import tokens, visibility
from supportable.serve.identifying.identity import propose_deployment_name
from supportable.serve.notify import removals
from supportable.serve.refusals import Refusal, changed_meanwhile
from supportable.serve.renewing.deployment_answers import endings_of
from supportable.serve.sources import combining, joining, live_sources
from supportable.serve.sources.changes import changes_between, is_same_state
from supportable.serve.sources.disputes import DisputeSide, settle_disputes
from supportable.serve.sources.entry_times import find_entry_times
from supportable.serve.sources.program_edits import set_programs
from supportable.serve.standing import describe_overdue
from supportable.serve.storage import audit, joined, reports, sources
from supportable.serve.storage.answers import NO_OWNER
from supportable.serve.storage.knowledge import PROGRAMS_MAX, StoredEvidence, has_facts, with_deployment_name
from supportable.serve.storage.readings import NAME_MAX, DeploymentStore, SavedDeployment, Step, history
from supportable.serve.storage.summaries import with_end_of_answer
from supportable.serve.use_cases import intake, merging
from supportable.serve.use_cases.chosen_facts import join_chosen, read_chosen
from supportable.serve.use_cases.corrections import correct_fact
from supportable.serve.use_cases.plan_options import read_plan_options, read_targets
from supportable.serve.use_cases.questions import answers_of, typed_answer
from supportable.serve.use_cases.upgrade_requests import find_request
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import Input
from supportable.serve.work import tasks

NAME = Input("name", "Name of the deployment", maximum=NAME_MAX)
OWNER = Input("owner", "Owner", maximum=200, help="A customer or a team. Lists can be filtered by owner.")
REPLACE = Input("replace", "Replace all existing facts", "flag")
MACHINE = Input("machine", "Name of the machine", maximum=120, help="Only needed if the output does not identify its machine.")
FEWER_NODES = Input("fewer_nodes", "Remove nodes that are not in the new list", "flag")
OLDER_FILES = Input("older_files", "Use these files even if they are older", "flag")
PROGRAMS = Input(
    "programs", "Programs", "list", default=None, maximum=PROGRAMS_MAX, help="The whole list, as in `facts`. Any that it lacks is removed."
)
MERGING_INPUTS = (MACHINE, FEWER_NODES, OLDER_FILES)
ADDING_INPUTS = (*MERGING_INPUTS, REPLACE)
WINNING_SIDE = Input("holds", "Source that holds", required=True, choices={side.value: side.value for side in DisputeSide})


class DeploymentStatus(NamedTuple):
    """The current status of a deployment. `since` goes back at most to its first reading; it is `None` after a policy change."""

    id: str
    name: str
    reading: int
    status: str
    headline: str
    conditions: tuple[str, ...]
    since: str | None
    endings: tuple[Ending, ...]
    group: Group


def store_for(call: Call) -> DeploymentStore:
    """Return the deployments, to write in the sender's name, without any check of rights."""
    return call.console.renewal.readings(call.database)._replace(person=call.who.person)


def load(call: Call, deployment: str = "", *, number: int | None = None) -> SavedDeployment:
    """Return the requested or the given deployment, or the one that it is joined into, with its last reading or an earlier one."""
    if deployment:
        # An id from a form or a body; one in the address was checked with the route.
        visibility.check_visible(call.database, call.who, "deployment", deployment)
    readings = store_for(call)
    return readings.load(readings.follow_join(deployment or call.part("deployment")), number)


def load_for_change(call: Call) -> SavedDeployment:
    """Keep other writers out, and return the requested deployment. Refuse a form that was made for an earlier `reading`."""
    call.database.begin()
    stored = load(call)
    if call.given.get("reading") and call["reading"] != stored.number:
        raise changed_meanwhile("deployment")
    return stored


def visible_names(call: Call) -> dict[str, str]:
    """Return the name of each listed deployment that the sender may see, by id and in the order of the ids."""
    return {listed.id: listed.name for listed in store_for(call).list_unjoined() if visibility.sees_owner(call.who, listed.owner)}


def owner_field(call: Call) -> Input:
    """Return the form field for an owner: free text, or a choice for somebody who is limited to some owners."""
    owners = call.who.acting("write").owners
    return OWNER._replace(choices={owner: owner for owner in owners}, default=owners[0], help="") if owners else OWNER


def advice_for(call: Call, evidence: StoredEvidence, *, as_of: str = "") -> Advice:
    """Return the answer for a set of facts."""
    return store_for(call).advice_for(evidence, as_of=as_of)


def todays_advice(call: Call, evidence: StoredEvidence, source: sources.AnswerSource) -> Advice:
    """Return the answer for the page of a system. As in lists, it is not Fine while its fleet or deployment is overdue."""
    advice = advice_for(call, evidence)
    return advice._replace(answer=advice.answer.with_overdue(describe_overdue(call.database, call.console.settings, source)))


def reading_without_words(call: Call, evidence: StoredEvidence) -> Reading:
    """Return the reading for features that use only facts; reject it if its status depends on other words of its question."""
    reading = evidence.reading
    unread_words = [f"“{word.typed}”" for word in reading.deployment.parsed_phrases if word.is_unread]
    without_words = StoredEvidence(reading._replace(deployment=reading.deployment.with_phrases(())))
    if unread_words and advice_for(call, without_words).answer.status != advice_for(call, evidence).answer.status:
        hint = "accept it unchecked under Answer; or under Settings, enter it as a fact or delete its line"
        raise Refusal(409, f"the answer depends on {', '.join(unread_words)}, which plans, timelines and cases would ignore", hint)
    return reading


def create(call: Call) -> SavedDeployment:
    """Save the facts of a request as a new deployment."""
    if chosen := read_chosen(call.given, clock.today()):
        combined = join_chosen(chosen, intake.read_sent_evidence(call, is_addition=True))
        new = add_new(call, combined, name=call["name"], owner=call["owner"])
        return save(call, new, how="uploaded" if combined.reading.read else "asked")
    how, evidence, words = intake.read_sent_evidence(call) or ("", None, "")
    if evidence is not None:
        if how == "asked":
            refuse_conflict(evidence.reading.deployment.values, answers_of(call.given))
        evidence = merging.apply_answers(intake.with_sent_words(evidence, words), answers_of(call.given))
    if evidence is None or not (has_facts(evidence.reading.deployment) or evidence.reading.asides.mentioned):
        raise Refusal(422, "no facts were found for this deployment", "send files or text, or specify its product and operating system")
    return save(call, add_new(call, evidence, name=call["name"], owner=call.given.get("owner", "")), how=how)


def add_new(call: Call, evidence: StoredEvidence, *, name: str, owner: str) -> SavedDeployment:
    """Add a deployment without a reading. Without a name, it gets one from its facts."""
    owner, readings = _check_owner(call, owner), store_for(call)
    call.database.begin()
    name = name or evidence.reading.deployment.name[:NAME_MAX]
    if name == tasks.UNNAMED_DEPLOYMENT:
        description = "" if evidence.reading.read else call.given.get("words")
        proposed = str(description or propose_deployment_name(evidence.reading.deployment))
        name = readings.find_free_name(make_name_unique(call, proposed, owner)[: NAME_MAX - 5])
    return readings.create(make_name_unique(call, name, owner), owner, evidence)


def _check_owner(call: Call, owner: str) -> str:
    """Return the owner to store, which is empty for none. Refuse one that the sender may not assign."""
    assigned = visibility.owner_to_assign(call.who, owner)
    return "" if assigned == NO_OWNER else assigned


def make_name_unique(call: Call, name: str, owner: str) -> str:
    """Return a name with the owner added if a deployment that the sender cannot see has it: names are unique across owners."""
    other = store_for(call).find_by_name(name)
    if other is None or visibility.sees_owner(call.who, other.owner):
        return name
    return f"{name[:70]} ({owner[:40] or 'no owner'})"


def update(call: Call) -> SavedDeployment:
    """Add the facts of a request to the requested deployment.

    They are applied in this order, so the later ones win: files or pasted output, typed words, answers, the correction of one
    `field`, and the whole list of `programs`.
    """
    stored = load(call)
    if call.given.get("output"):
        call = _with_output_read(call, stored)
    sent = intake.read_sent_evidence(call, is_addition=not call.given.get("replace"))
    # Read again under the lock: the nodes of a cluster may send their bundles at the same moment.
    stored = load_for_change(call)

    has_typed_answer = any(map(call.given.get, ("said", "field", "value")))
    typed = typed_answer(call.given, advice_for(call, stored.known)) if has_typed_answer else {}
    field, name, programs = call.given.get("field"), call.given.get("name"), call.given.get("programs")
    # With a `field`, what was typed is a correction. Otherwise it answers the next question.
    answers = {**answers_of(call.given), **({} if field else typed)}
    if sent is not None:
        how, evidence = sent.how, _apply_sent(call, stored, sent)
    elif answers or field:
        refuse_conflict(stored.known.reading.deployment.values, answers_of(call.given))
        how, evidence = "answered", intake.with_sent_words(stored.known, "")
    elif programs is not None:
        how, evidence = "corrected", stored.known
    elif name:
        how, evidence = "renamed", intake.with_sent_words(stored.known, "")
    else:
        raise Refusal(422, "nothing new was sent", "send files, text or an answer")
    evidence = merging.apply_answers(evidence, answers)
    if field:
        if how == "answered" and is_known(field, stored.known.reading.deployment):
            how = "corrected"
        evidence = correct_fact(evidence, field, typed, item=call["item"])
    if programs is not None:
        evidence = set_programs(evidence, read_programs(programs))
    return save_changed(call, stored, stored._replace(name=name or stored.name, known=evidence), how=how)


def _apply_sent(call: Call, stored: SavedDeployment, sent: intake.SentEvidence) -> StoredEvidence:
    """Return the stored facts with the files and words of a request. With `replace`, those replace them and the nodes' reports."""
    if call["replace"]:
        reports.discard_facts(call.database, stored.id)
        evidence = sent.known
    else:
        times = find_entry_times(store_for(call), stored.id)
        machine, fewer, older = call["machine"], call["fewer_nodes"], call["older_files"]
        evidence = merging.add_evidence(stored.known, sent.known, times, machine=machine, fewer=fewer, older=older)
    evidence = intake.with_sent_words(evidence, sent.words)
    has_files = sent.known.reading.read or sent.known.reading.unread
    if sent.words and not has_files:
        intake.check_understood(stored.known, evidence)
    return evidence


def _with_output_read(call: Call, stored: SavedDeployment) -> Call:
    """Read the command output that was pasted below a question, and return the request to carry out instead.

    Usually that has the output's facts as answers. If the output shows more than answers can hold, such as nodes that differ, it is
    evidence.
    """
    output_facts = intake.read_sent_output(call, advice_for(call, stored.known))
    if output_facts.has_more:
        return replace(call, given={"pasted": call["output"], "machine": "", "fewer_nodes": False, "older_files": False, "replace": False})
    return replace(call, given={"answers": output_facts.answers})


def settle(call: Call) -> SavedDeployment:
    """Give each fact on which a report and an undated source disagree the value of the chosen side."""
    stored = load_for_change(call)
    return save_changed(call, stored, stored._replace(known=settle_disputes(stored.known, DisputeSide(call["holds"]))), how="corrected")


def with_live_sources(call: Call, stored: SavedDeployment) -> SavedDeployment:
    """Return a changed deployment on top of its live sources, which are its nodes' reports and its rows in inventory exports."""
    readings = store_for(call)
    return live_sources.with_live_sources(readings, stored, stored.known) if live_sources.has_live_sources(readings, stored.id) else stored


def save_changed(call: Call, old: SavedDeployment, new: SavedDeployment, *, how: str) -> SavedDeployment:
    """Write a reading unless nothing changed. For uploads, a new source for an existing fact also counts as a change."""
    if how == "edited" and live_sources.has_live_sources(store_for(call), old.id):
        new = new._replace(known=combining.mark_deleted_as_unknown(old.known, new.known))
    new = with_live_sources(call, new)
    evidence = with_deployment_name(new.known, new.name)
    same = is_same_state(old.known, evidence) if how in ("uploaded", "sent") else not changes_between(old.known, evidence)
    return old if same else save(call, new, how=how)


def save(call: Call, stored: SavedDeployment, *, how: str) -> SavedDeployment:
    """Write the reading after the last one, in the name of the sender, and join the rows that it certainly matches."""
    readings = store_for(call)
    saved = readings.write(stored, how=how)
    call.audit(audit.CHANGE, step_in_words(saved, how))
    return joining.join_waiting_rows(readings, saved)


def step_in_words(stored: SavedDeployment, how: str) -> str:
    """Return the entry of the audit log for a deployment's last step."""
    step = f"step {stored.number}" if stored.number > 1 else "created"
    return f"Deployment “{stored.name}”: {step} ({how})"


def owner_of(call: Call, deployment: str) -> str:
    """Return the owner of a deployment, or an empty string."""
    return sources.load_deployment(call.database, deployment).owner


def set_owner(call: Call, deployment: str, owner: str) -> None:
    """Set or clear the owner of a deployment and of those joined into it. Its nodes go on reporting; rows of another owner leave it."""
    database, readings = call.database, store_for(call)
    database.begin()
    stored, owner = load(call, deployment), _check_owner(call, owner)
    call.audit(audit.CHANGE, f"Deployment “{stored.name}”: owner {owner_of(call, stored.id) or 'none'} changed to {owner or 'none'}")
    deployment_ids = [stored.id, *(part.name for part in joined.parts_of(database, stored.id) if not part.fleet)]
    for name in deployment_ids:
        if owner_of(call, name) != owner:
            tokens.hand_over(database, call.console.settings, name)
        sources.set_owner(database, name, owner)
    live_sources.follow_rows(readings, stored.id)
    for name in deployment_ids:
        readings.store_answer(database, name, readings.advice_for(readings.load(name).known))
    # The new owner may have rows that match it.
    call.console.renewal.wake()


def delete(call: Call, deployment: str = "") -> None:
    """Delete the requested or the given deployment, with its readings and node tokens. Its cases keep their facts and owner."""
    call.database.begin()
    # This raises if it does not exist, or if the sender may not see a given `deployment`. The route has checked the one in its path.
    load(call, deployment)
    # Delete this very deployment, and not the one that it is joined into: a program that removes its own upload must not delete more.
    stored = store_for(call).load(deployment or call.part("deployment"))
    has_rows = any(map(joined.is_row_in_use, joined.parts_of(call.database, stored.id)))
    if store_for(call).notify and not (deployment or has_rows):
        # Otherwise it stays listed: it was merged into another deployment, or its rows return.
        removals.record_deletion(call.database, sources.AnswerSource(deployment=stored.id), f"{call.who.person} deleted it")
    store_for(call).delete(stored.id)
    call.audit(audit.DELETION, f"Deleted the deployment “{stored.name}” with its history")


def current_statuses(call: Call, deployments: Sequence[str]) -> list[DeploymentStatus]:
    """Return the current status of deployments, skipping any that were deleted meanwhile."""
    statuses = []
    for deployment in deployments:
        if rows := history(call.database, deployment):
            key = (deployment, rows[0], clock.today())
            statuses.append(call.console.statuses.get(key, partial(_current_status, call, deployment, rows)))
    return statuses


def _current_status(call: Call, deployment: str, rows: Sequence[Step]) -> DeploymentStatus:
    stored = load(call, deployment, number=rows[0].number)
    advice = advice_for(call, stored.known)
    answer = advice.answer
    with_same_status = list(takewhile(lambda row: plain_status(row.status) == answer.status, rows))
    since: str | None
    if with_same_status:
        since = clock.day_of(with_same_status[-1].at)
    else:
        # The status has changed since the last reading was written, though the facts have not.
        since = _status_change_date(call, stored.known, after=clock.day_of(rows[0].at), to=answer.status)
    return DeploymentStatus(
        id=stored.id,
        name=stored.name,
        reading=stored.number,
        status=answer.status,
        headline=answer.headline,
        conditions=answer.conditions,
        since=since,
        group=answer.group,
        endings=with_end_of_answer(endings_of(advice.judgement), answer),
    )


def _status_change_date(call: Call, evidence: StoredEvidence, *, after: str, to: str) -> str | None:
    """Return the date on which the status changed because an end-of-support date passed."""
    day = after
    while (answer := advice_for(call, evidence, as_of=day).answer).status != to:
        if answer.until is None or not day <= answer.until < clock.today():
            return None
        day = clock.add_days(answer.until, 1)
    return day if day != after else None


def plan(call: Call, stored: SavedDeployment) -> tasks.ReportTexts | None:
    """Return the plan, or `None` while it is being computed."""
    options, question = read_plan_options(call.given), call.console.question()
    # The plan itself quotes the unread words of a description.
    reading = stored.known.reading if list_unread_words(stored.known.reading.deployment) else reading_without_words(call, stored.known)
    requested = find_request(reading.deployment, question)
    want = read_targets(call.given, reading.deployment, question.as_of)
    task = partial(tasks.plan, reading, question, **options, want=want, requested=requested)
    return call.console.report(("plan", stored.digest, *options.values(), *want.items()), task)


def timeline(call: Call, stored: SavedDeployment) -> tasks.ReportTexts | None:
    """Return the timeline, or `None` while it is being computed."""
    task = partial(tasks.timeline, reading_without_words(call, stored.known), call.console.question())
    return call.console.report(("timeline", stored.digest), task)
