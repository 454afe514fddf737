"""Deployments that are kept: each a row of readings that never change, of which the last says what is known.

In: a call. Out: `Kept`, and how it stands today. The answer is worked out when it is asked for, so it follows the calendar and new
policies; a reading keeps the answer of its own day, for the history.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from hashlib import sha256
from itertools import chain, count, takewhile
from typing import NamedTuple

from supportable.advisor import Advice
from supportable.answer.endings import Ending, life_cycles_of
from supportable.answer.questions import is_known
from supportable.evidence.read import Reading
from supportable.pages.status import plain_status, shown_status
from supportable.serve import clock, learning
from supportable.serve.asking import answers_of, typed_answer
from supportable.serve.changes import changes_between, is_same
from supportable.serve.console import DEPLOYMENTS_MAX
from supportable.serve.correcting import corrected
from supportable.serve.identity import name_for
from supportable.serve.kept import sources
from supportable.serve.kept.answers import count_kept
from supportable.serve.kept.database import Row
from supportable.serve.kept.known import Knowledge, knowledge_from, text_of
from supportable.serve.kept.summaries import with_end_of_answer
from supportable.serve.refusals import Refusal, changed_meanwhile, not_found
from supportable.serve.web.calls import Call
from supportable.serve.web.inputs import Input
from supportable.serve.work import tasks

NAME = Input("name", "Name of the deployment", most=120)
OWNER = Input("owner", "Owner", most=200, help="A customer or a team, by which lists are filtered.")
REPLACE = Input("replace", "Replace everything that was known before", "flag")
MACHINE = Input("machine", "Name of the machine", most=120, help="Only for output that does not say which machine it is from.")
FEWER = Input("fewer_nodes", "Nodes that it does not list have left the cluster", "flag")
ADDING = (MACHINE, FEWER, REPLACE)
UNTIL = Input("until", "Supported until", "day", help="Leave it empty for three years from today.")
ORDER = Input("order", "With the order of the steps, node by node", "flag")


class Kept(NamedTuple):
    """A deployment with one of its readings."""

    id: str
    name: str
    number: int
    digest: str
    known: Knowledge


class Standing(NamedTuple):
    """How a deployment stands today. `since` is as far as its readings go back; `None` where newer policies changed it."""

    id: str
    name: str
    reading: int
    status: str
    headline: str
    conditions: tuple[str, ...]
    since: str | None
    endings: tuple[Ending, ...]


def load(call: Call, deployment: str = "", *, number: int | None = None) -> Kept:
    """Return the deployment of the address, or another, with its last reading or an earlier one."""
    query = "SELECT * FROM readings WHERE tenant = ? AND deployment = ? AND number = coalesce(?, number) ORDER BY number DESC LIMIT 1"
    row = call.database.row(query, call.who.tenant, deployment or call.part("deployment"), number)
    if row is None:
        raise not_found("deployment" if number is None else "reading")
    return Kept(id=row["deployment"], name=row["name"], number=row["number"], digest=row["digest"], known=knowledge_from(row["known"]))


def names(call: Call) -> dict[str, str]:
    """Return the name of each deployment by its id, in the order of the ids."""
    return {row[0]: row[1] for row in call.database.rows("SELECT id, name FROM deployments WHERE tenant = ? ORDER BY id", call.who.tenant)}


def history(call: Call, deployment: str) -> Sequence[Row]:
    """Return the readings of a deployment without their facts, the newest first; `status` is as pages show it."""
    columns = "SELECT number, at, person, how, name, status, headline, digest"
    return call.database.rows(
        f"{columns} FROM readings WHERE tenant = ? AND deployment = ? ORDER BY number DESC", call.who.tenant, deployment
    )


def advice_for(call: Call, known: Knowledge, *, as_of: str = "") -> Advice:
    """Return the answer for what is known."""
    return call.console.advisor.check(known.reading, answers=dict.fromkeys(known.nobody_knows), as_of=as_of or None)


def facts_alone(call: Call, known: Knowledge) -> Reading:
    """Return a reading for what goes by facts alone; refuse one whose status hangs on other words of its question."""
    reading = known.reading
    left = [f"“{one.words}”" for one in reading.deployment.words if not one.fields]
    bare = Knowledge(reading._replace(deployment=reading.deployment._replace(words=())))
    if left and advice_for(call, bare).answer.status != advice_for(call, known).answer.status:
        hint = "under Settings, write it as a fact, or delete its line once it is fixed or does not matter"
        raise Refusal(409, f"the answer hangs on {', '.join(left)}, which plans, timelines and cases would pass over", hint)
    return reading


def create(call: Call) -> Kept:
    """Keep what a request tells as a new deployment."""
    how, known = learning.sent_knowledge(call) or ("", None)
    known = known and learning.answered(known, answers_of(call))
    if known is None or not learning.has_facts(known.reading.deployment):
        raise Refusal(422, "nothing is known of this deployment", "send files or text, or name its product and operating system")
    return keep_new(call, known, name=call["name"], how=how, owner=call.given.get("owner", ""))


def keep_new(call: Call, known: Knowledge, *, name: str, how: str, owner: str = "", origin: str = "") -> Kept:
    """Keep what is known as a new deployment; `origin` is the id of the row of a fleet that it comes from."""
    call.database.begin()
    taken = set(names(call).values())
    if len(taken) >= DEPLOYMENTS_MAX:
        raise Refusal(409, f"the console keeps up to {DEPLOYMENTS_MAX:,} deployments", "delete some, or upload the inventory as a fleet")
    name = name or known.reading.deployment.name[: NAME.most]
    if name == tasks.UNNAMED:
        stem = str(call.given.get("words") or name_for(known.reading.deployment))[: NAME.most - 5]
        name = next(one for one in chain([stem], (f"{stem} {number}" for number in count(2))) if one not in taken)
    new = Kept(id=call.database.free_id("deployments", call.who.tenant, name=name), name=name, number=0, digest="", known=known)
    _check_name(call, new)
    insert = """INSERT INTO deployments (tenant, id, name, number, owner, origin, ordinal)
        SELECT ?, ?, ?, 0, ?, ?, coalesce(max(ordinal), 0) + 1 FROM deployments"""
    call.database.write(insert, call.who.tenant, new.id, name, owner, origin)
    if origin:
        count_kept(call.database, call.who.tenant)
    return save(call, new, how=how)


def update(call: Call) -> Kept:
    """Add what a request tells to the deployment of its address."""
    load(call)
    sent = learning.sent_knowledge(call)
    # Read again behind the lock: the nodes of a cluster may send their bundles at the same moment.
    call.database.begin()
    kept = load(call)
    if call.given.get("reading") and call["reading"] != kept.number:
        raise changed_meanwhile("deployment")
    typed = typed_answer(call, advice_for(call, kept.known)) if any(map(call.given.get, ("said", "field", "value"))) else {}
    field, name = call.given.get("field"), call.given.get("name")
    answers = {**answers_of(call), **({} if field else typed)}
    if sent is None and not answers and not field and not name:
        raise Refusal(422, "nothing new was sent", "send files, text or an answer")
    how, known = sent or ("answered" if answers or field else "renamed", kept.known)
    if sent is not None and not call["replace"]:
        known = learning.added(kept.known, known, machine=call["machine"], fewer=call["fewer_nodes"])
    known = learning.answered(known, answers)
    if field:
        how = "corrected" if how == "answered" and is_known(field, kept.known.reading.deployment) else how
        known = corrected(known, field, typed, item=call["item"])
    return save_changed(call, kept, kept._replace(name=name or kept.name, known=known), how=how)


def save_changed(call: Call, old: Kept, new: Kept, *, how: str) -> Kept:
    """Write a reading unless it changes nothing. For files a new source of an old fact is a change, too."""
    known = learning.renamed(new.known, new.name)
    same = is_same(old.known, known) if how in ("uploaded", "sent") else not changes_between(old.known, known)
    return old if same else save(call, new, how=how)


def _check_name(call: Call, kept: Kept) -> None:
    if call.database.row("SELECT 1 FROM deployments WHERE tenant = ? AND name = ? AND id != ?", call.who.tenant, kept.name, kept.id):
        raise Refusal(409, f"there is a deployment “{kept.name}” already", "add the evidence to that one, or give this one another name")


def save(call: Call, kept: Kept, *, how: str) -> Kept:
    """Write the reading after `kept.number`."""
    reading, tenant, number = kept.known.reading, call.who.tenant, kept.number + 1
    known = kept.known._replace(reading=reading._replace(deployment=reading.deployment._replace(name=kept.name)))
    text = text_of(known)
    advice, digest = advice_for(call, known), sha256(text.encode()).hexdigest()
    answer = advice.answer
    call.database.begin()
    _check_name(call, kept)
    moved = "UPDATE deployments SET name = ?, number = ? WHERE tenant = ? AND id = ? AND number = ?"
    if not call.database.write(moved, kept.name, number, tenant, kept.id, kept.number):
        raise changed_meanwhile("deployment")
    values = (tenant, kept.id, number, clock.now(), call.who.person, how, kept.name, shown_status(answer), answer.headline, digest, text)
    call.database.write("INSERT INTO readings VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)", *values)
    call.console.renewal.store_deployment(call.database, tenant, kept.id, advice)
    return kept._replace(number=number, digest=digest, known=known)


def owner_of(call: Call, deployment: str) -> str:
    """Return who owns a deployment, empty for nobody."""
    return sources.deployment(call.database, call.who.tenant, deployment).owner


def set_owner(call: Call, deployment: str, owner: str) -> None:
    """Give a deployment another owner, or none. This is no step of its history."""
    call.database.begin()
    advice = advice_for(call, load(call, deployment).known)
    sources.set_owner(call.database, call.who.tenant, deployment, owner)
    call.console.renewal.store_deployment(call.database, call.who.tenant, deployment, advice)


def delete(call: Call, deployment: str = "") -> None:
    """Remove the deployment of the address, or another, with all its readings; its cases keep their own facts."""
    if not call.database.write(
        "DELETE FROM deployments WHERE tenant = ? AND id = ?", call.who.tenant, deployment or call.part("deployment")
    ):
        raise not_found("deployment")
    count_kept(call.database, call.who.tenant)


def standings(call: Call, deployments: Sequence[str]) -> list[Standing]:
    """Return how deployments stand today; one that was deleted meanwhile is left out."""
    found = []
    for one in deployments:
        if rows := history(call, one):
            key = (call.who.tenant, one, *rows[0], clock.today())
            found.append(call.console.standings.get(key, partial(_standing, call, one, rows)))
    return found


def _standing(call: Call, deployment: str, rows: Sequence[Row]) -> Standing:
    kept = load(call, deployment, number=rows[0]["number"])
    advice = advice_for(call, kept.known)
    answer = advice.answer
    alike = list(takewhile(lambda row: plain_status(row["status"]) == answer.status, rows))
    since = clock.day_of(alike[-1]["at"]) if alike else _turned(call, kept.known, after=clock.day_of(rows[0]["at"]), to=answer.status)
    return Standing(
        id=kept.id,
        name=kept.name,
        reading=kept.number,
        status=answer.status,
        headline=answer.headline,
        conditions=answer.conditions,
        since=since,
        endings=with_end_of_answer(life_cycles_of(advice.judgement).endings, answer),
    )


def _turned(call: Call, known: Knowledge, *, after: str, to: str) -> str | None:
    """Return the day on which the calendar brought a status."""
    day = after
    while (answer := advice_for(call, known, as_of=day).answer).status != to:
        if answer.until is None or not day <= answer.until < clock.today():
            return None
        day = clock.days_on(answer.until, 1)
    return day if day != after else None


def plan(call: Call, kept: Kept) -> tasks.Report | None:
    """Return the plan, `None` while it is worked out."""
    until, path = call["until"], call["order"]
    if until and until <= clock.today():
        raise Refusal(422, f"{until} is not after today", "a plan leads to a later day")
    task = partial(tasks.plan, facts_alone(call, kept.known), call.console.question(), until=until, path=path)
    return call.console.report(("plan", kept.digest, until, path), task)


def timeline(call: Call, kept: Kept) -> tasks.Report | None:
    """Return the timeline, `None` while it is worked out."""
    return call.console.report(("timeline", kept.digest), partial(tasks.timeline, facts_alone(call, kept.known), call.console.question()))
