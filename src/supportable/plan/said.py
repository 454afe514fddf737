"""The advice of a plan -> what a person reads of it, as plain values: steps with commands, what is supported after them, what to find out.

In: a `Planned`. Out: `SaidPlan`; every text in it is printable and not yet escaped for any format. What one would get wrong: what a plan
counts on without anybody having said so stands under what to find out before, or what was taken for ordinary.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import count
from typing import NamedTuple

from supportable.answer.coverage import fields_required
from supportable.answer.parts import LIMITED, NOT_COVERED, OPEN, SUPPORTED, Answer, Asked
from supportable.answer.sentences import day_in_words, days_in_words, joined
from supportable.evidence.names import issuer_name, name_of
from supportable.facts.conditions import Is, walk
from supportable.facts.dates import day_after
from supportable.facts.fact import ABSENT
from supportable.facts.fields import FIELDS, USES
from supportable.pages.words import printable
from supportable.plan.advice import Advice, Done, Phase
from supportable.plan.estimates import takes
from supportable.plan.offers import Offer
from supportable.plan.path.brief import order_of
from supportable.plan.phases import TOPOLOGY
from supportable.plan.planned import Planned
from supportable.plan.procedures import RELEASE, ROLE, SERVICE, SYSTEM
from supportable.plan.steps import ALLOWED, KEPT, Obstacle, Step
from supportable.plan.words import done_words, inside, named
from supportable.policy.clauses import Level

NAMED_MAX = 4
"""So many nodes are named in a step; of more that are all there are, the number is."""


class SaidStep(NamedTuple):
    """A step: what to do, how, what it takes by our estimate, and what is supported after it; empty where that is said later.

    `source` says who wants it done that way.
    """

    number: int
    title: str
    how: str
    takes: str
    after: str
    source: str


class SaidPhase(NamedTuple):
    """Steps under one title, which says by when."""

    title: str
    steps: tuple[SaidStep, ...]


class SaidPlan(NamedTuple):
    """All that is said, in the order in which it is said.

    `answer` is what the plan comes to; `order` a line a stage of the path, where it was asked for; `walls` what forbids every way, each
    with what the user or the day holds; `ask` what no document answers; `notes` what else is to be said of how long it lasts.
    """

    name: str
    day: str
    headline: str
    answer: str
    phases: tuple[SaidPhase, ...]
    notes: tuple[str, ...]
    order: tuple[str, ...]
    on_the_way: str
    walls: tuple[tuple[str, str], ...]
    offers: tuple[str, ...]
    ask: tuple[str, ...]
    questions: tuple[Asked, ...]
    ordinary: tuple[str, ...]
    minding: tuple[str, ...]

    @property
    def of_the_path(self) -> str:
        """What is said above the path step by step, where another order is advised."""
        if self.order or not self.on_the_way:
            return ""
        return "The path that follows is worked out from the clauses alone, for comparison. Where it differs, keep to the order above."


def said_of(planned: Planned) -> SaidPlan:
    """Return what is said of a plan."""
    advice, plan = planned.advice, planned.plan
    assert advice is not None, "a plan of `make` has its advice"
    last, nodes = advice.last, len(plan.deployment.listing("nodes").items)
    order, on_the_way = order_of(planned.path, advice.phases[0].steps) if planned.path is not None and advice.phases else ((), "")
    return SaidPlan(
        name=printable(plan.deployment.name),
        day=days_in_words(planned.as_of, planned.known),
        headline=printable(advice.before.headline),
        answer=_answer(planned, advice),
        phases=tuple(_phases(advice, nodes)),
        notes=tuple(_notes(planned, advice, nodes)),
        order=order,
        on_the_way=on_the_way,
        walls=tuple(_walls(planned)),
        offers=tuple(_offer(one, advice.before) for one in advice.offers),
        ask=tuple(printable(one) for one in last.not_covered),
        questions=last.questions if not plan.first else advice.before.questions,
        ordinary=_ordinary(last),
        minding=tuple(_minding(planned, advice)),
    )


def _answer(planned: Planned, advice: Advice) -> str:
    plan, level = planned.plan, "full support" if planned.plan.level is Level.FULL else "limited support"
    whom = f" by {joined([issuer_name(one) for one in plan.issuers])}" if plan.issuers else ""
    if plan.first:
        return "What is to be done depends on the questions below. Answer them, and plan again."
    if plan.met:
        open_now = advice.before.status in (OPEN, NOT_COVERED)
        changed = "No change is known to be needed" if open_now else "Nothing is to be changed"
        if any(one.bought for one in advice.offers):
            return f"{changed} until {day_in_words(planned.until)}, as far as what you bought is enough for you."
        return f"{changed}{_until(advice.before)}."
    if not plan.ways:
        if not plan.proven:
            return "No way was found in the time there is, which does not mean that there is none. `--keep` makes the question smaller."
        if not plan.core:
            return "No document says anything about this deployment. `--issuer NAME` asks for changes after which that vendor's do."
        return f"No change that can be planned here leads to {level}{whom}. This has to be settled first:"
    return "" if plan.proven else "These steps lead there. Whether cheaper ones do was not found out in the time there is."


def _until(answer: Answer) -> str:
    return f" until {day_in_words(answer.until)}, when {answer.ends or 'it ends'}" if answer.until else ""


def _phases(advice: Advice, nodes: int) -> Iterator[SaidPhase]:
    numbers = count(1)
    fixes = {one.clause: one.fix for one in advice.before.findings if one.fix}
    for phase in advice.phases:
        steps = (
            SaidStep(
                number=next(numbers),
                title=_title(done, phase, nodes),
                how=_how(done, fixes),
                takes=takes(done.price, each=done.each),
                after="" if done.after is None else _after(done.after, advice),
                source=done.procedure.source if done.procedure is not None else "",
            )
            for done in phase.steps
        )
        yield SaidPhase(_when(phase, advice), tuple(steps))


def _notes(planned: Planned, advice: Advice, nodes: int) -> Iterator[str]:
    last, stopgap = advice.last, advice.stopgap
    if advice.phases and last.until is not None and last.until < planned.until:
        ends = printable(last.ends or "it ends")
        yield f"Plan again before {day_in_words(last.until)}, when {ends}: no way was found that lasts longer by the documents."
    if stopgap is not None:
        work = "; ".join(inside(_title(one, stopgap, nodes)) for one in stopgap.steps)
        yield f"For the time being this is enough: {work}. Then: {_after(stopgap.after, advice)}."


def _when(phase: Phase, advice: Advice) -> str:
    if phase.by is None:
        return "Now" if len(advice.phases) > 1 else ""
    return f"By {day_in_words(phase.by)}, when {printable(phase.because or 'it ends')}"


def _title(done: Done, phase: Phase, nodes: int) -> str:
    step, along = done.step, _beside(done.along)
    value, does = (done_words(one, step.field, step.values[0]) for one in ("{value}", step.does))
    names, every = named(step.items), len(step.items) == nodes
    whom = f"all {nodes} nodes" if every and len(names) > NAMED_MAX else joined(names) or ("the nodes" if every else "the nodes concerned")
    if done.beside:
        alone = "" if any(one.step.field == RELEASE for one in phase.steps) else ", and move over"
        titles = {
            SYSTEM: f"Build a new cluster on {value}{along}{f', in place of {whom}' if names else ''}{alone}",
            ROLE: "Make the new machines member servers of the domain",
            SERVICE: f"There, use {value}{along}",
            RELEASE: f"Move over to {value}{along}",
        }
        return titles.get(step.field, f"On the new cluster, before it takes over: {inside(does)}{along}")
    if done.procedure is not None and done.procedure.title:
        return done.procedure.title.format(value=value + along, nodes=whom, each=" each" if done.each else "")
    if step.field == SYSTEM:
        return f"Set {whom} up anew with {value}{along}"
    return f"On {whom}: {inside(does)}{along}" if names else f"{does}{along}"


def _beside(along: Iterable[Step]) -> str:
    """Return what else comes with a step, in words that follow it."""
    # Versions of parts come with the release; the reasons name them.
    along = [one for one in along if FIELDS[one.field].kind != "version"]
    named_so = [(one.field, done_words("", one.field, one.values[0])) for one in along if one.values[0] not in (0, ABSENT)]
    others = [f"{name} edition" if field.endswith(".edition") else name for field, name in named_so if field != TOPOLOGY]
    kind = "".join(f", set up as {name}" for field, name in named_so if field == TOPOLOGY)
    return (f" ({', '.join(dict.fromkeys(others))})" if others else "") + kind


def _how(done: Done, fixes: Mapping[str, str]) -> str:
    """Return the commands of the clause that asks for a step, where it has some, and how its vendor wants it done."""
    step, procedure = done.step, done.procedure
    if step.field.startswith(USES):
        return " ".join(dict.fromkeys(_topic_fixes(step, fixes)))
    about = (one for one in step.needed if step.field in fields_required(one.clause, one.pack))
    found = (fixes.get(one.clause.id, one.clause.fix) for one in about)
    # What mends the old node says nothing of one that replaces it.
    replaced = step.field in (SYSTEM, RELEASE, ROLE) and (done.beside or procedure is not None)
    fix = "" if replaced else next((printable(one) for one in found if one and "`" in one and "{" not in one), "")
    if step.field in ("nodes.hypervisor", "cluster.shared_storage") and not fix:
        # The way out that a clause names may be smaller than any that can be planned.
        fix = next((f"Or, if you can: {printable(fixes[one.clause.id])}" for one in step.needed if one.clause.id in fixes), "")
    return " ".join(filter(None, (fix, procedure.how if procedure is not None else "", *(one.how for one in done.settings))))


def _topic_fixes(step: Step, fixes: Mapping[str, str]) -> Iterator[str]:
    """Yield the fixes of the rules that ask for a step on a topic; one that meets a rule's condition is another way."""
    for needed in (needed for needed in step.needed if needed.clause.id in fixes):
        required = fields_required(needed.clause, needed.pack)
        yield ("Or, if you can: " if required and step.field not in required else "") + printable(fixes[needed.clause.id])


