"""Both sides held to the text: what each party may and must do now, and what the policy holds against what was done.

In: the log of a case and the duties the policy has for its deployment. Out: `Next` for each party; objections, each with its clause. An
act that the policy did not allow stays in the log, because it happened; it is held against the clause here.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from supportable.case.acts import ONGOING, act_words
from supportable.case.events import Event
from supportable.case.rules import NOT_MET, Duty, Objection, Standing, State, objections, standings
from supportable.case.state import Done, Ledger, StateSoFar, happened
from supportable.facts.component import CLUSTER_SERVICE, Component
from supportable.facts.truth import FALSE, TRUE
from supportable.policy.clauses import PARTIES, VENDORS


class Objected(NamedTuple):
    """An objection of the policy, and the event it is about (0 for a duty that was not done)."""

    number: int
    when: str
    objection: Objection


class Next(NamedTuple):
    """What a party may and must do now (`now`), what it has done (`done`), what is over (`ended`), and what is not allowed or due yet.

    `unclear` holds what may be in force: something that decides it is not recorded, or it is not known whether the clause applies.
    `always` holds duties that no case begins or ends.
    """

    party: str
    now: tuple[Standing, ...]
    not_yet: tuple[Standing, ...]
    unclear: tuple[Standing, ...]
    done: tuple[Standing, ...]
    ended: tuple[Standing, ...]
    always: tuple[Standing, ...]


_FINISHED = ("must", "will-try", "should")
"""A duty of these kinds is over when it is done; a permission or a prohibition is not."""


def next_acts(state: State, duties: Iterable[Duty]) -> tuple[Next, ...]:
    """Return for each party, in the order of `PARTIES`, how its duties stand."""
    found = standings(duties, state)
    made = []
    for party in PARTIES:
        own = [one for one in found if one.clause.party == party]
        if own:
            sorted_by = {place: tuple(one for one in own if _place(one) == place) for place in Next._fields[1:]}
            made.append(Next(party, **sorted_by))
    return tuple(made)


def _place(one: Standing) -> str:
    clause = one.clause
    if not clause.when and not clause.until:
        return "always"
    if one.ended:
        return "ended"
    if one.truth is TRUE:
        return "done" if one.done and clause.modality in _FINISHED and clause.act not in ONGOING else "now"
    if clause.modality == "may" or one.truth is FALSE:
        return "not_yet"
    # A duty whose conditions nobody recorded is not due yet; one whose application is unknown may well be.
    return "not_yet" if one.lacking and one.applies is TRUE else "unclear"


Earlier = Sequence[tuple[str, Sequence[Duty]]]
"""The duties by the evidence of before, each until the time at which newer evidence came."""


def conduct(
    log: Sequence[Event], duties: Sequence[Duty], today: str, earlier: Earlier = (), component: Component = CLUSTER_SERVICE
) -> tuple[Objected, ...]:
    """Return what the policy holds against what was done, in the order in which it happened, then the duties that were not met.

    Each act is held against what the evidence of its time asked for. Acts about other components are left out.

    A duty counts as not met when the case was closed without a solution, or an agreed deadline had passed (by `today`, an ISO date), before
    it was done.
    """
    fold, found = StateSoFar(log[0], component), []
    for done in happened(log):
        if done.kind in ("acted", "closed") and fold.is_about(done):
            then = next((own for until, own in earlier if done.when < until), duties)
            found += [Objected(done.number, done.when, one) for one in _objections(then, fold.state_now(), done, component)]
        fold.take(done)
    found += _not_met(log, fold.ledger(), duties, today)
    return tuple(one._replace(objection=one.objection._replace(component=component)) for one in found)


def together(courses: Sequence[Sequence[Objected]]) -> tuple[Objected, ...]:
    """Return the objections in the courses of several components, each once; those to events first, in the order of their times."""
    once: dict[tuple[object, ...], Objected] = {}
    for one in (one for course in courses for one in course):
        held = one.objection
        once.setdefault((one.number, held.kind, held.party, act_words(held.act, held.component), held.clause and held.clause.id), one)
    return tuple(sorted(once.values(), key=lambda one: (not one.number, one.when)))


def _objections(duties: Sequence[Duty], state: State, done: Done, component: Component) -> Iterator[Objection]:
    body = done.body
    if done.kind == "acted":
        yield from objections(duties, state, body["party"], body["act"], component)
        return
    if body["end"] == "unresolved" and body["by"] != "customer":
        held = objections(duties, state, body["by"], "end-help", component)
        yield from (one._replace(why=f"closed unresolved: {one.why}") for one in held)
    if body["end"] == "referred" and not any(act.startswith("refer-to-") for _, act in state.done):
        referring = [one for one in duties if one.clause.act.startswith("refer-to-") and one.applies is not FALSE]
        why = "closed as referred, and no referral is recorded"
        yield from (Objection(kind=NOT_MET, party=body["by"], act=one.clause.act, clause=one.clause, why=why) for one in referring[:1])


def _not_met(log: Sequence[Event], ledger: Ledger, duties: Sequence[Duty], today: str) -> Iterator[Objected]:
    state = ledger.state
    # Whether a duty was in force is asked of the case as it was before it was closed.
    owed = [one for one in standings(duties, state._replace(is_open=True)) if one.truth is TRUE and one.clause.modality in _FINISHED]
    for line in ledger.deadlines:
        clause = next((one.clause for one in owed if (one.clause.party, one.clause.act) == (line.party, line.act)), None)
        done = ledger.first_done.get((line.party, line.act), "")
        if line.until < (done[:10] or today):
            what = f"was done on {done[:10]}, after {line.until}" if done else f"was due by {line.until}"
            by_whom = "" if clause is not None else "; the policy does not require it"
            why = f"{what}, as agreed in event {line.number}{by_whom}"
            yield Objected(0, "", Objection(kind=NOT_MET, party=line.party, act=line.act, clause=clause, why=why))
    met = {one.number: one.when for one in happened(log)}
    for asked in ledger.requests:
        if asked.until and asked.until < (met[asked.met][:10] if asked.met else today):
            why = f"was due by {asked.until}, as requested in event {asked.number}; the policy does not require it"
            yield Objected(0, "", Objection(kind=NOT_MET, party=asked.party, act=asked.words, clause=None, why=why))
    # Who has what he came for, or gave up, has no use for what was still to be done.
    if state.end not in ("referred", "unresolved"):
        return
    agreed = {(line.party, line.act) for line in ledger.deadlines}
    for one in owed:
        clause = one.clause
        if state.end == "referred" and clause.party in VENDORS:
            continue  # its work begins where this case ends
        if not one.done and (clause.when or clause.until) and (clause.party, clause.act) not in agreed:
            why = "the case was closed with no record that it was " + ("done" if clause.modality == "must" else "tried")
            yield Objected(0, "", Objection(kind=NOT_MET, party=clause.party, act=clause.act, clause=clause, why=why))
