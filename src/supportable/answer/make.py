"""A judgement -> the answer: one status for the whole deployment, what is wrong, what matters, what was taken for ordinary.

In: strict verdicts with the packs behind them. Out: `Answer`. The first rule that fits decides: what fails by known facts; what has to be
known first; what was perhaps bought; what no document covers; what waits for a fact. An issuer that is not involved changes nothing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Any

from supportable.answer.coverage import Judged, is_life_cycle
from supportable.answer.covered import Covered, covered
from supportable.answer.ends import End, last_day, what_ends
from supportable.answer.findings import Failure, has_own_words, matrices_of, matter_of, problem_of
from supportable.answer.ground import Ground, ground_by, ground_of
from supportable.answer.headline import headline
from supportable.answer.hints import how_to_find
from supportable.answer.looks import Looks, Memory
from supportable.answer.minor_fixes import with_minor_release
from supportable.answer.other_systems import other_systems
from supportable.answer.parts import (
    LIMITED,
    NOT_COVERED,
    NOT_SUPPORTED,
    OPEN,
    SUPPORTED,
    Answer,
    Asked,
    Assumed,
    Fine,
    Problem,
    Understood,
)
from supportable.answer.precedence import with_precedence
from supportable.answer.questions import IDENTITY
from supportable.answer.sentences import day_in_words, question_of
from supportable.answer.settle import Settled, resting_on, settle
from supportable.answer.silence import with_silence
from supportable.answer.unnamed import with_unnamed
from supportable.answer.unreleased import only_announced, taken_for_released
from supportable.answer.whatever import application_in_doubt, surely_failing
from supportable.evidence.names import issuer_name
from supportable.facts.conditions import Is, Order, Present, walk
from supportable.facts.deployment import Deployment
from supportable.facts.fact import ABSENT, ASKED, Value, _Absent
from supportable.policy.clauses import Level
from supportable.policy.compile import FALSE, TRUE, Compiled
from supportable.policy.defaults import AS_REQUIRED, Default
from supportable.policy.required_questions import involved_issuers
from supportable.verdict.judge import Judgement, judge

QUESTIONS_MAX = 5
ALWAYS_NAMED = ("workload.product", "nodes.virtual", "nodes.hypervisor")
"""What decides who is involved: where it was supposed, the answer says so."""


def answer_of(judgement: Judgement, memory: Memory | None = None) -> Answer:
    """Return the answer for a judgement. A `memory` saves work where similar deployments are answered by the same packs."""
    whole, alike = with_unnamed(judgement.deployment)
    ground = ground_of(judgement._replace(deployment=whole))._replace(memory=memory)
    answer = _answer(ground, whole, brief=False)._replace(**_typed(whole))
    if alike is not None and answer.status != NOT_SUPPORTED:
        answer = answer._replace(assumed=(alike, *answer.assumed))
    return _headed(answer, ground, judgement.as_of)


def brief_answer(deployment: Deployment, packs: Sequence[Compiled], *, as_of: str, memory: Memory) -> Answer:
    """Return the same answer for one of many deployments, without what is fine and the notes on documents.

    Verdicts are made by a user's own issuers alone.
    """
    own = judge(deployment, [one for one in packs if one.pack.issuer not in involved_issuers()])
    ground = ground_by(deployment, packs, applying={one.issuer for one in own if one.surely_applies})._replace(memory=memory)
    return _headed(_answer(ground, deployment, brief=True), ground, as_of)._replace(fine=())


def _headed(answer: Answer, ground: Ground, as_of: str) -> Answer:
    read_on = max([document.retrieved for one in ground.packs for document in one.pack.documents], default="")
    answer = with_minor_release(answer, ground, as_of=as_of)._replace(involved=ground.involved, read_on=read_on)
    return answer._replace(headline=headline(answer, read_on, as_of))


def _typed(deployment: Deployment) -> dict[str, Any]:
    """Return what people typed that says something else than its words, and what nobody understood."""
    if not deployment.words:
        return {}
    # Imported here because a file of identifiers needs no names, and the command must start fast.
    from supportable.evidence.names.telling import says_more

    understood = tuple(Understood(one.words, one.text, dict(one.fields)) for one in deployment.words if one.fields and says_more(one))
    left = tuple(f"{one.words} ({one.text}?)" if one.text else one.words for one in deployment.words if not one.fields)
    return {"understood": understood, "not_understood": left}


def _answer(ground: Ground, whole: Deployment, *, brief: bool) -> Answer:
    strict = ground.run(ground.known)
    failed = surely_failing(ground, strict)
    standing = [one for one in failed if one.stands]
    perhaps = [one for one in failed if not one.stands and not one.bought]
    bought = (*(_bought(one) for one in failed if one.bought), *_waived(ground, strict))
    looks = Looks(whole, ground.memory)
    problems = (*_most_shared_first(standing, looks), *_once(problem_of(one, looks) for one in perhaps))
    if not standing and (others := other_systems(whole)):
        silent = tuple(f"Does anybody support this on {one}?" for one in others)
        return Answer(NOT_COVERED, "", findings=problems, fine=bought, not_covered=silent)
    if not standing and (unknown := [one for one in IDENTITY if not _is_known(one.field, ground.known)] + application_in_doubt(ground)):
        asked = tuple(Asked(one.question, (one.field,), how_to_find(one.field, ground.known, read_by=ground.read_by)) for one in unknown)
        return Answer(OPEN, "", findings=problems, fine=bought, questions=asked)
    unsupported = bool(standing) and standing[0].level is Level.UNSUPPORTED
    if brief and unsupported:
        return Answer(NOT_SUPPORTED, "", findings=problems, fine=bought)
    settled = settle(ground, strict=strict)
    found = covered(ground, settled, strict=strict, brief=brief)
    made = Answer("", "", findings=problems, fine=(*bought, *found.fine), bought=_purchases(failed, strict), caveats=only_announced(strict))
    made = made if brief else with_precedence(made, ground, settled=settled)
    if unsupported:
        return made._replace(status=NOT_SUPPORTED)
    end = _first_end(ground, settled)
    made = made._replace(until=end[0], ends=end[1])
    waiting = [(one, missing) for one, missing in settled.open(ground) if missing]
    assumed = tuple(_assumed(ground, settled, strict, found.read))
    made = made._replace(questions=_questions(ground, settled, found, waiting, assumed, perhaps), assumed=(*found.conditions, *assumed))
    if standing:
        return made._replace(status=LIMITED)
    if perhaps:
        return made._replace(status=OPEN, until=None, ends=None)
    if found.not_covered:
        made = made._replace(status=NOT_COVERED, not_covered=found.not_covered)
        return made if brief else with_silence(made, ground.looked_for, deployment=ground.known, fields=found.about, silent=found.silent)
    return made._replace(status=OPEN if waiting or found.lacking or _has_unread_words(whole) else SUPPORTED)


def _has_unread_words(deployment: Deployment) -> bool:
    """Return whether somebody said something that gave no fact. It may be the point, so the answer is no yes."""
    return any(not words.fields and words.source.file == ASKED for words in deployment.words)


def _most_shared_first(failed: Sequence[Failure], looks: Looks) -> list[Problem]:
    """Return the problems of each status: first those with a sentence of their own, and among them those that most vendors name."""
    own_words = {problem_of(failure, looks): has_own_words(failure, looks) for failure in failed}
    problems = _once(own_words)
    shared = Counter(one.text for one in problems)
    order = {one: number for number, one in enumerate(dict.fromkeys(one.status for one in problems))}
    return sorted(problems, key=lambda one: (order[one.status], not own_words[one], -shared[one.text]))


def _once(problems: Iterable[Problem]) -> tuple[Problem, ...]:
    """Return the problems without those that say of one issuer what another says."""
    found: dict[tuple[str, str], Problem] = {}
    for one in problems:
        found.setdefault((one.issuer, one.text), one)
    return tuple(found.values())


def _purchases(failed: Iterable[Failure], strict: Iterable[Judged]) -> tuple[str, ...]:
    """Return what was bought, each once; with what it gives where that is said of the one thing that was bought."""
    offers = dict.fromkeys(one.offer for one in failed if one.bought and one.offer is not None)
    gives = [one.clause.says.rstrip(".") for one in strict if one.code == TRUE and "what-was-bought" in one.clause.answers]
    more = f" ({gives[0][0].lower()}{gives[0][1:]})" if gives and len(offers) == 1 else ""
    return tuple(dict.fromkeys(one.name + more for one in offers))


def _bought(failure: Failure) -> Fine:
    assert failure.offer is not None
    return Fine(failure.judged.pack.issuer, failure.judged.clause.id, f"{failure.offer.name}: bought, and still running.")


def _waived(ground: Ground, strict: Iterable[Judged]) -> Iterator[Fine]:
    """Yield what fails and was excepted, by whom and until when, and what is left where that is less than full support."""
    for one in strict:
        waiver = ground.waived.get(one.clause.id)
        if waiver is not None and one.code == FALSE:
            matter = matter_of(one.clause, one.pack, ground.known)
            left = ", which leaves limited support" if ground.counts(one) else ""
            said = (
                f"Waived by {issuer_name(waiver.issuer)} until {day_in_words(waiver.ending.last_day)} ({waiver.reference}){left}: {matter}"
            )
            yield Fine(issuer=one.pack.issuer, clause=one.clause.id, text=said, by_waiver=True)


def _is_known(field: str, known: Deployment) -> bool:
    """Whether a fact is known, of the deployment or of one of its nodes."""
    return field in known.values or any(field in one.values for one in known.listing("nodes").items)


def _first_end(ground: Ground, settled: Settled) -> tuple[str, str] | tuple[None, None]:
    """Return the next day after which a requirement that is met fails, and what ends then."""
    waivers = [ground.waived[one.clause.id] for one in settled.judged if one.code == FALSE and one.clause.id in ground.waived]
    found: list[tuple[End, Judged]] = []
    for one in settled.judged:
        if one.code == TRUE and ground.counts(one):
            end = settled.looks.of(one, _last_day)
            found += [(end, one)] if end is not None else []
    ends = [(one.ending.last_day, f"the waiver {one.reference} ends") for one in waivers]
    if found:
        end, judged = min(found, key=lambda pair: pair[0].day)
        if is_life_cycle(judged.pack):
            unnamed = f"{issuer_name(judged.pack.issuer)} ends support for the release that was taken for ordinary"
            ends.append((end.day, what_ends(end, judged, ground.known) or unnamed))
        else:
            ends.append((end.day, f"no longer met: {judged.clause.says.rstrip('.')}"))
    return min(ends, default=(None, None))


def _last_day(one: Judged, looks: Looks) -> End | None:
    return last_day(one.clause, matrices_of(one), looks.deployment)


def _assumed(ground: Ground, settled: Settled, strict: Sequence[Judged], answered: set[str]) -> Iterable[Assumed]:
    """Yield what was supposed and can still change the status: one entry for each saying and value."""
    used = resting_on(ground, settled, strict)
    used |= {name for name in ALWAYS_NAMED if name in settled.supposed.entries}
    entries = settled.supposed.entries
    # What a clause rests on comes first, then what would be covered by no document if it were otherwise.
    unread = {name for name, entry in entries.items() if entry.values[name] is not AS_REQUIRED and name not in answered}
    together: dict[tuple[str, object], tuple[Default, list[str]]] = {}
    for field, entry in sorted(entries.items(), key=lambda one: one[0] not in used):
        if field in used or field in unread:
            together.setdefault((entry.says, _value(entry, field)), (entry, []))[1].append(field)
    for (say, value), (entry, fields) in together.items():
        text = f"{say} (but for what was stated)" if _is_contradicted(entry, ground.known) else say
        yield Assumed(text=text, fields=tuple(fields), value=value, ask=bool(entry.question), why=entry.why, if_so=entry.if_so)  # type: ignore[arg-type]
    if settled.supposed.nodes and "nodes" in used:
        yield Assumed(
            text="the nodes named here are all, and alike where one stands for others",
            fields=("nodes",),
            value=None,
            ask=False,
            why="Nobody said that more belong to it.",
        )
    yield from taken_for_released(strict, entries.keys() - used)


def _is_contradicted(entry: Default, known: Deployment) -> bool:
    """Whether a known fact differs from a part of a saying, whose other parts are still supposed."""
    if len(entry.values) == 1 or entry.admits_exceptions:
        return False
    around = (known.values, *(one.values for one in known.listing("nodes").items))
    stated = ((entry.usual(name), values[name]) for values in around for name in entry.values if name in values)
    return any(usual and type(value) is not int and value not in (ABSENT, *usual) for usual, value in stated)


def _value(entry: Default, field: str) -> Value | _Absent | None:
    return next(iter(entry.usual(field)), None)


def _tells_what_was_bought(failure: Failure, known: Deployment) -> str:
    """Return the field to ask for: what was bought, or where that is known, the edition that may include it."""
    assert failure.offer is not None
    fields = dict.fromkeys(one.field for one in walk(failure.offer.bought) if isinstance(one, Is | Order | Present))
    first = sorted(fields, key=lambda name: not name.endswith("extended_support"))
    return next((one for one in first if not _is_known(one, known)), first[0])


def _questions(
    ground: Ground,
    settled: Settled,
    found: Covered,
    waiting: Sequence[tuple[Judged, tuple[object, ...]]],
    assumed: Sequence[Assumed],
    perhaps: Sequence[Failure],
) -> tuple[Asked, ...]:
    """Return the questions that matter, the most useful first: what was bought, what clauses wait for, what is often not ordinary."""
    fields: dict[str, int] = {}
    for failure in perhaps:
        fields[_tells_what_was_bought(failure, ground.known)] = 1_000_000
    for field in found.lacking:
        fields[field] = fields.get(field, 0) + 1_000
    for _, missing in waiting:
        for name in dict.fromkeys(read.field for read in missing):  # type: ignore[attr-defined]
            fields[name] = fields.get(name, 0) + 1
    ranked = sorted(fields, key=lambda name: -fields[name])
    asked = [Asked(question_of(name), (name,), "") for name in ranked]
    entries = settled.supposed.entries
    for one in assumed:
        if one.ask:
            asked.append(Asked(entries[one.fields[0]].question, one.fields, ""))
    once = {one.text: one for one in reversed(asked)}
    shown = [one for one in dict.fromkeys(asked) if once[one.text] is one][:QUESTIONS_MAX]
    return tuple(one._replace(how=how_to_find(one.fields[0], ground.known, read_by=ground.read_by)) for one in shown)