def _after(answer: Answer, advice: Advice) -> str:
    """Return what is supported after a step."""
    until = f" until {day_in_words(answer.until)}" if answer.until else ""
    if answer.status == SUPPORTED:
        condition = ", depending on what is asked below" if answer.questions else ""
        return f"supported by {joined([issuer_name(one) for one in answer.involved])}{until}{condition}"
    if answer.status == NOT_COVERED:
        return f"nothing known is wrong{until}, but the documents do not answer everything: ask the vendor"
    if answer.status == OPEN and answer.findings:
        return printable(f"one matter is left: {answer.headline}" if len(answer.matters) == 1 else answer.headline)
    if answer.status == OPEN:
        return f"nothing known is wrong{until}; what is asked below decides"
    still = "still " if answer.status == advice.before.status else ""
    word = "limited support" if answer.status == LIMITED else "not supported"
    return printable(f"{still}{word}: {answer.findings[0].text}".rstrip("."))


def _walls(planned: Planned) -> Iterator[tuple[str, str]]:
    """Yield what cannot be met, with its way out, and why no step here leads there."""
    plan, advice = planned.plan, planned.advice
    if plan.ways or plan.first or advice is None:
        return
    findings = {one.clause: one for one in advice.before.findings}
    failing = [one for one in plan.core if one.requirement.clause.id in findings]
    if findings and not failing:
        # The clauses of the set say of it what another one says, too.
        yield from ((printable(f"{one.text} {one.fix or ''}".strip()), "") for one in findings.values())
        return
    # What fails now says most; the other clauses forbid the ways around it.
    for blocked in failing or plan.core:
        clause = blocked.requirement.clause
        finding = findings.get(clause.id)
        text = f"{finding.text} {finding.fix or ''}".strip() if finding is not None else clause.says
        wanted = {value for one in walk(clause.requires or clause.applies) if isinstance(one, Is) for value in one.values}
        required = fields_required(clause, blocked.requirement.pack)
        held = (_held(one, wanted) for one in blocked.obstacles if one.field in required or one.why in (KEPT, ALLOWED))
        yield printable(text), " ".join(dict.fromkeys(filter(None, held)))
    told = {findings[one.requirement.clause.id].text for one in failing}
    for text, fix in {one.text: one.fix for one in findings.values() if one.text not in told}.items():
        yield printable(f"Also to be mended: {text} {fix or ''}".strip()), ""


def _held(obstacle: Obstacle, wanted: Collection[object]) -> str:
    """Return why a fact stays as it is, where the user or the day says so."""
    if obstacle.why in (KEPT, ALLOWED):
        return f"You {'keep' if obstacle.why == KEPT else 'allow no other value of'} `{obstacle.field}`."
    if obstacle.later and not set(obstacle.could_be).intersection(wanted):
        value, day = next((one for one in obstacle.later if one[0] in wanted), obstacle.later[0])
        return f"{name_of(obstacle.field, value)} comes on {day_in_words(day)}."
    return ""


def _offer(offer: Offer, before: Answer) -> str:
    rest = " The other matters stay." if offer.ends is None and len(before.matters) > 1 else ""
    return offer_words(offer) if offer.bought else f"To buy time: {offer_words(offer)}{rest}"


def offer_words(offer: Offer) -> str:
    """Return what can be bought, or was, with its days and what it covers."""
    vendor = issuer_name(offer.issuer)
    until = f" until {day_in_words(offer.until)}" if offer.until else ""
    when = f" from {day_in_words(day_after(offer.ends))}" if offer.ends else ""
    what = f"{offer.name} for {offer.product}" if offer.product else offer.name
    covers = offer.covers or f"Ask {vendor} what it covers: no document that is known here says."
    return printable(f"{'You have' if offer.bought else f'{vendor} sells'} {what}{when}{until}. {covers}")


def _ordinary(answer: Answer) -> tuple[str, ...]:
    """Return what was taken for ordinary and is not asked for."""
    return tuple(dict.fromkeys(printable(one.text) for one in answer.assumed if not one.ask))


def _minding(planned: Planned, advice: Advice) -> Iterator[str]:
    """Yield the duties of the customer that the work on a running cluster sets off; those that always hold are among the reasons."""
    steps = [one for phase in advice.phases for one in phase.steps if not one.beside]
    moves, work = planned.model.moves, planned.model.work
    if any(one.step.items and one.step.field in moves and work[moves[one.step.field].work].takes_node_out for one in steps):
        # Several documents of one vendor say the same.
        duties = {one.clause.id.rpartition(".")[2]: one.clause.says for one in planned.plan.minding if one.clause.when}
        yield from map(printable, duties.values())
